// The checks of a move from Vault: at its beginning, and again before the rehearsal and the switch.
#include "../../kubectl/api_group.hpp"
#include "from_vault.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>
#include <iterator>

namespace baokeeper::plugin::moving {
namespace {

Result<Object> ask_vault_checks(Move& move) {
  Object order = order_for_old(move);
  order["manifest"] = move.manifest;
  order["skip"] = json::value_from(chart::split_at(move.request.flag("skip"), ','));
  order["freezes"] = move.release.empty();
  order["fileStorage"] = move.old.storage != "raft";
  return run_step(move, "check-vault", order);
}

/// Going back deletes what has these names, so they must be the move's own.
Findings check_names_free(Move& move) {
  Findings found;
  for (const std::string& name : {move.name, copy_name(move)}) {
    const auto named = kubectl_in(move,
                                  move.namespace_,
                                  {"get",
                                   full_name(kube::kOpenBaoClusters) + "/" + name,
                                   full_name(kube::kOpenBaoRestores) + "/" + name,
                                   "statefulset/" + name,
                                   "secret/" + name + "-unseal-key",
                                   "secret/" + name + "-root-token",
                                   "persistentvolumeclaim/data-" + name + "-0",
                                   "--ignore-not-found",
                                   "--output=name"},
                                  "look for objects with the new cluster's name");
    const auto labelled = kubectl_in(move,
                                     move.namespace_,
                                     {"get",
                                      "persistentvolumeclaims,secrets",
                                      "--selector=" + std::string(api::kClusterLabel) + "=" + name,
                                      "--output=name"},
                                     "look for volumes of an earlier cluster");
    if (!named || !labelled) {
      return {{Finding::Grade::Blocks, "NameFree", (named ? labelled : named).error().message}};
    }
    if (const std::string taken = *named + *labelled; !taken.empty()) {
      found.push_back({Finding::Grade::Blocks,
                       "NameFree",
                       "Namespace " + move.namespace_ + " has " +
                           taken.substr(0, taken.find('\n')) + ", which belongs to a cluster " +
                           name + ". Choose another name with --name."});
    }
  }
  const Object& spec = kube::object_at(move.manifest, {"spec"});
  const bool brings_key = !text_at(spec, schema::kSpec.unseal.credentialsSecretRef.name).empty();
  if (at(spec, schema::kSpec.restoreFrom).is_object() || (move.old.shamir && brings_key)) {
    found.push_back({Finding::Grade::Blocks,
                     "Manifest",
                     "The move sets spec.restoreFrom, and for Shamir keys it makes the key of the "
                     "static seal. Remove spec.restoreFrom and spec.unseal from the manifest; you "
                     "can change the seal afterwards."});
  }
  return found;
}

/// A server whose data names an audit file that it cannot open seals itself.
void provide_audit_files(VaultRun& run) {
  Object& spec = kube::make_at(run.move.manifest, {"spec"});
  json::array files = array_at(spec, schema::kSpec.formerAuditFiles);
  for (const auto& file : kube::array_at(run.facts, {"auditFiles"})) {
    if (std::ranges::count(files, file) == 0) {
      files.push_back(file);
      put_at(spec, schema::kSpec.formerAuditFiles) = files;
    }
  }
}

}  // namespace

Findings check_vault(Move& move) {
  const auto answer = ask_vault_checks(move);
  Findings found = answer
                       ? findings_in(*answer)
                       : Findings{{Finding::Grade::Blocks, "VaultAnswers", answer.error().message}};
  for (const auto check : {check_names_free, check_volumes, check_outage_rights}) {
    std::ranges::move(check(move), std::back_inserter(found));
  }
  return found;
}

/// Vault may have changed since the first check, and while the person was asked.
Result<Done> check_again(VaultRun& run) {
  const auto fresh = migrate_files(run.move);  // the old file server may have run meanwhile
  RETURN_IF_ERROR(fresh);
  auto facts = ask_vault_checks(run.move);
  RETURN_IF_ERROR(facts);
  run.facts = std::move(*facts);
  Findings blocking = findings_in(run.facts);
  if (!run.move.release.empty()) {
    std::ranges::move(check_keepers(run.move), std::back_inserter(blocking));
  }
  std::erase_if(blocking, [&run](const Finding& one) {
    return one.grade != Finding::Grade::Blocks || is_skipped(run.move, one.skip);
  });
  if (show_findings(run.move, blocking) > 0) {
    return stopped("Mend the lines with STOP. Vault serves as before.");
  }
  provide_audit_files(run);
  vault_progress(run.move).erase("quotas");
  if (run.move.release.empty()) {
    const auto quotas = run_step(run.move, "quotas", order_for_old(run.move));
    RETURN_IF_ERROR(quotas);
    vault_progress(run.move)["quotas"] = kube::object_at(*quotas, {"quotas"});
  }
  vault_progress(run.move)["leftOutMounts"] = kube::array_at(run.facts, {"leftOutMounts"});
  return Done{};
}

/// A cluster on the volumes of an earlier attempt would run beside Vault, with its credentials.
Result<Done> keep_names_free(Move& move) {
  const auto removed = remove_copy(move);
  RETURN_IF_ERROR(removed);
  if (!is_marked(move, kMadeCluster) && show_findings(move, check_names_free(move)) > 0) {
    return stopped("Delete what is in the way, or take the move back. Vault serves as before.");
  }
  return Done{};
}

}  // namespace baokeeper::plugin::moving
