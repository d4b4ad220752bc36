#include "baokeeper/base/manual.hpp"

#include <gtest/gtest.h>

namespace manual_test {

using namespace baokeeper;

TEST(Manual, APageIsACommandUntilItIsPublished) {
  EXPECT_EQ(manual_page("docs/takeover.md#the-way-back"),
            R"("kubectl baokeeper explain takeover#the-way-back")");
  publish_manual_at("https://docs.example.com/baokeeper/");
  EXPECT_EQ(manual_page("docs/takeover.md#the-way-back"),
            "https://docs.example.com/baokeeper/v" BAOKEEPER_VERSION
            "/docs/takeover.md#the-way-back");
  publish_manual_at("");
}

}  // namespace manual_test
