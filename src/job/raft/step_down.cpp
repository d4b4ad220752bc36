#include "baokeeper/job/step_down.hpp"

#include "step_down_fsm.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/servers/raft.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr seconds kStepDownCall{5};          // one question before the step-down
constexpr seconds kStepDownLook{1};          // one look at one server afterwards
constexpr milliseconds kStepDownPause{250};  // between two looks, and before a retry

/// Whether the server is active, by its own health.
Result<bool> active(const Result<bao::Health>& health) {
  return health.ok() ? Result<bool>(health->active()) : Result<bool>(health.error());
}

}  // namespace

StepDown::StepDown(boost::asio::io_context& context,
                   async::Clock& clock,
                   bao::Client& client,
                   StepDownInputs inputs)
    : context_(context),
      clock_(clock),
      client_(client),
      inputs_(std::move(inputs)),
      fsm_(std::make_unique<StepDownFsm>(inputs_.operation, inputs_.pod)) {}

StepDown::~StepDown() = default;

const JobResult& StepDown::result() const { return fsm_->result(); }

async::Task<void> StepDown::run() {
  std::exception_ptr thrown;
  try {
    co_await drive();
  } catch (...) {
    thrown = std::current_exception();
  }
  token_ = {};
  if (thrown) {
    fsm_->interrupted();
    std::rethrow_exception(thrown);
  }
}

async::Task<void> StepDown::drive() {
  using Next = StepDownFsm::Next;
  deadline_ = clock_.now() + inputs_.timeout;
  while (fsm_->next() != Next::Finish) {
    if (clock_.now() >= deadline_) {
      fsm_->deadline();
      co_return;
    }
    switch (fsm_->next()) {
      case Next::ReadHealth:
        co_await read_health();
        break;
      case Next::LogIn:
        co_await log_in();
        break;
      case Next::ReadLeader:
        co_await read_leader();
        break;
      case Next::StepDown:
        co_await send();
        break;
      case Next::AskEveryone:
        co_await ask_everyone();
        break;
      case Next::Pause:
        co_await clock_.sleep_until(std::min(deadline_, clock_.now() + kStepDownPause));
        fsm_->paused();
        break;
      case Next::Finish:
        break;
    }
  }
}

async::Task<void> StepDown::read_health() {
  auto call = client_.health(target());
  const auto until = std::min(deadline_, clock_.now() + kStepDownCall);
  const auto health = co_await async::with_deadline(clock_, until, std::move(call));
  fsm_->health(active(health));
}

async::Task<void> StepDown::log_in() {
  auto call = client_.login_jwt(target(), inputs_.mount, inputs_.role, inputs_.jwt);
  const auto until = std::min(deadline_, clock_.now() + kStepDownCall);
  auto login = co_await async::with_deadline(clock_, until, std::move(call));
  if (login.ok()) {
    token_ = std::move(login->token);
  }
  fsm_->login(login.ok() ? Result<Done>(Done{}) : Result<Done>(login.error()));
}

async::Task<void> StepDown::read_leader() {
  auto call = client_.leader(target());
  const auto until = std::min(deadline_, clock_.now() + kStepDownCall);
  const auto leader = co_await async::with_deadline(clock_, until, std::move(call));
  fsm_->leader(leader.ok() ? Result<bool>(leader->is_self) : Result<bool>(leader.error()));
}

async::Task<void> StepDown::send() {
  auto call = servers::send_change(
      client_,
      {inputs_.pod, target(), token_},
      servers::vouch<servers::Ground::Ordered>(servers::Change::StepDown, inputs_.pod));
  const auto until = std::min(deadline_, clock_.now() + kStepDownCall);
  const auto answer = co_await async::with_deadline(clock_, until, std::move(call));
  fsm_->stepped_down(answer);
}

async::Task<void> StepDown::ask_everyone() {
  std::map<std::string, std::optional<bool>> said;
  async::TaskGroup questions(context_);
  for (const auto& [pod, at] : inputs_.servers) {
    questions.spawn("ask " + pod, ask(pod, said[pod]));
  }
  auto answers = questions.join();
  co_await questions.close_after(std::move(answers));
  std::string successor;
  for (const auto& [pod, is_active] : said) {
    if (pod != inputs_.pod && is_active.value_or(false)) {
      successor = pod;
    }
  }
  fsm_->everyone(said[inputs_.pod], successor);
}

async::Task<void> StepDown::ask(std::string pod, std::optional<bool>& is_active) {
  auto call = client_.health(inputs_.servers.at(pod));
  const auto until = std::min(deadline_, clock_.now() + kStepDownLook);
  const auto health = co_await async::with_deadline(clock_, until, std::move(call));
  if (health.ok()) {
    is_active = health->active();
  }
}

}  // namespace baokeeper::job
