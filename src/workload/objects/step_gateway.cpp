// The objects of spec.gateway.
#include "../steps.hpp"
#include "../ways.hpp"
#include "optional_objects.hpp"
#include "route_status.hpp"
#include "write_object.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/resources/gateway.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Nobody watches routes, so a new one is read again until its controller has had time to answer.
constexpr std::chrono::seconds kTimeForRouteStatus{30};
constexpr std::chrono::seconds kAnswerPause{10};

bool check_route_status(Pass& pass, const kube::Object& live) {
  const auto gateway = text_at(pass.cluster.spec, schema::kSpec.gateway.gatewayRef.name);
  if (std::string refusal = gateway_refusal(live, gateway); !refusal.empty()) {
    pass.problem(stalling(
        "GatewayRefused",
        std::move(refusal),
        {way::repair(), way::edit("spec.gateway", "If it names the wrong Gateway or listener")}));
    return false;
  }
  const auto created = parse_rfc3339(kube::text_at(live, {"metadata", "creationTimestamp"}));
  const bool is_new =
      created && std::chrono::abs(pass.services.clock.wall_now() - *created) < kTimeForRouteStatus;
  if (is_new) {
    pass.requeue_after(kAnswerPause);
  }
  return !is_new;
}

}  // namespace

async::Task<Next> step_gateway(Pass& pass) {
  std::vector<resources::Desired> wanted = resources::routes(pass.cluster);
  const kube::Ref map = pass.ref(kube::kConfigMaps, api::tls_ca_name(pass.cluster));
  const auto* made = pass.services.store.find(map.resource, map.key);
  if (wanted.empty() && made == nullptr) {
    co_return Next::Continue;
  }
  const bool ends = wanted.empty();
  std::string made_uid(made != nullptr ? made->uid() : std::string_view());
  const auto known = pass.memory.tls.certificates.ca_pem;
  if (!ends && (known || !pass.cluster.tls_enabled())) {
    resources::Desired authority =
        resources::gateway_authority_map(pass.cluster, known ? *known : std::string());
    const NeededWrite needed = needed_write(pass, authority);
    if (needed != NeededWrite::None) {
      co_await write_object(pass, std::move(authority), needed);
    }
  }
  OptionalObjects routes{
      resources::route_kinds(), std::move(wanted), "GatewayRefused", check_route_status};
  const std::string missing =
      co_await place_optional(pass, std::move(routes), pass.memory.objects.routes);
  if (!missing.empty()) {
    pass.problem(stalling(
        "GatewayAPIMissing",
        fmt::format("spec.gateway is enabled, but Kubernetes does not know {}. Install the CRDs of "
                    "the Gateway API.",
                    missing),
        {way::repair(), way::set("spec.gateway.enabled", false, "Or, to do without a Gateway")}));
  } else if (ends && !pass.error) {
    co_await remove_object(pass, map, std::move(made_uid));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
