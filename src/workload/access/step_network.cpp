// Reports whom the network policy cuts off: the clients of a load balancer, and the identity
// providers and databases of mounts; and Kubernetes logins that the servers may not review.
//
// Mounts are read at a resync if anything was written since, and when spec.network changes. The
// first pass of a process reads none, so that a start of the operator logs in nowhere. The same
// login serves to check whom the operator's own mounts trust.
#include "../health/active_server.hpp"
#include "../login/check_logins.hpp"
#include "../login/shared_login.hpp"
#include "../objects/live_set.hpp"
#include "../return/prove_isolation.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/resources/isolation.hpp"
#include "baokeeper/resources/reachability.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::workload {
namespace {

constexpr std::chrono::seconds kMountsTimeout{20};

std::uint64_t hash_network_settings(const api::Cluster& cluster) {
  const bool reviews = flag_at(cluster.spec, schema::kSpec.serviceAccount.tokenReview);
  return fnv1a(kube::canonical_text(at(cluster.spec, schema::kSpec.network)), reviews ? 1 : 2);
}

void report_unread(Pass& pass, const servers::MountNeeds& needs) {
  const auto& before = pass.memory.access.mounts;
  if (!needs.unread.empty() && (before == nullptr || before->unread != needs.unread)) {
    pass.event(
        false,
        "MountsNotChecked",
        "Reconcile",
        fmt::format("The operator may not read {}, so check yourself that spec.network.egressRules "
                    "lets the servers reach what these mounts connect to.",
                    some_of(std::vector<std::string>(needs.unread.begin(), needs.unread.end()))));
  }
}

/// False: it is to be tried again soon. Without a login there is nothing to know.
async::Task<bool> read_mounts(Pass& pass, bao::Endpoint at) {
  AccessMemory& memory = pass.memory.access;
  auto leader = co_await pass.services.bao.leader(at);
  if (!leader) {
    co_return false;
  }
  skip_keyring_write(pass, leader->applied_index);
  if (memory.mounts != nullptr && leader->applied_index == memory.mounts_index &&
      !is_login_check_due(pass)) {
    co_return true;
  }
  const auto login = co_await shared_login(pass, at, leader->applied_index);
  Result<servers::MountNeeds> needs = servers::MountNeeds();
  if (login) {
    async::Clock& clock = pass.services.clock;
    auto asking = servers::ask_mount_needs(pass.services.bao, at, login->token);
    needs = co_await async::with_deadline<servers::MountNeeds>(
        clock, clock.now() + kMountsTimeout, std::move(asking));
  }
  const bool checked = co_await check_logins(pass, at, login);
  if (!checked || (!login && is_transient(login.error().kind)) ||
      (!needs && is_transient(needs.error().kind))) {
    co_return false;
  }
  auto found = std::make_unique<servers::MountNeeds>(needs ? *needs : servers::MountNeeds());
  report_unread(pass, *found);
  memory.mounts = std::move(found);
  memory.mounts_index = leader->applied_index;
  co_return true;
}

async::Task<void> refresh_mounts(Pass& pass) {
  AccessMemory& memory = pass.memory.access;
  const auto active = active_pod(pass.observe());
  if (!active) {
    co_return;
  }
  const bool read = co_await read_mounts(pass, pass.endpoint(*active));
  memory.mounts_due = false;  // the next resync tries again
  if (read) {
    memory.review_denied = false;
  }
  if (read && !memory.mounts->review_with_pod.empty()) {
    const auto allowed = co_await servers::may_review_tokens(pass.services.api, pass.cluster);
    memory.review_denied = allowed && !*allowed;
  }
}

void report_mounts(Pass& pass, const servers::MountNeeds& needs, bool asks_for_review) {
  if (pass.memory.access.review_denied && !asks_for_review) {
    pass.problem(
        degrading("TokenReviewNotAllowed",
                  fmt::format("Logins at {} fail, because the servers may not review tokens.",
                              some_of(std::vector<std::string>(needs.review_with_pod.begin(),
                                                               needs.review_with_pod.end()))),
                  {way::set("spec.serviceAccount.tokenReview", true)}));
  }
  if (needs.destinations.empty()) {
    return;
  }
  resources::ApiServer api_server = pass.services.settings.api_server;
  api_server.endpoints = pass.services.api_endpoints.current();
  if (std::string why =
          resources::why_mounts_are_cut_off(pass.cluster, needs.destinations, &api_server);
      !why.empty()) {
    pass.problem(
        degrading("MountUnreachable", std::move(why), {way::edit("spec.network.egressRules")}));
  }
}

}  // namespace

async::Task<Next> step_clients_admitted(Pass& pass) {
  if (std::string why = resources::why_clients_are_shut_out(pass.cluster); !why.empty()) {
    pass.problem(degrading("ClientsNotAdmitted", std::move(why), {way::edit("spec.network")}));
  }
  co_return Next::Continue;
}

async::Task<Next> step_copy_isolated(Pass& pass) {
  if (api::is_kept_copy(pass.cluster)) {
    co_await remove_proof(pass);  // an operator that has lost its lease may have made some late
  }
  const api::Cluster& cluster = pass.cluster;
  const auto original = cluster.annotation(api::kCopyOfAnnotation);
  const auto end_isolation = [] {
    return way::annotate(api::kCopyOfAnnotation, "", "Only if the original is off for good");
  };
  if (resources::lacks_kms_networks(cluster)) {
    pass.problem(
        degrading("CopyIsolated",
                  fmt::format("The cluster is an isolated copy of {}, so its servers cannot reach "
                              "their seal. Name the seal's networks in annotation {}.",
                              original,
                              api::kKmsNetworksAnnotation),
                  {way::repair({}, "Its value is a list of CIDRs with commas between them"),
                   end_isolation()}));
  } else if (api::is_kept_copy(cluster) && api::asks_for_egress(cluster) &&
             cluster.annotation(api::kCopyIntendedAnnotation) != "true") {
    pass.problem(degrading(
        "CopyIsolated",
        fmt::format("The cluster is a copy of {}, so its servers reach only their seal, whatever "
                    "spec.network allows.",
                    original),
        {way::annotate(api::kCopyIntendedAnnotation, "true", "To keep it so"), end_isolation()}));
  }
  co_return Next::Continue;
}

async::Task<Next> step_mounts(Pass& pass) {
  AccessMemory& memory = pass.memory.access;
  const bool first = memory.network_settings == 0;
  bool edited = false;
  if (first || pass.memory.seen_generation != pass.cluster.generation) {
    const std::uint64_t settings = hash_network_settings(pass.cluster);
    edited = std::exchange(memory.network_settings, settings) != settings && !first;
  }
  if (!pass.workload.initialized || api::is_disposable_copy(pass.cluster)) {
    co_return Next::Continue;
  }
  const bool asks_for_review = flag_at(pass.cluster.spec, schema::kSpec.serviceAccount.tokenReview);
  const bool reported = pass.problems.is_reported("MountUnreachable") ||
                        (!asks_for_review && pass.problems.is_reported("TokenReviewNotAllowed"));
  memory.mounts_due =
      memory.mounts_due || edited || is_login_check_due(pass) ||
      (first ? reported || pass.problems.is_reported("LoginTrustsStranger") : pass.full);
  // Operations count on the operator's own commits.
  if (memory.mounts_due && !api::is_locked(pass.cluster)) {
    co_await refresh_mounts(pass);
  }
  report_strangers(pass);
  if (memory.mounts != nullptr) {
    report_mounts(pass, *memory.mounts, asks_for_review);
  } else if (reported) {
    pass.problems.unchanged("MountUnreachable");
    if (!asks_for_review) {
      pass.problems.unchanged("TokenReviewNotAllowed");
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
