#include "baokeeper/servers/edited_volumes.hpp"

#include <gtest/gtest.h>

namespace baokeeper::servers {
namespace {

/// As sizes: of spec, of the StatefulSet's template, of the claim and its volume, and the note.
bool is_too_large(const char* spec,
                  const char* made,
                  const char* request,
                  const char* capacity,
                  const char* asked = "") {
  api::WantedVolumes wanted;
  wanted.size = spec;
  StatefulSetView set;
  set.claim_size = made;
  ClaimView claim;
  claim.request = request;
  claim.capacity = capacity;
  claim.asked_size = asked;
  return is_outdated_by_edit(wanted, set, claim);
}

bool has_other_class(const char* spec, const char* made, const char* has) {
  api::WantedVolumes wanted;
  wanted.storage_class = spec;
  StatefulSetView set;
  set.claim_class = made;
  ClaimView claim;
  claim.storage_class = has;
  return is_outdated_by_edit(wanted, set, claim);
}

TEST(EditedVolumes, ALowerSizeNeedsNewOnes) {
  EXPECT_TRUE(is_too_large("5Gi", "10Gi", "10Gi", "10Gi"));
  EXPECT_TRUE(is_too_large("10Gi", "10Gi", "20Gi", "20Gi", "20Gi")) << "the operator expanded it";
}

TEST(EditedVolumes, OtherDifferencesOfSizeDoNot) {
  EXPECT_FALSE(is_too_large("20Gi", "10Gi", "10Gi", "10Gi"));
  EXPECT_FALSE(is_too_large("10240Mi", "10Gi", "10Gi", "10Gi"));
  EXPECT_FALSE(is_too_large("500Mi", "500Mi", "500Mi", "1Gi")) << "the provider rounded it up";
  EXPECT_FALSE(is_too_large("10Gi", "10Gi", "20Gi", "20Gi")) << "somebody else expanded it";
  EXPECT_FALSE(is_too_large("20Gi", "10Gi", "30Gi", "30Gi", "20Gi")) << "both did";
  EXPECT_FALSE(is_too_large("10Gi", "10Gi", "9Ti", "10Gi", "9Ti")) << "it can be taken back";
}

TEST(EditedVolumes, AnotherClassNeedsNewOnesOnlyAfterAnEdit) {
  EXPECT_TRUE(has_other_class("ssd", "nfs", "nfs"));
  EXPECT_TRUE(has_other_class("ssd", "", "standard"));
  EXPECT_TRUE(has_other_class("", "nfs", "nfs"));
  EXPECT_FALSE(has_other_class("", "", "standard"));
  EXPECT_FALSE(has_other_class("standard", "", "standard")) << "it names the default";
  EXPECT_FALSE(has_other_class("nfs", "nfs", "mapped")) << "a restore gave it another class";
}

TEST(EditedVolumes, ALongNameGetsAShortRevision) {
  const std::string revision = "0123456789abcdef";
  EXPECT_EQ(api::fitting_revision(std::string(35, 'n'), revision), revision);
  EXPECT_EQ(api::fitting_revision(std::string(36, 'n'), revision), "s0123");
  EXPECT_EQ(api::fitting_revision(std::string(48, 'n'), revision), "s01");
  EXPECT_EQ(api::fitting_revision(std::string(49, 'n'), revision), "");
}

}  // namespace
}  // namespace baokeeper::servers
