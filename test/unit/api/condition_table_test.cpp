// Every reason that the sources write has a row in the table, and a line in docs/conditions.md. The
// sources are read as text: whoever writes a reason in a new form extends the patterns.
#include "baokeeper/api/conditions.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <regex>

namespace baokeeper::api {
namespace condition_table_test {

std::string text_of(const std::filesystem::path& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

std::map<std::string, std::string> read_reasons() {
  const std::regex forms[] = {
      std::regex(R"re((?:problem|ask)\(\s*"([A-Z]\w+)")re"),
      std::regex(R"re(Kind::(?:Report|ReplaceVolume),\s*(?:\w+,\s*)?"([A-Z]\w+)")re"),
      std::regex(R"re(problems\.push_back\(\s*\{\s*"spec[^"]*",\s*"([A-Z]\w+)")re"),
      std::regex(R"re(push_back\(\s*\{\s*"([A-Z]\w+)",)re"),
      std::regex(R"re(tls_reason = "([A-Z]\w+)")re"),
      std::regex(R"re(trouble\(\s*pass,\s*"([A-Z]\w+)")re"),
      std::regex(R"re(ConditionStatus::\w+,\s*"([A-Z]\w+)")re"),
      std::regex(R"re(k(?:FieldNotSupported|InvalidField) = "([A-Z]\w+)")re"),
  };
  std::map<std::string, std::string> found;
  for (const auto* directory : {"src/workload", "src/status", "src/api", "include/baokeeper/api"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(directory)) {
      if (entry.is_directory() || entry.path().filename() == "condition_table.cpp") {
        continue;
      }
      const std::string text = text_of(entry.path());
      for (const auto& form : forms) {
        for (std::sregex_iterator match(text.begin(), text.end(), form), end; match != end;
             ++match) {
          found.emplace((*match)[1].str(), entry.path().string());
        }
      }
    }
  }
  return found;
}

/// Reason and the file that writes it. Read once: patterns are slow without an optimiser.
const std::map<std::string, std::string>& written_reasons() {
  static const std::map<std::string, std::string> reasons = read_reasons();
  return reasons;
}

bool is_in_the_table(const std::string& reason) {
  const auto& rows = condition_table();
  return std::any_of(
      rows.begin(), rows.end(), [&](const ConditionRow& row) { return row.reason == reason; });
}

TEST(ConditionTable, HasARowForEveryReasonThatIsWritten) {
  const auto& reasons = written_reasons();
  EXPECT_GT(reasons.size(), 30U) << "the patterns find them";
  for (const auto& [reason, file] : reasons) {
    EXPECT_TRUE(is_in_the_table(reason))
        << reason << " of " << file << " needs a row in src/api/condition_table.cpp";
  }
}

TEST(ConditionTable, EveryReasonThatIsWrittenIsDocumented) {
  const std::string page = text_of("docs/reference/reasons.md");
  for (const auto& [reason, file] : written_reasons()) {
    EXPECT_TRUE(std::regex_search(page, std::regex("\\b" + reason + "\\b")))
        << reason << " of " << file << " is not in the reference";
  }
}

}  // namespace condition_table_test
}  // namespace baokeeper::api
