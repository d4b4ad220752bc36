// What is refused of variables, volumes, listeners, Services and Ingresses, and with which words.
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/supported.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::api {
namespace installation_rules_test {

using testing::HasSubstr;

/// `fields`: YAML that is added to a valid spec.
std::string refusal(const std::string& fields) {
  Object spec{{"version", "2.7.2"},
              {"profile", "Development"},
              {"replicas", 3},
              {"storage", Object{{"size", "1Gi"}}},
              {"tls", Object{{"enabled", true}}}};
  const auto documents = sim::read_yaml("{" + fields + "}");
  for (const auto& member : documents.at(0).as_object()) {
    spec[member.key()] = member.value();
  }
  const auto cluster = parse_cluster(Object{
      {"metadata", {{"name", "demo"}, {"namespace", "team"}, {"uid", "1"}, {"generation", 1}}},
      {"spec", std::move(spec)}});
  return cluster ? summary(validate(*cluster)) : "not parsed";
}

std::string variable(const std::string& name) {
  return refusal("env: [{name: " + name + ", value: s3cret}]");
}

TEST(PodExtraRules, VariablesThatWouldOverrideTheOperatorAreRefused) {
  EXPECT_THAT(variable("BAO_CLUSTER_ADDR"), HasSubstr("use spec.configuration"));
  EXPECT_THAT(variable("VAULT_RAFT_NODE_ID"), HasSubstr("spec.env[0].name must not be VAULT_RAFT"));
  EXPECT_THAT(variable("https_proxy"), HasSubstr("spec.network.httpsProxy"));
  EXPECT_THAT(variable("SSL_CERT_FILE"), HasSubstr("spec.trust.caBundles"));
  EXPECT_THAT(variable("LD_PRELOAD"), HasSubstr("the server's start depends on it"));
  EXPECT_THAT(variable("BAO_TOKEN"), testing::Not(HasSubstr("s3cret")));
  EXPECT_EQ(variable("GOMEMLIMIT"), "");
  EXPECT_EQ(variable("BAO_RAFT_INITIAL_MMAP_SIZE"), "");
}

TEST(PodExtraRules, TheVariablesOfACloudAreRefusedOnlyWithItsSeal) {
  EXPECT_EQ(variable("AWS_REGION"), "");
  EXPECT_THAT(refusal("env: [{name: AWS_REGION, value: a}], "
                      "unseal: {type: awskms, awskms: {region: eu-west-1, kmsKeyID: k}}"),
              HasSubstr("it would change the seal"));
}

TEST(PodExtraRules, AVolumeHasOneSourceAndNothingOfTheOperators) {
  const auto volume = [](const std::string& rest) {
    return refusal("volumes: [{name: files" + rest + "}]");
  };
  EXPECT_EQ(volume(", configMap: {name: settings}"), "");
  EXPECT_THAT(volume(""), HasSubstr("must have exactly one of"));
  EXPECT_THAT(volume(", emptyDir: {}, configMap: {name: a}"), HasSubstr("exactly one of"));
  EXPECT_THAT(volume(", hostPath: {path: /}"), HasSubstr("spec.volumes[0].hostPath is refused"));
  EXPECT_THAT(volume(", secret: {secretName: demo-tls-ca}"), HasSubstr("NAME-connection"));
  EXPECT_THAT(volume(", persistentVolumeClaim: {claimName: data-demo-0}"),
              HasSubstr("must not name the PVC of a server"));
}

TEST(PodExtraRules, ThePluginDirectoryHidesNothing) {
  const auto directory = [](const std::string& path) {
    return refusal("configuration: {plugin: {directory: '" + path + "'}}");
  };
  EXPECT_EQ(directory("/opt/plugins"), "");
  for (const auto* path : {"/", "/usr", "/usr/bin", "/bao/data/p", "/opt/../etc", "plugins"}) {
    EXPECT_THAT(directory(path), HasSubstr("spec.configuration.plugin.directory")) << path;
  }
}

TEST(ListenerRules, EachListenerTakesTwoPorts) {
  const auto listeners = [](const std::string& list) {
    return refusal("configuration: {extraListeners: [" + list + "]}");
  };
  EXPECT_EQ(listeners("{name: a, port: 8300}, {name: b, port: 8302}"), "");
  for (const auto* port : {"8199", "8200", "8204", "8299", "8301"}) {
    EXPECT_THAT(listeners("{name: a, port: 8300}, {name: b, port: " + std::string(port) + "}"),
                HasSubstr("extraListeners[1].port"))
        << port;
  }
  EXPECT_THAT(listeners("{name: api, port: 8300}"), HasSubstr("extraListeners[0].name"));
}

TEST(ListenerRules, WhatWouldShutOutProbesAndJobsIsRefused) {
  const auto listener = [](const std::string& fields) {
    return refusal("configuration: {listener: {" + fields + "}}");
  };
  EXPECT_THAT(listener("xForwardedFor: {authorizedAddrs: [10.0.0.0/8], rejectNotPresent: true}"),
              HasSubstr("cannot hold on port 8200"));
  EXPECT_THAT(listener("maxRequestDuration: 5s"), HasSubstr("at least 30s"));
  EXPECT_THAT(listener("maxRequestSize: 100"), HasSubstr("at least 1048576"));
  EXPECT_THAT(listener("responseHeaders: {Content-Length: '1'}"), HasSubstr("responseHeaders"));
  EXPECT_THAT(refusal("configuration: {apiAddress: 'https://me:s3cret@bao.example.com'}"),
              testing::AllOf(HasSubstr("apiAddress"), testing::Not(HasSubstr("s3cret"))));
}

TEST(EdgeRules, AServiceHasOnlyTheFieldsOfItsType) {
  EXPECT_THAT(refusal("service: {loadBalancerIP: 192.0.2.20}"),
              HasSubstr("needs spec.service.type LoadBalancer"));
  EXPECT_THAT(refusal("service: {type: ClusterIP, nodePort: 30820}"),
              HasSubstr("NodePort or LoadBalancer"));
  EXPECT_EQ(refusal("service: {type: NodePort, nodePort: 30820, port: 443}"), "");
  EXPECT_THAT(refusal("service: {labels: {openbao.org/cluster: other}}"),
              HasSubstr("belongs to the operator"));
}

TEST(EdgeRules, CertManagerMustNotOverwriteTheServersCertificate) {
  const std::string ingress =
      "ingress: {enabled: true, host: bao.example.com, annotations: {cert-manager.io/issuer: ca}";
  EXPECT_THAT(refusal(ingress + "}"), HasSubstr("spec.ingress.tlsSecretName is needed"));
  EXPECT_EQ(refusal(ingress + ", tlsSecretName: public}"), "");
}

}  // namespace installation_rules_test
}  // namespace baokeeper::api
