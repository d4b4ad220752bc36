#include "baokeeper/kube/store.hpp"

#include <gtest/gtest.h>

#include <malloc.h>
#include <random>

namespace baokeeper::kube {
namespace store_test {

Object object_of(std::string_view text) { return parse_or_null(text).as_object(); }

Object config_map(std::string name, int version, std::string data = "x", std::string uid = "u1") {
  Object object =
      object_of(R"({"metadata":{"namespace":"ns","labels":{"openbao.org/cluster":"c"}}})");
  Object& metadata = object["metadata"].as_object();
  metadata["name"] = name;
  metadata["uid"] = uid;
  metadata["resourceVersion"] = std::to_string(version);
  make_at(object, {"data"})["config.hcl"] = data;
  return object;
}

const ClusterKey kCluster{"ns", "c"};

class StoreTest : public testing::Test {
 protected:
  std::vector<std::string> heard;
  Store store{[this](const ClusterKey& cluster, const Resource& resource) {
    heard.push_back(cluster.text() + " " + std::string(resource.kind));
  }};
  const Cached* find(std::string name) { return store.find(kConfigMaps, {"ns", name}); }
  std::vector<std::string> names() {
    std::vector<std::string> result;
    for (const Cached* cached : store.of_cluster(kCluster, kConfigMaps)) {
      result.emplace_back(cached->name());
    }
    return result;
  }
};

TEST_F(StoreTest, KeepsWhatAnObjectIs) {
  Object object = config_map("c-config", 7);
  object["metadata"].as_object()["annotations"] = {{"openbao.org/rendered-hash", "abc"}};
  object["metadata"].as_object()["ownerReferences"] =
      json::array{Object{{"uid", "owner"}, {"controller", true}}};
  EXPECT_TRUE(store.upsert(kConfigMaps, object));
  const Cached* cached = find("c-config");
  ASSERT_NE(cached, nullptr);
  EXPECT_EQ(cached->resource(), kConfigMaps);
  EXPECT_EQ(cached->key(), (ObjectKey{"ns", "c-config"}));
  EXPECT_EQ(cached->cluster(), kCluster);
  EXPECT_EQ(cached->uid(), "u1");
  EXPECT_EQ(cached->resource_version(), "7");
  EXPECT_EQ(cached->controller_uid(), "owner");
  EXPECT_EQ(cached->rendered_hash(), "abc");
  EXPECT_FALSE(cached->deleting());
  const Object parsed = Store::parse(*cached);
  EXPECT_EQ(text_at(parsed, {"kind"}), "ConfigMap");
  EXPECT_EQ(text_at(parsed, {"apiVersion"}), "v1");
  EXPECT_EQ(key_of(parsed), cached->key());
  EXPECT_EQ(resource_version_of(parsed), "7");
  EXPECT_EQ(controller_uid_of(parsed), "owner");
  EXPECT_EQ(text_at(parsed, {"data", "config.hcl"}), "x");
}

TEST_F(StoreTest, ManyObjectsAreKeptSmallAndReadWhole) {
  std::mt19937 random(1);
  std::vector<std::string> values;
  for (int i = 0; i < 1000; ++i) {
    std::string value = std::string(2000, 'x') + std::to_string(i);
    if (i % 100 == 50) {  // larger than zlib's window, and like no other
      value.resize(40'000);
      std::ranges::generate(value, [&] { return static_cast<char>('a' + random() % 26); });
    }
    store.upsert(kConfigMaps, config_map(std::to_string(i), i + 1, values.emplace_back(value)));
  }
  EXPECT_LT(find("999")->body().size(), 200U);
  for (std::size_t i = 0; i < values.size(); ++i) {
    const Object read = Store::parse(*find(std::to_string(i)));
    ASSERT_EQ(text_at(read, {"data", "config.hcl"}), values[i]) << i;
  }
}

TEST_F(StoreTest, SaysOnceThatSomethingChanged) {
  EXPECT_TRUE(store.upsert(kConfigMaps, config_map("a", 1)));
  EXPECT_EQ(heard.size(), 1U);
  EXPECT_FALSE(store.upsert(kConfigMaps, config_map("a", 2))) << "only the resourceVersion moved";
  EXPECT_EQ(heard.size(), 1U);
  EXPECT_EQ(find("a")->resource_version(), "2");
  EXPECT_TRUE(store.upsert(kConfigMaps, config_map("a", 3, "y")));
  EXPECT_EQ(heard.size(), 2U);
  EXPECT_TRUE(store.erase(kConfigMaps, config_map("a", 4, "y")));
  EXPECT_FALSE(store.erase(kConfigMaps, config_map("a", 4, "y")));
  EXPECT_EQ(heard,
            (std::vector<std::string>{"ns/c ConfigMap", "ns/c ConfigMap", "ns/c ConfigMap"}));
  EXPECT_EQ(store.size(), 0u);
}

TEST_F(StoreTest, AnotherUidOrADeletionIsAChange) {
  store.upsert(kConfigMaps, config_map("a", 1));
  EXPECT_TRUE(store.upsert(kConfigMaps, config_map("a", 2, "x", "u2")));
  Object object = config_map("a", 3, "x", "u2");
  object["metadata"].as_object()["deletionTimestamp"] = "2026-11-23T03:24:00Z";
  EXPECT_TRUE(store.upsert(kConfigMaps, object));
  EXPECT_TRUE(find("a")->deleting());
}

TEST_F(StoreTest, IgnoresWhatIsOlderThanOurOwnWrite) {
  store.upsert(kConfigMaps, config_map("a", 5, "old"));
  EXPECT_TRUE(store.write_through(kConfigMaps, config_map("a", 9, "ours"), 42));
  EXPECT_FALSE(store.upsert(kConfigMaps, config_map("a", 7, "between")));
  EXPECT_FALSE(store.erase(kConfigMaps, config_map("a", 8, "between")));
  EXPECT_EQ(find("a")->matched(), 42u);
  EXPECT_FALSE(store.upsert(kConfigMaps, config_map("a", 9, "ours"))) << "our write comes back";
  EXPECT_EQ(find("a")->matched(), 42u);
  EXPECT_TRUE(store.upsert(kConfigMaps, config_map("a", 10, "theirs")));
  EXPECT_EQ(find("a")->matched(), 0u);
}

TEST_F(StoreTest, IgnoresAnAnswerThatTheWatchHasOvertaken) {
  store.upsert(kConfigMaps, config_map("a", 12, "theirs"));
  EXPECT_FALSE(store.write_through(kConfigMaps, config_map("a", 11, "ours"), 42));
  EXPECT_EQ(find("a")->resource_version(), "12");
  EXPECT_EQ(find("a")->matched(), 0u);
}

TEST_F(StoreTest, DeletionOfAFormerObjectLeavesItsSuccessor) {
  store.upsert(kConfigMaps, config_map("a", 5, "x", "first"));
  store.write_through(kConfigMaps, config_map("a", 8, "x", "second"), 0);
  EXPECT_FALSE(store.erase(kConfigMaps, config_map("a", 7, "x", "first")));
  ASSERT_NE(find("a"), nullptr);
  EXPECT_EQ(find("a")->uid(), "second");
}

TEST_F(StoreTest, AnAnswerDoesNotBringBackWhatTheWatchSawDeleted) {
  store.upsert(kConfigMaps, config_map("a", 10));
  store.erase(kConfigMaps, config_map("a", 11));
  EXPECT_FALSE(store.write_through(kConfigMaps, config_map("a", 10), 42));
  EXPECT_EQ(find("a"), nullptr);
  EXPECT_TRUE(store.write_through(kConfigMaps, config_map("a", 12), 42)) << "made again";
  // A list's objects come in the order of names: versions in it say nothing about what is missing.
  store.begin_replace(kConfigMaps);
  store.upsert(kConfigMaps, config_map("a", 20));
  EXPECT_TRUE(store.write_through(kConfigMaps, config_map("b", 19), 42));
  store.finish_replace(kConfigMaps, "21");
  EXPECT_EQ(find("b"), nullptr) << "the list at 21 would have shown it";
  EXPECT_FALSE(store.write_through(kConfigMaps, config_map("b", 19), 42));
}

TEST_F(StoreTest, RelistSwapsInOneStep) {
  store.upsert(kConfigMaps, config_map("gone", 1));
  store.upsert(kConfigMaps, config_map("stays", 2));
  EXPECT_FALSE(store.synced(kConfigMaps));
  heard.clear();
  store.begin_replace(kConfigMaps);
  store.upsert(kConfigMaps, config_map("stays", 2));
  store.upsert(kConfigMaps, config_map("new", 3));
  EXPECT_EQ(names(), (std::vector<std::string>{"gone", "new", "stays"}));
  store.finish_replace(kConfigMaps, "4");
  EXPECT_EQ(names(), (std::vector<std::string>{"new", "stays"}));
  EXPECT_TRUE(store.synced(kConfigMaps));
  EXPECT_FALSE(store.synced(kPods));
  EXPECT_EQ(heard.size(), 2u) << "one for the new object, one for the lost ones";
}

TEST_F(StoreTest, RelistKeepsWhatWeWroteAfterIt) {
  store.begin_replace(kConfigMaps);
  store.write_through(kConfigMaps, config_map("before", 3), 1);
  store.write_through(kConfigMaps, config_map("after", 9), 1);
  store.finish_replace(kConfigMaps, "5");
  EXPECT_EQ(names(), (std::vector<std::string>{"after"}))
      << "the list at 5 would have shown 'before'";
}

TEST_F(StoreTest, ARelistOfARestoredServerWins) {
  // etcd restored from a snapshot: resourceVersions go back. What came from watches gives way to
  // the list.
  store.upsert(kConfigMaps, config_map("a", 900, "lost"));
  store.begin_replace(kConfigMaps);
  EXPECT_TRUE(store.upsert(kConfigMaps, config_map("a", 100, "restored")));
  store.finish_replace(kConfigMaps, "120");
  EXPECT_EQ(find("a")->resource_version(), "100");
}

TEST_F(StoreTest, MatchedDropsTheBodyUntilSomethingChanges) {
  store.upsert(kConfigMaps, config_map("a", 1));
  store.mark_matched(*find("a"), 42);
  EXPECT_EQ(find("a")->matched(), 42u);
  EXPECT_FALSE(find("a")->has_body());
  EXPECT_EQ(key_of(Store::parse(*find("a"))), (ObjectKey{"ns", "a"}));
  EXPECT_FALSE(store.upsert(kConfigMaps, config_map("a", 2))) << "same content";
  EXPECT_EQ(find("a")->matched(), 42u);
  EXPECT_FALSE(find("a")->has_body());
  EXPECT_EQ(find("a")->resource_version(), "2");
  EXPECT_TRUE(store.upsert(kConfigMaps, config_map("a", 3, "drift")));
  EXPECT_EQ(find("a")->matched(), 0u);
  EXPECT_TRUE(find("a")->has_body());
}

TEST_F(StoreTest, FindsTheClusterByLabels) {
  Object object = config_map("a", 1);
  Object& labels = make_at(object, {"metadata", "labels"});
  labels.erase("openbao.org/cluster");
  labels["app.kubernetes.io/instance"] = "other";
  EXPECT_FALSE(store.upsert(kConfigMaps, object)) << "an instance of somebody else's";
  EXPECT_EQ(store.size(), 0u);
  labels["app.kubernetes.io/managed-by"] = "openbao-operator";
  EXPECT_TRUE(store.upsert(kConfigMaps, object));
  EXPECT_EQ(store.of_cluster({"ns", "other"}, kConfigMaps).size(), 1u);
  EXPECT_EQ(cluster_of(kOpenBaoClusters, object_of(R"({"metadata":{"namespace":"n","name":"me",
      "labels":{"openbao.org/cluster":"not-me"}}})")),
            (ClusterKey{"n", "me"}));
  EXPECT_EQ(
      cluster_of(kOpenBaoRestores,
                 object_of(R"({"metadata":{"namespace":"n","name":"r"},"spec":{"cluster":"k"}})")),
      (ClusterKey{"n", "k"}));
}

TEST_F(StoreTest, FollowsAnObjectToAnotherCluster) {
  store.upsert(kConfigMaps, config_map("a", 1));
  heard.clear();
  Object object = config_map("a", 2);
  make_at(object, {"metadata", "labels"})["openbao.org/cluster"] = "d";
  EXPECT_TRUE(store.upsert(kConfigMaps, object));
  EXPECT_TRUE(names().empty());
  EXPECT_EQ(store.of_cluster({"ns", "d"}, kConfigMaps).size(), 1u);
  EXPECT_EQ(heard, (std::vector<std::string>{"ns/c ConfigMap", "ns/d ConfigMap"}));
  make_at(object, {"metadata", "labels"}).clear();
  object["metadata"].as_object()["resourceVersion"] = "3";
  EXPECT_TRUE(store.upsert(kConfigMaps, object)) << "it lost its cluster";
  EXPECT_EQ(store.size(), 0u);
}

TEST_F(StoreTest, ListsByKindAndNameAndClusters) {
  for (const char* name : {"b", "a", "c"}) {
    store.upsert(kConfigMaps, config_map(name, 1));
    store.upsert(kServices, config_map(std::string("s-") + name, 1));
  }
  EXPECT_EQ(names(), (std::vector<std::string>{"a", "b", "c"}));
  for (const char* name : {"z", "y"}) {
    store.upsert(kOpenBaoClusters, config_map(name, 1));
  }
  EXPECT_EQ(store.clusters(), (std::vector<ClusterKey>{{"ns", "y"}, {"ns", "z"}}));
  EXPECT_EQ(store.find(kPods, {"ns", "a"}), nullptr);
}

Object pod(const std::string& cluster, int ordinal) {
  Object object = object_of(R"({"metadata":{"namespace":"tenant-0001","generateName":"x-",
    "creationTimestamp":"2026-11-23T03:24:00Z","managedFields":[{"manager":"kubelet"}],
    "annotations":{"openbao.org/tls-cert-hash":"3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"},
    "labels":{"app.kubernetes.io/name":"openbao","app.kubernetes.io/managed-by":"openbao-operator",
      "apps.kubernetes.io/pod-index":"0","controller-revision-hash":"c-0001-77b8fbbd5b","openbao-active":"true",
      "openbao-initialized":"true","openbao-sealed":"false","openbao-version":"2.7.2"},
    "ownerReferences":[{"uid":"c1d3a1ee-9f5b-44a9-8bb6-23f7f1b7b9d1","controller":true,"kind":"StatefulSet"}]},
    "spec":{"nodeName":"node-17.example","volumes":[{"name":"data"}],"containers":[{"name":"openbao",
      "image":"openbao/openbao:2.7.2","env":[{"name":"A"}]}]},
    "status":{"phase":"Running","podIP":"10.17.33.14","startTime":"2026-11-23T03:24:00Z","qosClass":"BestEffort",
    "conditions":[{"type":"Initialized","status":"True"},{"type":"Ready","status":"True",
      "lastTransitionTime":"2026-11-23T03:24:00Z"},{"type":"PodScheduled","status":"True"}],
    "initContainerStatuses":[{"name":"bao-config-init","ready":true,"started":false,"restartCount":0,
      "image":"ghcr.io/x/baokeeper:0.1.0","state":{"terminated":{"containerID":"containerd://99","exitCode":0,
      "reason":"Completed","startedAt":"2026-11-23T03:24:00Z","finishedAt":"2026-11-23T03:24:01Z"}},"lastState":{}}],
    "containerStatuses":[{"name":"openbao","ready":true,"started":true,"restartCount":0,"imageID":"sha256:1",
      "image":"openbao/openbao:2.7.2","state":{"running":{"startedAt":"2026-11-23T03:24:00Z"}},"lastState":{}}]}})");
  Object& metadata = object["metadata"].as_object();
  metadata["name"] = cluster + "-" + std::to_string(ordinal);
  metadata["uid"] = "c1d3a1ee-9f5b-44a9-8bb6-23f7f1b7b9d1";
  metadata["resourceVersion"] = "1234567";
  make_at(object, {"metadata", "labels"})["openbao.org/cluster"] = cluster;
  return object;
}

TEST_F(StoreTest, PackedBodiesComeBackWhole) {
  std::mt19937 chance(1);
  std::vector<std::string> written;
  for (int i = 0; i < 500; ++i) {
    // Alike, unlike any other, and longer than the dictionary.
    std::string data =
        "listener " + std::to_string(i) + std::string(i % 50 == 0 ? 70'000 : 90, 'x');
    for (int n = 0; i % 3 == 0 && n < i; ++n) {
      data += static_cast<char>('0' + chance() % 70);
    }
    store.upsert(kConfigMaps, config_map("m" + std::to_string(i), 1, data));
    written.push_back(std::move(data));
  }
  EXPECT_LT(find("m451")->body().size(), 90U);
  for (std::size_t i = 0; i < written.size(); ++i) {
    const Object parsed = Store::parse(*find("m" + std::to_string(i)));
    ASSERT_EQ(text_at(parsed, {"data", "config.hcl"}), written[i]) << i;
  }
}

TEST_F(StoreTest, AThousandClustersFitIntoFifteenMebibytes) {
#if defined(__SANITIZE_ADDRESS__) || __has_feature(address_sanitizer)
  GTEST_SKIP() << "the sanitizer's allocator does not count";
#endif
  const std::string cluster_text =
      R"({"metadata":{"generation":3,"finalizers":["openbao.org/openbaocluster-finalizer"]},
    "spec":{"version":"2.7.2","image":"openbao/openbao:2.7.2","replicas":3,"profile":"Hardened","unseal":{"type":"awskms"},
      "tls":{"enabled":true,"mode":"OperatorManaged","rotationPeriod":"720h"},"storage":{"size":"10Gi"},
      "selfInit":{"enabled":true,"oidc":{"enabled":true},"requests":[{"name":"enable-audit","path":"sys/audit/stdout"}]}},
    "status":{"phase":"Running","initialized":true,"readyReplicas":3,"currentVersion":"2.7.2","conditions":[
      {"type":"Available","status":"True","reason":"AllReplicasReady","message":"3 of 3 servers are ready."},
      {"type":"Degraded","status":"False","reason":"Reconciling","message":""},
      {"type":"TLSReady","status":"True","reason":"Ready","message":""},
      {"type":"ProductionReady","status":"True","reason":"ProductionReady","message":""}]}})";
  const std::string filler(2000, 'x');
  const auto before = mallinfo2().uordblks;
  for (int i = 0; i < 1000; ++i) {
    const std::string cluster = "cluster-" + std::to_string(1000 + i);
    Object custom = object_of(cluster_text);
    Object& metadata = custom["metadata"].as_object();
    metadata["namespace"] = "tenant-0001";
    metadata["name"] = cluster;
    metadata["uid"] = "c1d3a1ee-9f5b-44a9-8bb6-23f7f1b7b9d1";
    metadata["resourceVersion"] = "1234567";
    store.upsert(kOpenBaoClusters, custom);
    for (int n = 0; n < 3; ++n) {
      store.upsert(kPods, pod(cluster, n));
    }
    for (int n = 0; n < 15; ++n) {
      Object object = config_map(cluster + "-network-policy-" + std::to_string(n),
                                 1234567,
                                 filler,
                                 "c1d3a1ee-9f5b-44a9-8bb6-23f7f1b7b9d1");
      object["metadata"].as_object()["namespace"] = "tenant-0001";
      make_at(object, {"metadata", "labels"})["openbao.org/cluster"] = cluster;
      make_at(object, {"metadata", "annotations"})["openbao.org/rendered-hash"] =
          "0123456789abcdef";
      object["metadata"].as_object()["ownerReferences"] = json::array{
          Object{{"uid", "c1d3a1ee-9f5b-44a9-8bb6-23f7f1b7b9d1"}, {"controller", true}}};
      store.write_through(kConfigMaps, object, 42);
    }
  }
  const auto used = mallinfo2().uordblks - before;
  EXPECT_EQ(store.size(), 19'000u);
  RecordProperty("bytes", std::to_string(used));
  EXPECT_LT(used, 15u * 1024 * 1024);
}

}  // namespace store_test
}  // namespace baokeeper::kube
