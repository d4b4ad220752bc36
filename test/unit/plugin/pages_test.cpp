// Pages as people see them. Each pages/NAME.json is a cluster as the API server shows one, with its
// pods and what its servers say; NAME.txt is the page. BAOKEEPER_REWRITE=1 writes the pages anew.
#include "doctor/findings.hpp"
#include "output/status_page.hpp"

#include "baokeeper/base/duration.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace pages_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using kube::Object;
using testing::HasSubstr;
using testing::Not;

std::string read(const std::filesystem::path& path) {
  std::ifstream file(path);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

Seen seen_in(const Object& story) {
  Seen seen;
  seen.cluster = kube::object_at(story, {"cluster"});
  std::map<std::string, Object> answers;
  for (const auto& member : kube::object_at(story, {"answers"})) {
    answers.emplace(member.key(), member.value().get_object());
  }
  seen.servers = servers_of(seen.cluster, kube::array_at(story, {"pods"}), answers);
  for (const auto& note : kube::array_at(story, {"notes"})) {
    seen.notes.emplace_back(note.get_string());
  }
  seen.now = *parse_rfc3339(kube::text_at(story, {"now"}));
  seen.flags = kube::text_at(story, {"flags"});
  return seen;
}

std::vector<std::filesystem::path> stories() {
  std::vector<std::filesystem::path> found;
  for (const auto& entry : std::filesystem::directory_iterator("test/unit/plugin/pages")) {
    if (entry.path().extension() == ".json") {
      found.push_back(entry.path());
    }
  }
  return found;
}

class PluginPage : public testing::TestWithParam<std::filesystem::path> {};

TEST_P(PluginPage, IsAsWritten) {
  const auto parsed = kube::parse_or_null(read(GetParam()));
  ASSERT_TRUE(parsed.is_object());
  const std::string page = status_page(seen_in(parsed.get_object()), Style());
  auto path = GetParam();
  path.replace_extension(".txt");
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(path) << page;
  }
  EXPECT_EQ(page, read(path));
  EXPECT_NE(page.rfind("\nnext: "), std::string::npos);
}

INSTANTIATE_TEST_SUITE_P(All, PluginPage, testing::ValuesIn(stories()), [](const auto& info) {
  return info.param.stem().string();
});

/// The cluster whose rolling upgrade has stopped, with these members of its status replaced.
Object stopped_upgrade_with(std::string_view members) {
  const auto story = kube::parse_or_null(read("test/unit/plugin/pages/upgrade_stopped.json"));
  Object cluster = kube::object_at(story.as_object(), {"cluster"});
  const auto replaced = kube::parse_or_null(members);
  for (const auto& member : replaced.as_object()) {
    cluster["status"].as_object()[member.key()] = member.value();
  }
  return cluster;
}

TEST(PluginViews, AllPutALostQuorumBeforeAStoppedUpgrade) {
  const Object cluster = stopped_upgrade_with(R"({
    "workload": {"lastError": {"reason": "QuorumLost", "message": "Only 1 of 3 voters answers."}},
    "conditions": [{"type": "Degraded", "status": "True", "reason": "QuorumLost",
                    "message": "Only 1 of 3 voters answers. Also PodNotReady: It stopped."}]})");
  EXPECT_THAT(next_step(cluster, view_of(cluster)),
              testing::StartsWith("first do what QuorumLost"));
  EXPECT_THAT(status_list({cluster}, "", false, {}, Style()), HasSubstr("Only 1 of 3 voters"));
  EXPECT_THAT(findings_text(look_at_clusters({cluster}, nullptr, "", false), {}),
              HasSubstr("Only 1 of 3 voters"));
}

TEST(PluginViews, SayThatAPersonChoosesBetweenSitesThatHaveDiverged) {
  const Object cluster = stopped_upgrade_with(R"({"upgrade": null,
    "standby": {"phase": "Leading", "waitingReason": "SitesDiverged"},
    "conditions": [{"type": "Degraded", "status": "True", "reason": "QuorumLost"}]})");
  const std::string next = next_step(cluster, view_of(cluster));
  EXPECT_THAT(next, HasSubstr("which site's writes to keep"));
  EXPECT_THAT(next, Not(HasSubstr("recover")));
}

TEST(PluginViews, OfferNoRecoveryOfAStandbyThatHasNeverHadData) {
  for (const bool has_data : {true, false}) {
    Object cluster = stopped_upgrade_with(R"({"upgrade": null, "standby": {"phase": "Joining"},
      "conditions": [{"type": "Degraded", "status": "True", "reason": "PrimaryUnreachable"}]})");
    cluster["status"].as_object()["initialized"] = has_data;
    EXPECT_THAT(next_step(cluster, view_of(cluster)),
                HasSubstr(has_data ? "baokeeper recover" : "spec.standby.peer"));
  }
}

TEST(PluginViews, AskForNoRetryOfAnUpgradeThatBeginsAgainByItself) {
  for (const std::string_view members : {
           R"({"upgrade": {"phase": "Preflight", "fromVersion": "2.6.2", "targetVersion": "2.7.2",
               "checks": [{"name": "PodsReady", "verdict": "Refused"}],
               "failure": {"reason": "ClusterNotReady"}}})",
           R"({"upgrade": null, "blueGreen": {"phase": "Idle",
               "checks": [{"name": "PodsReady", "verdict": "Refused"}],
               "failedTarget": {"version": "2.7.2", "reason": "ClusterNotReady"}}})"}) {
    const Object cluster = stopped_upgrade_with(members);
    const std::string next = next_step(cluster, view_of(cluster));
    EXPECT_THAT(next, HasSubstr("by itself when check PodsReady passes"));
    EXPECT_THAT(next, Not(HasSubstr("retry")));
  }
}

}  // namespace pages_test
