// The audit devices in a manifest, against those of the cluster that is restored into.
#include "baokeeper/snapshot/audit.hpp"

#include "baokeeper/snapshot/manifest.hpp"

#include <gtest/gtest.h>

namespace baokeeper::snapshot {
namespace audit_test {

Manifest with_devices(std::vector<AuditDevice> devices) {
  Manifest manifest;
  manifest.key = manifest.namespace_ = manifest.cluster = manifest.cluster_id = "a";
  manifest.version = manifest.operation_id = manifest.operator_version = "1";
  manifest.size = manifest.index = 1;
  manifest.digest = "sha256:" + std::string(64, 'a');
  manifest.audit = std::move(devices);
  return manifest;
}

TEST(SnapshotAudit, TheManifestKeepsDevicesUnlessTheyWouldMakeItUnreadable) {
  const Manifest small = with_devices({{"log", "01234567", {"/var/log/a"}}});
  EXPECT_EQ(parse_manifest(to_text(small)), small);
  const Manifest large = with_devices({{"log", "01234567", {std::string(kLargestManifest, 'a')}}});
  EXPECT_EQ(parse_manifest(to_text(large)), with_devices({}));
}

TEST(SnapshotAudit, APathConflictsWithOtherSettingsAndWithPathsBelowIt) {
  const auto cluster = parse_audit_summary(R"({"devices": [{"path": "a", "fingerprint": "1"}]})");
  EXPECT_EQ(conflicting_audit_path({{"a", "1", {}}, {"ab", "2", {}}}, cluster), std::nullopt);
  EXPECT_EQ(conflicting_audit_path({{"a", "2", {}}}, cluster), "a");
  EXPECT_EQ(conflicting_audit_path({{"a/b", "1", {}}}, cluster), "a");
}

TEST(SnapshotAudit, OneDeviceThatOpensIsEnough) {
  const auto cluster = parse_audit_summary(R"({"files": ["/var/log/", "/mnt/a/old.log"]})");
  const AuditDevice lacking{"x", "1", {"/mnt/b/audit.log"}};
  EXPECT_EQ(missing_audit_files({lacking}, cluster), lacking.files);
  EXPECT_EQ(missing_audit_files({lacking}, parse_audit_summary("")), lacking.files);
  EXPECT_TRUE(missing_audit_files({}, cluster).empty());
  EXPECT_TRUE(missing_audit_files({lacking, {"stdout", "2", {}}}, cluster).empty());
  for (const auto* file : {"/var/log/any/audit.log", "/mnt/a/new.log", "/tmp/audit.log"}) {
    EXPECT_TRUE(missing_audit_files({lacking, {"y", "2", {file}}}, cluster).empty()) << file;
  }
}

}  // namespace audit_test
}  // namespace baokeeper::snapshot
