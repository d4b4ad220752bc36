// What a step-down does next, given the answers so far. Pure: no network, no time. The rules it
// keeps: a standby forwards a step-down to whoever leads, so it is sent only when the named server
// itself has just said twice (health and leader) that it is active, and at most once unless it
// provably never left. Where the answer was lost nothing is sent again; the servers tell.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/job/result.hpp"

#include <optional>
#include <string>

namespace baokeeper::job {

class StepDownFsm {
 public:
  /// What the world must do next, and which function takes the answer.
  enum class Next {
    ReadHealth,   // GET sys/health of the named server: health()
    LogIn,        // JWT login at the named server: login()
    ReadLeader,   // GET sys/leader of the named server: leader()
    StepDown,     // PUT sys/step-down to the named server: stepped_down()
    AskEveryone,  // GET sys/health of all servers at once: everyone()
    Pause,        // a moment, then paused()
    Finish,       // result() is there
  };

  StepDownFsm(std::string operation, std::string pod);

  Next next() const { return next_; }
  /// The end of it. REQUIRES: next() == Finish
  const JobResult& result() const { return result_; }

  /// `active`: what the server says of itself.
  void health(const Result<bool>& active);
  void login(const Result<Done>& answer);
  void leader(const Result<bool>& is_self);
  void stepped_down(const Result<Done>& answer);
  /// `target_active`: nothing when the named server gave no answer. `successor`: another server
  /// that says that it is active, "" when none does.
  void everyone(std::optional<bool> target_active, const std::string& successor);
  void paused();

  /// The time is over.
  void deadline();
  /// The process was told to stop.
  void interrupted();

 private:
  void retry(const Error& error);
  /// Why a step-down that was sent did not end well.
  void blame_target();
  void fail(Reason reason, std::string message);
  void finish(Outcome outcome, Reason reason, std::string message);
  std::string server() const { return "server " + pod_; }

  std::string pod_;
  Next next_ = Next::ReadHealth;
  Next after_pause_ = Next::ReadHealth;
  bool logged_in_ = false;
  bool sent_ = false;                  // the step-down was, or may have been, sent
  bool acknowledged_ = false;          // and was answered with success
  bool left_ = false;                  // it has said since then that it is not active
  std::optional<bool> target_active_;  // at the last look
  std::optional<Error> last_error_;
  JobResult result_;
};

}  // namespace baokeeper::job
