#include "read_replica_objects.hpp"

#include "../objects/decide_traffic.hpp"
#include "../objects/live_set.hpp"
#include "../objects/write_object.hpp"
#include "../secrets.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/resources/read_replicas.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

async::Task<void> patch_read_set(Pass& pass, StatefulSetView set, kube::Object patch) {
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = set.uid;
  const kube::Ref ref = pass.ref(kube::kStatefulSets, api::read_set_name(pass.cluster));
  const auto written = co_await pass.patch(ref, std::move(patch));
  if (written) {
    pass.services.store.write_through(kube::kStatefulSets, written.value(), 0);
  } else {
    pass.failed(written.error(), ref.text() + " could not be changed");
  }
}

async::Task<void> remove_if_ours(Pass& pass, kube::Ref ref) {
  const auto* cached = pass.services.store.find(ref.resource, ref.key);
  if (cached != nullptr && !cached->deleting() && cached->controller_uid() == pass.cluster.uid) {
    std::string uid(cached->uid());
    co_await remove_object(pass, std::move(ref), std::move(uid));
  }
}

/// Read replicas that another operator made run on as they are, until a person changes what spec
/// asks of them. The StatefulSet gets an annotation that says what it asked at first.
async::Task<bool> leave_to_run(Pass& pass, LiveSet live, std::string asked) {
  if (!live.view || !is_new_to_us(live) ||
      live.view->replicas != api::read_replicas(pass.cluster)) {
    co_return false;
  }
  if (const auto noted = kube::annotation_of(live.object, api::kSettingsHashAnnotation);
      !noted.empty()) {
    co_return noted == asked;
  }
  kube::Object patch;
  kube::make_at(patch, {"metadata", "annotations"})[api::kSettingsHashAnnotation] = asked;
  co_await patch_read_set(pass, *live.view, std::move(patch));
  co_return true;
}

}  // namespace

async::Task<ReadTemplate> write_read_replicas(Pass& pass, int replicas) {
  const std::string name = api::read_set_name(pass.cluster);
  const LiveSet& live = live_set(pass, name);
  resources::Inputs inputs = rendering_inputs(pass, api::serving_colour(pass.cluster), live);
  inputs.replicas = replicas;
  std::string settings = resources::read_settings(inputs);
  if (kube::annotation_of(live.object, api::kSettingsHashAnnotation) != settings) {
    note_running_pods(pass.observe(), inputs);
    inputs.pods_forward_reads &= !pass.observe().pods.empty();
    settings = resources::read_settings(inputs);
  }
  std::vector<resources::Desired> desired = resources::render_read_replicas(inputs);
  if (live.view && !is_ours(live.object, pass.cluster)) {
    note_foreign(pass, "StatefulSet", name);
    co_return ReadTemplate{};
  }
  const bool left = co_await leave_to_run(pass, live, settings);
  if (left) {
    co_return ReadTemplate{};
  }
  if (live.view && !live.view->on_delete) {
    // An apply would leave the partition that somebody else has set, and be refused for it.
    kube::Object patch;
    kube::make_at(patch, {"spec"})["updateStrategy"] =
        kube::Object{{"type", "OnDelete"}, {"rollingUpdate", nullptr}};
    co_await patch_read_set(pass, *live.view, std::move(patch));
  }
  bool in_place = live.view && live.view->status_is_current;
  for (auto& object : desired) {
    const NeededWrite needed = needed_write(pass, object, live);
    if (needed != NeededWrite::None && !pass.error) {
      in_place = in_place && object.ref.resource == kube::kPodDisruptionBudgets;
      co_await write_object(pass, std::move(object), needed);
    }
  }
  if (api::read_replicas(pass.cluster) <= 1) {
    co_await remove_if_ours(
        pass, pass.ref(kube::kPodDisruptionBudgets, api::read_budget_name(pass.cluster)));
  }
  co_return ReadTemplate{std::move(settings), in_place};
}

async::Task<void> stop_read_replicas(Pass& pass, StatefulSetView set, int replicas) {
  kube::Object patch;
  kube::make_at(patch, {"spec"})["replicas"] = replicas;
  if (!set.rendered_hash.empty()) {
    // Else the next apply would take this for somebody else's change, and warn of it.
    kube::make_at(patch, {"metadata", "annotations"})[api::kRenderedHashAnnotation] = "scaled";
  }
  co_await patch_read_set(pass, std::move(set), std::move(patch));
}

async::Task<bool> are_claim_names_free(Pass& pass, int running, int replicas) {
  for (int ordinal = running; ordinal < replicas; ++ordinal) {
    const std::string name = fmt::format("data-{}-{}", api::read_set_name(pass.cluster), ordinal);
    const auto claim =
        co_await pass.services.api.get(pass.ref(kube::kPersistentVolumeClaims, name));
    if (claim.is(ErrorKind::NotFound)) {
      continue;
    }
    if (!claim) {
      pass.failed(claim.error(), "PersistentVolumeClaim " + name + " could not be read");
    } else if (is_ours(claim.value(), pass.cluster)) {
      pass.services.store.write_through(kube::kPersistentVolumeClaims, claim.value(), 0);
      pass.poll_after(std::chrono::seconds{1});
    } else {
      note_foreign(pass, "PersistentVolumeClaim", name);
    }
    co_return false;
  }
  co_return true;
}

async::Task<void> write_read_service(Pass& pass, bool by_voters) {
  if (!api::read_service_wanted(pass.cluster)) {
    co_await remove_if_ours(pass, pass.ref(kube::kServices, api::read_service_name(pass.cluster)));
    co_return;
  }
  const Observation& voters = pass.observe();
  const Traffic traffic = decide_traffic(voters);
  if (by_voters && !traffic.known) {
    co_return;
  }
  const LiveSet none;
  resources::Inputs inputs = rendering_inputs(pass, api::serving_colour(pass.cluster), none);
  note_running_pods(voters, inputs);
  inputs.traffic = traffic.label;
  resources::Desired service = resources::read_service(inputs, by_voters);
  if (const NeededWrite needed = needed_write(pass, service); needed != NeededWrite::None) {
    co_await write_object(pass, std::move(service), needed);
  }
}

async::Task<void> remove_read_replicas(Pass& pass) {
  const std::vector<kube::Ref> refs{
      pass.ref(kube::kPodDisruptionBudgets, api::read_budget_name(pass.cluster)),
      pass.ref(kube::kConfigMaps, api::read_config_map_name(pass.cluster)),
      pass.ref(kube::kStatefulSets, api::read_set_name(pass.cluster))};
  for (const kube::Ref& ref : refs) {
    if (!pass.error) {
      co_await remove_if_ours(pass, ref);
    }
  }
}

}  // namespace baokeeper::workload
