// What the parts of a move from Vault share. from_vault.cpp has their order.
#pragma once

#include "../outage.hpp"

namespace baokeeper::plugin::moving {

/// What one run has found out. It holds keys, so none of it is stored.
struct VaultRun {
  Move& move;
  Object facts{};  // the answer of the step check-vault
  Object store{};  // that of the step store
  /// In base64. Empty where the new cluster shares Vault's auto-unseal.
  Sensitive<std::string> seal_key{};
  std::string seal_key_id{};
  std::chrono::seconds rehearsal{};  // how long it took
};

/// The members of `progress.vault`, each stored before the effect that it tells of.
inline constexpr std::string_view kMadeCluster = "made";   // the new cluster and its Secrets
inline constexpr std::string_view kFrozen = "frozen";      // Vault may turn clients away, or be off
inline constexpr std::string_view kReleased = "released";  // the restore may have begun

Object& vault_progress(Move& move);
bool is_marked(Move& move, std::string_view member);
Result<Done> mark(Move& move, std::string_view member, bool value);

/// The answer of the step store in that pod, once it serves.
Result<Object> find_store(Move& move, const std::string& pod);
/// Deletes the Secret and the policies by which restores reach the mover pod, and the reader.
Result<Done> close_store(Move& move);

// The checks (check_vault.cpp)

/// Fills `facts`, and for a freeze the quotas in the record.
Result<Done> check_again(VaultRun& run);
Result<Done> keep_names_free(Move& move);

// Going back (going_back.cpp)

/// Brings the record up to what the mover pod, or a person, has done to Vault and the new cluster.
Result<Done> notice_outcome(Move& move, const Outcome& outcome);
Result<Done> return_to_vault(Move& move);

// The objects of the move (vault_objects.cpp). Pure.

std::string copy_name(const Move& move);
/// Of the Secret with the store's credentials, and of the policies that open the way to it.
std::string store_name(const Move& move);
Object store_secret(const VaultRun& run);
std::vector<Object> store_policies(const VaultRun& run);
/// A Secret that the operator takes for one of `cluster`. `data`: in base64.
Object cluster_secret(const Move& move, const std::string& cluster, std::string name, Object data);
Object seal_secret(const VaultRun& run, const std::string& cluster);
/// `snapshot`: the answer of the step rehearsal-snapshot.
Object rehearsal_restore(const VaultRun& run, const Object& snapshot);
/// The manifest with a spec.restoreFrom that waits.
Object restoring_cluster(const VaultRun& run);
/// For the steps that take a snapshot.
Object snapshot_order(const VaultRun& run);

// New servers (new_servers.cpp)

Result<Object> read_new_cluster(Move& move, const std::string& name);
/// Runs a step in a server's pod of `cluster`, with an order for that server and Vault's token.
Result<Object> run_step_in(Move& move,
                           const Object& cluster,
                           const std::string& step,
                           Object order,
                           std::chrono::seconds limit = {});
/// For a question on the way back, when the leader's node may have died a moment ago.
inline constexpr std::chrono::seconds kBriefly{5};
/// Vault's own rate limits, which the snapshot lacks where a freeze has changed them.
Result<Done> restore_quotas(Move& move, const Object& cluster);
/// Shows every difference from `before`. The error says that data is missing.
Result<Done> compare_with(VaultRun& run,
                          const Object& cluster,
                          const Object& before,
                          bool rehearsal);
Result<Done> start_empty(VaultRun& run);
/// Until the restored servers serve, also at the old addresses.
Result<Done> await_data(Move& move);
/// Deletes the new cluster, and waits until its servers are gone. Volumes and keys go too only if
/// it never had data.
Result<Done> remove_cluster(Move& move);

// The rehearsal (rehearsal.cpp)

Result<Object> take_inventory(Move& move);
Result<Done> rehearse(VaultRun& run);
Result<Done> remove_copy(Move& move);

// The switch (cut_over.cpp)

/// For the mover pod. It starts the pod that reads the leader's volume.
Result<Object> switch_order(VaultRun& run);
/// That pod, for the `server` whose data is on `claim`. Invalid: why there can be none. Pure.
Result<Object> reader_pod(const Move& move,
                          const Object& server,
                          const Object& claim,
                          std::chrono::seconds life);
Findings check_volumes(Move& move);
Result<Done> remove_reader(Move& move);

}  // namespace baokeeper::plugin::moving
