// The steps that bring a Vault's snapshot to a restore. Orders that take a snapshot have, besides
// the servers: `leaveOut` (beginnings of storage keys), `version` (of OpenBao), `vaultVersion`,
// `clusterId`, and for Shamir keys `keys`, `sealKey` (base64) and `sealKeyId`.
#pragma once

#include "../step.hpp"

namespace baokeeper::mover {

/// The pod's own process: serves the snapshots until it is stopped (store.cpp).
StepResult serve_snapshots(Tools& tools, json::object order);
/// Answers with `endpoint`, `port`, `ca` and `accessKey` of that store. Empty while it starts.
StepResult describe_store(Tools& tools, json::object order);

/// Keeps its order for a later run of the plugin. An empty order is answered with the kept one.
StepResult keep_note(Tools& tools, json::object order);

/// Answers with the `digest` of `keys` (reseal.hpp).
StepResult digest_keys(Tools& tools, json::object order);
/// Whether `keys` open the data of servers with Raft and Shamir keys. It seals nothing.
StepResult verify_keys(Tools& tools, json::object order);
/// Puts a snapshot into the store, and answers with its `key` and `size`. With `quotas` it
/// fails where leases end so often that a freeze would find no time for one.
StepResult snapshot_for_rehearsal(Tools& tools, json::object order);

/// Answers with `quotas`: the rate limits that a freeze will change, by their names.
StepResult read_quotas(Tools& tools, json::object order);
/// Writes those rate limits into the restored data. `waiting` says why it could not yet.
StepResult thaw_server(Tools& tools, json::object order);

}  // namespace baokeeper::mover
