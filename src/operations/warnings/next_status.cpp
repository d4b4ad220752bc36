#include "next_status.hpp"

#include <algorithm>
#include <array>
#include <tuple>

namespace baokeeper::operations::warnings {
namespace {

using Check = api::WarningCheck;

constexpr std::size_t kMostOfOneCheck = 9;  // the CRD takes 32 of all

struct WarningKind {
  Reason reason;
  Check check;
};

/// The most urgent first.
constexpr std::array<WarningKind, 10> kWarningKinds{{{"LeasesGrowing", Check::Leases},
                                                     {"TooManyLeases", Check::Leases},
                                                     {"IssuerExpiring", Check::Issuers},
                                                     {"IssuerExpired", Check::Issuers},
                                                     {"CRLExpiring", Check::CRLs},
                                                     {"CRLExpired", Check::CRLs},
                                                     {"MajorityOnOneNode", Check::Placement},
                                                     {"MajorityInOneZone", Check::Placement},
                                                     {"SlowStart", Check::Start},
                                                     {"SpaceReclaimable", Check::Space}}};

/// Nothing for a reason that another release has written.
std::optional<Check> check_of(const api::Warning& warning) {
  const auto* kind = std::ranges::find(kWarningKinds, warning.reason, &WarningKind::reason);
  return kind == kWarningKinds.end() ? std::nullopt : std::optional(kind->check);
}

bool is_about_mount(std::optional<Check> check) {
  return check == Check::Issuers || check == Check::CRLs;
}

void sort_by_urgency(std::vector<api::Warning>& list) {
  std::ranges::sort(list, {}, [](const api::Warning& warning) {
    return std::tuple(std::ranges::find(kWarningKinds, warning.reason, &WarningKind::reason),
                      is_about_mount(check_of(warning)) ? warning.value : 0,
                      std::string_view(warning.subject));
  });
}

}  // namespace

std::vector<api::Warning> found_by(Check check, const api::WarningsStatus& status) {
  std::vector<api::Warning> found = status.active;
  std::erase_if(found, [check](const api::Warning& one) { return check_of(one) != check; });
  return found;
}

void put_findings(api::WarningsStatus& status, Check check, std::vector<api::Warning> found) {
  sort_by_urgency(found);
  found.resize(std::min(found.size(), kMostOfOneCheck));
  std::erase_if(status.active, [check](const api::Warning& one) { return check_of(one) == check; });
  for (api::Warning& warning : found) {
    warning.since = std::chrono::floor<std::chrono::seconds>(warning.since);
    status.active.push_back(std::move(warning));
  }
  sort_by_urgency(status.active);
}

void put_mount_findings(api::WarningsStatus& status,
                        Check check,
                        std::vector<api::Warning> found,
                        const std::vector<std::string>& unread) {
  for (const api::Warning& known : found_by(check, status)) {
    const auto fresh = std::ranges::find(found, known.subject, &api::Warning::subject);
    const auto covers = [&known](const std::string& path) {
      return known.subject.starts_with(path);
    };
    if (fresh == found.end() && std::ranges::any_of(unread, covers)) {
      found.push_back(known);
    } else if (fresh != found.end() && fresh->reason == known.reason &&
               fresh->value == known.value) {
      *fresh = known;
    }
  }
  put_findings(status, check, std::move(found));
}

void put_unchecked(api::WarningsStatus& status, Check check, std::optional<api::Warning> why) {
  const std::string subject(enum_name(check));
  const auto known = std::ranges::find(status.unchecked, subject, &api::Warning::subject);
  if (known != status.unchecked.end()) {
    if (why && why->reason == known->reason) {
      return;
    }
    status.unchecked.erase(known);
  }
  if (why) {
    why->subject = subject;
    why->since = std::chrono::floor<std::chrono::seconds>(why->since);
    status.unchecked.push_back(std::move(*why));
  }
}

void drop_ignored(api::WarningsStatus& status, const api::WarningSettings& settings) {
  std::erase_if(status.active, [&settings](const api::Warning& warning) {
    const auto check = check_of(warning);
    return !check || !settings.wants(*check, is_about_mount(check) ? warning.subject : "");
  });
  for (const Check check : enumerators<Check>()) {
    if (!settings.wants(check)) {
      put_unchecked(status, check, std::nullopt);
    }
  }
}

bool has_same(const std::vector<api::Warning>& list, const api::Warning& warning) {
  return std::ranges::any_of(list, [&warning](const api::Warning& one) {
    return one.reason == warning.reason && one.subject == warning.subject;
  });
}

bool has_successor(const std::vector<api::Warning>& list, const api::Warning& warning) {
  const auto check = check_of(warning);
  return std::ranges::any_of(list, [&](const api::Warning& one) {
    return check == Check::Leases ? one.reason == warning.reason
                                  : check_of(one) == check && one.subject == warning.subject;
  });
}

}  // namespace baokeeper::operations::warnings
