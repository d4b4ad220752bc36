#include "checks.hpp"

#include "../mesh.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {

phased::Finding check_request(const Record& record, const Observation& seen) {
  constexpr auto kRefused = api::CheckVerdict::Refused;
  const api::BlueGreenStatus& status = *record.blue_green;
  const std::string& server = status.replacement->server;
  if (status.green.revision.empty()) {
    return {kRefused,
            "The cluster's name has more than 48 characters, which leaves no room for the names of "
            "new servers. Restore a backup into a cluster with a shorter name."};
  }
  if (server.empty()) {
    return {};
  }
  const Mesh mesh(status, seen);
  if (!mesh.single()) {
    return {kRefused,
            fmt::format("spec.storage.replace.server is {}, but the servers are {} to {}.",
                        server,
                        mesh.name({Side::Blue, 0}),
                        mesh.name({Side::Blue, status.blue.replicas - 1}))};
  }
  if (!seen.wish.volumes.may_delete_claim) {
    return {kRefused,
            fmt::format("The new PVC needs the name data-{}, but spec.deletionPolicy is Retain. "
                        "Set spec.storage.replace.deletePVC to true, or replace all volumes.",
                        server)};
  }
  return {};
}

phased::Finding check_enough_follow(const Record& record, const Observation& seen) {
  constexpr auto kRefused = api::CheckVerdict::Refused;
  const api::BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  if (!seen.blue.stateful_set || seen.blue.stateful_set->replicas != status.blue.replicas) {
    return {kRefused, "The number of servers is changing."};
  }
  if (seen.seal_failure) {
    return {kRefused, "The seal does not answer, so new servers could not unseal."};
  }
  if (!mesh.leader() && seen.login && !seen.login->ok) {
    return {kRefused,
            as_sentence("The operator cannot log in: " + seen.login->error) +
                " Run kubectl baokeeper create-login with an administrator's token in BAO_TOKEN."};
  }
  if (!mesh.leader()) {
    return {kRefused, mesh.leader_trouble().message};
  }
  if (const auto trouble = mesh.blue_trouble()) {
    const bool is_other = mesh.single() && trouble->ordinal >= 0;
    return {kRefused,
            as_sentence(trouble->message) +
                (is_other ? " Bring that server back or replace it first, or replace all." : "")};
  }
  std::string votes = mesh.vote_trouble(Side::Blue);
  return votes.empty() ? phased::Finding{} : phased::Finding{kRefused, std::move(votes)};
}

}  // namespace baokeeper::operations::blue_green
