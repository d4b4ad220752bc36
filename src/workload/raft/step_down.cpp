#include "step_down.hpp"

#include "baokeeper/telemetry/log.hpp"

namespace baokeeper::workload {
namespace {

/// Raft's favourite sits out ten seconds after it gave leadership up.
constexpr async::Duration kBetweenStepDowns = std::chrono::seconds{12};

}  // namespace

async::Task<HandOver> step_down(Pass& pass, PodView leader, Reason reason) {
  const async::TimePoint now = pass.services.clock.now();
  if (now < pass.memory.next_step_down) {
    pass.wake_after(pass.memory.next_step_down - now);
    co_return HandOver::NotNow;
  }
  pass.look_after(std::chrono::seconds{1});
  auto token = co_await operator_token(pass, pass.endpoint(leader));
  if (!token && !is_transient(token.error().kind)) {
    co_return HandOver::Refused;
  }
  if (!token) {
    co_return HandOver::NotNow;
  }
  const auto done =
      co_await pass.services.bao.step_down(pass.endpoint(leader), std::move(token).value());
  if (done.is(ErrorKind::Cancelled)) {
    co_return HandOver::NotNow;
  }
  pass.memory.next_step_down = pass.services.clock.now() + kBetweenStepDowns;
  telemetry::audit("StepDown",
                   pass.cluster.key.namespace_,
                   pass.cluster.key.name,
                   {{"pod", leader.name}, {"reason", reason}});
  // Without an answer it may have stepped down: who leads is looked up.
  co_return done.is(ErrorKind::Forbidden) ? HandOver::Refused : HandOver::Asked;
}

}  // namespace baokeeper::workload
