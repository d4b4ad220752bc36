// Whom the network policy is said to cut off, and that the rule in the message cures it.
#include "baokeeper/resources/reachability.hpp"

#include "sim/kube/schema/custom_schemas.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::resources {
namespace reachability_test {

using testing::HasSubstr;

api::Cluster cluster_with(const std::string& fields) {
  const std::string text =
      "{metadata: {name: demo, namespace: team, uid: '1'}, spec: {version: 2.7.2, profile: "
      "Development, storage: {size: 1Gi}, tls: {enabled: true}, " +
      fields + "}}";
  return *api::parse_cluster(sim::read_yaml(text).at(0).as_object());
}

std::string cut_off(const std::string& network, const std::string& host, int port) {
  const std::vector<api::Destination> destinations{{"auth/oidc/", host, port, port == 443}};
  return why_mounts_are_cut_off(cluster_with("network: {" + network + "}"), destinations, nullptr);
}

TEST(Reachability, TheRuleInTheMessageLetsTheServersThrough) {
  for (const auto* host : {"id.example.com", "203.0.113.7", "2001:db8::7", "db.shop.svc", "db"}) {
    const std::string message = cut_off("", host, 8443);
    const auto begin = message.find("[{");
    ASSERT_NE(begin, std::string::npos) << host;
    const std::string rules = message.substr(begin, message.rfind("}].") + 2 - begin);
    EXPECT_EQ(cut_off("egressRules: " + rules, host, 8443), "") << rules;
  }
}

TEST(Reachability, ARuleMustFitInAddressAndPort) {
  const std::string rule =
      "egressRules: [{to: [{ipBlock: {cidr: 203.0.113.0/24, except: [203.0.113.128/25]}}], "
      "ports: [{port: 600, endPort: 700}]}]";
  EXPECT_EQ(cut_off(rule, "203.0.113.7", 636), "");
  EXPECT_THAT(cut_off(rule, "203.0.113.7", 389), HasSubstr("203.0.113.7 port 389 for auth/oidc/"));
  EXPECT_NE(cut_off(rule, "203.0.113.200", 636), "");
  EXPECT_NE(cut_off(rule, "198.51.100.7", 636), "");
}

TEST(Reachability, NothingIsReportedThatMayWork) {
  EXPECT_EQ(cut_off("policy: IngressOnly", "id.example.com", 443), "");
  EXPECT_EQ(cut_off("httpsProxy: 'http://proxy.example.com:3128'", "id.example.com", 443), "");
  EXPECT_EQ(cut_off("", "kubernetes.default.svc", 443), "");
  EXPECT_EQ(cut_off("", "127.0.0.1", 8200), "");
}

TEST(Reachability, ALoadBalancerNeedsAddressesThatAreAdmitted) {
  const auto shut_out = [](const std::string& fields) {
    return why_clients_are_shut_out(cluster_with("service: {type: LoadBalancer" + fields));
  };
  EXPECT_THAT(shut_out("}"), HasSubstr("admits nobody from outside"));
  EXPECT_NE(shut_out("}, network: {trustedIngressPeers: [{podSelector: {}}]}"), "");
  EXPECT_EQ(shut_out("}, network: {trustedIngressPeers: [{ipBlock: {cidr: 10.0.0.0/8}}]}"), "");
  EXPECT_EQ(shut_out("}, network: {policy: Disabled}"), "");
  const std::string ranges = ", loadBalancerSourceRanges: [198.51.100.0/24]";
  EXPECT_THAT(shut_out(ranges + "}"), HasSubstr("with a node's address"));
  EXPECT_EQ(shut_out(ranges + ", externalTrafficPolicy: Local}"), "");
}

}  // namespace reachability_test
}  // namespace baokeeper::resources
