#include "judge.hpp"

#include "baokeeper/inventory/compare.hpp"

namespace baokeeper::job::rehearsal {
namespace {

using Grade = inventory::Difference::Grade;

/// Leases expire and passwords come due in a copy as they do anywhere.
bool comes_with_time(const inventory::Difference& difference) {
  using enum inventory::Kind;
  return difference.grade == Grade::Changed &&
         (difference.kind == Tokens || difference.kind == Leases || difference.kind == StaticRoles);
}

/// Why nothing of the difference's namespace could be read, as when it is locked or sealed; else
/// "".
std::string why_closed(const inventory::Difference& difference,
                       const inventory::Inventory& before) {
  const inventory::Part* engines = before.find(inventory::Kind::Engines, difference.place);
  return difference.grade == Grade::Unknown && engines != nullptr ? engines->unknown : "";
}

inventory::Circumstances what_an_upgrade_changes(const inventory::Inventory& before) {
  using enum inventory::Kind;
  const std::string of_trials = std::string(kTrialPrefix) + "*";
  inventory::Circumstances given;
  given.excuses = {
      {Engines, of_trials, ""}, {Namespaces, of_trials, ""}, {Policies, of_trials, ""}};
  for (const inventory::Part& part : before.parts) {
    if (part.kind != Policies) {
      continue;
    }
    // A leader writes these two as its own version has them.
    for (const char* built_in : {"response-wrapping", "control-group"}) {
      given.excuses.push_back({Policies, built_in, "", Grade::Expected, part.place});
    }
    for (const auto& [name, facts] : part.items) {
      if (facts.contains(inventory::fact::kExpires)) {
        given.excuses.push_back({Policies, name, "", Grade::Expected, part.place});
      }
    }
  }
  return given;
}

}  // namespace

std::vector<api::UpgradeCheck> judge(const inventory::Inventory& before,
                                     const inventory::Inventory& after) {
  using api::CheckVerdict;
  std::vector<api::UpgradeCheck> findings;
  for (auto& difference : inventory::compare(before, after, what_an_upgrade_changes(before))) {
    const std::string closed = why_closed(difference, before);
    if (difference.grade == Grade::Expected || comes_with_time(difference) ||
        (!closed.empty() && difference.kind != inventory::Kind::Engines)) {
      continue;
    }
    if (!closed.empty()) {
      difference.words = "Nothing in the namespace " + difference.place +
                         " could be read before, so a loss there would be unknown: " + closed + ".";
    }
    const CheckVerdict of_rest =
        difference.grade == Grade::Unknown ? CheckVerdict::Unknown : CheckVerdict::Passed;
    findings.push_back({"Inventory",
                        difference.is_harm() ? CheckVerdict::Refused : of_rest,
                        std::move(difference.words)});
  }
  return findings;
}

}  // namespace baokeeper::job::rehearsal
