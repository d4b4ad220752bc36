#include "sim/bao/setup.hpp"

#include "sim/bao/audit.hpp"
#include "sim/bao/plugin_catalog.hpp"
#include "sim/bao/raft_group.hpp"
#include "sim/bao/server.hpp"

#include <array>

namespace baokeeper::sim {
namespace {

std::optional<SetupFailure> failure_of_story(const Server& server) {
  if (server.setup_failures == nullptr) {
    return std::nullopt;
  }
  for (const auto& [what, failure] : *server.setup_failures) {
    if (server.spec.version == what || server.spec.key.ends_with(what) ||
        server.spec.config.find(what) != std::string::npos) {
      return failure;
    }
  }
  return std::nullopt;
}

std::optional<SetupFailure> failure_of_plugins(const Server& server) {
  const auto& data = server.data();
  if (data.group == nullptr) {
    return std::nullopt;
  }
  for (const bool leads : {false, true}) {
    std::string error = plugin_setup_error(
        {server.spec.version, server.spec.config, leads}, data.group->storage(), data.last_index);
    if (!error.empty()) {
      return SetupFailure{std::move(error), leads};
    }
  }
  return std::nullopt;
}

using SetupCause = std::optional<SetupFailure> (*)(const Server&);

/// In the order of OpenBao's setup: plugins, then audit devices.
constexpr std::array kSetupCauses{
    SetupCause{failure_of_story},
    SetupCause{failure_of_plugins},
    SetupCause{audit_failure},
};

}  // namespace

std::optional<SetupFailure> setup_failure(const Server& server) {
  std::optional<SetupFailure> as_leader;
  for (const SetupCause cause : kSetupCauses) {
    auto failure = cause(server);
    if (failure && !failure->only_as_leader) {
      return failure;
    }
    as_leader = as_leader ? as_leader : failure;
  }
  return as_leader;
}

bool fails_as_standby(const Server& server) {
  const auto failure = server.unsealed ? setup_failure(server) : std::nullopt;
  return failure && !failure->only_as_leader;
}

}  // namespace baokeeper::sim
