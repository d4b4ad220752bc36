// docs/operations/blue-green.md shows the rows as they are. BAOKEEPER_REWRITE=1 writes them anew.
#include "../../../../src/operations/blue_green/decisions/preflight.hpp"
#include "../../../../src/operations/blue_green/phases.hpp"
#include "blue_green_cluster.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/recovery_pages.hpp"
#include "baokeeper/api/supported.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <sstream>

namespace baokeeper::operations::blue_green {
namespace blue_green_document_test {

constexpr const char* kPage = "docs/operations/blue-green.md";

std::string text_of(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

std::string_view shown(OnFailure on_failure) {
  return on_failure == OnFailure::GiveUp     ? "ends, nothing was touched"
         : on_failure == OnFailure::TakeBack ? "is taken back"
                                             : "break glass";
}

std::string_view shown(Reversible reversible) {
  return reversible == Reversible::Always               ? "yes"
         : reversible == Reversible::WhileWayBackIsOpen ? "while `wayBack` is Open"
         : reversible == Reversible::UntilBlueLeaves ? "while it is Open, and no Blue server leaves"
                                                     : "is the way back";
}

std::string phase_table() {
  std::string table =
      "\n| Phase | What happens | Left when | Job | Deadline | Then | Can be taken back |\n"
      "|---|---|---|---|---|---|---|\n";
  for (const PhaseRow& row : phases()) {
    table += fmt::format("| {} | {} | {} | {} | {} min | {} | {} |\n",
                         api::to_string(row.phase),
                         row.sentence,
                         row.leaves_when,
                         row.job ? api::to_string(*row.job) : std::string_view("none"),
                         row.deadline / std::chrono::minutes(1),
                         shown(row.on_failure),
                         shown(row.reversible));
  }
  return table;
}

std::string check_table() {
  std::string table =
      "\n| Check | Passes when | Reason of a refusal | Trouble | May be overridden |\n"
      "|---|---|---|---|---|\n";
  for (const CheckRow& row : checks()) {
    table += fmt::format("| {} | {} | {} | {} | {} |\n",
                         row.name,
                         row.sentence,
                         row.reason,
                         row.transient ? "waits" : "refuses at once",
                         row.overridable ? "yes" : "no");
  }
  return table;
}

/// The text between the marker that begins with `<!-- name:` and its end.
void compare(const std::string& name, const std::string& wanted) {
  std::string text = text_of(kPage);
  const auto marker = text.find("<!-- " + name + ":");
  const auto begin = text.find("-->\n", marker) + 4;
  const auto end = text.find("<!-- /" + name, begin);
  ASSERT_NE(marker, std::string::npos) << kPage;
  ASSERT_NE(end, std::string::npos) << kPage;
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(kPage) << text.replace(begin, end - begin, wanted + "\n");
    return;
  }
  EXPECT_EQ(text.substr(begin, end - begin), wanted + "\n") << "run with BAOKEEPER_REWRITE=1";
}

TEST(BlueGreenPage, ShowsThePhases) { compare("phases", phase_table()); }

TEST(BlueGreenPage, ShowsTheChecks) { compare("checks", check_table()); }

/// Every reason that a decision waits for, stops for or takes an upgrade back for. The sources are
/// read as text: whoever writes a reason in a new form extends the patterns.
std::set<std::string> decided_reasons() {
  const std::regex forms[] = {
      std::regex(R"re((?:wait|fail)\(\s*"([A-Z]\w+)")re"),
      std::regex(R"re(Trouble\{\s*"([A-Z]\w+)")re"),
      std::regex(R"re(return \{\s*"([A-Z]\w+)",)re"),
      std::regex(R"re(record,\s*seen,\s*"([A-Z]\w+)")re"),
      std::regex(R"re(std::string\("([A-Z]\w+)"\))re"),
  };
  std::set<std::string> reasons;
  const std::string directory = "src/operations/";
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(directory + "blue_green")) {
    const std::string text = entry.is_directory() ? "" : text_of(entry.path());
    for (const auto& form : forms) {
      for (std::sregex_iterator match(text.begin(), text.end(), form), end; match != end; ++match) {
        reasons.insert((*match)[1].str());
      }
    }
  }
  const std::string servers = text_of("src/servers/judge.cpp");
  for (std::sregex_iterator match(servers.begin(), servers.end(), forms[1]), end; match != end;
       ++match) {
    reasons.insert((*match)[1].str());
  }
  for (const PhaseRow& row : phases()) {
    reasons.emplace(row.reason);
  }
  for (const CheckRow& row : checks()) {
    reasons.emplace(row.reason);
  }
  for (const auto& row : upgrade::checks()) {
    reasons.emplace(row.reason);
  }
  reasons.erase("VersionStep");  // never refused
  return reasons;
}

TEST(BlueGreenPage, SaysWhatToDoForEveryReason) {
  const std::string table = text_of("docs/reference/reasons.md");
  const auto reasons = decided_reasons();
  EXPECT_GT(reasons.size(), 35U) << "the patterns find them";
  for (const auto& reason : reasons) {
    std::smatch line;
    const std::regex row("\n\\|[^|\n]*\\b" + reason + "\\b[^\n]*");
    ASSERT_TRUE(std::regex_search(table, line, row)) << reason;
    const std::string page(api::recovery_page(reason));
    if (page == kPage) {
      continue;
    }
    const std::string name = page.substr(page.rfind('/') + 1);
    EXPECT_NE(line.str().find("(../recovery/" + name + ")"), std::string::npos) << reason;
  }
}

/// Reasons that nobody waits for long, or that are the answer themselves.
const std::set<std::string_view> kWithoutACondition{
    "OperationLockBlocked", "Paused", "SpecRefused", "BreakGlassRequired"};

TEST(BlueGreenPage, EveryReasonIsACondition) {
  for (const auto& reason : decided_reasons()) {
    const bool found = api::find_condition(api::condition::kUpgrading, reason) != nullptr;
    EXPECT_EQ(found, !kWithoutACondition.contains(reason)) << reason;
  }
}

TEST(RecoveryPages, NameTheirReasonsWithACommandForEach) {
  std::set<std::string_view> seen;
  for (const api::RecoveryPage& row : api::recovery_pages()) {
    EXPECT_TRUE(seen.insert(row.reason).second) << row.reason << " has one page";
    const std::string page{row.page};
    const std::string text = text_of(page);
    ASSERT_FALSE(text.empty()) << page;
    EXPECT_TRUE(std::regex_search(text, std::regex("\\b" + std::string(row.reason) + "\\b")))
        << row.reason << " is not on " << page;
    EXPECT_NE(text.find("What you see"), std::string::npos) << page;
    EXPECT_NE(text.find("    kubectl -n NAMESPACE "), std::string::npos) << page;
  }
  EXPECT_EQ(api::recovery_page("SomethingElse"), kPage);
}

TEST(RecoveryPages, OfBrokenGlassTellHowToGoOn) {
  for (const PhaseRow& row : phases()) {
    if (row.on_failure == OnFailure::BreakGlass) {
      const std::string text = text_of(std::string(api::recovery_page(row.reason)));
      EXPECT_NE(text.find(R"('{"spec":{"breakGlassAck":"'$NONCE'"}}')"), std::string::npos)
          << row.reason;
    }
  }
}

TEST(BlueGreenChecks, TheSchemaTakesTheNamesThatMayBeOverridden) {
  const std::string schema = text_of("config/crd/openbaoclusters.yaml");
  const auto begin = schema.find("skipChecks:");
  const std::string block = schema.substr(begin, schema.find("preUpgradeSnapshot:", begin) - begin);
  const auto& known = api::overridable_upgrade_checks();
  for (const CheckRow& row : checks()) {
    const bool taken = block.find("- " + std::string(row.name) + "\n") != std::string::npos;
    EXPECT_EQ(taken, row.overridable) << row.name;
    EXPECT_EQ(std::count(known.begin(), known.end(), row.name), row.overridable ? 1 : 0)
        << row.name;
  }
}

TEST(BlueGreenRows, EachHasASentenceADeadlineAndAReason) {
  int index = 1;
  for (const PhaseRow& row : phases()) {
    EXPECT_EQ(static_cast<int>(row.phase), index++) << "in their order";
    EXPECT_EQ(&row_of(row.phase), &row);
    EXPECT_GT(row.deadline.count(), 0);
    EXPECT_EQ(row.deadline % minutes(1), seconds(0));
    EXPECT_EQ(row.sentence.back(), '.');
    EXPECT_EQ(row.leaves_when.back(), '.');
    EXPECT_FALSE(row.reason.empty());
    EXPECT_EQ(row.job.has_value(), row.job_time.count() > 0);
    EXPECT_LT(row.job_time, row.deadline);
  }
}

}  // namespace blue_green_document_test
}  // namespace baokeeper::operations::blue_green
