// An action on the Raft configuration as a dialogue: given what all servers say now, what is done
// next. Pure: no network, no clock. Nothing is believed because it was answered with success: the
// next look at the leader's own configuration tells. So the same action, begun again at any point
// by another process, goes on where the configuration is.
//
// OpenBao answers promote, demote and remove-peer with success when it has at best noted the wish,
// and it does not protect the quorum. So each needs a permit (servers/quorum.hpp). A voter counts
// there only when its own index has passed a commit that was made a moment ago.
#pragma once

#include "peer_survey.hpp"

#include "baokeeper/base/result.hpp"
#include "baokeeper/job/result.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace baokeeper::job {

struct PeerStep {
  enum class Kind {
    Wait,    // a moment, then look again; `reason` and `message` say for what
    Commit,  // make an entry in the Raft log, so that the next look shows who receives it
    Join,    // of `pod`: PUT sys/storage/raft/join, as a non-voter
    Promote,
    Demote,
    RemovePeer,
    StepDown,
    Measure,
    Finish,
  };
  Kind kind = Kind::Wait;
  std::string pod;
  Outcome outcome = Outcome::Failed;
  Reason reason = Reason::None;
  std::string message;                      // a sentence without its end
  std::optional<servers::Permit> permit{};  // Demote, RemovePeer, StepDown
};

PeerStep wait_for(Reason reason, std::string message);
PeerStep failed(Reason reason, std::string message);
PeerStep effect(PeerStep::Kind kind, std::string pod);
/// The effect that `verdict` permits, or a wait for `reason` with the words of the gate.
PeerStep effect_or_wait(servers::Verdict verdict, Reason reason);

class PeerFsm {
 public:
  virtual ~PeerFsm() = default;

  /// REQUIRES: survey.leader is not empty
  virtual PeerStep next(const PeerSurvey& survey) = 0;
  /// How the server that leads took `step`, which was an effect, at the time `at`.
  virtual void answered(const PeerStep& step,
                        const Result<Done>& answer,
                        std::chrono::nanoseconds at) = 0;
};

/// What was asked of whom, so that a wish is not sent again at every look. It is sent again when
/// nothing has come of it for longer than the slowest autopilot takes, or soon when it was refused.
class Wishes {
 public:
  static constexpr std::chrono::seconds kPatience{15};
  static constexpr std::chrono::seconds kAfterRefusal{2};

  void sent(const std::string& pod, const Result<Done>& answer, std::chrono::nanoseconds at);
  bool pending(const std::string& pod, std::chrono::nanoseconds now) const;
  /// Whether anything was ever sent.
  bool any() const { return !until_.empty(); }

 private:
  std::map<std::string, std::chrono::nanoseconds> until_;
};

/// Who receives what is committed now. A server whose pod was replaced answers, names the leader
/// and counts as healthy for ten seconds in which nothing reaches it; its own index tells, once
/// there is something to receive.
class Replication {
 public:
  explicit Replication(std::uint64_t threshold) : threshold_(threshold) {}

  /// Nothing when a commit was made a short time ago, so that the others can be asked; else the
  /// commit.
  std::optional<PeerStep> prove(const PeerSurvey& survey);
  /// Whether `pod` has received it. REQUIRES: prove() gave nothing for this survey
  bool reaches(const PeerSurvey& survey, const std::string& pod) const;
  /// What the gate judges. Autopilot shows `demotions` only at its next update.
  servers::Quorum quorum(const PeerSurvey& survey, const Wishes& demotions = {}) const;
  /// Nothing when all of `pods` have it; else what is waited for, with its reason.
  std::optional<PeerStep> lacks(const PeerSurvey& survey, const Pods& pods) const;
  /// As lacks(), from the survey alone: for before the commit.
  std::optional<PeerStep> behind(const PeerSurvey& survey, const Pods& pods) const;

 private:
  static constexpr std::chrono::seconds kFresh{5};

  std::uint64_t threshold_;
  std::optional<std::uint64_t> mark_;
  std::chrono::nanoseconds marked_at_{};
};

}  // namespace baokeeper::job
