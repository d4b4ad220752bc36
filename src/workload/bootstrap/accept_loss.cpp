#include "accept_loss.hpp"

#include "../health/decide_trouble.hpp"
#include "../rollout/restart_pod.hpp"
#include "../ways.hpp"
#include "decide_initialization.hpp"
#include "former_tokens.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>
#include <openssl/rand.h>

#include <algorithm>
#include <array>

namespace baokeeper::workload {
namespace {

constexpr Reason kDataLost = "DataLost";

/// A backup may have caught the volumes of a move before they had their record.
bool would_move_in(const api::Cluster& cluster) {
  return api::move_from(cluster) && !api::move_in_status(cluster);
}

/// What brings the data back, then what gives it up. `word` accepts the loss. `has_others`: volumes
/// of other servers are left.
Ways ways_after_loss(const Observation& seen, const std::string& word, bool has_others) {
  const api::Cluster& cluster = seen.cluster;
  Ways ways;
  if (has_others) {
    ways.push_back(
        way::recover("To go on from a volume that is left, which may be newer than any backup"));
  }
  ways = joined(std::move(ways), way::to_other_site(cluster));
  const bool restores = api::restore_from(cluster).has_value();
  if (!restores && at(cluster.spec, schema::kSpec.backup).is_object()) {
    ways.push_back(way::set("spec.restoreFrom.cluster",
                            cluster.key.name.c_str(),
                            "If the data is lost, to bring the last backup back"));
  }
  std::vector<std::string> pods;
  for (const auto& [ordinal, pod] : seen.pods) {
    pods.push_back(pod.name);
  }
  if (!pods.empty()) {
    ways.push_back(
        way::delete_pods(pods, "If the disks were only not mounted, and are mounted now"));
  }
  ways.push_back(way::annotate(
      api::kAcknowledgeLossAnnotation,
      word,
      fmt::format("Only if the data is lost for good, to {}",
                  restores                 ? "restore the snapshot of spec.restoreFrom"
                  : would_move_in(cluster) ? "move in from the servers in spec.moveFrom"
                                           : "start again with an empty cluster")));
  return ways;
}

std::string random_word() {
  std::array<unsigned char, 4> bytes{};
  if (RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) != 1) {
    return {};
  }
  return fmt::format("{:02x}{:02x}{:02x}{:02x}", bytes[0], bytes[1], bytes[2], bytes[3]);
}

/// What status says of the old life goes; the seal key stays, and fits copies of it.
async::Task<void> begin_anew(Pass& pass) {
  // The data that spec.restoreFrom brings knows the same root token.
  const bool restores = api::restore_from(pass.cluster).has_value();
  bool aside = true;
  if (!restores) {
    aside = co_await put_token_aside(pass);
  }
  if (!aside) {
    co_return;
  }
  status::WorkloadStatus fresh;
  fresh.accepted_loss = pass.workload.loss_nonce;
  fresh.seal_key = pass.workload.seal_key;
  fresh.former_uids = pass.workload.former_uids;
  fresh.replicas = pass.workload.replicas;
  fresh.restore_from.stage = restores ? api::kStageEmpty : "";
  auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kWorkloadManager), status::to_json(fresh));
  if (!written) {
    pass.failed(written.error(), "Status could not be written");
    co_return;
  }
  pass.take(std::move(written).value());
  pass.workload = std::move(fresh);
  pass.memory.bootstrap.root_token_gone = false;
  pass.audit("DataLossAccepted");
  pass.event(true,
             "DataLossAccepted",
             "Initialize",
             restores ? "A person accepted the loss of all data, so spec.restoreFrom acts now."
             : would_move_in(pass.cluster)
                 ? "A person accepted that the volumes are empty, so the move begins now."
                 : "A person accepted the loss of all data, so an empty cluster starts now.");
  pass.outdated = true;
}

/// A server reads its requests for the self-initialization only when its pod starts. One that
/// already ran when the loss was accepted has none.
async::Task<void> restart_for_self_init(Pass& pass) {
  const Observation& seen = pass.observe();
  const auto pod = seen.pods.find(0);
  const auto server = seen.servers.find(0);
  const bool idle = wants_initialize_block(seen) && pod != seen.pods.end() &&
                    !pod->second.deleting && server != seen.servers.end() &&
                    server->second.answered && !server->second.initialized;
  if (pass.timed_out("AwaitsRequests", idle ? pod->second.uid : "", kTroublePatience)) {
    PodView first = pod->second;
    std::string why = first.name + " restarts to initialize itself.";
    co_await try_restart(pass, api::Action::Repair, std::move(first), std::move(why));
  }
}

}  // namespace

async::Task<void> ask_about_loss(Pass& pass, bool lost) {
  if (!pass.debounce(kDataLost, lost ? "lost" : "", kTroublePatience)) {
    if (!lost) {
      pass.workload.loss_nonce.clear();
    }
    if (!pass.workload.accepted_loss.empty()) {
      co_await restart_for_self_init(pass);
    }
    co_return;
  }
  std::string& word = pass.workload.loss_nonce;
  if (!word.empty() && pass.cluster.annotation(api::kAcknowledgeLossAnnotation) == word) {
    co_await begin_anew(pass);
    co_return;
  }
  word = word.empty() ? random_word() : word;
  const bool copies = !servers::read_replica_set(pass.services.store, pass.cluster).claims.empty();
  const auto claims =
      pass.services.store.of_cluster(pass.cluster.key, kube::kPersistentVolumeClaims);
  const auto is_data = [](const auto* claim) { return claim->name().starts_with("data-"); };
  const bool kept = std::ranges::count_if(claims, is_data) > std::ssize(pass.observe().claims);
  pass.problem(
      stalling(kDataLost,
               fmt::format("Every {} found its volume empty, so the operator starts nothing.{}",
                           copies ? "voter" : "server",
                           copies ? " The read replicas may hold the last copy of the data, and an "
                                    "empty cluster deletes their volumes."
                           : kept ? " The volumes of earlier servers may still hold the data."
                                  : ""),
               ways_after_loss(pass.observe(), word, copies || kept)));
}

}  // namespace baokeeper::workload
