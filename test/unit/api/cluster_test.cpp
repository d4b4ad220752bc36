#include "baokeeper/api/cluster.hpp"

#include "baokeeper/api/autopilot.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/server_names.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::api {
namespace cluster_test {

using std::chrono::hours;
using testing::Contains;
using testing::ElementsAre;
using testing::Not;

Cluster parsed(const char* text) {
  auto cluster = parse_cluster(kube::parse_or_null(text).as_object());
  EXPECT_TRUE(cluster.ok());
  return cluster.ok() ? *cluster : Cluster{};
}

Cluster with_spec(const std::string& spec) {
  return parsed((R"({"metadata":{"name":"c","namespace":"ns"},"spec":)" + spec + "}").c_str());
}

TEST(Cluster, NeedsANameAndANamespace) {
  EXPECT_TRUE(parse_cluster({}).is(ErrorKind::Malformed));
  EXPECT_TRUE(parse_cluster({{"metadata", {{"name", "c"}}}}).is(ErrorKind::Malformed));
  EXPECT_TRUE(parse_cluster({{"metadata", "text"}}).is(ErrorKind::Malformed));
}

TEST(Cluster, KnowsTheUidThatItHadInTheOtherApiGroup) {
  const auto moved = parsed(R"({"metadata":{"name":"c","namespace":"ns","uid":"new",
      "annotations":{"migration.kubebao.org/source-uid":"old"}}})");
  EXPECT_TRUE(moved.has_uid("new"));
  EXPECT_TRUE(moved.has_uid("old"));
  EXPECT_FALSE(moved.has_uid("another"));
  EXPECT_FALSE(moved.has_uid(""));
  const auto never_moved = parsed(R"({"metadata":{"name":"c","namespace":"ns","uid":"u"}})");
  EXPECT_FALSE(never_moved.has_uid(""));
}

TEST(Cluster, ReadsItsMetadata) {
  const auto cluster = parsed(R"({"metadata":{"name":"c","namespace":"ns","uid":"u",
      "resourceVersion":"12","generation":3,"deletionTimestamp":"2026-11-23T03:24:00Z",
      "finalizers":["a","openbao.org/openbaocluster-finalizer",7],
      "annotations":{"k":"v","odd":1}}})");
  EXPECT_EQ(cluster.key.text(), "ns/c");
  EXPECT_EQ(cluster.uid, "u");
  EXPECT_EQ(cluster.resource_version, "12");
  EXPECT_EQ(cluster.generation, 3);
  EXPECT_TRUE(cluster.deleting);
  EXPECT_TRUE(cluster.has_finalizer(kClusterFinalizer));
  EXPECT_FALSE(cluster.has_finalizer("b"));
  EXPECT_EQ(cluster.annotation("k"), "v");
  EXPECT_EQ(cluster.annotation("odd"), "");
}

TEST(Cluster, AnEmptySpecReadsAsTheSchemaDefaults) {
  const auto cluster = with_spec("{}");
  EXPECT_EQ(cluster.replicas(), 3);
  EXPECT_EQ(cluster.profile(), Profile::Unset);
  EXPECT_TRUE(cluster.tls_enabled());
  EXPECT_EQ(cluster.tls_mode(), TlsMode::OperatorManaged);
  EXPECT_EQ(cluster.rotation_period(), hours(720));
  EXPECT_EQ(cluster.deletion_policy(), DeletionPolicy::Retain);
  EXPECT_FALSE(cluster.self_init());
  EXPECT_FALSE(cluster.public_service_wanted());
  EXPECT_FALSE(cluster.metrics_only_port().has_value());
  EXPECT_FALSE(cluster.initialized());
  EXPECT_FALSE(cluster.release().has_value());
}

TEST(Cluster, MembersOfTheWrongTypeReadAsAbsent) {
  const auto cluster = with_spec(
      R"({"replicas":"three","version":7,"tls":[],"selfInit":"yes","profile":{},"paused":"no",
          "observability":1,"service":"x"})");
  EXPECT_EQ(cluster.replicas(), 3);
  EXPECT_EQ(cluster.version(), "");
  EXPECT_TRUE(cluster.tls_enabled());
  EXPECT_FALSE(cluster.self_init());
  EXPECT_FALSE(cluster.paused());
  EXPECT_FALSE(cluster.public_service_wanted());
  const auto odd = parsed(R"({"metadata":{"name":"c","namespace":"ns"},"spec":[],"status":"x"})");
  EXPECT_TRUE(odd.spec.empty());
}

TEST(Cluster, OidcNeedsSelfInitialisation) {
  EXPECT_FALSE(with_spec(R"({"selfInit":{"enabled":false,"oidc":{"enabled":true}}})").oidc());
  EXPECT_TRUE(with_spec(R"({"selfInit":{"enabled":true,"oidc":{"enabled":true}}})").oidc());
  Cluster made = with_spec(R"({"selfInit":{"enabled":false,"oidc":{"audience":"new"}}})");
  kube::make_at(made.status, {"workload", "selfInit"})["applied"] = {
      {"hash", "h"}, {"enabled", true}, {"oidc", true}, {"audience", "old"}};
  EXPECT_TRUE(made.self_init()) << "read only once";
  EXPECT_TRUE(made.oidc());
  EXPECT_EQ(executor_audience(made, "otherwise"), "old");
  EXPECT_EQ(self_init_record(made).hash, "off");
}

TEST(Cluster, TheNewerSpellingOfARestartWins) {
  EXPECT_EQ(with_spec(R"({"maintenance":{"restartAt":" a "}})").restart_at(), "a");
  EXPECT_EQ(
      with_spec(R"({"maintenance":{"restartAt":"a"},"runtime":{"restartAt":"b"}})").restart_at(),
      "b");
}

TEST(Cluster, MetricsListenerNeedsMetrics) {
  constexpr auto kListener = R"("metricsOnlyListener":{"enabled":true})";
  const auto with = [&](const std::string& enabled) {
    return with_spec(R"({"observability":{"metrics":{"enabled":)" + enabled + "," + kListener +
                     "}}}");
  };
  EXPECT_EQ(with("true").metrics_only_port(), 8202);
  EXPECT_FALSE(with("false").metrics_only_port().has_value());
}

TEST(Cluster, ImageComesFromTheVersionUnlessGiven) {
  const auto derived = wanted_release(with_spec(R"({"version":" v2.7.2 "})"), "openbao/openbao");
  EXPECT_EQ(derived, (Release{"v2.7.2", "openbao/openbao:2.7.2", false}))
      << "OpenBao's tags have no v";
  const auto given =
      wanted_release(with_spec(R"({"version":"2.7.2","image":"r/bao:x"})"), "openbao/openbao");
  EXPECT_EQ(given.image, "r/bao:x");
}

TEST(Cluster, TheSameVersionInAnotherSpellingIsNoUpgrade) {
  const auto wanted = [](const Release& running, const char* version, bool initialized = true) {
    Cluster cluster = with_spec(R"({"version":")" + std::string(version) + "\"}");
    cluster.status["release"] = to_json(running);
    cluster.status["initialized"] = initialized;
    return wanted_release(cluster, "r/bao");
  };
  const Release plain{"2.7.2", "r/bao:2.7.2", false};
  const Release with_v{"v2.7.2", "r/bao:v2.7.2", false};  // as an earlier Baokeeper made it
  EXPECT_EQ(wanted(plain, "v2.7.2"), plain);
  EXPECT_EQ(wanted(with_v, "v2.7.2"), with_v);
  EXPECT_EQ(wanted(with_v, "2.7.2"), with_v);
  EXPECT_EQ(wanted(with_v, "v2.7.3").image, "r/bao:2.7.3");
  EXPECT_EQ(wanted(with_v, "v2.7.2", false).image, "r/bao:2.7.2") << "it can never have started";
}

TEST(Cluster, AnUpgradeKeepsTheTagThatItBeganWith) {
  Cluster cluster = with_spec(R"({"version":"v2.7.2"})");
  cluster.status["initialized"] = true;
  cluster.status["release"] = to_json(Release{"v2.6.2", "r/bao:v2.6.2", false});
  cluster.status["upgrade"] = {{"fromVersion", "v2.6.2"},
                               {"fromImage", "r/bao:v2.6.2"},
                               {"targetVersion", "v2.7.2"},
                               {"targetImage", "r/bao:v2.7.2"}};
  EXPECT_EQ(wanted_release(cluster, "r/bao").image, "r/bao:v2.7.2");
  cluster.spec["version"] = "v2.6.2";
  EXPECT_EQ(wanted_release(cluster, "r/bao").image, "r/bao:v2.6.2") << "back to where it began";
}

TEST(Cluster, ReadsTheAcceptedReleaseBack) {
  const Release accepted{"2.7.2", "openbao/openbao:2.7.2", true};
  Cluster cluster = with_spec("{}");
  cluster.status["release"] = to_json(accepted);
  EXPECT_EQ(cluster.release(), accepted);
  cluster.status["release"] = {{"version", "2.7.2"}};
  EXPECT_FALSE(cluster.release().has_value()) << "half a release is none";
}

TEST(Cluster, InitImageOfTheOtherOperatorIsNotUsed) {
  const auto with_image = [](const std::string& image) {
    return init_image(with_spec(R"({"initContainer":{"image":")" + image + R"("}})"), "ours:1");
  };
  EXPECT_EQ(with_image(""), "ours:1");
  EXPECT_EQ(with_image("ghcr.io/dc-tec/openbao-init:0.4.0"), "ours:1");
  EXPECT_EQ(with_image("localhost:5000/mirror/openbao-init@sha256:00"), "ours:1");
  EXPECT_EQ(with_image("localhost:5000/baokeeper"), "localhost:5000/baokeeper");
  EXPECT_EQ(with_image("registry/anything:2"), "ours:1") << "refused by validate()";
}

TEST(Names, AreThoseOfTheApi) {
  const auto cluster = with_spec("{}");
  EXPECT_EQ(pod_name(cluster, 2), "c-2");
  EXPECT_EQ(volume_claim_name(cluster, 0), "data-c-0");
  EXPECT_EQ(role_binding_name(cluster), "c-serviceaccount-rolebinding");
  EXPECT_EQ(role_name(with_spec(R"({"serviceAccount":{"name":"own"}})")), "own-role");
  EXPECT_EQ(tls_server_secret_name(cluster), "c-tls-server");
  EXPECT_EQ(root_token_name(cluster), "c-root-token");
}

TEST(Labels, SelectOneClusterAndTellServersFromJobs) {
  EXPECT_EQ(cluster_selector("c"),
            "app.kubernetes.io/name=openbao,"
            "app.kubernetes.io/managed-by=openbao-operator,openbao.org/cluster=c");
  EXPECT_FALSE(base_labels("c").contains(kComponentLabel));
  EXPECT_EQ(server_labels("c").at(kComponentLabel), "openbaocluster");
  EXPECT_TRUE(is_reserved_pod_label("openbao-active"));
  EXPECT_TRUE(is_reserved_pod_label("openbao.org/anything"));
  EXPECT_FALSE(is_reserved_pod_label("team"));
}

TEST(ServerNames, CoverPodsAndServicesButNotTheNamespace) {
  const auto names = server_names(with_spec(
      R"({"replicas":2,"tls":{"enabled":true,"extraSANs":["bao.example.com","192.0.2.7","::1"]}})"));
  EXPECT_THAT(names.dns, Contains("c-1.c.ns.svc"));
  EXPECT_THAT(names.dns, Contains("c-1.c.ns.svc.cluster.local"));
  EXPECT_THAT(names.dns, Contains("c-active.ns.svc"));
  EXPECT_THAT(names.dns, Contains("openbao-cluster-c.local"));
  EXPECT_THAT(names.dns, Contains("bao.example.com"));
  EXPECT_THAT(names.dns, Not(Contains("c-2.c.ns.svc")));
  EXPECT_THAT(names.dns, Not(Contains("*.ns.svc")));
  EXPECT_THAT(names.dns, Not(Contains("c-public.ns.svc")));
  EXPECT_THAT(names.ip_addresses, ElementsAre("127.0.0.1", "192.0.2.7", "::1"));
  EXPECT_THAT(server_names(with_spec(R"({"service":{}})")).dns, Contains("c-public.ns.svc"));
  EXPECT_THAT(server_names(with_spec("{}"), "corp.test").dns,
              Contains("c-active.ns.svc.corp.test"));
}

TEST(ServerNames, TheDomainIsThatOfThePodsResolver) {
  const auto of = [](const std::string& search) {
    return cluster_domain_in("# search a.svc.no svc.no\nnameserver 10.96.0.10\nsearch " + search +
                             "\noptions ndots:5\n");
  };
  EXPECT_EQ(of("ns.svc.corp.test svc.corp.test corp.test ec2.internal"), "corp.test");
  EXPECT_EQ(of("svc.svc.corp.test. svc.corp.test. corp.test."), "corp.test");
  EXPECT_EQ(of("svc.example.com example.com"), "cluster.local");  // a machine, not a pod
  EXPECT_EQ(cluster_domain_in(""), "cluster.local");
}

Cluster with_blue_green(const std::string& members) {
  Cluster cluster = with_spec(R"({"version":"2.6.2","replicas":2,"tls":{"enabled":true}})");
  cluster.status["blueGreen"] = kube::parse_or_null(members);
  return cluster;
}

constexpr const char* kRevision = "9a193fe604dd8ef0";

TEST(Names, AreThoseOfTheRevisionThatServes) {
  const auto cluster = with_blue_green(R"({"phase":"Idle","blueRevision":"9a193fe604dd8ef0"})");
  EXPECT_EQ(stateful_set_name(cluster), "c-9a193fe604dd8ef0");
  EXPECT_EQ(volume_claim_name(cluster, 1), "data-c-9a193fe604dd8ef0-1");
  EXPECT_EQ(pod_host(cluster, 1), "c-9a193fe604dd8ef0-1.c.ns.svc");
  EXPECT_EQ(config_map_name(cluster, "430e99cd8243bf2e11"), "c-config-430e99cd8243bf2e");
  EXPECT_EQ(accepted_map_name(cluster, kRevision), "c-accepted-9a193fe604dd8ef0");
  EXPECT_EQ(self_init_map_name(cluster), "c-config-init");
  EXPECT_EQ(headless_service_name(cluster), "c");
  EXPECT_EQ(pod_name(cluster, "", 0), "c-0");
}

TEST(Names, TellTheRevisionOfWhatTheyAreOf) {
  const auto cluster = with_spec("{}");
  EXPECT_EQ(revision_of_pod(cluster, "c-2"), "");
  EXPECT_EQ(revision_of_pod(cluster, "c-9a193fe604dd8ef0-2"), kRevision);
  EXPECT_EQ(revision_of_accepted_map(cluster, "c-accepted"), "");
  EXPECT_EQ(revision_of_accepted_map(cluster, "c-accepted-9a193fe604dd8ef0"), kRevision);
  for (const auto* other : {"c",
                            "c-",
                            "c-x",
                            "cc-2",
                            "c-b-2",
                            "c-9a193fe604dd8ef-2",
                            "upgrade-c-2",
                            "c-9A193FE604DD8EF0-2",
                            "c-9a193fe604dd8ef0",
                            "c-config-init"}) {
    EXPECT_FALSE(revision_of_pod(cluster, other)) << other;
    EXPECT_FALSE(revision_of_accepted_map(cluster, other)) << other;
  }
}

TEST(ServerNames, AreThoseOfBothColoursWhileAnUpgradeRuns) {
  auto upgrade = with_blue_green(R"({"phase":"DeployingGreen","blueControllerRevision":"c-7c9f",
      "blueReplicas":1,"greenRevision":"9a193fe604dd8ef0","greenVersion":"2.7.2","greenImage":"b:2",
      "greenReplicas":3})");
  const auto names = server_names(upgrade).dns;
  EXPECT_THAT(names, Contains("c-0.c.ns.svc"));
  EXPECT_THAT(names, Not(Contains("c-1.c.ns.svc"))) << "as many as the upgrade began with";
  EXPECT_THAT(names, Contains("c-9a193fe604dd8ef0-2.c.ns.svc.cluster.local"));
  EXPECT_FALSE(is_retired_server_name(upgrade, "c-1111111111111111-0.c.ns.svc"))
      << "nothing leaves a certificate before the upgrade is over";
}

TEST(ServerNames, ThoseOfRetiredServersAreKnown) {
  const auto cluster = with_blue_green(R"({"phase":"Idle","blueRevision":"9a193fe604dd8ef0"})");
  EXPECT_TRUE(is_retired_server_name(cluster, "c-0.c.ns.svc"));
  EXPECT_TRUE(is_retired_server_name(cluster, "c-1111111111111111-0.c.ns.svc.cluster.local"));
  EXPECT_FALSE(is_retired_server_name(cluster, "c-9a193fe604dd8ef0-5.c.ns.svc"));
  EXPECT_FALSE(is_retired_server_name(cluster, "c-0.example.com"));
  EXPECT_FALSE(is_retired_server_name(with_spec("{}"), "c-5.c.ns.svc"));
}

TEST(ParseCluster, DeclaresTheAuditDevicesOfRequests) {
  const std::string device =
      R"({"name":"a","operation":"update","path":"sys/audit/file","auditDevice":{"type":"file"}})";
  const auto spec = [](const std::string& requests, const std::string& more = "") {
    return with_spec(R"({"selfInit":{"enabled":true,"requests":[)" + requests + "]}" + more + "}");
  };
  const auto moved = spec(device + R"(,{"name":"b","path":"sys/policies/acl/b"})");
  EXPECT_EQ(kube::canonical_text(kube::at(moved.spec, {"audit"})),
            R"([{"path":"file","type":"file"}])");
  EXPECT_EQ(kube::array_at(moved.spec, {"selfInit", "requests"}).size(), 1U);

  const auto stays = [&](const api::Cluster& cluster) {
    return kube::array_at(cluster.spec, {"selfInit", "requests"}).size() == 1 &&
           !cluster.spec.contains("audit");
  };
  EXPECT_TRUE(stays(spec(device, R"(,"configuration":{"unsafeAllowAPIAuditCreation":true})")));
  EXPECT_TRUE(stays(spec(R"({"allowFailure":true,)" + device.substr(1))));
  EXPECT_TRUE(stays(spec(R"({"name":"b","path":"sys/policies/acl/b"})")));
}

TEST(ParseCluster, KnowsWhetherRequestsCreateALogin) {
  const auto creates = [](const std::string& operation, const std::string& path) {
    return creates_login(with_spec(R"({"selfInit":{"enabled":true,"requests":[{"operation":")" +
                                   operation + R"(","path":")" + path + R"("}]}})"));
  };
  EXPECT_TRUE(creates("update", "auth/userpass/users/a"));
  EXPECT_TRUE(creates("create", "team/auth/jwt/role/a"));
  EXPECT_FALSE(creates("update", "sys/auth/userpass")) << "a method without anybody in it";
  EXPECT_FALSE(creates("read", "auth/userpass/users/a"));
  EXPECT_FALSE(creates("update", "sys/mounts/kv"));
  EXPECT_FALSE(creates_login(with_spec(R"({"selfInit":{"enabled":true}})")));
}

TEST(Autopilot, FollowsTheSizeAndWhatTheServerAccepts) {
  const auto three = autopilot(with_spec("{}"));
  EXPECT_EQ(three, (Autopilot{true, "5m", "10s", 1000, 3, "10s"}));
  const auto one = autopilot(with_spec(
      R"({"replicas":1,"configuration":{"raft":{"autopilot":{"cleanupDeadServers":true}}}})"));
  EXPECT_FALSE(one.cleanup_dead_servers) << "the server refuses cleanup with a quorum below 3";
  EXPECT_EQ(one.min_quorum, 1);
  const auto own = autopilot(with_spec(
      R"({"configuration":{"raft":{"autopilot":{"cleanupDeadServers":false,"minQuorum":5,
          "maxTrailingLogs":7,"serverStabilizationTime":"3s"}}}})"));
  EXPECT_EQ(own, (Autopilot{false, "5m", "10s", 7, 5, "3s"}));
  EXPECT_EQ(to_json(own).at("server_stabilization_time"), "3s");
}

}  // namespace cluster_test
}  // namespace baokeeper::api
