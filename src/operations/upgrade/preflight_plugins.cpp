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
    return {api::CheckVerdict::Refused,
            fmt::format("A server of {} that cannot download a plugin would look healthy and never "
                        "lead. Remove spec.configuration.plugin.downloadBehavior.",
                        seen.target_version)};
  }
  if (seen.plugins) {
    return finding_of(*seen.plugins);
  }
  if (seen.registration == Registration::Begins) {
    return {
        api::CheckVerdict::Unknown,
        fmt::format("The plugin catalog could not be read, and {} cannot lead if one of "
                    "spec.plugins was registered by hand. Set "
                    "spec.configuration.plugin.autoRegister to false, or skip check PluginsMatch.",
                    seen.target_version)};
  }
  return {};
}

}  // namespace baokeeper::operations::upgrade
