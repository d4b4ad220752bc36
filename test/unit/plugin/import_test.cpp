// import of files and of running releases. Each imports/NAME.yaml is what a person has, and
// NAME.txt what is printed. BAOKEEPER_REWRITE=1 writes those anew.
#include "import_stage.hpp"

#include <filesystem>
#include <fstream>

namespace import_test {

struct PluginImportPage : PluginImport, testing::WithParamInterface<const char*> {};

TEST_P(PluginImportPage, IsAsWrittenAndValid) {
  const std::string stem = std::string("test/unit/plugin/imports/") + GetParam();
  const int code = stage.run({"import", "-f", stem + ".yaml"});
  const std::string page =
      stage.out.str() + "---\n" + stage.err.str() + "exit code " + std::to_string(code) + "\n";
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(stem + ".txt") << page;
  }
  std::stringstream written;
  written << std::ifstream(stem + ".txt").rdbuf();
  EXPECT_EQ(page, written.str());
  EXPECT_TRUE(stage.kubectl.lines.empty());
  Object manifest = yaml_object(stage.out.str());
  kube::make_at(manifest, {"metadata"})["namespace"] = "any";
  if (code == kDone) {
    EXPECT_EQ(api::summary(api::validate(*api::parse_cluster(manifest))), "");
  }
}

INSTANTIATE_TEST_SUITE_P(All,
                         PluginImportPage,
                         testing::Values("bare_aws", "flux_static", "argo_parent", "not_whole"),
                         [](const auto& info) { return std::string(info.param); });

TEST_F(PluginImport, ARunningReleaseGetsMoveFromOfItsNewestRevision) {
  helm_has({record(9, "{}"), record(10, kRaftValues)});
  pods_run();
  EXPECT_EQ(stage.run({"import", "bao", "-n", "old", "--into", "new"}), kDone) << stage.err.str();
  EXPECT_EQ(json::serialize(kube::at(yaml_object(stage.out.str()), {"metadata"})),
            R"({"name":"bao-openbao-cluster","namespace":"new"})");
  EXPECT_EQ(field(kSpec.version), R"("2.5.4")");
  EXPECT_EQ(field(kSpec.serviceAccount.tokenReview), "true");
  EXPECT_EQ(field(kSpec.moveFrom),
            R"({"addresses":["http://bao-openbao-0.bao-openbao-internal.old.svc:8200",)"
            R"("http://bao-openbao-1.bao-openbao-internal.old.svc:8200"],)"
            R"("tokenSecretRef":{"name":"old-token"},"unsealKeysSecretRef":{"name":"old-keys"}})");
  EXPECT_TRUE(says("kubectl create secret generic old-token -n new"));
  for (const auto& line : stage.kubectl.lines) {
    EXPECT_TRUE(line.starts_with("get ")) << line;
  }
}

TEST_F(PluginImport, AFileGivesTheValuesAndTheReleaseItsPods) {
  pods_run("openbao/openbao:2.6.2", "$(POD_IP)");
  const std::string hcl =
      R"(listener "tcp" {} seal "static" { current_key_id = "a" current_key = "env://K" })";
  set_runs("storage \"raft\" {}\n" + hcl, "{replicas: 3}");
  EXPECT_EQ(import_text(with_hcl(hcl), {"bao"}), kDone);
  EXPECT_EQ(stage.kubectl.asked("secrets"), "");
  EXPECT_EQ(field(kSpec.moveFrom),
            R"({"addresses":["https://10.0.0.10:8200","https://10.0.0.11:8200"],)"
            R"("caSecretRef":{"name":"old-ca"},"tokenSecretRef":{"name":"old-token"}})");
  EXPECT_EQ(field(kSpec.unseal.credentialsSecretRef.name), R"("old-key")");
  EXPECT_TRUE(says("has 2 pods, which is not its number of replicas"));
}

TEST_F(PluginImport, AParentChartsOwnValuesCount) {
  helm_has({record(1,
                   "openbao: {server: {ha: {replicas: 2}}}",
                   "{metadata: {name: openbao}, values: {openbao: {server: {ha: {enabled: true, "
                   "raft: {enabled: true}}}}}}")});
  pods_run();
  EXPECT_EQ(stage.run({"import", "bao"}), kDone) << stage.err.str();
  EXPECT_EQ(field(kSpec.replicas), "2");
}

TEST_F(PluginImport, AValueOfANewerChartIsNotTakenForATypo) {
  helm_has({record(1,
                   "server: {novel: 2, same: 1}",
                   "{metadata: {name: openbao}, values: {server: {novel: 1, same: 1}}}")});
  pods_run();
  stage.run({"import", "bao"});
  EXPECT_TRUE(says("server.novel import does not know this value"));
  EXPECT_FALSE(says("server.same"));
}

TEST_F(PluginImport, WithoutHelmsRecordTheApplicationHasTheValues) {
  helm_has({});
  pods_run();
  set_runs(kUsualHcl);
  stage.kubectl.answer("get applications",
                       list_of({yaml_object("{kind: Application, metadata: {name: bao}, spec: "
                                            "{destination: {namespace: old}, source: "
                                            "{chart: openbao, helm: {valuesObject: {" +
                                            std::string(kRaftValues) + "}}}}}")}));
  EXPECT_EQ(stage.run({"import", "bao"}), kDone) << stage.err.str();
  EXPECT_NE(field(kSpec.moveFrom), "null");
}

TEST_F(PluginImport, WithoutAnyRecordItAsksForTheFile) {
  helm_has({});
  pods_run();
  EXPECT_EQ(stage.run({"import", "bao", "-n", "old"}), kNotDone);
  EXPECT_TRUE(says("kubectl baokeeper import bao -f FILE -n old"));
  EXPECT_EQ(stage.out.str(), "");
}

TEST_F(PluginImport, TheNamesOfTheReleaseAreRefused) {
  helm_has({record(1, kRaftValues)});
  pods_run();
  EXPECT_EQ(stage.run({"import", "bao", "--name", "bao-openbao"}), kNotDone);
  EXPECT_EQ(stage.run({"import", "bao", "--name", "bao-openbao-active"}), kNotDone);
  EXPECT_EQ(stage.out.str(), "");
}

TEST_F(PluginImport, WrongWordsAndFilesPrintNoManifest) {
  EXPECT_EQ(stage.run({"import"}), kMistyped);
  EXPECT_EQ(stage.run({"import", "dir/values.yaml"}), kMistyped);
  EXPECT_EQ(stage.run({"import", "-f", "test/unit/plugin/imports/absent.yaml"}), kNotDone);
  EXPECT_EQ(stage.run({"import", "-f", "test/unit/plugin/imports"}), kNotDone);
  EXPECT_EQ(import_text("replicaCount: 1\nimage: nginx"), kNotDone);
  EXPECT_EQ(stage.out.str(), "");
}

TEST_F(PluginImport, ValuesWithoutServersAreRefused) {
  EXPECT_EQ(import_text("global: {externalBaoAddr: 'https://bao.example.com'}"), kNotDone);
  EXPECT_TRUE(says("run no server"));
}

TEST_F(PluginImport, OnlyAnAddressInsideKubernetesIsDropped) {
  const auto is_carried = [this](const std::string& host) {
    stage.in.clear();
    stage.out.str("");
    import_text("server: {ha: {enabled: true, apiAddr: 'https://" + host + ":8200'}}",
                {"-n", "old"});
    return field(kSpec.configuration.apiAddress) != "null";
  };
  for (const auto* host : {"bao-internal.example.com",
                           "openbao-active.example.com",
                           "bao.svc.example.com",
                           "a.openbao-internal.example"}) {
    EXPECT_TRUE(is_carried(host)) << host;
  }
  for (const auto* host : {"openbao",
                           "openbao.old",
                           "openbao-active.old",
                           "a-0.a-internal",
                           "openbao-0.openbao-internal.old",
                           "a.b.svc",
                           "a.b.svc.cluster.local",
                           "a.old.svc.k8s.example"}) {
    EXPECT_FALSE(is_carried(host)) << host;
  }
}

TEST_F(PluginImport, TheKeysOfAnUnsealHookGoWithIt) {
  import_text(with_hcl(
      "",
      R"yaml(  volumes: [{name: a, secret: {secretName: shares}}, {name: b, secret: {secretName: kept}},
            {name: c, secret: {secretName: sidecars}}]
  volumeMounts: [{name: a, mountPath: /shares}, {name: b, mountPath: /share}, {name: c, mountPath: /c}]
  extraSecretEnvironmentVars: [{envName: SECOND, secretName: shares, secretKey: b},
                               {envName: SEC, secretName: kept, secretKey: b}]
  extraContainers: [{name: unsealer, volumeMounts: [{name: c, mountPath: /keys}]}]
  postStart: [sh, -c, 'bao operator unseal "$(cat /shares/first)"; bao operator unseal ${SECOND}'])yaml"));
  EXPECT_EQ(field(kSpec.volumes), R"([{"name":"b","secret":{"secretName":"kept"}}])");
  EXPECT_EQ(array_at(printed(), kSpec.env).size(), 1U);
  EXPECT_EQ(stage.out.str().find("shares"), std::string::npos);
}

TEST_F(PluginImport, ASealOnTheNodeDoesNotSimplyMove) {
  const auto with_path = [this](const std::string& path) {
    stage.in.clear();
    stage.err.str("");
    return import_text(
        with_hcl(R"(seal "pkcs11" { lib = "/lib/a.so" slot = "1" key_label = "k" pin = "1" })",
                 "  volumes: [{name: t, hostPath: {path: " + path +
                     "}}]\n  volumeMounts: [{name: t, mountPath: " + path + "}]"));
  };
  with_path("/dev/tpmrm0");
  EXPECT_TRUE(says("cannot move as it is")) << stage.err.str();
  EXPECT_EQ(with_path("/var/lib/softhsm"), kNotDone);
  EXPECT_TRUE(says("REFUSED UNTIL YOU CHANGE IT - Volume t")) << stage.err.str();
}

TEST_F(PluginImport, ALaterFileWins) {
  stage.in.str("server: {ha: {replicas: 7}}");
  EXPECT_EQ(stage.run({"import", "-f", "test/unit/plugin/imports/bare_aws.yaml", "-f", "-"}),
            kDone);
  EXPECT_EQ(field(kSpec.replicas), "7");
  EXPECT_EQ(field(kSpec.unseal.type), R"("awskms")");
}

TEST_F(PluginImport, TheSealsOwnVariablesWinOverItsBlockAndThoseOfAClientDoNot) {
  import_text(with_hcl(
      R"(seal "transit" { address = "https://block" key_name = "block" mount_path = "m" typo = 1 key_id_prefix = "p" })",
      "  extraEnvironmentVars: {BAO_ADDR: 'https://client', VAULT_TRANSIT_SEAL_KEY_NAME: own}"));
  EXPECT_EQ(field(kSpec.unseal.transit),
            R"({"address":"https://block","keyName":"own","mountPath":"m"})");
  EXPECT_TRUE(says("config.seal.transit.typo OpenBao's seal has no such setting"));
  EXPECT_TRUE(says("config.seal.transit.key_id_prefix No field says it"));
}

TEST_F(PluginImport, AnAuditDeviceMayNameItsTypeAndPathInAttributes) {
  for (const std::string labels : {"", R"("a")", R"("a" "b")"}) {
    stage.out.str("");
    stage.in.clear();
    import_text(with_hcl("audit " + labels +
                         R"( { type = "file" path = "log" options = { file_path = "stdout" } })"));
    EXPECT_EQ(json::serialize(kube::at(yaml_object(stage.out.str()), {"spec", "audit"})),
              R"([{"path":"log","type":"file","options":{"file_path":"stdout"}}])")
        << labels;
  }
}

TEST_F(PluginImport, APlaceholderIsKeptAlthoughTheOperatorWouldRefuseIt) {
  EXPECT_EQ(import_text(with_hcl("", "  ingress: {enabled: true, hosts: [{host: bao.<DOMAIN>}]}")),
            kNotDone);
  EXPECT_EQ(field(kSpec.ingress.host), R"("bao.<DOMAIN>")");
  EXPECT_TRUE(says("PLACEHOLDERS TO FILL IN - spec.ingress.host"));
}

TEST_F(PluginImport, ATemplateOfAnotherToolIsReadButNeverWhole) {
  import_text(
      "server:\n  ha:\n    enabled: true\n%{ if big ~}\n    replicas: 5\n%{ else ~}\n{{- if .x "
      "}}\n    replicas: 2\n{{- end }}\n    replicas: 1\n%{ endif ~}\n  logLevel: debug\n");
  EXPECT_EQ(field(kSpec.replicas), "5");
  EXPECT_EQ(field(kSpec.configuration.logLevel), R"("debug")");
  EXPECT_TRUE(says("(template from line 4 on) Another tool decides"));
}

TEST_F(PluginImport, WhatCannotBeTakenOutIsShownAsRefused) {
  EXPECT_EQ(import_text(with_hcl("seal \"awskms\" { region = \"r\" kms_key_id = \"k\" }",
                                 "  image: {tag: 2.7.0, repository: openbao/openbao}")),
            kNotDone);
  EXPECT_TRUE(says("spec.plugins needs an entry for the seal"));
}

/// Every secret has "hush" in it.
struct PluginImportSecret : PluginImport, testing::WithParamInterface<std::string> {};

TEST_P(PluginImportSecret, IsInNoOutput) {
  import_text(GetParam());
  const std::string all = stage.out.str() + stage.err.str();
  EXPECT_NE(all, "");
  EXPECT_EQ(all.find("hush"), std::string::npos) << all;
}

INSTANTIATE_TEST_SUITE_P(
    All,
    PluginImportSecret,
    testing::Values(
        with_hcl(
            R"(seal "awskms" { access_key = "hush" secret_key = "hush" session_token = "hush" })"),
        with_hcl(
            R"(seal "transit" { token = "hush" address = "https://me:hush@a.example.com" tls_client_key = "hush" })"),
        with_hcl(R"(seal "azurekeyvault" { client_secret = "hush" })"),
        with_hcl(R"(seal "gcpckms" { credentials = "{\"private_key\": \"hush\"}" })"),
        with_hcl(R"(seal "pkcs11" { pin = "hush" })"),
        with_hcl(R"(seal "static" { current_key = "hush" previous_key = "hush" })"),
        with_hcl(
            R"(plugin "kms" "x" { env = ["A=hush"] args = ["hush"] } seal "x" { key = "hush" token_id = "hush" })"),
        with_hcl(R"(seal "alicloudkms" { access_secret = "hush" })"),
        with_hcl(R"(ha_storage "postgresql" { connection_url = "postgres://me:hush@db" })"),
        with_hcl(
            R"(telemetry { circonus_api_token = "hush" circonus_api_url = "https://a/b?k=hush" })"),
        with_hcl(
            R"(audit "http" "a" { options { uri = "https://a" headers = "{\"X-A\":[\"hush\"]}" } })"),
        with_hcl(
            R"(audit "http" "a" { options { uri = "https://a/hush0123456789012345678901234" } })"),
        with_hcl(
            R"(listener "tcp" { tls_acme_eab_mac_key = "hush" custom_response_headers { default = { Authorization = ["hush"] } } })"),
        with_hcl(R"(initialize "a" { request "b" { data = { anything = "hush" } } })"),
        with_hcl("token = \"hush\nui = true"),
        with_hcl("token hush hush hush hush hush"),
        with_hcl("a = {{ hush \"hush"),
        with_hcl("seal \"transit\" {}",
                 "  extraEnvironmentVars: {VAULT_TOKEN: hush, ANYTHING: hush, BAO_X: hush, A: "
                 "$(B)hush}"),
        with_hcl("",
                 "  extraEnvironmentVars: {https_proxy: 'http://me:hush@proxy:3128', "
                 "BAO_SEAL_TYPE: pkcs11, BAO_HSM_PIN: hush}"),
        with_hcl("",
                 "  annotations: {a/api-key: hush, b: 'password=hush', c/snippet: 'set "
                 "X-Vault-Token hush;'}"),
        with_hcl("",
                 "  postStart: [bao operator unseal hush]\n  extraArgs: -x=hush\n  "
                 "extraContainers: [{args: [hush]}]"),
        with_hcl("",
                 "  hvs.hush0123456789abcdefghij: 1\nextraObjects: [{kind: Secret, stringData: {a: "
                 "hush}}]"),
        std::string("server: {dev: {enabled: true, devRootToken: hush}}"),
        std::string("server:\n  token: \"hush"),
        std::string("server:\n  token: *hush")));

}  // namespace import_test
