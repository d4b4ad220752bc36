#include "client_policies.hpp"

#include "../join/admission.hpp"
#include "../join/old_release.hpp"
#include "../printed_commands.hpp"
#include "service_plan.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::plugin::moving {
namespace {

constexpr const char* kPolicyCheck = "ClientPolicies";
constexpr std::string_view kNamespaceName = "kubernetes.io/metadata.name";

/// Servers as a policy sees them.
struct PolicyTarget {
  std::string namespace_;
  Object labels;
  int port = 0;
  std::string port_names;  // with blanks between them
};

template <typename Test>
bool any_object(const json::array& list, const Test& test) {
  return std::ranges::any_of(
      list, [&test](const json::value& one) { return one.is_object() && test(one.get_object()); });
}

bool opens_port(const json::value& rule, const PolicyTarget& servers) {
  return chart::opens_port({&rule, {}, {}}, servers.port, servers.port_names);
}

/// Of a namespace only its name is known, so a selector of other labels is taken to fit.
bool is_peer(const Object& peer, const std::string& home, const PolicyTarget& servers) {
  const Object& spaces = kube::object_at(peer, {"namespaceSelector"});
  Object labels = kube::object_at(spaces, {"matchLabels"});
  labels[kNamespaceName] = servers.namespace_;
  const bool is_there = peer.contains("namespaceSelector") ? joining::selects(spaces, labels)
                                                           : home == servers.namespace_;
  return !peer.contains("ipBlock") && is_there &&
         joining::selects(kube::object_at(peer, {"podSelector"}), servers.labels);
}

bool lets_out_to(const Object& policy, const PolicyTarget& servers) {
  return any_object(kube::array_at(policy, {"spec", "egress"}), [&](const Object& rule) {
    const auto& peers = kube::array_at(rule, {"to"});
    return opens_port(rule, servers) &&
           (peers.empty() || any_object(peers, [&](const Object& one) {
              return is_peer(one, kube::key_of(policy).namespace_, servers);
            }));
  });
}

bool guards(const Object& policy, const PolicyTarget& servers) {
  return kube::key_of(policy).namespace_ == servers.namespace_ &&
         joining::isolates(policy, "Ingress") &&
         joining::selects(kube::object_at(policy, {"spec", "podSelector"}), servers.labels);
}

bool any_opens(const json::array& rules, const PolicyTarget& servers) {
  return any_object(rules, [&servers](const Object& rule) { return opens_port(rule, servers); });
}

/// The peers that `rules` of a policy in namespace `home` admit, each with its namespace named. An
/// empty object stands for everybody.
void add_admitted(json::array& admitted,
                  const json::array& rules,
                  const std::string& home,
                  const PolicyTarget& servers) {
  const json::array everybody{Object()};
  for (const json::value& rule : rules) {
    if (!rule.is_object() || !opens_port(rule, servers)) {
      continue;
    }
    const auto& named = kube::array_at(rule.get_object(), {"from"});
    for (const json::value& one : named.empty() ? everybody : named) {
      Object peer = one.is_object() ? one.get_object() : Object();
      if (peer.contains("podSelector") && !peer.contains("namespaceSelector")) {
        kube::make_at(peer, {"namespaceSelector", "matchLabels"})[kNamespaceName] = home;
      }
      if (std::ranges::count(admitted, json::value(peer)) == 0) {
        admitted.emplace_back(std::move(peer));
      }
    }
  }
}

/// Nothing where no policy guards the servers.
std::optional<json::array> admitted_by(const std::vector<Object>& policies,
                                       const PolicyTarget& servers) {
  std::optional<json::array> admitted;
  for (const Object& policy : policies) {
    if (guards(policy, servers)) {
      add_admitted(admitted ? *admitted : admitted.emplace(),
                   kube::array_at(policy, {"spec", "ingress"}),
                   servers.namespace_,
                   servers);
    }
  }
  return admitted;
}

/// The part of the operator's policy in which a person names clients.
Object own_policy(const api::Cluster& cluster, const std::string& home) {
  json::array rules = array_at(cluster.spec, schema::kSpec.network.ingressRules);
  const auto& trusted = array_at(cluster.spec, schema::kSpec.network.trustedIngressPeers);
  if (!trusted.empty() || flag_at(cluster.spec, schema::kSpec.ingress.enabled)) {
    rules.emplace_back(Object{{"from", trusted}});
  }
  Object policy;
  kube::make_at(policy, {"metadata"})["namespace"] = home;
  kube::make_at(policy, {"spec"})["ingress"] = std::move(rules);
  return policy;
}

/// Whether `wide` selects all that `narrow` does, as far as their words show that.
bool includes(const Object& wide, const Object& narrow) {
  const Object& labels = kube::object_at(narrow, {"matchLabels"});
  const auto is_open = [&](const Object& term) {
    return labels.contains(kube::text_at(term, {"key"}))
               ? !joining::selects({{"matchExpressions", json::array(1, term)}}, labels)
               : std::ranges::count(kube::array_at(narrow, {"matchExpressions"}),
                                    json::value(term)) == 0;
  };
  return kube::contains(labels, kube::object_at(wide, {"matchLabels"})) &&
         !any_object(kube::array_at(wide, {"matchExpressions"}), is_open);
}

/// Every pod counts as everybody, because the check cannot know of clients outside Kubernetes.
bool covers(const Object& wide, const Object& narrow) {
  if (wide.contains("ipBlock") || narrow.contains("ipBlock")) {
    return wide.empty() || kube::same(wide, narrow);
  }
  return std::ranges::all_of(std::array{"namespaceSelector", "podSelector"}, [&](const char* part) {
    return includes(kube::object_at(wide, {part}), kube::object_at(narrow, {part}));
  });
}

/// The old servers are also reached by each other, by the mover pod and by the operator.
bool is_client(const Object& peer, const PolicyTarget& old_servers) {
  const Object& labels = kube::object_at(peer, {"podSelector", "matchLabels"});
  return labels.empty() || (!chart::is_among(kube::text_at(labels, {api::kNameLabel}),
                                             "baokeeper-mover openbao-operator") &&
                            !is_peer(peer, old_servers.namespace_, old_servers));
}

std::string command_to_admit(const Move& move, const json::array& peers, int port) {
  Object rule{{"ports", json::array(1, Object{{"port", port}})}};
  if (std::ranges::count(peers, json::value(Object())) == 0) {
    rule["from"] = peers;
  }
  Object policy = named_object(kube::kNetworkPolicies, move.name + "-clients", move.namespace_);
  kube::make_at(policy, {"spec", "podSelector"})["matchLabels"] = api::server_labels(move.name);
  kube::make_at(policy, {"spec"})["ingress"] = json::array(1, rule);
  return "echo " + shell_word(json::serialize(policy)) + " | kubectl create" +
         flags_for(move, move.namespace_) + " -f -";
}

/// Whoever may reach the old servers must be admitted to the new ones, by any policy.
Findings check_admitted(const Move& move,
                        std::vector<Object> policies,
                        const PolicyTarget& before,
                        const PolicyTarget& after,
                        const std::string& target) {
  json::array clients;
  std::ranges::copy_if(
      admitted_by(policies, before).value_or(json::array()),
      std::back_inserter(clients),
      [&before](const json::value& peer) { return is_client(peer.get_object(), before); });
  if (const api::Cluster cluster = planned_cluster(move);
      api::policy_mode(cluster) != api::PolicyMode::Disabled) {
    policies.push_back(own_policy(cluster, move.namespace_));
  }
  const auto admitted = admitted_by(policies, after);
  const auto is_missing = [&admitted](const json::value& client) {
    return admitted && !any_object(*admitted, [&client](const Object& one) {
             return covers(one, client.get_object());
           });
  };
  // The old servers are open to all, or a policy of the network plugin's own kind names the
  // clients.
  if (clients.empty() && is_missing(Object())) {
    return {admitted->empty()
                ? Finding{Finding::Grade::Blocks,
                          kPolicyCheck,
                          "No network policy admits clients to " + target +
                              ". Add one first, or name the clients in "
                              "spec.network.trustedIngressPeers.",
                          {},
                          kPolicyCheck}
                : Finding{Finding::Grade::Warning,
                          kPolicyCheck,
                          "Network policies admit only these to " + target + ": " +
                              json::serialize(*admitted) +
                              ". Every other client of the old servers will be cut off."}};
  }
  json::array missing;
  std::ranges::copy_if(clients, std::back_inserter(missing), is_missing);
  if (missing.empty()) {
    return {};
  }
  return {{Finding::Grade::Blocks,
           kPolicyCheck,
           "Network policies admit clients to the old servers that none admits to " + target +
               ". This policy admits them; keep it with your others:",
           command_to_admit(move, missing, after.port),
           kPolicyCheck}};
}

/// A policy that selects the new servers, and so refuses what they need among themselves where
/// neither the operator's policy nor another one allows that. "" where there is none.
std::string policy_against_servers(const std::vector<Object>& policies,
                                   PolicyTarget servers,
                                   std::string_view direction) {
  servers.port = api::kClusterPort;
  servers.port_names = "cluster";
  std::string name;
  for (const Object& policy : policies) {
    if (kube::key_of(policy).namespace_ != servers.namespace_ ||
        !joining::isolates(policy, direction) ||
        !joining::selects(kube::object_at(policy, {"spec", "podSelector"}), servers.labels)) {
      continue;
    }
    if (direction == "Egress" ? lets_out_to(policy, servers)
                              : any_opens(kube::array_at(policy, {"spec", "ingress"}), servers)) {
      return {};
    }
    name = kube::key_of(policy).name;
  }
  return name;
}

}  // namespace

Findings policies_in_the_way(const Move& move,
                             const std::vector<Object>& policies,
                             const Object& stateful_set) {
  const api::Cluster cluster = planned_cluster(move);
  const PolicyTarget before{
      move.old.namespace_,
      kube::object_at(stateful_set, {"spec", "template", "metadata", "labels"}),
      joining::api_port(move.old),
      "http https"};
  PolicyTarget after{move.namespace_,
                     object_at(cluster.spec, schema::kSpec.podMetadata.labels),
                     arrival_port(cluster),
                     api::has_public_listener(cluster) ? "public acme" : "api"};
  after.labels = merge_patched(after.labels, active_labels(move));
  const std::string target = "port " + std::to_string(after.port) + " of the pods with " +
                             std::string(api::kClusterLabel) + "=" + move.name + " in namespace " +
                             move.namespace_ + ", where the old addresses will lead";
  const bool has_own = api::policy_mode(cluster) != api::PolicyMode::Disabled;
  Findings found = check_admitted(move, policies, before, after, target);
  const auto block = [&found](std::string words) {
    found.push_back({Finding::Grade::Blocks, kPolicyCheck, std::move(words), {}, kPolicyCheck});
  };
  for (const Object& policy : policies) {
    const auto key = kube::key_of(policy);
    const std::string title = "NetworkPolicy " + key.namespace_ + "/" + key.name;
    Object subjects;
    subjects["podSelector"] = kube::object_at(policy, {"spec", "podSelector"});
    kube::make_at(subjects, {"namespaceSelector", "matchLabels"})[kNamespaceName] = key.namespace_;
    // Policies add up, so another one for the same pods may allow it.
    const auto lets_them_out = [&](const Object& other) {
      const Object& pods = kube::object_at(other, {"spec", "podSelector"});
      return kube::key_of(other).namespace_ == key.namespace_ && lets_out_to(other, after) &&
             (pods.empty() || kube::same(pods, kube::object_at(policy, {"spec", "podSelector"})));
    };
    if (is_client(subjects, before) && lets_out_to(policy, before) &&
        std::ranges::none_of(policies, lets_them_out)) {
      block(title + " lets its pods reach the old servers, but not " + target +
            ". Add that first.");
    }
  }
  const auto mode = api::policy_mode(cluster);
  for (const auto& [direction, is_provided] :
       {std::pair("Ingress", has_own), {"Egress", mode == api::PolicyMode::Enabled}}) {
    if (const auto name = is_provided ? "" : policy_against_servers(policies, after, direction);
        !name.empty()) {
      block("NetworkPolicy " + move.namespace_ + "/" + name + " limits the " + lower(direction) +
            " of the new servers, so they would not start. Set spec.network.policy to "
            "Enabled in a --manifest, or allow what they need first: " +
            manual_page("docs/operations/network.md"));
    }
  }
  return found;
}

}  // namespace baokeeper::plugin::moving
