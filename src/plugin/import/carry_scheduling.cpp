// Where the pods run. A rule that selects the servers by the chart's labels would select nothing
// in the new cluster, so it becomes spec.scheduling.spread, whose selectors the operator writes.
#include "draft.hpp"

namespace baokeeper::plugin::chart {
namespace {

bool selects_the_servers(const Draft& draft, const Node& term) {
  const auto is_own = [&](const std::string& key, const Node& value) {
    const Node extra = draft.server["extraLabels"].member(key);
    const std::string word = value.text();
    return (key == "component" && word == "server") || (extra && extra.text() == word) ||
           (is_among(key, "app app.kubernetes.io/name app.kubernetes.io/instance") &&
            (has_text(word, "vault") || has_text(word, "bao") || has_placeholder(word) ||
             has_text(draft.full_name, word) || word == draft.order.source.release));
  };
  bool own = false;
  for (const Node& label : term["labelSelector.matchLabels"].members()) {
    own = own || is_own(label.name, label);
  }
  for (const Node& expression : term["labelSelector.matchExpressions"].items()) {
    for (const Node& value : expression["values"].items()) {
      own =
          own || (expression["operator"].text() == "In" && is_own(expression["key"].text(), value));
    }
  }
  return own;
}

/// Whether `term` is about the servers themselves.
bool carry_as_spread(Draft& draft, const Node& entry, const Node& term, bool required) {
  if (!selects_the_servers(draft, term)) {
    return false;
  }
  const std::string key = term["topologyKey"].text();
  const auto& spread = kSpec.scheduling.spread;
  if (key != "kubernetes.io/hostname" && !key.ends_with("kubernetes.io/zone")) {
    draft.ledger.lost(entry,
                      "It selects the servers by the chart's labels, and "
                      "spec.scheduling.spread knows only nodes and zones.");
    return true;
  }
  const schema::Text& field = key.ends_with("zone") ? spread.zones : spread.nodes;
  if (text_at(draft.spec, field) != "Required") {
    draft.set(field, required ? "Required" : "Preferred");
  }
  draft.ledger.carried(entry);
  return true;
}

void carry_affinity(Draft& draft) {
  const Node given = draft.server["affinity"];
  if (given.value == nullptr) {  // the chart's default
    draft.set(kSpec.scheduling.spread.nodes, "Required");
    return;
  }
  const auto& field = kSpec.scheduling.affinity;
  const Node affinity = draft.structured(given);
  draft.carry(field.nodeAffinity, affinity["nodeAffinity"]);
  draft.carry(field.podAffinity, affinity["podAffinity"]);
  const auto& required = field.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution;
  for (const Node& term : affinity["podAntiAffinity"][name_of(required)].items()) {
    if (!carry_as_spread(draft, term, term, true)) {
      draft.append(required, term);
    }
  }
  const auto& preferred = field.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution;
  for (const Node& entry : affinity["podAntiAffinity"][name_of(preferred)].items()) {
    if (!carry_as_spread(draft, entry, entry["podAffinityTerm"], false)) {
      draft.append(preferred, entry);
    }
  }
}

}  // namespace

void carry_scheduling(Draft& draft) {
  const auto& field = kSpec.scheduling;
  draft.carry(field.nodeSelector, draft.structured(draft.server["nodeSelector"]));
  draft.carry(field.tolerations, draft.structured(draft.server["tolerations"]));
  draft.carry(field.priorityClassName, draft.server["priorityClassName"]);
  carry_affinity(draft);
  for (const Node& rule : draft.structured(draft.server["topologySpreadConstraints"]).items()) {
    const bool required = rule["whenUnsatisfiable"].text() == "DoNotSchedule";
    if (!carry_as_spread(draft, rule, rule, required)) {
      draft.append(field.topologySpreadConstraints, rule);
    } else if (required &&
               (rule["maxSkew"].text() != "1" || !rule["topologyKey"].mentions("zone"))) {
      draft.note(rule.path +
                 " becomes spec.scheduling.spread with Required, which is stricter: "
                 "one server on a node, and zones that differ by one at most.");
    }
  }
}

}  // namespace baokeeper::plugin::chart
