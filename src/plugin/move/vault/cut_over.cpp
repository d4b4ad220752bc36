// Stopping Vault, and starting it again. The mover pod watches it stop; for a release the plugin
// stops the pods, and at an address a person does.
#include "../../commands/follow.hpp"
#include "../join/old_release.hpp"
#include "from_vault.hpp"

#include "baokeeper/base/sentences.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

/// For a person to stop the servers, while clients are turned away.
constexpr std::chrono::seconds kStopPatience{300};
/// A machine that hangs for a moment is not off.
constexpr int kQuietSeconds = 3;
constexpr std::chrono::seconds kKillLimit{5};

/// The leader is sealed, so the chart's preStop has no client to wait for.
Call delete_pods_call(const Move& move, const std::vector<std::string>& pods) {
  Call call{{"delete",
             "pods",
             "--grace-period=1",
             "--ignore-not-found",
             "--wait=false",
             "--namespace=" + move.old.namespace_}};
  call.words.insert(call.words.end(), pods.begin(), pods.end());
  return call;
}

Result<std::string> look_at_old_pods(Move& move) {
  std::vector<std::string> words{"get", "pods", "--ignore-not-found", "--output=json"};
  words.insert(words.end(), move.old.pods.begin(), move.old.pods.end());
  const auto text = kubectl_in(move, move.old.namespace_, std::move(words), "read Vault's pods");
  RETURN_IF_ERROR(text);
  const json::value tree = kube::parse_or_null(*text);
  const chart::Node found{&tree, {}, {}};
  // A pod on a node that is cut off does not answer either, and may still reach the databases.
  for (const chart::Node& pod :
       found["items"].is_list() ? found["items"].items() : std::vector{found}) {
    for (const chart::Node& status : pod["status.containerStatuses"].items()) {
      if (status["state.running"].value != nullptr) {
        return "Pod " + pod["metadata.name"].text() + " of Vault still runs.";
      }
    }
  }
  return std::string();
}

/// All at once, so that the watch has begun before a standby can be elected.
Result<Done> stop_release(Move& move, const Object& order, const Object& stateful_set) {
  const std::string in_namespace = "--namespace=" + move.old.namespace_;
  std::vector<Call> calls{step_call(mover_place(move), "await-stop", order),
                          delete_pods_call(move, move.old.pods)};
  // The kubelet may wait for the chart's preStop all the same. Where this fails, that ends Vault.
  for (const std::string& pod : move.old.pods) {
    calls.push_back({{"exec",
                      pod,
                      "--container=vault",
                      in_namespace,
                      "--",
                      "/bin/sh",
                      "-c",
                      "sleep 0.3; kill -TERM $(pidof vault)"},
                     {},
                     kKillLimit});
  }
  calls.push_back({{"patch",
                    "statefulset",
                    move.old.stateful_set,
                    "--type=merge",
                    "--patch=" + json::serialize(joining::scaling_patch(stateful_set, 0)),
                    in_namespace}});
  const auto answers = move.world.kubectl.run(calls);
  if (!answers.back().ok()) {
    return stopped(
        as_sentence(explain(answers.back(), "scale Vault to 0", repeated_flags(move.request))));
  }
  const auto stop = step_answer(move, mover_place(move), answers.front());
  RETURN_IF_ERROR(stop);
  return await(move, [&move] { return look_at_old_pods(move); });
}

Result<Done> have_person_stop(Move& move, Object order) {
  say(move,
      "Stop every Vault server now, the standbys first, and keep them from starting again. If one "
      "still answers after " +
          span(std::chrono::seconds(kube::number_at(order, {"seconds"}))) +
          ", its clients are let in again.");
  order["quietSeconds"] = kQuietSeconds;
  const auto stop = run_step(move, "await-stop", order);
  RETURN_IF_ERROR(stop);
  return confirm(move,
                 "No Vault server answers. A server that is only cut off would go on revoking "
                 "leases and rotating passwords beside the new cluster. Are they all off?");
}

/// A pod that is being deleted still answers, and would take the keys in vain.
Result<std::string> look_at_ending_pod(Move& move, std::size_t place) {
  if (place >= move.old.pods.size()) {
    return std::string();
  }
  const auto pod = read_object(move, move.old.namespace_, "pod", move.old.pods[place]);
  RETURN_IF_ERROR(pod);
  return pod->empty() || kube::is_deleting(*pod)
             ? "Pod " + move.old.pods[place] + " has not been made again yet."
             : "";
}

/// A server with auto-unseal that was sealed by a request unseals itself only when it starts.
Result<Done> restart_if_sealed(Move& move, std::size_t place) {
  Object order = order_for_old(move);
  order["addresses"] = json::array{move.old.addresses[place]};
  const auto answer = run_step(move, "unseal", order);
  RETURN_IF_ERROR(answer);
  if (kube::flag_at(*answer, {"sealed"}) && place < move.old.pods.size()) {
    const std::vector<Call> calls{delete_pods_call(move, {move.old.pods[place]})};
    move.world.kubectl.run(calls);
  }
  return Done{};
}

}  // namespace

Result<Done> stop_vault(VaultRun& run) {
  Move& move = run.move;
  const auto limit = timeout_of(move.request);
  RETURN_IF_ERROR(limit);
  Object order = snapshot_order(run);
  order["run"] = move.world.token();
  order["seal"] = !move.release.empty();
  order["seconds"] = std::min(*limit, kStopPatience).count();
  const auto set =
      move.release.empty()
          ? Object()
          : read_object(move, move.old.namespace_, "statefulset", move.old.stateful_set);
  RETURN_IF_ERROR(set);
  const auto frozen = run_step(move, "freeze", order);
  RETURN_IF_ERROR(frozen);
  vault_progress(move)["frozenAt"] =
      kube::number_at(*frozen, {"at"}) / 1000;  // by the cluster's clock
  say(move,
      "Vault is frozen, and the snapshot has every write. If this is interrupted, run it again at "
      "once.");
  return move.release.empty() ? have_person_stop(move, order) : stop_release(move, order, *set);
}

Result<Done> revive_vault(Move& move) {
  if (!kube::flag_at(vault_progress(move), {kFrozen})) {
    return Done{};
  }
  const auto called_off = run_step(move, "call-off", {});
  RETURN_IF_ERROR(called_off);
  say(move,
      move.release.empty()
          ? "Start the Vault servers that are stopped. Their clients are let in once they run."
          : "The freeze is taken back, and servers that were stopped are started.");
  const auto scaled =
      move.release.empty()
          ? Object()
          : joining::scale(move, move.old.stateful_set, static_cast<int>(move.old.pods.size()));
  RETURN_IF_ERROR(scaled);
  for (std::size_t place = 0; place < move.old.addresses.size(); ++place) {
    const auto stays = await(move, [&move, place] { return look_at_ending_pod(move, place); });
    RETURN_IF_ERROR(stays);
    const auto restarted = move.old.shamir ? Done{} : restart_if_sealed(move, place);
    RETURN_IF_ERROR(restarted);
    const auto unsealed = unseal(move, move.old.addresses[place]);
    RETURN_IF_ERROR(unsealed);
  }
  Object order = order_for_old(move);
  order["quotas"] = kube::object_at(vault_progress(move), {"quotas"});
  const auto thawed = await(move, [&]() -> Result<std::string> {
    const auto answer = run_step(move, "thaw", order);
    if (answer.is(ErrorKind::Invalid)) {
      return stopped(
          "Vault runs, but still turns its clients away, because it refuses this token. "
          "Run this again with a token of an administrator from before the move, or one "
          "from vault operator generate-root. " +
          answer.error().message);
    }
    RETURN_IF_ERROR(answer);
    return std::string(kube::text_at(*answer, {"waiting"}));
  });
  RETURN_IF_ERROR(thawed);
  return mark(move, kFrozen, false);
}

}  // namespace baokeeper::plugin::moving
