// A move from Vault: check, rehearse, switch, compare. The mover pod does the switch. Where that
// pod is lost before the new cluster has the data, Vault is started again, and a later attempt
// takes the data anew.
#include "from_vault.hpp"

#include "../../kubectl/api_group.hpp"
#include "../../openbao/reply.hpp"
#include "../../view.hpp"

#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"

#include <fstream>

namespace baokeeper::plugin::moving {
namespace {

constexpr std::size_t kSealKeyBytes = 32;

/// That of an earlier run, whose empty server may run with it, or a new one.
Result<Done> choose_seal_key(VaultRun& run) {
  Move& move = run.move;
  if (!move.old.shamir) {
    return Done{};
  }
  const auto secret = read_object(move, move.namespace_, "secret", move.name + "-unseal-key");
  RETURN_IF_ERROR(secret);
  if (!secret->empty()) {
    const auto id = base64_decode(kube::text_at(*secret, {"data", "key-id"}));
    RETURN_IF_ERROR(id);
    run.seal_key = Sensitive<std::string>(std::string(kube::text_at(*secret, {"data", "key"})));
    run.seal_key_id = *id;
    return Done{};
  }
  std::string key(kSealKeyBytes, '\0');
  if (!std::ifstream("/dev/urandom", std::ios::binary).read(key.data(), std::ssize(key))) {
    return stopped("This machine has no /dev/urandom, from which the seal key would come.");
  }
  run.seal_key = Sensitive<std::string>(base64_encode(key));
  run.seal_key_id = "from-vault-" + move.world.token();
  return Done{};
}

Result<Done> open_store(VaultRun& run) {
  auto store = find_store(run.move, run.move.mover_pod);
  RETURN_IF_ERROR(store);
  run.store = std::move(*store);
  std::vector<Object> objects = store_policies(run);
  objects.push_back(store_secret(run));
  for (const Object& object : objects) {
    const auto applied = apply_object(run.move, object);
    RETURN_IF_ERROR(applied);
  }
  return Done{};
}

Result<Done> ask_to_stop(VaultRun& run) {
  return confirm(
      run.move,
      std::string(run.move.release.empty() ? "Next, Vault turns its clients away, and you stop it."
                                           : "Next, Vault is stopped.") +
          " Nobody is served until the new cluster has the data. What is written from "
          "then on is lost if you go back.");
}

/// From a Vault that serves to the end of an outage.
Result<Outcome> hand_over(VaultRun& run) {
  Move& move = run.move;
  for (const auto step : {check_again,
                          choose_seal_key,
                          open_store,
                          rehearse,
                          start_empty,
                          ask_to_stop,
                          check_again}) {
    const auto done = step(run);
    RETURN_IF_ERROR(done);
  }
  const auto before = take_inventory(move);
  RETURN_IF_ERROR(before);
  Object note;
  note["inventory"] = *before;
  const auto kept = run_step(move, "keep", note);
  RETURN_IF_ERROR(kept);
  const auto remembered = remember_keys(move);
  RETURN_IF_ERROR(remembered);
  auto order = switch_order(run);
  RETURN_IF_ERROR(order);
  const auto marked = mark(move, kFrozen, true);
  RETURN_IF_ERROR(marked);
  return drive_outage(move, std::move(*order));
}

/// Mounts without a backend answer with errors, and Vault 2's agent registry is one.
Result<Done> remove_dead_mounts(Move& move, const Object& cluster) {
  auto mounts = strings_in(kube::array_at(vault_progress(move), {"leftOutMounts"}));
  const auto listed =
      run_step_in(move, cluster, "request", {{"method", "GET"}, {"path", "sys/mounts"}});
  RETURN_IF_ERROR(listed);
  if (kube::text_at(*listed, {"body", "data", "agent-registry/", "type"}) == "agent_registry") {
    mounts.emplace_back("agent-registry/");
  }
  for (const std::string& mount : mounts) {
    const std::string path = (mount.starts_with("auth/") ? "sys/" : "sys/mounts/") + mount;
    const auto answer = run_step_in(
        move, cluster, "request", {{"method", "DELETE"}, {"path", percent_encoded(path, "/")}});
    RETURN_IF_ERROR(answer);
    if (const auto error = kube::text_at(*answer, {"error"}); !error.empty()) {
      say(move,
          "Mount " + mount + " has no backend, and could not be disabled: " + printable(error));
    }
  }
  return Done{};
}

Result<std::string> look_at_ready(Move& move) {
  const auto cluster = read_new_cluster(move, move.name);
  RETURN_IF_ERROR(cluster);
  const bool own_login =
      text_at(*cluster, schema::kOpenBaoCluster.status.workload.restoreFrom.stage) ==
      api::kStageDone;
  return own_login && holds(*cluster, "Ready") ? ""
                                               : "The new cluster serves, and is not Ready yet. " +
                                                     condition_of(*cluster, "Ready").message;
}

/// The new cluster serves. Nothing here goes back by itself, because clients may have written.
Result<Done> settle(VaultRun& run) {
  Move& move = run.move;
  move.keeps_mover = true;
  const auto served = await_data(move);
  RETURN_IF_ERROR(served);
  const auto kept = run_step(move, "keep", {});
  RETURN_IF_ERROR(kept);
  const Object& before = kube::object_at(*kept, {"inventory"});
  const auto cluster = read_new_cluster(move, move.name);
  RETURN_IF_ERROR(cluster);
  run.facts["leftOutMounts"] = kube::array_at(vault_progress(move), {"leftOutMounts"});
  const auto limited = restore_quotas(move, *cluster);
  RETURN_IF_ERROR(limited);
  Result<Done> compared = Done{};
  if (before.empty()) {
    say(move, "The inventory from before is gone with the mover pod, so nothing is compared.");
  } else if (!is_marked(move, "compared")) {
    compared = compare_with(run, *cluster, before, false);
  }
  const auto cleaned = remove_dead_mounts(move, *cluster);
  RETURN_IF_ERROR(cleaned);
  if (!compared && !compared.is(ErrorKind::Conflict)) {
    return compared;
  }
  const auto marked = mark(move, "compared", true);
  RETURN_IF_ERROR(marked);
  if (!compared) {
    return stopped(
        "The new cluster serves, but it differs from what Vault had just before the "
        "switch, as the lines with STOP say. A client may have deleted that meanwhile. "
        "Going on accepts the differences.");
  }
  const auto ready = await(move, [&move] { return look_at_ready(move); });
  RETURN_IF_ERROR(ready);
  vault_progress(move)["voters"] = number_at(*cluster, schema::kOpenBaoCluster.spec.replicas);
  // Before the edit, at which the operator looks for this Secret.
  const auto removed =
      remove_objects(move, move.namespace_, {"secret/" + move.name + "-root-token"});
  RETURN_IF_ERROR(removed);
  const auto plain = kubectl_in(move,
                                move.namespace_,
                                {"patch",
                                 full_name(kube::kOpenBaoClusters),
                                 move.name,
                                 "--type=merge",
                                 R"(--patch={"spec":{"restoreFrom":null}})"},
                                "remove spec.restoreFrom");
  RETURN_IF_ERROR(plain);
  return close_store(move);
}

/// Whether the new cluster has the data. Otherwise Vault serves afterwards.
Result<bool> has_switched(Move& move, const Result<Outcome>& outcome) {
  RETURN_IF_ERROR(outcome);
  const auto noticed = notice_outcome(move, *outcome);
  RETURN_IF_ERROR(noticed);
  if (is_marked(move, kReleased) && is_marked(move, kFrozen)) {
    const auto cluster =
        read_object(move, move.namespace_, full_name(kube::kOpenBaoClusters), move.name);
    RETURN_IF_ERROR(cluster);
    const auto stage = text_at(*cluster, schema::kOpenBaoCluster.status.workload.restoreFrom.stage);
    // Only a person decides against a cluster that clients may have written to.
    if (stage != api::kStageEmpty && outcome->stage != api::outage::kGoingBack) {
      return true;
    }
  }
  const auto returned = return_to_vault(move);
  RETURN_IF_ERROR(returned);
  return false;
}

}  // namespace

Object& vault_progress(Move& move) { return kube::make_at(move.progress, {"vault"}); }

bool is_marked(Move& move, std::string_view member) {
  return kube::flag_at(vault_progress(move), {member});
}

Result<Object> find_store(Move& move, const std::string& pod) {
  Result<Object> store;
  const auto found = await(move, [&]() -> Result<std::string> {
    store = run_step_at(move, {pod, move.mover_namespace, "mover", "/baokeeper"}, "store", {});
    RETURN_IF_ERROR(store);
    return store->empty() ? "The store of pod " + pod + " starts." : "";
  });
  RETURN_IF_ERROR(found);
  return store;
}

Result<Done> close_store(Move& move) {
  const std::string name = store_name(move);
  const auto inner = remove_objects(
      move,
      move.namespace_,
      {"secret/" + name, "networkpolicy/" + name, "networkpolicy/" + name + "-copy"});
  RETURN_IF_ERROR(inner);
  const auto reader = remove_reader(move);
  RETURN_IF_ERROR(reader);
  return remove_objects(move, move.mover_namespace, {"networkpolicy/" + name + "-in"});
}

Result<Done> mark(Move& move, std::string_view member, bool value) {
  vault_progress(move)[member] = value;
  return save(move);
}

Result<Done> move_from_vault(Move& move) {
  VaultRun run{move};
  auto switched = has_switched(move, await_outage(move, false));
  RETURN_IF_ERROR(switched);
  if (*switched) {
    return settle(run);
  }
  // An interim server that has restarted has nobody else to unseal it.
  const auto open =
      move.progress.contains("files") ? unseal(move, move.old.addresses.front()) : Done{};
  RETURN_IF_ERROR(open);
  const auto free = keep_names_free(move);
  RETURN_IF_ERROR(free);
  const auto outcome = hand_over(run);
  switched = has_switched(move, outcome);
  RETURN_IF_ERROR(switched);
  if (!*switched) {
    return stopped((outcome->why.empty() ? "" : outcome->why + " ") +
                   "The switch did not happen. Vault serves, with all its data.");
  }
  say(move, "The new cluster has the data.");
  return settle(run);
}

}  // namespace baokeeper::plugin::moving
