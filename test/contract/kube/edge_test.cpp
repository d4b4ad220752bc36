// What lets clients in from outside: a kind that every server has, and some that it may lack.
#include "contract/kube/contract.hpp"

#include "baokeeper/resources/cilium_policy.hpp"
#include "baokeeper/resources/gateway.hpp"
#include "baokeeper/resources/service_monitor.hpp"

namespace baokeeper::contract {

CONTRACT(AnIngressAndItsServiceGoUnderTheirUids) {
  const json::object service{{"name", "c-public"}, {"port", json::object{{"number", 8200}}}};
  const json::object path{
      {"path", "/"}, {"pathType", "Prefix"}, {"backend", json::object{{"service", service}}}};
  const json::object rule{{"host", "vault.example.org"},
                          {"http", json::object{{"paths", json::array{path}}}}};
  const Object body{{"spec", json::object{{"rules", json::array{rule}}}}};
  const Ref ingress{kube::kIngresses, {world.ns, "c"}};
  const auto made = co_await must_apply(world, ingress, body, "one");
  const auto again = co_await must_apply(world, ingress, body, "one");
  EXPECT_EQ(kube::resource_version_of(made), kube::resource_version_of(again));
  EXPECT_TRUE(kube::contains(again, body));

  const json::object port{{"port", 8200}, {"protocol", "TCP"}};
  const Ref clients{kube::kServices, {world.ns, "c-public"}};
  const auto reached = co_await must_apply(
      world, clients, {{"spec", json::object{{"ports", json::array{port}}}}}, "one");
  for (const auto& [ref, uid] :
       {std::pair(ingress, kube::uid_of(made)), std::pair(clients, kube::uid_of(reached))}) {
    kube::DeleteOptions options;
    options.uid = uid;
    const auto gone = co_await world.api.remove(ref, options);
    EXPECT_TRUE(gone.ok()) << ref.text();
  }
}

CONTRACT(AKindWithoutDefinitionIsNotFound) {
  std::vector<resources::OptionalKind> kinds;
  for (const auto& some :
       {resources::route_kinds(), resources::monitor_kinds(), resources::cilium_kinds()}) {
    kinds.insert(kinds.end(), some.begin(), some.end());
  }
  for (const auto& kind : kinds) {
    const kube::Resource resource = kind.versions.back();
    const Ref ref{resource, {world.ns, "c"}};
    const Object body{{"spec", json::object{{"hostnames", json::array{"vault.example.org"}}}}};
    const kube::WriteOptions options{.field_manager = "one", .force = true};
    const auto unknown = co_await world.api.get(ref);
    EXPECT_TRUE(unknown.is(ErrorKind::NotFound)) << resource.kind;
    const auto refused = co_await world.api.apply(ref, body, options);
    EXPECT_TRUE(refused.is(ErrorKind::NotFound)) << resource.kind;

    const std::string name = std::string(resource.plural) + "." + std::string(resource.group);
    const json::object anything{{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}};
    const json::object whole{{"type", "object"}, {"properties", json::object{{"spec", anything}}}};
    const json::object version{{"name", resource.version},
                               {"served", true},
                               {"storage", true},
                               {"schema", json::object{{"openAPIV3Schema", whole}}}};
    const json::object names{{"plural", resource.plural},
                             {"singular", std::string(resource.plural)},
                             {"kind", resource.kind},
                             {"listKind", std::string(resource.kind) + "List"}};
    const Ref definition{kube::kCustomResourceDefinitions, {"", name}};
    const json::object approved{{"api-approved.kubernetes.io", "unapproved, for a test"}};
    co_await must_apply(world,
                        definition,
                        {{"metadata", json::object{{"annotations", approved}}},
                         {"spec",
                          json::object{{"group", resource.group},
                                       {"scope", "Namespaced"},
                                       {"names", names},
                                       {"versions", json::array{version}}}}},
                        "one");
    Result<Object> made = make_error(ErrorKind::NotFound, "");
    for (int tries = 0; made.is(ErrorKind::NotFound) && tries < 100; ++tries) {
      co_await world.clock.sleep_for(std::chrono::milliseconds{100});
      made = co_await world.api.apply(ref, body, options);
    }
    CO_ASSERT_OK(made);
    const auto live = co_await must_get(world, ref);
    EXPECT_TRUE(kube::contains(live, body));
    kube::DeleteOptions exact;
    exact.uid = kube::uid_of(live);
    const auto gone = co_await world.api.remove(ref, exact);
    CO_ASSERT_OK(gone);
    const auto undefined = co_await world.api.remove(definition, {});
    CO_ASSERT_OK(undefined);
  }
}

}  // namespace baokeeper::contract
