// docs/operations/move-in.md shows the rows as they are. BAOKEEPER_REWRITE=1 writes them anew.
#include "../../../src/operations/move_in/phases.hpp"
#include "../../../src/operations/move_in/preflight.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/supported.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>

namespace baokeeper::operations::move_in {
namespace move_in_document_test {

constexpr const char* kMovePage = "docs/operations/move-in.md";

std::string phase_table() {
  std::string table =
      "\n| Phase | What happens | Left when | Should take | Can be taken back |\n"
      "|---|---|---|---|---|\n";
  for (const PhaseRow& row : phases()) {
    table += fmt::format("| {} | {} | {} | {} min | {} |\n",
                         api::to_string(row.phase),
                         row.sentence,
                         row.leaves_when,
                         row.deadline / std::chrono::minutes(1),
                         row.way_back);
  }
  return table;
}

std::string check_table() {
  std::string table =
      "\n| Check | Passes when | Reason otherwise | May be skipped |\n|---|---|---|---|\n";
  for (const CheckRow& row : checks()) {
    table += fmt::format("| {} | {} | {} | {} |\n",
                         row.name,
                         row.sentence,
                         row.reason,
                         row.overridable ? "yes" : "no");
  }
  return table;
}

/// The text between the marker that begins with `<!-- name:` and its end.
void compare(const std::string& name, const std::string& wanted) {
  std::ostringstream read;
  read << std::ifstream(kMovePage).rdbuf();
  std::string text = read.str();
  const auto begin = text.find("-->\n", text.find("<!-- " + name + ":")) + 4;
  const auto end = text.find("<!-- /" + name, begin);
  ASSERT_NE(end, std::string::npos) << kMovePage;
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(kMovePage) << text.replace(begin, end - begin, wanted + "\n");
    return;
  }
  EXPECT_EQ(text.substr(begin, end - begin), wanted + "\n") << "run with BAOKEEPER_REWRITE=1";
}

TEST(MoveInPage, ShowsThePhases) { compare("phases", phase_table()); }

TEST(MoveInPage, ShowsTheChecks) { compare("checks", check_table()); }

TEST(MoveInChecks, HaveReasonsThatConditionsKnowAndNamesThatSpecMaySkip) {
  const auto& skippable = api::overridable_upgrade_checks();
  for (const CheckRow& row : checks()) {
    EXPECT_TRUE(Reason::from_text(row.reason).appears_under("Degraded=True")) << row.reason;
    EXPECT_EQ(std::ranges::count(skippable, row.name) > 0, row.overridable) << row.name;
  }
}

}  // namespace move_in_document_test
}  // namespace baokeeper::operations::move_in
