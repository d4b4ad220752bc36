// Values of which import could say something untrue: it keeps them, or a row says that it does not.
#include "import_stage.hpp"

namespace import_test {

struct PluginImportTruth : PluginImport {
  void again(const std::string& values, std::vector<std::string> more = {}) {
    stage.out.str("");
    stage.err.str("");
    stage.in.clear();
    import_text(values, std::move(more));
  }

  /// Whether a row about `path` stands under NOT CARRIED OVER.
  bool is_lost(const std::string& path) const {
    const std::string page = stage.err.str();
    return page.starts_with("NOT CARRIED OVER") &&
           page.substr(0, page.find("\n\n")).find("  " + path) != std::string::npos;
  }

  static std::string of_chart(const std::string& version, const std::string& values = "{}") {
    return "{kind: HelmRelease, metadata: {name: a}, spec: {chart: {spec: {chart: openbao, "
           "version: '" +
           version + "'}}, values: " + values + "}}";
  }
};

TEST_F(PluginImportTruth, ACaInTheSystemsStoreIsTrustedWhateverElseNamesIt) {
  const std::string mount =
      "  volumes: [{name: c, configMap: {name: roots}}]\n"
      "  volumeMounts: [{name: c, mountPath: /etc/ssl/certs/own.pem, subPath: own.pem}]\n";
  const std::string file = "\"/etc/ssl/certs/own.pem\"";
  for (const std::string& values :
       {with_hcl("", mount + "  extraEnvironmentVars: {VAULT_CACERT: " + file + "}"),
        with_hcl("storage \"raft\" { retry_join { leader_ca_cert_file = " + file + " } }", mount),
        with_hcl("listener \"tcp\" { tls_client_ca_file = " + file + " }", mount),
        with_hcl("seal \"transit\" { tls_ca_cert = " + file + " }", mount)}) {
    again(values);
    EXPECT_EQ(field(kSpec.trust.caBundles),
              R"([{"configMapKeyRef":{"name":"roots","key":"own.pem"}}])")
        << values;
  }
}

TEST_F(PluginImportTruth, TheServersOwnCertificateBelowEtcSslIsNoCa) {
  again(with_hcl(
      R"(listener "tcp" { tls_cert_file = "/etc/ssl/bao/tls.crt" tls_key_file = "/etc/ssl/bao/tls.key" })",
      "  volumes: [{name: c, secret: {secretName: s}}]\n  volumeMounts: [{name: c, mountPath: "
      "/etc/ssl/bao}]"));
  EXPECT_EQ(field(kSpec.trust.caBundles), "null");
}

TEST_F(PluginImportTruth, AnImageKeepsItsTag) {
  for (const std::string tag : {"f00dfeed", "2.6.2-7", "latest"}) {
    again(
        with_hcl("", "  image: {registry: r.example.org, repository: own-bao, tag: " + tag + "}"));
    EXPECT_EQ(field(kSpec.image), "\"r.example.org/own-bao:" + tag + "\"") << stage.err.str();
  }
}

TEST_F(PluginImportTruth, ANetworkPolicyAmongTheExtraObjectsIsNamed) {
  for (const std::string object :
       {"{kind: NetworkPolicy}", "\"kind: CiliumNetworkPolicy\\nspec: {{ .Values.x }}\""}) {
    again(with_hcl("") + "\nextraObjects: [{kind: ConfigMap}, " + object + "]");
    EXPECT_TRUE(is_lost("extraObjects[1]")) << stage.err.str();
    EXPECT_FALSE(is_lost("extraObjects[0]"));
    EXPECT_FALSE(says("the release has no network policy"));
  }
}

TEST_F(PluginImportTruth, AnImageCalledVaultMayBeOpenBao) {
  const std::string image = "  image: {repository: r.example.org/team/vault, tag: 2.6.2}\n";
  again(with_hcl("", image) + "fullnameOverride: openbao");
  EXPECT_EQ(field(kSpec.image), R"("r.example.org/team/vault:2.6.2")");
  again(with_hcl("", "  image: {repository: hashicorp/vault, tag: 2.0.1}\n") +
        "fullnameOverride: openbao");
  EXPECT_TRUE(says("The servers are Vault's"));
  again(with_hcl("", "  image: {repository: r.example.org/vault, tag: 1.19.0}\n") +
        "fullnameOverride: openbao");
  EXPECT_TRUE(says("The servers are Vault's"));
}

TEST_F(PluginImportTruth, ThePodsLabelSaysWhichProgramRuns) {
  for (const auto& [label, image] :
       {std::pair<std::string, std::string>("openbao-version: 2.6.2", "r.example.org/vault:own"),
        {"vault-version: 1.19.0", "r.example.org/bao:own"}}) {
    stage.kubectl = {};
    stage.kubectl.answer(
        "get pods",
        list_of({yaml_object("{metadata: {name: bao-0, namespace: old, labels: {" + label +
                             "}}, spec: {containers: [{name: vault, image: '" + image + "'}]}}")}));
    again(with_hcl(""), {"bao"});
    EXPECT_EQ(says("The servers are Vault's"), label.starts_with("vault")) << label;
  }
}

TEST_F(PluginImportTruth, PlaceholdersStayAsTheyAreTyped) {
  again(with_hcl("",
                 "  logLevel: ${LEVEL}\n  logFormat: <FORMAT>\n"
                 "  ingress: {enabled: true, hosts: [{host: 'a.${SECRET_ZONE:=example.org}'}]}"));
  EXPECT_EQ(field(kSpec.configuration.logLevel), R"("${LEVEL}")");
  EXPECT_EQ(field(kSpec.configuration.logging.format), R"("<FORMAT>")");
  EXPECT_EQ(field(kSpec.ingress.host), R"("a.${SECRET_ZONE:=example.org}")");
}

TEST_F(PluginImportTruth, ADefaultThatMayBeASecretIsStillWithheld) {
  again(with_hcl("",
                 "  annotations: {a: '${SECRET_PASSWORD:=hush}', b: '${SECRET:-hush}', c: "
                 "'${A:=token=hush}'}"));
  EXPECT_EQ(stage.out.str().find("hush"), std::string::npos);
}

TEST_F(PluginImportTruth, WhatTheChartUsesOfASecondServiceIsLost) {
  again(with_hcl("", "  service: {type: NodePort, nodePort: 31000}\n") +
        "ui: {enabled: true, serviceType: NodePort, serviceNodePort: 31001, loadBalancerIP: "
        "192.0.2.1}");
  EXPECT_TRUE(is_lost("ui.serviceNodePort"));
  EXPECT_FALSE(is_lost("ui.loadBalancerIP"));
  again(with_hcl("", "  service: {type: NodePort}\n") +
        "ui: {enabled: true, serviceType: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24]}");
  EXPECT_TRUE(is_lost("ui.loadBalancerSourceRanges"));
}

TEST_F(PluginImportTruth, OneLetterIsAFlagInValuesButNotInHcl) {
  again("server: {ha: {enabled: Y, raft: {enabled: y}}, authDelegator: {enabled: n}}");
  EXPECT_EQ(field(kSpec.replicas), "3");
  EXPECT_EQ(field(kSpec.serviceAccount.tokenReview), "null");
}

TEST_F(PluginImportTruth, DocumentsOfBareValuesAreMerged) {
  again(
      "server: {ha: {enabled: true, replicas: 5}}\n---\nserver: {dataStorage: {size: "
      "2Gi}}\n---\nglobal: {namespace: n1}");
  EXPECT_EQ(field(kSpec.replicas), "5");
  EXPECT_EQ(field(kSpec.storage.size), R"("2Gi")");
  EXPECT_NE(stage.out.str().find("namespace: n1"), std::string::npos);
}

TEST_F(PluginImportTruth, ACommentMayFollowAValueWithoutABlank) {
  again(with_hcl("ui = true// pages\ncache_size = 7/* entries */\n"));
  EXPECT_EQ(field(kSpec.configuration.ui), "true");
  EXPECT_EQ(field(kSpec.configuration.cacheSize), "7");
}

TEST_F(PluginImportTruth, TheTitleOfHelmGetValuesIsNoValue) {
  again("USER-SUPPLIED VALUES:\nnull\n");
  EXPECT_EQ(field(kSpec.replicas), "1");
  again("COMPUTED VALUES:\nserver: {ha: {enabled: true}}\n");
  EXPECT_EQ(field(kSpec.replicas), "3");
}

TEST_F(PluginImportTruth, AProgramIsAnsweredWithTheReleaseForm) {
  for (const auto* text :
       {"resource \"helm_release\" \"a\" {\n  values = [yamlencode({a: 1})]\n}\n",
        "import pulumi\n\ndef a():\n    return {\"b\": 1}\n"}) {
    again(text);
    EXPECT_TRUE(says("kubectl baokeeper import RELEASE")) << stage.err.str();
  }
}

TEST_F(PluginImportTruth, AnAuditDeviceWhoseOptionsChangeGetsAnotherPath) {
  pods_run();
  again(
      with_hcl(
          R"(audit "file" "a" { options { file_path = "stdout" } } audit "file" "b" { options { file_path = "/dev/stdout" } })"),
      {"bao"});
  EXPECT_NE(field(kSpec.audit).find(R"("path":"a",)"), std::string::npos);
  EXPECT_NE(field(kSpec.audit).find(R"("path":"b-moved",)"), std::string::npos);
}

TEST_F(PluginImportTruth, ShamirKeysAreNoLoss) {
  again(with_hcl(""));
  EXPECT_FALSE(is_lost("config.seal"));
  EXPECT_TRUE(says("recovery keys"));
}

TEST_F(PluginImportTruth, ALaterChartIsNotGuessedAt) {
  for (const auto* version : {"0.31.0", "1.0.0", "0.30.99", "0.30.x"}) {
    again(of_chart(version, "{server: {ha: {enabled: true, raft: {enabled: true}}}}"));
    EXPECT_EQ(field(kSpec.version), R"("FILL_IN")") << version;
    EXPECT_FALSE(says("knows as the default"));
  }
  again(of_chart("0.31.0", "{server: {novel: 1, image: {tag: 2.7.2}}}"));
  EXPECT_EQ(field(kSpec.version), R"("2.7.2")");
  EXPECT_TRUE(is_lost("server.novel"));
  EXPECT_TRUE(is_lost("server.standalone.config"));
}

TEST_F(PluginImportTruth, Chart030StoresInPebbleDb) {
  again(of_chart("0.30.7"));
  EXPECT_EQ(field(kSpec.version), R"("2.7.2")");
  EXPECT_TRUE(says("config.storage.pebbledb"));
  again(of_chart("0.29.2"));
  EXPECT_TRUE(says("config.storage.file"));
}

TEST_F(PluginImportTruth, TheChartsOwnConfigurationComesFromHelmsRecord) {
  helm_has({record(
      1,
      "{}",
      R"({metadata: {name: openbao, version: 0.99.0}, values: {server: {standalone: {config: 'storage "consul" {}'}}}})")});
  pods_run();
  stage.run({"import", "bao"});
  EXPECT_TRUE(says("keep their data in consul")) << stage.err.str();
}

}  // namespace import_test
