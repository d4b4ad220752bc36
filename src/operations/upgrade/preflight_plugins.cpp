// The check of the plugins. With 2.7 OpenBao begins to register what is declared, and a leader that
// fails at that gives up; no standby shows it beforehand.
#include "preflight_checks.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::upgrade {

Finding finding_of(const servers::PluginVerdict& verdict) {
  using Kind = servers::PluginVerdict::Kind;
  return {verdict.kind == Kind::Fits       ? api::CheckVerdict::Passed
          : verdict.kind == Kind::Conflict ? api::CheckVerdict::Refused
                                           : api::CheckVerdict::Unknown,
          verdict.message};
}

Finding check_plugins(const Checked& seen) {
  if (seen.registration == Registration::BeginsWithOptionalDownloads) {
    return {
        api::CheckVerdict::Refused,
        fmt::format("Servers of {} register the plugins in spec.plugins, and one that could not "
                    "download a plugin would look healthy and never lead. Remove "
                    "spec.configuration.plugin.downloadBehavior, or set autoRegister to false.",
                    seen.target_version)};
  }
  if (seen.plugins) {
    return finding_of(*seen.plugins);
  }
  if (seen.registration == Registration::Begins) {
    return {
        api::CheckVerdict::Unknown,
        fmt::format("Servers of {} register the plugins in spec.plugins, and cannot lead if one "
                    "was registered by hand; the operator could not read the catalog. Set "
                    "spec.configuration.plugin.autoRegister to false. Or, if bao plugin list "
                    "shows none of them in that version, add PluginsMatch to "
                    "spec.upgrade.skipChecks.",
                    seen.target_version)};
  }
  return {};
}

}  // namespace baokeeper::operations::upgrade
