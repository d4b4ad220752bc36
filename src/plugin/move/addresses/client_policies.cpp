#include "client_policies.hpp"

#include "../join/admission.hpp"
#include "../join/old_release.hpp"
#include "service_plan.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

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
  constexpr std::string_view kName = "kubernetes.io/metadata.name";
  const Object& spaces = kube::object_at(peer, {"namespaceSelector"});
  Object labels = kube::object_at(spaces, {"matchLabels"});
  labels[kName] = servers.namespace_;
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

/// Whether `policy` admits to the new servers whom `old_rule` admits to the old ones, as far as
/// their words show that.
bool admits_same(const Object& policy, const Object& old_rule, const PolicyTarget& servers) {
  const auto& wanted = kube::array_at(old_rule, {"from"});
  const json::value every_pod = Object{{"namespaceSelector", Object()}};
  return guards(policy, servers) &&
         any_object(kube::array_at(policy, {"spec", "ingress"}), [&](const Object& rule) {
           const auto& peers = kube::array_at(rule, {"from"});
           const auto is_named = [&peers](const json::value& peer) {
             return std::ranges::count(peers, peer) > 0;
           };
           return opens_port(rule, servers) &&
                  (peers.empty() || is_named(every_pod) ||
                   (!wanted.empty() && std::ranges::all_of(wanted, is_named)));
         });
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

std::vector<std::string> policies_in_the_way(const Move& move,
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
                             move.namespace_;
  const bool has_own = api::policy_mode(cluster) != api::PolicyMode::Disabled;
  const bool own_admits =
      has_own && (!array_at(cluster.spec, schema::kSpec.network.trustedIngressPeers).empty() ||
                  any_opens(array_at(cluster.spec, schema::kSpec.network.ingressRules), after));
  const auto admits = [](const Object& policy, const PolicyTarget& servers) {
    return guards(policy, servers) &&
           any_opens(kube::array_at(policy, {"spec", "ingress"}), servers);
  };
  const bool is_guarded = has_own || std::ranges::any_of(policies, [&](const Object& one) {
                            return guards(one, after);
                          });
  const bool is_closed =
      is_guarded && !own_admits &&
      std::ranges::none_of(policies, [&](const Object& one) { return admits(one, after); });
  std::vector<std::string> found;
  for (const Object& policy : policies) {
    const auto key = kube::key_of(policy);
    const std::string title = "NetworkPolicy " + key.namespace_ + "/" + key.name;
    // The old servers' own rules are about reaching each other.
    const bool is_theirs =
        key.namespace_ == before.namespace_ &&
        !kube::object_at(policy, {"spec", "podSelector"}).empty() &&
        joining::selects(kube::object_at(policy, {"spec", "podSelector"}), before.labels);
    // Policies add up, so another one for the same pods may allow it.
    const auto lets_them_out = [&](const Object& other) {
      const Object& pods = kube::object_at(other, {"spec", "podSelector"});
      return kube::key_of(other).namespace_ == key.namespace_ && lets_out_to(other, after) &&
             (pods.empty() || kube::same(pods, kube::object_at(policy, {"spec", "podSelector"})));
    };
    if (!is_theirs && lets_out_to(policy, before) &&
        std::ranges::none_of(policies, lets_them_out)) {
      found.push_back(title + " lets its pods reach the old servers, but not " + target +
                      ", where the old addresses will lead. Add that first.");
    }
    const auto is_left_out = [&](const Object& rule) {
      return opens_port(rule, before) && std::ranges::none_of(policies, [&](const Object& other) {
               return admits_same(other, rule, after);
             });
    };
    if (is_guarded && !own_admits && guards(policy, before) &&
        any_object(kube::array_at(policy, {"spec", "ingress"}), is_left_out)) {
      found.push_back(title + " admits clients to the old servers, but not to " + target +
                      ", where the old addresses will lead. Add that first.");
    }
  }
  if (found.empty() && is_closed) {
    found.push_back("No network policy admits clients to " + target +
                    ", where the old addresses will lead. Add one first, or name the clients in "
                    "spec.network.trustedIngressPeers.");
  }
  const auto mode = api::policy_mode(cluster);
  for (const auto& [direction, is_provided] :
       {std::pair("Ingress", has_own), {"Egress", mode == api::PolicyMode::Enabled}}) {
    if (const auto name = is_provided ? "" : policy_against_servers(policies, after, direction);
        !name.empty()) {
      found.push_back("NetworkPolicy " + move.namespace_ + "/" + name + " limits the " +
                      lower(direction) +
                      " of the new servers, so they would not start. Set spec.network.policy to "
                      "Enabled in a --manifest, or allow what they need first: " +
                      manual_page("docs/operations/network.md"));
    }
  }
  return found;
}

}  // namespace baokeeper::plugin::moving
