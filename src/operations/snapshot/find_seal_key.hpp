// Reads the static seal key that opens a snapshot from whichever Secret of the cluster still has
// it (api/restore_from/snapshot_key.hpp). Lifetime: the client outlives the call. Reactor thread
// only.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/kube/api.hpp"

#include <memory>
#include <string>

namespace baokeeper::operations {

/// The data of a Secret with the key named `key_id`. NotFound, with a sentence for people, if no
/// Secret has it.
async::Task<Result<kube::Object>> find_seal_key(kube::Api& api,
                                                std::shared_ptr<const api::Cluster> cluster,
                                                std::string key_id);

}  // namespace baokeeper::operations
