// Back to Vault, after a failure or with --back. The new cluster goes first.
#include "../../kubectl/api_group.hpp"
#include "from_vault.hpp"

#include "baokeeper/api/schema/paths.hpp"

namespace baokeeper::plugin::moving {
namespace {

Result<Done> remove_restored(Move& move) {
  if (!is_marked(move, kReleased)) {
    return Done{};
  }
  const auto removed = remove_cluster(move);
  RETURN_IF_ERROR(removed);
  vault_progress(move)["unused"] = false;
  vault_progress(move)[kMadeCluster] = false;
  return mark(move, kReleased, false);
}

/// Only a token from before the freeze can take the freeze back. The new cluster knows its age.
Result<Done> check_token_is_vaults(Move& move) {
  const auto cluster = read_new_cluster(move, move.name);
  const Object request{{"method", "GET"}, {"path", "auth/token/lookup-self"}};
  const auto answer = cluster ? run_step_in(move, *cluster, "request", request) : cluster;
  const auto made_at = answer ? kube::number_at(*answer, {"body", "data", "creation_time"}) : 0;
  if (made_at > kube::number_at(vault_progress(move), {"frozenAt"}, made_at)) {
    return stopped(
        "The new cluster has made this token, so Vault does not know it, and nothing was "
        "changed. Give a token of an administrator from before the move.");
  }
  if (made_at == 0) {
    say(move,
        "It is unknown whether Vault accepts this token. Without a token from before the move that "
        "has not ended, Vault starts and goes on turning its clients away.");
  }
  return Done{};
}

}  // namespace

Result<Done> notice_restore(Move& move) {
  if (!is_marked(move, kMadeCluster) || is_marked(move, kReleased)) {
    return Done{};
  }
  const auto cluster =
      read_object(move, move.namespace_, full_name(kube::kOpenBaoClusters), move.name);
  RETURN_IF_ERROR(cluster);
  const auto& fields = schema::kOpenBaoCluster;
  const bool waits = flag_at(*cluster, fields.spec.restoreFrom.wait) &&
                     !flag_at(*cluster, fields.status.initialized);
  return cluster->empty() || waits ? Done{} : mark(move, kReleased, true);
}

/// The new cluster first: it must not run beside Vault.
Result<Done> return_to_vault(Move& move) {
  const auto removed = remove_restored(move);
  RETURN_IF_ERROR(removed);
  return revive_vault(move);
}

Result<Done> after_failure(Move& move, const Error& error) {
  const auto mine = check_claim(move);
  RETURN_IF_ERROR(mine);
  move.keeps_mover = false;
  say(move, error.message);
  const auto mover = start_mover(move);  // its loss may be the failure
  RETURN_IF_ERROR(mover);
  const auto returned = return_to_vault(move);
  RETURN_IF_ERROR(returned);
  return stopped("The switch did not happen. Vault serves again, with all its data.");
}

Result<Done> undo_vault(Move& move) {
  const auto noticed = notice_restore(move);
  RETURN_IF_ERROR(noticed);
  if (is_marked(move, kReleased)) {
    const auto known = move.progress.contains("files") ? Done{} : check_token_is_vaults(move);
    RETURN_IF_ERROR(known);
    const auto agreed = confirm(move,
                                "Going back deletes the new cluster and starts Vault with the data "
                                "of the freeze. Vault lacks all that was written since, and does "
                                "not know passwords that were rotated since.");
    RETURN_IF_ERROR(agreed);
  }
  const auto copy = remove_copy(move);
  RETURN_IF_ERROR(copy);
  // The server that a migration of files has made is not the way back: the old release is.
  const auto returned =
      move.progress.contains("files") ? remove_restored(move) : return_to_vault(move);
  RETURN_IF_ERROR(returned);
  const auto removed = is_marked(move, kMadeCluster) ? remove_cluster(move) : Done{};
  RETURN_IF_ERROR(removed);
  return close_store(move);
}

}  // namespace baokeeper::plugin::moving
