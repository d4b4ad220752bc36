// Which objects of the old release must outlive it, and what marks them as the release's. Pure.
#pragma once

#include "../move.hpp"

namespace baokeeper::plugin::moving {

/// "Service vault"
std::string title_of(const Object& object);
/// As kubectl takes its kind, such as "Ingress.v1.networking.k8s.io".
std::string resource_of(const Object& object);

/// Whether the same Helm release, Application or Kustomization has both.
bool shares_owner(const Object& object, const Object& stateful_set);

/// Its labels and annotations by which Helm, Argo CD or Flux would delete it, as a merge patch that
/// puts them back.
Object ownership_marks(const Object& object);
/// The merge patch that removes `marks`, and kubectl's copy of the manifest, which has them too.
Object without_marks(Object marks);

/// Those of `objects` that are the release's, and that clients or the new cluster still need.
/// `services`: the names of those that lead to the new servers.
std::vector<Object> outliving_objects(const Move& move,
                                      const std::vector<Object>& objects,
                                      const Object& stateful_set,
                                      const std::vector<std::string>& services);

/// Helm's manifest of a release, in which the documents with these titles, and only these, are
/// comments. Helm neither deletes nor changes what it does not find there, and nothing is lost for
/// the way back.
std::string manifest_without(std::string_view manifest, const std::vector<std::string>& titles);

}  // namespace baokeeper::plugin::moving
