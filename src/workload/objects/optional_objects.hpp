// Objects of kinds that the API server may not know (resources/optional_kind.hpp). A missing kind
// is told, keeps nothing else from being repaired, and is looked for again. Nobody watches these
// objects, so the slow pass repairs them. Lifetime: Pass outlives every call.
#pragma once

#include "../pass.hpp"

#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/optional_kind.hpp"

#include <span>
#include <string>
#include <vector>

namespace baokeeper::workload {

struct OptionalObjects {
  std::span<const resources::OptionalKind> kinds;
  std::vector<resources::Desired> wanted;  // with the newest version of each kind
  Reason refused;                          // reason where the API server refuses one
  /// Reports what the status of a live one says. False: it has to be read again soon.
  bool (*check_status)(Pass&, const kube::Object&) = nullptr;
};

/// Makes and repairs those that are wanted, and removes ours of the other kinds, unless `done`
/// says that nothing has changed; then sets it, unless one has a problem. Gives the kinds that are
/// not there, as a list for people. Problems are noted.
async::Task<std::string> place_optional(Pass& pass, OptionalObjects objects, std::uint64_t& done);

/// An object of a kind that the operator watches. It exists for as long as there may be optional
/// objects, so a cluster that never had any costs no request.
struct Marker {
  kube::Ref ref;
  resources::Desired (*render)(const api::Cluster&);
};

/// As place_optional. The marker is made first, and removed after the last of the objects.
async::Task<std::string> place_marked(Pass& pass,
                                      Marker marker,
                                      OptionalObjects objects,
                                      std::uint64_t& done);

}  // namespace baokeeper::workload
