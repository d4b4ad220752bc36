// The Secrets that a move makes. Every secret value has "hush" in it.
#include "import_stage.hpp"
#include "move/addresses/addresses.hpp"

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

TEST_F(MoveSecrets, WhatAHeldBackIngressNamesIsProvidedToo) {
  move.manifest = yaml_object("spec: {ingress: {host: a.example.org, tlsSecretName: seal}}");
  moving::hold_back_entrances(move);
  needs({});
  EXPECT_EQ(moving::check_secrets(move).size(), 1U);
}

}  // namespace move_secrets_test
