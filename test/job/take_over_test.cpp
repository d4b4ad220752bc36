// Taking clusters over from the Go operator and giving them back, against the API server in memory:
// with its objects as its chart leaves them, and with a failure at each write.
#include "baokeeper/takeover/take_over.hpp"

#include "coro.hpp"
#include "sim/kube/api_client.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/other_operator.hpp"

#include <gmock/gmock.h>

#include <fstream>
#include <set>
#include <sstream>

namespace baokeeper::takeover {
namespace take_over_test {

using kube::Object;
using kube::Ref;
using testing::ElementsAre;
using testing::HasSubstr;
using namespace std::chrono_literals;

constexpr const char* kNamespace = "openbao-operator-system";
constexpr const char* kAccount = "openbao-operator-controller";

Object json(std::string_view text) { return kube::parse_or_null(text).as_object(); }

Object deployment(const char* program) {
  Object made = json(R"({"metadata":{"labels":{"helm.sh/chart":"openbao-operator-0.6.3"}},
    "spec":{"replicas":2,"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},
    "spec":{"containers":[{"name":"manager","image":"ghcr.io/kubebao/openbao-operator:0.6.3",
      "env":[{"name":"OPERATOR_SERVICE_ACCOUNT_NAME","value":"openbao-operator-controller"}]}]}}}})");
  made.at("spec").at("template").at("spec").at("containers").at(0).as_object()["command"] =
      kube::json::array{"/manager", program};
  return made;
}

const Ref kController{api::kDeployments, {kNamespace, "openbao-operator-controller"}};
const Ref kProvisioner{api::kDeployments, {kNamespace, "openbao-operator-provisioner"}};
const Ref kBinding{api::kAdmissionBindings,
                   {"", "openbao-operator-openbao-lock-managed-resource-mutations-binding"}};
const Ref kServiceAccount{kube::kServiceAccounts, {kNamespace, kAccount}};
const Ref kLease{kube::kLeases, {kNamespace, "openbao-controller-leader.openbao.org"}};
const Ref kNote{kube::kConfigMaps, {kNamespace, "baokeeper-taken-over"}};
const Ref kTenant{kube::kOpenBaoTenants, {"other", "team"}};
const Ref kCluster{kube::kOpenBaoClusters, {"other", "vault"}};
const Ref kServers{kube::kStatefulSets, {"other", "vault"}};
const Ref kOldPod{kube::kPods, {kNamespace, "openbao-operator-controller-6f-x"}};

struct World : test::CoroTest {
  World() {
    server.add({kube::kNamespaces, {"", kNamespace}}, {});
    server.add({kube::kNamespaces, {"", "other"}}, {});
  }

  void other_operator() {
    server.add(kController, deployment("controller"));
    server.add(kProvisioner, deployment("provisioner"));
    server.add(kBinding, json(R"({"metadata":{"labels":{"helm.sh/chart":"openbao-operator-0.6.3"}},
      "spec":{"policyName":"openbao-operator-openbao-lock-managed-resource-mutations","validationActions":["Deny"]}})"));
    server.add({api::kAdmissionBindings, {"", "team-rules"}},
               json(R"({"spec":{"policyName":"team-rules","validationActions":["Deny"]}})"));
    server.add(kServiceAccount,
               json(R"({"metadata":{"labels":{"app.kubernetes.io/managed-by":"Helm"},
      "annotations":{"meta.helm.sh/release-name":"openbao-operator",
                     "meta.helm.sh/release-namespace":"openbao-operator-system"}}})"));
    server.add(kLease, json(R"({"spec":{"holderIdentity":"openbao-operator-controller-6f-x_0a1b",
      "leaseDurationSeconds":15,"leaseTransitions":3}})"));
    server.add(
        kTenant,
        json(R"({"metadata":{"finalizers":["a/b","openbao.org/openbaotenant-finalizer"]}})"));
  }

  /// The definition that another release of the other operator brought.
  void other_group() {
    const auto kind = kube::in_other_group(kube::kOpenBaoClusters);
    const std::string name = std::string(kind.plural) + "." + std::string(kind.group);
    server.add({kube::kCustomResourceDefinitions, {"", name}},
               json(R"({"spec":{"group":"kubebao.org","scope":"Namespaced",
      "names":{"plural":"openbaoclusters","kind":"OpenBaoCluster"},"versions":[{"name":"v1alpha1","served":true,
      "schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}})"));
  }

  /// Without force, as the other operator writes status.
  sim::Reply apply(const Ref& ref, std::string_view body, std::string manager) {
    sim::Request request;
    request.verb = sim::Verb::Apply;
    request.ref = ref;
    request.body = json(body);
    request.body["apiVersion"] = ref.resource.api_version();
    request.body["kind"] = ref.resource.kind;
    request.write.field_manager = std::move(manager);
    request.subresource = request.body.contains("status") ? "status" : "";
    return server.perform(request);
  }

  static std::string servers_with(const std::string& container) {
    return R"({"metadata":{"labels":{"openbao.org/cluster":"vault"}},"spec":{"serviceName":"vault",
      "selector":{"matchLabels":{"a":"b"}},
      "template":{"metadata":{"labels":{"a":"b","openbao.org/component":"server"}},
      "spec":{"containers":[{"image":"i","command":[")" +
           std::string(container == "ours" ? api::kPodProgram : "/utils/bao-wrapper") +
           R"("],"name":")" + container + R"("}]}}}})";
  }

  /// As this operator leaves one.
  void our_cluster() {
    server.add(kCluster, json(R"({"spec":{"version":"2.6.2"}})"));
    const auto* told = R"({"status":{"phase":"Running","conditions":[{"type":"Ready"}]}})";
    const auto* noted = R"({"status":{"release":{"version":"2.6.2"}}})";
    EXPECT_TRUE(apply(kCluster, told, "baokeeper-status").ok());
    EXPECT_TRUE(apply(kCluster, noted, "baokeeper-operations").ok());
    EXPECT_TRUE(apply(kServers, servers_with("ours"), "baokeeper-workload").ok());
  }

  void old_pod() {
    server.add(kOldPod, json(R"({"metadata":{"labels":{"pod-template-hash":"6f"},"ownerReferences":[
    {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"openbao-operator-controller-6f","uid":"u"}]},
    "spec":{"containers":[{"name":"manager","image":"i"}]}})"));
  }

  async::Task<Result<Done>> run(bool back = false) {
    said.clear();
    TakeOver work(client, clock, release, std::chrono::minutes{3});
    work.on_step([this](const std::string& sentence) { said.push_back(sentence); });
    work.on_deployment([this](const Object& deployment, const std::string& sentence) {
      told.push_back(sentence);
      if (git_owns_it) {
        server.edit({api::kDeployments, kube::key_of(deployment)},
                    [](Object& live) { kube::make_at(live, {"spec"})["replicas"] = 2; });
      }
    });
    const auto done = back ? co_await work.give_back() : co_await work.take();
    co_return done;
  }

  std::int64_t replicas(const Ref& ref) {
    return kube::number_at(server.object(ref), {"spec", "replicas"}, -1);
  }
  bool exists(const Ref& ref) { return !server.object(ref).empty(); }
  std::string owner() {
    return std::string(kube::annotation_of(server.object(kServiceAccount), api::kHelmRelease));
  }
  void expect_taken() {
    EXPECT_EQ(replicas(kController), 0);
    EXPECT_EQ(replicas(kProvisioner), 0);
    EXPECT_FALSE(exists(kBinding));
    EXPECT_TRUE(exists({api::kAdmissionBindings, {"", "team-rules"}}));
    EXPECT_EQ(kube::text_at(server.object(kLease), {"spec", "holderIdentity"}), "");
    EXPECT_EQ(owner(), "baokeeper");
    EXPECT_EQ(kube::array_at(server.object(kTenant), {"metadata", "finalizers"}).size(), 1U);
  }
  void expect_given_back() {
    EXPECT_EQ(replicas(kController), 2);
    EXPECT_EQ(replicas(kProvisioner), 2);
    EXPECT_EQ(kube::at(server.object(kBinding), {"spec", "validationActions"}).as_array().size(),
              1U);
    EXPECT_EQ(owner(), "openbao-operator");
    EXPECT_FALSE(exists(kNote));
  }

  sim::ApiServer server{context, clock};
  sim::ApiClient client{server, "take-over"};
  TakeOverRelease release{
      kNamespace, "baokeeper", kAccount, kNote.key.name, "no-such-record", {}, {}};
  std::vector<std::string> said;
  std::vector<std::string> told;
  bool git_owns_it = false;  // and starts the other operator again
};

CORO_TEST_F(World, TakesEverythingAndGivesItBack) {
  other_operator();
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  expect_taken();
  EXPECT_THAT(said, testing::Contains(HasSubstr("helm uninstall baokeeper")));
  EXPECT_EQ(told.size(), 2U);

  const auto writes = client.writes();
  const auto again = co_await run();
  CO_ASSERT_OK(again);
  EXPECT_EQ(client.writes(), writes) << "a second run changes nothing";

  const auto back = co_await run(true);
  CO_ASSERT_OK(back);
  expect_given_back();
}

/// A ServiceAccount with the labels of a chart.
std::string account_of(const std::string& release, const std::string& chart) {
  return R"({"metadata":{"labels":{"app.kubernetes.io/instance":")" + release +
         R"(","helm.sh/chart":")" + chart + R"("}},"automountServiceAccountToken":)" +
         (release == "baokeeper" ? "false}" : "true}");
}

struct InstalledByHelm3 : World {
  InstalledByHelm3() {
    other_operator();
    write_as_helm_3();
    const auto* role = R"({"metadata":{"annotations":{"eks.amazonaws.com/role-arn":"r"}}})";
    EXPECT_TRUE(apply(kServiceAccount, role, "terraform").ok());
  }

  void write_as_helm_3(const std::string& chart = "openbao-operator-0.6.3") {
    sim::Request request{.verb = sim::Verb::MergePatch, .ref = kServiceAccount};
    request.body = json(account_of("openbao-operator", chart));
    request.write.field_manager = "helm";
    EXPECT_TRUE(server.perform(request).ok());
  }

  /// Helm 4 applies on the server, and does not force.
  int upgrade_with_helm_4() {
    return apply(kServiceAccount, account_of("baokeeper", "baokeeper-0.2.0"), "helm").status;
  }
};

CORO_TEST_F(InstalledByHelm3, LeavesAServiceAccountThatHelm4CanUpgrade) {
  EXPECT_EQ(upgrade_with_helm_4(), 409);
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  EXPECT_EQ(kube::label_of(server.object(kServiceAccount), "helm.sh/chart"),
            "openbao-operator-0.6.3")
      << "the way back needs the labels";
  EXPECT_EQ(upgrade_with_helm_4(), 200);
  const auto* other = R"({"metadata":{"annotations":{"eks.amazonaws.com/role-arn":"x"}}})";
  EXPECT_EQ(apply(kServiceAccount, other, "somebody").status, 409) << "others keep their fields";
}

CORO_TEST_F(InstalledByHelm3, RepairsAServiceAccountThatAnEarlierReleaseTookOver) {
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  write_as_helm_3("openbao-operator-0.6.4");  // owns a label, as after such a take-over
  server.remove(kController);
  server.remove(kProvisioner);
  const auto again = co_await run();
  CO_ASSERT_OK(again);
  EXPECT_EQ(upgrade_with_helm_4(), 200);
}

CORO_TEST_F(World, GivesBackAServiceAccountThatHelmRemovedWithThisRelease) {
  other_operator();
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  server.remove(kServiceAccount);
  const auto back = co_await run(true);
  CO_ASSERT_OK(back);
  expect_given_back();
}

CORO_TEST_F(World, TheOtherOperatorCanWriteWhatItGetsBack) {
  other_operator();
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  our_cluster();
  const auto back = co_await run(true);
  CO_ASSERT_OK(back);
  EXPECT_EQ(kube::object_at(server.object(kCluster), {"status"}), json(R"({"phase":"Running"})"));
  EXPECT_TRUE(apply(kCluster, R"({"status":{"phase":"Upgrading"}})", "theirs").ok());
  EXPECT_TRUE(apply(kServers, servers_with("theirs"), "openbao-operator").ok());
  EXPECT_THAT(said, testing::Contains(HasSubstr("other/vault has Baokeeper's pods")));
  const Object servers = server.object(kServers);
  EXPECT_EQ(kube::array_at(servers, {"spec", "template", "spec", "containers"}).size(), 1U);
}

CORO_TEST_F(World, LeavesAClusterInAnOperationAsItIs) {
  other_operator();
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  our_cluster();
  EXPECT_TRUE(apply(kCluster, R"({"status":{"upgrade":{"fromVersion":"2.6.2"}}})", "any").ok());
  const Object before = server.object(kCluster);
  const auto back = co_await run(true);
  CO_ASSERT_OK(back);
  expect_given_back();
  EXPECT_EQ(server.object(kCluster), before);
  EXPECT_THAT(said, testing::Contains(HasSubstr("other/vault is in the middle of an operation")));
}

CORO_TEST_F(World, LeavesTheClustersOfAnotherInstallationAlone) {
  other_operator();
  our_cluster();
  const Object cluster = server.object(kCluster);
  const Object servers = server.object(kServers);
  for (const bool by_label : {false, true}) {
    release.watch_namespaces.assign(by_label ? 0 : 1, "team");
    release.watch_selector = kube::LabelSelector::parse(by_label ? "team=a" : "").value();
    const auto taken = co_await run();
    CO_ASSERT_OK(taken);
    const auto back = co_await run(true);
    CO_ASSERT_OK(back);
    expect_given_back();
    EXPECT_EQ(server.object(kCluster), cluster);
    EXPECT_EQ(server.object(kServers), servers);
    EXPECT_THAT(said, testing::Contains(HasSubstr("other/vault belongs to another installation")));
  }

  release.watch_namespaces = {"team", "other"};
  release.watch_selector = kube::LabelSelector::parse("!team").value();
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  const auto back = co_await run(true);
  CO_ASSERT_OK(back);
  EXPECT_THAT(said, testing::Contains(HasSubstr("other/vault is the other operator's again")));
}

/// test/manifests_test.py looks whether the chart grants each of them.
CORO_TEST_F(World, MakesNoOtherCallsThanThoseThatTheChartGrants) {
  other_operator();
  our_cluster();
  std::set<std::string> calls;
  std::size_t seen = 0;
  const auto note_calls_of = [&](const std::string& job) {
    for (const auto& entries = client.journal().entries(); seen < entries.size(); ++seen) {
      calls.insert(job + " " + entries[seen].call());
    }
  };
  for (const bool removed : {false, true}) {
    const auto taken = co_await run();
    CO_ASSERT_OK(taken);
    note_calls_of("take-over");
    if (removed) {
      server.remove(kServiceAccount);
    }
    const auto back = co_await run(true);
    CO_ASSERT_OK(back);
    note_calls_of("give-back");
  }
  std::string made;
  for (const auto& call : calls) {
    made += call + "\n";
  }
  std::ostringstream known;
  known << std::ifstream("test/job/take_over_calls.txt").rdbuf();
  EXPECT_EQ(made, known.str());
}

CORO_TEST_F(World, WaitsUntilTheOtherOperatorHasEnded) {
  other_operator();
  old_pod();
  const auto late = co_await run();
  CO_ASSERT_TRUE(!late.ok());
  EXPECT_THAT(late.error().message, HasSubstr("openbao-operator-controller-6f-x"));
  EXPECT_TRUE(exists(kBinding)) << "its policies hold as long as it may write";
  kube::DeleteOptions now;
  now.grace_seconds = 0;
  server.remove(kOldPod, now);
  const auto done = co_await run();
  CO_ASSERT_OK(done);
  expect_taken();
}

CORO_TEST_F(World, SaysThatSomebodyStartsTheOtherOperatorAgain) {
  other_operator();
  old_pod();
  git_owns_it = true;
  const auto done = co_await run();
  CO_ASSERT_TRUE(!done.ok());
  EXPECT_THAT(done.error().message, HasSubstr("Argo CD or Flux"));
  EXPECT_TRUE(exists(kBinding));
}

CORO_TEST_F(World, TriesAgainWhereTheServerIsBusy) {
  other_operator();
  client.faults =
      sim::when([](const sim::Call& call) { return call.write > 0; }, sim::Fault::refuse(500), 4);
  const auto done = co_await run();
  CO_ASSERT_OK(done);
  expect_taken();
}

CORO_TEST_F(World, LeavesTheLeaseOfThisReleaseAlone) {
  other_operator();
  server.edit(kLease, [](Object& lease) {
    kube::make_at(lease, {"spec"})["holderIdentity"] = "baokeeper-77-y";
  });
  const auto done = co_await run();
  CO_ASSERT_OK(done);
  EXPECT_EQ(kube::text_at(server.object(kLease), {"spec", "holderIdentity"}), "baokeeper-77-y");
}

CORO_TEST_F(World, StopsNobodyWhoLooksAfterClustersOfTheOtherGroup) {
  other_operator();
  other_group();
  const Ref theirs{kube::in_other_group(kube::kOpenBaoClusters), {"other", "a"}};
  server.add(theirs, {});
  const auto refused = co_await run();
  CO_ASSERT_TRUE(!refused.ok());
  EXPECT_THAT(refused.error().message, HasSubstr("--set apiGroup=kubebao.org"));
  EXPECT_EQ(client.writes(), 0U);

  Object moved;
  kube::make_at(moved, {"metadata", "annotations"})[api::kSourceUidAnnotation] =
      std::string(kube::uid_of(server.object(theirs)));
  server.add({kube::kOpenBaoClusters, {"other", "a"}}, std::move(moved));
  const auto taken = co_await run();
  CO_ASSERT_OK(taken);
  expect_taken();
}

CORO_TEST_F(World, SucceedsWhereThereIsNoOtherOperator) {
  server.add(kServiceAccount, {});
  const auto done = co_await run();
  CO_ASSERT_OK(done);
  EXPECT_THAT(said, ElementsAre(HasSubstr("nothing to take over")));
  EXPECT_EQ(client.writes(), 0U);
  const auto back = co_await run(true);
  CO_ASSERT_OK(back);
  EXPECT_EQ(client.writes(), 0U);
}

CORO_TEST_F(World, RefusesANamespaceThatTheClustersDoNotAdmit) {
  server.add({api::kDeployments, {"other", "bao-controller"}}, deployment("controller"));
  const auto done = co_await run();
  CO_ASSERT_TRUE(!done.ok());
  EXPECT_THAT(done.error().message, HasSubstr("--namespace other --set takeOver=true"));
  EXPECT_EQ(client.writes(), 0U);

  // An upgrade of this release must not fail because of somebody else's operator.
  server.add({api::kDeployments, {kNamespace, "baokeeper"}},
             json(R"({"metadata":{"labels":{"app.kubernetes.io/instance":"baokeeper"}}})"));
  const auto upgraded = co_await run();
  EXPECT_TRUE(upgraded.ok());
  EXPECT_EQ(client.writes(), 0U);
}

/// What is interrupted at any write is finished by the next run, and can be given back whole.
struct Interrupted : World {
  async::Task<void> at_write(std::size_t n, sim::Fault fault) {
    other_operator();
    client.faults = sim::nth_write(n, std::move(fault));
    const auto first = co_await run();
    client.faults = {};
    const auto second = co_await run();
    CO_ASSERT_OK(second);
    expect_taken();
    const auto back = co_await run(true);
    CO_ASSERT_OK(back);
    expect_given_back();
  }
};

template <std::size_t N, bool Lost>
struct InterruptedAt : Interrupted {
  async::Task<void> body() override {
    co_await at_write(N, Lost ? sim::Fault::lose_answer() : sim::Fault::refuse(422));
  }
};

template <std::size_t... N>
void interrupt_at(std::index_sequence<N...>) {
  (InterruptedAt<N + 1, false>().execute(), ...);
  (InterruptedAt<N + 1, true>().execute(), ...);
}

TEST(TakeOverInterrupted, IsFinishedByTheNextRun) { interrupt_at(std::make_index_sequence<8>()); }

}  // namespace take_over_test
}  // namespace baokeeper::takeover
