// Back to Vault, with --back or where the mover pod could not finish. The new cluster goes first.
#include "../../kubectl/api_group.hpp"
#include "../addresses/addresses.hpp"
#include "from_vault.hpp"

#include "baokeeper/api/schema/paths.hpp"

namespace baokeeper::plugin::moving {
namespace {

Result<Done> remove_restored(Move& move) {
  if (!is_marked(move, kReleased)) {
    return Done{};
  }
  for (const auto step : {remove_cluster, lead_to_old}) {
    const auto done = step(move);
    RETURN_IF_ERROR(done);
  }
  vault_progress(move)["unused"] = false;
  vault_progress(move).erase("voters");
  vault_progress(move)[kMadeCluster] = false;
  return mark(move, kReleased, false);
}

/// Only a token from before the freeze can take the freeze back. The new cluster knows its age.
Result<Done> check_token_is_vaults(Move& move) {
  const auto cluster = read_new_cluster(move, move.name);
  const Object request{{"method", "GET"}, {"path", "auth/token/lookup-self"}};
  const auto answer = cluster ? run_step_in(move, *cluster, "request", request, kBriefly) : cluster;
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

Result<Done> notice_outcome(Move& move, const Outcome& outcome) {
  Object& progress = vault_progress(move);
  if (!is_marked(move, kMadeCluster) || is_marked(move, kReleased)) {
    return Done{};
  }
  const auto cluster =
      read_object(move, move.namespace_, full_name(kube::kOpenBaoClusters), move.name);
  RETURN_IF_ERROR(cluster);
  const auto& fields = schema::kOpenBaoCluster;
  const bool waits = flag_at(*cluster, fields.spec.restoreFrom.wait) &&
                     !flag_at(*cluster, fields.status.initialized) && !kube::is_deleting(*cluster);
  // The volumes of a cluster that was deleted during the outage may have Vault's data.
  progress[kReleased] = cluster->empty() ? is_marked(move, kFrozen) : !waits;
  if (kube::text_at(outcome.state, {"task"}) == "vault" && is_marked(move, kFrozen)) {
    progress[kFrozen] = !outcome.is_undone();
    progress["unused"] = kube::flag_at(outcome.state, {"unused"});
    if (const auto* at = outcome.state.if_contains("frozenAt")) {
      progress["frozenAt"] = *at;  // by the cluster's clock
    }
  }
  return save(move);
}

/// The new cluster first: it must not run beside Vault.
Result<Done> return_to_vault(Move& move) {
  for (const auto step : {remove_reader, remove_restored}) {
    const auto done = step(move);
    RETURN_IF_ERROR(done);
  }
  if (!is_marked(move, kFrozen)) {
    return Done{};
  }
  Object order;
  if (const auto* quotas = vault_progress(move).if_contains("quotas")) {
    order["quotas"] = *quotas;
  }
  const auto revived = revive_old_servers(move, std::move(order));
  RETURN_IF_ERROR(revived);
  return mark(move, kFrozen, false);
}

Result<Done> undo_vault(Move& move) {
  const auto outcome = await_outage(move, true);
  RETURN_IF_ERROR(outcome);
  const auto noticed = notice_outcome(move, *outcome);
  RETURN_IF_ERROR(noticed);
  const bool has_files = move.progress.contains("files");
  if (is_marked(move, kReleased) && is_marked(move, kFrozen)) {
    const bool thaws = !has_files && vault_progress(move).contains("quotas");
    const auto known = thaws ? check_token_is_vaults(move) : Done{};
    RETURN_IF_ERROR(known);
    const auto agreed =
        confirm(move,
                "Going back deletes the new cluster and starts Vault with the data that it had "
                "when the move first stopped it. Vault lacks all that was written since, and does "
                "not know passwords that were rotated since.");
    RETURN_IF_ERROR(agreed);
    move.loss_agreed = true;
  }
  const auto copy = remove_copy(move);
  RETURN_IF_ERROR(copy);
  // The server that a migration of files has made is not the way back: the old release is.
  const auto returned = has_files ? remove_restored(move) : return_to_vault(move);
  RETURN_IF_ERROR(returned);
  const auto removed = is_marked(move, kMadeCluster) ? remove_cluster(move) : Done{};
  RETURN_IF_ERROR(removed);
  return close_store(move);
}

}  // namespace baokeeper::plugin::moving
