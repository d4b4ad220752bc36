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

/// Of a StatefulSet in the old namespace. It refuses to scale one down that would lose its volumes.
/// Gives the StatefulSet as it is then; an empty object where there is none.
Result<Object> scale(Move& move, const std::string& stateful_set, int replicas);
/// Scales it to 0, and waits until `pods` are gone.
Result<Done> stop_servers(Move& move,
                          const std::string& stateful_set,
                          const std::vector<std::string>& pods);

}  // namespace baokeeper::plugin::moving::joining
