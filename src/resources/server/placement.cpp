#include "placement.hpp"

#include "../metadata.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/resources/node_toleration.hpp"

#include <algorithm>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::string_view kNodeKey = "kubernetes.io/hostname";
constexpr std::string_view kZoneKey = "topology.kubernetes.io/zone";
constexpr std::string_view kRequiredTerms = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr std::string_view kPreferredTerms = "preferredDuringSchedulingIgnoredDuringExecution";
constexpr int kHighestWeight = 100;
/// With fewer domains than minDomains, maxSkew is a limit for each, whatever the others have.
constexpr int kMoreNodesThanAnyCluster = 100'000;

/// Servers keep away only from their own kind. Others beside which they start will go, such as the
/// temporary server of a replacement, or have no vote. The first servers have no revision, so their
/// labels alone would select those of every later one.
Object own_kind(const Inputs& inputs) {
  const std::string& name = inputs.cluster.key.name;
  Object selector;
  selector["matchLabels"] =
      inputs.read_replicas ? api::read_labels(name) : api::server_labels(name, inputs.revision);
  if (inputs.read_replicas) {
    return selector;
  }
  array others{
      Object{{"key", api::kPoolLabel}, {"operator", "NotIn"}, {"values", array{api::kReadPool}}}};
  if (inputs.revision.empty()) {
    others.push_back(Object{{"key", api::kRevisionLabel}, {"operator", "DoesNotExist"}});
  }
  selector["matchExpressions"] = std::move(others);
  return selector;
}

/// Those of them that the operator has labelled. A pod that is being scheduled is not among them.
Object labelled_kind(const Inputs& inputs, std::string_view label) {
  Object selector = own_kind(inputs);
  kube::make_at(selector, {"matchLabels"})[api::kSpreadLabel] = label;
  return selector;
}

bool never_shares_node(const Object& scheduling) {
  return text_at(scheduling, schema::kScheduling.spread.nodes) == "Required";
}

void append_term(Object& rules, std::string_view list, Object term) {
  auto& terms = rules[list];
  (terms.is_array() ? terms.get_array() : terms.emplace_array()).push_back(std::move(term));
}

/// The temporary server of a replacement votes with all the others but one.
void keep_from_other_voters(Object& apart, const Inputs& inputs) {
  const auto status = api::blue_green_colours(inputs.cluster);
  if (!status || !api::replaces_one_volume(*status) || status->green.revision != inputs.revision) {
    return;
  }
  Object voters;
  voters["matchLabels"] = api::server_labels(inputs.cluster.key.name);
  voters["matchExpressions"] = array{
      Object{{"key", api::kPoolLabel}, {"operator", "NotIn"}, {"values", array{api::kReadPool}}},
      Object{{"key", "statefulset.kubernetes.io/pod-name"},
             {"operator", "NotIn"},
             {"values", array{status->replacement->server}}}};
  for (const auto key : {kNodeKey, kZoneKey}) {
    append_term(apart,
                kPreferredTerms,
                {{"weight", kHighestWeight},
                 {"podAffinityTerm", {{"topologyKey", key}, {"labelSelector", voters}}}});
  }
}

Object server_affinity(const Inputs& inputs, const Object& scheduling) {
  Object affinity = object_at(scheduling, schema::kScheduling.affinity);
  Object& apart = make_at(affinity, schema::kSchedulingAffinity.podAntiAffinity);
  append_term(
      apart,
      kPreferredTerms,
      {{"weight", kHighestWeight},
       {"podAffinityTerm", {{"topologyKey", kNodeKey}, {"labelSelector", own_kind(inputs)}}}});
  if (never_shares_node(scheduling)) {
    append_term(
        apart, kRequiredTerms, {{"topologyKey", kNodeKey}, {"labelSelector", own_kind(inputs)}});
  } else if (!inputs.read_replicas && !inputs.refuses_anti_affinity) {
    append_term(
        apart,
        kRequiredTerms,
        {{"topologyKey", kNodeKey}, {"labelSelector", labelled_kind(inputs, api::kSpreadAlone)}});
  }
  keep_from_other_voters(apart, inputs);
  return affinity;
}

/// Those of spec come first. Kubernetes refuses two with the same key and consequence.
array spread_constraints(const Inputs& inputs, const Object& scheduling) {
  array constraints = array_at(scheduling, schema::kScheduling.topologySpreadConstraints);
  for (auto& entry : constraints) {
    entry.as_object().emplace("labelSelector", own_kind(inputs));
  }
  for (const auto key : {kNodeKey, kZoneKey}) {
    const bool required =
        key == kZoneKey && text_at(scheduling, schema::kScheduling.spread.zones) == "Required";
    const auto replaces_ours = [&](const kube::json::value& entry) {
      const Object& given = entry.as_object();
      return kube::text_at(given, {"topologyKey"}) == key &&
             (!required || kube::text_at(given, {"whenUnsatisfiable"}) == "DoNotSchedule");
    };
    if (std::ranges::any_of(constraints, replaces_ours)) {
      continue;
    }
    Object ours{{"maxSkew", 1},
                {"topologyKey", key},
                {"whenUnsatisfiable", required ? "DoNotSchedule" : "ScheduleAnyway"},
                {"labelSelector", own_kind(inputs)}};
    if (required) {
      ours["nodeTaintsPolicy"] = "Honor";  // a zone that takes no server must not count as empty
    }
    constraints.push_back(std::move(ours));
  }
  const auto limits_nodes = [](const kube::json::value& entry) {
    return kube::text_at(entry.as_object(), {"topologyKey"}) == kNodeKey &&
           kube::text_at(entry.as_object(), {"whenUnsatisfiable"}) == "DoNotSchedule";
  };
  if (!inputs.read_replicas && !never_shares_node(scheduling) &&
      std::ranges::none_of(constraints, limits_nodes)) {
    constraints.push_back(Object{{"maxSkew", 1},
                                 {"minDomains", kMoreNodesThanAnyCluster},
                                 {"topologyKey", kNodeKey},
                                 {"whenUnsatisfiable", "DoNotSchedule"},
                                 {"labelSelector", labelled_kind(inputs, api::kSpreadPair)}});
  }
  return constraints;
}

}  // namespace

Object node_placement(const api::Cluster& cluster) {
  const Object scheduling = as_stored(object_at(cluster.spec, schema::kSpec.scheduling));
  Object placement;
  if (const auto& labels = object_at(cluster.spec, schema::kSpec.scheduling.nodeSelector);
      !labels.empty()) {
    placement["nodeSelector"] = labels;
  }
  if (const auto& list = array_at(scheduling, schema::kScheduling.tolerations); !list.empty()) {
    placement["tolerations"] = list;
  }
  if (const auto& nodes = object_at(scheduling, schema::kScheduling.affinity.nodeAffinity);
      !nodes.empty()) {
    kube::make_at(placement, {"affinity"})["nodeAffinity"] = nodes;
  }
  return placement;
}

void place_job(Object& pod, const api::Cluster& cluster) {
  for (const auto& member : node_placement(cluster)) {
    pod[member.key()] = member.value();
  }
  // The first toleration of a taint counts, and those of spec are meant for servers.
  array tolerations;
  for (const auto* taint : {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
    tolerations.push_back(Object{{"key", taint},
                                 {"operator", "Exists"},
                                 {"effect", "NoExecute"},
                                 {"tolerationSeconds", kLostNodeToleration.count()}});
  }
  for (const auto& given : kube::array_at(pod, {"tolerations"})) {
    tolerations.push_back(given);
  }
  pod["tolerations"] = std::move(tolerations);
}

void place_server(Object& pod, const Inputs& inputs) {
  const Object scheduling = as_stored(object_at(inputs.cluster.spec, schema::kSpec.scheduling));
  for (const auto& member : node_placement(inputs.cluster)) {
    pod[member.key()] = member.value();
  }
  // The node may be well, and only Kubernetes unable to hear it. An eviction would then restart a
  // server that serves. If the node is dead, it would free neither the pod's name nor its volume.
  // The first toleration of a taint counts, so one in spec prevails.
  array tolerations = kube::array_at(pod, {"tolerations"});
  tolerations.push_back(Object{
      {"key", "node.kubernetes.io/unreachable"}, {"operator", "Exists"}, {"effect", "NoExecute"}});
  pod["tolerations"] = std::move(tolerations);
  pod["affinity"] = server_affinity(inputs, scheduling);
  pod["topologySpreadConstraints"] = spread_constraints(inputs, scheduling);
  if (const auto name = text_at(scheduling, schema::kScheduling.priorityClassName); !name.empty()) {
    pod["priorityClassName"] = name;
  }
}

}  // namespace baokeeper::resources
