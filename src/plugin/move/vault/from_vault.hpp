// What the parts of a move from Vault share. from_vault.cpp has their order.
#pragma once

#include "../move.hpp"

namespace baokeeper::plugin::moving {

/// What one run has found out. It holds keys, so none of it is stored.
struct VaultRun {
  Move& move;
  Object facts{};  // the answer of the step check-vault
  Object store{};  // that of the step store
  /// In base64. Empty where the new cluster shares Vault's auto-unseal.
  Sensitive<std::string> seal_key{};
  std::string seal_key_id{};
};

/// The members of `progress.vault`, each stored before the effect that it tells of.
inline constexpr std::string_view kMadeCluster = "made";   // the new cluster and its Secrets
inline constexpr std::string_view kFrozen = "frozen";      // Vault may turn clients away, or be off
inline constexpr std::string_view kReleased = "released";  // the restore may have begun

Object& vault_progress(Move& move);
bool is_marked(Move& move, std::string_view member);
Result<Done> mark(Move& move, std::string_view member, bool value);

/// Deletes the Secret and the policies by which restores reach the mover pod.
Result<Done> close_store(Move& move);

// The checks (check_vault.cpp)

/// Fills `facts`, and the quotas in the record.
Result<Done> check_again(VaultRun& run);
Result<Done> keep_names_free(Move& move);

// Going back (going_back.cpp)

/// Marks the restore as released where a person has removed spec.restoreFrom.wait.
Result<Done> notice_restore(Move& move);
Result<Done> return_to_vault(Move& move);
/// Tells `error`, and goes back. Always an error.
Result<Done> after_failure(Move& move, const Error& error);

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
/// The manifest with spec.restoreFrom.
Object restoring_cluster(const VaultRun& run, bool waits);
/// For the steps that take a snapshot.
Object snapshot_order(const VaultRun& run);

// New servers (new_servers.cpp)

Result<Object> read_new_cluster(Move& move, const std::string& name);
/// Runs a step in a server's pod of `cluster`, with an order for that server and Vault's token.
Result<Object> run_step_in(Move& move,
                           const Object& cluster,
                           const std::string& step,
                           Object order);
/// Vault's own rate limits, which the snapshot lacks because the freeze has changed them.
Result<Done> restore_quotas(Move& move, const Object& cluster);
/// Shows every difference from `before`. The error says that data is missing.
Result<Done> compare_with(VaultRun& run,
                          const Object& cluster,
                          const Object& before,
                          bool rehearsal);
Result<Done> start_empty(VaultRun& run);
/// Until it serves. NotFound: it cannot get the snapshot, and has served nobody.
Result<Done> await_data(VaultRun& run);
/// Deletes the new cluster, and waits until its servers are gone. Volumes and keys go too only if
/// it never had data.
Result<Done> remove_cluster(Move& move);

// The rehearsal (rehearsal.cpp)

Result<Object> take_inventory(Move& move);
Result<Done> rehearse(VaultRun& run);
Result<Done> remove_copy(Move& move);

// Vault's servers (cut_over.cpp)

/// Freezes Vault, takes its last snapshot and sees it stop.
Result<Done> stop_vault(VaultRun& run);
/// Has Vault run, unsealed, and let its clients in. Nothing if it was never frozen.
Result<Done> revive_vault(Move& move);

}  // namespace baokeeper::plugin::moving
