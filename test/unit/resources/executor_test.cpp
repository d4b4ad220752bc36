// Names, and what executor Jobs and pull pods must and must not have.
#include "baokeeper/resources/executor.hpp"

#include "golden/golden.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/validation_hook.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace baokeeper::resources {
namespace executor_test {

using kube::text_at;

golden::Case default_case() { return golden::read_case("test/golden/executor/default.yaml"); }

api::Cluster named(const std::string& name) {
  auto cluster = default_case().cluster;
  cluster.key.name = name;
  return cluster;
}

bool is_dns_label(std::string_view name) {
  return !name.empty() && name.size() <= 63 && name.front() != '-' && name.back() != '-' &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

TEST(Executor, NamesAreShortReadableAndDifferent) {
  std::set<std::string> names;
  std::size_t made = 0;
  const std::string longest(63, 'a');
  for (const auto& cluster : {named("c"),
                              named("d"),
                              named(longest),
                              named(longest.substr(0, 62) + "b"),
                              named(longest.substr(0, 40))}) {
    for (const auto& attempt : {Attempt{"1a2b3c4d", 1},
                                Attempt{"1a2b3c4d", 2},
                                Attempt{"1a2b3c4d", 2147483647},
                                Attempt{"ffffffff", 1}}) {
      const auto job = executor_job_name(cluster, "step-down", attempt);
      EXPECT_TRUE(is_dns_label(job)) << job;
      EXPECT_TRUE(job.ends_with("-" + run_id(attempt))) << job;
      names.insert(job);
      ++made;
      for (const auto* node : {"node-1", "node-2", "ip-10-0-0-1.eu-central-1.compute.internal"}) {
        const auto pod = pull_pod_name(cluster, node, attempt);
        EXPECT_TRUE(is_dns_label(pod)) << pod;
        EXPECT_TRUE(pod.ends_with("-" + run_id(attempt))) << pod;
        names.insert(pod);
        ++made;
      }
    }
  }
  EXPECT_EQ(names.size(), made);
  EXPECT_EQ(executor_job_name(named("c"), "step-down", {"1a2b3c4d", 1}),
            "upgrade-c-step-down-1a2b3c4d-1");
}

TEST(Executor, NeverLooksLikeAServer) {
  const auto golden_case = default_case();
  const auto inputs = golden_case.inputs();
  const auto job = step_down_job(inputs, {"1a2b3c4d", 1}, "demo-0").body;
  const auto pod = pull_pod(inputs, {"1a2b3c4d", 1}, "node-1", "openbao/openbao:2.7.2").body;
  for (const auto* labels : {&kube::object_at(job, {"metadata", "labels"}),
                             &kube::object_at(job, {"spec", "template", "metadata", "labels"}),
                             &kube::object_at(pod, {"metadata", "labels"})}) {
    EXPECT_EQ(text_at(*labels, {api::kComponentLabel}), "upgrade");
    for (const auto& label : api::base_labels("demo")) {
      EXPECT_EQ(kube::at(*labels, {label.key()}), label.value());
    }
  }
}

bool selects(const kube::Object& selector, const kube::Object& labels) {
  for (const auto& wanted : kube::object_at(selector, {"matchLabels"})) {
    if (kube::at(labels, {wanted.key()}) != wanted.value()) {
      return false;
    }
  }
  for (const auto& entry : kube::array_at(selector, {"matchExpressions"})) {
    const auto& expression = entry.as_object();
    const auto& values = kube::array_at(expression, {"values"});
    const auto& value = kube::at(labels, {text_at(expression, {"key"})});
    const bool in = std::ranges::count(values, value) > 0;
    if (in != (text_at(expression, {"operator"}) == "In")) {
      return false;
    }
  }
  return true;
}

TEST(Executor, IsLetThroughAsOneOfTheClusterAndServesNobody) {
  const auto golden_case = default_case();
  const auto inputs = golden_case.inputs();
  const auto pod = pull_pod(inputs, {"1a2b3c4d", 1}, "node-1", "openbao/openbao:2.7.2").body;
  const auto& labels = kube::object_at(pod, {"metadata", "labels"});
  int policies = 0;
  int others = 0;
  for (const auto& desired : render(inputs)) {
    const auto& spec = kube::object_at(desired.body, {"spec"});
    if (desired.ref.key.name == api::network_policy_name(golden_case.cluster)) {
      // Its egress reaches the servers, and as a source it is one of the cluster's pods.
      EXPECT_TRUE(selects(kube::object_at(spec, {"podSelector"}), labels));
      ++policies;
    } else if (desired.ref.resource == kube::kNetworkPolicies) {
      EXPECT_FALSE(selects(kube::object_at(spec, {"podSelector"}), labels));
      ++others;
    } else if (desired.ref.resource == kube::kPodDisruptionBudgets) {
      EXPECT_FALSE(selects(kube::object_at(spec, {"selector"}), labels));
      ++others;
    } else if (desired.ref.resource == kube::kServices) {
      EXPECT_FALSE(selects({{"matchLabels", kube::object_at(spec, {"selector"})}}, labels));
      ++others;
    }
  }
  EXPECT_EQ(policies, 1);
  EXPECT_GE(others, 4);
}

TEST(Executor, LogsInWithItsOwnTokenOnly) {
  const auto golden_case = default_case();
  const auto job = step_down_job(golden_case.inputs(), {"1a2b3c4d", 1}, "demo-0").body;
  const auto text = kube::canonical_text(job);
  EXPECT_EQ(text.find(api::root_token_name(golden_case.cluster)), std::string::npos);
  EXPECT_EQ(text.find(api::unseal_key_name(golden_case.cluster)), std::string::npos);
  EXPECT_EQ(text.find("ca.key"), std::string::npos);
  EXPECT_FALSE(
      kube::flag_at(job, {"spec", "template", "spec", "automountServiceAccountToken"}, true));
}

TEST(Executor, SaysWhomItBelongsTo) {
  const auto golden_case = default_case();
  const auto inputs = golden_case.inputs();
  for (const auto& object :
       {step_down_job(inputs, {"1a2b3c4d", 3}, "demo-0").body,
        pull_pod(inputs, {"1a2b3c4d", 3}, "node-1", "openbao/openbao:2.7.2").body}) {
    EXPECT_EQ(kube::controller_uid_of(object), golden_case.cluster.uid);
    EXPECT_EQ(kube::annotation_of(object, api::kOwnerUidAnnotation), golden_case.cluster.uid);
    EXPECT_EQ(kube::annotation_of(object, api::kUpgradeRunIdAnnotation), "1a2b3c4d-3");
  }
}

TEST(Executor, TakesItsImageAndRoleFromSpecWhereTheyAreOurs) {
  auto cluster = default_case().cluster;
  const auto wanted = [&](std::string_view member, std::string_view value) {
    kube::make_at(cluster.spec, {"upgrade"})[member] = value;
  };
  EXPECT_EQ(api::executor_image(cluster, "ours:1"), "ours:1");
  EXPECT_EQ(api::executor_role(cluster), "openbao-operator-upgrade");
  wanted("image", "ghcr.io/dc-tec/openbao-upgrade:0.1.0");
  EXPECT_EQ(api::executor_image(cluster, "ours:1"), "ours:1");
  wanted("image", " registry.example.com/baokeeper:0.2 ");
  EXPECT_EQ(api::executor_image(cluster, "ours:1"), "registry.example.com/baokeeper:0.2");
  wanted("jwtAuthRole", "upgrader");
  EXPECT_EQ(api::executor_role(cluster), "upgrader");
  cluster.spec.erase("upgrade");
  cluster.spec.erase("selfInit");
  EXPECT_EQ(api::executor_role(cluster), "");
}

PeerJob removal(std::string colour) {
  return {.action = "remove-peers",
          .green_revision = "430e99cd8243bf2e",
          .blue = {"demo-0", "demo-1"},
          .green = {"demo-430e99cd8243bf2e-0"},
          .remove = std::move(colour)};
}

TEST(Executor, NamesEveryServerOfBothColours) {
  const auto golden_case = default_case();
  const auto inputs = golden_case.inputs();
  const auto job = peer_job(inputs, {"1a2b3c4d", 1}, removal("blue")).body;
  const auto& containers = kube::array_at(job, {"spec", "template", "spec", "containers"});
  const auto text = kube::json::serialize(containers);
  EXPECT_NE(text.find("\"--blue=demo-0,demo-1\",\"--green=demo-430e99cd8243bf2e-0\","
                      "\"--remove=blue\""),
            std::string::npos)
      << text;
  EXPECT_EQ(kube::annotation_of(job, api::kUpgradeActionAnnotation), "remove-peers");
  EXPECT_EQ(kube::annotation_of(job, api::kBlueRevisionAnnotation), "");
  EXPECT_EQ(kube::annotation_of(job, api::kGreenRevisionAnnotation), "430e99cd8243bf2e");
  // Removing one colour and the other are different Jobs.
  const auto& cluster = golden_case.cluster;
  EXPECT_EQ(peer_job_name(cluster, {"1a2b3c4d", 1}, removal("blue")),
            "upgrade-demo-remove-peers-blue-1a2b3c4d-1");
  EXPECT_EQ(peer_job_name(cluster, {"1a2b3c4d", 1}, removal("green")),
            "upgrade-demo-remove-peers-green-1a2b3c4d-1");
  EXPECT_TRUE(is_dns_label(
      peer_job_name(named(std::string(63, 'a')), {"1a2b3c4d", 2147483647}, removal("green"))));
}

TEST(ValidationHookJob, IsNamedAfterWhatItValidatesAndRuns) {
  const ValidationHook hook{"registry/check:1", {"/check"}, {"--all"}, 300};
  std::set<std::string> names;
  for (const auto& cluster : {named("c"), named(std::string(63, 'a'))}) {
    for (const auto* operation : {"bg-v2-1", "bg-v2-2"}) {
      for (const auto* revision : {"9a193fe604dd8ef0", "430e99cd8243bf2e"}) {
        for (int change = 0; change < 5; ++change) {
          auto changed = hook;
          changed.image += change == 1 ? "2" : "";
          // The same words, parted otherwise.
          changed.command =
              change == 2 ? std::vector<std::string>{"/check", "--all"} : hook.command;
          changed.args = change == 2 ? std::vector<std::string>{} : hook.args;
          changed.timeout_seconds += change == 3 ? 1 : 0;
          changed.args.resize(change == 4 ? 0 : changed.args.size());
          const auto name = validation_hook_job_name(cluster, operation, revision, changed);
          EXPECT_TRUE(is_dns_label(name)) << name;
          names.insert(name);
        }
      }
    }
  }
  EXPECT_EQ(names.size(), 40U);
  EXPECT_TRUE(validation_hook_job_name(named("c"), "o", "r", hook)
                  .starts_with("upgrade-c-validation-hook-"));
}

TEST(ValidationHookJob, IsGivenNothing) {
  const auto golden_case = default_case();
  const auto job = validation_hook_job(
                       golden_case.inputs(), "bg-v2-1", "430e99cd8243bf2e", {"check:1", {}, {}, 60})
                       .body;
  const auto& pod = kube::object_at(job, {"spec", "template", "spec"});
  EXPECT_FALSE(pod.contains("volumes"));
  EXPECT_FALSE(pod.contains("serviceAccountName"));
  EXPECT_FALSE(kube::flag_at(pod, {"automountServiceAccountToken"}, true));
  EXPECT_TRUE(kube::flag_at(pod, {"securityContext", "runAsNonRoot"}));
  EXPECT_FALSE(kube::object_at(job, {"spec"}).contains("ttlSecondsAfterFinished"));
  EXPECT_EQ(kube::number_at(job, {"spec", "activeDeadlineSeconds"}), 60);
  const auto& labels = kube::object_at(job, {"spec", "template", "metadata", "labels"});
  EXPECT_EQ(text_at(labels, {api::kComponentLabel}), "validation-hook");
}

TEST(Executor, PullsWithAShellOnlyWhereSpecPinsAnotherReleaseOfOurProgram) {
  auto golden_case = default_case();
  const auto program = [&golden_case](const char* image) {
    const auto pod = pull_pod(golden_case.inputs(), {"1a2b3c4d", 1}, "node-1", image).body;
    const auto& container = kube::array_at(pod, {"spec", "containers"}).at(0).as_object();
    return std::string(kube::array_at(container, {"command"}).at(0).as_string());
  };
  EXPECT_EQ(program("openbao/openbao:2.7.2"), "/utils/baokeeper");
  kube::make_at(golden_case.cluster.spec, {"initContainer"})["image"] = "mirror/baokeeper:earlier";
  EXPECT_EQ(program("openbao/openbao:2.7.2"), "sh");
  EXPECT_EQ(program("openbao/openbao-distroless:2.7.2"), "/utils/baokeeper");
}

TEST(Executor, KeepsOutMeshesAndAutoscalersUnlessSpecSaysOtherwise) {
  auto golden_case = default_case();
  const auto metadata = [&golden_case] {
    const auto inputs = golden_case.inputs();
    const auto job = step_down_job(inputs, {"1a2b3c4d", 1}, "demo-0").body;
    const auto pod = pull_pod(inputs, {"1a2b3c4d", 1}, "node-1", "openbao/openbao:2.7.2").body;
    return std::vector<kube::Object>{kube::object_at(job, {"spec", "template", "metadata"}),
                                     kube::object_at(pod, {"metadata"})};
  };
  for (const auto& pod : metadata()) {
    EXPECT_EQ(text_at(pod, {"labels", "sidecar.istio.io/inject"}), "false");
    EXPECT_EQ(text_at(pod, {"annotations", "linkerd.io/inject"}), "disabled");
    EXPECT_EQ(text_at(pod, {"annotations", "karpenter.sh/do-not-disrupt"}), "true");
    EXPECT_EQ(text_at(pod, {"annotations", "cluster-autoscaler.kubernetes.io/safe-to-evict"}),
              "false");
  }
  kube::make_at(golden_case.cluster.spec, {"jobPodMetadata"})["annotations"] =
      kube::Object{{"sidecar.istio.io/inject", "true"}, {"linkerd.io/inject", "enabled"}};
  for (const auto& pod : metadata()) {
    EXPECT_EQ(text_at(pod, {"labels", "sidecar.istio.io/inject"}), "");
    EXPECT_EQ(text_at(pod, {"annotations", "linkerd.io/inject"}), "enabled");
  }
}

}  // namespace executor_test
}  // namespace baokeeper::resources
