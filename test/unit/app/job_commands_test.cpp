// The command line that executor Jobs are rendered with is one that the program understands, and a
// result is always written.
#include "../../../src/app/commands/commands.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/job/result.hpp"
#include "baokeeper/job/snapshot_report.hpp"
#include "baokeeper/resources/backup_job.hpp"
#include "baokeeper/resources/executor.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <unistd.h>

namespace baokeeper::app {
namespace job_commands_test {

namespace json = boost::json;

class JobCommands : public testing::Test {
 protected:
  JobCommands() {
    std::string pattern = (std::filesystem::temp_directory_path() / "job-XXXXXX").string();
    directory = ::mkdtemp(pattern.data());
    root.require_subcommand(1);
    add_job_commands(root, chosen);
  }
  ~JobCommands() override { std::filesystem::remove_all(directory); }

  std::string path(const char* name) const { return (directory / name).string(); }
  std::string read(const char* name) const {
    std::ifstream file(path(name));
    return {std::istreambuf_iterator<char>(file), {}};
  }
  /// The exit code.
  int run(std::vector<std::string> line) {
    std::reverse(line.begin(), line.end());
    root.parse(std::move(line));
    return chosen();
  }
  job::JobResult result() const {
    return job::parse_termination_message(read("message")).value_or(job::JobResult{});
  }
  static std::vector<std::string> rendered(bool tls) {
    json::object metadata{{"name", "c"}, {"namespace", "a"}, {"uid", "uid-c"}};
    json::object spec{{"tls", json::object{{"enabled", tls}}},
                      {"upgrade", json::object{{"jwtAuthRole", "upgrader"}}}};
    const auto cluster =
        api::parse_cluster({{"metadata", std::move(metadata)}, {"spec", std::move(spec)}});
    const resources::Inputs inputs{.cluster = cluster.value(), .replicas = 3};
    const auto job = resources::step_down_job(inputs, {"1a2b3c4d", 1}, "c-2");
    const auto& containers = kube::array_at(job.body, {"spec", "template", "spec", "containers"});
    std::vector<std::string> line;
    for (const auto& word : kube::array_at(containers.at(0).as_object(), {"args"})) {
      line.emplace_back(word.as_string());
    }
    return line;
  }

  std::filesystem::path directory;
  CLI::App root{"test"};
  Chosen chosen;
};

TEST_F(JobCommands, UnderstandWhatIsRendered) {
  for (const bool tls : {true, false}) {
    CLI::App each{"test"};
    Chosen ran;
    add_job_commands(each, ran);
    auto line = rendered(tls);
    std::reverse(line.begin(), line.end());
    EXPECT_NO_THROW(each.parse(std::move(line))) << tls;
    EXPECT_TRUE(ran) << tls;
  }
}

TEST_F(JobCommands, SayThatATokenIsMissing) {
  auto line = rendered(true);
  line.push_back("--token-file=" + path("none"));
  line.push_back("--message-file=" + path("message"));
  EXPECT_EQ(run(std::move(line)), 2);
  EXPECT_EQ(result().reason, job::Reason::BadInput);
  EXPECT_EQ(result().operation, "1a2b3c4d");
}

/// Environment variables for as long as it lives.
class Variables {
 public:
  explicit Variables(std::vector<std::pair<std::string, std::string>> all) : all_(std::move(all)) {
    for (const auto& [name, value] : all_) {
      ::setenv(name.c_str(), value.c_str(), 1);
    }
  }
  ~Variables() {
    for (const auto& each : all_) {
      ::unsetenv(each.first.c_str());
    }
  }

 private:
  std::vector<std::pair<std::string, std::string>> all_;
};

TEST_F(JobCommands, TakeASnapshotsFlagsFromTheEnvironment) {
  std::ofstream(path("token")) << "s.hidden";
  const Variables variables({{"BACKUP_OPERATION", "1a2b3c4d"},
                             {"BACKUP_TYPE", "manual"},
                             {"BACKUP_KEY", "prod/a/c/2027-01-15T03-00-00Z-1a2b3c4d.snap"},
                             {"CLUSTER_NAMESPACE", "a"},
                             {"CLUSTER_NAME", "c"},
                             {"STATEFULSET_NAME", "c-blue"},
                             {"CLUSTER_REPLICAS", "3"},
                             {"BACKUP_PROVIDER", "s3"},
                             {"BACKUP_ENDPOINT", "http://127.0.0.1:1"},
                             {"BACKUP_BUCKET", "backups"},
                             {"BACKUP_PATH_PREFIX", "prod"},
                             {"BACKUP_INSECURE_SKIP_VERIFY", "true"},
                             {"BACKUP_REGION", "us-east-1"},
                             {"BACKUP_USE_PATH_STYLE", "false"},
                             {"BACKUP_PART_SIZE", "10485760"},
                             {"BACKUP_CONCURRENCY", "3"},
                             {"BACKUP_CREDENTIALS_PATH", path("none")},
                             {"BACKUP_TOKEN_PATH", path("token")},
                             {"BACKUP_RETENTION_MAX_COUNT", "7"},
                             {"BACKUP_RETENTION_MAX_AGE", "168h"},
                             {"BACKUP_TIMEOUT", "1m"}});
  EXPECT_EQ(run({"job",
                 "snapshot",
                 "--no-tls",
                 "--keep=a",
                 "--keep=b",
                 "--message-file=" + path("message")}),
            1);
  const auto report = job::parse_snapshot_report(read("message"));
  ASSERT_TRUE(report);
  EXPECT_EQ(report->operation, "1a2b3c4d");
  // All of it was understood up to the endpoint, which leads to this machine.
  EXPECT_EQ(report->failure, job::SnapshotFailure::Config);
  EXPECT_NE(report->message.find("--endpoint"), std::string::npos) << report->message;
}

TEST_F(JobCommands, UnderstandTheSnapshotJobThatIsRendered) {
  json::object metadata{{"name", "c"}, {"namespace", "a"}, {"uid", "uid-c"}};
  json::object target{{"provider", "s3"},
                      {"endpoint", "https://store.example"},
                      {"bucket", "backups"},
                      {"pathPrefix", "prod"},
                      {"usePathStyle", true},
                      {"roleArn", "arn:aws:iam::1:role/backup"},
                      {"insecureSkipVerify", true}};
  json::object backup{{"schedule", "0 3 * * *"},
                      {"jwtAuthRole", "backup"},
                      {"target", target},
                      {"retention", json::object{{"maxCount", 7}, {"maxAge", "168h"}}}};
  json::object spec{{"tls", json::object{{"enabled", true}}}, {"backup", std::move(backup)}};
  const auto cluster =
      api::parse_cluster({{"metadata", std::move(metadata)}, {"spec", std::move(spec)}});
  const resources::Inputs inputs{.cluster = cluster.value(), .replicas = 3};
  api::BackupSpec wanted{
      .target = api::store_target(target), .max_count = 7, .max_age = std::chrono::hours{168}};
  const std::string key = "prod/a/c/2027-01-15T03-00-00Z-1a2b3c4d.snap";
  const auto job = resources::snapshot_job(
      inputs,
      wanted,
      {.attempt = {"1a2b3c4d", 1}, .type = "scheduled", .key = key, .job = "backup-c"},
      {"in-use"});
  const auto& container =
      kube::array_at(job.body, {"spec", "template", "spec", "containers"}).at(0).as_object();
  std::vector<std::pair<std::string, std::string>> all;
  for (const auto& each : kube::array_at(container, {"env"})) {
    all.emplace_back(kube::text_at(each.as_object(), {"name"}),
                     kube::text_at(each.as_object(), {"value"}));
  }
  const Variables variables(std::move(all));
  std::vector<std::string> line;
  for (const auto& word : kube::array_at(container, {"args"})) {
    line.emplace_back(word.as_string());
  }
  // Everything that is mounted in the pod is missing here, the projected token first.
  line.push_back("--message-file=" + path("message"));
  EXPECT_EQ(run(line), 1);
  const auto report = job::parse_snapshot_report(read("message"));
  ASSERT_TRUE(report) << read("message");
  EXPECT_NE(report->message.find("--token-file"), std::string::npos) << report->message;
  // With these files it comes as far as the endpoint, which leads to this machine.
  std::ofstream(path("token")) << "header.claims.signature";
  std::ofstream(path("ca")) << "-----BEGIN CERTIFICATE-----";
  line.push_back("--token-file=" + path("token"));
  line.push_back("--ca-file=" + path("ca"));
  line.push_back("--endpoint=https://127.0.0.1");
  EXPECT_EQ(run(line), 1);
  const auto refused = job::parse_snapshot_report(read("message"));
  ASSERT_TRUE(refused);
  EXPECT_NE(refused->message.find("--endpoint"), std::string::npos) << refused->message;
}

TEST_F(JobCommands, SayThatASnapshotsKeyIsMissing) {
  std::ofstream(path("token")) << "s.hidden";
  EXPECT_EQ(run({"job",
                 "snapshot",
                 "--operation=1a2b3c4d",
                 "--namespace=a",
                 "--cluster=c",
                 "--servers=3",
                 "--no-tls",
                 "--bao-token-file=" + path("token"),
                 "--message-file=" + path("message")}),
            1);
  const auto report = job::parse_snapshot_report(read("message"));
  ASSERT_TRUE(report);
  EXPECT_NE(report->message.find("--key"), std::string::npos) << report->message;
}

}  // namespace job_commands_test
}  // namespace baokeeper::app
