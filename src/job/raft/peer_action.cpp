#include "baokeeper/job/peer_action.hpp"

#include "hand_over_fsm.hpp"
#include "join_fsm.hpp"
#include "peer_look.hpp"
#include "promote_fsm.hpp"
#include "remove_fsm.hpp"
#include "repair_fsm.hpp"
#include "sync_fsm.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/bao/commit.hpp"
#include "baokeeper/servers/raft.hpp"
#include "baokeeper/snapshot/head.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr seconds kCall{5};  // one request to the leader
constexpr milliseconds kShortestPause{100};
constexpr milliseconds kLongestPause{2000};
constexpr seconds kLogInterval{10};
constexpr seconds kBetweenFullLooks{15};

class MeasureFsm final : public PeerFsm {
 public:
  PeerStep next(const PeerSurvey& survey) override {
    return effect(PeerStep::Kind::Measure, survey.leader);
  }
  void answered(const PeerStep& /*step*/,
                const Result<Done>& /*answer*/,
                std::chrono::nanoseconds /*at*/) override {}
};

/// Begins a snapshot, and breaks it off as soon as its size is known.
async::Task<Result<std::uint64_t>> read_data_size(bao::Client& client,
                                                  bao::Endpoint leader,
                                                  bao::Token token) {
  auto stream = co_await client.snapshot(std::move(leader), std::move(token));
  CO_RETURN_IF_ERROR(stream);
  snapshot::Head head;
  for (bool more = true; more;) {
    const auto bytes = co_await (*stream)->next();
    CO_RETURN_IF_ERROR(bytes);
    more = !bytes->empty() && head.feed(*bytes);
  }
  if (const auto size = head.state_size()) {
    co_return *size;
  }
  co_return make_error(ErrorKind::Malformed, "its answer is no snapshot");
}

std::unique_ptr<PeerFsm> make_fsm(const PeerInputs& inputs) {
  if (inputs.action == "measure") {
    return std::make_unique<MeasureFsm>();
  }
  const auto threshold = inputs.sync_threshold;
  if (inputs.action == "join") {
    return std::make_unique<JoinFsm>(inputs.green, threshold);
  }
  if (inputs.action == "wait-synced") {
    return std::make_unique<SyncFsm>(inputs.green, threshold);
  }
  if (inputs.action == "promote") {
    return std::make_unique<PromoteFsm>(inputs.green, threshold);
  }
  if (inputs.action == "demote") {
    return std::make_unique<HandOverFsm>(inputs.blue, inputs.green, inputs.green.size(), threshold);
  }
  if (inputs.action == "remove-peers") {
    return std::make_unique<RemoveFsm>(inputs.remove, threshold);
  }
  return std::make_unique<RepairFsm>(inputs.blue, inputs.green, threshold, inputs.timeout / 4);
}

const char* verb_of(PeerStep::Kind kind) {
  using Kind = PeerStep::Kind;
  return kind == Kind::Join         ? "join"
         : kind == Kind::Promote    ? "promote"
         : kind == Kind::Demote     ? "demote"
         : kind == Kind::RemovePeer ? "remove-peer"
                                    : "step-down";
}

bool lacks_right(const Error& error) {
  return error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::Unauthorized;
}

}  // namespace

PeerAction::PeerAction(boost::asio::io_context& context,
                       async::Clock& clock,
                       bao::Client& client,
                       PeerInputs inputs)
    : context_(context),
      clock_(clock),
      client_(client),
      inputs_(std::move(inputs)),
      fsm_(make_fsm(inputs_)) {
  result_.operation = inputs_.operation;
  result_.action = inputs_.action;
}

PeerAction::~PeerAction() = default;

async::Task<void> PeerAction::run() {
  std::exception_ptr thrown;
  try {
    co_await drive();
  } catch (...) {
    thrown = std::current_exception();
  }
  token_ = {};
  if (thrown) {
    finish(
        Outcome::Failed,
        Reason::Interrupted,
        "the Job was told to stop" + (waiting_for_.empty() ? "" : ". It waited: " + waiting_for_));
    std::rethrow_exception(thrown);
  }
}

async::Task<void> PeerAction::drive() {
  began_ = clock_.now();
  deadline_ = began_ + inputs_.timeout;
  while (!finished_) {
    if (clock_.now() >= deadline_) {
      too_late();
      co_return;
    }
    auto looking = survey();
    const auto seen = co_await std::move(looking);
    if (!seen) {
      continue;
    }
    note_leader(*seen);
    auto step = fsm_->next(*seen);
    auto performing = perform(std::move(step), seen->leader_address);
    co_await std::move(performing);
  }
}

// The configuration is read after the servers were asked: a server that says that it has joined is
// in it, or was removed.
async::Task<std::optional<PeerSurvey>> PeerAction::survey() {
  // If every look waited for a dead server, each commit would be stale before the next look.
  if (clock_.now() >= next_full_look_) {
    silent_.clear();
    next_full_look_ = clock_.now() + kBetweenFullLooks;
  }
  auto looking = look_at_peers(context_, clock_, client_, inputs_.servers, silent_);
  PeerLook look = co_await std::move(looking);
  auto& seen = look.survey;
  silent_.clear();
  for (const auto& [pod, view] : seen.servers) {
    if (!view.answers && !seen.leader.empty()) {
      silent_.insert(pod);
    }
  }
  if (seen.leader.empty()) {
    co_await wait(look.doubt, look.why);
    co_return std::nullopt;
  }
  if (token_.empty() || clock_.now() >= token_until_) {
    auto logging_in = log_in(seen.leader);
    const bool logged_in = co_await std::move(logging_in);
    if (!logged_in) {
      co_return std::nullopt;
    }
  }
  const servers::Leader leader{seen.leader, at(seen.leader), token_};
  auto peers = co_await servers::read_raft(clock_, client_, leader, until(kCall) - clock_.now());
  if (!peers.ok() && lacks_right(peers.error())) {
    if (token_is_new_) {
      finish(Outcome::Failed,
             Reason::Forbidden,
             "this role may not read the Raft configuration: " + peers.error().message);
    }
    token_ = {};  // an old one may have died
    co_return std::nullopt;
  }
  if (!peers.ok()) {
    co_await wait(peers.is(ErrorKind::NoLeader) ? Reason::NobodyLeads : Reason::ServerError,
                  "server " + seen.leader +
                      " did not return the Raft configuration: " + peers.error().message);
    co_return std::nullopt;
  }
  token_is_new_ = false;
  seen.peers = std::move(peers->peers);
  seen.at = clock_.now() - began_;
  co_return std::move(look.survey);
}

// A login is a commit in the Raft log, too. Who was given a token needs none, and writes something
// else.
async::Task<bool> PeerAction::log_in(std::string leader) {
  if (inputs_.login.role.empty()) {
    token_ = inputs_.login.secret;
    token_is_new_ = true;
    token_until_ = async::TimePoint::max();
    co_return true;
  }
  auto call =
      client_.login_jwt(at(leader), inputs_.login.mount, inputs_.login.role, inputs_.login.secret);
  auto login = co_await async::with_deadline(clock_, until(kCall), std::move(call));
  if (login.ok()) {
    token_ = std::move(login->token);
    token_is_new_ = true;
    token_until_ =
        login->lease > seconds{0} ? clock_.now() + login->lease / 2 : async::TimePoint::max();
    co_return true;
  }
  const auto kind = login.error().kind;
  const bool refused = kind == ErrorKind::Invalid || kind == ErrorKind::Forbidden ||
                       kind == ErrorKind::Unauthorized || kind == ErrorKind::NotFound;
  if (refused) {
    finish(Outcome::Failed,
           Reason::LoginRefused,
           "server " + leader + " refused the login: " + login.error().message);
  } else {
    co_await wait(Reason::ServerError,
                  "server " + leader + " does not answer the login: " + login.error().message);
  }
  co_return false;
}

async::Task<void> PeerAction::perform(PeerStep step, std::string leader_address) {
  if (step.kind == PeerStep::Kind::Finish) {
    finish(step.outcome, step.reason, std::move(step.message));
    co_return;
  }
  if (step.kind == PeerStep::Kind::Wait) {
    co_await wait(step.reason, std::move(step.message));
    co_return;
  }
  if (step.kind == PeerStep::Kind::Measure) {
    co_await measure(std::move(step.pod));
    co_return;
  }
  if (step.kind == PeerStep::Kind::Commit) {
    if (inputs_.login.role.empty()) {
      auto writing = bao::commit_nothing(client_, at(step.pod), token_);
      const auto written = co_await async::with_deadline(clock_, until(kCall), std::move(writing));
      refusal_ = written.ok() ? std::nullopt : std::optional(written.error());
      co_return;
    }
    auto logging_in = log_in(step.pod);
    const bool logged_in = co_await std::move(logging_in);
    static_cast<void>(logged_in);  // the next look tells who has received it, or nobody has
    co_return;
  }
  auto sending = send(step, std::move(leader_address), last_leader_);
  const auto answer = co_await std::move(sending);
  if (!answer.ok() && lacks_right(answer.error())) {
    finish(Outcome::Failed,
           Reason::Forbidden,
           std::string("this role may not send ") + verb_of(step.kind) + " for server " + step.pod +
               ": " + answer.error().message);
    co_return;
  }
  refusal_ = answer.ok() ? std::nullopt : std::optional(answer.error());
  fsm_->answered(step, answer, clock_.now() - began_);
}

// The server reads all its data before it sends the first byte, so this may take all the time.
async::Task<void> PeerAction::measure(std::string leader) {
  auto reading = read_data_size(client_, at(leader), token_);
  const auto size = co_await async::with_deadline(clock_, deadline_, std::move(reading));
  if (size.ok()) {
    result_.data_bytes = std::max<std::uint64_t>(*size, 1);
    finish(Outcome::Succeeded,
           Reason::None,
           "server " + leader + " has " + std::to_string(*size) + " bytes of data");
  } else if (lacks_right(size.error())) {
    finish(Outcome::Failed,
           Reason::Forbidden,
           "this role may not read sys/storage/raft/snapshot: " + size.error().message);
  } else {
    co_await wait(Reason::ServerError,
                  "server " + leader + " does not begin a snapshot: " + size.error().message);
  }
}

async::Task<Result<Done>> PeerAction::send(PeerStep step,
                                           std::string leader_address,
                                           std::string leader) {
  using Kind = PeerStep::Kind;
  auto call =
      step.kind == Kind::Join ? client_.join(at(step.pod),
                                             {.leader_address = std::move(leader_address),
                                              .leader_ca = inputs_.ca_pem,
                                              .non_voter = true})
      : step.kind == Kind::Promote
          ? client_.promote(at(leader), token_, step.pod)
          : servers::send_change(client_, {leader, at(leader), token_}, step.permit.value());
  const auto answer = co_await async::with_deadline(clock_, until(kCall), std::move(call));
  telemetry::log(telemetry::Level::Info,
                 std::string("Sent ") + verb_of(step.kind),
                 {{"server", step.pod}, {"answer", answer.ok() ? "ok" : answer.error().message}});
  co_return answer;
}

async::Task<void> PeerAction::wait(Reason reason, std::string message) {
  note_waiting(reason, message);
  const auto waited = clock_.now() - waiting_since_;
  const auto pause = std::clamp<async::Duration>(waited / 4, kShortestPause, kLongestPause);
  co_await clock_.sleep_until(until(pause));
}

void PeerAction::note_waiting(Reason reason, const std::string& message) {
  const auto now = clock_.now();
  if (now >= deadline_ && waiting_ != Reason::None) {
    return;  // a call that was cut short says less than what it waited for before
  }
  if (reason != waiting_ || waiting_for_.empty()) {
    waiting_since_ = now;
    logged_at_ = now - kLogInterval;
  }
  waiting_ = reason;
  waiting_for_ = message;
  if (now - logged_at_ >= kLogInterval) {
    logged_at_ = now;
    telemetry::log(telemetry::Level::Info,
                   message,
                   {{"action", inputs_.action}, {"reason", std::string(to_string(reason))}});
  }
}

// The same leader may have been elected again while nobody looked: then it leads for less long, by
// its own clock, than it was seen to.
void PeerAction::note_leader(const PeerSurvey& survey) {
  constexpr seconds kRounding{2};
  const auto& age = survey.servers.at(survey.leader).leading_for;
  const bool again = age && *age + kRounding < clock_.now() - leading_since_;
  if (survey.leader != last_leader_ || again) {
    result_.elections += last_leader_.empty() ? 0 : 1;
    leading_since_ = clock_.now();
    last_leader_ = survey.leader;
  }
  result_.leader = survey.leader;
  result_.leader_index = survey.leader_index();
}

void PeerAction::too_late() {
  auto message = waiting_for_.empty() ? "nothing could be done" : waiting_for_;
  if (refusal_ && refusal_->kind != ErrorKind::Timeout) {
    message += "; the last answer was: " + refusal_->message;
  }
  finish(Outcome::Failed,
         waiting_ == Reason::None ? Reason::Timeout : waiting_,
         "the time ran out: " + message);
}

void PeerAction::finish(Outcome outcome, Reason reason, std::string message) {
  if (finished_) {
    return;  // the first end counts
  }
  finished_ = true;
  result_.outcome = outcome;
  result_.reason = reason;
  result_.message = std::move(message);
}

async::TimePoint PeerAction::until(async::Duration most) const {
  return std::min(deadline_, clock_.now() + most);
}

}  // namespace baokeeper::job
