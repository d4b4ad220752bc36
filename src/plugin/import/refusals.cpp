// Holds the draft against the operator's own validation and the limits of the CRD. A refused field
// is taken out, and the value that it came from counts as not carried over.
#include "../report/redact.hpp"
#include "draft.hpp"
#include "readers/yaml_scalars.hpp"

#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/sentences.hpp"

namespace baokeeper::plugin::chart {
namespace {

struct Refusal {
  std::string path;  // below spec
  std::string message;
};

/// What the CRD demands of each item of a list, and validate() leaves to it.
struct ItemRule {
  const schema::Field& list;
  std::size_t most;
  std::string_view required;
};

void check_crd(const Object& fields, std::vector<Refusal>& found) {
  const auto& anti = kSpec.scheduling.affinity.podAntiAffinity;
  const ItemRule rules[] = {
      {kSpec.env, 64, ""},
      {kSpec.volumes, 16, ""},
      {kSpec.trust.caBundles, 16, ""},
      {kSpec.imagePullSecrets, 16, ""},
      {kSpec.audit, 32, ""},
      {kSpec.plugins, 64, ""},
      {kSpec.configuration.extraListeners, 8, ""},
      {kSpec.configuration.userLockout, 4, ""},
      {kSpec.configuration.listener.xForwardedFor.authorizedAddrs, 64, ""},
      {kSpec.configuration.listener.proxyProtocolAuthorizedAddrs, 64, ""},
      {kSpec.network.noProxy, 64, ""},
      {kSpec.network.ingressRules, 128, ""},
      {kSpec.network.egressRules, 128, ""},
      {kSpec.moveFrom.addresses, 16, ""},
      {kSpec.scheduling.topologySpreadConstraints, 64, "topologyKey maxSkew whenUnsatisfiable"},
      {anti.requiredDuringSchedulingIgnoredDuringExecution, 64, "topologyKey"},
      {anti.preferredDuringSchedulingIgnoredDuringExecution,
       64,
       "weight podAffinityTerm.topologyKey"}};
  for (const ItemRule& rule : rules) {
    const auto items = Node{&at(fields, rule.list), path_of(rule.list), {}}.items();
    if (items.size() > rule.most) {
      found.push_back({items.back().path,
                       "spec." + path_of(rule.list) + " may have at most " +
                           std::to_string(rule.most) + " items"});
    }
    for (const Node& item : items) {
      for (const std::string& key : split_at(rule.required, ' ')) {
        if (!item[key]) {
          found.push_back({item.path, "spec." + item[key].path + " is required"});
        }
      }
    }
  }
  const auto& hsm = kSpec.unseal.pkcs11;
  const auto lacks = [&](const schema::Text& one, const schema::Text& other) {
    if (at(fields, hsm).is_object() && text_at(fields, one).empty() &&
        text_at(fields, other).empty()) {
      found.push_back(
          {path_of(one),
           "spec." + path_of(one) + " or " + std::string(name_of(other)) + " is required"});
    }
  };
  lacks(hsm.slot, hsm.tokenLabel);
  lacks(hsm.keyLabel, hsm.keyID);
}

std::vector<Refusal> refusals_of(const Draft& draft) {
  api::Cluster cluster;
  cluster.key.name = draft.name;
  cluster.key.namespace_ = draft.namespace_.empty() ? "default" : draft.namespace_;
  cluster.spec = draft.spec;
  std::vector<Refusal> found;
  for (const api::FieldProblem& problem : api::validate(cluster)) {
    found.push_back(
        {problem.path.substr(problem.path.starts_with("spec.") ? 5 : 0), problem.message});
  }
  check_crd(draft.spec, found);
  return found;
}

/// The value at a path such as env[2].name or podMetadata.labels[a.b/c].
Node node_at(const json::value& root, std::string_view path) {
  Node node{&root, {}, {}};
  for (Cursor in{path}; !in.ended(); in.take("]"), in.take(".")) {
    const bool in_brackets = in.take("[");
    const auto key = in.until(in_brackets ? "]" : ".[");
    const json::value index = typed_scalar(key);
    const auto items = node.items();
    const bool listed =
        index.is_int64() && index.get_int64() >= 0 && index.get_int64() < std::ssize(items);
    node = listed ? items[static_cast<std::size_t>(index.get_int64())] : node.member(key);
  }
  return node;
}

bool waits_for_a_value(const Node& node) {
  return has_placeholder(node.text()) || std::ranges::any_of(node.items(), [](const Node& item) {
           return has_placeholder(item.text());
         });
}

void erase_path(Object& object, std::string_view path) {
  const auto key = path.substr(0, path.find('.'));
  auto* inner = object.if_contains(key);
  if (inner != nullptr && inner->is_object() && key != path) {
    erase_path(inner->get_object(), path.substr(key.size() + 1));
    if (!inner->get_object().empty()) {
      return;
    }
  }
  if (inner != nullptr) {
    object.stable_erase(key);
  }
}

json::value* value_at(Object& object, std::string_view path) {
  const auto key = path.substr(0, path.find('.'));
  auto* inner = object.if_contains(key);
  return inner == nullptr || key == path ? inner
         : inner->is_object() ? value_at(inner->get_object(), path.substr(key.size() + 1))
                              : nullptr;
}

/// Takes out one item of a list or one key of a map. Gives where it came from.
std::optional<Node> remove_entry(Draft& draft, const std::string& path, std::string_view key) {
  json::value* place = value_at(draft.spec, path);
  const json::value index = typed_scalar(key);
  auto& items = draft.item_origins[path];
  std::optional<Node> from;
  if (place != nullptr && place->is_array() && index.is_int64() && index.get_int64() >= 0 &&
      index.get_int64() < std::ssize(items)) {
    from = items[static_cast<std::size_t>(index.get_int64())];
    items.erase(items.begin() + index.get_int64());
    place->get_array().erase(place->get_array().begin() + index.get_int64());
  } else if (place != nullptr && place->is_object() && draft.origins.contains(path) &&
             place->get_object().stable_erase(key) > 0) {
    const Node member = draft.origins[path].member(key);
    from = member.value != nullptr ? member : draft.origins[path];
  }
  if (from && !is_truthy(*place)) {
    erase_path(draft.spec, path);
  }
  return from;
}

/// Takes out the smallest part around `refused` that came from one value.
std::optional<Node> remove_field(Draft& draft, const Refusal& refusal) {
  const std::string& refused = refusal.path;
  // Without these there would be no cluster, or one with another seal.
  if (refused.starts_with("unseal") || refused == "storage.size" || refused == "replicas") {
    return std::nullopt;
  }
  const auto bracket = refused.find('[');
  std::string path = refused.substr(0, bracket);
  if (bracket != std::string::npos) {
    if (auto from = remove_entry(
            draft, path, refused.substr(bracket + 1, refused.find(']') - bracket - 1))) {
      return from;
    }
  } else if (const auto& items = draft.item_origins[path];
             !items.empty() && !has_text(refusal.message, "seal")) {
    return remove_entry(draft, path, "0");
  }
  for (; !path.empty(); path.resize(has_text(path, ".") ? path.rfind('.') : 0)) {
    if (const auto origin = draft.origins.extract(path)) {
      erase_path(draft.spec, path);
      return origin.mapped();
    }
  }
  return std::nullopt;
}

}  // namespace

void remove_refused(Draft& draft) {
  constexpr int kMostRounds = 200;
  std::vector<std::string> left;
  bool removed = true;
  // One at a time, because each removal changes the indexes and may settle other refusals.
  for (int round = 0; removed; ++round) {
    removed = false;
    left.clear();
    const json::value before = draft.spec;
    for (const Refusal& refusal : refusals_of(draft)) {
      const std::string why = as_sentence(redacted_text(refusal.message));
      if (waits_for_a_value(node_at(before, refusal.path))) {
        continue;
      }
      if (const auto from = round < kMostRounds ? remove_field(draft, refusal) : std::nullopt) {
        draft.ledger.lost_or_absent(*from, "The operator would refuse it: " + why);
        removed = true;
        break;
      }
      left.push_back(why);
    }
  }
  draft.made.refused.insert(draft.made.refused.end(), left.begin(), left.end());
}

}  // namespace baokeeper::plugin::chart
