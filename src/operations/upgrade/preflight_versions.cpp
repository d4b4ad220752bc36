// Checks on versions and images.
#include "between_versions.hpp"
#include "preflight_checks.hpp"

#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/tagged_version.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::upgrade {
namespace {

using enum api::CheckVerdict;

bool is_reference(std::string_view image) {
  return !image.empty() && image.find_first_of(" \t\r\n") == std::string_view::npos &&
         image.front() != '/' && image.front() != ':' && image.back() != ':' && image.back() != '@';
}

}  // namespace

Finding check_version_grammar(const Checked& seen) {
  const std::string& version = seen.target_version;
  if (parse_version(version).ok()) {
    return {};
  }
  return {Refused,
          fmt::format("spec.version is \"{}\"; write it as MAJOR.MINOR.PATCH, for example 2.7.2.",
                      version)};
}

Finding check_no_downgrade(const Checked& seen) {
  const auto& upgrade = seen;
  const auto from = parse_version(upgrade.from_version);
  const auto target = parse_version(upgrade.target_version);
  if (!from.ok()) {
    return {Passed,
            fmt::format("The version that runs, \"{}\", cannot be read, so nothing shows that this "
                        "is no downgrade.",
                        upgrade.from_version)};
  }
  if (!target.ok() || *target >= *from) {
    return {};
  }
  return {Refused,
          fmt::format("{} is earlier than {}, which runs, and cannot read its data. Set "
                      "spec.version back to {}.",
                      upgrade.target_version,
                      upgrade.from_version,
                      upgrade.from_version)};
}

Finding check_version_step(const Checked& seen) {
  const auto& upgrade = seen;
  const auto from = parse_version(upgrade.from_version);
  const auto target = parse_version(upgrade.target_version);
  if (!from.ok() || !target.ok()) {
    return {};
  }
  if (target->major > from->major) {
    return {Passed,
            fmt::format("{} is a new major version; read its notes.", upgrade.target_version)};
  }
  if (from->major == 2 && from->minor == 5 && target->major == 2 && target->minor == 7) {
    return {Passed,
            "Until the last server is upgraded autopilot calls the cluster unhealthy; that is no "
            "fault."};
  }
  if (target->major == from->major && target->minor > from->minor + 1) {
    return {Passed,
            fmt::format("From {} to {} skips a minor version, which nobody tests.",
                        upgrade.from_version,
                        upgrade.target_version)};
  }
  return {};
}

Finding check_forwarding(const Checked& seen) {
  const auto& upgrade = seen;
  if (upgrade.replicas <= 1 || !changes_forwarding(upgrade.from_version, upgrade.target_version) ||
      can_forward(upgrade.target_version, upgrade.from_version)) {
    return {};
  }
  return {Refused,
          fmt::format("Standbys of {0} cannot forward requests to a leader of {1}. Go straight to "
                      "2.7: set spec.version to 2.7.2{2}.",
                      upgrade.target_version,
                      upgrade.from_version,
                      seen.rolling ? "" : " and spec.upgrade.strategy to RollingUpdate")};
}

Finding check_standby_first(const Checked& seen) {
  for (const api::PeerServer& server : seen.standbys) {
    if (server.version.empty() || is_newer(seen.target_version, server.version)) {
      return {api::CheckVerdict::Refused,
              fmt::format("{} of the standby {}. Set spec.version of the standby to {} first.",
                          server.name,
                          server.version.empty() ? "has not answered" : "runs " + server.version,
                          seen.target_version)};
    }
  }
  return {};
}

Finding check_image_matches(const Checked& seen) {
  const auto& upgrade = seen;
  if (!is_reference(upgrade.target_image)) {
    return {Refused, fmt::format("The image \"{}\" is no image reference.", upgrade.target_image)};
  }
  const auto tag = parse_version(image_tag(upgrade.target_image));
  const auto version = parse_version(upgrade.target_version);
  if (!tag.ok() || !version.ok() || is_build_of(*tag, *version)) {
    return {};
  }
  return {Refused,
          fmt::format("The image {} is tagged with another version than spec.version, {}. Change "
                      "them together.",
                      upgrade.target_image,
                      upgrade.target_version)};
}

}  // namespace baokeeper::operations::upgrade
