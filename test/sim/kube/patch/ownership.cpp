#include "sim/kube/patch/ownership.hpp"

#include "sim/kube/patch/field_merge.hpp"

#include "baokeeper/kube/object.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

struct Entry {
  Writer writer;
  std::string time;
  FieldSet fields;

  bool is(const Writer& other) const {
    return writer.manager == other.manager && writer.apply == other.apply &&
           writer.subresource == other.subresource &&
           (writer.apply || writer.api_version == other.api_version);
  }
};

std::vector<Entry> entries_of(const json::object& object) {
  std::vector<Entry> entries;
  for (const auto& value : kube::array_at(object, {"metadata", "managedFields"})) {
    const auto& entry = value.as_object();
    entries.push_back({{std::string(kube::text_at(entry, {"manager"})),
                        kube::text_at(entry, {"operation"}) == "Apply",
                        std::string(kube::text_at(entry, {"subresource"})),
                        std::string(kube::text_at(entry, {"apiVersion"}))},
                       std::string(kube::text_at(entry, {"time"})),
                       from_fields_v1(kube::object_at(entry, {"fieldsV1"}))});
  }
  return entries;
}

void put_entries(json::object& object, std::vector<Entry> entries) {
  std::erase_if(entries, [](const Entry& entry) { return entry.fields.empty(); });
  // Applies first, then by time, as the server sorts them.
  std::sort(entries.begin(), entries.end(), [](const Entry& a, const Entry& b) {
    return std::tie(b.writer.apply, a.time, a.writer.manager, a.writer.subresource) <
           std::tie(a.writer.apply, b.time, b.writer.manager, b.writer.subresource);
  });
  json::array list;
  for (const auto& entry : entries) {
    json::object shown{{"manager", entry.writer.manager},
                       {"operation", entry.writer.apply ? "Apply" : "Update"},
                       {"apiVersion", entry.writer.api_version},
                       {"time", entry.time},
                       {"fieldsType", "FieldsV1"},
                       {"fieldsV1", to_fields_v1(entry.fields)}};
    if (!entry.writer.subresource.empty()) {
      shown["subresource"] = entry.writer.subresource;
    }
    list.push_back(std::move(shown));
  }
  auto& metadata = kube::make_at(object, {"metadata"});
  if (list.empty()) {
    metadata.erase("managedFields");
  } else {
    metadata["managedFields"] = std::move(list);
  }
}

Entry& entry_for(std::vector<Entry>& entries, const Writer& writer) {
  for (auto& entry : entries) {
    if (entry.is(writer)) {
      return entry;
    }
  }
  entries.push_back({writer, {}, {}});
  return entries.back();
}

void set_fields(Entry& entry, FieldSet fields, std::string_view now) {
  if (entry.fields != fields || entry.time.empty()) {
    entry.fields = std::move(fields);
    entry.time = now;
  }
}

/// What nobody but `writer` holds of `paths`.
FieldSet left_by_others(const FieldSet& paths,
                        const std::vector<Entry>& entries,
                        const Writer& writer) {
  FieldSet rest;
  for (const auto& path : paths) {
    const bool held = std::any_of(entries.begin(), entries.end(), [&](const Entry& entry) {
      return !entry.is(writer) && covers(entry.fields, path);
    });
    if (!held) {
      rest.insert(path);
    }
  }
  return rest;
}

/// Nobody owns what is gone.
void disown(std::vector<Entry>& entries, const FieldSet& removed, std::string_view now) {
  for (auto& entry : entries) {
    auto kept = without(entry.fields, removed);
    if (kept.size() != entry.fields.size()) {
      entry.fields = std::move(kept);
      entry.time = now;
    }
  }
}

/// Structs that exist in every object of their type, so that no update adds them.
bool always_there(const FieldPath& path, bool typed) {
  static const FieldSet skeleton{{"f:status"},
                                 {"f:spec"},
                                 {"f:spec", "f:template"},
                                 {"f:spec", "f:template", "f:metadata"},
                                 {"f:spec", "f:template", "f:spec"},
                                 {"f:spec", "f:template", "f:spec", "f:containers"},
                                 {"f:spec", "f:updateStrategy"},
                                 {"f:spec", "f:resources"},
                                 {"f:spec", "f:containers"}};
  return path == FieldPath{"f:metadata"} || (typed && skeleton.contains(path));
}

/// The part of an object that a write through `subresource` can own. Where there is a status
/// subresource (`status_apart`) the main resource owns everything else.
FieldSet reachable(FieldSet fields, const std::string& subresource, bool status_apart) {
  std::erase_if(fields, [&](const FieldPath& path) {
    const bool in_status = path.front() == "f:status";
    return subresource == "status" ? !in_status : status_apart && in_status;
  });
  return fields;
}

}  // namespace

ApplyOutcome server_side_apply(const json::object& live,
                               json::object applied,
                               const Writer& writer,
                               bool force,
                               const FieldRules& rules,
                               std::string_view now) {
  ApplyOutcome outcome;
  const auto wanted = owned_by(applied, rules);
  auto merged = merged_objects(live, applied, rules);
  const auto difference = compare(live, merged, rules);
  auto entries = entries_of(live);
  const auto changed = united(difference.added, difference.changed);
  for (auto& entry : entries) {
    if (entry.is(writer)) {
      continue;
    }
    for (const auto& path : changed) {
      if (!wanted.contains(path) || !entry.fields.contains(path)) {
        continue;
      }
      if (force) {
        entry.fields.erase(path);
        entry.time = now;
      } else {
        outcome.conflicts.push_back({entry.writer.manager, entry.writer.api_version, path});
      }
    }
  }
  if (!outcome.conflicts.empty()) {
    return outcome;
  }
  auto& mine = entry_for(entries, writer);
  auto dropped = left_by_others(without(mine.fields, wanted), entries, writer);
  // A map that was applied empty and has members now stays.
  std::erase_if(dropped, [&wanted](const FieldPath& path) { return covers(wanted, path); });
  remove_fields(merged, dropped, rules);
  set_fields(mine, wanted, now);
  if (!changed.empty()) {
    mine.time = now;
  }
  if (!dropped.empty() || !changed.empty()) {
    disown(entries, without(nodes_of(live, rules), nodes_of(merged, rules)), now);
  }
  put_entries(merged, std::move(entries));
  outcome.object = std::move(merged);
  return outcome;
}

void track_update(const json::object& live,
                  json::object& written,
                  const Writer& writer,
                  const FieldRules& rules,
                  std::string_view now,
                  bool status_apart) {
  auto entries = entries_of(written);
  const auto had = nodes_of(live, rules);
  const auto has = nodes_of(written, rules);
  auto touched = compare(live, written, rules).changed;
  const bool typed = &rules == &built_in_rules();
  for (const auto& path : without(has, had)) {
    if (!always_there(path, typed)) {
      touched.insert(path);
    }
  }
  touched = reachable(std::move(touched), writer.subresource, status_apart);
  for (auto& entry : entries) {
    if (!entry.is(writer)) {
      auto kept = without(entry.fields, touched);
      if (kept.size() != entry.fields.size()) {
        set_fields(entry, std::move(kept), now);
      }
    }
  }
  disown(entries, without(had, has), now);
  if (!touched.empty()) {
    auto& mine = entry_for(entries, writer);
    set_fields(mine, united(mine.fields, touched), now);
    mine.time = now;  // also for another value in a field that it had
  }
  put_entries(written, std::move(entries));
}

namespace {

/// Whether both have the same members, with `same(name, a, b)` for each.
template <class Same>
bool same_members(const json::object& a, const json::object& b, Same same) {
  return a.size() == b.size() && std::ranges::all_of(a, [&](const auto& member) {
           const auto* other = b.if_contains(member.key());
           return other != nullptr && same(member.key(), member.value(), *other);
         });
}

bool same_owners(const json::value& a, const json::value& b) {
  const auto same_entry = [](const json::value& one, const json::value& other) {
    return same_members(one.as_object(),
                        other.as_object(),
                        [](json::string_view name, const auto& x, const auto& y) {
                          return name == "time" || kube::same(x, y);
                        });
  };
  return std::ranges::equal(a.as_array(), b.as_array(), same_entry);
}

}  // namespace

bool same_but_for_times(const json::object& a, const json::object& b) {
  return same_members(a, b, [](json::string_view name, const auto& had, const auto& has) {
    if (name != "metadata") {
      return kube::same(had, has);
    }
    return same_members(had.as_object(),
                        has.as_object(),
                        [](json::string_view inner, const auto& x, const auto& y) {
                          return inner == "managedFields" ? same_owners(x, y) : kube::same(x, y);
                        });
  });
}

}  // namespace baokeeper::sim
