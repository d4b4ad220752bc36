#include "admission.hpp"

#include "old_release.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving::joining {
namespace {

std::string policy_name(const Move& move) { return move.name + "-move"; }

bool has_text_item(const json::array& list, std::string_view text) {
  return std::ranges::any_of(
      list, [&](const json::value& item) { return item.is_string() && item.get_string() == text; });
}

bool meets(const Object& requirement, const Object& labels) {
  const auto key = kube::text_at(requirement, {"key"});
  const auto relation = kube::text_at(requirement, {"operator"});
  if (relation == "Exists" || relation == "DoesNotExist") {
    return labels.contains(key) == (relation == "Exists");
  }
  const bool is_in = labels.contains(key) && has_text_item(kube::array_at(requirement, {"values"}),
                                                           kube::text_at(labels, {key}));
  return is_in == (relation == "In");
}

Object peer(const std::string& namespace_, std::string_view label, std::string_view value) {
  Object made;
  if (namespace_.empty()) {
    made["namespaceSelector"] = Object{};
  } else {
    kube::make_at(made, {"namespaceSelector", "matchLabels"})["kubernetes.io/metadata.name"] =
        namespace_;
  }
  kube::make_at(made, {"podSelector", "matchLabels"})[label] = value;
  return made;
}

Object rule(std::string_view side, Object with, const std::vector<int>& ports) {
  Object made;
  made[side].emplace_array().emplace_back(std::move(with));
  json::array& list = made["ports"].emplace_array();
  for (const int port : ports) {
    list.emplace_back(Object{{"port", port}, {"protocol", "TCP"}});
  }
  return made;
}

/// "" where the person may not look, or several namespaces have an operator.
std::string find_operator(Move& move) {
  const Answer answer =
      move.world.kubectl.run({"get",
                              "pods",
                              "--all-namespaces",
                              "--selector=" + std::string(api::kNameLabel) + "=openbao-operator",
                              "--output=json"});
  const json::value list = kube::parse_or_null(answer.out);
  if (!list.is_object()) {
    return {};
  }
  std::string found;
  for (const auto& pod : kube::array_at(list.get_object(), {"items"})) {
    const std::string one = pod.is_object() ? kube::key_of(pod.get_object()).namespace_ : "";
    if (!found.empty() && one != found) {
      return {};
    }
    found = one;
  }
  return found;
}

}  // namespace

bool selects(const Object& selector, const Object& labels) {
  return kube::contains(labels, kube::object_at(selector, {"matchLabels"})) &&
         std::ranges::all_of(kube::array_at(selector, {"matchExpressions"}), [&](const auto& one) {
           return one.is_object() && meets(one.get_object(), labels);
         });
}

bool isolates(const Object& policy, std::string_view direction) {
  const auto& types = kube::array_at(policy, {"spec", "policyTypes"});
  if (!types.empty()) {
    return has_text_item(types, direction);
  }
  return direction == "Ingress" || !kube::array_at(policy, {"spec", "egress"}).empty();
}

Object admitting_policy(const Move& move,
                        const std::vector<Object>& policies,
                        const Object& stateful_set,
                        const std::string& operator_namespace) {
  const Object& labels = kube::object_at(stateful_set, {"spec", "template", "metadata", "labels"});
  const auto is_isolated = [&](std::string_view direction) {
    return std::ranges::any_of(policies, [&](const Object& policy) {
      return kube::key_of(policy).name != policy_name(move) && isolates(policy, direction) &&
             selects(kube::object_at(policy, {"spec", "podSelector"}), labels);
    });
  };
  const Object servers = peer(move.namespace_, api::kClusterLabel, move.name);
  const int port = api_port(move.old);
  Object spec;
  json::array directions;
  if (is_isolated("Ingress")) {
    directions.emplace_back("Ingress");
    json::array& rules = spec["ingress"].emplace_array();
    rules.emplace_back(rule("from", servers, {port, port + 1}));
    rules.emplace_back(
        rule("from", peer(operator_namespace, api::kNameLabel, "openbao-operator"), {port}));
  }
  if (is_isolated("Egress")) {
    directions.emplace_back("Egress");
    spec["egress"].emplace_array().emplace_back(
        rule("to", servers, {api::kApiPort, api::kClusterPort}));
  }
  if (directions.empty()) {
    return {};
  }
  spec["policyTypes"] = std::move(directions);
  spec["podSelector"] = kube::object_at(stateful_set, {"spec", "selector"});
  return {{"apiVersion", "networking.k8s.io/v1"},
          {"kind", "NetworkPolicy"},
          {"metadata", Object{{"name", policy_name(move)}, {"namespace", move.old.namespace_}}},
          {"spec", std::move(spec)}};
}

Result<Done> admit_new_servers(Move& move) {
  const auto set = read_object(move, move.old.namespace_, "statefulset", move.old.stateful_set);
  RETURN_IF_ERROR(set);
  const auto policies = list_objects(move, move.old.namespace_, "networkpolicies");
  RETURN_IF_ERROR(policies);
  if (set->empty()) {
    return Done{};
  }
  const Object policy =
      policies->empty() ? Object{} : admitting_policy(move, *policies, *set, find_operator(move));
  if (!policy.empty()) {
    kube::make_at(move.progress, {"join"})["policy"] = true;
    const auto saved = save(move);
    RETURN_IF_ERROR(saved);
    const auto applied = apply_object(move, policy);
    RETURN_IF_ERROR(applied);
    say(move,
        "NetworkPolicy " + policy_name(move) +
            " lets the new servers and the operator reach the old servers during the move.");
  }
  return Done{};
}

Result<Done> end_admission(Move& move) {
  if (!kube::flag_at(move.progress, {"join", "policy"})) {
    return Done{};
  }
  return remove_objects(move, move.old.namespace_, {"networkpolicy/" + policy_name(move)});
}

}  // namespace baokeeper::plugin::moving::joining
