// Which objects there are, what a change touches, and what never changes.

#include "baokeeper/resources/catalog.hpp"

#include "golden/golden.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/resources/accepted.hpp"
#include "baokeeper/resources/secrets.hpp"
#include "baokeeper/resources/server_config.hpp"
#include "baokeeper/resources/unowned.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace baokeeper::resources {
namespace catalog_test {

using kube::at;
using kube::text_at;
using testing::Contains;
using testing::ElementsAre;
using testing::Not;
using testing::StartsWith;

golden::Case example(const std::string& name) {
  return golden::read_case("test/golden/resources/" + name + ".yaml");
}

const Desired* find(const std::vector<Desired>& all, const kube::Resource& kind) {
  const auto found = std::find_if(
      all.begin(), all.end(), [&](const Desired& desired) { return desired.ref.resource == kind; });
  return found == all.end() ? nullptr : &*found;
}

std::vector<std::string> names(const std::vector<Desired>& all) {
  std::vector<std::string> texts;
  for (const auto& desired : all) {
    texts.push_back(desired.ref.text());
  }
  return texts;
}

Object stateful_set(const Inputs& inputs) {
  return find(render(inputs), kube::kStatefulSets)->body;
}

const kube::json::value& pod_template(const Object& set) { return at(set, {"spec", "template"}); }

TEST(Catalog, AppliesPrerequisitesFirst) {
  const auto golden_case = example("self_init");
  EXPECT_THAT(names(render(golden_case.inputs())),
              ElementsAre("ServiceAccount team/demo-serviceaccount",
                          "Role team/demo-serviceaccount-role",
                          "RoleBinding team/demo-serviceaccount-rolebinding",
                          StartsWith("ConfigMap team/demo-config-"),
                          "ConfigMap team/demo-accepted",
                          "ConfigMap team/demo-config-init",
                          "ConfigMap team/demo-members",
                          "Service team/demo",
                          "NetworkPolicy team/demo-network-policy",
                          "NetworkPolicy team/demo-jobs-network-policy",
                          "StatefulSet team/demo",
                          "PodDisruptionBudget team/demo-pdb",
                          "Service team/demo-active",
                          "ConfigMap team/demo-connection"));
}

TEST(Catalog, KillsNoServerBeforeItsTimeToStartIsOver) {
  auto golden_case = example("default");
  const auto killed_after = [&golden_case] {
    const Object set = stateful_set(golden_case.inputs());
    const auto& server = kube::array_at(set, {"spec", "template", "spec", "containers"}).at(0);
    const Object& probe = kube::object_at(server.get_object(), {"livenessProbe"});
    return kube::number_at(probe, {"initialDelaySeconds"}) +
           kube::number_at(probe, {"periodSeconds"}) *
               (kube::number_at(probe, {"failureThreshold"}) - 1);
  };
  EXPECT_EQ(killed_after(), 5 * 60);
  kube::make_at(golden_case.cluster.spec, {"probes", "startup"})["failureThreshold"] = 240;
  EXPECT_EQ(killed_after(), 20 * 60);
}

TEST(Catalog, NothingThatIsHashedHasASecretOfTheSeal) {
  auto golden_case = example("default");
  const auto hash_with = [&golden_case](const char* pin) {
    golden_case.cluster.spec["unseal"] = {{"type", "pkcs11"},
                                          {"pkcs11", {{"lib", "/x.so"}, {"pin", pin}}}};
    return settings_hash(golden_case.inputs());
  };
  EXPECT_EQ(hash_with("1234"), hash_with("4321"));
}

TEST(Catalog, HasNoSecretOfTheSealInAnyObject) {
  auto golden_case = example("default");
  golden_case.cluster.spec["unseal"] = {
      {"type", "transit"},
      {"transit", {{"address", "https://keys.example.com:8200"}, {"token", "s.very-secret"}}}};
  for (const auto& desired : render(golden_case.inputs())) {
    EXPECT_EQ(kube::canonical_text(desired.body).find("very-secret"), std::string::npos)
        << desired.ref.text();
  }
}

TEST(Catalog, MakesWhatOnlyDataNeedsOnceThereIsSome) {
  auto golden_case = example("default");
  golden_case.cluster.status["initialized"] = false;
  EXPECT_THAT(names(render(golden_case.inputs())),
              Not(testing::AnyOf(Contains("NetworkPolicy team/demo-jobs-network-policy"),
                                 Contains("PodDisruptionBudget team/demo-pdb"))));
  EXPECT_THAT(unwanted(golden_case.inputs()),
              Not(Contains(testing::Field(&kube::Ref::resource, kube::kPodDisruptionBudgets))))
      << "one that is there stays";
}

TEST(Catalog, WhatIsNotWantedIsUnwanted) {
  for (const auto& golden_case : golden::read_cases("resources")) {
    const auto inputs = golden_case.inputs();
    std::set<kube::Ref> wanted;
    for (const auto& desired : render(inputs)) {
      EXPECT_TRUE(wanted.insert(desired.ref).second) << desired.ref.text() << " twice";
    }
    for (const auto& ref : unwanted(inputs)) {
      EXPECT_FALSE(wanted.contains(ref)) << ref.text();
    }
  }
}

TEST(Catalog, RenderingIsDeterministicAndHashed) {
  const auto golden_case = example("pods");
  const auto first = render(golden_case.inputs());
  const auto second = render(golden_case.inputs());
  ASSERT_EQ(first.size(), second.size());
  std::set<std::uint64_t> hashes;
  for (std::size_t i = 0; i < first.size(); ++i) {
    EXPECT_EQ(kube::canonical_text(first[i].body), kube::canonical_text(second[i].body));
    EXPECT_EQ(first[i].hash, rendered_hash(first[i].body));
    EXPECT_NE(first[i].hash, 0U);
    EXPECT_TRUE(hashes.insert(first[i].hash).second);
  }
}

TEST(Catalog, ANewVersionChangesTheImageAndNothingElse) {
  const auto golden_case = example("pods");
  auto inputs = golden_case.inputs();
  Object before = stateful_set(inputs);
  inputs.release.version = "2.8.0";
  inputs.release.image = "registry.example.com/openbao:2.8.0";
  Object after = stateful_set(inputs);
  const auto image = [](Object& set) -> kube::json::value& {
    return kube::make_at(set, {"spec", "template", "spec"})["containers"]
        .as_array()[0]
        .as_object()["image"];
  };
  EXPECT_EQ(std::string(image(after).as_string()), inputs.release.image);
  image(before) = image(after);
  EXPECT_EQ(pod_template(before), pod_template(after));
}

TEST(Catalog, TheEndOfSelfInitialisationRestartsNothing) {
  const auto golden_case = example("self_init");
  auto inputs = golden_case.inputs();
  const auto before = stateful_set(inputs);
  inputs.self_init_wanted = false;
  EXPECT_EQ(pod_template(before), pod_template(stateful_set(inputs)));
  std::vector<std::string> absent;
  for (const auto& ref : unwanted(inputs)) {
    absent.push_back(ref.text());
  }
  EXPECT_THAT(absent, Contains("ConfigMap team/demo-config-init"));
}

TEST(Catalog, GrowingAndPartitionsLeaveTheTemplateAlone) {
  const auto golden_case = example("default");
  auto inputs = golden_case.inputs();
  inputs.replicas = 1;
  const auto before = stateful_set(inputs);
  inputs.replicas = 3;
  inputs.partition = 3;
  const auto after = stateful_set(inputs);
  EXPECT_EQ(pod_template(before), pod_template(after));
  EXPECT_EQ(kube::number_at(after, {"spec", "updateStrategy", "rollingUpdate", "partition"}), 3);
}

TEST(Catalog, ALiveStatefulSetOfOursKeepsItsHash) {
  const auto golden_case = example("default");
  auto inputs = golden_case.inputs();
  const auto created = render(inputs);
  Object live = find(created, kube::kStatefulSets)->body;
  // What the API server fills in.
  auto& claim = kube::make_at(live, {"spec"})["volumeClaimTemplates"].as_array()[0].as_object();
  claim["apiVersion"] = "v1";
  claim["kind"] = "PersistentVolumeClaim";
  claim["status"] = {{"phase", "Pending"}};
  claim["spec"].as_object()["volumeMode"] = "Filesystem";
  inputs.live_stateful_set = &live;
  EXPECT_EQ(find(render(inputs), kube::kStatefulSets)->hash,
            find(created, kube::kStatefulSets)->hash);
}

TEST(Catalog, ALargerVolumeKeepsTheClaimTemplate) {
  const auto golden_case = example("taken_over");
  const auto set = stateful_set(golden_case.inputs());
  const auto& claim = at(set, {"spec", "volumeClaimTemplates"}).as_array()[0].as_object();
  EXPECT_EQ(text_at(claim, {"spec", "resources", "requests", "storage"}), "1Gi");
  EXPECT_FALSE(claim.contains("status"));
  EXPECT_EQ(text_at(set, {"spec", "podManagementPolicy"}), "OrderedReady");
}

TEST(Catalog, SelectorsCanBeTakenOver) {
  const auto golden_case = example("taken_over");
  auto inputs = golden_case.inputs();
  EXPECT_THAT(kube::canonical_text(at(stateful_set(inputs), {"spec", "selector"})),
              Not(testing::HasSubstr("component")));
  const auto selector = [](const Inputs& some) {
    return kube::canonical_text(
        at(find(render(some), kube::kServices)->body, {"spec", "selector"}));
  };
  EXPECT_THAT(selector(inputs), Not(testing::HasSubstr("component")))
      << "pods of the other operator would fall out of their Services";
  inputs.pods_carry_component = true;
  EXPECT_THAT(selector(inputs), testing::HasSubstr("component"));
}

TEST(Catalog, QuantitiesAreWhatTheApiServerStores) {
  const std::pair<kube::json::value, const char*> cases[] = {{"1024Mi", "1Gi"},
                                                             {"1536Mi", "1536Mi"},
                                                             {"1.5Gi", "1536Mi"},
                                                             {"0.5", "500m"},
                                                             {0.5, "500m"},
                                                             {2, "2"},
                                                             {"2000m", "2"},
                                                             {"1000", "1k"},
                                                             {"1500m", "1500m"},
                                                             {"1e3", "1e3"},
                                                             {"12e5", "1200e3"},
                                                             {"100Ki", "100Ki"},
                                                             {"512", "512"},
                                                             {"0", "0"},
                                                             {"0.0001Gi", "107374182400u"},
                                                             {"1E", "1E"},
                                                             {"odd", "odd"}};
  auto golden_case = example("pods");
  for (const auto& [written, stored] : cases) {
    kube::make_at(golden_case.cluster.spec, {"resources", "limits"})["memory"] = written;
    const auto set = stateful_set(golden_case.inputs());
    const auto& container =
        at(set, {"spec", "template", "spec", "containers"}).as_array()[0].as_object();
    EXPECT_EQ(text_at(container, {"resources", "limits", "memory"}), stored)
        << kube::json::serialize(written);
  }
}

TEST(Catalog, EveryObjectBelongsToTheCluster) {
  const auto golden_case = example("network");
  for (const auto& desired : render(golden_case.inputs())) {
    EXPECT_EQ(kube::controller_uid_of(desired.body), golden_case.cluster.uid);
    EXPECT_EQ(kube::label_of(desired.body, "openbao.org/cluster"), "demo");
    EXPECT_EQ(kube::key_of(desired.body), desired.ref.key);
    EXPECT_EQ(text_at(desired.body, {"kind"}), desired.ref.resource.kind);
  }
}

TEST(Secrets, HaveTheirKeysAndHideThemFromTheHash) {
  const auto golden_case = example("default");
  const auto& cluster = golden_case.cluster;
  const Sensitive<std::string> one(std::string("\0one", 4));
  const Sensitive<std::string> two("two");
  const auto unseal = unseal_key_secret(cluster, one, {});
  EXPECT_EQ(text_at(unseal.body, {"data", "key"}), base64_encode(one.reveal()));
  EXPECT_TRUE(kube::flag_at(unseal.body, {"immutable"}));
  EXPECT_EQ(unseal.ref.key.name, "demo-unseal-key");
  EXPECT_EQ(unseal.hash, unseal_key_secret(cluster, two, {}).hash);
  const auto token = root_token_secret(cluster, one, two, "v");
  EXPECT_EQ(text_at(token.body, {"data", "recovery-key"}), base64_encode("two"));
  EXPECT_FALSE(kube::object_at(root_token_secret(cluster, one, {}, {}).body, {"data"})
                   .contains("recovery-key"));
  const auto server = tls_server_secret(cluster, "cert", one, "ca");
  EXPECT_EQ(text_at(server.body, {"type"}), "kubernetes.io/tls");
  EXPECT_EQ(text_at(server.body, {"data", "ca.crt"}), base64_encode("ca"));
  EXPECT_EQ(text_at(tls_ca_secret(cluster, "ca", two).body, {"data", "ca.key"}),
            base64_encode("two"));
}

TEST(Secrets, WhatDataDependsOnHasNoOwner) {
  const auto golden_case = example("default");
  const auto& cluster = golden_case.cluster;
  const Sensitive<std::string> value("x");
  for (const auto& lasting : {unseal_key_secret(cluster, value, {}),
                              root_token_secret(cluster, value, {}, {}),
                              tls_ca_secret(cluster, "ca", value)}) {
    EXPECT_FALSE(kube::object_at(lasting.body, {"metadata"}).contains("ownerReferences"));
    EXPECT_EQ(kube::label_of(lasting.body, "openbao.org/cluster"), "demo");
    EXPECT_EQ(kube::label_of(lasting.body, "app.kubernetes.io/instance"), "");
    EXPECT_TRUE(pruning_patch(lasting.body).empty());
  }
  const auto server = tls_server_secret(cluster, "cert", value, "ca");
  EXPECT_EQ(kube::controller_uid_of(server.body), cluster.uid);
}

TEST(Secrets, TheCopyOfTheSealKeyIsTheSameAndHasNoLabel) {
  const auto golden_case = example("default");
  const Sensitive<std::string> value("x");
  const auto first = unseal_key_secret(golden_case.cluster, value, "id");
  const auto copy = unseal_key_copy(golden_case.cluster, value, "id");
  EXPECT_EQ(copy.ref.key.name, "demo-unseal-key-copy");
  EXPECT_EQ(kube::at(copy.body, {"data"}), kube::at(first.body, {"data"}));
  EXPECT_FALSE(kube::object_at(copy.body, {"metadata"}).contains("labels"));
  EXPECT_EQ(kube::annotation_of(copy.body, "openbao.org/cluster"), "demo");
}

TEST(Secrets, TheCopyOfTheSealKeyForgetsNoKey) {
  const auto golden_case = example("default");
  kube::Object data;
  const auto names = [&data] {
    std::string found;
    for (const auto& member : data) {
      found +=
          std::string(member.key()) + "=" + base64_decode(member.value().as_string()).value() + " ";
    }
    return found;
  };
  for (const auto* key : {"one", "two", "one", "three"}) {
    const auto copy = unseal_key_copy(golden_case.cluster,
                                      Sensitive<std::string>(std::string(key)),
                                      std::string("of-") + key,
                                      data);
    data = kube::object_at(copy.body, {"data"});
  }
  EXPECT_EQ(names(),
            "key=three key-id=of-three earlier-key-id.of-one=one earlier-key-id.of-two=two ");
}

TEST(Secrets, ACopyOfTheSealKeyKnowsWhetherItHasTheKeysOfAnother) {
  const auto golden_case = example("default");
  const auto copy = [&](const std::string& key, const kube::Object& before) {
    const kube::Object& keys = kube::object_at(before, {"data"});
    return unseal_key_next_copy(golden_case.cluster, Sensitive<std::string>(key), "id", keys).body;
  };
  const auto first = copy("one", {});
  const auto second = copy("two", first);
  EXPECT_FALSE(has_earlier_keys(first));
  EXPECT_TRUE(has_earlier_keys(second));
  EXPECT_TRUE(has_keys_of(second, first));
  EXPECT_FALSE(has_keys_of(first, second));
}

TEST(Unowned, LosesTheLabelAndKeepsWhatAPersonSaid) {
  auto claim = kube::parse_or_null(R"({"metadata": {"labels": {
      "app.kubernetes.io/instance": "c", "app.kubernetes.io/managed-by": "openbao-operator",
      "openbao.org/cluster": "c"},
    "annotations": {"argocd.argoproj.io/sync-options": "Prune=confirm"}}})")
                   .get_object();
  EXPECT_EQ(kube::json::serialize(pruning_patch(claim)),
            R"({"labels":{"app.kubernetes.io/instance":null},)"
            R"("annotations":{"kustomize.toolkit.fluxcd.io/prune":"disabled"}})");
  keep_from_pruning(kube::make_at(claim, {"metadata"}));
  EXPECT_TRUE(pruning_patch(claim).empty());
  EXPECT_EQ(kube::annotation_of(claim, "argocd.argoproj.io/sync-options"), "Prune=confirm");
  claim = kube::parse_or_null(R"({"metadata": {"labels": {"app.kubernetes.io/instance": "c"}}})")
              .get_object();
  EXPECT_TRUE(pruning_patch(claim).empty()) << "somebody else deploys it";
}

TEST(ServerConfig, DependsOnTheTimingsButNotOnTheVersion) {
  const auto golden_case = example("default");
  const auto& cluster = golden_case.cluster;
  const auto fast = server_config(cluster, {"2.6.2", "a", true});
  EXPECT_EQ(fast, server_config(cluster, {"2.7.2", "b", true}));
  EXPECT_NE(fast, server_config(cluster, {"2.6.2", "a", false}));
}

}  // namespace catalog_test
}  // namespace baokeeper::resources
