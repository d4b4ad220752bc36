// What a move reads of the old release, and how it stops its servers without losing their volumes.
#pragma once

#include "../move.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin::moving::joining {

/// Of their API. The port among the servers is the next one. Pure.
int api_port(const chart::OldServers& old);

Result<std::vector<Object>> list_objects(Move& move,
                                         const std::string& namespace_,
                                         const std::string& kind);
/// A merge patch, which takes a field from whoever manages it. Gives the object as it is then.
Result<Object> patch_object(Move& move,
                            const std::string& namespace_,
                            const std::string& kind,
                            const std::string& name,
                            const Object& patch);
/// Waits until no object of that kind has one of these names.
Result<Done> await_gone(Move& move,
                        const std::string& namespace_,
                        const std::string& kind,
                        const std::vector<std::string>& names);

/// A scheduling gate in the pod template of a StatefulSet that the move has stopped. Helm sets the
/// replicas again at each upgrade and leaves this alone, so no old server starts on stale data.
inline constexpr std::string_view kMovedGate = "openbao.org/moved";

/// `spec` is that of a pod. Pure.
bool is_gated(const Object& spec);
/// Its gates without ours, and with it if `gated`. Null where there are none. Pure.
json::value gates_of(const Object& spec, bool gated);
/// The merge patch that gives `stateful_set` these replicas, and for 0 the gate. Pure.
Object scaling_patch(const Object& stateful_set, int replicas);

/// Scales a StatefulSet of the old namespace to 0, and waits until `pods` are gone. It refuses one
/// that would lose its volumes.
Result<Done> stop_servers(Move& move,
                          const std::string& stateful_set,
                          const std::vector<std::string>& pods);

}  // namespace baokeeper::plugin::moving::joining
