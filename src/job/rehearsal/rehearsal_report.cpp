#include "baokeeper/job/rehearsal_report.hpp"

#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/job/result.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace baokeeper::job {

void describe(MemberTable& table, RehearsalReport& report) {
  table.add("failure", report.failure);
  table.add("version", report.version);
  table.add("leadsSince", report.leads_since);
  table.add("memory", report.memory);
  table.add("findings", report.findings);
  table.require(!report.failure.empty() || !report.version.empty());
}

namespace {

constexpr std::size_t kLongestFinding = 600;

/// Cuts between two characters of UTF-8.
void shorten_finding(std::string& words) {
  if (words.size() <= kLongestFinding) {
    return;
  }
  std::size_t end = kLongestFinding;
  while (end > 0 && (static_cast<unsigned char>(words[end]) & 0xC0U) == 0x80U) {
    --end;
  }
  words.resize(end);
  words += "...";
}

}  // namespace

std::string to_termination_message(RehearsalReport report) {
  shorten_finding(report.failure);
  using enum api::CheckVerdict;
  std::vector<api::UpgradeCheck> all;
  for (const api::CheckVerdict verdict : {Refused, Unknown, Passed}) {
    std::ranges::copy_if(report.findings, std::back_inserter(all), [verdict](const auto& finding) {
      return finding.verdict == verdict;
    });
  }
  for (api::UpgradeCheck& finding : all) {
    shorten_finding(finding.message);
  }
  constexpr std::size_t kMostFindings = 40;
  for (std::size_t kept = std::min(all.size(), kMostFindings);; --kept) {
    report.findings.assign(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(kept));
    if (kept < all.size()) {
      report.findings.push_back(
          {"More",
           all[kept].verdict,
           fmt::format("Further findings are not shown: {}.", all.size() - kept)});
    }
    std::string text = boost::json::serialize(MemberTable::write(report));
    if (text.size() <= kMessageLimit || kept == 0) {
      return text;
    }
  }
}

std::optional<RehearsalReport> parse_rehearsal_report(std::string_view text) {
  return MemberTable::read_optional<RehearsalReport>(kube::parse_or_null(text));
}

}  // namespace baokeeper::job
