#include "seal_health.hpp"

#include "../health/active_server.hpp"
#include "../health/decide_trouble.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/server_report.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/servers/seal_failure.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr Reason kSealNotAnswering = "SealNotAnswering";
constexpr std::chrono::seconds kBetweenSealTests{75};
constexpr std::chrono::seconds kBetweenFailedSealTests{10};

/// A move to another seal tries both on one server, and reports what fails in its own words.
bool depends_on_one_kms(const Pass& pass) {
  return pass.workload.initialized && !api::has_static_seal(pass.cluster) &&
         !pass.workload.seal_change;
}

/// Of the fields of spec by which a person can give the servers another way to their seal.
std::string seal_access_hash(const api::Cluster& cluster) {
  const auto& spec = schema::kSpec;
  const kube::Object fields{
      {"unseal", api::without_credentials(object_at(cluster.spec, spec.unseal))},
      {"serviceAccount", at(cluster.spec, spec.serviceAccount)},
      {"trust", at(cluster.spec, spec.trust)},
      {"env", at(cluster.spec, spec.env)},
      {"volumes", at(cluster.spec, spec.volumes)},
      {"proxy", at(cluster.spec, spec.network.httpsProxy)}};
  return sha256_hex(kube::canonical_text(fields)).substr(0, 16);
}

/// Notes the outcome in memory, unless the test shows nothing about the seal.
async::Task<void> test_leaders_seal(Pass& pass, PodView leader) {
  async::Clock& clock = pass.services.clock;
  const auto error = co_await servers::test_seal(clock, pass.services.bao, pass.endpoint(leader));
  SealMemory& memory = pass.memory.seal;
  if (error && (error->empty() || memory.test_error.value_or("").empty())) {
    memory.test_error = error;  // the words of a KMS may differ with every try
  }
  const bool works = memory.test_error == "";
  memory.next_test = clock.now() + (works ? kBetweenSealTests : kBetweenFailedSealTests);
}

std::string reported_seal_error(const Observation& seen) {
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      if (!pod.seal_error.empty()) {
        return pod.seal_error;
      }
    }
  }
  return {};
}

void report_seal_failure(Pass& pass, const std::string& error) {
  std::string& since = pass.workload.seal_failing_since;
  since = since.empty() ? format_rfc3339(pass.services.clock.wall_now()) : since;
  const auto is_down = [](const auto& entry) {
    return !entry.second.ready && cannot_unseal(entry.second);
  };
  if (std::ranges::any_of(pass.observe().pods, is_down)) {
    return;  // that pod's own trouble says more
  }
  // The words of a KMS may differ with every try.
  const api::Problem* before = pass.problems.reported(kSealNotAnswering, since);
  pass.problems.found(
      before != nullptr
          ? *before
          : api::Problem{
                kSealNotAnswering,
                "The servers cannot use their seal, so backups fail and one that restarts would "
                "stay down: " +
                    excerpt(error),
                false,
                since,
                {way::repair({}, "Bring back the service that holds the seal's key"),
                 way::restart(
                     "If the credentials are the cause, once their Secret has working ones")}});
}

}  // namespace

async::Task<Next> step_seal_health(Pass& pass) {
  SealMemory& memory = pass.memory.seal;
  if (!depends_on_one_kms(pass)) {
    pass.workload.seal_failing_since.clear();
    memory.test_error.reset();
    co_return Next::Continue;
  }
  const auto leader = active_pod(pass.observe());
  // A new leader needs a moment for its own test, so its silence does not end a failure.
  const bool was_failing = !pass.workload.seal_failing_since.empty();
  const bool tests = leader && (was_failing || !leader->watches || memory.test_error > "");
  if (tests && pass.services.clock.now() >= memory.next_test) {
    co_await test_leaders_seal(pass, *leader);
  }
  if (tests) {
    pass.requeue_after(memory.next_test - pass.services.clock.now());
  } else if (leader || api::follows_peer(pass.cluster)) {
    memory.test_error.reset();
  }
  const std::string reported = reported_seal_error(pass.observe());
  const std::string tested = memory.test_error.value_or("");
  // A KMS that fails one call is not away.
  const bool lasts = pass.timed_out(
      kSealNotAnswering.text(), tested.empty() ? "" : "fails", kBetweenFailedSealTests * 3 / 2);
  if (!reported.empty()) {
    memory.test_error = memory.test_error == "" ? std::nullopt : memory.test_error;
    report_seal_failure(pass, reported);
  } else if (lasts || (was_failing && !tested.empty())) {
    report_seal_failure(pass, tested);
  } else if (was_failing && !memory.test_error && !api::follows_peer(pass.cluster)) {
    pass.problems.unchanged(kSealNotAnswering);
  } else {
    pass.workload.seal_failing_since.clear();
  }
  co_return Next::Continue;
}

async::Task<bool> restart_waits_for_seal(Pass& pass, PodView pod) {
  const Observation& seen = pass.observe();
  const std::string& before = pass.workload.seal_access;
  const bool gets_other_access = !before.empty() && before != seal_access_hash(pass.cluster);
  if (!pod.may_follow() || gets_other_access || !depends_on_one_kms(pass)) {
    co_return false;
  }
  api::Cluster known = pass.cluster;
  known.status = status::to_json(pass.workload);
  if (const auto failure = servers::seal_failure(known)) {
    co_return !servers::may_restart(*failure, seen, pod);
  }
  const auto leader = active_pod(seen);
  if (!leader) {
    co_return false;
  }
  co_await test_leaders_seal(pass, *leader);
  if (pass.memory.seal.test_error > "") {
    pass.requeue_after(std::chrono::seconds{1});  // step_seal_health goes on from there
    co_return true;
  }
  co_return false;
}

void note_seal_plugin(Pass& pass) {
  if (api::seal_plugin(pass.cluster) == nullptr) {
    pass.workload.seal_plugin.clear();
    return;
  }
  const Observation& seen = pass.observe();
  if (pass.objects.as_spec_says && seen.stateful_set && seen.stateful_set->status_is_current &&
      !rollout_pending(seen)) {
    pass.workload.seal_plugin = api::seal_name(pass.cluster);
  }
}

void note_seal_access(Pass& pass) {
  if (api::has_static_seal(pass.cluster)) {
    pass.workload.seal_access.clear();
    return;
  }
  const Observation& seen = pass.observe();
  if (pass.objects.settings_in_place && seen.stateful_set && seen.stateful_set->status_is_current &&
      !rollout_pending(seen)) {
    pass.workload.seal_access = seal_access_hash(pass.cluster);
  }
}

}  // namespace baokeeper::workload
