#include "peer_survey.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

/// A server that is between two seals does not name its cluster. If that server is the leader, all
/// servers that do name one must agree.
bool is_of_this_cluster(const PeerSurvey& survey, const PeerView& view) {
  if (view.changes_seal) {
    return true;
  }
  const auto& leader = survey.servers.at(survey.leader);
  if (!leader.changes_seal) {
    return view.cluster_id == leader.cluster_id;
  }
  return std::ranges::all_of(survey.servers, [&](const auto& other) {
    return other.second.cluster_id.empty() || other.second.cluster_id == view.cluster_id;
  });
}

}  // namespace

const servers::Peer* PeerSurvey::peer(const std::string& id) const {
  return baokeeper::servers::find_peer(peers, id);
}

bool PeerSurvey::keeps_vote(const std::string& id) const {
  return votes(id) && peer(id)->wished != false;
}

bool PeerSurvey::votes(const std::string& id) const {
  const auto* found = peer(id);
  return found != nullptr && found->voter;
}

Pods PeerSurvey::voters_of(const Pods& pods) const {
  Pods found;
  std::ranges::copy_if(
      pods, std::back_inserter(found), [&](const auto& pod) { return votes(pod); });
  return found;
}

Pods PeerSurvey::peers_of(const Pods& pods) const {
  Pods found;
  std::ranges::copy_if(
      pods, std::back_inserter(found), [&](const auto& pod) { return peer(pod) != nullptr; });
  return found;
}

std::uint64_t PeerSurvey::leader_index() const {
  const auto found = servers.find(leader);
  return found == servers.end() ? 0 : found->second.applied_index.value_or(0);
}

std::optional<std::uint64_t> PeerSurvey::lag(const std::string& pod) const {
  const auto found = servers.find(pod);
  const auto leading = servers.find(leader);
  if (found == servers.end() || leading == servers.end() || !leading->second.applied_index) {
    return std::nullopt;
  }
  const auto& view = found->second;
  const bool known =
      view.answers && view.unsealed && view.applied_index && is_of_this_cluster(*this, view);
  if (!known) {
    return std::nullopt;
  }
  const auto ahead = *leading->second.applied_index;
  return ahead > *view.applied_index ? ahead - *view.applied_index : 0;
}

bool PeerSurvey::follows(const std::string& pod,
                         std::uint64_t mark,
                         std::uint64_t threshold) const {
  if (pod == leader) {
    return true;
  }
  const auto behind = lag(pod);
  return behind && *behind <= threshold && servers.at(pod).applied_index > mark;
}

std::string PeerSurvey::stranger(const Pods& these, const Pods& those) const {
  for (const auto& entry : peers) {
    const bool known =
        std::ranges::count(these, entry.name) > 0 || std::ranges::count(those, entry.name) > 0;
    if (entry.voter && !known) {
      return entry.name;
    }
  }
  return {};
}

std::string named(const Pods& pods) {
  std::string text = pods.size() == 1 ? "server " : "servers ";
  for (std::size_t i = 0; i < pods.size(); ++i) {
    text += i == 0 ? "" : i + 1 == pods.size() ? " and " : ", ";
    text += pods[i];
  }
  return text;
}

}  // namespace baokeeper::job
