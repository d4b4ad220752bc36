#include "upgrade_check.hpp"

#include "cluster_status.hpp"

#include "baokeeper/base/sentences.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

struct Row {
  std::string_view word;
  std::string (Style::*paint)(std::string_view) const;
};

Row row_of(api::CheckVerdict verdict) {
  if (verdict == api::CheckVerdict::Passed) {
    return {"ok", &Style::good};
  }
  if (verdict == api::CheckVerdict::Refused) {
    return {"NO", &Style::bad};
  }
  return verdict == api::CheckVerdict::Overridden ? Row{"skipped", &Style::warn}
                                                  : Row{"unknown", &Style::warn};
}

}  // namespace

std::string check_rows(const std::vector<api::UpgradeCheck>& checks, const Style& style) {
  std::size_t widest = 0;
  for (const auto& check : checks) {
    widest = std::max(widest, check.name.size());
  }
  std::string text;
  for (const auto& check : checks) {
    const Row row = row_of(check.verdict);
    const std::string name(check.name);
    const std::string& message = check.message;
    const std::string label = (style.*row.paint)(row.word) + std::string(9 - row.word.size(), ' ') +
                              name + std::string(widest - name.size() + 2, ' ');
    // Wrapped first and labelled then, because colours take no room.
    auto words = paragraph("", message.empty() ? "" : as_sentence(message), 11 + widest);
    words.erase(0, std::min(words.find_first_not_of(' '), words.size()));
    text += label + words;
  }
  return text;
}

std::optional<CheckReport> check_report(const kube::Object& cluster,
                                        std::string_view request,
                                        const Style& style) {
  const api::UpgradeTrial answer = read_status(cluster).trial;
  if (answer.request != request) {
    return std::nullopt;
  }
  const auto& checks = answer.checks;
  CheckReport report{check_rows(checks, style)};
  const auto against = std::ranges::count_if(checks, [](const api::UpgradeCheck& check) {
    return check.verdict != api::CheckVerdict::Passed &&
           check.verdict != api::CheckVerdict::Overridden;
  });
  const std::string target(answer.target_version);
  report.passed = against == 0 && !checks.empty();
  report.text += "\n";
  report.text +=
      report.passed ? "The upgrade to " + target + " can begin. Nothing was changed.\n"
      : checks.empty()
          ? "The operator made no check, so nothing is known about the upgrade to " + target + ".\n"
          : "The upgrade to " + target +
                " would not begin: " + counted(static_cast<std::int64_t>(against), "check") +
                " did not pass. Nothing was changed.\n";
  return report;
}

}  // namespace baokeeper::plugin
