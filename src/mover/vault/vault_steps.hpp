// The steps that bring a Vault's snapshot to a restore. Orders that take a snapshot have, besides
// the servers: `leaveOut` (beginnings of storage keys), `version` (of OpenBao), `vaultVersion`,
// `clusterId`, and for Shamir keys `keys`, `sealKey` (base64) and `sealKeyId`.
#pragma once

#include "../step.hpp"

namespace baokeeper::mover {

/// The pod's own process: serves the snapshots until it is stopped (store.cpp).
StepResult serve_snapshots(Tools& tools, json::object order);
/// Answers with `endpoint`, `ca` and `accessKey` of that store, and with `final`: whether the last
/// snapshot of a stopped Vault is on offer. Empty while the store starts.
StepResult describe_store(Tools& tools, json::object order);

/// Keeps its order for a later run of the plugin. An empty order is answered with the kept one.
StepResult keep_note(Tools& tools, json::object order);

/// Answers with the `digest` of `keys` (reseal.hpp).
StepResult digest_keys(Tools& tools, json::object order);
/// Whether `keys` open the data of servers with Raft and Shamir keys. It seals nothing.
StepResult verify_keys(Tools& tools, json::object order);
/// Puts a snapshot into the store, and answers with its `key` and `size`.
StepResult snapshot_for_rehearsal(Tools& tools, json::object order);

/// Answers with `quotas`: the rate limits that a freeze will change, by their names.
StepResult read_quotas(Tools& tools, json::object order);
/// Turns clients away, and takes a snapshot that has every write. With `seal` it then seals the
/// leader. After a failure clients are let in again, with `quotas` as they were.
StepResult freeze_vault(Tools& tools, json::object order);
/// Waits until no server has answered for `quietSeconds`, with a new snapshot after every write,
/// and puts the last one into the store. After `seconds` it lets clients in again, and fails.
StepResult await_stop(Tools& tools, json::object order);
/// Ends a freeze or a wait that still runs, and withdraws the final snapshot. Those two steps know
/// their run by `run` in their orders.
StepResult call_off(Tools& tools, json::object order);
/// Takes a freeze back, at Vault or in the restored data. `waiting` says why it could not yet.
StepResult thaw_server(Tools& tools, json::object order);

}  // namespace baokeeper::mover
