// Reading and writing JSON through the generated path constants.

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/schema/types.hpp"

#include <gtest/gtest.h>

namespace baokeeper::schema {
namespace field_paths_test {

kube::Object json(std::string_view text) { return kube::parse_or_null(text).as_object(); }

TEST(FieldPaths, AreRelativeToTheirFirstConstant) {
  EXPECT_EQ(path_of(kStoreTarget.s3.region), "s3.region");
  EXPECT_EQ(path_of(kOpenBaoRestore.spec.source.target.s3.region), "spec.source.target.s3.region");
  EXPECT_EQ(path_of(each(kSpec.audit).fileOptions.mode), "audit[].fileOptions.mode");
  EXPECT_EQ(name_of(kSpec.unseal.static_), "static");
}

TEST(FieldPaths, ReadAWrongTypeAsAbsentAtEveryLevel) {
  const auto spec =
      json(R"({"replicas": "5", "tls": 1, "backup": {"retention": {"maxCount": 7}}})");
  EXPECT_EQ(number_at(spec, kSpec.backup.retention.maxCount), 7);
  EXPECT_EQ(number_at(spec, kSpec.replicas, 3), 3);
  EXPECT_TRUE(flag_at(spec, kSpec.tls.enabled, true));
  EXPECT_TRUE(at(spec, kSpec.tls.acme.email).is_null());
}

TEST(FieldPaths, CreateParentsToWriteButNotToErase) {
  auto spec = json(R"({"tls": 1, "runtime": {"restartAt": "a"}})");
  erase_at(spec, kSpec.tls.extraSANs);
  erase_at(spec, kSpec.selfInit.requests);
  erase_at(spec, kSpec.runtime.restartAt);
  put_at(spec, kSpec.storage.size) = "1Gi";
  EXPECT_EQ(spec, json(R"({"tls": 1, "runtime": {}, "storage": {"size": "1Gi"}})"));
}

}  // namespace field_paths_test
}  // namespace baokeeper::schema
