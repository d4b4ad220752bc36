// Values that Helm has no record of are held against what runs.
#include "import/import_command.hpp"
#include "import_stage.hpp"

#include <gmock/gmock.h>

namespace import_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct PluginImportRunning : PluginImport {
  std::vector<std::string> refused(const std::string& values,
                                   const std::string& hcl,
                                   const std::string& more = "{}") {
    stage.kubectl = {};
    pods_run();
    set_runs(hcl, more);
    return refused(values);
  }

  std::vector<std::string> refused(const std::string& values) {
    stage.in.clear();
    stage.in.str(values);
    const auto made =
        import_release(stage.world, *parse_command_line({"import", "bao", "-f", "-"}));
    return made ? made->refused : std::vector{made.error().message};
  }

  /// The values give `of_server`, and the pods' template has `of_pod`.
  std::vector<std::string> of_pods(const std::string& of_server, const std::string& of_pod) {
    return refused(with_hcl("", "  " + of_server),
                   "storage \"raft\" {}",
                   "{replicas: 3, template: {spec: {" + of_pod + "}}}");
  }

  static std::string container(const std::string& members) {
    return "containers: [{name: openbao, " + members + "}]";
  }
};

TEST_F(PluginImportRunning, TheChartsOwnConfigurationIsNoDifference) {
  const std::string values(kRaftValues);
  EXPECT_THAT(refused(values, kUsualHcl + "disable_mlock = true"), IsEmpty());
  EXPECT_THAT(refused(values, kUsualHcl + "max_lease_ttl = \"8760h\""),
              ElementsAre(HasSubstr("The release runs with config.max_lease_ttl, which the")));
}

TEST_F(PluginImportRunning, ASettingIsNamedAndItsValueIsNot) {
  const auto seal = [](const std::string& token) {
    return R"(seal "transit" { address = "https://a" key_name = "k" mount_path = "m" token = ")" +
           token + "\" }";
  };
  const auto said = refused(with_hcl(seal("hush") + "\nui = true"),
                            "storage \"raft\" {}\n" + seal("quiet"),
                            "{replicas: 3}");
  ASSERT_THAT(said,
              ElementsAre(HasSubstr("another config.seal.transit.token"), HasSubstr("config.ui")));
  EXPECT_THAT(said[0], testing::Not(testing::ContainsRegex("hush|quiet")));
}

TEST_F(PluginImportRunning, WhatThePodsHaveMustComeFromTheValues) {
  const std::tuple<std::string, std::string, std::string> cases[] = {
      {"extraEnvironmentVars: {a.b: 1}", container("env: [{name: A_B, value: '1'}]"), "A_B"},
      {"extraSecretEnvironmentVars: [{envName: A, secretName: s, secretKey: k}]",
       container("env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]"),
       "variable A"},
      {"logLevel: debug", container("env: [{name: BAO_LOG_LEVEL, value: debug}]"), "LOG_LEVEL"},
      {"extraVolumes: [{type: secret, name: s, path: /x}]",
       container("volumeMounts: [{name: u, mountPath: /x/s}]") +
           ", volumes: [{name: u, secret: {secretName: s, defaultMode: 420}}, {name: config, "
           "configMap: {name: bao-openbao-config}}]",
       "/x/s"},
      {"resources: {limits: {memory: 1024Mi}}",
       container("resources: {limits: {memory: 1Gi}}"),
       "server.resources"},
      {"nodeSelector: 'a: b'", "nodeSelector: {a: b}", "server.nodeSelector"},
      {"extraArgs: -log-level=debug",
       container("args: ['bao server -config=/tmp/storageconfig.hcl -log-level=debug']"),
       "server.extraArgs"}};
  for (const auto& [of_server, of_pod, named] : cases) {
    EXPECT_THAT(of_pods(of_server, of_pod), IsEmpty()) << named;
    EXPECT_THAT(of_pods("", of_pod), ElementsAre(HasSubstr(named)));
    EXPECT_THAT(of_pods(of_server, ""), ElementsAre(HasSubstr(named)));
  }
  EXPECT_THAT(of_pods("image: {tag: 2.5.0}", container("image: 'openbao:2.5.4'")),
              ElementsAre(HasSubstr("server.image.tag")));
  EXPECT_THAT(refused(std::string(kRaftValues), kUsualHcl, "{replicas: 5}"),
              ElementsAre(HasSubstr("server.ha.replicas")));
}

TEST_F(PluginImportRunning, WhatCannotBeReadIsNotTakenForTheSame) {
  pods_run();
  EXPECT_THAT(refused(std::string(kRaftValues)), ElementsAre(HasSubstr("StatefulSet bao-openbao")));
  stage.kubectl.answer_ending("configmap/bao-openbao-config --namespace=old --output=json",
                              forbidden("get", "configmaps"));
  set_runs(kUsualHcl);
  EXPECT_THAT(refused(std::string(kRaftValues)), ElementsAre(HasSubstr("bao-openbao-config")));
}

}  // namespace import_test
