// spec.maintenance.enabled marks the running pods, so that people and admission policies see it;
// the StatefulSet is marked by rendering.

#include "../steps.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::workload {

async::Task<Next> step_maintenance(Pass& pass) {
  if (pass.derived().maintenance_in_place) {
    co_return Next::Continue;
  }
  const bool wanted = pass.cluster.maintenance();
  std::vector<std::pair<std::string, std::string>> marked_wrong;  // name, uid
  const std::string set = api::stateful_set_name(pass.cluster);
  for (const auto* cached : pass.services.store.of_cluster(pass.cluster.key, kube::kPods)) {
    const kube::Object pod = kube::Store::parse(*cached);
    const bool marked = kube::annotation_of(pod, api::kMaintenanceAnnotation) == "true";
    const bool serves = servers::ordinal_of(cached->name(), set) ||
                        api::is_read_replica(pass.cluster, cached->name());
    if (serves && !cached->deleting() && marked != wanted) {
      marked_wrong.emplace_back(cached->name(), cached->uid());
    }
  }
  pass.derived().maintenance_in_place = marked_wrong.empty();
  for (auto& [name, uid] : marked_wrong) {
    kube::Object patch;
    kube::Object& metadata = kube::make_at(patch, {"metadata"});
    metadata["uid"] = uid;
    kube::Object& annotations = kube::make_at(metadata, {"annotations"});
    annotations[api::kMaintenanceAnnotation] =
        wanted ? kube::json::value("true") : kube::json::value(nullptr);
    const auto written = co_await pass.patch(pass.ref(kube::kPods, name), std::move(patch));
    if (written) {
      pass.services.store.write_through(kube::kPods, written.value(), 0);
    } else if (!written.is(ErrorKind::NotFound)) {
      pass.failed(written.error(), "Pod " + name + " could not be marked for maintenance");
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
