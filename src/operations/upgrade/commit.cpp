#include "commit.hpp"

namespace baokeeper::operations::upgrade {

async::Task<Outcome> make_commit(const Services& services,
                                 std::shared_ptr<const api::Cluster> cluster,
                                 Observation seen,
                                 Endpoints servers,
                                 Memory& memory) {
  int active = -1;
  for (const auto& [ordinal, server] : seen.servers) {
    active = server.answered && server.active ? ordinal : active;
  }
  const auto leader = servers.find(active);
  if (leader == servers.end()) {
    co_return failed("no server leads");
  }
  const auto index = co_await servers::commit_now(services, cluster, leader->second, memory);
  if (!index) {
    co_return outcome_of(index.error());
  }
  memory.note_commit(seen, *index);
  Outcome outcome;
  outcome.commit_index = *index;
  co_return outcome;
}

}  // namespace baokeeper::operations::upgrade
