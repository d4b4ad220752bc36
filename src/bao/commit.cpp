#include "baokeeper/bao/commit.hpp"

namespace baokeeper::bao {

async::Task<Result<Done>> commit_nothing(Client& client, Endpoint leader, Token token) {
  const auto settings = co_await client.autopilot_configuration(leader, token);
  CO_RETURN_IF_ERROR(settings);
  AutopilotConfiguration same;
  same.max_trailing_logs = settings->max_trailing_logs;
  co_return co_await client.configure_autopilot(std::move(leader), std::move(token), same);
}

}  // namespace baokeeper::bao
