// What is left of one colour goes: its StatefulSet, then its volumes. Nothing is deleted before the
// leader's own configuration, read now, names none of its servers, and nothing that is not provably
// this cluster's.
#include "../removal.hpp"
#include "perform_parts.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <set>

namespace baokeeper::operations::blue_green {
namespace {

async::Task<servers::Quorum> read_quorum(const Services& services,
                                         api::Cluster cluster,
                                         Record record,
                                         Endpoints servers,
                                         Memory& memory) {
  auto about = std::make_shared<const api::Cluster>(std::move(cluster));
  const auto answers = co_await ask_membership(
      services, std::move(about), std::move(record), std::move(servers), memory);
  co_return servers::quorum_of({}, answers.raft);
}

}  // namespace

async::Task<Outcome> delete_workload(const Services& services,
                                     api::Cluster cluster,
                                     Record record,
                                     Step step,
                                     Endpoints servers,
                                     Memory& memory) {
  const auto& status = *record.blue_green;
  const api::Colour colour = step.side == Side::Blue ? status.blue : status.green;
  auto quorum = co_await read_quorum(services, cluster, record, std::move(servers), memory);
  co_return co_await remove_workload(services, cluster, colour.revision, std::move(quorum));
}

async::Task<Outcome> delete_volumes(const Services& services,
                                    api::Cluster cluster,
                                    Record record,
                                    Step step,
                                    Endpoints servers,
                                    Memory& memory) {
  if (step.revision == api::serving_revision(cluster)) {
    co_return refused("These servers serve.");
  }
  auto quorum = co_await read_quorum(services, cluster, record, std::move(servers), memory);
  co_return co_await remove_volumes(services, cluster, step.revision, step.replicas, quorum);
}

}  // namespace baokeeper::operations::blue_green
