// What every rendered object starts and ends with.
#pragma once

#include "baokeeper/kube/resource.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <string>
#include <vector>

namespace baokeeper::resources {

/// apiVersion, kind, name, namespace, the base labels, and the cluster as controlling owner.
Object new_object(const kube::Resource& resource,
                  const api::Cluster& cluster,
                  const std::string& name);

/// Puts the rendered-hash annotation on: over the whole object without it, and without the data of
/// a Secret.
Desired sealed(const kube::Resource& resource, Object object);

/// A part of a pod that a person wrote, without the empty texts, empty lists, nulls and false flags
/// that the API server would drop. Maps of labels and attributes keep all their values.
Object as_stored(const Object& written);

/// Adds `labels` of a person to an object's; those that it has win.
void add_labels(Object& object, const Object& labels);

/// A list of texts as JSON.
kube::json::array texts(const std::vector<std::string>& list);

}  // namespace baokeeper::resources
