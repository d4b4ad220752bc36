#include "repair_fsm.hpp"

#include "baokeeper/base/version.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

/// Whether `later` is of a later minor version; also when that cannot be told.
bool is_one_way(const std::string& earlier, const std::string& later) {
  const auto from = parse_version(earlier);
  const auto to = parse_version(later);
  return !from.ok() || !to.ok() ||
         std::pair(from->major, from->minor) < std::pair(to->major, to->minor);
}

}  // namespace

RepairFsm::RepairFsm(Pods blue,
                     Pods green,
                     std::uint64_t threshold,
                     std::chrono::nanoseconds patience)
    : blue_(blue),
      green_(green),
      replication_(threshold),
      patience_(patience),
      hand_over_(std::move(green), std::move(blue), quorum(), threshold) {}

PeerStep RepairFsm::next(const PeerSurvey& survey) {
  if (auto step = refusal(survey)) {
    return *step;
  }
  if (auto step = promote(survey)) {
    return *step;
  }
  auto step = hand_over_.next(survey);
  if (step.kind == PeerStep::Kind::Finish && step.outcome == Outcome::NothingToDo &&
      wishes_.any()) {
    step.outcome = Outcome::Succeeded;
  }
  return step;
}

std::optional<PeerStep> RepairFsm::refusal(const PeerSurvey& survey) const {
  const auto peers = survey.peers_of(blue_);
  if (peers.size() < quorum()) {
    return failed(Reason::BelowQuorum,
                  "only " + std::to_string(peers.size()) + " of the " +
                      std::to_string(blue_.size()) +
                      " Blue servers are in the Raft configuration, and " +
                      std::to_string(quorum()) + " are needed to go back");
  }
  if (const auto stranger = survey.stranger(blue_, green_); !stranger.empty()) {
    return failed(Reason::StrangeVoter,
                  "server " + stranger +
                      " votes, but belongs neither to Blue nor to Green. Nothing was changed");
  }
  const bool green_leads = std::ranges::count(green_, survey.leader) > 0;
  for (const auto& pod : green_leads ? peers : Pods()) {
    const auto& version = survey.servers.at(pod).version;
    if (!version.empty() && is_one_way(version, survey.servers.at(survey.leader).version)) {
      return failed(Reason::OneWay,
                    "server " + survey.leader + " leads with version " +
                        survey.servers.at(survey.leader).version + ", and server " + pod +
                        " cannot become active after it with version " + version);
    }
  }
  return std::nullopt;
}

/// Nothing once every Blue peer votes, or enough do and the others have had their time.
std::optional<PeerStep> RepairFsm::promote(const PeerSurvey& survey) {
  Pods voteless = survey.peers_of(blue_);
  std::erase_if(voteless, [&](const auto& pod) { return survey.keeps_vote(pod); });
  if (voteless.empty()) {
    return std::nullopt;
  }
  if (auto step = replication_.prove(survey)) {
    return step;
  }
  for (const auto& pod : voteless) {
    if (!wishes_.pending(pod, survey.at) && replication_.reaches(survey, pod)) {
      return effect(PeerStep::Kind::Promote, pod);
    }
  }
  if (survey.at >= patience_ && survey.voters_of(blue_).size() >= quorum()) {
    return std::nullopt;
  }
  if (auto step = replication_.lacks(survey, voteless)) {
    return step;
  }
  return wait_for(Reason::NotTakenUp,
                  named(voteless) + (voteless.size() == 1 ? " was" : " were") +
                      " promoted, but cannot vote yet");
}

void RepairFsm::answered(const PeerStep& step,
                         const Result<Done>& answer,
                         std::chrono::nanoseconds at) {
  if (step.kind == PeerStep::Kind::Promote) {
    wishes_.sent(step.pod, answer, at);
  } else {
    hand_over_.answered(step, answer, at);
  }
}

}  // namespace baokeeper::job
