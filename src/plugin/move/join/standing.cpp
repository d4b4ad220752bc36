#include "standing.hpp"

#include "../../output/ways_out.hpp"
#include "../../view.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/sentences.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving::joining {
namespace {

using api::BlueGreenPhase;

std::string_view news_of(BlueGreenPhase phase) {
  switch (phase) {
    case BlueGreenPhase::Preflight:
      return "The operator checks the old servers.";
    case BlueGreenPhase::DeployingGreen:
      return "The new servers start.";
    case BlueGreenPhase::JoiningMesh:
      return "The new servers join the old ones, without a vote.";
    case BlueGreenPhase::Syncing:
      return "The new servers receive the data.";
    case BlueGreenPhase::Promoting:
      return "The new servers get votes.";
    case BlueGreenPhase::DemotingBlue:
      return "A new server takes the lead.";
    case BlueGreenPhase::Cleanup:
      return "The old servers leave Raft.";
    case BlueGreenPhase::RollingBack:
      return "Votes and leadership go back to the old servers.";
    case BlueGreenPhase::RollbackCleanup:
      return "The new servers are removed.";
    case BlueGreenPhase::Measuring:
    case BlueGreenPhase::Snapshot:
    case BlueGreenPhase::Rejoining:
    case BlueGreenPhase::DemotingGreen:
    case BlueGreenPhase::RemovingGreen:
    case BlueGreenPhase::Idle:
      break;
  }
  return {};
}

std::vector<std::string> troubles_of(const kube::Object& cluster) {
  const auto problems = problems_of(cluster);
  if (!problems.empty() && !problems.front().ways.empty()) {
    const api::RankedProblem& first = problems.front();
    if (!holds(cluster, "Degraded") && !holds(cluster, "Stalled")) {
      return {};
    }
    return {as_sentence(first.message) + "\nnext: " + ways_text(first, kube::key_of(cluster), "")};
  }
  std::vector<std::string> troubles;
  for (const auto& entry : kube::array_at(cluster, {"status", "conditions"})) {
    const auto* condition = entry.if_object();
    if (condition == nullptr || kube::text_at(*condition, {"status"}) != "True") {
      continue;
    }
    const auto type = kube::text_at(*condition, {"type"});
    const std::string message(kube::text_at(*condition, {"message"}));
    if ((type == "Degraded" || type == "Stalled") && std::ranges::count(troubles, message) == 0) {
      troubles.push_back(message);
    }
  }
  return troubles;
}

std::string why_no_way_back(const api::MoveInStatus& status) {
  if (status.completed_at || status.release_approved_at) {
    return "the old servers have been released from Raft";
  }
  return status.way_back == api::WayBack::Closed
             ? "a new server has led, and the data has had the new cluster's seal since"
             : "";
}

Standing::Kind kind_of(const api::Cluster& cluster, const api::MoveInStatus& status) {
  using enum Standing::Kind;
  const auto handled = api::handled_requests(cluster);
  const auto is_pending = [&](std::string_view request, const std::string& last) {
    const auto value =
        kube::text_at(object_at(cluster.spec, schema::kSpec.upgrade.requests), {request});
    return !value.empty() && value != last;
  };
  if (status.completed_at) {
    return Over;
  }
  if (!api::is_active(status)) {
    return status.failure && !is_pending("retry", handled.retry) ? TakenBack : Working;
  }
  if (status.phase == BlueGreenPhase::RollingBack ||
      status.phase == BlueGreenPhase::RollbackCleanup || is_pending("rollback", handled.rollback)) {
    return GoingBack;
  }
  if (is_pending("promote", handled.promote)) {
    return Working;
  }
  if (status.waiting_reason == "AwaitingPromotion" && !status.promotion_approved_at) {
    return AwaitsPromotion;
  }
  return status.waiting_reason == "AwaitingRelease" && !status.release_approved_at ? AwaitsRelease
                                                                                   : Working;
}

}  // namespace

Standing standing_of(const kube::Object& cluster) {
  Standing standing;
  standing.troubles = troubles_of(cluster);
  standing.waiting_for = "The operator has not begun the move yet.";
  const auto parsed = api::parse_cluster(cluster);
  const auto status = parsed ? api::move_in_status(*parsed) : std::nullopt;
  if (!status) {
    return standing;
  }
  standing.kind = kind_of(*parsed, *status);
  standing.news = news_of(status->phase);
  if (!status->waiting_for.empty() || !standing.news.empty()) {
    standing.waiting_for = status->waiting_for.empty() ? standing.news : status->waiting_for;
  }
  standing.shamir = status->seal == api::kShamir;
  standing.no_way_back = why_no_way_back(*status);
  return standing;
}

}  // namespace baokeeper::plugin::moving::joining
