#include "ask.hpp"
#include "preflight.hpp"

#include "baokeeper/operations/move_check.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::operations {
namespace {

move_in::Observation glance_at_trial(const MoveTrial& trial) {
  move_in::Observation seen;
  seen.cluster = seen.ours.name = trial.cluster.key.name;
  seen.namespace_ = trial.cluster.key.namespace_;
  seen.from = api::move_from(trial.cluster);
  seen.wish = move_in::wish_of(trial.cluster);
  for (const kube::Object& object : trial.objects) {
    const auto kind = kube::text_at(object, {"kind"});
    if (kind == "StatefulSet" && kube::key_of(object).name == seen.cluster) {
      seen.ours.stateful_set = servers::view_stateful_set(object);
    } else if (auto pod = kind == "Pod" ? servers::view_pod(object, seen.cluster) : std::nullopt) {
      seen.ours.pods[pod->ordinal] = *pod;
    } else if (auto claim = kind == "PersistentVolumeClaim"
                                ? servers::view_claim(object, seen.cluster)
                                : std::nullopt) {
      seen.ours.claims.insert(std::move(*claim));
    }
  }
  return seen;
}

std::vector<MoveCheck> judge_trial(const move_in::Observation& seen, bool raft) {
  const auto rows = move_in::checks();
  const auto results = move_in::preflight(seen).checks;
  std::vector<MoveCheck> checks;
  for (std::size_t index = 0; index < rows.size(); ++index) {
    const move_in::CheckRow& row = rows[index];
    // RaftStorage is also the check that tells of a refused token.
    const bool reads_raft = (row.name == "RaftStorage" && !seen.token) ||
                            row.name == "NamesMatch" || row.name == "AutopilotHealthy";
    if ((raft || !reads_raft) && row.name != "UnsealKeys") {
      checks.push_back({results.at(index), std::string(row.sentence), row.overridable});
    }
  }
  return checks;
}

}  // namespace

async::Task<std::vector<MoveCheck>> check_move(async::Clock& clock,
                                               bao::Client& bao,
                                               MoveTrial trial) {
  move_in::Observation seen = glance_at_trial(trial);
  for (std::size_t index = 0; seen.from && index < trial.old.size(); ++index) {
    auto server = co_await servers::ask_server(clock, bao, trial.old[index]);
    // A server with file storage takes no part in elections, and never says that it leads.
    server.active = server.active || (!trial.raft && server.answered && !server.sealed);
    seen.old.push_back({seen.from->addresses.at(index), std::move(server)});
  }
  if (const auto leader = move_in::leader_in(seen)) {
    const bao::Endpoint at = trial.old.at(static_cast<std::size_t>(leader->at));
    co_await move_in::ask_leader(clock, bao, at, trial.token, false, seen);
    co_await move_in::ask_before(bao, trial.cluster, at, trial.token, seen.before);
  }
  seen.before.may_review_tokens = seen.wish.token_review;  // which the operator is yet to grant
  co_return judge_trial(seen, trial.raft);
}

}  // namespace baokeeper::operations
