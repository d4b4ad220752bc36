#include "sim/kube/patch/field_rules.hpp"

#include "baokeeper/kube/object.hpp"

#include <map>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

using ListRuleKind = ListRule::Kind;

bool names_member(const std::string& element) { return element.starts_with("f:"); }

std::string_view name_of(const FieldPath& path) {
  return !path.empty() && names_member(path.back()) ? std::string_view(path.back()).substr(2)
                                                    : std::string_view{};
}

bool inside(const FieldPath& path, std::string_view member) {
  return std::any_of(path.begin(), path.end(), [member](const std::string& element) {
    return names_member(element) && std::string_view(element).substr(2) == member;
  });
}

class BuiltInRules final : public FieldRules {
 public:
  ListRule list(const FieldPath& path) const override {
    static const std::map<std::string_view, std::vector<std::string>> keyed{
        {"conditions", {"type"}},
        {"containers", {"name"}},
        {"initContainers", {"name"}},
        {"ephemeralContainers", {"name"}},
        {"env", {"name"}},
        {"volumes", {"name"}},
        {"volumeMounts", {"mountPath"}},
        {"volumeDevices", {"devicePath"}},
        {"imagePullSecrets", {"name"}},
        {"ownerReferences", {"uid"}},
        {"topologySpreadConstraints", {"topologyKey", "whenUnsatisfiable"}},
        {"hostAliases", {"ip"}},
        {"resourceClaims", {"name"}},
        {"schedulingGates", {"name"}},
        {"podIPs", {"ip"}},
        {"hostIPs", {"ip"}},
        {"secrets", {"name"}},
    };
    const auto name = name_of(path);
    if (name == "finalizers") {
      return {ListRuleKind::Set, {}};
    }
    if (name == "ports") {
      const bool of_container = inside(path, "containers") || inside(path, "initContainers");
      const bool of_service = path.size() == 2 && path[0] == "f:spec";
      return of_container ? ListRule{ListRuleKind::Map, {"containerPort", "protocol"}}
             : of_service ? ListRule{ListRuleKind::Map, {"port", "protocol"}}
                          : ListRule{};
    }
    const auto found = keyed.find(name);
    return found == keyed.end() ? ListRule{} : ListRule{ListRuleKind::Map, found->second};
  }

  bool atomic(const FieldPath& path) const override {
    static const std::set<std::string_view> names{"selector",
                                                  "labelSelector",
                                                  "podSelector",
                                                  "namespaceSelector",
                                                  "nodeSelector",
                                                  "secretKeyRef",
                                                  "configMapKeyRef",
                                                  "fieldRef",
                                                  "resourceFieldRef",
                                                  "roleRef",
                                                  "dataSource",
                                                  "regarding",
                                                  "related",
                                                  "targetRef",
                                                  "scopeSelector",
                                                  "requiredDuringSchedulingIgnoredDuringExecution"};
    if (path.size() > 1 && path.back().starts_with("k:")) {
      // Elements that are references: an OwnerReference and a LocalObjectReference change as a
      // whole.
      const auto& list = path[path.size() - 2];
      return list == "f:ownerReferences" || list == "f:imagePullSecrets" || list == "f:secrets";
    }
    return !path.empty() && path.front() != "f:metadata" && names.contains(name_of(path));
  }

  /// In these kinds only plain values have keys of a person's own.
  bool declared(const FieldPath&) const override { return true; }
};

class SchemaRules final : public FieldRules {
 public:
  explicit SchemaRules(const json::object& schema) : schema_(schema) {}

  ListRule list(const FieldPath& path) const override {
    if (!path.empty() && path.front() == "f:metadata") {
      return built_in_rules().list(path);
    }
    return list_rule(find(path));
  }

  bool atomic(const FieldPath& path) const override {
    if (!path.empty() && path.front() == "f:metadata") {
      return built_in_rules().atomic(path);
    }
    return kube::text_at(find(path), {"x-kubernetes-map-type"}) == "atomic";
  }

  bool declared(const FieldPath& path) const override {
    if (path.front() == "f:metadata") {
      return true;
    }
    const auto& parent = find({path.begin(), path.end() - 1});
    return kube::object_at(parent, {"properties"}).contains(name_of(path));
  }

 private:
  const json::object& find(const FieldPath& path) const {
    static const json::object none;
    const json::object* node = &schema_;
    for (const auto& element : path) {
      const json::value* next = nullptr;
      if (names_member(element)) {
        const auto properties = node->if_contains("properties");
        next = properties ? properties->as_object().if_contains(element.substr(2)) : nullptr;
        next = next ? next : node->if_contains("additionalProperties");
      } else {
        next = node->if_contains("items");
      }
      if (!next || !next->is_object()) {
        return none;
      }
      node = &next->get_object();
    }
    return *node;
  }

  const json::object& schema_;
};

/// Calls note(path, value) for what can be owned below `value`. `containers` says whether objects
/// and keyed lists are paths of their own, beside what is in them.
template <class Note>
void collect(const json::value& value,
             const FieldRules& rules,
             FieldPath& path,
             const Note& note,
             bool containers) {
  if (value.is_object() && !rules.atomic(path)) {
    const auto& members = value.get_object();
    if ((members.empty() || containers) && !path.empty()) {
      note(path, value);
    }
    for (const auto& member : members) {
      path.push_back("f:" + std::string(member.key()));
      if (!rules.declared(path)) {
        note(path, member.value());
      }
      collect(member.value(), rules, path, note, containers);
      path.pop_back();
    }
    return;
  }
  if (value.is_array()) {
    const auto rule = rules.list(path);
    const auto& items = value.get_array();
    if (rule.kind != ListRuleKind::Atomic && !items.empty()) {
      if (containers) {
        note(path, value);
      }
      for (const auto& item : items) {
        auto element = element_of(rule, item);
        if (element.empty()) {
          continue;
        }
        path.push_back(std::move(element));
        note(path, item);
        if (rule.kind == ListRuleKind::Map) {
          collect(item, rules, path, note, containers);
        }
        path.pop_back();
      }
      return;
    }
  }
  note(path, value);
}

}  // namespace

ListRule list_rule(const json::object& schema) {
  ListRule rule;
  const auto type = kube::text_at(schema, {"x-kubernetes-list-type"});
  rule.kind = type == "set"   ? ListRuleKind::Set
              : type == "map" ? ListRuleKind::Map
                              : ListRuleKind::Atomic;
  for (const auto& key : kube::array_at(schema, {"x-kubernetes-list-map-keys"})) {
    rule.keys.emplace_back(key.as_string());
  }
  return rule;
}

const FieldRules& built_in_rules() {
  static const BuiltInRules rules;
  return rules;
}

std::unique_ptr<FieldRules> schema_rules(const json::object& schema) {
  return std::make_unique<SchemaRules>(schema);
}

std::string element_of(const ListRule& rule, const json::value& item) {
  if (rule.kind == ListRuleKind::Set) {
    return "v:" + json::serialize(item);
  }
  if (rule.kind == ListRuleKind::Atomic || !item.is_object()) {
    return {};
  }
  json::object keys;
  auto names = rule.keys;
  std::sort(names.begin(), names.end());  // FieldsV1 writes the keys in lexical order
  for (const auto& name : names) {
    const auto member = item.get_object().if_contains(name);
    if (member) {
      keys[name] = *member;
    } else if (name == "protocol") {
      keys[name] = "TCP";
    } else {
      return {};
    }
  }
  return "k:" + json::serialize(keys);
}

namespace {

template <class Note>
void visit_fields(const json::object& object,
                  const FieldRules& rules,
                  bool containers,
                  const Note& note) {
  static const std::set<std::string_view> of_the_server{"name",
                                                        "namespace",
                                                        "uid",
                                                        "resourceVersion",
                                                        "generation",
                                                        "creationTimestamp",
                                                        "deletionTimestamp",
                                                        "deletionGracePeriodSeconds",
                                                        "managedFields",
                                                        "selfLink",
                                                        "generateName"};
  FieldPath path;
  for (const auto& member : object) {
    if (member.key() == "apiVersion" || member.key() == "kind") {
      continue;
    }
    path = {"f:" + std::string(member.key())};
    if (member.key() == "metadata" && member.value().is_object()) {
      for (const auto& field : member.value().get_object()) {
        if (!of_the_server.contains(std::string_view(field.key()))) {
          path.push_back("f:" + std::string(field.key()));
          collect(field.value(), rules, path, note, containers);
          path.pop_back();
        }
      }
      continue;
    }
    collect(member.value(), rules, path, note, containers);
  }
}

}  // namespace

FieldSet owned_by(const json::object& object, const FieldRules& rules) {
  FieldSet set;
  visit_fields(object, rules, false, [&set](const FieldPath& path, const json::value&) {
    set.insert(path);
  });
  return set;
}

FieldValues values_owned_by(const json::object& object, const FieldRules& rules) {
  FieldValues values;
  visit_fields(object, rules, false, [&values](const FieldPath& path, const json::value& value) {
    values.emplace(path, &value);
  });
  return values;
}

FieldSet nodes_of(const json::object& object, const FieldRules& rules) {
  FieldSet set;
  visit_fields(
      object, rules, true, [&set](const FieldPath& path, const json::value&) { set.insert(path); });
  return set;
}

}  // namespace baokeeper::sim
