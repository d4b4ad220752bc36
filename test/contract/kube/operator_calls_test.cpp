// The kinds and calls of the operator that no other clause is about: volumes, Events that repeat,
// restores and tenants, and what tells OpenShift from Kubernetes.
#include "contract/kube/contract.hpp"

#include "baokeeper/api/schema.hpp"
#include "baokeeper/resources/pod_image.hpp"

namespace baokeeper::contract {

namespace {

constexpr kube::Resource kStorageClasses{
    "storage.k8s.io", "v1", "storageclasses", "StorageClass", false};

Object claim_of(std::string_view storage_class, std::string_view cluster) {
  return {
      {"metadata", json::object{{"labels", json::object{{"openbao.org/cluster", cluster}}}}},
      {"spec",
       json::object{{"accessModes", json::array{"ReadWriteOnce"}},
                    {"storageClassName", storage_class},
                    {"resources", json::object{{"requests", json::object{{"storage", "1Gi"}}}}}}}};
}

Object growth(std::string_view size) {
  return {
      {"spec",
       json::object{{"resources", json::object{{"requests", json::object{{"storage", size}}}}}}}};
}

/// A claim with a volume, as a provisioner leaves it.
async::Task<Object> bound_claim(World& world, Ref ref, std::string_view storage_class) {
  co_await must_create(world, ref, claim_of(storage_class, "c"));
  co_await must_patch(world, ref, {{"spec", json::object{{"volumeName", "volume"}}}});
  Object bound{{"status",
                json::object{{"phase", "Bound"},
                             {"accessModes", json::array{"ReadWriteOnce"}},
                             {"capacity", json::object{{"storage", "1Gi"}}}}}};
  co_return co_await must_patch(world, ref, std::move(bound), "status");
}

Object restore_of(std::string_view cluster) {
  const json::object target{{"endpoint", "https://s3.example.org"}, {"bucket", "snapshots"}};
  return {{"spec",
           json::object{{"cluster", cluster},
                        {"source", json::object{{"target", target}, {"key", "a/a.snap"}}}}}};
}

}  // namespace

CONTRACT(ADefinitionShowsTheFieldsThatAreKept) {
  const auto clusters = co_await must_get(
      world, {kube::kCustomResourceDefinitions, {"", "openbaoclusters.openbao.org"}});
  EXPECT_TRUE(api::dropped_fields(clusters, clusters, "status").empty());
  auto wider = clusters;
  json::value& schema =
      wider.at("spec").at("versions").at(0).at("schema").at("openAPIV3Schema").at("properties");
  schema.at("status").at("properties").as_object()["later"] = json::object{{"type", "string"}};
  EXPECT_EQ(api::dropped_fields(clusters, wider, "status"),
            std::vector<std::string>{"status.later"});
}

CONTRACT(AVolumeGrowsWhereItsClassLetsIt) {
  const std::string grows = world.ns + "-grows";
  const std::string stays = world.ns + "-stays";
  co_await must_create(world,
                       {kStorageClasses, {"", grows}},
                       {{"provisioner", "example.org/p"}, {"allowVolumeExpansion", true}});
  co_await must_create(world, {kStorageClasses, {"", stays}}, {{"provisioner", "example.org/p"}});
  const Ref small{kube::kPersistentVolumeClaims, {world.ns, "small"}};
  const auto claim = co_await bound_claim(world, small, grows);
  auto with_uid = growth("2Gi");
  kube::make_at(with_uid, {"metadata"})["uid"] = kube::uid_of(claim);
  const auto grown = co_await must_patch(world, small, with_uid);
  EXPECT_EQ(kube::text_at(grown, {"spec", "resources", "requests", "storage"}), "2Gi");
  EXPECT_EQ(kube::text_at(grown, {"status", "capacity", "storage"}), "1Gi");  // the rest takes time
  auto stranger = growth("3Gi");
  kube::make_at(stranger, {"metadata"})["uid"] = "00000000-0000-0000-0000-000000000000";
  const auto other = co_await world.api.merge_patch(small, stranger, {});
  EXPECT_TRUE(other.is(ErrorKind::Conflict));

  // Since 1.32 what was asked for in vain may be taken back, to more than there is.
  const auto less = co_await world.api.merge_patch(small, growth("1Gi"), {});
  EXPECT_TRUE(less.is(ErrorKind::Invalid));
  const auto taken_back = co_await world.api.merge_patch(small, growth("1073741825"), {});
  CO_ASSERT_OK(taken_back);

  const Ref fixed{kube::kPersistentVolumeClaims, {world.ns, "fixed"}};
  co_await bound_claim(world, fixed, stays);
  const auto refused = co_await world.api.merge_patch(fixed, growth("2Gi"), {});
  EXPECT_TRUE(refused.is(ErrorKind::Forbidden));
  const Ref pending{kube::kPersistentVolumeClaims, {world.ns, "pending"}};
  co_await must_create(world, pending, claim_of(grows, "c"));
  const auto early = co_await world.api.merge_patch(pending, growth("2Gi"), {});
  EXPECT_TRUE(early.is(ErrorKind::Invalid));
  const Ref classless{kube::kPersistentVolumeClaims, {world.ns, "classless"}};
  co_await bound_claim(world, classless, "");
  const auto none = co_await world.api.merge_patch(classless, growth("2Gi"), {});
  EXPECT_TRUE(none.is(ErrorKind::Forbidden));
  for (const auto& name : {grows, stays}) {
    const auto removed = co_await world.api.remove({kStorageClasses, {"", name}}, {});
    EXPECT_TRUE(removed.ok());
  }
}

CONTRACT(TheApiServerSaysWhereItListens) {
  kube::ListOptions list;
  list.field_selector = "metadata.name=kubernetes";
  const auto page = co_await world.api.list(kube::kEndpointSlices, "default", list);
  CO_ASSERT_OK(page);
  CO_ASSERT_FALSE(page->items.empty());
  EXPECT_EQ(page->items.size(), 1U);
  const Object& slice = page->items.front();
  const auto& endpoints = kube::array_at(slice, {"endpoints"});
  const auto& ports = kube::array_at(slice, {"ports"});
  CO_ASSERT_FALSE(endpoints.empty() || ports.empty());
  EXPECT_FALSE(kube::array_at(endpoints[0].as_object(), {"addresses"}).empty());
  EXPECT_GT(kube::number_at(ports[0].as_object(), {"port"}), 0);
  kube::WatchOptions options;
  options.field_selector = list.field_selector;
  options.resource_version = page->resource_version;
  options.timeout = std::chrono::seconds{5};
  const auto stream = co_await world.api.watch(kube::kEndpointSlices, "default", options);
  EXPECT_TRUE(stream.ok());
}

CONTRACT(AVolumeIsDeletedByItsUidAndOutlivesThatForItsPod) {
  const Ref ref{kube::kPersistentVolumeClaims, {world.ns, "data-c-0"}};
  const auto made = co_await must_create(world, ref, claim_of("", "c"));
  const kube::DeleteOptions stranger{.uid = "00000000-0000-0000-0000-000000000000"};
  const auto other = co_await world.api.remove(ref, stranger);
  EXPECT_TRUE(other.is(ErrorKind::Conflict));
  Object protection{
      {"metadata", json::object{{"finalizers", json::array{"kubernetes.io/pvc-protection"}}}}};
  co_await must_patch(world, ref, protection);
  const kube::DeleteOptions mine{.uid = std::string(kube::uid_of(made)),
                                 .propagation = "Background"};
  const auto removed = co_await world.api.remove(ref, mine);
  CO_ASSERT_OK(removed);
  const auto held = co_await must_get(world, ref);
  EXPECT_TRUE(kube::is_deleting(held));
  const auto again = co_await world.api.remove(ref, mine);
  EXPECT_TRUE(again.ok());  // it is on its way: no error
  co_await must_patch(world, ref, {{"metadata", json::object{{"finalizers", nullptr}}}});
  const auto gone = co_await world.api.get(ref);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
  const auto late = co_await world.api.remove(ref, mine);
  EXPECT_TRUE(late.is(ErrorKind::NotFound));
}

CONTRACT(ASharedVolumeIsAppliedAgainAfterItWasBound) {
  const Ref ref{kube::kPersistentVolumeClaims, {world.ns, "c-audit"}};
  Object claim = claim_of("files", "c");
  claim["apiVersion"] = "v1";
  claim["kind"] = "PersistentVolumeClaim";
  kube::make_at(claim, {"metadata"})["name"] = ref.key.name;
  const kube::WriteOptions options{"workload", {}, true, false};
  const auto made = co_await world.api.apply(ref, claim, options);
  CO_ASSERT_OK(made);
  co_await must_patch(world, ref, {{"spec", json::object{{"volumeName", "volume"}}}});
  const auto again = co_await world.api.apply(ref, claim, options);
  CO_ASSERT_OK(again);
  EXPECT_EQ(kube::text_at(*again, {"spec", "volumeName"}), "volume");
}

CONTRACT(VolumesAreFoundByTheirCluster) {
  for (const auto& [name, cluster] :
       {std::pair("data-c-0", "c"), std::pair("data-c-1", "c"), std::pair("data-c-0-0", "c-0")}) {
    co_await must_create(
        world, {kube::kPersistentVolumeClaims, {world.ns, name}}, claim_of("", cluster));
  }
  kube::ListOptions options{.label_selector = "openbao.org/cluster=c"};
  const auto page = co_await world.api.list(kube::kPersistentVolumeClaims, world.ns, options);
  CO_ASSERT_OK(page);
  CO_ASSERT_EQ(page->items.size(), 2U);
  EXPECT_EQ(kube::text_at(page->items[0], {"metadata", "name"}), "data-c-0");
  EXPECT_EQ(kube::text_at(page->items[1], {"metadata", "name"}), "data-c-1");
}

CONTRACT(AnEventThatRepeatsIsCounted) {
  const Ref ref{kube::kEvents, {world.ns, "e"}};
  const Object event = small_event(world);
  co_await must_create(world, ref, event);
  for (const int count : {2, 3}) {
    Object series{
        {"series",
         json::object{{"count", count}, {"lastObservedTime", "2026-11-23T04:05:00.000000Z"}}}};
    const auto patched = co_await must_patch(world, ref, series);
    EXPECT_EQ(kube::number_at(patched, {"series", "count"}), count);
  }
  Object reworded{{"note", "something else"}};
  const auto refused = co_await world.api.merge_patch(ref, reworded, {});
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
}

static async::Task<void> readAsPeopleDo(World& world) {
  Ref ref{kube::kEvents, {world.ns, "e"}};
  Object event = small_event(world);
  co_await must_create(world, std::move(ref), std::move(event));
  const kube::Resource core{"", "v1", "events", "Event"};
  kube::ListOptions options{.field_selector = "involvedObject.name=a"};
  const auto page = co_await world.api.list(core, world.ns, std::move(options));
  CO_ASSERT_OK(page);
  CO_ASSERT_EQ(page->items.size(), 1U);
  const Object& found = page->items[0];
  EXPECT_EQ(kube::text_at(found, {"involvedObject", "kind"}), "OpenBaoCluster");
  EXPECT_FALSE(kube::text_at(found, {"message"}).empty());
  EXPECT_FALSE(kube::text_at(found, {"reportingComponent"}).empty());
  EXPECT_TRUE(found.contains("firstTimestamp"));
  EXPECT_FALSE(found.contains("note"));
}

/// kubectl describe asks the core group, at a URL: the in-process client has none.
TEST_P(Contract, EventsAreShownInTheCoreGroup) {
  if (GetParam() != "Memory") {
    execute(readAsPeopleDo);
  }
}

CONTRACT(RestoresAndTenantsAreAnsweredInTheirStatus) {
  const Ref restore{kube::kOpenBaoRestores, {world.ns, "r"}};
  const Ref tenant{kube::kOpenBaoTenants, {world.ns, "t"}};
  co_await must_create(world, restore, restore_of("c"));
  co_await must_create(world, tenant, {{"spec", json::object{{"targetNamespace", world.ns}}}});
  for (const auto& ref : {restore, tenant}) {
    const auto page = co_await world.api.list(ref.resource, world.ns, {});
    CO_ASSERT_OK(page);
    CO_ASSERT_EQ(page->items.size(), 1U);
    kube::WatchOptions from{.resource_version = page->resource_version};
    auto opened = co_await world.api.watch(ref.resource, world.ns, from);
    CO_ASSERT_OK(opened);
    const bool restores = ref.resource == kube::kOpenBaoRestores;
    Object status{{"conditions",
                   json::array{json::object{{"type", restores ? "Ready" : "Provisioned"},
                                            {"status", "False"},
                                            {"reason", "NotSupported"},
                                            {"message", "nothing was done"},
                                            {"lastTransitionTime", "2026-11-23T04:00:00Z"}}}}};
    if (restores) {
      status["phase"] = "Failed";
      status["message"] = "nothing was done";
    } else {
      status["provisioned"] = false;
      status["lastError"] = "nothing was done";
    }
    Object body{{"metadata", json::object{{"uid", kube::uid_of(page->items[0])}}},
                {"status", status}};
    kube::WriteOptions options{
        .field_manager = "baokeeper-status", .subresource = "status", .force = true};
    const auto applied = co_await world.api.apply(ref, body, options);
    CO_ASSERT_OK(applied);
    EXPECT_EQ(kube::object_at(*applied, {"status"}), status);
    const auto event = co_await opened.value()->next();
    CO_ASSERT_OK(event);
    EXPECT_EQ(event->type, kube::WatchEvent::Type::Modified);
    EXPECT_EQ(kube::object_at(event->object, {"status"}), status);
  }
}

CONTRACT(AccountsAndRolesAreApplied) {
  const Ref account{kube::kServiceAccounts, {world.ns, "c-serviceaccount"}};
  Object labelled{
      {"metadata", json::object{{"labels", json::object{{"openbao.org/cluster", "c"}}}}}};
  const auto made = co_await must_apply(world, account, labelled, "one");
  EXPECT_EQ(kube::label_of(made, "openbao.org/cluster"), "c");
  const auto same = co_await must_apply(world, account, labelled, "one");
  EXPECT_EQ(kube::resource_version_of(same), kube::resource_version_of(made));
  const auto read = co_await must_get(world, account);
  EXPECT_EQ(kube::uid_of(read), kube::uid_of(made));
  const Ref role{kube::kRoles, {world.ns, "c-serviceaccount-role"}};
  const auto rules = [](json::array verbs) {
    return Object{{"rules",
                   json::array{json::object{{"apiGroups", json::array{""}},
                                            {"resources", json::array{"pods"}},
                                            {"verbs", std::move(verbs)}}}}};
  };
  co_await must_apply(world, role, rules({"get", "list"}), "one");
  // The list of rules is one value: what somebody adds is a conflict, and forced away as a whole.
  co_await must_patch(world, role, rules({"get", "list", "delete"}));
  const kube::WriteOptions forced{.field_manager = "one", .force = true};
  const auto polite = co_await world.api.apply(role, rules({"get"}), {.field_manager = "one"});
  EXPECT_TRUE(polite.is(ErrorKind::Conflict));
  const auto back = co_await world.api.apply(role, rules({"get"}), forced);
  CO_ASSERT_OK(back);
  EXPECT_EQ(kube::at(*back, {"rules"}), rules({"get"}).at("rules"));
}

/// A cluster that comes from the API's other group becomes the owner of what it had there.
CONTRACT(AnObjectGetsAnotherOwnerByAPatch) {
  const auto owner = co_await must_create(world, {kube::kConfigMaps, {world.ns, "owner"}}, {});
  const json::object selector{{"matchLabels", json::object{{"a", "b"}}}};
  const json::object role{
      {"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "Role"}, {"name", "owned"}};
  const std::vector<std::pair<kube::Resource, Object>> owned = {
      {kube::kConfigMaps, {}},
      {kube::kServiceAccounts, {}},
      {kube::kRoles, {{"rules", json::array()}}},
      {kube::kRoleBindings, {{"roleRef", role}}},
      {kube::kServices,
       {{"spec", json::object{{"ports", json::array{json::object{{"port", 80}}}}}}}},
      {kube::kPodDisruptionBudgets,
       {{"spec", json::object{{"maxUnavailable", 1}, {"selector", selector}}}}},
      {kube::kNetworkPolicies, {{"spec", json::object{{"podSelector", selector}}}}}};
  for (const auto& [resource, body] : owned) {
    const Ref ref{resource, {world.ns, "owned"}};
    const auto made = co_await must_create(world, ref, body);
    const json::object reference{{"apiVersion", "v1"},
                                 {"kind", "ConfigMap"},
                                 {"name", "owner"},
                                 {"uid", kube::uid_of(owner)},
                                 {"controller", true}};
    const json::object metadata{{"uid", kube::uid_of(made)},
                                {"resourceVersion", kube::resource_version_of(made)},
                                {"ownerReferences", json::array{reference}}};
    const auto taken = co_await must_patch(world, ref, {{"metadata", metadata}});
    EXPECT_EQ(kube::controller_uid_of(taken), kube::uid_of(owner)) << resource.kind;
  }
}

CONTRACT(ADisruptionBudgetGoesUnderItsUid) {
  const Ref budget{kube::kPodDisruptionBudgets, {world.ns, "c-pdb"}};
  const json::object selector{{"matchLabels", json::object{{"a", "b"}}}};
  const auto made = co_await must_create(
      world, budget, {{"spec", json::object{{"maxUnavailable", 1}, {"selector", selector}}}});
  kube::DeleteOptions options;
  options.uid = "00000000-0000-0000-0000-000000000000";
  const auto refused = co_await world.api.remove(budget, options);
  EXPECT_TRUE(refused.is(ErrorKind::Conflict));
  options.uid = kube::uid_of(made);
  const auto gone = co_await world.api.remove(budget, options);
  CO_ASSERT_OK(gone);
}

/// The isolation check reads the policies of everybody, and makes one of its own for a while.
CONTRACT(PoliciesOfAnyOwnerAreListedUntilTheyAreDeleted) {
  const Ref policy{kube::kNetworkPolicies, {world.ns, "somebody"}};
  const Object body =
      kube::parse_or_null(
          R"({"spec": {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{}]}})")
          .as_object();
  co_await must_create(world, policy, body);
  const kube::ListOptions all;
  const auto listed = co_await world.api.list(kube::kNetworkPolicies, world.ns, all);
  CO_ASSERT_OK(listed);
  EXPECT_EQ(listed->items.size(), 1U);
  for (const auto& item : listed->items) {
    EXPECT_EQ(kube::array_at(item, {"spec", "egress"}).size(), 1U) << "the rule that allows all";
  }
  const kube::DeleteOptions options;
  const auto gone = co_await world.api.remove(policy, options);
  CO_ASSERT_OK(gone);
  const auto after = co_await world.api.list(kube::kNetworkPolicies, world.ns, all);
  CO_ASSERT_OK(after);
  EXPECT_TRUE(after->items.empty());
}

CONTRACT(EveryKindThatTheOperatorFollowsIsListedAndWatched) {
  for (const auto& resource : {kube::kOpenBaoClusters,
                               kube::kStatefulSets,
                               kube::kPods,
                               kube::kPersistentVolumeClaims,
                               kube::kConfigMaps,
                               kube::kServices,
                               kube::kServiceAccounts,
                               kube::kRoles,
                               kube::kRoleBindings,
                               kube::kNetworkPolicies,
                               kube::kIngresses,
                               kube::kPodDisruptionBudgets,
                               kube::kJobs,
                               kube::kLeases}) {
    const std::string ours = "app.kubernetes.io/managed-by=openbao-operator";
    const auto page = co_await world.api.list(resource, world.ns, {.label_selector = ours});
    CO_ASSERT_OK(page);
    EXPECT_TRUE(page->items.empty()) << resource.kind;
    kube::WatchOptions from{.label_selector = ours, .resource_version = page->resource_version};
    const auto opened = co_await world.api.watch(resource, world.ns, from);
    EXPECT_TRUE(opened.ok()) << resource.kind;
  }
}

CONTRACT(ARevisionShowsItsTemplate) {
  constexpr kube::Resource kRevisions{"apps", "v1", "controllerrevisions", "ControllerRevision"};
  const Ref ref{kRevisions, {world.ns, "c-5d9c8f7b6"}};
  const json::object pod_template{
      {"spec",
       json::object{
           {"containers", json::array{json::object{{"name", "openbao"}, {"image", "i:1"}}}}}}};
  co_await must_create(
      world,
      ref,
      {{"revision", 1},
       {"data", json::object{{"spec", json::object{{"template", pod_template}}}}}});
  const auto read = co_await must_get(world, ref);
  EXPECT_EQ(kube::object_at(read, {"data", "spec", "template"}), pod_template);
}

/// What decides whether a second set of servers fits.
CONTRACT(QuotasAndNodesAreListedWithWhatIsInUse) {
  constexpr kube::Resource kQuotas{"", "v1", "resourcequotas", "ResourceQuota"};
  constexpr kube::Resource kNodes{"", "v1", "nodes", "Node", false};
  const json::object hard{{"pods", "4"}, {"requests.memory", "2Gi"}};
  const json::object used{{"pods", "3"}, {"requests.memory", "1536Mi"}};
  const Ref quota{kQuotas, {world.ns, "team"}};
  co_await must_create(world, quota, {{"spec", json::object{{"hard", hard}}}});
  Object counted{{"status", json::object{{"hard", hard}, {"used", used}}}};
  co_await must_patch(world, quota, std::move(counted), "status");
  const auto quotas = co_await world.api.list(kQuotas, world.ns, {});
  CO_ASSERT_OK(quotas);
  CO_ASSERT_EQ(quotas->items.size(), 1U);
  EXPECT_EQ(kube::object_at(quotas->items[0], {"status", "hard"}), hard);
  EXPECT_EQ(kube::object_at(quotas->items[0], {"status", "used"}), used);

  const Ref node{kNodes, {"", world.ns + "-node"}};
  const json::object taint{{"key", "dedicated"}, {"value", "gpu"}, {"effect", "NoSchedule"}};
  const json::object allocatable{{"cpu", "3920m"}, {"memory", "8148604Ki"}, {"pods", "110"}};
  co_await must_create(world,
                       node,
                       {{"metadata", json::object{{"labels", json::object{{"zone", world.ns}}}}},
                        {"spec", json::object{{"taints", json::array{taint}}}}});
  Object measured{{"status", json::object{{"allocatable", allocatable}}}};
  co_await must_patch(world, node, std::move(measured), "status");
  kube::ListOptions of_zone{.label_selector = "zone=" + world.ns};
  const auto nodes = co_await world.api.list(kNodes, "", std::move(of_zone));
  CO_ASSERT_OK(nodes);
  CO_ASSERT_EQ(nodes->items.size(), 1U);
  EXPECT_EQ(kube::object_at(nodes->items[0], {"status", "allocatable"}), allocatable);
  EXPECT_EQ(
      kube::text_at(kube::array_at(nodes->items[0], {"spec", "taints"})[0].as_object(), {"key"}),
      "dedicated");
  const auto removed = co_await world.api.remove(node, {});
  EXPECT_TRUE(removed.ok());
}

/// What nodes have left is what pods anywhere that have not ended ask for.
CONTRACT(OnlyThePodWithThatUidGetsAnotherImage) {
  const Ref ref{kube::kPods, {world.ns, "c-0"}};
  const json::array containers{json::object{{"name", "openbao"}, {"image", "i:1"}},
                               json::object{{"name", "beside"}, {"image", "j:1"}}};
  const auto pod =
      co_await must_create(world, ref, {{"spec", json::object{{"containers", containers}}}});
  const std::string uid(kube::uid_of(pod));
  const kube::WriteOptions options{"operations", {}, true, false};
  const auto changed =
      co_await world.api.apply(ref, resources::with_server_image(ref, uid, "i:2", "c-2"), options);
  CO_ASSERT_OK(changed);
  const auto& after = kube::array_at(*changed, {"spec", "containers"});
  CO_ASSERT_EQ(after.size(), 2U);
  EXPECT_EQ(after[0].at("image"), "i:2");
  EXPECT_EQ(after[1].at("image"), "j:1") << "what is not named stays";
  EXPECT_EQ(kube::label_of(*changed, "controller-revision-hash"), "c-2");
  const auto of_another = co_await world.api.apply(
      ref, resources::with_server_image(ref, "of-another", "i:3", "c-3"), options);
  EXPECT_TRUE(of_another.is(ErrorKind::Conflict));
  const Ref absent{kube::kPods, {world.ns, "c-1"}};
  const auto of_none = co_await world.api.apply(
      absent, resources::with_server_image(absent, uid, "i:3", "c-3"), options);
  EXPECT_TRUE(of_none.is(ErrorKind::Conflict)) << "nothing is made";
}

CONTRACT(PodsThatHaveNotEndedAreListedInAllNamespaces) {
  for (const auto* name : {"runs", "ended"}) {
    Object pod{{"metadata", json::object{{"labels", json::object{{"of", world.ns}}}}},
               {"spec",
                json::object{{"containers",
                              json::array{json::object{{"name", "c"}, {"image", "image:1"}}}}}}};
    co_await must_create(world, {kube::kPods, {world.ns, name}}, std::move(pod));
  }
  Object ended{{"status", json::object{{"phase", "Succeeded"}}}};
  co_await must_patch(world, {kube::kPods, {world.ns, "ended"}}, std::move(ended), "status");
  kube::ListOptions options{.label_selector = "of=" + world.ns,
                            .field_selector = "status.phase!=Succeeded,status.phase!=Failed"};
  const auto page = co_await world.api.list(kube::kPods, "", std::move(options));
  CO_ASSERT_OK(page);
  CO_ASSERT_EQ(page->items.size(), 1U);
  EXPECT_EQ(kube::key_of(page->items[0]).name, "runs");
}

CONTRACT(AConfigMapOfAnotherNamespaceIsReadByName) {
  const Ref status{kube::kConfigMaps, {world.ns, "cluster-autoscaler-status"}};
  const auto none = co_await world.api.get(status);
  EXPECT_TRUE(none.is(ErrorKind::NotFound));
  co_await must_create(world, status, data({{"status", "nodeGroups: []"}}));
  const auto read = co_await must_get(world, status);
  EXPECT_EQ(kube::text_at(read, {"data", "status"}), "nodeGroups: []");
}

CONTRACT(AClusterAndARestoreAreReadByName) {
  const Ref cluster{kube::kOpenBaoClusters, {world.ns, "c"}};
  const auto made = co_await must_create(world, cluster, small_cluster());
  const auto read = co_await must_get(world, cluster);
  EXPECT_EQ(kube::uid_of(read), kube::uid_of(made));
  const Ref restore{kube::kOpenBaoRestores, {world.ns, "r"}};
  const auto gone = co_await world.api.get(restore);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
  co_await must_create(world, restore, restore_of("c"));
  const auto there = co_await must_get(world, restore);
  EXPECT_EQ(kube::text_at(there, {"spec", "cluster"}), "c");
}

/// What a restore that makes a cluster for itself stands on: the name is taken once, and only what
/// has the UID that was noted is deleted.
CONTRACT(AClusterIsMadeOnceAndDeletedOnlyUnderItsUid) {
  const Ref cluster{kube::kOpenBaoClusters, {world.ns, "c"}};
  auto body = small_cluster();
  kube::Object& metadata = kube::make_at(body, {"metadata"});
  metadata["annotations"] = json::object{{"openbao.org/restore-target-of", "u"}};
  metadata["finalizers"] = json::array{"openbao.org/openbaocluster-finalizer"};
  const auto made = co_await must_create(world, cluster, body);
  EXPECT_EQ(kube::annotation_of(made, "openbao.org/restore-target-of"), "u");
  kube::WriteOptions ours{.field_manager = "baokeeper-operations"};
  const auto again = co_await world.api.create(cluster, body, ours);
  EXPECT_TRUE(again.is(ErrorKind::AlreadyExists));
  kube::DeleteOptions options;
  options.propagation = "Background";
  options.uid = "another";
  const auto refused = co_await world.api.remove(cluster, options);
  EXPECT_TRUE(refused.is(ErrorKind::Conflict));
  options.uid = kube::uid_of(made);
  const auto going = co_await world.api.remove(cluster, options);
  EXPECT_TRUE(going.ok());
  const auto there = co_await must_get(world, cluster);
  EXPECT_TRUE(kube::is_deleting(there)) << "its finalizer holds it";
  Object let_go{{"metadata", json::object{{"finalizers", json::array{}}}}};
  co_await must_patch(world, cluster, let_go);
  const auto gone = co_await world.api.get(cluster);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
}

/// What "at most once" stands on: whoever concludes that nothing was claimed writes on the version
/// that he concluded it from, and keeps what another has claimed.
CONTRACT(AClaimInTheStatusOfARestoreMovesItsVersionAndStays) {
  const Ref restore{kube::kOpenBaoRestores, {world.ns, "r"}};
  const auto made = co_await must_create(world, restore, restore_of("c"));
  Object keep{{"metadata",
               json::object{{"uid", kube::uid_of(made)},
                            {"resourceVersion", kube::resource_version_of(made)},
                            {"finalizers", json::array{"openbao.org/openbaorestore-finalizer"}}}}};
  const auto kept = co_await must_patch(world, restore, keep);
  kube::WriteOptions ours{
      .field_manager = "baokeeper-operations", .subresource = "status", .force = true};
  const auto body = [](const Object& seen, std::string_view phase) {
    return Object{{"metadata",
                   json::object{{"uid", kube::uid_of(seen)},
                                {"resourceVersion", kube::resource_version_of(seen)}}},
                  {"status", json::object{{"phase", phase}}}};
  };
  const auto running = co_await world.api.apply(restore, body(kept, "Running"), ours);
  CO_ASSERT_OK(running);
  Object claim{{"podUID", "p"},
               {"targetPodName", "c-0"},
               {"targetPodUID", "u"},
               {"targetPodIP", "10.0.0.1"},
               {"targetContainerID", "containerd://1"},
               {"digest", "sha256:" + std::string(64, 'a')},
               {"size", 1},
               {"claimedAt", "2026-11-23T04:00:00Z"}};
  Object claiming{
      {"metadata", json::object{{"resourceVersion", kube::resource_version_of(*running)}}},
      {"status", json::object{{"submissionClaim", claim}}}};
  kube::WriteOptions jobs{.field_manager = "baokeeper-job", .subresource = "status"};
  const auto claimed = co_await world.api.merge_patch(restore, claiming, jobs);
  CO_ASSERT_OK(claimed);
  const auto stale = co_await world.api.apply(restore, body(*running, "Failed"), ours);
  EXPECT_TRUE(stale.is(ErrorKind::Conflict));
  const auto again = co_await world.api.merge_patch(restore, claiming, jobs);
  EXPECT_TRUE(again.is(ErrorKind::Conflict));
  const auto unknown = co_await world.api.apply(restore, body(*claimed, "Unknown"), ours);
  CO_ASSERT_OK(unknown);
  EXPECT_EQ(kube::object_at(*unknown, {"status", "submissionClaim"}), claim);
  const auto going = co_await world.api.remove(restore, {});
  EXPECT_TRUE(going.ok());
  Object let_go{{"metadata", json::object{{"finalizers", json::array{}}}}};
  const auto last = co_await must_patch(world, restore, let_go);
  EXPECT_TRUE(kube::is_deleting(last));
  const auto gone = co_await world.api.get(restore);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
}

CONTRACT(ALeaseASecretAndAVolumeAreReadByName) {
  const Ref lease{kube::kLeases, {world.ns, "leader"}};
  co_await must_create(world, lease, {{"spec", json::object{{"holderIdentity", "one"}}}});
  const auto held = co_await must_get(world, lease);
  EXPECT_EQ(kube::text_at(held, {"spec", "holderIdentity"}), "one");
  const Ref secret{kube::kSecrets, {world.ns, "c-unseal-key"}};
  co_await must_create(world, secret, {{"data", json::object{{"key", "YQ=="}}}});
  const auto key = co_await must_get(world, secret);
  EXPECT_EQ(kube::text_at(key, {"data", "key"}), "YQ==");
  const Ref claim{kube::kPersistentVolumeClaims, {world.ns, "data-c-0"}};
  const auto made = co_await must_create(world, claim, claim_of("", "c"));
  const auto read = co_await must_get(world, claim);
  EXPECT_EQ(kube::uid_of(read), kube::uid_of(made));
}

CONTRACT(ASecretIsDeletedOnlyUnderItsUid) {
  const Ref secret{kube::kSecrets, {world.ns, "c-unseal-key"}};
  const auto made = co_await must_create(
      world, secret, {{"immutable", true}, {"data", json::object{{"key", "YQ=="}}}});
  kube::DeleteOptions options;
  options.propagation = "Background";
  options.uid = "another";
  const auto refused = co_await world.api.remove(secret, options);
  EXPECT_TRUE(refused.is(ErrorKind::Conflict));
  options.uid = std::string(kube::uid_of(made));
  const auto removed = co_await world.api.remove(secret, options);
  EXPECT_TRUE(removed.ok());
  const auto gone = co_await world.api.remove(secret, options);
  EXPECT_TRUE(gone.is(ErrorKind::NotFound));
}

CONTRACT(AnApiGroupThatNobodyServesIsNotFound) {
  const auto group = co_await world.api.get_path("/apis/security.openshift.io");
  EXPECT_TRUE(group.is(ErrorKind::NotFound));
  const auto served = co_await world.api.get_path("/apis/openbao.org");
  EXPECT_TRUE(served.ok());
}

}  // namespace baokeeper::contract
