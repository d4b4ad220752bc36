#include "kit_facts.hpp"

#include "../bootstrap/former_tokens.hpp"

#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/kit_record.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

namespace baokeeper::workload {
namespace {

using KitState = status::RecoveryKit::State;

constexpr Reason kNoLoginAfterRecovery = "NoLoginAfterRecovery";
constexpr Reason kRootTokenUnusable = "RootTokenUnusable";

/// What may change the verdict between two resyncs.
std::string kit_basis(const Pass& pass) {
  const status::WorkloadStatus& workload = pass.workload;
  return fmt::format("{} {} {} {} {} {} {}",
                     pass.cluster.generation,
                     pass.seal_waits,
                     workload.seal_change || workload.key_rotation,
                     workload.returning.has_value(),
                     workload.seal_key,
                     workload.recovery_login,
                     workload.restore_from.origin);
}

async::Task<status::RecoveryKit> judge_kit(Pass& pass) {
  api::Cluster cluster = pass.cluster;
  for (const auto& member : status::to_json(pass.workload)) {
    cluster.status[member.key()] = member.value();
  }
  std::vector<api::KitSource> sources;
  if (!cluster.annotation(api::kRecoveryKitAnnotation).empty()) {
    sources = api::kit_sources(cluster);
  }
  api::KitContents contents;
  bool read_all = true;
  for (const api::KitSource& source : sources) {
    kube::Ref ref =
        pass.ref(source.is_config_map ? kube::kConfigMaps : kube::kSecrets, source.name);
    auto found = co_await pass.services.api.get(std::move(ref));
    read_all = read_all && (found.ok() || found.is(ErrorKind::NotFound));
    if (found) {
      contents[source.text()] = std::move(found).value();
    }
  }
  if (auto problem = api::kit_problem(cluster, contents)) {
    co_return status::RecoveryKit{KitState::NotReady, problem->reason, std::move(problem->message)};
  }
  co_return status::RecoveryKit{read_all ? KitState::Ready : KitState::Unknown,
                                "RecoveryKitCurrent",
                                "The last recovery kit has what brings the cluster back."};
}

/// Whether restored data would let no person in once this Kubernetes is gone. Nothing: not known.
async::Task<std::optional<bool>> trusts_only_this_kubernetes(Pass& pass) {
  const api::Cluster& cluster = pass.cluster;
  if (!cluster.self_init() || api::management(cluster) == api::Management::On ||
      !object_at(cluster.spec, schema::kSpec.recoveryKeys.initial).empty()) {
    co_return false;
  }
  const auto& mounts = pass.memory.access.mounts;
  if (mounts == nullptr || mounts->login_issuers.empty()) {
    co_return std::nullopt;
  }
  const std::vector<std::string> issuers = mounts->login_issuers;
  if (std::ranges::count(issuers, "") > 0) {
    co_return false;
  }
  const auto here = co_await pass.services.oidc.facts();
  if (!here) {
    co_return std::nullopt;
  }
  co_return std::ranges::count(issuers, here->issuer) == std::ssize(issuers);
}

/// Whether the root token is the only login, and its Secret does not have it: a restore of other
/// data does not bring that along. Nothing: not known. `again`: the Secret may have changed.
async::Task<std::optional<bool>> has_lost_its_only_login(Pass& pass, bool again) {
  const auto& mounts = pass.memory.access.mounts;
  if (pass.cluster.self_init() || api::management(pass.cluster) == api::Management::On ||
      (mounts != nullptr && !mounts->login_issuers.empty())) {
    co_return false;
  }
  if (mounts == nullptr) {
    co_return std::nullopt;
  }
  if (again) {
    pass.memory.bootstrap.data_of_root_token.clear();
  }
  const auto works = co_await has_token_of_data(pass);
  co_return works.transform(std::logical_not());
}

std::string way_to_root_token(const api::Cluster& cluster) {
  return fmt::format(
      "Secret {} has no root token of the present data, and people have no other login. Put one "
      "there. Until then keep your earlier kit, because a new one would let nobody in.",
      api::root_token_name(cluster));
}

}  // namespace

async::Task<void> note_recovery_kit(Pass& pass) {
  ReportMemory& memory = pass.memory.report;
  status::RecoveryKit& kit = pass.facts.recovery_kit;
  // A spec that is refused is not the one that a kit should have.
  if (pass.facts.refused || pass.as_accepted) {
    memory.kit_basis.clear();
    co_return;
  }
  if (!at(pass.cluster.spec, schema::kSpec.backup).is_object()) {
    kit.state = KitState::NotNeeded;
    co_return;
  }
  if (!pass.workload.initialized) {
    co_return;
  }
  pass.workload.backed_up = true;
  std::string basis = kit_basis(pass);
  const bool again = pass.full || basis != memory.kit_basis;
  if (again) {
    status::RecoveryKit judged = co_await judge_kit(pass);
    memory.kit = std::move(judged);
    memory.kit_basis = std::move(basis);
  }
  kit = memory.kit;
  // This comes first, because a new kit would take the place of the only one with that token.
  const auto before = api::read_condition(pass.cluster.status, api::condition::kRecoveryKitReady);
  const auto lost = co_await has_lost_its_only_login(pass, again);
  if (lost.value_or(before && before->reason == kRootTokenUnusable)) {
    kit = {KitState::NotReady, kRootTokenUnusable, way_to_root_token(pass.cluster)};
    co_return;
  }
  if (kit.state == KitState::NotReady && api::needs_earlier_kit(pass.cluster)) {
    kit.message = std::string(api::kKeepEarlierKit) + " " + kit.message;
  }
  if (kit.state != KitState::Ready) {
    co_return;
  }
  const auto locked_out = co_await trusts_only_this_kubernetes(pass);
  if (locked_out.value_or(before && before->reason == kNoLoginAfterRecovery)) {
    kit = {KitState::NotReady,
           kNoLoginAfterRecovery,
           "Every login for people trusts only this Kubernetes cluster, so nobody could read the "
           "backups if it is lost. Add another login, such as a password."};
  } else if (api::follows_peer(pass.cluster)) {
    kit.message += " A standby cannot check its logins, so keep the other site's kit, too.";
  } else if ((!lost || (!locked_out && pass.memory.access.mounts == nullptr)) &&
             (!before || before->message != kit.message)) {
    // No kit becomes ready before its logins were checked.
    kit.state = KitState::Unknown;
    pass.memory.access.mounts_due |= pass.memory.access.mounts == nullptr;
    pass.poll_after(std::chrono::seconds{1});
  }
}

}  // namespace baokeeper::workload
