// docs/operations/blue-green.md shows the rows as they are. BAOKEEPER_REWRITE=1 writes them anew.
#include "../../../../src/operations/blue_green/decisions/preflight.hpp"
#include "../../../../src/operations/blue_green/phases.hpp"
#include "blue_green_cluster.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/text.hpp"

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
constexpr const char* kVolumesPage = "docs/operations/volumes.md";

std::string text_of(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

std::string_view shown(OnFailure on_failure) {
  return on_failure == OnFailure::GiveUp     ? "ends, nothing was touched"
         : on_failure == OnFailure::TakeBack ? "is taken back"
         : on_failure == OnFailure::Report   ? "is reported, and goes on"
                                             : "break glass";
}

std::string_view shown(Reversible reversible) {
  return reversible == Reversible::Always               ? "yes"
         : reversible == Reversible::WhileWayBackIsOpen ? "while `wayBack` is Open"
         : reversible == Reversible::UntilBlueLeaves ? "while it is Open, and no Blue server leaves"
                                                     : "is the way back";
}

std::string phase_table(bool of_replacement) {
  std::string table =
      "\n| Phase | What happens | Left when | Job | Deadline | Then | Can be taken back |\n"
      "|---|---|---|---|---|---|---|\n";
  for (const PhaseRow& row : phases()) {
    if (is_of_replacement(row.phase) != of_replacement) {
      continue;
    }
    table += fmt::format("| {} | {} | {} | {} | {} min | {} | {} |\n",
                         api::to_string(row.phase),
                         row.sentence,
                         row.leaves_when,
                         row.job ? api::to_string(*row.job) : std::string_view("none"),
                         row.deadline / std::chrono::minutes(1),
                         shown(row.on_failure),
                         row.phase > api::BlueGreenPhase::Rejoining ? "no"
                         : row.phase == api::BlueGreenPhase::Rejoining
                             ? "the temporary server, but not the deleted PVC"
                             : shown(row.reversible));
  }
  return table;
}

std::string check_table(std::span<const CheckRow> rows) {
  std::string table =
      "\n| Check | Passes when | Reason of a refusal | Trouble | May be overridden |\n"
      "|---|---|---|---|---|\n";
  for (const CheckRow& row : rows) {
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
void compare(const std::string& name, const std::string& wanted, const char* page = kPage) {
  std::string text = text_of(page);
  const auto marker = text.find("<!-- " + name + ":");
  const auto begin = text.find("-->\n", marker) + 4;
  const auto end = text.find("<!-- /" + name, begin);
  ASSERT_NE(marker, std::string::npos) << page;
  ASSERT_NE(end, std::string::npos) << page;
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(page) << text.replace(begin, end - begin, wanted + "\n");
    return;
  }
  EXPECT_EQ(text.substr(begin, end - begin), wanted + "\n") << "run with BAOKEEPER_REWRITE=1";
}

TEST(BlueGreenPage, ShowsThePhases) { compare("phases", phase_table(false)); }

TEST(BlueGreenPage, ShowsTheChecks) { compare("checks", check_table(checks())); }

TEST(VolumesPage, ShowsItsOwnPhasesAndChecks) {
  compare("phases", phase_table(true), kVolumesPage);
  compare("checks", check_table(replacement_checks()), kVolumesPage);
}

/// The reasons with which a phase times out or a check fails.
std::set<Reason> decided_reasons() {
  std::set<Reason> reasons;
  for (const PhaseRow& row : phases()) {
    if (!is_of_replacement(row.phase)) {
      reasons.emplace(row.reason);
    }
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

/// Reasons that nobody waits for long, or that are the answer themselves.
const std::set<std::string_view> kWithoutACondition{
    "OperationLockBlocked", "Paused", "SpecRefused", "BreakGlassRequired"};

TEST(BlueGreenPage, EveryReasonIsACondition) {
  for (const auto& reason : decided_reasons()) {
    const bool found =
        reason.appears_under("Upgrading=False") || reason.appears_under("Upgrading=True");
    EXPECT_EQ(found, !kWithoutACondition.contains(reason)) << reason;
  }
}

/// The page that the reference links for this reason; "" if there is none.
std::string runbook_of(std::string_view reason) {
  static const std::string reference = text_of("docs/reference/reasons.md");
  constexpr std::string_view kLink = "[Blue-green runbook](../";
  const auto row = reference.find(fmt::format("<a id=\"{}\">", lower(reason)));
  const auto link = reference.find(kLink, row);
  if (link >= reference.find('\n', row)) {
    return {};
  }
  const auto start = link + kLink.size();
  return "docs/" + reference.substr(start, reference.find(')', start) - start);
}

TEST(RecoveryPages, NameTheirReasonsWithACommandForEach) {
  for (const char* name : kReasonNames) {
    const std::string page = runbook_of(name);
    if (page.empty()) {
      continue;
    }
    const std::string text = text_of(page);
    ASSERT_FALSE(text.empty()) << page;
    EXPECT_TRUE(std::regex_search(text, std::regex("\\b" + std::string(name) + "\\b")))
        << name << " is not on " << page;
    EXPECT_NE(text.find("What you see"), std::string::npos) << page;
    EXPECT_NE(text.find("    kubectl -n NAMESPACE "), std::string::npos) << page;
  }
}

TEST(RecoveryPages, OfBrokenGlassTellHowToGoOn) {
  for (const PhaseRow& row : phases()) {
    if (row.on_failure == OnFailure::BreakGlass) {
      const std::string text = text_of(runbook_of(row.reason.text()));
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
