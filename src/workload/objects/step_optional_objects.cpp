// Objects for other controllers, whose kinds a Kubernetes cluster may lack: the ServiceMonitor of
// spec.observability.metrics.serviceMonitor, and the CiliumNetworkPolicy of
// spec.network.apiServerEgress.
#include "../steps.hpp"
#include "../ways.hpp"
#include "optional_objects.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/cilium_policy.hpp"
#include "baokeeper/resources/service_monitor.hpp"

namespace baokeeper::workload {

async::Task<Next> step_service_monitor(Pass& pass) {
  Marker service{pass.ref(kube::kServices, api::metrics_service_name(pass.cluster)),
                 resources::metrics_service};
  OptionalObjects monitors{
      resources::monitor_kinds(), resources::monitors(pass.cluster), "ServiceMonitorRefused"};
  const std::string missing = co_await place_marked(
      pass, std::move(service), std::move(monitors), pass.memory.objects.monitors);
  if (!missing.empty()) {
    pass.problem(stalling("ServiceMonitorMissing",
                          "spec asks for a ServiceMonitor, but Kubernetes does not know that kind. "
                          "Install the CRDs of the Prometheus Operator.",
                          {way::repair(),
                           way::set("spec.observability.metrics.serviceMonitor.enabled",
                                    false,
                                    "Or, to do without one")}));
  }
  co_return Next::Continue;
}

async::Task<Next> step_cilium_policy(Pass& pass) {
  Marker mark{pass.ref(kube::kConfigMaps, resources::cilium_policy_name(pass.cluster)),
              resources::cilium_policy_mark};
  OptionalObjects policies{
      resources::cilium_kinds(), resources::cilium_policies(pass.cluster), "CiliumPolicyRefused"};
  const std::string missing = co_await place_marked(
      pass, std::move(mark), std::move(policies), pass.memory.objects.cilium_policies);
  if (!missing.empty()) {
    pass.problem(
        stalling("CiliumMissing",
                 "spec.network.apiServerEgress.mode is Cilium, but Kubernetes does not know the "
                 "kind CiliumNetworkPolicy.",
                 {way::set("spec.network.apiServerEgress",
                           nullptr,
                           "If there is no Cilium, or one without that kind, such as GKE's")}));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
