#include "step_down.hpp"

#include "baokeeper/base/raft_timing.hpp"
#include "baokeeper/telemetry/log.hpp"

namespace baokeeper::workload {

bool is_step_down_due(Pass& pass) {
  const async::Duration wait = pass.memory.raft.next_step_down - pass.services.clock.now();
  if (wait > async::Duration::zero()) {
    pass.requeue_after(wait);
  }
  return wait <= async::Duration::zero();
}

async::Task<Result<Done>> send_step_down(
    Pass& pass, PodView leader, bao::Token token, Reason reason, async::Duration pause) {
  const auto done = co_await pass.services.bao.step_down(pass.endpoint(leader), std::move(token));
  if (!done.is(ErrorKind::Cancelled)) {
    pass.memory.raft.next_step_down = pass.services.clock.now() + pause;
    pass.poll_after(std::chrono::seconds{1});
    telemetry::audit("StepDown",
                     pass.cluster.key.namespace_,
                     pass.cluster.key.name,
                     {{"pod", leader.name}, {"reason", reason}});
  }
  co_return done;
}

async::Task<HandOver> step_down(Pass& pass, PodView leader, Reason reason) {
  if (!is_step_down_due(pass)) {
    co_return HandOver::NotNow;
  }
  pass.poll_after(std::chrono::seconds{1});
  auto token = co_await operator_token(pass, pass.endpoint(leader));
  if (!token && !is_transient(token.error().kind)) {
    co_return HandOver::Refused;
  }
  if (!token) {
    co_return HandOver::NotNow;
  }
  const auto done = co_await send_step_down(
      pass, std::move(leader), std::move(token).value(), std::move(reason), kBetweenStepDowns);
  if (done.is(ErrorKind::Cancelled)) {
    co_return HandOver::NotNow;
  }
  // Without an answer it may have stepped down: who leads is looked up.
  co_return done.is(ErrorKind::Forbidden) ? HandOver::Refused : HandOver::Asked;
}

}  // namespace baokeeper::workload
