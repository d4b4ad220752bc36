// What import finds out about the servers of a release that runs, and whether they can move.
#include "import/import_command.hpp"
#include "import_stage.hpp"

#include <fstream>
#include <set>

namespace import_test {

std::string certificate_file(const std::string& name) {
  std::stringstream text;
  text << std::ifstream("test/unit/plugin/imports/" + name + ".crt").rdbuf();
  return text.str();
}

struct PluginImportOld : PluginImport {
  chart::Imported imported(std::vector<std::string> more = {}) {
    more.insert(more.begin(), {"import", "bao"});
    auto made = import_release(stage.world, *parse_command_line(more));
    EXPECT_TRUE(made.ok());
    return made ? *made : chart::Imported();
  }

  void one_pod_runs(const std::string& image = "openbao/openbao:2.6.2") {
    pods_run(image, "$(HOSTNAME).bao-openbao-internal", 1);
  }

  /// Two servers with the certificate in Secret served. `join` is the body of a retry_join block.
  void tls_release(const std::string& join = {}, const std::string& of_server = {}) {
    const json::value hcl(
        R"(listener "tcp" { tls_cert_file = "/tls/tls.crt" tls_key_file = "/tls/tls.key" })"
        "\nstorage \"raft\" { retry_join { " +
        join + " } }");
    helm_has(
        {record(1,
                "server:\n  ha: {enabled: true, replicas: 2, raft: {enabled: true, config: " +
                    json::serialize(hcl) +
                    "}}\n"
                    "  volumes: [{name: t, secret: {secretName: served}}, {name: c, configMap: "
                    "{name: roots}}]\n"
                    "  volumeMounts: [{name: t, mountPath: /tls}, {name: c, mountPath: /ca}]\n" +
                    of_server)});
    pods_run();
  }

  void secret_holds(const std::string& certificate, bool with_ca = false) {
    Object data{{"tls.crt", base64_encode(certificate_file(certificate))},
                {"tls.key", base64_encode("hush")}};
    if (with_ca) {
      data["ca.crt"] = base64_encode("a CA");
    }
    stage.kubectl.answer("get secret/served --namespace=old", Object{{"data", data}});
  }

  std::string last_line() const {
    const std::string page = stage.err.str();
    return page.substr(page.rfind('\n', page.size() - 2) + 1);
  }
};

TEST_F(PluginImportOld, AVaultMovesWithItsSealAndAuditVolumeButWithoutMoveFrom) {
  helm_has({record(
      1,
      with_hcl(R"(seal "transit" { address = "https://a" key_name = "k" mount_path = "m" })",
               "  auditStorage: {enabled: true}\n  extraSecretEnvironmentVars: "
               "[{envName: VAULT_TOKEN, secretName: s, secretKey: t}]"),
      "{metadata: {name: vault}}")});
  pods_run("hashicorp/vault:1.21.4");
  const auto made = imported();
  EXPECT_EQ(made.immovable, "");
  EXPECT_TRUE(made.old.vault);
  EXPECT_FALSE(made.old.shamir);
  EXPECT_EQ(made.old.version, "1.21.4");
  EXPECT_EQ(made.old.storage + made.old.storage_path, "raft/vault/data");
  EXPECT_EQ(made.old.namespace_ + "/" + made.old.stateful_set, "old/bao-openbao");
  EXPECT_EQ(made.old.pods, (std::vector<std::string>{"bao-openbao-0", "bao-openbao-1"}));
  EXPECT_EQ(made.old.addresses.at(1), "http://bao-openbao-1.bao-openbao-internal.old.svc:8200");
  ASSERT_EQ(made.secrets.size(), 1U);
  EXPECT_EQ(made.secrets[0].name, "bao-openbao-cluster-seal");
  EXPECT_EQ(made.secrets[0].keys.at(0).second.secret, "s");

  EXPECT_EQ(stage.run({"import", "bao", "-n", "old", "--into", "new"}), kNotDone);
  EXPECT_EQ(field(kSpec.moveFrom), "null");
  EXPECT_EQ(field(kSpec.version), R"("2.6.2")");
  EXPECT_EQ(field(kSpec.unseal.type), R"("transit")");
  EXPECT_EQ(field(kSpec.auditFileStorage.mountPath), R"("/vault/audit")");
  EXPECT_EQ(field(kSpec.serviceAccount.tokenReview), "true");
  EXPECT_EQ(last_line(),
            "This release can move with all its settings. Next: kubectl baokeeper move bao -n old "
            "--into new\n");
}

TEST_F(PluginImportOld, FileStorageMovesWithItsSettings) {
  helm_has({record(
      1,
      R"(server: {logLevel: debug, standalone: {config: 'storage "file" { path = "/data/bao" }'}})")});
  one_pod_runs();
  const auto made = imported();
  EXPECT_EQ(made.immovable, "");
  EXPECT_TRUE(made.old.shamir);
  EXPECT_EQ(made.old.storage + made.old.storage_path, "file/data/bao");
  EXPECT_EQ(json::serialize(kube::at(made.manifest, {"spec", "replicas"})), "1");
  EXPECT_EQ(kube::text_at(made.manifest, {"spec", "configuration", "logLevel"}), "debug");
  EXPECT_TRUE(kube::object_at(made.manifest, {"spec", "moveFrom"}).empty());
}

TEST_F(PluginImportOld, AReleaseThatDoesNotStartWithItsFilesIsToldTheWayOut) {
  helm_has({record(
      1, R"(server: {standalone: {config: 'storage "file" { path = "/openbao/data" }'}})")});
  stage.kubectl.answer(
      "get pods",
      list_of({yaml_object("{metadata: {name: bao-0, namespace: old}, spec: {volumes: [{name: d, "
                           "persistentVolumeClaim: {claimName: d}}], containers: [{name: openbao, "
                           "image: 'openbao:2.7.2', volumeMounts: [{name: d, mountPath: "
                           "/openbao/data}]}]}}")}));
  EXPECT_EQ(imported().immovable.substr(0, 47), "OpenBao 2.7.2 does not start with file storage.");
}

TEST_F(PluginImportOld, FilesOnNoVolumeCannotMove) {
  helm_has({record(1, "{}")});
  stage.kubectl.answer(
      "get pods",
      list_of({yaml_object("{metadata: {name: bao-0, namespace: old}, spec: {volumes: [{name: d, "
                           "emptyDir: {}}], containers: "
                           "[{name: openbao, image: 'openbao:2.6.2', volumeMounts: [{name: d, "
                           "mountPath: /openbao/data}]}]}}")}));
  EXPECT_TRUE(imported().immovable.starts_with("The data is on no persistent volume"));
}

TEST_F(PluginImportOld, WhatMoveCannotDoIsImmovable) {
  const std::tuple<std::string, std::string, std::string> cases[] = {
      {"server: {ha: {enabled: true}}", "openbao:2.6.2", "data in consul"},
      {"server: {dev: {enabled: true}}", "openbao:2.6.2", "in memory"},
      {"{}", "openbao:2.6.2", "Several servers use file storage"},
      {std::string(kRaftValues), "openbao:2.3.2", "Upgrade the release"},
      {std::string(kRaftValues), "hashicorp/vault-enterprise:1.19.0-ent", "Enterprise"},
      {with_hcl(R"(seal "novel" {})"), "hashicorp/vault:1.19.0", "another seal"}};
  for (const auto& [values, image, why] : cases) {
    stage.kubectl = {};
    stage.err.str("");
    helm_has({record(1, values)});
    pods_run(image);
    EXPECT_EQ(stage.run({"import", "bao"}), kNotDone);
    EXPECT_TRUE(says(why)) << stage.err.str();
    EXPECT_TRUE(last_line().starts_with("This release cannot move")) << why;
  }
}

TEST_F(PluginImportOld, AnotherNamespaceNeedsCopiesOfEachKind) {
  tls_release({},
              "  extraSecretEnvironmentVars: [{envName: A, secretName: bao-openbao-cluster-a, "
              "secretKey: a}]");
  std::set<std::string> copies;
  for (const auto& need : imported({"--into", "new"}).secrets) {
    EXPECT_TRUE(need.keys.empty());
    copies.insert(need.kind + " " + need.name);
  }
  EXPECT_EQ(
      copies,
      (std::set<std::string>{"ConfigMap roots", "Secret bao-openbao-cluster-a", "Secret served"}));
  EXPECT_TRUE(imported().secrets.empty());
}

TEST_F(PluginImportOld, TheNameThatTheServersCheckIsTaken) {
  tls_release(R"(leader_tls_servername = "a.example.org" leader_ca_cert_file = "/ca/root.pem")");
  stage.run({"import", "bao"});
  EXPECT_EQ(field(kSpec.moveFrom.tlsServerName), R"("a.example.org")");
  EXPECT_TRUE(
      says(R"(kubectl get configmap roots -n old -o go-template='{{index .data "root.pem"}}')"));
}

TEST_F(PluginImportOld, TheNameThatTheCommandLineChecksIsTaken) {
  tls_release({}, "  extraEnvironmentVars: {VAULT_TLS_SERVER_NAME: b.example.org}");
  EXPECT_EQ(imported().old.server_name, "b.example.org");
}

TEST_F(PluginImportOld, TheAddressesAreAsLongAsThoseThatTheServersJoin) {
  tls_release(
      R"(leader_api_addr = "https://bao-openbao-0.bao-openbao-internal.old.svc.k8s.example:8200")");
  const auto old = imported().old;
  EXPECT_EQ(old.addresses.at(1),
            "https://bao-openbao-1.bao-openbao-internal.old.svc.k8s.example:8200");
  EXPECT_EQ(old.server_name, "");
}

TEST_F(PluginImportOld, AShortNameThatTheServersJoinIsInTheirCertificate) {
  tls_release(R"(leader_api_addr = "https://bao-openbao-0.bao-openbao-internal:8200")");
  EXPECT_EQ(imported().old.server_name, "bao-openbao-0.bao-openbao-internal");
}

TEST_F(PluginImportOld, TheCertificateWinsOverANameThatItLacks) {
  tls_release(R"(leader_tls_servername = "former.example.org")");
  secret_holds("public_name", true);
  const auto old = imported().old;
  EXPECT_EQ(old.server_name, "keys.example.org");
  EXPECT_EQ(old.ca.secret + "/" + old.ca.key, "served/ca.crt");
  stage.run({"import", "bao"});
  EXPECT_FALSE(says("hush") || says(base64_encode("hush")));
}

TEST_F(PluginImportOld, AWildcardBecomesTheNameOfAPod) {
  tls_release();
  secret_holds("full_names");
  const auto old = imported().old;
  EXPECT_EQ(old.server_name, "bao-openbao-0.bao-openbao-internal.old.svc.cluster.local");
  EXPECT_EQ(old.ca.secret, "");
}

TEST_F(PluginImportOld, ACertificateWithTheHostsNeedsNoNameAndMayBeItsOwnCa) {
  tls_release(R"(leader_tls_servername = "a.example.org")");
  secret_holds("self_signed");
  const auto old = imported().old;
  EXPECT_EQ(old.server_name, "");
  EXPECT_EQ(old.ca.secret + "/" + old.ca.key, "served/tls.crt");
}

TEST_F(PluginImportOld, ACertificateThatCannotBeReadIsAdmitted) {
  tls_release();
  stage.kubectl.answer("get secret/served", forbidden("get", "secrets"));
  EXPECT_EQ(stage.run({"import", "bao"}), kDone);
  EXPECT_TRUE(says("could not read the old servers' certificate"));
}

TEST_F(PluginImportOld, TheOldCertificateIsKeptUnderAnyKeys) {
  const auto with_volume = [this](const std::string& source) {
    stage.kubectl = {};
    helm_has({record(
        1,
        with_hcl(
            R"(listener "tcp" { tls_cert_file = "/t/vault.crt" tls_key_file = "/t/vault.key" })",
            "  volumes: [{name: t, " + source +
                "}]\n  volumeMounts: [{name: t, mountPath: /t}]"))});
    pods_run();
    return imported();
  };
  const auto copied = [](const chart::Imported& made) {
    std::string text(kube::text_at(made.manifest, {"spec", "tls", "publicSecretName"}));
    for (const auto& need : made.secrets) {
      for (const auto& [key, from] : need.keys) {
        text += " " + key + "=" + from.secret + "/" + from.key;
      }
    }
    return text;
  };
  EXPECT_EQ(copied(with_volume("secret: {secretName: s}")),
            "bao-openbao-cluster-public-tls tls.crt=s/vault.crt tls.key=s/vault.key");
  stage.run({"import", "bao"});
  EXPECT_TRUE(says("Nothing renews"));
  EXPECT_EQ(copied(with_volume("projected: {sources: [{configMap: {name: c, items: [{key: a, "
                               "path: vault.crt}]}}, {secret: {name: s}}]}")),
            "bao-openbao-cluster-public-tls tls.crt=configmap/c/a tls.key=s/vault.key");
  const auto of_a_driver = with_volume("csi: {driver: d}");
  EXPECT_EQ(copied(of_a_driver), "");
  EXPECT_GT(of_a_driver.count(chart::Fate::Lost), 0U);
}

TEST_F(PluginImportOld, WhoMayReachPort8200MayReachThePublicListener) {
  tls_release(
      {},
      "  networkPolicy: {enabled: true, ingress: [{ports: [{port: 8200}]}, {ports: "
      "[{port: 8201}]}, {ports: [{port: 8000, endPort: 9000}]}, {ports: [{port: https}]}]}");
  stage.run({"import", "bao"});
  EXPECT_EQ(
      field(kSpec.network.ingressRules),
      R"([{"ports":[{"port":8200},{"port":8203}]},{"ports":[{"port":8201}]},)"
      R"({"ports":[{"port":8000,"endPort":9000}]},{"ports":[{"port":"https"},{"port":8203}]}])");
}

// The chart's TLS tutorial has both.
TEST(PluginCertificate, AWildcardNeedsTwoLabelsAfterIt) {
  chart::CertificateChain chain;
  chain.names = {"*.openbao-internal", "*.openbao-internal.old.svc.cluster.local"};
  EXPECT_FALSE(chain.covers("openbao-0.openbao-internal"));
  EXPECT_TRUE(chain.covers("openbao-0.openbao-internal.old.svc.cluster.local"));
}

TEST(PluginCertificate, NoDamageLeadsOutOfTheBytes) {
  std::string encoded = certificate_file("public_name");
  const auto whole = chart::read_certificates(encoded);
  ASSERT_TRUE(whole);
  EXPECT_EQ(whole->names, (std::vector<std::string>{"localhost", "keys.example.org", "127.0.0.1"}));
  EXPECT_FALSE(chart::read_certificates(certificate_file("full_names"))
                   ->covers("a.b.bao-openbao-internal.old.svc.cluster.local"));
  encoded = encoded.substr(encoded.find('\n'));
  encoded.resize(encoded.find('-'));
  std::erase(encoded, '\n');
  const std::string der = *base64_decode(encoded);
  const auto read = [](const std::string& bytes) {
    return chart::read_certificates("-----BEGIN CERTIFICATE-----\n" + base64_encode(bytes) + "\n-");
  };
  for (std::size_t at = 0; at < der.size(); ++at) {
    EXPECT_FALSE(read(der.substr(0, at))) << at;
    std::string damaged = der;
    damaged[at] = '\x83';
    EXPECT_LE(read(damaged).value_or(chart::CertificateChain()).names.size(), 3U);
  }
}

}  // namespace import_test
