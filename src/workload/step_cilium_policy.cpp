// The CiliumNetworkPolicy of spec.network.apiServerEgress.
#include "optional_objects.hpp"
#include "write_object.hpp"

#include "baokeeper/resources/cilium_policy.hpp"

namespace baokeeper::workload {

async::Task<void> step_cilium_policy(Pass& pass) {
  std::vector<resources::Desired> wanted = resources::cilium_policies(pass.cluster);
  const kube::Ref mark = pass.ref(kube::kConfigMaps, resources::cilium_policy_name(pass.cluster));
  const auto* made = pass.services.store.find(mark.resource, mark.key);
  const bool ours = made != nullptr && made->controller_uid() == pass.cluster.uid;
  const bool ends = wanted.empty();
  if (ends && !ours) {
    co_return;
  }
  std::string made_uid(ours ? made->uid() : std::string_view());
  if (!ends) {
    resources::Desired desired = resources::cilium_policy_mark(pass.cluster);
    if (const NeededWrite needed = needed_write(pass, desired); needed != NeededWrite::None) {
      co_await write_object(pass, std::move(desired), needed);
    }
  }
  const std::string missing =
      co_await place_optional(pass,
                              {resources::cilium_kinds(), std::move(wanted), "CiliumPolicyRefused"},
                              pass.memory.cilium_policies);
  if (!missing.empty()) {
    pass.problem("CiliumMissing",
                 "spec.network.apiServerEgress.mode is Cilium, and the API server does not know "
                 "the kind CiliumNetworkPolicy. Remove the block if this cluster has no Cilium, or "
                 "one without that kind, such as GKE's. The operator looks again every minute.",
                 true);
  } else if (ends && !pass.error) {
    co_await remove_object(pass, mark, std::move(made_uid));
  }
}

}  // namespace baokeeper::workload
