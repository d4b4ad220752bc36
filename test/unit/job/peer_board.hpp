// Surveys as text, for the dialogues of the actions on the Raft configuration: "c-0* c-1 g-0- |
// g-1" is a leader c-0, a voter c-1 and a non-voter g-0, all of them with what the leader has, and
// outside of the configuration a server g-1 without data. After a name and its marks may stand @N,
// the server's own index where it is not the leader's, and ! where it does not answer.
#pragma once

#include "../../../src/job/raft/peer_fsm.hpp"

#include <gtest/gtest.h>

#include <sstream>
#include <string>

namespace baokeeper::job {

inline constexpr std::uint64_t kIndex = 1000;

inline PeerSurvey board(const std::string& text, std::chrono::nanoseconds at = {}) {
  PeerSurvey survey;
  survey.at = at;
  std::istringstream words(text);
  bool outside = false;
  for (std::string word; words >> word;) {
    if (word == "|") {
      outside = true;
      continue;
    }
    const auto marks =
        word.find_first_of("*@!") == std::string::npos ? word.size() : word.find_first_of("*@!");
    auto id = word.substr(0, marks);
    const bool non_voter = id.ends_with('-');
    if (non_voter) {
      id.pop_back();
    }
    const auto rest = word.substr(marks);
    PeerView view{.answers = rest.find('!') == std::string::npos};
    view.initialized = view.unsealed = view.answers && !outside;
    view.version = id.starts_with("g") ? "2.7.2" : "2.6.2";
    view.cluster_id = "one";
    view.error = "connection refused";
    const auto own = rest.find('@');
    if (view.unsealed) {
      view.applied_index = own == std::string::npos ? kIndex : std::stoull(rest.substr(own + 1));
    }
    if (rest.starts_with('*')) {
      survey.leader = id;
      survey.leader_address = "https://" + id + ":8200";
      view.leading_for = std::chrono::seconds{600};
    }
    survey.servers[id] = view;
    if (!outside) {
      survey.peers.push_back({id, !non_voter, survey.leader == id, !non_voter});
    }
  }
  return survey;
}

/// "Demote c-1", "Wait NotSynced", "Finish Succeeded", "Finish Failed IsLeader", "Commit"
inline std::string text_of(const PeerStep& step) {
  using Kind = PeerStep::Kind;
  switch (step.kind) {
    case Kind::Wait:
      EXPECT_FALSE(step.message.empty());
      return "Wait " + std::string(to_string(step.reason));
    case Kind::Commit:
      return "Commit";
    case Kind::Join:
      return "Join " + step.pod;
    case Kind::Promote:
      return "Promote " + step.pod;
    case Kind::Demote:
      return "Demote " + step.pod;
    case Kind::RemovePeer:
      return "RemovePeer " + step.pod;
    case Kind::StepDown:
      return "StepDown " + step.pod;
    case Kind::Measure:
      return "Measure " + step.pod;
    case Kind::Finish:
      EXPECT_FALSE(step.message.empty());
      return "Finish " + std::string(to_string(step.outcome)) +
             (step.reason == Reason::None ? "" : " " + std::string(to_string(step.reason)));
  }
  return {};
}

/// A dialogue with one machine. Time goes on by a second at every look; a commit lets those that
/// stand at the leader's index follow it.
class Dialogue {
 public:
  explicit Dialogue(PeerFsm& fsm) : fsm_(fsm) {}

  /// What the machine does about it, commits left out; an effect is answered with `answer`.
  std::string see(const std::string& text, const Result<Done>& answer = Done{}) {
    for (int looks = 0; looks < 4; ++looks) {
      now_ += std::chrono::seconds{1};
      auto survey = board(text, now_);
      for (auto& [pod, view] : survey.servers) {
        if (view.applied_index && *view.applied_index >= kIndex) {
          *view.applied_index += commits;
        }
        if (leading_for && view.leading_for) {
          view.leading_for = leading_for;
        }
      }
      const auto step = fsm_.next(survey);
      if (step.kind == PeerStep::Kind::Commit) {
        ++commits;
        continue;
      }
      if (step.kind != PeerStep::Kind::Wait && step.kind != PeerStep::Kind::Finish) {
        fsm_.answered(step, answer, now_);
      }
      last = step;
      return text_of(step);
    }
    return "commits without end";
  }
  void pass(std::chrono::seconds time) { now_ += time; }

  std::optional<std::chrono::seconds> leading_for;  // of the leader by its own clock
  std::uint64_t commits = 0;
  PeerStep last;

 private:
  PeerFsm& fsm_;
  std::chrono::nanoseconds now_{};
};

}  // namespace baokeeper::job
