// Pages as people see them. Each pages/NAME.json is a cluster as the API server shows one, with its
// pods and what its servers say; NAME.txt is the page. BAOKEEPER_REWRITE=1 writes the pages anew.
#include "output/status_page.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace pages_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using kube::Object;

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

}  // namespace pages_test
