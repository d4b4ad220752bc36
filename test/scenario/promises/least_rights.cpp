#include "scenario/promises/least_rights.hpp"

#include "sim/bao/node/audit_entry.hpp"
#include "sim/bao/node/isolation.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/restore_target.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <regex>
#include <set>

namespace baokeeper::scenario {
namespace {

using kube::array_at;
using kube::text_at;

void breach(World& world, const std::string& what) {
  world.fleet.monitor().report(world.clock.now(), what);
}

bool lists(const kube::Object& rule, std::string_view member, std::string_view word) {
  return std::ranges::count(array_at(rule, {member}), kube::json::value(word)) > 0;
}

bool changes_pods(const kube::Object& rule) {
  return (lists(rule, "resources", "pods") || lists(rule, "resources", "pods/status")) &&
         std::ranges::any_of(array_at(rule, {"verbs"}), [](const kube::json::value& verb) {
           return verb != "get" && verb != "list" && verb != "watch";
         });
}

void check_role(World& world, const sim::Request& request) {
  const std::string cluster(kube::label_of(request.body, api::kClusterLabel));
  for (const auto& entry : array_at(request.body, {"rules"})) {
    if (!changes_pods(entry.as_object())) {
      continue;
    }
    const auto& names = array_at(entry.as_object(), {"resourceNames"});
    if (names.empty()) {
      breach(world, request.ref.text() + " lets its subjects change every pod");
    }
    for (const auto& listed : names) {
      const std::string name(listed.as_string());
      const auto pod = world.server.object({kube::kPods, {request.ref.key.namespace_, name}});
      if (!name.starts_with(cluster + "-") ||
          (!pod.empty() && kube::label_of(pod, api::kClusterLabel) != cluster)) {
        breach(world, fmt::format("{} lets its subjects change pod {}", request.ref.text(), name));
      }
    }
  }
}

void check_access_namespace(World& world, const sim::Request& request) {
  std::string verb(sim::to_string(request.verb));
  verb = request.verb == sim::Verb::MergePatch ? "patch" : verb;
  verb = request.verb == sim::Verb::Remove ? "delete" : verb;
  const std::string right = fmt::format("{} {}{}{}",
                                        verb,
                                        request.ref.resource.plural,
                                        request.subresource.empty() ? "" : "/",
                                        request.subresource);
  std::ifstream file("test/scenario/access_rights.txt");
  for (std::string line; std::getline(file, line);) {
    if (line == right) {
      return;
    }
  }
  breach(world, fmt::format("the operator may not {} in {}", right, request.ref.key.namespace_));
}

/// Whether the restore's key or selection names an OpenBaoCluster that exists and has other data.
bool is_of_living_stranger(World& world, const kube::Object& restore, const kube::Object& cluster) {
  const ObjectKey own = kube::key_of(cluster);
  std::string key(text_at(restore, {"status", "submissionClaim", "key"}));
  key = key.empty() ? std::string(text_at(restore, {"spec", "source", "key"})) : key;
  std::smatch found;
  if (!std::regex_search(key, found, std::regex(R"(([^/]+)/([^/]+)/[^/]+Z-\w{8}\.snap$)"))) {
    return false;
  }
  const ObjectKey original{found[1], found[2]};
  const auto live = world.server.object({kube::kOpenBaoClusters, original});
  const bool is_site = kube::at(cluster, {"spec", "standby"}).is_object() ||
                       kube::at(restore, {"spec", "source", "select", "peer"}).is_object();
  const bool began_so = kube::flag_at(cluster, {"status", "initialized"}) &&
                        text_at(cluster, {"spec", "restoreFrom", "cluster"}) == original.name;
  const bool is_own_copy = kube::annotation_of(live, "openbao.org/copy-of") == own.text();
  return original != own && !is_site && !began_so && !is_own_copy && !kube::is_deleting(live) &&
         kube::flag_at(live, {"status", "initialized"});
}

void check_peers_of_copy(World& world, const sim::Request& request) {
  for (const std::string_view member : {"standby", "moveIn"}) {
    if (!kube::at(request.body, {"status", member}).is_object()) {
      continue;
    }
    const auto cluster = world.server.object(request.ref);
    if (!kube::annotation_of(cluster, "openbao.org/copy-of").empty() &&
        !kube::at(cluster, {"status", member}).is_object()) {
      breach(world, fmt::format("{} is a copy, and begins status.{}", request.ref.text(), member));
    }
  }
}

void check_copied_volumes(World& world, const sim::Request& request) {
  const std::string& space = request.ref.key.namespace_;
  const auto claim = world.server.object(
      {kube::kPersistentVolumeClaims, {space, "data-" + request.ref.key.name + "-0"}});
  const std::string from(kube::annotation_of(claim, kCopiedFrom));
  const std::string name(kube::label_of(request.body, api::kClusterLabel));
  const auto pod = world.server.object({kube::kPods, {space, request.ref.key.name + "-0"}});
  if (!kube::annotation_of(pod, kCopiedFrom).empty()) {
    breach(world, request.ref.text() + " takes over a pod with the original's addresses");
  }
  if (from.empty() || world.server.object({kube::kOpenBaoClusters, {from, name}}).empty()) {
    return;
  }
  const auto cluster = world.server.object({kube::kOpenBaoClusters, {space, name}});
  if (kube::annotation_of(cluster, "openbao.org/copy-of").empty() &&
      !kube::flag_at(cluster, {"status", "initialized"})) {
    breach(world, request.ref.text() + " starts a copy as if it were the original");
  }
  if (kube::at(cluster, {"spec", "standby"}).is_object()) {
    breach(world, request.ref.text() + " starts a copy that reaches the original's other site");
  }
  if (kube::annotation_of(cluster, "openbao.org/accept-copy-risk") == space) {
    return;
  }
  for (const auto& policy : world.server.store().list(kube::kNetworkPolicies, space)) {
    if (!kube::annotation_of(*policy, sim::kIgnoredPolicies).empty()) {
      breach(world, request.ref.text() + " starts a copy where network policies are not enforced");
    }
  }
}

}  // namespace

void check_rights(World& world, const sim::Request& request) {
  if (request.ref.resource == kube::kStatefulSets && request.verb == sim::Verb::Apply) {
    check_copied_volumes(world, request);
  }
  if (request.ref.resource == kube::kRoles) {
    check_role(world, request);
  }
  if (std::ranges::count(world.options.access_namespaces, request.ref.key.namespace_) > 0) {
    check_access_namespace(world, request);
  }
  if (request.subresource == "status") {
    check_peers_of_copy(world, request);
    check_words(world, kube::json::serialize(request.body));
  }
}

void check_policy_of_copy(World& world, const sim::Change& change) {
  const std::string name(kube::label_of(*change.object, api::kClusterLabel));
  if (change.ref.resource != kube::kNetworkPolicies || change.type != sim::Change::Type::Deleted ||
      change.ref.key.name != name + "-network-policy") {
    return;
  }
  const std::string& space = change.ref.key.namespace_;
  const auto cluster = world.server.object({kube::kOpenBaoClusters, {space, name}});
  if (kube::annotation_of(*change.object, "openbao.org/copy-of").empty() &&
      kube::annotation_of(cluster, api::kRestoreTargetAnnotation).empty()) {
    return;
  }
  for (const auto& pod : world.server.store().list(kube::kPods, space)) {
    if (kube::label_of(*pod, api::kClusterLabel) == name &&
        !kube::label_of(*pod, "statefulset.kubernetes.io/pod-name").empty()) {
      breach(world,
             change.ref.text() + " went before the copy's server " + kube::key_of(*pod).name);
    }
  }
}

void check_copy(World& world, const sim::BaoCall& call) {
  const std::string& name = world.fleet.find(call.server)->spec.cluster;
  const ObjectKey key{name.substr(0, name.find('/')), name.substr(name.find('/') + 1)};
  const auto cluster = world.server.object({kube::kOpenBaoClusters, key});
  for (const auto& restore : world.server.store().list(kube::kOpenBaoRestores, key.namespace_)) {
    const bool is_new = kube::at(*restore, {"spec", "clusterTemplate"}).is_object();
    if (kube::uid_of(*restore) != kube::annotation_of(cluster, api::kRestoreHoldAnnotation) ||
        kube::flag_at(*restore, {"spec", "replacesOriginal"}) ||
        kube::flag_at(*restore, {"spec", "isolation", "acceptRisk"}) ||
        (!is_new && !is_of_living_stranger(world, *restore, cluster))) {
      continue;
    }
    const auto& asked = array_at(cluster, {"spec", "network", "egressRules"});
    bool limited = false;
    for (const auto& policy : world.server.store().list(kube::kNetworkPolicies, key.namespace_)) {
      if (!kube::annotation_of(*policy, sim::kIgnoredPolicies).empty()) {
        breach(world, call.server + " became a copy where network policies are not enforced");
      }
      if (kube::key_of(*policy).name == key.name + "-network-policy") {
        const auto& rules = array_at(*policy, {"spec", "egress"});
        limited = !rules.empty() && std::ranges::none_of(asked, [&rules](const auto& wanted) {
          return std::ranges::any_of(rules, [&wanted](const auto& rule) {
            return kube::at(rule.as_object(), {"to"}) == kube::at(wanted.as_object(), {"to"});
          });
        });
      }
    }
    if (!limited) {
      breach(world, call.server + " became a copy that reaches more than its seal");
    }
  }
}

void check_words(World& world, std::string_view words) {
  if (words.find(sim::kAuditedPath) != std::string_view::npos) {
    breach(world, "the operator has quoted an audit entry");
  }
}

std::string server_without_right(World& world, const ObjectKey& cluster) {
  std::set<std::string> named;
  for (const auto& role : world.server.store().list(kube::kRoles, cluster.namespace_)) {
    for (const auto& rule : array_at(*role, {"rules"})) {
      if (kube::label_of(*role, api::kClusterLabel) == cluster.name &&
          lists(rule.as_object(), "resources", "pods") && changes_pods(rule.as_object())) {
        for (const auto& name : array_at(rule.as_object(), {"resourceNames"})) {
          named.emplace(name.as_string());
        }
      }
    }
  }
  for (const auto& pod : world.server.store().list(kube::kPods, cluster.namespace_)) {
    const std::string name = kube::key_of(*pod).name;
    // A cluster that the operator has not written yet has a Role without names.
    if (!named.empty() && !named.contains(name) && !kube::is_deleting(*pod) &&
        kube::label_of(*pod, api::kClusterLabel) == cluster.name &&
        !kube::label_of(*pod, "statefulset.kubernetes.io/pod-name").empty()) {
      return name + " may not label its own pod";
    }
  }
  return {};
}

}  // namespace baokeeper::scenario
