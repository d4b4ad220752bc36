#include "step_down_fsm.hpp"

#include <utility>

namespace baokeeper::job {

StepDownFsm::StepDownFsm(std::string operation, std::string pod) : pod_(std::move(pod)) {
  result_.operation = std::move(operation);
  result_.action = "step-down";
}

void StepDownFsm::health(const Result<bool>& active) {
  if (!active.ok()) {
    retry(active.error());
  } else if (!*active) {
    finish(Outcome::NothingToDo, Reason::NotLeader, server() + " is not the active one");
  } else {
    next_ = logged_in_ ? Next::ReadLeader : Next::LogIn;
  }
}

void StepDownFsm::login(const Result<Done>& answer) {
  if (answer.ok()) {
    logged_in_ = true;
    next_ = Next::ReadHealth;  // the login took time: look again
    return;
  }
  const auto kind = answer.error().kind;
  const bool refused = kind == ErrorKind::Invalid || kind == ErrorKind::Forbidden ||
                       kind == ErrorKind::Unauthorized || kind == ErrorKind::NotFound;
  refused ? fail(Reason::LoginRefused, server() + " refused the login: " + answer.error().message)
          : retry(answer.error());
}

void StepDownFsm::leader(const Result<bool>& is_self) {
  if (!is_self.ok()) {
    retry(is_self.error());
  } else if (!*is_self) {
    finish(Outcome::NothingToDo, Reason::NotLeader, server() + " does not lead any more");
  } else {
    next_ = Next::StepDown;
  }
}

void StepDownFsm::stepped_down(const Result<Done>& answer) {
  if (answer.ok()) {
    sent_ = acknowledged_ = true;
    next_ = Next::AskEveryone;
    return;
  }
  const Error& error = answer.error();
  switch (error.kind) {
    case ErrorKind::Unauthorized:
    case ErrorKind::Forbidden:
      fail(Reason::Forbidden,
           server() + " does not let this role step it down (it needs update and sudo on " +
               "sys/step-down): " + error.message);
      return;
    case ErrorKind::Unreachable:  // it never left
      retry(error);
      return;
    default:  // also an error that the server answered: it may have begun
      last_error_ = error;
      sent_ = true;
      next_ = Next::AskEveryone;
      return;
  }
}

void StepDownFsm::everyone(std::optional<bool> target_active, const std::string& successor) {
  target_active_ = target_active;
  const bool still = target_active.value_or(false);
  if (!successor.empty() && !still) {
    finish(Outcome::Succeeded, Reason::None, server() + " handed over to server " + successor);
    return;
  }
  if (still && left_) {
    fail(Reason::StillLeader, server() + " stepped down and was elected again");
    return;
  }
  left_ = left_ || (target_active && !still);
  after_pause_ = Next::AskEveryone;
  next_ = Next::Pause;
}

void StepDownFsm::paused() { next_ = after_pause_; }

void StepDownFsm::deadline() {
  if (sent_) {
    blame_target();
    return;
  }
  if (!last_error_) {
    fail(Reason::Timeout, "the time ran out before " + server() + " was told to step down");
    return;
  }
  const bool silent = last_error_->kind == ErrorKind::Unreachable ||
                      last_error_->kind == ErrorKind::Timeout ||
                      last_error_->kind == ErrorKind::Unknown;
  fail(silent ? Reason::Unreachable : Reason::ServerError,
       server() + (silent ? " does not answer: " : " answers with an error: ") +
           last_error_->message);
}

void StepDownFsm::blame_target() {
  if (target_active_.value_or(false)) {
    fail(acknowledged_ ? Reason::StillLeader : Reason::NoAnswer,
         server() + (acknowledged_ ? " was told to step down, but still leads"
                                   : " did not acknowledge the step-down and still leads"));
  } else if (acknowledged_ || target_active_) {
    fail(Reason::NobodyLeads, server() + " does not lead any more, and no other server leads yet");
  } else {
    fail(Reason::NoAnswer,
         server() + " did not acknowledge the step-down and does not answer any more: " +
             last_error_->message);
  }
}

void StepDownFsm::interrupted() {
  fail(Reason::Interrupted,
       sent_ ? "the Job was told to stop after " + server() + " may have been told to step down"
             : "the Job was told to stop before " + server() + " was told to step down");
}

void StepDownFsm::retry(const Error& error) {
  last_error_ = error;
  after_pause_ = Next::ReadHealth;
  next_ = Next::Pause;
}

void StepDownFsm::fail(Reason reason, std::string message) {
  finish(Outcome::Failed, reason, std::move(message));
}

void StepDownFsm::finish(Outcome outcome, Reason reason, std::string message) {
  if (next_ == Next::Finish) {
    return;  // the first end counts
  }
  next_ = Next::Finish;
  result_.outcome = outcome;
  result_.reason = reason;
  result_.message = std::move(message);
}

}  // namespace baokeeper::job
