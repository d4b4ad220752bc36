// Asks the leader what is mounted and which plugins are registered. Lifetime: the client outlives
// every call. Reactor thread only.
#pragma once

#include "baokeeper/async/task.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/servers/plugins.hpp"

#include <vector>

namespace baokeeper::servers {

/// Every mount of every namespace, or nothing: half an answer would pass for a whole one. The error
/// says what is to be done; its kind is Forbidden for a missing right, and Sealed for a namespace
/// that is sealed or locked.
async::Task<Result<std::vector<MountView>>> ask_mounts(bao::Client& bao,
                                                       bao::Endpoint leader,
                                                       bao::Token token);

/// The plugins that are not built in and, where there are any, the mounts.
async::Task<Result<PluginInventory>> ask_plugins(bao::Client& bao,
                                                 bao::Endpoint leader,
                                                 bao::Token token);

}  // namespace baokeeper::servers
