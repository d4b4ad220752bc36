// Checks on what the target version no longer has. Where it removed nothing, nothing is asked.
#include "preflight_checks.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace baokeeper::operations::upgrade {
namespace {

using enum api::CheckVerdict;

std::vector<std::string_view> removed(const Checked& seen, Removed kind) {
  return removed_between(seen.from_version, seen.target_version, kind);
}

bool has(const std::vector<std::string_view>& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

/// What a person can do where the mounts cannot be listed, and waiting does not help.
std::string way_past_mounts(const Checked& seen,
                            const std::vector<std::string_view>& auth,
                            const std::vector<std::string_view>& secret) {
  if (!seen.namespace_closed && !seen.mounts_withheld) {
    return {};
  }
  std::set<std::string_view> types(auth.begin(), auth.end());
  types.insert(secret.begin(), secret.end());
  return fmt::format(" Or, if none has type {}, add MountsSupported to spec.upgrade.skipChecks.",
                     fmt::join(types, ", "));
}

}  // namespace

Finding check_seal(const Checked& seen) {
  const auto names = removed(seen, Removed::Seal);
  if (names.empty()) {
    return {};
  }
  if (!seen.seal_type) {
    return {Unknown, "The servers' seal type could not be read."};
  }
  if (seen.has_seal_plugin || !has(names, *seen.seal_type)) {
    return {};
  }
  return {Refused,
          fmt::format("{} has seal {} only as a plugin. Declare that in spec.plugins first.",
                      seen.target_version,
                      *seen.seal_type)};
}

Finding check_mounts(const Checked& seen) {
  const auto auth = removed(seen, Removed::Auth);
  const auto secret = removed(seen, Removed::Secret);
  if (auth.empty() && secret.empty()) {
    return {};
  }
  if (!seen.mounts) {
    const bool no_login = seen.login && !seen.login->ok;
    const std::string why =
        no_login ? "the operator cannot log in: " + seen.login->error : seen.mounts_trouble;
    return {Unknown,
            fmt::format("Mounts cannot be checked for {}{}{}.{}",
                        seen.target_version,
                        why.empty() ? "" : ": ",
                        why,
                        way_past_mounts(seen, auth, secret))};
  }
  std::string first;
  int more = -1;
  for (const MountView& mount : *seen.mounts) {
    if (!mount.external && has(mount.kind == "auth" ? auth : secret, mount.type)) {
      first = first.empty() ? fmt::format("{} (type {})", place_of(mount), mount.type) : first;
      ++more;
    }
  }
  if (first.empty()) {
    return {};
  }
  return {
      Refused,
      fmt::format(
          "{} has no built-in plugin for {}{}. Declare it in spec.plugins, or disable the mount.",
          seen.target_version,
          first,
          more > 0 ? fmt::format(" and {} more", more) : "")};
}

Finding find_removed_key(const std::vector<std::string_view>& names,
                         const std::optional<std::vector<std::string>>& keys,
                         std::string_view target) {
  if (names.empty()) {
    return {};
  }
  if (!keys) {
    return {Unknown, "The rendered configuration could not be read."};
  }
  for (const std::string& key : *keys) {
    if (has(names, key)) {
      return {Refused,
              fmt::format("{} does not know the configuration key {} any more. Remove the field of "
                          "spec that sets it.",
                          target,
                          key)};
    }
  }
  return {};
}

Finding check_config(const Checked& seen) {
  return find_removed_key(removed(seen, Removed::ConfigKey), seen.config_keys, seen.target_version);
}

}  // namespace baokeeper::operations::upgrade
