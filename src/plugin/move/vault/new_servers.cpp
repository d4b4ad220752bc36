// The new cluster of a move from Vault: it waits empty, gets the snapshot by spec.restoreFrom, and
// is compared with Vault. Questions to it run in its own pod, so no network policy has to open.
#include "../../kubectl/api_group.hpp"
#include "../../openbao/session.hpp"
#include "../../view.hpp"
#include "../addresses/addresses.hpp"
#include "../printed_commands.hpp"
#include "from_vault.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/lost_pod.hpp"

namespace baokeeper::plugin::moving {
namespace {

constexpr const auto& kRestoreState = schema::kOpenBaoCluster.status.workload.restoreFrom;
/// A server whose peer has died does not end by itself, and would use its whole minute while
/// clients wait.
constexpr const char* kShortGrace = "--grace-period=2";

bool has_data(const Object& cluster) {
  return flag_at(cluster, schema::kOpenBaoCluster.status.initialized);
}

std::string cluster_words(const Object& cluster) {
  return condition_of(cluster, holds(cluster, "Degraded") ? "Degraded" : "Ready").message;
}

Result<std::string> look_at_empty(Move& move) {
  const auto cluster = read_new_cluster(move, move.name);
  RETURN_IF_ERROR(cluster);
  if (has_data(*cluster)) {
    return stopped("OpenBaoCluster " + move.name + " has data already, so it takes no snapshot.");
  }
  const auto earlier = read_object(
      move, move.namespace_, full_name(kube::kOpenBaoRestores), move.name + "-from-bucket");
  RETURN_IF_ERROR(earlier);
  if (!earlier->empty() || condition_of(*cluster, "Degraded").reason == "RestoreFromFailed") {
    return std::string("An earlier restore has not ended yet.");
  }
  const bool current = kube::number_at(*cluster, {"metadata", "generation"}) ==
                       number_at(*cluster, schema::kOpenBaoCluster.status.observedGeneration);
  return current && !text_at(*cluster, kRestoreState.origin).empty() && !holds(*cluster, "Stalled")
             ? ""
             : "The empty server does not run yet. " + cluster_words(*cluster);
}

Result<std::string> look_at_restore(Move& move, bool available) {
  const auto cluster = read_new_cluster(move, move.name);
  RETURN_IF_ERROR(cluster);
  return has_data(*cluster) && (!available || holds(*cluster, "Available"))
             ? ""
             : "The restored servers start. " + cluster_words(*cluster);
}

/// 0 where that is unknown.
std::int64_t count_voters(Move& move, const Object& cluster) {
  const auto answer = run_step_in(move,
                                  cluster,
                                  "request",
                                  {{"method", "GET"}, {"path", "sys/storage/raft/configuration"}},
                                  kBriefly);
  const json::value tree = answer ? *answer : Object();
  const auto told =
      std::ranges::count_if(chart::Node{&tree, {}, {}}["body.data.config.servers"].items(),
                            [](const chart::Node& server) { return server["voter"].flag(); });
  // The leader may have died just now. A cluster that was Ready has had all its voters since.
  return told > 0 ? told
                  : std::min(kube::number_at(vault_progress(move), {"voters"}),
                             number_at(cluster, schema::kOpenBaoCluster.spec.replicas));
}

/// Servers that are no majority of the `voters` cannot lead, so they revoke and rotate nothing. On
/// a node that has died, they would hold Vault up for as long as that is away, and Kubernetes needs
/// most of a minute to notice that.
Result<std::string> look_at_removal(Move& move, std::int64_t voters) {
  const auto cluster =
      read_object(move, move.namespace_, full_name(kube::kOpenBaoClusters), move.name);
  RETURN_IF_ERROR(cluster);
  const auto text = kubectl_in(move,
                               move.namespace_,
                               {"get",
                                "statefulsets,pods",
                                "--selector=" + std::string(api::kClusterLabel) + "=" + move.name,
                                "--output=json"},
                               "list the new pods");
  RETURN_IF_ERROR(text);
  const json::value list = kube::parse_or_null(*text);
  const auto left = chart::Node{&list, {}, {}}["items"].items();
  std::string names;
  std::string advice;
  std::vector<std::string> running{kShortGrace};
  std::int64_t lost = 0;
  bool all_ending = list.is_object();
  for (const chart::Node& one : left) {
    const Object& object = one.value->as_object();
    const std::string name = one["metadata.name"].text();
    const bool is_pod = one["kind"].text() == "Pod";
    all_ending = all_ending && is_pod && kube::is_deleting(object);
    names += (names.empty() ? "" : ", ") + one["kind"].text() + " " + name;
    if (is_pod && !kube::is_deleting(object)) {  // made again while the operator is away
      running.push_back("pod/" + name);
    } else if (lost_since(object)) {
      ++lost;
      advice += " Pod " + name + " is on node " + one["spec.nodeName"].text() +
                ", which does not respond. If that is off, delete the pod with --force.";
    }
  }
  if (running.size() > 1) {
    static_cast<void>(remove_objects(move, move.namespace_, running));
  }
  if (all_ending && (left.empty() ? cluster->empty() : 2 * std::ssize(left) <= voters)) {
    if (!left.empty()) {
      say(move,
          "Not ended yet: " + names + ". That is too few servers to lead, so Vault can start.");
    }
    return std::string();
  }
  return "The new cluster is being deleted" + (names.empty() ? "." : ": " + names + ".") +
         (2 * lost > voters ? advice : "");
}

/// With its pods in the same call, because a kubelet keeps to the first grace period that it sees.
Result<Done> delete_cluster(Move& move, const Object& cluster) {
  std::vector<std::string> words{full_name(kube::kOpenBaoClusters) + "/" + move.name, kShortGrace};
  if (const auto parsed = api::parse_cluster(cluster); parsed && !cluster.empty()) {
    for (int ordinal = 0; ordinal < number_at(cluster, schema::kOpenBaoCluster.spec.replicas);
         ++ordinal) {
      words.push_back("pod/" + api::pod_name(*parsed, ordinal));
    }
  }
  return remove_objects(move, move.namespace_, words);
}

/// Arguments of kubectl that delete the volumes and keys. The admission policies ask for a reason.
std::vector<std::vector<std::string>> commands_to_clear(const Move& move) {
  const std::string reason = "openbao.org/by-hand=The move was taken back.";
  const std::string own = "--selector=" + std::string(api::kClusterLabel) + "=" + move.name;
  const std::string copy = "secret/" + move.name + "-unseal-key-copy";
  return {{"annotate", "--overwrite", copy, reason},
          {"delete", "--ignore-not-found", copy},
          {"annotate", "--overwrite", "persistentvolumeclaims,secrets", own, reason},
          {"delete", "persistentvolumeclaims,secrets", own}};
}

}  // namespace

Result<Object> read_new_cluster(Move& move, const std::string& name) {
  auto cluster = read_object(move, move.namespace_, full_name(kube::kOpenBaoClusters), name);
  if (cluster && (cluster->empty() || kube::is_deleting(*cluster))) {
    move.only_back = kube::flag_at(vault_progress(move), {kReleased});
    return stopped("Somebody has deleted OpenBaoCluster " + name + ".");
  }
  return cluster;
}

Result<Object> run_step_in(Move& move,
                           const Object& cluster,
                           const std::string& step,
                           Object order,
                           std::chrono::seconds limit) {
  const auto parsed = api::parse_cluster(cluster);
  RETURN_IF_ERROR(parsed);
  const bool tls = parsed->tls_enabled();
  order["addresses"] = json::array{std::string(tls ? "https" : "http") +
                                   "://127.0.0.1:" + std::to_string(api::kApiPort)};
  order["caFile"] = tls ? "/etc/bao/tls/ca.crt" : "";
  order["serverName"] = api::tls_server_name(*parsed);
  order["token"] = move.token.reveal();
  std::string leader = first_pod(ask_for_leader(move.world, parsed->key.name, move.namespace_));
  leader = leader.empty() ? api::pod_name(*parsed, 0) : leader;
  const StepPlace place{
      leader, move.namespace_, std::string(kBaoContainer), std::string(api::kPodProgram), limit};
  return run_step_at(move, place, step, order);
}

Result<Done> restore_quotas(Move& move, const Object& cluster) {
  if (!vault_progress(move).contains("quotas")) {
    return Done{};
  }
  Object order;
  order["quotas"] = kube::object_at(vault_progress(move), {"quotas"});
  return await(move, [&]() -> Result<std::string> {
    const auto answer = run_step_in(move, cluster, "thaw", order);
    RETURN_IF_ERROR(answer);
    return std::string(kube::text_at(*answer, {"waiting"}));
  });
}

Result<Done> compare_with(VaultRun& run,
                          const Object& cluster,
                          const Object& before,
                          bool rehearsal) {
  Object order;
  order["before"] = before;
  order["leftOut"] = kube::array_at(run.facts, {"leftOutMounts"});
  order["skip"] = json::value_from(chart::split_at(run.move.request.flag("skip"), ','));
  order["live"] = true;
  order["rehearsal"] = rehearsal;
  const auto answer = run_step_in(run.move, cluster, "compare", std::move(order));
  RETURN_IF_ERROR(answer);
  if (show_findings(run.move, findings_in(*answer)) > 0) {
    return make_error(ErrorKind::Conflict, "The lines with STOP name what differs from Vault.");
  }
  return Done{};
}

Result<Done> start_empty(VaultRun& run) {
  Move& move = run.move;
  say(move, "The new cluster starts empty, so that it is there when Vault stops.");
  const auto marked = mark(move, kMadeCluster, true);
  RETURN_IF_ERROR(marked);
  // With this token the operator makes its own login in the restored data.
  Object token;
  token["token"] = base64_encode(move.token.reveal());
  std::vector<Object> objects{cluster_secret(move, move.name, move.name + "-root-token", token)};
  if (!run.seal_key.empty()) {
    objects.push_back(seal_secret(run, move.name));
  }
  objects.push_back(restoring_cluster(run));
  for (const Object& object : objects) {
    const auto applied = apply_object(move, object);
    RETURN_IF_ERROR(applied);
  }
  return await(move, [&move] { return look_at_empty(move); });
}

Result<Done> await_data(Move& move) {
  auto done = await(move, [&move] { return look_at_restore(move, false); });
  done = done ? lead_to_new(move) : done;
  return done ? await(move, [&move] { return look_at_restore(move, true); }) : done;
}

Result<Done> remove_cluster(Move& move) {
  const std::string kind = full_name(kube::kOpenBaoClusters);
  const auto cluster = read_object(move, move.namespace_, kind, move.name);
  RETURN_IF_ERROR(cluster);
  // Status can be lost, so only one that says "Empty" proves that no client has written.
  const bool unused =
      !kube::flag_at(vault_progress(move), {kReleased}) ||
      kube::flag_at(vault_progress(move), {"unused"}) ||
      (!has_data(*cluster) && text_at(*cluster, kRestoreState.stage) == api::kStageEmpty);
  if (!unused && !cluster->empty()) {
    const auto counted = count_voters(move, *cluster);
    vault_progress(move)["voters"] = counted;
  }
  const auto voters = unused ? 0 : kube::number_at(vault_progress(move), {"voters"});
  const auto marked = mark(move, "unused", unused);
  RETURN_IF_ERROR(marked);
  if (!unused && !cluster->empty()) {
    const auto kept = kubectl_in(move,
                                 move.namespace_,
                                 {"patch",
                                  kind,
                                  move.name,
                                  "--type=merge",
                                  R"(--patch={"spec":{"deletionPolicy":"Retain"}})"},
                                 "keep the new volumes");
    RETURN_IF_ERROR(kept);
  }
  const auto removed = delete_cluster(move, *cluster);
  RETURN_IF_ERROR(removed);
  const auto gone = await(move, [&move, voters] { return look_at_removal(move, voters); });
  RETURN_IF_ERROR(gone);
  const auto commands = commands_to_clear(move);
  if (!unused) {
    say(move,
        "The new cluster's volumes and keys stay, because they have what was written since the "
        "move. Before another move, choose another --name, or delete them:");
    for (const auto& words : commands) {
      move.world.out << "  " << kubectl_command(move, move.namespace_, words) << "\n";
    }
    return remove_objects(move, move.namespace_, {"secret/" + move.name + "-root-token"});
  }
  for (const auto& words : commands) {
    const auto done = kubectl_in(move, move.namespace_, words, "delete the empty server's volume");
    // A key may have no copy, and a deletion tells whether it needed the reason.
    if (!done && words.front() == "delete") {
      return done.error();
    }
  }
  return Done{};
}

}  // namespace baokeeper::plugin::moving
