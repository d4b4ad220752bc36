// The Secrets that a move makes, and its last page. Every secret value has "hush" in it.
#include "import_stage.hpp"
#include "move/move.hpp"

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace move_secrets_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using import_test::yaml_object;
using kube::Object;
using Grade = moving::Finding::Grade;

struct MoveSecrets : testing::Test {
  MoveSecrets() {
    move.release = move.old.stateful_set = "bao";
    move.old.namespace_ = "old";
    move.name = "keys";
    move.namespace_ = "new";
    move.manifest = yaml_object("spec: {unseal: {credentialsSecretRef: {name: seal}}}");
    stage.kubectl.answer("get", Answer());
    stage.kubectl.answer("--filename=-", Answer());
  }

  ~MoveSecrets() override {
    std::string told = stage.out.str() + stage.err.str();
    for (const auto& line : stage.kubectl.lines) {
      told += line;
    }
    for (const std::string word : {"hush", "aHVz"}) {
      EXPECT_EQ(told.find(word), std::string::npos) << told;
    }
  }

  void has(const std::string& ns, const std::string& object, const std::string& body) {
    stage.kubectl.answer_ending(object + " --ignore-not-found --output=json --namespace=" + ns,
                                {0, kube::json::serialize(yaml_object(body)), {}});
  }
  void needs(chart::SecretKeys keys, const std::string& kind = "Secret") {
    move.secrets = {{"seal", "the credentials", std::move(keys), kind}};
  }
  Object written() const { return yaml_object(stage.kubectl.inputs); }
  std::string written(std::string_view key) const {
    return *base64_decode(kube::text_at(written(), {"data", key}));
  }
  Grade grade() {
    const auto findings = moving::check_secrets(move);
    EXPECT_EQ(stage.kubectl.inputs, "");
    EXPECT_EQ(findings.at(0).words.find("hush"), std::string::npos);
    return findings.at(0).grade;
  }

  Stage stage;
  Request request;
  moving::Move move{stage.world, request};
};

TEST_F(MoveSecrets, OnlyWhatTheReleaseLacksIsAskedForAndOnlyOnce) {
  has("old", "secret a", "data: {k: " + base64_encode(std::string("hush\0\n", 6)) + "}");
  has("old", "configmap roots", "data: {k: a CA}");
  has("old",
      "configmap bao-config",
      R"(data: {extraconfig-from-values.hcl: 'seal "transit" { token = "hush-hcl" }'})");
  has("old",
      "statefulset bao",
      "spec: {template: {spec: {containers: [{name: openbao, env: [{name: A_B, value: "
      "hush-env}]}]}}}");
  needs({{"one", {"a", "k", ""}},
         {"two", {"configmap/roots", "k", ""}},
         {"three", {{}, {}, "the value of config.seal.transit.token"}},
         {"four", {{}, {}, "the value of server.extraEnvironmentVars.a.b"}},
         {"five", {{}, {}, "a PIN"}}});
  stage.in.str("hush-typed\n");
  EXPECT_EQ(grade(), Grade::Passed);
  ASSERT_TRUE(moving::provide_secrets(move).ok());
  EXPECT_NE(stage.kubectl.asked("create --filename=- --namespace=new"), "");
  EXPECT_EQ(written("one"), std::string("hush\0\n", 6));
  EXPECT_EQ(written("two") + written("three") + written("four") + written("five"),
            "a CAhush-hclhush-envhush-typed");

  has("new", "Secret seal", std::exchange(stage.kubectl.inputs, {}));
  EXPECT_TRUE(moving::provide_secrets(move).ok());
  EXPECT_EQ(stage.kubectl.inputs, "");
}

TEST_F(MoveSecrets, AnotherOnesSecretIsUsedOrRefusedButNeverWritten) {
  has("old", "secret a", "data: {k: aHVzaA==}");
  needs({{"one", {"a", "k", ""}}});
  has("new", "Secret seal", "data: {one: aHVzaA==, more: YQ==}");
  EXPECT_EQ(grade(), Grade::Passed);
  EXPECT_TRUE(moving::provide_secrets(move).ok());
  for (const std::string other : {"data: {one: YQ==}", "data: {more: YQ==}"}) {
    has("new", "Secret seal", other);
    EXPECT_EQ(grade(), Grade::Blocks);
    EXPECT_FALSE(moving::provide_secrets(move).ok());
  }
  request.flags["skip"] = "Secrets";
  EXPECT_TRUE(moving::provide_secrets(move).ok());
  EXPECT_EQ(stage.kubectl.inputs, "");
}

TEST_F(MoveSecrets, ItsOwnCopyFollowsTheOriginal) {
  has("old",
      "Secret seal",
      "{type: kubernetes.io/tls, data: {k: aHVzaA==}, metadata: {ownerReferences: [{kind: "
      "Certificate}]}}");
  has("new",
      "Secret seal",
      "{data: {k: YQ==}, metadata: {resourceVersion: '7', annotations: {openbao.org/moved-from: "
      "old/bao}}}");
  needs({});
  EXPECT_EQ(grade(), Grade::Warning);
  ASSERT_TRUE(moving::provide_secrets(move).ok());
  EXPECT_NE(stage.kubectl.asked("replace"), "");
  EXPECT_EQ(written("k"), "hush");
  EXPECT_EQ(kube::text_at(written(), {"type"}), "kubernetes.io/tls");
  EXPECT_EQ(kube::resource_version_of(written()), "7");
  EXPECT_TRUE(kube::array_at(written(), {"metadata", "ownerReferences"}).empty());
}

TEST_F(MoveSecrets, WhatCannotBeCopiedOrReadBlocks) {
  needs({});
  EXPECT_EQ(grade(), Grade::Blocks);
  needs({}, "PersistentVolumeClaim");
  EXPECT_EQ(grade(), Grade::Blocks);
  has("new", "PersistentVolumeClaim seal", "kind: PersistentVolumeClaim");
  EXPECT_EQ(grade(), Grade::Passed);
  stage.kubectl.answer_ending("secret a --ignore-not-found --output=json --namespace=old",
                              forbidden("get", "secrets"));
  needs({{"one", {"a", "k", ""}}});
  EXPECT_EQ(grade(), Grade::Blocks);
  move.manifest = yaml_object("spec: {unseal: {type: seal}}");
  EXPECT_TRUE(moving::check_secrets(move).empty());
}

TEST_F(MoveSecrets, AValueOfSeveralLinesComesFromAFile) {
  const auto file =
      std::filesystem::temp_directory_path() / ("move-secret-" + std::to_string(::getpid()));
  std::ofstream(file) << "hush\nhush\n";
  stage.in.str("@" + file.string() + "\n@hush\n-----BEGIN hush\n");
  const auto value = moving::secret_value(move, {"gone", "k", "the CA"});
  std::filesystem::remove(file);
  ASSERT_TRUE(value.ok());
  EXPECT_EQ(value->reveal(), "hush\nhush\n");
  for (int wrong = 0; wrong < 3; ++wrong) {  // no such file, pasted, nothing
    const auto refused = moving::secret_value(move, {{}, {}, "the CA"});
    ASSERT_FALSE(refused.ok());
    stage.err << refused.error().message;
  }
}

struct MoveClients : MoveSecrets {
  void release_has(const std::string& marks, const std::string& more = {}) {
    stage.kubectl.answer_ending("statefulsets --namespace=old --output=json",
                                {0,
                                 kube::json::serialize(yaml_object(
                                     "items: [{kind: StatefulSet, metadata: {name: bao, " + marks +
                                     "}, spec: {template: {metadata: {labels: {app: bao, "
                                     "helm.sh/chart: vault-0.30.0}}}}}, " +
                                     more + "]")),
                                 {}});
  }
  std::string page() const {
    std::istringstream text(moving::client_page(move));
    std::string line;
    for (std::string word; text >> word;) {
      line += word + " ";
    }
    return line;
  }
  bool says(std::string_view words) const { return page().find(words) != std::string::npos; }
};

TEST_F(MoveClients, ThePageNamesWhatTheNewClusterWouldLoseWithTheRelease) {
  move.namespace_ = "old";
  move.manifest = yaml_object("spec: {tls: {publicSecretName: tls}}");
  const std::string of_release = "annotations: {meta.helm.sh/release-name: bao}";
  release_has(of_release,
              "{kind: Secret, metadata: {name: tls, " + of_release +
                  "}}, {kind: Secret, metadata: {name: other, " + of_release + "}}");
  EXPECT_TRUE(says("The new cluster needs Secret tls, which is part of the release."));
  EXPECT_FALSE(says("Secret other"));
  move.namespace_ = "new";  // it has a copy there
  EXPECT_FALSE(says("Secret tls, which"));
}

TEST_F(MoveClients, ThePageNamesWhatLeadsToTheOldServersAndNothingElse) {
  move.old.vault = move.old.shamir = true;
  request.kubectl = {"--context=prod"};
  move.manifest = yaml_object("spec: {tls: {enabled: true}}");
  release_has("annotations: {meta.helm.sh/release-name: bao}",
              "{kind: Service, metadata: {name: bao-active}, spec: {type: NodePort, selector: "
              "{app: bao, vault-active: 'true'}}},"
              "{kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}}},"
              "{kind: Ingress, metadata: {name: front}, spec: {defaultBackend: {service: {name: "
              "bao-active}}}},"
              "{kind: HTTPRoute, metadata: {name: shop}, spec: {parentRefs: [{name: bao-active}], "
              "rules: [{backendRefs: [{name: shop}]}]}},"
              "{kind: Deployment, metadata: {name: bao-agent-injector, labels: "
              "{app.kubernetes.io/instance: bao}}}");
  stage.kubectl.answer_ending("cronjobs --namespace=old --output=json",
                              forbidden("list", "cronjobs"));
  for (const auto* words : {"https://keys-active.new.svc:8200",
                            "kubectl get configmap keys-connection -n new --context=prod",
                            "s. instead of hvs.",
                            "Services bao-active (NodePort).",
                            "Ingress front.",
                            "Deployment bao-agent-injector",
                            "Unknown: the cronjobs",
                            "rotate-keys -target=recovery",
                            "--set global.externalVaultAddr=https://keys-active.new.svc:8200",
                            "helm uninstall bao -n old --kube-context=prod"}) {
    EXPECT_TRUE(says(words)) << words << "\n" << page();
  }
  EXPECT_FALSE(says("shop"));
}

TEST_F(MoveClients, AReleaseInGitIsRemovedThere) {
  move.manifest = yaml_object("spec: {tls: {enabled: false}}");
  release_has(
      "labels: {helm.toolkit.fluxcd.io/name: r}, annotations: {meta.helm.sh/release-name: bao}");
  EXPECT_TRUE(says("Do that in Git, and only then let Flux sync again"));
  for (const auto* words : {"helm uninstall", "hvs.", "rotate-keys", "-connection", "https://"}) {
    EXPECT_FALSE(says(words)) << words;
  }
}

TEST_F(MoveClients, WhatOnlyOneInstallationCanHaveWaitsForTheRelease) {
  move.manifest = yaml_object(
      "spec: {ingress: {host: a.example.org, tlsSecretName: seal}, service: {type: NodePort, "
      "nodePort: 31000, annotations: "
      "{external-dns.alpha.kubernetes.io/hostname: a, metallb.io/loadBalancerIPs: b, team: c}}}");
  moving::hold_back_entrances(move);
  moving::hold_back_entrances(move);
  EXPECT_EQ(kube::json::serialize(move.manifest),
            R"({"spec":{"service":{"type":"NodePort","annotations":{"team":"c"}}}})");
  EXPECT_TRUE(says(
      R"(keys -n new --type merge -p '{"spec":{"ingress":{"host":"a.example.org","tlsSecretName":"seal"},"service":{"nodePort":31000,"annotations":{"external)"))
      << page();
  needs({});
  EXPECT_EQ(moving::check_secrets(move).size(), 1U);
}

}  // namespace move_secrets_test
