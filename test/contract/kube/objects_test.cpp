// Creating, reading, changing and deleting objects.
#include "contract/kube/contract.hpp"

namespace baokeeper::contract {

using namespace std::chrono_literals;

CONTRACT(ANewObjectHasAnIdentity) {
  const auto made = co_await must_create(world, config_map(world, "a"), data({{"k", "1"}}));
  EXPECT_EQ(kube::text_at(made, {"kind"}), "ConfigMap");
  EXPECT_EQ(kube::text_at(made, {"apiVersion"}), "v1");
  EXPECT_FALSE(kube::uid_of(made).empty());
  EXPECT_FALSE(kube::resource_version_of(made).empty());
  EXPECT_FALSE(kube::text_at(made, {"metadata", "creationTimestamp"}).empty());
  const auto read = co_await must_get(world, config_map(world, "a"));
  EXPECT_EQ(read, made);
}

CONTRACT(ANameIsTakenOnce) {
  co_await must_create(world, config_map(world, "a"), {});
  const auto again = co_await world.api.create(config_map(world, "a"), {}, {});
  EXPECT_TRUE(again.is(ErrorKind::AlreadyExists));
}

CONTRACT(GenerateNameFindsAName) {
  Object body{{"metadata", json::object{{"generateName", "x-"}}}};
  const auto made = co_await world.api.create(config_map(world, ""), body, {});
  CO_ASSERT_OK(made);
  EXPECT_TRUE(kube::text_at(*made, {"metadata", "name"}).starts_with("x-"));
}

CONTRACT(WhatIsNotThereIsNotFound) {
  const auto read = co_await world.api.get(config_map(world, "a"));
  EXPECT_TRUE(read.is(ErrorKind::NotFound));
  const auto patched = co_await world.api.merge_patch(config_map(world, "a"), {}, {});
  EXPECT_TRUE(patched.is(ErrorKind::NotFound));
  const auto removed = co_await world.api.remove(config_map(world, "a"), {});
  EXPECT_TRUE(removed.is(ErrorKind::NotFound));
  const auto elsewhere =
      co_await world.api.create({kube::kConfigMaps, {"no-such-namespace", "a"}}, {}, {});
  EXPECT_TRUE(elsewhere.is(ErrorKind::NotFound));
  kube::WriteOptions to_status{.field_manager = "m", .subresource = "status"};
  const auto status = co_await world.api.apply(
      {kube::kOpenBaoClusters, {world.ns, "a"}}, {{"status", json::object{}}}, to_status);
  EXPECT_TRUE(status.is(ErrorKind::NotFound));
}

CONTRACT(BadNamesLabelsAndAnnotationsAreInvalid) {
  for (const auto& name : {std::string("Upper"), std::string("a_b"), std::string(254, 'a')}) {
    const auto refused = co_await world.api.create(config_map(world, name), {}, {});
    EXPECT_TRUE(refused.is(ErrorKind::Invalid)) << name;
  }
  const auto longest = co_await world.api.create(config_map(world, std::string(253, 'a')), {}, {});
  EXPECT_TRUE(longest.ok());
  Object labelled{
      {"metadata", json::object{{"labels", json::object{{"l", std::string(64, 'v')}}}}}};
  const auto label = co_await world.api.create(config_map(world, "a"), labelled, {});
  EXPECT_TRUE(label.is(ErrorKind::Invalid));
  Object annotated{
      {"metadata",
       json::object{{"annotations", json::object{{"n", std::string(256 * 1024, 'v')}}}}}};
  const auto annotation = co_await world.api.create(config_map(world, "a"), annotated, {});
  EXPECT_TRUE(annotation.is(ErrorKind::Invalid));
  Object ports{{"spec", json::object{{"ports", json::array{json::object{{"port", 1}}}}}}};
  const auto service =
      co_await world.api.create({kube::kServices, {world.ns, std::string(64, 'a')}}, ports, {});
  EXPECT_TRUE(service.is(ErrorKind::Invalid));
}

CONTRACT(AVersionOnANewObjectIsInvalid) {
  Object body{{"metadata", json::object{{"resourceVersion", "1"}}}};
  const auto refused = co_await world.api.create(config_map(world, "a"), body, {});
  EXPECT_FALSE(refused.ok());
}

CONTRACT(ATerminatingNamespaceTakesNothingNew) {
  const auto doomed = world.ns + "-doomed";
  co_await must_create(world, {kube::kNamespaces, {"", doomed}}, {});
  Object held{{"metadata", json::object{{"finalizers", json::array{"baokeeper.test/hold"}}}}};
  co_await must_create(world, {kube::kConfigMaps, {doomed, "held"}}, held);
  const auto removed = co_await world.api.remove({kube::kNamespaces, {"", doomed}}, {});
  CO_ASSERT_OK(removed);
  const auto refused = co_await world.api.create({kube::kConfigMaps, {doomed, "late"}}, {}, {});
  EXPECT_TRUE(refused.is(ErrorKind::Forbidden));
  Object free{{"metadata", json::object{{"finalizers", nullptr}}}};
  co_await must_patch(world, {kube::kConfigMaps, {doomed, "held"}}, free);
}

CONTRACT(APatchMergesAndRemoves) {
  co_await must_create(world, config_map(world, "a"), data({{"k", "1"}, {"l", "1"}}));
  const auto patched =
      co_await must_patch(world, config_map(world, "a"), data({{"k", "2"}, {"l", nullptr}}));
  EXPECT_EQ(kube::object_at(patched, {"data"}), (json::object{{"k", "2"}}));
}

CONTRACT(APatchThatChangesNothingKeepsTheVersion) {
  const auto made = co_await must_create(world, config_map(world, "a"), data({{"k", "1"}}));
  const auto patched = co_await must_patch(world, config_map(world, "a"), data({{"k", "1"}}));
  EXPECT_EQ(kube::resource_version_of(patched), kube::resource_version_of(made));
}

CONTRACT(APatchHoldsToItsPreconditions) {
  const auto made = co_await must_create(world, config_map(world, "a"), data({{"k", "1"}}));
  Object patch = data({{"k", "2"}});
  auto& metadata = kube::make_at(patch, {"metadata"});
  metadata["resourceVersion"] = kube::resource_version_of(made);
  metadata["uid"] = kube::uid_of(made);
  co_await must_patch(world, config_map(world, "a"), patch);
  kube::make_at(patch, {"data"})["k"] = "3";
  const auto late = co_await world.api.merge_patch(config_map(world, "a"), patch, {});
  EXPECT_TRUE(late.is(ErrorKind::Conflict));
  Object other = data({{"k", "3"}});
  kube::make_at(other, {"metadata"})["uid"] = "00000000-0000-0000-0000-000000000000";
  const auto stranger = co_await world.api.merge_patch(config_map(world, "a"), other, {});
  EXPECT_TRUE(stranger.is(ErrorKind::Conflict));
  const auto read = co_await must_get(world, config_map(world, "a"));
  EXPECT_EQ(kube::text_at(read, {"data", "k"}), "2");
}

CONTRACT(ADryRunLeavesNothingBehind) {
  kube::WriteOptions dry{.field_manager = "m", .dry_run = true};
  const auto tried = co_await world.api.create(config_map(world, "a"), data({{"k", "1"}}), dry);
  EXPECT_TRUE(tried.ok());
  const auto applied = co_await world.api.apply(config_map(world, "a"), data({{"k", "1"}}), dry);
  EXPECT_TRUE(applied.ok());
  const auto read = co_await world.api.get(config_map(world, "a"));
  EXPECT_TRUE(read.is(ErrorKind::NotFound));
}

CONTRACT(DeletionHoldsToItsPreconditions) {
  const auto made = co_await must_create(world, config_map(world, "a"), {});
  kube::DeleteOptions other{.uid = "00000000-0000-0000-0000-000000000000"};
  const auto stranger = co_await world.api.remove(config_map(world, "a"), other);
  EXPECT_TRUE(stranger.is(ErrorKind::Conflict));
  kube::DeleteOptions old{.resource_version = "1"};
  const auto late = co_await world.api.remove(config_map(world, "a"), old);
  EXPECT_TRUE(late.is(ErrorKind::Conflict));
  kube::DeleteOptions exact{.uid = std::string(kube::uid_of(made)),
                            .resource_version = std::string(kube::resource_version_of(made)),
                            .propagation = "Background"};
  const auto removed = co_await world.api.remove(config_map(world, "a"), exact);
  CO_ASSERT_OK(removed);
  const auto read = co_await world.api.get(config_map(world, "a"));
  EXPECT_TRUE(read.is(ErrorKind::NotFound));
}

CONTRACT(FinalizersHoldAnObject) {
  const auto ref = config_map(world, "a");
  Object body{{"metadata", json::object{{"finalizers", json::array{"baokeeper.test/hold"}}}}};
  co_await must_create(world, ref, body);
  const auto removed = co_await world.api.remove(ref, {});
  CO_ASSERT_OK(removed);
  const auto held = co_await must_get(world, ref);
  EXPECT_TRUE(kube::is_deleting(held));
  EXPECT_EQ(kube::resource_version_of(*removed), kube::resource_version_of(held));
  EXPECT_TRUE(kube::is_deleting(*removed)) << "operations take the answer into their store";
  Object more{
      {"metadata",
       json::object{{"finalizers", json::array{"baokeeper.test/hold", "baokeeper.test/more"}}}}};
  const auto refused = co_await world.api.merge_patch(ref, more, {});
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
  Object none{{"metadata", json::object{{"finalizers", json::array{}}}}};
  co_await must_patch(world, ref, none);
  const auto gone = co_await world.api.get(ref);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
}

CONTRACT(ForegroundAndOrphanAreFinalizers) {
  for (const auto& [propagation, finalizer] :
       {std::pair("Foreground", "foregroundDeletion"), std::pair("Orphan", "orphan")}) {
    const Ref ref{kube::kStatefulSets, {world.ns, std::string("a-") + finalizer[0]}};
    co_await must_create(world, ref, small_stateful_set());
    kube::DeleteOptions options{.propagation = propagation};
    const auto removed = co_await world.api.remove(ref, options);
    CO_ASSERT_OK(removed);
    const auto held = co_await must_get(world, ref);
    const auto& finalizers = kube::array_at(held, {"metadata", "finalizers"});
    CO_ASSERT_EQ(finalizers.size(), 1U);
    EXPECT_EQ(finalizers[0], json::value(finalizer));
    EXPECT_EQ(kube::number_at(held, {"metadata", "generation"}), 2);
  }
}

CONTRACT(AJobKeepsItsPodsByDefault) {
  const Ref ref{kube::kJobs, {world.ns, "j"}};
  const json::array containers{json::object{{"name", "c"}, {"image", "i:1"}}};
  Object body{{"spec",
               json::object{{"template",
                             json::object{{"spec",
                                           json::object{{"restartPolicy", "Never"},
                                                        {"containers", containers}}}}}}}};
  co_await must_create(world, ref, body);
  const auto removed = co_await world.api.remove(ref, {});
  CO_ASSERT_OK(removed);
  const auto held = co_await must_get(world, ref);
  EXPECT_EQ(kube::array_at(held, {"metadata", "finalizers"}), (json::array{"orphan"}));
}

CONTRACT(APodThatNeverRanIsGoneAtOnce) {
  const Ref ref{kube::kPods, {world.ns, "p"}};
  const json::array containers{json::object{{"name", "c"}, {"image", "i:1"}}};
  co_await must_create(world, ref, {{"spec", json::object{{"containers", containers}}}});
  const auto removed = co_await world.api.remove(ref, {});
  CO_ASSERT_OK(removed);
  const auto gone = co_await world.api.get(ref);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
}

CONTRACT(APodOnANodeGetsItsGrace) {
  const Ref ref{kube::kPods, {world.ns, "p"}};
  const json::array containers{json::object{{"name", "c"}, {"image", "i:1"}}};
  co_await must_create(
      world, ref, {{"spec", json::object{{"containers", containers}, {"nodeName", "somewhere"}}}});
  const auto removed = co_await world.api.remove(ref, {});
  CO_ASSERT_OK(removed);
  const auto held = co_await must_get(world, ref);
  EXPECT_EQ(kube::number_at(held, {"metadata", "deletionGracePeriodSeconds"}), 30);
  const auto killed = co_await world.api.remove(ref, {.grace_seconds = 0});
  CO_ASSERT_OK(killed);
  const auto gone = co_await world.api.get(ref);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
}

CONTRACT(ARunningPodsImageAndLabelsMayChangeNothingElse) {
  const Ref ref{kube::kPods, {world.ns, "p"}};
  const json::array containers{json::object{{"name", "c"}, {"image", "i:1"}}};
  co_await must_create(world, ref, {{"spec", json::object{{"containers", containers}}}});
  const json::array newer{json::object{{"name", "c"}, {"image", "i:2"}}};
  const auto read = co_await must_get(world, ref);
  Object patch{
      {"metadata", json::object{{"labels", json::object{{"controller-revision-hash", "a-1"}}}}}};
  auto patched_containers = kube::array_at(read, {"spec", "containers"});
  patched_containers[0].as_object()["image"] = "i:2";
  kube::make_at(patch, {"spec"})["containers"] = patched_containers;
  const auto patched = co_await must_patch(world, ref, patch);
  EXPECT_EQ(kube::array_at(patched, {"spec", "containers"})[0].at("image"), "i:2");
  Object host{{"spec", json::object{{"hostname", "other"}}}};
  const auto refused = co_await world.api.merge_patch(ref, host, {});
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
}

CONTRACT(ImmutableFieldsAreInvalidToChange) {
  const Ref secret{kube::kSecrets, {world.ns, "s"}};
  co_await must_create(world, secret, {{"immutable", true}, {"data", json::object{{"k", "YQ=="}}}});
  Object patch = data({{"k", "Yg=="}});
  const auto sealed = co_await world.api.merge_patch(secret, patch, {});
  EXPECT_TRUE(sealed.is(ErrorKind::Invalid));
  const Ref set{kube::kStatefulSets, {world.ns, "a"}};
  co_await must_create(world, set, small_stateful_set());
  Object service{{"spec", json::object{{"serviceName", "other"}}}};
  const auto renamed = co_await world.api.merge_patch(set, service, {});
  EXPECT_TRUE(renamed.is(ErrorKind::Invalid));
  Object replicas{{"spec", json::object{{"replicas", 5}}}};
  const auto scaled = co_await must_patch(world, set, replicas);
  EXPECT_EQ(kube::number_at(scaled, {"metadata", "generation"}), 2);
  const Ref svc{kube::kServices, {world.ns, "a"}};
  const json::array ports{json::object{{"port", 80}}};
  co_await must_create(world, svc, {{"spec", json::object{{"ports", ports}}}});
  Object address{{"spec", json::object{{"clusterIP", "10.96.77.77"}}}};
  const auto moved = co_await world.api.merge_patch(svc, address, {});
  EXPECT_TRUE(moved.is(ErrorKind::Invalid));
  const Ref binding{kube::kRoleBindings, {world.ns, "b"}};
  co_await must_create(
      world,
      binding,
      {{"roleRef",
        json::object{{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "Role"}, {"name", "r"}}}});
  Object role{{"roleRef", json::object{{"name", "other"}}}};
  const auto rebound = co_await world.api.merge_patch(binding, role, {});
  EXPECT_TRUE(rebound.is(ErrorKind::Invalid));
}

CONTRACT(StatusAndSpecAreWrittenApart) {
  const Ref ref{kube::kOpenBaoClusters, {world.ns, "a"}};
  auto body = small_cluster();
  body["status"] = json::object{{"phase", "Running"}};
  const auto made = co_await must_create(world, ref, body);
  EXPECT_EQ(kube::text_at(made, {"status", "phase"}), "");  // only the schema's default is there
  EXPECT_EQ(kube::number_at(made, {"metadata", "generation"}), 1);
  Object both{{"spec", json::object{{"replicas", 5}}},
              {"status", json::object{{"phase", "Running"}}}};
  const auto status = co_await must_patch(world, ref, both, "status");
  EXPECT_EQ(kube::text_at(status, {"status", "phase"}), "Running");
  EXPECT_EQ(kube::number_at(status, {"spec", "replicas"}), 3);
  EXPECT_EQ(kube::number_at(status, {"metadata", "generation"}), 1);
  both["status"] = json::object{{"phase", "Failed"}};
  const auto spec = co_await must_patch(world, ref, both);
  EXPECT_EQ(kube::text_at(spec, {"status", "phase"}), "Running");
  EXPECT_EQ(kube::number_at(spec, {"spec", "replicas"}), 5);
  EXPECT_EQ(kube::number_at(spec, {"metadata", "generation"}), 2);
}

CONTRACT(TheSchemaOfACustomResourceHolds) {
  const Ref ref{kube::kOpenBaoClusters, {world.ns, "a"}};
  auto wrong = small_cluster();
  kube::make_at(wrong, {"spec"})["profile"] = "Careless";
  const auto enumerated = co_await world.api.create(ref, wrong, {});
  EXPECT_TRUE(enumerated.is(ErrorKind::Invalid));
  auto missing = small_cluster();
  kube::make_at(missing, {"spec"}).erase("version");
  const auto required = co_await world.api.create(ref, missing, {});
  EXPECT_TRUE(required.is(ErrorKind::Invalid));
  auto typo = small_cluster();
  kube::make_at(typo, {"spec"})["repliccas"] = 5;
  const auto pruned = co_await must_create(world, ref, typo);
  EXPECT_FALSE(kube::object_at(pruned, {"spec"}).contains("repliccas"));
  EXPECT_EQ(kube::number_at(pruned, {"spec", "replicas"}), 3);
}

CONTRACT(EventsAreChecked) {
  const Ref ref{kube::kEvents, {world.ns, "e"}};
  const Object event = small_event(world);
  co_await must_create(world, ref, event);
  auto no_action = event;
  no_action.erase("action");
  const auto incomplete =
      co_await world.api.create({kube::kEvents, {world.ns, "f"}}, no_action, {});
  EXPECT_TRUE(incomplete.is(ErrorKind::Invalid));
  auto long_note = event;
  long_note["note"] = std::string(1025, 'n');
  const auto talkative = co_await world.api.create({kube::kEvents, {world.ns, "f"}}, long_note, {});
  EXPECT_TRUE(talkative.is(ErrorKind::Invalid));
  auto of_nowhere = event;
  kube::make_at(of_nowhere, {"regarding"}).erase("namespace");
  const auto cluster_wide =
      co_await world.api.create({kube::kEvents, {world.ns, "f"}}, of_nowhere, {});
  EXPECT_TRUE(cluster_wide.is(ErrorKind::Invalid));
}

CONTRACT(ALeaseIsTakenByVersion) {
  const Ref ref{kube::kLeases, {world.ns, "leader"}};
  Object lease{{"spec",
                json::object{{"holderIdentity", "one"},
                             {"leaseDurationSeconds", 15},
                             {"acquireTime", "2026-11-23T04:00:00.000000Z"},
                             {"renewTime", "2026-11-23T04:00:00.000000Z"},
                             {"leaseTransitions", 0}}}};
  const auto made = co_await must_create(world, ref, lease);
  Object renewal{{"spec", json::object{{"renewTime", "2026-11-23T04:00:02.123456Z"}}}};
  kube::make_at(renewal, {"metadata"})["resourceVersion"] = kube::resource_version_of(made);
  const auto renewed = co_await must_patch(world, ref, renewal);
  EXPECT_EQ(kube::text_at(renewed, {"spec", "renewTime"}), "2026-11-23T04:00:02.123456Z");
  Object theft{{"spec", json::object{{"holderIdentity", "two"}}}};
  kube::make_at(theft, {"metadata"})["resourceVersion"] = kube::resource_version_of(made);
  const auto late = co_await world.api.merge_patch(ref, theft, {});
  EXPECT_TRUE(late.is(ErrorKind::Conflict));
  Object zero{{"spec", json::object{{"leaseDurationSeconds", 0}}}};
  const auto invalid = co_await world.api.merge_patch(ref, zero, {});
  EXPECT_TRUE(invalid.is(ErrorKind::Invalid));
}

}  // namespace baokeeper::contract
