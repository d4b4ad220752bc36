// What a restore with spec.secretsFor makes beside its copy (api/one_secret/copy.hpp). Pure.
#pragma once

#include "baokeeper/api/restore.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <vector>

namespace baokeeper::resources {

/// The Secret `name` for the copy's seal, with the data of the live cluster's `secret`. A static
/// key keeps the ID that the live servers know it by. It goes with the restore, if not with the
/// copy.
Desired copied_secret(const api::Restore& restore,
                      const api::Cluster& live,
                      const std::string& name,
                      const Object& secret);

/// The reader's NetworkPolicy and then its pod. `live` are the inputs of the live cluster. The copy
/// owns both. The pod has the labels of a restore Job of the live cluster, whose policy admits it.
std::vector<Desired> reader_objects(const Inputs& live,
                                    const api::Cluster& copy,
                                    const api::Restore& restore);

}  // namespace baokeeper::resources
