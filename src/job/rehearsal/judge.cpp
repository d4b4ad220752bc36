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

/// Of a namespace that is locked or sealed, nothing can be read. One finding says that.
bool repeats_closed_namespace(const inventory::Difference& difference,
                              const inventory::Inventory& before) {
  const inventory::Part* engines = before.find(inventory::Kind::Engines, difference.place);
  return difference.grade == Grade::Unknown && difference.kind != inventory::Kind::Engines &&
         engines != nullptr && !engines->unknown.empty();
}

inventory::Circumstances what_an_upgrade_changes(const inventory::Inventory& before) {
  using enum inventory::Kind;
  const std::string of_trials = std::string(kTrialPrefix) + "*";
  inventory::Circumstances given;
  given.excuses = {
      {Engines, of_trials, ""}, {Namespaces, of_trials, ""}, {Policies, of_trials, ""}};
  for (const inventory::Part& part : before.parts) {
    // A leader writes these two as its own version has them.
    for (const char* built_in : {"response-wrapping", "control-group"}) {
      if (part.kind == Policies) {
        given.excuses.push_back({Policies, built_in, "", Grade::Expected, part.place});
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
    if (difference.grade == Grade::Expected || comes_with_time(difference) ||
        repeats_closed_namespace(difference, before)) {
      continue;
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
