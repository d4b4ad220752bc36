// Writes the status of an OpenBaoAccess or OpenBaoConfiguration, when it differs. Reactor thread
// only.
#pragma once

#include "outcome.hpp"

#include "baokeeper/management/reconciler.hpp"

#include <optional>

namespace baokeeper::management {

/// An object as one pass read it from the store.
struct Declared {
  kube::Resource resource;
  kube::Object object;
  std::uint64_t digest = 0;

  explicit Declared(const kube::Cached& cached);
  kube::Ref ref() const { return {resource, kube::key_of(object)}; }
  /// Whether its status is about its present spec.
  bool observed() const;
  /// Its condition Ready.
  Outcome outcome() const;
};

/// Applies a merge patch to that very version, and puts the answer into `declared`. Conflict: it
/// has changed since, and its watch will say so.
async::Task<Result<Done>> patch_declared(const Services& services,
                                         Declared& declared,
                                         kube::Object patch,
                                         std::string subresource);

/// Sets Ready and Stalled, and status.items where `items` is given.
async::Task<Result<Done>> report(const Services& services,
                                 Declared& declared,
                                 Outcome outcome,
                                 std::optional<kube::json::array> items = {},
                                 std::optional<kube::json::array> deleted = std::nullopt);

void emit_event(const Services& services, const Declared& declared, Outcome what);

}  // namespace baokeeper::management
