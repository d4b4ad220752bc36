#include "baokeeper/bao/between_seals.hpp"

#include "baokeeper/async/deadline.hpp"

namespace baokeeper::bao {

async::Task<std::optional<LeaderStatus>> ask_between_seals(async::Clock& clock,
                                                           async::TimePoint deadline,
                                                           Client& client,
                                                           Endpoint at,
                                                           Result<Health> health) {
  if (health || health.error().http_status != 500) {
    co_return std::nullopt;
  }
  auto asking = client.leader(std::move(at));
  const auto leader = co_await async::with_deadline(clock, deadline, std::move(asking));
  co_return leader && leader->applied_index > 0 ? std::optional(*leader) : std::nullopt;
}

}  // namespace baokeeper::bao
