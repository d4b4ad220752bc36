// Pages as people see them. Each pages/NAME.json is a cluster as the API server shows one, with its
// pods and what its servers say; pages/shown/NAME.txt is the page. BAOKEEPER_REWRITE=1 writes the
// pages anew.
#include "doctor/findings.hpp"
#include "output/status_page.hpp"
#include "played_kubectl.hpp"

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
  path = path.parent_path() / "shown" / path.filename().replace_extension(".txt");
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(path) << page;
  }
  EXPECT_EQ(page, read(path));
  EXPECT_NE(page.rfind("\nnext: "), std::string::npos);
}

INSTANTIATE_TEST_SUITE_P(All, PluginPage, testing::ValuesIn(stories()), [](const auto& info) {
  return info.param.stem().string();
});

Object story_cluster(const std::string& name) {
  const auto story = kube::parse_or_null(read("test/unit/plugin/pages/" + name + ".json"));
  return kube::object_at(story.as_object(), {"cluster"});
}

TEST(PluginViews, AllFollowTheOperatorsOrder) {
  const Object cluster = story_cluster("quorum_lost");
  const auto first = testing::AllOf(HasSubstr("QuorumLost: Only 1 of 3"), HasSubstr("Down"));
  EXPECT_THAT(status_list({cluster}, "", false, {}, Style()), first);
  const std::string doctor = findings_text(look_at_clusters({cluster}, nullptr, "", false), {});
  EXPECT_THAT(doctor, testing::AllOf(first, HasSubstr("kubectl baokeeper recover vault -n team")));
  EXPECT_THAT(doctor, Not(HasSubstr("baokeeper status")));
}

TEST(PluginViews, DoNotCallAClusterReadyWhoseServersHaveJustFallenSilent) {
  auto story = kube::parse_or_null(read("test/unit/plugin/pages/ready.json")).as_object();
  story["answers"].as_object().erase("vault-2");
  EXPECT_THAT(status_page(seen_in(story), Style()), HasSubstr(": Ready, "));
  story["answers"].as_object().erase("vault-0");
  EXPECT_THAT(status_page(seen_in(story), Style()),
              testing::AllOf(HasSubstr(": Unknown, "), HasSubstr("Most servers did not answer")));
}

TEST(PluginViews, JsonHasTheListAndTheMembersThatAreMadeOfIt) {
  const Object json = status_json({.cluster = story_cluster("quorum_lost")});
  EXPECT_EQ(json.at("state"), "Down");
  EXPECT_EQ(json.at("problems").at(0).at("waysOut").at(1).at("action"), "Recover");
  EXPECT_EQ(json.at("warnings").at(1).at("reason"), "TLSCertificateExpiring");
  EXPECT_THAT(std::string(kube::text_at(json, {"next"})), HasSubstr("baokeeper recover vault"));
}

TEST(PluginViews, CountTheManifestsThatAreNotShown) {
  Seen seen{.cluster = ready_cluster()};
  seen.manifests.failing.assign(7, {"OpenBaoAccess shop/web", "AccessInvalid", "No.", ""});
  EXPECT_THAT(
      status_page(seen, {}),
      testing::AllOf(HasSubstr(": Warning, 7 manifests not Ready, "), HasSubstr("\n2 more ")));
}

TEST(PluginViews, TakeNoLabelOfAServerThatHasEndedForTrue) {
  const auto pods = kube::parse_or_null(R"([{
      "metadata": {"name": "vault-0", "labels": {"openbao.org/component": "openbaocluster",
                                                "openbao-active": "true", "openbao-sealed": "true"}},
      "status": {"phase": "Running",
                 "containerStatuses": [{"name": "openbao", "state": {"terminated": {}}}]}}])");
  const Server server = servers_of(ready_cluster(), pods.as_array(), {}).at(0);
  EXPECT_EQ(server.role, "-");
  EXPECT_EQ(server.state, "not running");
}

TEST(PluginViews, AWaitEndsWithTheWaysOut) {
  for (const auto& [name, command] :
       {std::pair("upgrade_stopped", "upgrade retry vault -n team"),
        {"promotion_waits", "upgrade promote vault -n team"},
        {"restore_unknown", "annotate openbaorestore vault-restore"}}) {
    Stage stage;
    stage.kubectl.answer("get openbaoclusters", story_cluster(name));
    EXPECT_EQ(stage.run({"status", "vault", "--wait"}), kNotDone) << name;
    EXPECT_THAT(stage.out.str(), HasSubstr(command));
  }
}

TEST(PluginViews, AWaitDoesNotEndWithAProblemFromBeforeTheLastEdit) {
  Object cluster = story_cluster("upgrade_stopped");
  kube::make_at(cluster, {"metadata"})["generation"] = 99;
  Stage stage;
  stage.kubectl.answer("get openbaoclusters", cluster);
  EXPECT_EQ(stage.run({"status", "vault", "--wait", "--timeout=5s"}), kTimedOut);
}

}  // namespace pages_test
