// What an imported manifest leaves to the old Services and routes. A host name, node port or load
// balancer address can lead to only one place. Pure.
#include "addresses.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

/// Whether this annotation of a Service claims a DNS name or a fixed address.
bool claims_address(std::string_view annotation) {
  const std::string key = lower(annotation);
  return std::ranges::any_of(
      chart::split_at(
          "hostname ip ips ipv4 ipv6 ipv4-addresses eip-allocations pip-name load-balancer-name",
          ' '),
      [&key](const std::string& end) {
        return key.ends_with("/" + end) || key.ends_with("-" + end) ||
               key.ends_with("balancer" + end);
      });
}

}  // namespace

void hold_back_entrances(Move& move) {
  const bool stays = move.namespace_ == move.old.namespace_;
  Object& fields = kube::make_at(move.manifest, {"spec"});
  const auto hold =
      [&](Object& from, std::string_view key, std::initializer_list<std::string_view> into) {
        if (const auto* value = from.if_contains(key); value != nullptr && !stays) {
          kube::make_at(move.progress, into)[key] = *value;
        }
        from.stable_erase(key);
      };
  hold(fields, "ingress", {"entrances"});
  hold(fields, "gateway", {"entrances"});
  if (kube::object_at(fields, {"service"}).empty()) {
    return;
  }
  Object& service = kube::make_at(fields, {"service"});
  hold(service, "nodePort", {"entrances", "service"});
  hold(service, "loadBalancerIP", {"entrances", "service"});
  for (const auto& note : Object(kube::object_at(service, {"annotations"}))) {
    if (claims_address(note.key())) {
      hold(kube::make_at(service, {"annotations"}),
           note.key(),
           {"entrances", "service", "annotations"});
    }
  }
  if (!stays) {
    service["target"] = "Active";  // the old names lead here, and a standby's reads may be stale
    return;
  }
  // The old Service keeps its load balancer, and a second one would cost money.
  service["type"] = "ClusterIP";
  for (const auto* field :
       {"annotations", "loadBalancerClass", "loadBalancerSourceRanges", "externalTrafficPolicy"}) {
    service.stable_erase(field);
  }
}

}  // namespace baokeeper::plugin::moving
