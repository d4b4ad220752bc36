#include "room_nodes.hpp"

#include "baokeeper/resources/spread_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>

namespace baokeeper::operations::blue_green {
namespace {

using kube::Object;
using kube::text_at;

/// The highest that a person can give; what is above belongs to the system.
constexpr std::int64_t kHighestOfPeople = 1'000'000'000;
constexpr double kOnePod = 1000;
constexpr std::string_view kZoneLabel = "topology.kubernetes.io/zone";

std::string_view text_of(const kube::json::value& value) {
  const auto* text = value.if_string();
  return text == nullptr ? std::string_view() : std::string_view(text->data(), text->size());
}

bool tolerates(const Object& toleration, const Object& taint) {
  const auto effect = text_at(toleration, {"effect"});
  if (!effect.empty() && effect != text_at(taint, {"effect"})) {
    return false;
  }
  const auto key = text_at(toleration, {"key"});
  const auto how = text_at(toleration, {"operator"});
  if (key.empty()) {
    return how == "Exists";
  }
  if (key != text_at(taint, {"key"})) {
    return false;
  }
  // An operator that is not known here may well be one that fits.
  return (how != "Equal" && !how.empty()) ||
         text_at(toleration, {"value"}) == text_at(taint, {"value"});
}

bool tolerates_all(const Object& node, const Object& pod_spec) {
  const auto& tolerations = kube::array_at(pod_spec, {"tolerations"});
  for (const auto& entry : kube::array_at(node, {"spec", "taints"})) {
    const auto* taint = entry.if_object();
    const auto effect = taint == nullptr ? std::string_view() : text_at(*taint, {"effect"});
    const bool keeps_away = effect == "NoSchedule" || effect == "NoExecute";
    const bool tolerated =
        std::any_of(tolerations.begin(), tolerations.end(), [&](const auto& one) {
          return one.is_object() && tolerates(one.get_object(), *taint);
        });
    if (keeps_away && !tolerated) {
      return false;
    }
  }
  return true;
}

std::optional<std::int64_t> number_of(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} && end == text.data() + text.size() ? std::optional(number)
                                                                  : std::nullopt;
}

/// One of matchExpressions or matchFields, against what a node has under its key.
bool holds(const Object& term, std::optional<std::string_view> value) {
  const auto how = text_at(term, {"operator"});
  const auto& values = kube::array_at(term, {"values"});
  const bool listed = value && std::any_of(values.begin(), values.end(), [&](const auto& one) {
                        return text_of(one) == *value;
                      });
  if (how == "In") {
    return listed;
  }
  if (how == "NotIn") {
    return !listed;
  }
  if (how == "Exists" || how == "DoesNotExist") {
    return value.has_value() == (how == "Exists");
  }
  if (how == "Gt" || how == "Lt") {
    const auto has = value ? number_of(*value) : std::nullopt;
    const auto wanted = values.empty() ? std::nullopt : number_of(text_of(values.front()));
    return has && wanted && (how == "Gt" ? *has > *wanted : *has < *wanted);
  }
  return true;  // not known here
}

std::optional<std::string_view> label(const Object& node, std::string_view key) {
  const auto* found = kube::object_at(node, {"metadata", "labels"}).if_contains(key);
  return found == nullptr ? std::nullopt : std::optional(text_of(*found));
}

bool holds_all(const Object& term, const Object& node) {
  const auto& expressions = kube::array_at(term, {"matchExpressions"});
  const auto& fields = kube::array_at(term, {"matchFields"});
  const bool labels_fit = std::all_of(expressions.begin(), expressions.end(), [&](const auto& one) {
    return !one.is_object() ||
           holds(one.get_object(), label(node, text_at(one.get_object(), {"key"})));
  });
  const bool fields_fit = std::all_of(fields.begin(), fields.end(), [&](const auto& one) {
    return !one.is_object() || holds(one.get_object(), text_at(node, {"metadata", "name"}));
  });
  return labels_fit && fields_fit && !(expressions.empty() && fields.empty());
}

bool is_selected(const Object& node, const Object& pod_spec) {
  for (const auto& wanted : kube::object_at(pod_spec, {"nodeSelector"})) {
    if (label(node, wanted.key()) != text_of(wanted.value())) {
      return false;
    }
  }
  const auto& required = kube::object_at(
      pod_spec, {"affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"});
  if (required.empty()) {
    return true;
  }
  const auto& terms = kube::array_at(required, {"nodeSelectorTerms"});
  return std::any_of(terms.begin(), terms.end(), [&](const auto& term) {
    return term.is_object() && holds_all(term.get_object(), node);
  });
}

/// Whether a required anti-affinity keeps these pods from sharing a node.
bool is_one_for_each_node(const Object& pod_spec) {
  const auto& terms = kube::array_at(
      pod_spec, {"affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"});
  return std::ranges::any_of(terms, [](const auto& term) {
    return term.is_object() && resources::spread_label_of(term).empty() &&
           text_at(term.get_object(), {"topologyKey"}) == "kubernetes.io/hostname" &&
           kube::object_at(term.get_object(), {"labelSelector", "matchLabels"})
               .contains("openbao.org/cluster");
  });
}

/// The keys of the spread constraints that the scheduler enforces. It skips nodes without them.
std::vector<std::string_view> enforced_domains(const Object& pod_spec) {
  std::vector<std::string_view> keys;
  for (const auto& entry : kube::array_at(pod_spec, {"topologySpreadConstraints"})) {
    if (entry.is_object() && resources::spread_label_of(entry).empty() &&
        text_at(entry.get_object(), {"whenUnsatisfiable"}) == "DoNotSchedule") {
      keys.push_back(text_at(entry.get_object(), {"topologyKey"}));
    }
  }
  return keys;
}

/// With a skew of one, no zone gets more than one pod above the fullest that the emptiest can be.
int room_across_zones(const std::map<std::string_view, int>& zones) {
  const auto least =
      std::ranges::min_element(zones, {}, [](const auto& zone) { return zone.second; });
  int room = 0;
  for (const auto& [zone, pods] : zones) {
    room += std::min(pods, least->second + 1);
  }
  return room;
}

bool spreads_over_zones(const Object& pod_spec) {
  return std::ranges::any_of(
      kube::array_at(pod_spec, {"topologySpreadConstraints"}), [](const auto& entry) {
        return entry.is_object() && text_at(entry.get_object(), {"topologyKey"}) == kZoneLabel &&
               text_at(entry.get_object(), {"whenUnsatisfiable"}) == "DoNotSchedule" &&
               kube::number_at(entry.get_object(), {"maxSkew"}) == 1;
      });
}

struct Free {
  int pods = 0;  // of the kind that is asked for
  Amounts left;
};

Free free_on(const Object& node, const Amounts& load, const Amounts& each, int most) {
  const Object& allocatable = kube::object_at(node, {"status", "allocatable"});
  Free free;
  if (allocatable.empty()) {
    free.pods = most;  // it has not said what it has
    return free;
  }
  const Amounts has = amounts_of(allocatable);
  free.pods = most;
  for (const auto& [resource, amount] : each) {
    const auto there = has.find(resource);
    const auto taken = load.find(resource);
    const double left =
        (there == has.end() ? 0 : there->second) - (taken == load.end() ? 0 : taken->second);
    free.left[resource] = std::max(0.0, left);
    if (amount > 0) {
      free.pods = std::min(free.pods, static_cast<int>(std::floor(free.left[resource] / amount)));
    }
  }
  return free;
}

std::string shown(const Amounts& amounts) {
  std::string text;
  for (const auto& [resource, amount] : amounts) {
    if (resource != "pods") {
      text += fmt::format(
          "{}{} {}", text.empty() ? "" : ", ", resource, shown_amount(resource, amount));
    }
  }
  return text.empty() ? "nothing but a place" : text;
}

}  // namespace

void add_loads(std::span<const Object> pods,
               std::optional<std::int64_t> priority,
               NodeLoads& loads) {
  const std::int64_t ours = priority.value_or(kHighestOfPeople);
  for (const Object& pod : pods) {
    const std::string node(text_at(pod, {"spec", "nodeName"}));
    const auto phase = text_at(pod, {"status", "phase"});
    const bool gives_way = kube::number_at(pod, {"spec", "priority"}) < ours;
    if (node.empty() || phase == "Succeeded" || phase == "Failed" || gives_way) {
      continue;
    }
    Amounts& load = loads[node];
    load["pods"] += kOnePod;
    for (const auto& [resource, amount] : pod_amounts(kube::object_at(pod, {"spec"}), "requests")) {
      load[resource] += amount;
    }
  }
}

bool takes(const Object& node, const Object& pod_spec) {
  return !kube::flag_at(node, {"spec", "unschedulable"}) && tolerates_all(node, pod_spec) &&
         is_selected(node, pod_spec) &&
         std::ranges::all_of(enforced_domains(pod_spec),
                             [&node](auto key) { return label(node, key).has_value(); });
}

std::string nodes_trouble(std::span<const Object> nodes,
                          const NodeLoads& loads,
                          const PodDemand& pods) {
  Amounts each = pod_amounts(pods.spec, "requests");
  each["pods"] = kOnePod;
  int room = 0;
  int closed = 0;
  Amounts most;  // that one node has left
  const bool apart = is_one_for_each_node(pods.spec);
  std::map<std::string_view, int> zones;
  for (const Object& node : nodes) {
    if (!takes(node, pods.spec)) {
      ++closed;
      continue;
    }
    const auto load = loads.find(std::string(text_at(node, {"metadata", "name"})));
    const Free free =
        free_on(node, load == loads.end() ? Amounts{} : load->second, each, apart ? 1 : pods.count);
    room = std::min(pods.count, room + free.pods);
    zones[label(node, kZoneLabel).value_or("")] += free.pods;
    for (const auto& [resource, left] : free.left) {
      most[resource] = std::max(most[resource], left);
    }
  }
  const bool zoned = spreads_over_zones(pods.spec);
  room = zoned ? std::min(room, room_across_zones(zones)) : room;
  if (room >= pods.count) {
    return {};
  }
  each.erase("pods");
  return fmt::format(
      "the nodes have room for {} of {} more servers of {}: {} of {} nodes take none, and the best "
      "other one has {} and {} places for pods left.{}",
      room,
      pods.count,
      shown(each),
      closed,
      nodes.size(),
      shown(most),
      shown_amount("pods", most["pods"]),
      apart || zoned ? " spec.scheduling keeps the servers apart." : "");
}

}  // namespace baokeeper::operations::blue_green
