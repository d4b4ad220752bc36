// What a restore with spec.secretsFor makes beside its copy (api/one_secret/copy.hpp). Pure.
#pragma once

#include "baokeeper/api/restore.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <vector>

namespace baokeeper::resources {

/// The copy's static key: that in `secret`, which is the live cluster's, under the name that its
/// servers know. The copy deletes it, and where no copy came about, it goes with the restore.
Desired copied_seal_key(const api::Restore& restore,
                        const api::Cluster& live,
                        const Object& secret);

/// The reader's NetworkPolicy and then its pod. `live` are the inputs of the live cluster. The copy
/// owns both. The pod has the labels of a restore Job of the live cluster, whose policy admits it.
std::vector<Desired> reader_objects(const Inputs& live,
                                    const api::Cluster& copy,
                                    const api::Restore& restore);

}  // namespace baokeeper::resources
