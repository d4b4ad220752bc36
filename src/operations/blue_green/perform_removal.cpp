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

/// Done when the leader's configuration names none of the first `replicas` servers of `revision`.
async::Task<Outcome> out_of_raft(const Services& services,
                                 api::Cluster cluster,
                                 Record record,
                                 std::string revision,
                                 int replicas,
                                 Endpoints servers,
                                 Memory& memory) {
  std::set<std::string> names;
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    names.insert(api::pod_name(cluster, revision, ordinal));
  }
  auto about = std::make_shared<const api::Cluster>(std::move(cluster));
  const auto answers = co_await ask_membership(
      services, std::move(about), std::move(record), std::move(servers), memory);
  if (!answers.raft) {
    co_return failed("The Raft configuration could not be read from the leader.");
  }
  for (const auto& peer : answers.raft->peers) {
    if (names.contains(peer.name)) {
      co_return refused(fmt::format("{} is still in the Raft configuration.", peer.name));
    }
  }
  co_return Outcome{};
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
  auto out = co_await out_of_raft(services,
                                  cluster,
                                  std::move(record),
                                  colour.revision,
                                  colour.replicas,
                                  std::move(servers),
                                  memory);
  if (out.kind != Outcome::Kind::Done) {
    co_return out;
  }
  co_return co_await remove_workload(services, std::move(cluster), colour.revision);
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
  auto out = co_await out_of_raft(services,
                                  cluster,
                                  std::move(record),
                                  step.revision,
                                  step.replicas,
                                  std::move(servers),
                                  memory);
  if (out.kind != Outcome::Kind::Done) {
    co_return out;
  }
  co_return co_await remove_volumes(services, std::move(cluster), step.revision, step.replicas);
}

}  // namespace baokeeper::operations::blue_green
