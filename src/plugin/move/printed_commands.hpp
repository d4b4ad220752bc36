// Commands that a move prints for the person to type. Pure.
#pragma once

#include "move.hpp"

namespace baokeeper::plugin::moving {

/// `kubectl patch` that merges `fields` into the spec of `object`, which is like "KIND NAME".
std::string patch_command(const Move& move,
                          const std::string& object,
                          const std::string& namespace_,
                          const Object& fields);

std::string kubectl_command(const Move& move,
                            const std::string& namespace_,
                            const std::vector<std::string>& words);

/// The flags that lead kubectl to `namespace_` in the Kubernetes cluster of this move.
std::string flags_for(const Move& move, const std::string& namespace_);

}  // namespace baokeeper::plugin::moving
