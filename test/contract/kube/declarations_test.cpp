// What the operator asks of the API server for OpenBaoAccesses and OpenBaoConfigurations.
#include "contract/kube/contract.hpp"

#include "baokeeper/resources/management.hpp"

namespace baokeeper::contract {

namespace {

Object parsed(std::string_view text) { return kube::parse_or_null(text).as_object(); }

}  // namespace

CONTRACT(ADeclarationGetsItsStatusOnlyAtTheVersionThatWasRead) {
  const Ref access{kube::kOpenBaoAccesses, {world.ns, "shop"}};
  const Ref configuration{kube::kOpenBaoConfigurations, {world.ns, "c"}};
  co_await must_create(
      world,
      access,
      parsed(R"({"spec": {"cluster": {"name": "c"}, "serviceAccount": "shop", "read": ["db"]}})"));
  co_await must_create(
      world,
      configuration,
      parsed(
          R"({"spec": {"cluster": "c", "writes": [{"path": "a/b", "data": {"n": 1, "list": ["x"]}}]}})"));
  for (const auto& ref : {access, configuration}) {
    const auto page = co_await world.api.list(ref.resource, world.ns, {});
    CO_ASSERT_OK(page);
    CO_ASSERT_EQ(page->items.size(), 1U);
    kube::WatchOptions from{.resource_version = page->resource_version};
    auto opened = co_await world.api.watch(ref.resource, world.ns, from);
    CO_ASSERT_OK(opened);
    Object patch = parsed(R"({"status": {"observedGeneration": 1}})");
    kube::make_at(patch, {"metadata"})["resourceVersion"] =
        kube::resource_version_of(page->items[0]);
    const auto written = co_await must_patch(world, ref, patch, "status");
    EXPECT_EQ(kube::number_at(written, {"metadata", "generation"}), 1);
    const auto event = co_await opened.value()->next();
    CO_ASSERT_OK(event);
    EXPECT_EQ(kube::resource_version_of(event->object), kube::resource_version_of(written));
    const kube::WriteOptions options{.subresource = "status"};
    const auto late = co_await world.api.merge_patch(ref, patch, options);
    EXPECT_TRUE(late.is(ErrorKind::Conflict));
  }
  const auto held = co_await must_patch(
      world,
      configuration,
      parsed(R"({"metadata": {"finalizers": ["openbao.org/configuration-finalizer"]}})"));
  EXPECT_EQ(kube::array_at(held, {"spec", "writes"})[0],
            kube::parse_or_null(R"({"path": "a/b", "data": {"n": 1, "list": ["x"]}})"));
  co_await must_patch(world, configuration, parsed(R"({"metadata": {"finalizers": []}})"));
  const auto policy = co_await world.api.get({kube::kNetworkPolicies, {world.ns, "c-access"}});
  EXPECT_TRUE(policy.is(ErrorKind::NotFound));
}

CONTRACT(ASecretStoreIsNotFoundUntilItsKindIsDefined) {
  const Ref store{resources::kSecretStores, {world.ns, "shop"}};
  const Object body = parsed(
      R"({"apiVersion": "external-secrets.io/v1", "kind": "SecretStore", "metadata": {"name": "shop"}, "spec": {"a": 1}})");
  const auto unknown = co_await world.api.get(store);
  EXPECT_TRUE(unknown.is(ErrorKind::NotFound));
  auto made = co_await world.api.create(store, body, {});
  EXPECT_TRUE(made.is(ErrorKind::NotFound));
  const Ref definition{kube::kCustomResourceDefinitions, {"", "secretstores.external-secrets.io"}};
  const Object defined = parsed(R"(
      {"spec": {"group": "external-secrets.io", "scope": "Namespaced",
                "names": {"plural": "secretstores", "singular": "secretstore", "kind": "SecretStore", "listKind": "SecretStoreList"},
                "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object",
                    "properties": {"spec": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}}}]}})");
  co_await must_apply(world, definition, defined, "one");
  for (int tries = 0; made.is(ErrorKind::NotFound) && tries < 100; ++tries) {
    co_await world.clock.sleep_for(std::chrono::milliseconds{100});
    made = co_await world.api.create(store, body, {});
  }
  CO_ASSERT_OK(made);
  const auto patched = co_await must_patch(world, store, parsed(R"({"spec": {"b": 2}})"));
  EXPECT_TRUE(kube::contains(patched, body));
  const auto gone = co_await world.api.remove(store, {});
  CO_ASSERT_OK(gone);
  const auto undefined = co_await world.api.remove(definition, {});
  CO_ASSERT_OK(undefined);
}

}  // namespace baokeeper::contract
