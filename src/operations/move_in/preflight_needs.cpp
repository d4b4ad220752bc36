#include "preflight_needs.hpp"

#include "../upgrade/preflight.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::operations::move_in {
namespace {

using enum api::CheckVerdict;
using phased::Finding;

Finding mounts_unknown(const Observation& seen) {
  const std::string& why = seen.before.mounts_trouble;
  return {Unknown,
          fmt::format("The mounts of the old servers could not be read{}.",
                      why.empty() ? "" : ": " + why)};
}

/// A leader that cannot write to a device that was made over the API never becomes active.
bool can_write(const Wish& wish, const bao::AuditDevice& device) {
  const std::string& file = device.file_path;
  const bool is_stream = file == "stdout" || file == "discard";
  return device.type != "file" || is_stream || file.starts_with("/tmp/") ||
         file.starts_with("/bao/data/") ||
         std::ranges::any_of(wish.log_directories, [&](const auto& directory) {
           return file.starts_with(directory + "/");
         });
}

/// Why a device of the old servers that spec.audit has, too, would keep new servers from leading.
std::string audit_clash(const std::optional<OldConfiguration>& old, const std::string& name) {
  if (!old) {
    return fmt::format(
        "Audit device {} is in the old servers' data and in spec.audit. If it was made over the "
        "API, no new server could lead: take it out of spec.audit. If their configuration declares "
        "it, let the token read sys/config/state/sanitized, which shows that.",
        name);
  }
  return std::ranges::count(old->declared_audit, name) > 0
             ? fmt::format(
                   "The old servers declare audit device {} with another type, description or "
                   "options than spec.audit, and then no new server could lead. Make them the "
                   "same, or give it another path in spec.audit.",
                   name)
             : fmt::format(
                   "Audit device {} was made over the API and is in spec.audit, too, and then "
                   "no new server could lead. Take it out of spec.audit: it stays anyway.",
                   name);
}

}  // namespace

Finding check_audit(const Observation& seen) {
  if (!seen.before.audit) {
    return {Unknown, "The audit devices of the old servers could not be read."};
  }
  std::string hint;
  for (const auto& device : *seen.before.audit) {
    const std::string name = device.path.substr(0, device.path.find_last_not_of('/') + 1);
    const auto& configuration = seen.before.configuration;
    if (configuration && std::ranges::count(configuration->same_audit, name) > 0) {
      continue;  // spec.audit is valid, so the servers can write to it
    }
    if (std::ranges::count(seen.wish.audit_paths, name) > 0) {
      return {Refused, audit_clash(configuration, name)};
    }
    if (!can_write(seen.wish, device)) {
      return {Refused,
              fmt::format("Audit device {0} writes to {1}, which new servers cannot. Set "
                          "spec.auditFileStorage with mountPath "
                          "{2}. Or add that file to spec.formerAuditFiles, and declare a device "
                          "in spec.audit under another path than {0}.",
                          name,
                          device.file_path,
                          device.file_path.substr(0, device.file_path.rfind('/')))};
    }
    hint += fmt::format(
        "{}Audit device {} stays if it was made over the API; if the old servers' configuration "
        "declares it, the first new leader removes it, unless spec.audit has it.",
        hint.empty() ? "" : " ",
        name);
  }
  return {Passed, hint};
}

Finding check_plugins(const Observation& seen) {
  if (!seen.before.plugins) {
    return {Unknown, "The plugin catalog of the old servers could not be read."};
  }
  const servers::PluginChange change{.before = std::nullopt,
                                     .after = seen.wish.plugins,
                                     .version = seen.wish.version,
                                     .moves_in = true};
  return upgrade::finding_of(servers::judge_plugins(change, *seen.before.plugins));
}

/// Such logins would fail from the moment that a new server leads.
Finding check_token_review(const Observation& seen) {
  if (!seen.before.mounts) {
    return mounts_unknown(seen);
  }
  const servers::MountNeeds& mounts = *seen.before.mounts;
  if (!mounts.review_with_pod.empty() && !seen.before.may_review_tokens.value_or(false)) {
    // With the field set, the other controller is about to grant it, or reports why it cannot.
    return {
        seen.wish.token_review ? Unknown : Refused,
        fmt::format("Logins at {} would fail once a new server leads, because the new servers "
                    "may not review tokens. {}",
                    fmt::join(mounts.review_with_pod, ", "),
                    seen.wish.token_review ? "spec.serviceAccount.tokenReview is not in effect yet."
                                           : "Set spec.serviceAccount.tokenReview: true.")};
  }
  if (mounts.review_with_stored.empty()) {
    return {};
  }
  return {Passed,
          fmt::format("{} has a token_reviewer_jwt. If that is the token of an old server, it ends "
                      "with that pod or release: write the configuration without it, and set "
                      "spec.serviceAccount.tokenReview: true.",
                      fmt::join(mounts.review_with_stored, ", "))};
}

Finding check_mounts_reachable(const Observation& seen) {
  if (!seen.before.mounts) {
    return mounts_unknown(seen);
  }
  if (!seen.before.cut_off.empty()) {
    return {Refused, seen.before.cut_off};
  }
  if (!seen.before.mounts->unread.empty()) {
    return {
        Unknown,
        fmt::format("The token may not read {}. Put the token of an administrator into Secret {}.",
                    fmt::join(seen.before.mounts->unread, ", "),
                    seen.from ? seen.from->token_secret : std::string())};
  }
  return {Passed,
          seen.wish.admits_clients
              ? ""
              : "The network policy admits no client to the new servers. Name them in "
                "spec.network.trustedIngressPeers before they change their address."};
}

}  // namespace baokeeper::operations::move_in
