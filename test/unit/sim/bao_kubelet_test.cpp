// Pods of the in-memory API server become OpenBao servers: what they need to start, how they
// restart and stop, and what they leave.
#include "coro.hpp"
#include "sim/bao/client.hpp"
#include "sim/bao/node/kubelet.hpp"
#include "sim/kube/api_client.hpp"
#include "sim/kube/api_server.hpp"

#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace bao_kubelet_test {

namespace json = boost::json;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr std::string_view kConfig = R"(
cluster_name = "c"
api_addr     = "https://${HOSTNAME}.c.a.svc:8200"
cluster_addr = "https://$${HOSTNAME}.c.a.svc:8201"
listener "tcp" { address = "[::]:8200" }
seal "static" {
  current_key    = "file:///etc/bao/unseal/key"
  current_key_id = "k1"
}
storage "raft" {
  path                         = "/bao/data"
  node_id                      = "${HOSTNAME}"
  performance_multiplier       = 1
  autopilot_reconcile_interval = "1s"
  retry_join {
    auto_join = "provider=k8s namespace=a label_selector=\"openbao.org/cluster=c\""
  }
}
service_registration "kubernetes" {
}
)";

constexpr std::string_view kSelfInit = R"(
initialize "operator-bootstrap" {
  request "enable-jwt-auth" {
    operation = "update"
    path      = "sys/auth/jwt-operator"
    data {
      type = "jwt"
    }
  }
}
)";

struct KubeletTest : test::CoroTest {
  ApiServer server{context, clock};
  ApiClient api{server};
  Fleet fleet{context, clock};
  Kubelet kubelet{context, api, fleet};
  BaoClient client{fleet};
  bao::Token root;

  void begin() {
    add(kube::kNamespaces, "", "a", {});
    add(kube::kConfigMaps, "a", "c-config", {{"data", json::object{{"config.hcl", kConfig}}}});
    add(kube::kSecrets,
        "a",
        "c-unseal-key",
        {{"data", json::object{{"key", base64_encode("0123456789abcdef")}}}});
    group.spawn("kubelet", kubelet.run());
  }

  void add(const kube::Resource& resource, std::string ns, std::string name, kube::Object body) {
    kube::make_at(body, {"metadata"})["name"] = name;
    server.add({resource, {std::move(ns), std::move(name)}}, std::move(body));
  }

  void add_claim(int ordinal) {
    json::object storage{{"storage", "1Gi"}};
    json::object spec{{"accessModes", json::array{"ReadWriteOnce"}},
                      {"resources", json::object{{"requests", std::move(storage)}}}};
    add(kube::kPersistentVolumeClaims,
        "a",
        fmt::format("data-c-{}", ordinal),
        {{"spec", std::move(spec)}});
  }

  static json::object volume(std::string_view name, std::string_view kind, json::object source) {
    return {{"name", name}, {kind, std::move(source)}};
  }

  void add_pod(int ordinal, std::string_view version = "2.7.2") {
    json::array mounts;
    for (const auto& [name, path] : {std::pair{"config", "/etc/bao/config"},
                                     std::pair{"config-init", "/etc/bao/config-init"},
                                     std::pair{"unseal", "/etc/bao/unseal"},
                                     std::pair{"data", "/bao/data"}}) {
      mounts.push_back(json::object{{"name", name}, {"mountPath", path}});
    }
    json::object probe{{"periodSeconds", 2},
                       {"failureThreshold", 2},
                       {"exec", json::object{{"command", json::array{"x"}}}}};
    json::object container{{"name", "openbao"},
                           {"image", fmt::format("openbao/openbao:{}", version)},
                           {"volumeMounts", std::move(mounts)},
                           {"readinessProbe", std::move(probe)}};
    json::array volumes{
        volume("config", "configMap", {{"name", "c-config"}}),
        volume("config-init", "configMap", {{"name", "c-config-init"}, {"optional", true}}),
        volume("unseal", "secret", {{"secretName", "c-unseal-key"}}),
        volume(
            "data", "persistentVolumeClaim", {{"claimName", fmt::format("data-c-{}", ordinal)}})};
    json::object spec{{"subdomain", "c"},
                      {"containers", json::array{std::move(container)}},
                      {"volumes", std::move(volumes)}};
    json::object metadata{{"labels", json::object{{"openbao.org/cluster", "c"}}}};
    add(kube::kPods,
        "a",
        pod_name(ordinal),
        {{"metadata", std::move(metadata)}, {"spec", std::move(spec)}});
  }

  static std::string pod_name(int ordinal) { return fmt::format("c-{}", ordinal); }
  static kube::Ref pod_ref(int ordinal) { return {kube::kPods, {"a", pod_name(ordinal)}}; }
  kube::Object pod(int ordinal) { return server.object(pod_ref(ordinal)); }

  bool ready(int ordinal) {
    const auto object = pod(ordinal);
    for (const auto& condition : kube::array_at(object, {"status", "conditions"})) {
      if (kube::text_at(condition.as_object(), {"type"}) == "Ready") {
        return kube::text_at(condition.as_object(), {"status"}) == "True";
      }
    }
    return false;
  }
  kube::Object container_state(int ordinal) {
    const auto object = pod(ordinal);
    const auto& states = kube::array_at(object, {"status", "containerStatuses"});
    return states.empty() ? kube::Object() : states[0].as_object();
  }
  bao::Endpoint endpoint(int ordinal) {
    return {.address = std::string(kube::text_at(pod(ordinal), {"status", "podIP"}))};
  }

  async::Task<void> wait(async::Duration duration) { co_await clock.sleep_for(duration); }

  async::Task<void> make_cluster(int size) {
    for (int ordinal = 0; ordinal < size; ++ordinal) {
      add_claim(ordinal);
      add_pod(ordinal);
    }
    co_await wait(seconds{2});
    const auto made = co_await client.initialize(endpoint(0), bao::InitRequest{});
    CO_ASSERT_OK(made);
    root = made->root_token;
    co_await wait(seconds{20});
  }

  async::Task<void> finish() {
    for (const auto& violation : fleet.monitor().violations()) {
      ADD_FAILURE() << violation;
    }
    co_await fleet.stop();
  }
};

CORO_TEST_F(KubeletTest, ThreePodsBecomeOneClusterAndSayWhatTheyAre) {
  begin();
  co_await make_cluster(3);
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    EXPECT_TRUE(ready(ordinal)) << ordinal;
    EXPECT_EQ(kube::label_of(pod(ordinal), "openbao-active"), ordinal == 0 ? "true" : "false");
    EXPECT_EQ(kube::label_of(pod(ordinal), "openbao-version"), "2.7.2");
    EXPECT_EQ(kube::text_at(pod(ordinal), {"spec", "nodeName"}), fmt::format("node-{}", ordinal));
    EXPECT_EQ(kube::text_at(pod(ordinal), {"status", "phase"}), "Running");
  }
  const auto configuration = co_await client.raft_configuration(endpoint(1), root);
  CO_ASSERT_OK(configuration);
  CO_ASSERT_EQ(configuration->servers.size(), 3U);
  EXPECT_EQ(configuration->servers[0].address, "https://c-0.c.a.svc:8201");
  EXPECT_EQ(configuration->servers[0].node_id, "c-0");
  EXPECT_TRUE(configuration->servers[2].voter);
  const auto claim = server.object({kube::kPersistentVolumeClaims, {"a", "data-c-0"}});
  EXPECT_EQ(kube::text_at(claim, {"status", "phase"}), "Bound");
  co_await finish();
}

CORO_TEST_F(KubeletTest, APodWaitsForWhatItMounts) {
  begin();
  server.remove({kube::kSecrets, {"a", "c-unseal-key"}});
  add_pod(0);
  co_await wait(seconds{3});
  EXPECT_EQ(kube::text_at(pod(0), {"spec", "nodeName"}), "");  // no claim yet
  add_claim(0);
  co_await wait(seconds{5});
  EXPECT_EQ(kube::text_at(pod(0), {"spec", "nodeName"}), "node-0");
  EXPECT_EQ(kube::text_at(container_state(0), {"state", "waiting", "reason"}), "ContainerCreating");
  add(kube::kSecrets, "a", "c-unseal-key", {{"data", json::object{{"key", base64_encode("k")}}}});
  co_await wait(seconds{3});
  EXPECT_FALSE(kube::at(container_state(0), {"state", "running"}).is_null());
  EXPECT_FALSE(ready(0));
  EXPECT_EQ(kube::label_of(pod(0), "openbao-initialized"), "false");
  co_await finish();
}

CORO_TEST_F(KubeletTest, OnlyPodZeroInitialisesItselfAndOnlyWhileTheBlockIsThere) {
  begin();
  add(kube::kConfigMaps, "a", "c-config-init", {{"data", json::object{{"config.hcl", kSelfInit}}}});
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    add_claim(ordinal);
    add_pod(ordinal);
  }
  co_await wait(seconds{30});
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    EXPECT_TRUE(ready(ordinal)) << ordinal;
  }
  EXPECT_TRUE(fleet.monitor().violations().empty());
  // Server 0 on a new volume with the block still there makes a second cluster.
  server.remove({kube::kPersistentVolumeClaims, {"a", "data-c-0"}});
  server.remove(pod_ref(0));
  co_await wait(seconds{10});
  EXPECT_TRUE(pod(0).empty());
  add_claim(0);
  add_pod(0);
  co_await wait(seconds{30});
  CO_ASSERT_EQ(fleet.monitor().violations().size(), 1U);
  co_await fleet.stop();
}

CORO_TEST_F(KubeletTest, AClaimInUseStaysUntilItsPodIsGone) {
  begin();
  co_await make_cluster(3);
  const kube::Ref claim{kube::kPersistentVolumeClaims, {"a", "data-c-2"}};
  server.remove(claim);
  co_await wait(seconds{5});
  EXPECT_TRUE(kube::is_deleting(server.object(claim)));
  server.remove(pod_ref(2));
  co_await wait(seconds{2});
  EXPECT_TRUE(pod(2).empty());
  EXPECT_TRUE(server.object(claim).empty());
  // The new claim is an empty directory: the server joins again, under its old vote.
  add_claim(2);
  add_pod(2);
  co_await wait(seconds{30});
  EXPECT_TRUE(ready(2));
  co_await finish();
}

// Else the pod that is made for a deleted one would keep a deleted claim, which keeps that pod, for
// ever.
CORO_TEST_F(KubeletTest, APodWithoutANodeHoldsNoClaim) {
  begin();
  kubelet.unschedulable.insert(pod_name(0));
  add_claim(0);
  add_pod(0);
  co_await wait(seconds{3});
  const kube::Ref claim{kube::kPersistentVolumeClaims, {"a", "data-c-0"}};
  server.remove(claim);
  co_await wait(seconds{3});
  EXPECT_TRUE(server.object(claim).empty());
  co_await finish();
}

CORO_TEST_F(KubeletTest, AKilledServerIsStartedAgainInItsPod) {
  begin();
  co_await make_cluster(3);
  const auto address = endpoint(1).address;
  kubelet.kill_server({"a", "c-1"});
  co_await wait(milliseconds{100});
  EXPECT_EQ(kube::number_at(container_state(1), {"restartCount"}), 1);
  EXPECT_EQ(kube::number_at(container_state(1), {"lastState", "terminated", "exitCode"}), 137);
  co_await wait(seconds{5});
  EXPECT_TRUE(ready(1));
  EXPECT_EQ(endpoint(1).address, address);
  const auto health = co_await client.health(endpoint(1));
  CO_ASSERT_OK(health);
  EXPECT_EQ(health->http_status, 429);
  co_await finish();
}

CORO_TEST_F(KubeletTest, AServerThatCannotStartBacksOff) {
  begin();
  add(kube::kConfigMaps,
      "a",
      "c-config-init",
      {{"data",
        json::object{{"config.hcl",
                      "initialize \"x\" { request \"bad\" { operation = \"update\"\n path = "
                      "\"auth/none/role/r\" } }\n"}}}});
  add_claim(0);
  add_pod(0);
  co_await wait(seconds{12});
  EXPECT_EQ(kube::text_at(container_state(0), {"state", "waiting", "reason"}), "CrashLoopBackOff");
  EXPECT_EQ(kube::number_at(container_state(0), {"lastState", "terminated", "exitCode"}), 1);
  EXPECT_NE(kube::text_at(container_state(0), {"lastState", "terminated", "message"})
                .find("self-initialization failed"),
            std::string_view::npos);
  co_await finish();
}

CORO_TEST_F(KubeletTest, ADeletedLeaderHandsOverBeforeItsPodGoes) {
  begin();
  co_await make_cluster(3);
  server.remove(pod_ref(0));
  co_await wait(milliseconds{500});
  EXPECT_FALSE(pod(0).empty());
  CO_ASSERT_TRUE(fleet.active("a/c") != nullptr);
  EXPECT_EQ(fleet.active("a/c")->node_id(), "c-1");
  EXPECT_EQ(kube::label_of(pod(1), "openbao-active"), "true");
  co_await wait(seconds{2});
  EXPECT_TRUE(pod(0).empty());
  add_pod(0);
  co_await wait(seconds{5});
  EXPECT_TRUE(ready(0));
  // Ready, but the leader does not replicate to the new address yet.
  const auto* replaced = fleet.find("a/c-0");
  EXPECT_FALSE(replaced->data().group->follows(*replaced));
  co_await wait(seconds{10});
  EXPECT_TRUE(replaced->data().group->follows(*replaced));
  co_await finish();
}

CORO_TEST_F(KubeletTest, APatchedImageRestartsTheServerInPlace) {
  begin();
  co_await make_cluster(3);
  const auto address = endpoint(2).address;
  const auto patch_image = [this](std::string_view image) {
    server.edit(pod_ref(2), [&](kube::Object& object) {
      object["spec"].as_object()["containers"].as_array()[0].as_object()["image"] = image;
    });
  };
  patch_image("openbao/openbao:2.7.3");
  co_await wait(seconds{4});
  EXPECT_EQ(endpoint(2).address, address);
  EXPECT_EQ(fleet.find("a/c-2")->spec.version, "2.7.3");
  EXPECT_TRUE(fleet.find("a/c-2")->data().group->follows(*fleet.find("a/c-2")));
  EXPECT_TRUE(ready(2));
  // An image that nobody has: the server is stopped first and stays down until the image is patched
  // back.
  kubelet.images().break_image("openbao/openbao:9.9.9");
  patch_image("openbao/openbao:9.9.9");
  co_await wait(seconds{5});
  EXPECT_EQ(kube::text_at(container_state(2), {"state", "waiting", "reason"}), "ErrImagePull");
  EXPECT_FALSE(ready(2));
  patch_image("openbao/openbao:2.7.3");
  co_await wait(seconds{4});
  EXPECT_TRUE(ready(2));
  co_await finish();
}

CORO_TEST_F(KubeletTest, OtherPodsRunToTheirEnd) {
  begin();
  json::object container{{"name", "job"}, {"image", "busybox:1"}};
  add(kube::kPods,
      "a",
      "job-x",
      {{"spec",
        json::object{{"restartPolicy", "Never"},
                     {"containers", json::array{std::move(container)}}}}});
  co_await wait(seconds{5});
  const kube::Ref ref{kube::kPods, {"a", "job-x"}};
  EXPECT_EQ(kube::text_at(server.object(ref), {"status", "phase"}), "Succeeded");
  server.remove(ref);
  co_await wait(seconds{1});
  EXPECT_TRUE(server.object(ref).empty());
  co_await finish();
}

}  // namespace bao_kubelet_test
}  // namespace baokeeper::sim
