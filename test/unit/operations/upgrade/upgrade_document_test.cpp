// docs/operations/rolling-upgrade.md shows the rows as they are. BAOKEEPER_REWRITE=1 writes them
// anew.
#include "../../../../src/operations/rolling/phases.hpp"
#include "../../../../src/operations/upgrade/preflight.hpp"
#include "upgrade_cluster.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/supported.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <set>
#include <sstream>

namespace baokeeper::operations::upgrade {
namespace upgrade_document_test {

constexpr const char* kPage = "docs/operations/rolling-upgrade.md";

std::string page() {
  std::ostringstream text;
  text << std::ifstream(kPage).rdbuf();
  return text.str();
}

std::string_view shown(OnFailure on_failure) {
  return on_failure == OnFailure::Stop       ? "stops"
         : on_failure == OnFailure::Fallback ? "goes on with `Replace`"
                                             : "goes on";
}

std::string phase_table() {
  std::string table =
      "\n| Phase | What happens | Deadline | Then | Can be taken back |\n|---|---|---|---|---|\n";
  for (const PhaseRow& row : phases()) {
    const auto time = row.deadline.count();
    table +=
        fmt::format("| {} | {} | {}{} | {} | {} |\n",
                    api::to_string(row.phase),
                    row.sentence,
                    time % 60 == 0 ? fmt::format("{} min", time / 60) : fmt::format("{} s", time),
                    row.phase == UpgradePhase::Pods       ? " each"
                    : row.phase == UpgradePhase::Snapshot ? " each attempt"
                                                          : "",
                    shown(row.on_failure),
                    row.reversible == Reversible::Always ? "yes" : "while `wayBack` is Open");
  }
  return table;
}

std::string check_table() {
  std::string table =
      "\n| Check | Passes when | Reason of a refusal | Trouble | May be overridden |\n"
      "|---|---|---|---|---|\n";
  for (const CheckRow& row : checks()) {
    const bool only_warns = row.name == "VersionStep";  // every finding of it has passed
    const std::string_view effect = row.transient ? "waits" : "refuses at once";
    table += fmt::format("| {} | {} | {} | {} | {} |\n",
                         row.name,
                         row.sentence,
                         only_warns ? std::string("none") : fmt::format("{}", row.reason),
                         only_warns ? std::string_view("only warns") : effect,
                         row.overridable ? "yes" : "no");
  }
  return table;
}

/// The text between the marker that begins with `<!-- name:` and its end.
void compare(const std::string& name, const std::string& wanted) {
  std::string text = page();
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

TEST(UpgradePage, ShowsThePhases) { compare("phases", phase_table()); }

TEST(UpgradePage, ShowsTheChecks) { compare("checks", check_table()); }

TEST(UpgradePage, SaysWhatToDoForEveryReason) {
  std::ostringstream reference;
  reference << std::ifstream("docs/reference/reasons.md").rdbuf();
  const std::string text = reference.str();
  std::set<std::string_view> reasons{"ImagePullFailed",
                                     "OperationLockLost",
                                     "StepDownFailed",
                                     "StepDownTimeout",
                                     "HealthCheckFailed",
                                     "NotFollowing",
                                     "RevertRefused"};
  for (const PhaseRow& row : phases()) {
    reasons.insert(row.reason);
  }
  for (const CheckRow& row : checks()) {
    reasons.insert(row.reason);
  }
  reasons.erase("VersionStep");  // never refused
  for (const std::string_view reason : reasons) {
    EXPECT_NE(text.find(fmt::format("**{}**", reason)), std::string::npos) << reason;
    EXPECT_TRUE(Reason::from_text(reason).appears_under("Upgrading=False")) << reason;
    EXPECT_TRUE(Reason::from_text(reason).appears_under("Degraded=True")) << reason;
  }
}

TEST(PhaseRows, EachHasASentenceADeadlineAndAReason) {
  int index = 0;
  for (const PhaseRow& row : phases()) {
    EXPECT_EQ(static_cast<int>(row.phase), index++) << "in their order";
    EXPECT_EQ(&row_of(row.phase), &row);
    EXPECT_GT(row.deadline.count(), 0);
    EXPECT_EQ(row.sentence.back(), '.');
    EXPECT_FALSE(row.reason.empty());
  }
  EXPECT_EQ(index, static_cast<int>(UpgradePhase::Done)) << "every phase but Done has a row";
}

TEST(CheckRows, TheSchemaTakesTheNamesThatMayBeOverridden) {
  std::ostringstream text;
  text << std::ifstream("config/crd/openbaoclusters.yaml").rdbuf();
  const std::string schema = text.str();
  const auto begin = schema.find("skipChecks:");
  const std::string block = schema.substr(begin, schema.find("preUpgradeSnapshot:", begin) - begin);
  std::set<std::string_view> names;
  const auto& known = api::overridable_upgrade_checks();
  for (const CheckRow& row : checks()) {
    EXPECT_TRUE(names.insert(row.name).second) << row.name;
    EXPECT_EQ(row.sentence.back(), '.');
    EXPECT_EQ(block.find("- " + std::string(row.name) + "\n") != std::string::npos, row.overridable)
        << row.name;
    EXPECT_EQ(std::count(known.begin(), known.end(), row.name), row.overridable ? 1 : 0)
        << row.name;
  }
}

}  // namespace upgrade_document_test
}  // namespace baokeeper::operations::upgrade
