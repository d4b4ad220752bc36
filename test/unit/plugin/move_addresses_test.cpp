// What a move makes of the old Services, and which network policies it finds in the way.
#include "import_stage.hpp"
#include "move/addresses/addresses.hpp"
#include "move/addresses/client_policies.hpp"
#include "move/addresses/service_plan.hpp"

namespace move_addresses_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using namespace baokeeper::plugin::moving;
using import_test::yaml_object;

constexpr const char* kPorts =
    "ports: [{name: https, port: 443, targetPort: https, nodePort: 31000}, {name: raft, port: "
    "8201, targetPort: 8201}]";

Object service(const std::string& name, const std::string& spec) {
  return yaml_object("{metadata: {name: " + name + "}, spec: {" + spec + "}}");
}

struct MoveAddresses : testing::Test {
  MoveAddresses() {
    move.release = move.old.stateful_set = "bao";
    move.old.addresses = {"https://bao-0.bao-internal.old.svc:8200"};
    move.old.namespace_ = move.namespace_ = "old";
    move.name = "keys";
    move.manifest = yaml_object("spec: {tls: {enabled: true, publicSecretName: tls}}");
  }

  ServicePlan plan(const std::vector<Object>& services) const {
    return plan_services(move, services, set, "example.net");
  }
  static Object after(const Object& before, const json::value& entry, std::string_view way) {
    return merge_patched(before, kube::object_at(entry.as_object(), {way}));
  }
  std::size_t in_the_way(const std::string& home, const std::string& spec) const {
    const Object policy =
        yaml_object("{metadata: {name: p, namespace: " + home + "}, spec: {" + spec + "}}");
    return static_cast<std::size_t>(
        std::ranges::count(policies_in_the_way(move, std::vector<Object>(1, policy), set),
                           moving::Finding::Grade::Blocks,
                           &moving::Finding::grade));
  }

  const Object set = yaml_object(
      "{metadata: {name: bao}, spec: {serviceName: bao-internal, template: {metadata: {labels: "
      "{app: bao}}, spec: {containers: [{ports: [{name: https, containerPort: 8200}]}]}}}}");
  const Object balancer = service(
      "bao-active",
      "type: LoadBalancer, clusterIP: 10.0.0.1, publishNotReadyAddresses: true, selector: {app: "
      "bao, openbao-active: 'true'}, " +
          std::string(kPorts));
  Stage stage;
  Request request;
  Move move{stage.world, request};
};

TEST_F(MoveAddresses, ANamespaceThatDeniesAllEgressWouldKeepTheNewServersFromStarting) {
  const std::string deny = "podSelector: {}, policyTypes: [Egress]";
  move.manifest = yaml_object("spec: {network: {trustedIngressPeers: [{podSelector: {}}]}}");
  EXPECT_EQ(in_the_way("old", deny), 0U);  // the operator's own policy lets them out
  kube::make_at(move.manifest, {"spec", "network"})["policy"] = "IngressOnly";
  EXPECT_EQ(in_the_way("old", deny), 1U);
  EXPECT_EQ(in_the_way("shop", deny), 0U);
  EXPECT_EQ(in_the_way("old", deny + ", egress: [{to: [{podSelector: {}}]}]"), 0U);
}

TEST_F(MoveAddresses, AnotherPolicyMayAllowWhatOneLacks) {
  kube::make_at(move.manifest, {"spec", "network"})["policy"] = "Disabled";
  const auto policy = [](const std::string& home, const std::string& spec) {
    return yaml_object("{metadata: {name: p, namespace: " + home + "}, spec: {" + spec + "}}");
  };
  std::vector policies{policy("old", "ingress: [{ports: [{port: 8200}]}]"),
                       policy("old", "ingress: [{}]"),
                       policy("shop", "egress: [{ports: [{port: 8200}]}]"),
                       policy("shop", "egress: [{ports: [{port: 8203}]}]")};
  EXPECT_TRUE(policies_in_the_way(move, policies, set).empty());
  policies[1] = policy("old", "ingress: [{from: [{podSelector: {matchLabels: {app: nobody}}}]}]");
  EXPECT_EQ(policies_in_the_way(move, policies, set).size(), 1U);
}

TEST_F(MoveAddresses, EachClientOfTheOldServersIsAdmittedToTheNewOnes) {
  const auto admitting = [](const std::string& peers) {
    return yaml_object(
        "{metadata: {name: p, namespace: old}, spec: {podSelector: {matchLabels: {app: bao}}, "
        "ingress: [{from: [" +
        peers + "]}]}}");
  };
  const auto trusting = [this](const std::string& peers) {
    move.manifest = yaml_object("spec: {network: {trustedIngressPeers: [" + peers + "]}}");
  };
  const std::string shop = "{podSelector: {matchLabels: {app: shop}}}";
  const std::string office = "{ipBlock: {cidr: 192.0.2.0/24}}";
  std::vector policies{admitting(shop),
                       admitting(office),
                       admitting("{podSelector: {matchLabels: {app: bao}}}, {podSelector: "
                                 "{matchLabels: {app.kubernetes.io/name: baokeeper-mover}}}")};
  for (const std::string& enough :
       {shop,
        std::string("{podSelector: {}}"),
        std::string("{namespaceSelector: {}}"),
        std::string("{podSelector: {matchExpressions: [{key: app, operator: Exists}]}}")}) {
    trusting(office + ", " + enough);
    EXPECT_TRUE(policies_in_the_way(move, policies, set).empty()) << enough;
  }
  for (const std::string other :
       {"{namespaceSelector: {matchLabels: {team: monitoring}}}",
        "{podSelector: {matchLabels: {app: shop, tier: web}}}",
        "{podSelector: {matchExpressions: [{key: tier, operator: DoesNotExist}]}}"}) {
    trusting(office + ", " + other);
    EXPECT_EQ(policies_in_the_way(move, policies, set).size(), 1U) << other;
  }
  // In another namespace the same words name other pods.
  move.namespace_ = "new";
  trusting(shop);
  const std::string command = policies_in_the_way(move, policies, set).at(0).command;
  const auto begin = command.find('{');
  policies.push_back(
      json::parse(command.substr(begin, command.rfind('}') + 1 - begin)).as_object());
  EXPECT_EQ(kube::array_at(kube::array_at(policies.back(), {"spec", "ingress"}).at(0).as_object(),
                           {"from"})
                .size(),
            2U);
  EXPECT_TRUE(policies_in_the_way(move, policies, set).empty()) << command;
}

TEST_F(MoveAddresses, ClientsThatNoPolicyHasNamedSoFarAreUnknown) {
  EXPECT_EQ(policies_in_the_way(move, {}, set).at(0).grade, moving::Finding::Grade::Blocks);
  move.manifest = yaml_object("spec: {network: {trustedIngressPeers: [{podSelector: {}}]}}");
  EXPECT_EQ(policies_in_the_way(move, {}, set).at(0).grade, moving::Finding::Grade::Warning);
  move.manifest = yaml_object("spec: {network: {trustedIngressPeers: [{namespaceSelector: {}}]}}");
  EXPECT_TRUE(policies_in_the_way(move, {}, set).empty());
}

TEST_F(MoveAddresses, AServiceKeepsItsAddressesAndComesBackAsItWas) {
  const auto made = plan({balancer, service("shop", "selector: {app: shop}"), service("bare", "")});
  ASSERT_EQ(made.services.size(), 1U);
  EXPECT_TRUE(made.changes.empty());
  const Object led = after(balancer, made.services[0], "forward");
  Object wanted = service("bao-active",
                          "type: LoadBalancer, clusterIP: 10.0.0.1, ports: [{name: https, port: "
                          "443, targetPort: 8203, nodePort: 31000}]");
  kube::make_at(wanted, {"spec"})["selector"] = active_labels(move);
  EXPECT_EQ(kube::canonical_text(led), kube::canonical_text(wanted));
  EXPECT_TRUE(kube::same(after(led, made.services[0], "back"), balancer));

  const Object back = kube::object_at(made.services[0].as_object(), {"back"});
  const Object wide = merge_patched(led, without_leader_label(back));
  EXPECT_EQ(json::serialize(kube::at(wide, {"spec", "selector"})), R"({"app":"bao"})");
  EXPECT_TRUE(kube::same(merge_patched(wide, back), balancer));
}

TEST_F(MoveAddresses, NoClientOfVaultStartsToSeeStaleReads) {
  for (const std::string product : {"openbao", "vault"}) {
    move.old.vault = product == "vault";
    const Object standby =
        service("standby", "selector: {app: bao, " + product + "-active: 'false'}, " + kPorts);
    const Object led = after(standby, plan({standby, Object()}).services.at(0), "forward");
    EXPECT_EQ(kube::text_at(led, {"spec", "selector", "openbao-active"}),
              move.old.vault ? "true" : "false");
    EXPECT_EQ(kube::text_at(led, {"spec", "selector", "vault-active"}), "");
  }
}

TEST_F(MoveAddresses, AnotherNamespaceIsReachedByNameWhereThePortFits) {
  move.namespace_ = "new";
  const Object plain =
      service("bao",
              "type: ClusterIP, clusterIP: 10.0.0.2, selector: {app: bao}, ports: [{port: 443, "
              "targetPort: 8200}]");
  EXPECT_EQ(plan({plain, balancer}).others.size(), 2U);
  kube::make_at(move.manifest, {"spec", "service"})["port"] = 443;
  const auto made = plan({plain, balancer});
  ASSERT_EQ(made.changes.size(), 1U);
  EXPECT_NE(made.changes[0].find("LoadBalancer Service cannot"), std::string::npos);
  const Object led = after(plain, made.services.at(0), "forward");
  EXPECT_EQ(kube::text_at(led, {"spec", "externalName"}), "keys-public.new.svc.example.net");
  EXPECT_TRUE(kube::same(after(led, made.services[0], "back"), plain));
  EXPECT_EQ(cluster_domain_in("search svc.svc.example.net svc.example.net example.net\n"),
            "example.net");
}

TEST_F(MoveAddresses, WhatCannotBeKeptIsSaid) {
  const std::string all = "selector: {app: bao}, ";
  const auto made =
      plan({service("bao-internal", "clusterIP: None, " + all + kPorts),
            service("headless", "clusterIP: None, " + all + kPorts),
            service("one",
                    "selector: {statefulset.kubernetes.io/pod-name: bao-1}, ports: [{port: 8200}]"),
            service("sidecar", all + "ports: [{port: 8200}, {port: 9102}]")});
  EXPECT_EQ(made.notes.size(), 1U);
  EXPECT_EQ(made.services.size(), 1U);
  ASSERT_EQ(made.changes.size(), 3U);
  EXPECT_TRUE(made.changes[2].starts_with("Port 9102 of Service sidecar"));
  EXPECT_FALSE(made.refuses);

  kube::make_at(move.progress, {"import"})["publicSecretName"] = "tls";
  for (const std::string tls : {"enabled: false", "enabled: true", "publicSecretName: other"}) {
    move.manifest = yaml_object("spec: {tls: {" + tls + "}}");
    EXPECT_TRUE(plan({}).refuses) << tls;
  }
}

TEST_F(MoveAddresses, ARouteMustNotKnowThePodsPortByNumber) {
  const std::vector<Object> services(
      1,
      service("bao", "selector: {app: bao}, ports: [{name: https, port: 8200, targetPort: 8200}]"));
  EXPECT_EQ(renumbered_port(plan(services).services, "bao", "8200"), "https");
  EXPECT_FALSE(renumbered_port(plan(services).services, "bao", "https"));
  EXPECT_FALSE(renumbered_port(plan(services).services, "shop", "8200"));
  move.manifest = yaml_object("spec: {tls: {enabled: false}}");
  EXPECT_FALSE(renumbered_port(plan(services).services, "bao", "8200"));
}

TEST_F(MoveAddresses, TheNewClusterGetsNoSecondEntrance) {
  const Object imported = yaml_object(
      "spec: {ingress: {host: a.example.org}, service: {type: LoadBalancer, nodePort: 31000, "
      "annotations: {metallb.io/loadBalancerIPs: b, team: c}}}");
  move.manifest = imported;
  hold_back_entrances(move);
  EXPECT_EQ(json::serialize(move.manifest), R"({"spec":{"service":{"type":"ClusterIP"}}})");
  EXPECT_TRUE(move.progress.empty());

  move.manifest = imported;
  move.namespace_ = "new";
  hold_back_entrances(move);
  EXPECT_TRUE(kube::same(
      move.manifest,
      yaml_object(
          "spec: {service: {type: LoadBalancer, annotations: {team: c}, target: Active}}")));
  EXPECT_EQ(kube::number_at(move.progress, {"entrances", "service", "nodePort"}), 31000);
  EXPECT_EQ(kube::text_at(move.progress, {"entrances", "ingress", "host"}), "a.example.org");
}

TEST_F(MoveAddresses, APolicyThatNamesTheOldPodsOrTheirPortIsInTheWay) {
  kube::make_at(move.manifest, {"spec", "network"})["policy"] = "Disabled";
  const std::string anywhere = "egress: [{to: [{namespaceSelector: {}";
  EXPECT_EQ(in_the_way("shop", anywhere + "}]}]"), 0U);
  EXPECT_EQ(in_the_way("shop", anywhere + "}], ports: [{port: 8200}]}]"), 1U);
  EXPECT_EQ(in_the_way("shop", anywhere + "}], ports: [{port: 8200, endPort: 8203}]}]"), 0U);
  EXPECT_EQ(in_the_way("shop", anywhere + ", podSelector: {matchLabels: {app: bao}}}]}]"), 1U);
  EXPECT_EQ(in_the_way("shop", "egress: [{to: [{podSelector: {}}], ports: [{port: 8200}]}]"), 0U);
  for (const std::string pods : {"app: bao", "app.kubernetes.io/name: baokeeper-mover"}) {
    EXPECT_EQ(in_the_way("old",
                         "policyTypes: [Egress], podSelector: {matchLabels: {" + pods +
                             "}}, egress: [{ports: [{port: 8200}]}]"),
              0U);
  }
  // In their own namespace it also keeps the new servers from reaching each other.
  EXPECT_EQ(in_the_way("old", "ingress: [{ports: [{port: 8200}]}]"), 2U);
  EXPECT_EQ(in_the_way("old", "ingress: [{from: [{podSelector: {}}]}]"), 0U);
  EXPECT_EQ(in_the_way("old", "policyTypes: [Ingress]"), 2U);
  EXPECT_EQ(in_the_way("old", "podSelector: {matchLabels: {app: bao}}, ingress: [{}]"), 0U);
}

TEST_F(MoveAddresses, ARecordOfTheReleasedPluginGoesBackToItsSelectors) {
  move.progress = yaml_object("join: {services: {bao-active: {openbao-active: 'true'}}}");
  Object widened = balancer;
  kube::make_at(widened, {"spec", "selector"}).erase("openbao-active");
  stage.kubectl.answer("get statefulset", set);
  stage.kubectl.answer("get services", import_test::list_of(json::array(1, widened)));
  stage.kubectl.answer("apply", Answer());
  stage.kubectl.answer("patch", balancer);
  ASSERT_TRUE(plan_addresses(move).ok());
  ASSERT_TRUE(lead_to_any_old(move).ok());
  EXPECT_EQ(stage.kubectl.asked("patch service"), "");
  ASSERT_TRUE(lead_to_old(move).ok());
  EXPECT_NE(stage.kubectl.asked("patch service").find(R"("openbao-active":"true")"),
            std::string::npos);
}

TEST(MoveStatus, ShowsAMoveThatHasNoClusterYet) {
  Stage stage;
  stage.kubectl.answer("get openbaoclusters", import_test::list_of({}));
  stage.kubectl.answer(
      "get configmaps --selector=openbao.org/open-move",
      yaml_object("items: [{metadata: {namespace: old, annotations: "
                  "{openbao.org/open-move: kubectl baokeeper move bao -n old}}}]"));
  EXPECT_EQ(stage.run({"status"}), 0);
  EXPECT_NE(stage.out.str().find("kubectl baokeeper move bao -n old"), std::string::npos);
}

}  // namespace move_addresses_test
