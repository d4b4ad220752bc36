// Server-side apply.
#include "contract/kube/contract.hpp"

namespace baokeeper::contract {

namespace {

async::Task<Result<Object>> try_apply(
    World& world, Ref ref, Object body, std::string manager, bool force) {
  kube::WriteOptions options{.field_manager = std::move(manager), .force = force};
  return world.api.apply(std::move(ref), std::move(body), std::move(options));
}

/// Managers whose entry names this member of data, as "manager/operation".
std::set<std::string> owners(const Object& object, std::string_view key) {
  std::set<std::string> found;
  for (const auto& value : kube::array_at(object, {"metadata", "managedFields"})) {
    const auto& entry = value.as_object();
    const auto field = "f:" + std::string(key);
    if (kube::object_at(entry, {"fieldsV1", "f:data"}).contains(field)) {
      found.insert(std::string(kube::text_at(entry, {"manager"})) + "/" +
                   std::string(kube::text_at(entry, {"operation"})));
    }
  }
  return found;
}

using Owners = std::set<std::string>;

Object set_with(json::array containers) {
  auto body = small_stateful_set();
  kube::make_at(body, {"spec", "template", "spec"})["containers"] = std::move(containers);
  return body;
}

json::object container(std::string_view name, std::string_view image) {
  return {{"name", name}, {"image", image}};
}

}  // namespace

CONTRACT(ApplyCreates) {
  const auto made = co_await must_apply(world, config_map(world, "a"), data({{"k", "1"}}), "one");
  EXPECT_EQ(owners(made, "k"), (Owners{"one/Apply"}));
}

CONTRACT(ApplyingTheSameAgainKeepsTheVersion) {
  const auto ref = config_map(world, "a");
  const auto made = co_await must_apply(world, ref, data({{"k", "1"}}), "one");
  const auto again = co_await must_apply(world, ref, data({{"k", "1"}}), "one");
  EXPECT_EQ(kube::resource_version_of(again), kube::resource_version_of(made));
  EXPECT_EQ(again, made);
}

CONTRACT(AFieldThatTheSchemaLacksIsToldFromAServerInTrouble) {
  const Ref ref{kube::kOpenBaoClusters, {world.ns, "a"}};
  co_await must_create(world, ref, small_cluster());
  const Object body{{"status", json::object{{"workload", json::object{{"noSuchField", 1}}}}}};
  kube::WriteOptions options{.field_manager = "one", .subresource = "status", .force = true};
  const auto refused = co_await world.api.apply(ref, body, options);
  CO_ASSERT_TRUE(refused.is(ErrorKind::Misconfigured));
  EXPECT_EQ(refused.error().reason, kube::kFieldNotInSchema) << refused.error().message;
}

CONTRACT(AForeignFieldIsAConflict) {
  const auto ref = config_map(world, "a");
  co_await must_apply(world, ref, data({{"k", "1"}}), "one");
  const auto refused = co_await try_apply(world, ref, data({{"k", "2"}}), "two", false);
  CO_ASSERT_TRUE(refused.is(ErrorKind::Conflict));
  EXPECT_NE(refused.error().message.find("\"one\""), std::string::npos) << refused.error().message;
  EXPECT_NE(refused.error().message.find(".data.k"), std::string::npos) << refused.error().message;
  const auto forced = co_await try_apply(world, ref, data({{"k", "2"}}), "two", true);
  CO_ASSERT_OK(forced);
  EXPECT_EQ(owners(*forced, "k"), (Owners{"two/Apply"}));
}

CONTRACT(EqualFieldsAreShared) {
  const auto ref = config_map(world, "a");
  co_await must_apply(world, ref, data({{"k", "1"}}), "one");
  const auto shared = co_await must_apply(world, ref, data({{"k", "1"}}), "two");
  EXPECT_EQ(owners(shared, "k"), (Owners{"one/Apply", "two/Apply"}));
  const auto left = co_await must_apply(world, ref, data({{"l", "1"}}), "one");
  EXPECT_EQ(kube::text_at(left, {"data", "k"}), "1");
  const auto gone = co_await must_apply(world, ref, {}, "two");
  EXPECT_EQ(kube::object_at(gone, {"data"}), (json::object{{"l", "1"}}));
}

CONTRACT(APatchRemovesAStatusThatSeveralOwn) {
  const Ref ref{kube::kOpenBaoClusters, {world.ns, "a"}};
  co_await must_create(world, ref, small_cluster());
  const Object lock{{"operation", "Upgrade"}, {"holder", "openbaocluster/upgrade"}};
  const Object held{{"status", json::object{{"operationLock", lock}}}};
  kube::WriteOptions options{.field_manager = "one", .subresource = "status", .force = true};
  const auto first = co_await world.api.apply(ref, held, options);
  CO_ASSERT_OK(first);
  options.field_manager = "two";
  const auto shared = co_await world.api.apply(ref, held, options);
  CO_ASSERT_OK(shared);
  const Object none{{"status", json::object{{"phase", "Running"}}}};
  const auto kept = co_await world.api.apply(ref, none, options);
  CO_ASSERT_OK(kept);
  EXPECT_FALSE(kube::object_at(*kept, {"status", "operationLock"}).empty());
  Object gone{{"status", json::object{{"operationLock", nullptr}}}};
  kube::make_at(gone, {"metadata"})["resourceVersion"] = kube::resource_version_of(*first);
  options.force = false;
  const auto late = co_await world.api.merge_patch(ref, gone, options);
  EXPECT_TRUE(late.is(ErrorKind::Conflict));
  kube::make_at(gone, {"metadata"})["resourceVersion"] = kube::resource_version_of(*kept);
  const auto removed = co_await world.api.merge_patch(ref, gone, options);
  CO_ASSERT_OK(removed);
  EXPECT_TRUE(kube::object_at(*removed, {"status", "operationLock"}).empty());
  EXPECT_EQ(kube::text_at(*removed, {"status", "phase"}), "Running");
}

CONTRACT(APersonsPatchTakesOwnership) {
  const auto ref = config_map(world, "a");
  co_await must_apply(world, ref, data({{"k", "1"}, {"l", "1"}}), "one");
  const auto patched = co_await must_patch(world, ref, data({{"k", "2"}, {"m", "1"}}));
  EXPECT_EQ(owners(patched, "k"), (Owners{"person/Update"}));
  EXPECT_EQ(owners(patched, "l"), (Owners{"one/Apply"}));
  const auto refused = co_await try_apply(world, ref, data({{"k", "1"}, {"l", "1"}}), "one", false);
  EXPECT_TRUE(refused.is(ErrorKind::Conflict));
  const auto forced = co_await try_apply(world, ref, data({{"k", "1"}, {"l", "1"}}), "one", true);
  CO_ASSERT_OK(forced);
  EXPECT_EQ(kube::object_at(*forced, {"data"}), (json::object{{"k", "1"}, {"l", "1"}, {"m", "1"}}));
}

CONTRACT(AMapThatWasAppliedEmptyKeepsItsFirstMember) {
  const auto ref = config_map(world, "a");
  co_await must_apply(world, ref, data({}), "one");
  const auto applied = co_await must_apply(world, ref, data({{"k", "1"}}), "one");
  EXPECT_EQ(kube::object_at(applied, {"data"}), (json::object{{"k", "1"}}));
}

CONTRACT(APatchMayGiveFieldsToAnotherManager) {
  const auto ref = config_map(world, "a");
  const auto made = co_await must_apply(world, ref, data({{"k", "1"}, {"l", "1"}}), "one");
  json::array entries = kube::array_at(made, {"metadata", "managedFields"});
  entries.at(0).as_object()["manager"] = "two";
  Object patch;
  kube::make_at(patch, {"metadata"})["managedFields"] = std::move(entries);
  const auto patched = co_await must_patch(world, ref, std::move(patch));
  EXPECT_EQ(owners(patched, "l"), (Owners{"two/Apply"}));
  const auto applied = co_await must_apply(world, ref, data({{"k", "2"}}), "two");
  EXPECT_EQ(kube::object_at(applied, {"data"}), (json::object{{"k", "2"}}));
}

CONTRACT(ApplyHoldsToItsPreconditions) {
  const auto ref = config_map(world, "a");
  auto with_uid = data({{"k", "1"}});
  kube::make_at(with_uid, {"metadata"})["uid"] = "00000000-0000-0000-0000-000000000000";
  const auto absent = co_await try_apply(world, ref, with_uid, "one", false);
  EXPECT_TRUE(absent.is(ErrorKind::Conflict));
  // A resourceVersion alone does not keep an absent object from being created.
  auto with_version = data({{"k", "1"}});
  kube::make_at(with_version, {"metadata"})["resourceVersion"] = "1";
  const auto made = co_await try_apply(world, config_map(world, "b"), with_version, "one", false);
  EXPECT_TRUE(made.ok());
  co_await must_apply(world, ref, data({{"k", "1"}}), "one");
  auto versioned = data({{"k", "2"}});
  kube::make_at(versioned, {"metadata"})["resourceVersion"] = "1";
  const auto late = co_await try_apply(world, ref, versioned, "one", false);
  EXPECT_TRUE(late.is(ErrorKind::Conflict));
  auto stranger = data({{"k", "2"}});
  kube::make_at(stranger, {"metadata"})["uid"] = "00000000-0000-0000-0000-000000000000";
  const auto other = co_await try_apply(world, ref, stranger, "one", false);
  EXPECT_TRUE(other.is(ErrorKind::Conflict));
}

CONTRACT(ContainersMergeByName) {
  const Ref ref{kube::kStatefulSets, {world.ns, "a"}};
  co_await must_apply(world, ref, set_with({container("a", "i:1"), container("b", "i:1")}), "one");
  const auto added = co_await must_apply(world, ref, set_with({container("c", "i:1")}), "two");
  const auto& three = kube::array_at(added, {"spec", "template", "spec", "containers"});
  CO_ASSERT_EQ(three.size(), 3U);
  EXPECT_EQ(three[2].at("name"), "c");
  const auto refused =
      co_await try_apply(world, ref, set_with({container("b", "i:2")}), "two", false);
  EXPECT_TRUE(refused.is(ErrorKind::Conflict));
  const auto fewer = co_await must_apply(world, ref, set_with({container("b", "i:3")}), "one");
  const auto& two = kube::array_at(fewer, {"spec", "template", "spec", "containers"});
  CO_ASSERT_EQ(two.size(), 2U);
  EXPECT_EQ(two[0].at("image"), "i:3");
}

CONTRACT(DefaultsBelongToNobody) {
  const Ref ref{kube::kStatefulSets, {world.ns, "a"}};
  co_await must_apply(world, ref, small_stateful_set(), "one");
  auto body = small_stateful_set();
  kube::make_at(body, {"spec"})["replicas"] = 3;
  const auto taken = co_await must_apply(world, ref, body, "two");
  EXPECT_EQ(kube::number_at(taken, {"spec", "replicas"}), 3);
  const auto kept = co_await must_apply(world, ref, small_stateful_set(), "one");
  EXPECT_EQ(kube::number_at(kept, {"spec", "replicas"}), 3);
}

CONTRACT(LabelsAndOwnersMerge) {
  const auto ref = config_map(world, "a");
  const auto owner = co_await must_create(world, config_map(world, "owner"), {});
  const auto reference = [&owner](std::string_view name) {
    return json::object{
        {"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"name", name}, {"uid", kube::uid_of(owner)}};
  };
  Object first{{"metadata",
                json::object{{"labels", json::object{{"a", "1"}}},
                             {"ownerReferences", json::array{reference("owner")}}}}};
  Object second{{"metadata", json::object{{"labels", json::object{{"b", "1"}}}}}};
  co_await must_apply(world, ref, first, "one");
  const auto both = co_await must_apply(world, ref, second, "two");
  EXPECT_EQ(kube::object_at(both, {"metadata", "labels"}), (json::object{{"a", "1"}, {"b", "1"}}));
  EXPECT_EQ(kube::array_at(both, {"metadata", "ownerReferences"}).size(), 1U);
  const auto left = co_await must_apply(world, ref, {}, "one");
  EXPECT_EQ(kube::object_at(left, {"metadata", "labels"}), (json::object{{"b", "1"}}));
  EXPECT_TRUE(kube::array_at(left, {"metadata", "ownerReferences"}).empty());
}

CONTRACT(ConditionsOfTwoManagersLiveSideBySide) {
  const Ref ref{kube::kOpenBaoClusters, {world.ns, "a"}};
  co_await must_create(world, ref, small_cluster());
  for (const auto& [manager, type] : {std::pair("workload", "Available"),
                                      std::pair("operations", "Upgrading"),
                                      std::pair("operations", "BackingUp")}) {
    const json::array conditions{json::object{{"type", type},
                                              {"status", "True"},
                                              {"reason", "Because"},
                                              {"message", ""},
                                              {"lastTransitionTime", "2026-11-23T04:00:00Z"}}};
    kube::WriteOptions options{.field_manager = manager, .subresource = "status"};
    Object body{{"status", json::object{{"conditions", conditions}}}};
    const auto applied = co_await world.api.apply(ref, body, options);
    CO_ASSERT_OK(applied);
  }
  const auto read = co_await must_get(world, ref);
  const auto& conditions = kube::array_at(read, {"status", "conditions"});
  CO_ASSERT_EQ(conditions.size(), 2U);
  EXPECT_EQ(conditions[0].at("type"), "Available");
  EXPECT_EQ(conditions[1].at("type"), "BackingUp");
}

CONTRACT(ApplyNeedsAManager) {
  const auto refused = co_await try_apply(world, config_map(world, "a"), {}, "", false);
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
}

}  // namespace baokeeper::contract
