// Under which paths audit devices are declared, and which directories pods keep for them.
#include "baokeeper/resources/audit_history.hpp"

#include "golden/golden.hpp"

#include "baokeeper/resources/accepted.hpp"

#include <gtest/gtest.h>

namespace baokeeper::resources {
namespace audit_history_test {

class AuditPaths : public testing::Test {
 protected:
  /// An edit of spec.audit, and the pass that notes it.
  void declare(std::string_view devices) {
    given.cluster.spec["audit"] = kube::parse_or_null(devices);
    keep(with_spec(audit_history(given.cluster), given.cluster));
  }
  void keep(const AuditHistory& history) {
    kube::make_at(given.cluster.status, {"workload"})["audit"] = to_json(history);
  }
  void log_to(const std::string& file, const std::string& path = "log") {
    declare(R"([{"path": ")" + path + R"(", "type": "file", "fileOptions": {"filePath": ")" + file +
            R"("}}])");
  }
  std::string path() const { return declared_audit(given.cluster).at(0).path; }
  bool mounts(const std::string& directory) const {
    const std::string pods = kube::canonical_text(render_accepted(given.inputs()).pods);
    return pods.find(R"("mountPath":")" + directory + "\"") != std::string::npos;
  }

  golden::Case given = golden::read_case("test/golden/executor/default.yaml");
};

TEST_F(AuditPaths, APathStaysWithItsFirstSettings) {
  log_to("/var/log/a/audit.log");
  EXPECT_EQ(path(), "log");
  log_to("stdout");
  const std::string second = path();
  EXPECT_TRUE(second.starts_with("log-")) << second;
  declare("[]");
  log_to("discard");
  EXPECT_NE(path(), "log");
  EXPECT_NE(path(), second);
  log_to("/var/log/a/audit.log");
  EXPECT_EQ(path(), "log");
}

TEST_F(AuditPaths, NoPathLiesBelowOrAboveAStoredOne) {
  log_to("stdout", "a/b");
  EXPECT_EQ(path(), "a/b");
  log_to("stdout", "a");
  EXPECT_TRUE(path().starts_with("a-")) << path();
  log_to("stdout", "a/b/c");
  EXPECT_TRUE(path().starts_with("a-b-c-")) << path();
}

TEST_F(AuditPaths, DataFromElsewhereMayHaveAnyPath) {
  keep(unknown_audit_history());
  log_to("stdout");
  EXPECT_NE(path(), "log");
  EXPECT_TRUE(mounts("/var/log"));
  EXPECT_TRUE(mounts("/openbao/audit"));
}

TEST_F(AuditPaths, PodsKeepTheDirectoriesOfFormerDevices) {
  given.cluster.spec["auditFileStorage"] =
      kube::Object{{"mode", "ExistingPVC"}, {"existingClaimName", "a"}, {"mountPath", "/mnt/a"}};
  log_to("/mnt/a/audit.log");
  given.cluster.spec.erase("auditFileStorage");
  log_to("/var/log/b/audit.log");
  declare("[]");
  EXPECT_TRUE(mounts("/mnt/a"));
  EXPECT_TRUE(mounts("/var/log/b"));
}

TEST_F(AuditPaths, TheHistoryIsReadFromTheConfigurationThatServersRun) {
  declare(R"([{"path": "log/", "type": "file", "description": "a \"b\" ${c}",
               "options": {"file_path": "/var/log/a/${HOSTNAME}", "odd key": 1}},
              {"path": "out", "type": "http", "httpOptions": {"uri": "https://a.example",
               "headers": {"A": ["b"]},
               "headersFrom": [{"name": "C", "secretKeyRef": {"name": "d", "key": "e"}}]}}])");
  const AuditHistory read = audit_history_of(render_accepted(given.inputs()).config);
  EXPECT_EQ(read, audit_history(given.cluster));
  EXPECT_EQ(read.files.size(), 2U);
}

TEST_F(AuditPaths, ADeviceWithASuffixKeepsItWhenTheHistoryIsLost) {
  log_to("discard");
  log_to("stdout");
  const std::string before = path();
  keep(audit_history_of(render_accepted(given.inputs()).config));
  EXPECT_EQ(path(), before);
}

TEST_F(AuditPaths, StderrIsTheContainersLog) {
  log_to("stderr");
  EXPECT_EQ(kube::text_at(declared_audit(given.cluster).at(0).options, {"file_path"}), "stdout");
}

TEST_F(AuditPaths, NeitherStatusNorJobsGetAToken) {
  declare(R"([{"path": "out", "type": "http", "httpOptions": {"uri": "https://a.example/s3cret",
               "headers": {"Authorization": ["s3cret"]}}}])");
  EXPECT_EQ(kube::canonical_text(given.cluster.status).find("s3cret"), std::string::npos);
  EXPECT_EQ(audit_summary(given.cluster).find("s3cret"), std::string::npos);
  EXPECT_NE(audit_summary(given.cluster).find("\"out\""), std::string::npos);
}

}  // namespace audit_history_test
}  // namespace baokeeper::resources
