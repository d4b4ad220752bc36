// Brings in servers that cannot come in by themselves. See decide_membership.hpp for the rules and
// the proof each needs.
#include "../health/active_server.hpp"
#include "../seal/seal_refusal.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "ask_gate.hpp"
#include "decide_membership.hpp"
#include "read_peers.hpp"
#include "replace_volume.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using MembershipDecisionKind = MembershipDecision::Kind;

/// Asks the server itself once more, right before its volume goes.
async::Task<bool> still_uninitialized(Pass& pass, PodView pod) {
  const auto health = co_await pass.services.bao.health(pass.endpoint(pod));
  co_return health.ok() && !health->initialized;
}

async::Task<void> look_at_joins(Pass& pass) {
  pass.memory.raft.peers.clear();
  const async::TimePoint now = pass.services.clock.now();
  std::vector<int> ordinals;
  for (const auto& [ordinal, server] : pass.memory.health.servers) {
    if (server.uninitialized_since) {
      ordinals.push_back(ordinal);
    }
  }
  for (const int ordinal : ordinals) {
    const auto since = pass.memory.health.servers[ordinal].uninitialized_since;
    if (!since) {
      continue;
    }
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(now - *since);
    MembershipDecision decision = decide_join(pass.observe(), ordinal, waited);
    Result<Done> read = Done{};
    const std::string name = pass.observe().pod_name(ordinal);
    if (decision.kind == MembershipDecisionKind::ReadPeers) {
      read = co_await read_peers(pass);
      decision = decide_join(pass.observe(), ordinal, waited);
    }
    if (decision.kind == MembershipDecisionKind::Wait) {
      pass.requeue_after(decision.again);
    } else if (decision.kind == MembershipDecisionKind::Report) {
      pass.problem(degrading(decision.reason, decision.message, decision.ways, {name}));
    } else if (decision.kind == MembershipDecisionKind::ReadPeers) {
      const Error why =
          read ? make_error(ErrorKind::NoLeader, "the leader lists no server") : read.error();
      pass.problem(degrading("JoinWaitsForLeader",
                             fmt::format("{} cannot join with its volume, and the operator cannot "
                                         "check whether it may replace that: {}",
                                         name,
                                         excerpt(why.message)),
                             ways_to_read_peers(why),
                             {name}));
      pass.poll_after(std::chrono::seconds{5});
    } else if (decision.kind == MembershipDecisionKind::ReplaceVolume) {
      const PodView pod = pass.observe().pods.at(ordinal);
      const GateAnswer gate = co_await ask_gate(pass, servers::Change::EmptyVolume, pod);
      if (!gate.permit) {
        pass.problem(degrading(
            "VoterWithoutData",
            fmt::format("{} has no data, and needs a new volume to join. {}",
                        name,
                        excerpt(gate.message, 180)),
            {way::bring_back(), way::wipe(name, "If the other servers are Ready and this lasts")},
            {name}));
        pass.poll_after(std::chrono::seconds{5});
      } else if (co_await still_uninitialized(pass, pod)) {
        co_await replace_volume(pass, *gate.permit, std::move(decision));
      }
      co_return;  // one at a time
    }
  }
}

/// Whether a server that has crashed cannot have stored anything for anybody. After the crash it
/// calls itself initialized although it has no keys; then it has to be sealed, and its first run
/// too short for clients.
bool has_never_served(const Observation& seen, const PodView& pod) {
  constexpr std::chrono::minutes kFirstRun{2};
  const auto server = seen.servers.find(pod.ordinal);
  const auto restarted = parse_rfc3339(pod.started_at);
  const bool sealed_at_once = server != seen.servers.end() && server->second.answered &&
                              server->second.sealed && restarted &&
                              *restarted - pod.created_at <= kFirstRun;
  return pod.found_no_data && (!pod.labelled_initialized || sealed_at_once);
}

/// A server that initialised itself, and whose seal took no keys, leaves a volume that nobody can
/// ever open. True: that is so, and nothing else is to be done in this pass.
async::Task<bool> look_at_refusal(Pass& pass) {
  const Observation& seen = pass.observe();
  const auto pod = seen.pods.find(0);
  const auto claim = seen.claims.find(0);
  const bool known = !pass.workload.seal_refusal.empty();
  if (pod == seen.pods.end() || claim == seen.claims.end() || pod->second.deleting) {
    co_return known;
  }
  const PodView& server = pod->second;
  if (known && pass.workload.initialization_volume != claim->second.uid) {
    co_await end_seal_refusal(pass);  // it has another volume by now
    co_return false;
  }
  if (!known) {
    std::string words = seal_refusal_in(server.last_words);
    if (words.empty() || !has_never_served(seen, server)) {
      co_return false;
    }
    pass.workload.initialization_volume = claim->second.uid;
    co_await note_seal_refusal(pass, server.uid, std::move(words));
    co_return true;
  }
  const bool same = co_await is_still_refused(pass, server.uid);
  if (!same) {
    MembershipDecision decision{
        MembershipDecisionKind::ReplaceVolume,
        0,
        "InitializationFailed",
        fmt::format("Nobody has keys to {}, which holds no data.", server.name),
        {}};
    co_await replace_unused_volume(pass, std::move(decision));
  }
  co_return true;
}

async::Task<void> look_at_self_init(Pass& pass) {
  const bool refused = co_await look_at_refusal(pass);
  if (refused) {
    co_return;
  }
  SelfInitHistory history{
      pass.workload.self_init_failed_hash, pass.workload.self_init_attempts, {}, {}};
  history.message = pass.workload.self_init_message;
  const auto at = parse_rfc3339(pass.workload.self_init_at);
  if (at) {
    history.at = at.value();
  }
  const std::string hash =
      sha256_hex(kube::canonical_text(schema::at(pass.cluster.spec, schema::kSpec.selfInit)))
          .substr(0, 16);
  const Observation& seen = pass.observe();
  const auto pod = seen.pods.find(0);
  MembershipDecision decision;
  if (pod != seen.pods.end()) {
    decision = decide_self_init(seen, history, hash);
  }
  if (decision.kind == MembershipDecisionKind::Settled) {
    if (history.failed_hash == hash) {
      pass.problem(stalling(
          "SelfInitFailed",
          "Self-initialization failed, and is tried again: " + excerpt(history.message, 170),
          {way::edit("spec.selfInit")},
          {seen.pod_name(0)}));
    }
    co_return;
  }
  pass.problem(stalling(decision.reason, decision.message, decision.ways, {seen.pod_name(0)}));
  if (decision.kind == MembershipDecisionKind::Wait) {
    pass.requeue_after(decision.again);
    co_return;
  }
  if (decision.kind != MembershipDecisionKind::ReplaceVolume) {
    co_return;
  }
  if (pass.workload.self_init_failed_hash != hash) {
    pass.workload.self_init_message = pod->second.last_words.substr(0, 1024);
  }
  pass.workload.self_init_attempts =
      pass.workload.self_init_failed_hash == hash ? pass.workload.self_init_attempts + 1 : 1;
  pass.workload.self_init_failed_hash = hash;
  pass.workload.self_init_at = format_rfc3339(pass.services.clock.wall_now());
  auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kWorkloadManager), status::to_json(pass.workload));
  if (!written) {
    pass.failed(written.error(), "Status could not be written");
    co_return;
  }
  pass.take(std::move(written).value());
  pass.audit("InitFailed", {{"error", decision.reason}});
  co_await replace_unused_volume(pass, std::move(decision));
}

}  // namespace

async::Task<Next> step_membership(Pass& pass) {
  if (pass.workload.initialized && votes_as_ever(pass.cluster)) {
    co_await look_at_joins(pass);
  } else if (pass.cluster.self_init() && !api::reaches_old_servers(pass.cluster) &&
             !pass.workload.returning) {
    co_await look_at_self_init(pass);
  } else if (!pass.workload.initialized) {
    if (const auto advice = advice_for_refused_volume(pass.observe()); !advice.empty()) {
      const std::string first = pass.observe().pod_name(0);
      pass.problem(stalling("SelfInitFailed", advice, ways_to_start_over(first), {first}));
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
