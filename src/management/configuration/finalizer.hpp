// The finalizer of an OpenBaoConfiguration whose items ask for deletion. It never waits for a
// cluster or a namespace that is going. Reactor thread only.
#pragma once

#include "configurations.hpp"

#include <algorithm>

namespace baokeeper::management {

/// Writes only where that changes something.
async::Task<Result<Done>> set_finalizer(const Services& services, Declared& declared, bool wanted);

/// The stored lines. One whose item no longer asks for deletion says so at once.
std::vector<Line> stored_lines(const kube::Object& configuration);

bool any_deletes(const auto& all) {
  return std::ranges::any_of(all, [](const auto& one) { return one.deletes; });
}

/// Whether the items of a configuration that is being deleted are to be deleted now.
async::Task<bool> may_delete_items(Pass& pass, Declared& declared, ConfigurationMemory& memory);

}  // namespace baokeeper::management
