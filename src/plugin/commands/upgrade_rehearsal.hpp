// kubectl baokeeper upgrade --rehearse --dry-run: a rehearsal without an upgrade, by annotation
// openbao.org/rehearse-upgrade.
#pragma once

#include "../world.hpp"

#include <string>

namespace baokeeper::plugin {

/// Asks, waits for the result and prints it. `image` is "" where spec has none. Gives the exit
/// code.
int rehearse_only(World& world,
                  const Request& request,
                  const kube::Object& cluster,
                  const std::string& version,
                  const std::string& image);

}  // namespace baokeeper::plugin
