#include "sim/kube/patch/field_merge.hpp"

#include "baokeeper/kube/object.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

using ListRuleKind = ListRule::Kind;

const json::value* find_element(const json::array& items,
                                const ListRule& rule,
                                const std::string& element) {
  for (const auto& item : items) {
    if (element_of(rule, item) == element) {
      return &item;
    }
  }
  return nullptr;
}

json::value merged(const json::value& live,
                   const json::value& applied,
                   const FieldRules& rules,
                   FieldPath& path);

json::object merged_members(const json::object& live,
                            const json::object& applied,
                            const FieldRules& rules,
                            FieldPath& path) {
  json::object result = live;
  for (const auto& member : applied) {
    const auto there = live.if_contains(member.key());
    if (!there) {
      result[member.key()] = member.value();
      continue;
    }
    path.push_back("f:" + std::string(member.key()));
    result[member.key()] = merged(*there, member.value(), rules, path);
    path.pop_back();
  }
  return result;
}

/// Elements of `applied` in their order; those that only `live` has come as early as their own
/// order allows.
json::array merged_items(const json::array& live,
                         const json::array& applied,
                         const ListRule& rule,
                         const FieldRules& rules,
                         FieldPath& path) {
  json::array result;
  std::size_t next = 0;   // in live
  std::size_t taken = 0;  // in applied
  while (next < live.size() || taken < applied.size()) {
    if (next < live.size()) {
      const auto element = element_of(rule, live[next]);
      const auto wanted = find_element(applied, rule, element);
      if (!wanted) {
        result.push_back(live[next++]);
        continue;
      }
      if (wanted < applied.data() + taken) {
        ++next;  // came already
        continue;
      }
    }
    if (taken == applied.size()) {
      break;
    }
    const auto& item = applied[taken++];
    const auto element = element_of(rule, item);
    const auto there = find_element(live, rule, element);
    path.push_back(element);
    result.push_back(there ? merged(*there, item, rules, path) : item);
    path.pop_back();
  }
  return result;
}

json::value merged(const json::value& live,
                   const json::value& applied,
                   const FieldRules& rules,
                   FieldPath& path) {
  if (live.is_object() && applied.is_object() && !rules.atomic(path)) {
    return merged_members(live.get_object(), applied.get_object(), rules, path);
  }
  if (live.is_array() && applied.is_array()) {
    const auto rule = rules.list(path);
    if (rule.kind != ListRuleKind::Atomic) {
      return merged_items(live.get_array(), applied.get_array(), rule, rules, path);
    }
  }
  return applied;
}

/// Removes what `paths` name below `value` (whose own path is `path`); true when it is to go as a
/// whole.
bool cut(json::value& value, const FieldSet& paths, const FieldRules& rules, FieldPath& path) {
  if (!covers(paths, path)) {
    return false;
  }
  if (paths.contains(path)) {
    return true;
  }
  if (const auto members = value.if_object()) {
    std::vector<std::string> gone;
    for (auto& member : *members) {
      path.push_back("f:" + std::string(member.key()));
      if (cut(member.value(), paths, rules, path)) {
        gone.emplace_back(member.key());
      }
      path.pop_back();
    }
    for (const auto& name : gone) {
      members->erase(name);
    }
    return members->empty();
  }
  if (const auto items = value.if_array()) {
    const auto rule = rules.list(path);
    for (auto item = items->begin(); item != items->end();) {
      path.push_back(element_of(rule, *item));
      const bool gone = cut(*item, paths, rules, path);
      path.pop_back();
      item = gone ? items->erase(item) : item + 1;
    }
    return items->empty();
  }
  return false;
}

}  // namespace

json::object merged_objects(const json::object& live,
                            const json::object& applied,
                            const FieldRules& rules) {
  FieldPath path;
  return merged_members(live, applied, rules, path);
}

Comparison compare(const json::object& before, const json::object& after, const FieldRules& rules) {
  Comparison result;
  if (kube::same(before, after)) {
    return result;
  }
  const auto had = values_owned_by(before, rules);
  const auto has = values_owned_by(after, rules);
  for (const auto& [path, value] : had) {
    if (!has.contains(path)) {
      result.removed.insert(path);
    }
  }
  for (const auto& [path, value] : has) {
    const auto old = had.find(path);
    if (old == had.end()) {
      result.added.insert(path);
    } else if (!path.back().starts_with("k:") && !kube::same(*old->second, *value)) {
      result.changed.insert(path);
    }
  }
  return result;
}

void remove_fields(json::object& object, const FieldSet& paths, const FieldRules& rules) {
  json::value whole = std::move(object);
  FieldPath path;
  cut(whole, paths, rules, path);
  object = std::move(whole.get_object());
}

void merge_patch(json::value& target, const json::value& patch) {
  if (!patch.is_object()) {
    target = patch;
    return;
  }
  if (!target.is_object()) {
    target = json::object{};
  }
  auto& members = target.get_object();
  for (const auto& member : patch.get_object()) {
    if (member.value().is_null()) {
      members.erase(member.key());
    } else {
      merge_patch(members[member.key()], member.value());
    }
  }
}

}  // namespace baokeeper::sim
