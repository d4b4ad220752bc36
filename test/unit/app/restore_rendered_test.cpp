// The command line and environment that restore Jobs are rendered with are ones that the program
// understands, to the last flag, and a report is always left.
#include "../../../src/app/commands/commands.hpp"

#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/job/restore_report.hpp"
#include "baokeeper/resources/restore_job.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <unistd.h>

namespace baokeeper::app {
namespace restore_rendered_test {

class RestoreRendered : public testing::Test {
 protected:
  RestoreRendered() {
    std::string pattern = (std::filesystem::temp_directory_path() / "restore-XXXXXX").string();
    directory = ::mkdtemp(pattern.data());
    const auto object = kube::parse_or_null(R"({
      "metadata": {"name": "c", "namespace": "a", "uid": "uid-c"},
      "spec": {"tls": {"enabled": true}}})");
    const auto asked = kube::parse_or_null(R"({
      "metadata": {"name": "r", "namespace": "a", "uid": "uid-r"},
      "spec": {"cluster": "c", "force": true, "jwtAuthRole": "restorer",
               "source": {"key": "prod/a/c/x.snap", "expectedSize": 17400,
                          "expectedClusterID": "id-1", "expectedVersion": "2.6.2",
                          "target": {"provider": "s3", "endpoint": "https://store.example",
                                     "bucket": "backups", "usePathStyle": true,
                                     "credentialsSecretRef": {"name": "s3"}}}}})");
    auto spec = asked.as_object();
    kube::make_at(spec, {"spec", "source"})["expectedDigest"] = "sha256:" + std::string(64, 'a');
    const auto cluster = api::parse_cluster(object.as_object()).value();
    auto restore = api::parse_restore(std::move(spec)).value();
    restore.status.execution = api::RestoreExecution{};
    restore.status.execution->operation_id = restore.uid;
    restore.status.execution->prepared_at = parse_rfc3339("2027-01-16T03:00:00Z").value();
    const resources::Inputs inputs{.cluster = cluster, .replicas = 3};
    const auto job = resources::restore_job(inputs, restore);
    const auto& container =
        kube::array_at(job.body, {"spec", "template", "spec", "containers"}).at(0).as_object();
    for (const auto& word : kube::array_at(container, {"args"})) {
      line.emplace_back(word.as_string());
    }
    for (const auto& each : kube::array_at(container, {"env"})) {
      const std::string name(kube::text_at(each.as_object(), {"name"}));
      // The kubelet's part.
      const bool own = name == "POD_NAME" || name == "POD_UID";
      variables[name] = own ? "own" : kube::text_at(each.as_object(), {"value"});
    }
    for (const auto& [name, value] : variables) {
      ::setenv(name.c_str(), value.c_str(), 1);
    }
    line.push_back("--message-file=" + path("message"));
  }
  ~RestoreRendered() override {
    for (const auto& [name, value] : variables) {
      ::unsetenv(name.c_str());
    }
    std::filesystem::remove_all(directory);
  }

  std::string path(const char* name) const { return (directory / name).string(); }
  /// The report that it leaves.
  job::RestoreReport run() {
    CLI::App root{"test"};
    Chosen chosen;
    root.require_subcommand(1);
    add_job_commands(root, chosen);
    auto words = line;
    std::reverse(words.begin(), words.end());
    root.parse(std::move(words));
    EXPECT_EQ(chosen(), job::exit_code(job::RestoreFailure::Config));
    std::ifstream file(path("message"));
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    const auto report = job::parse_restore_report(text);
    EXPECT_TRUE(report) << text;
    return report.value_or(job::RestoreReport{});
  }

  std::filesystem::path directory;
  std::vector<std::string> line;
  std::map<std::string, std::string> variables;
};

TEST_F(RestoreRendered, IsUnderstoodUpToWhatIsMounted) {
  const auto report = run();
  EXPECT_EQ(report.operation, "uid-r");
  EXPECT_EQ(report.submission, job::Submission::NotSent);
  EXPECT_NE(report.message.find("--token-file"), std::string::npos) << report.message;
}

// With the files of the mounts it comes as far as the API server, which only a pod has.
TEST_F(RestoreRendered, IsUnderstoodUpToTheApiServer) {
  std::ofstream(path("token")) << "header.claims.signature";
  std::ofstream(path("ca")) << "-----BEGIN CERTIFICATE-----";
  std::filesystem::create_directory(directory / "credentials");
  std::ofstream(directory / "credentials" / "accessKeyId") << "key";
  std::ofstream(directory / "credentials" / "secretAccessKey") << "secret";
  line.push_back("--token-file=" + path("token"));
  line.push_back("--ca-file=" + path("ca"));
  line.push_back("--credentials-dir=" + path("credentials"));
  line.push_back("--kubeconfig=" + path("none"));
  const auto report = run();
  EXPECT_NE(report.message.find(path("none")), std::string::npos) << report.message;
}

TEST_F(RestoreRendered, LeavesAReportOfEachThingThatIsMissing) {
  std::ofstream(path("token")) << "header.claims.signature";
  std::ofstream(path("ca")) << "-----BEGIN CERTIFICATE-----";
  line.push_back("--token-file=" + path("token"));
  line.push_back("--ca-file=" + path("ca"));
  const std::pair<const char*, const char*> needed[] = {
      {"RESTORE_REQUEST_UID", "--operation"},
      {"RESTORE_REQUEST_NAME", "--request"},
      {"RESTORE_PREPARATION_DEADLINE", "--deadline"},
      {"RESTORE_KEY", "--key"},
      {"POD_UID", "--pod-uid"},
  };
  for (const auto& [variable, flag] : needed) {
    const auto kept = variables.at(variable);
    ::unsetenv(variable);
    const auto report = run();
    EXPECT_NE(report.message.find(flag), std::string::npos) << report.message;
    ::setenv(variable, kept.c_str(), 1);
  }
}

}  // namespace restore_rendered_test
}  // namespace baokeeper::app
