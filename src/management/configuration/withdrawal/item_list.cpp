// The record of a whole configuration names what its manifest has put into OpenBao. It outlives
// status, and goes back with a restore. An item that grants access is added before it is sent, so
// no end of the operator leaves one of which nobody knows. An earlier release marked none as
// granting, so nothing that had left before the upgrade is deleted.
#include "../../revocation/duty.hpp"
#include "withdrawal.hpp"

namespace baokeeper::management {
namespace {

/// OpenBao refuses to delete these.
constexpr std::string_view kBuiltInPolicies = "default root response-wrapping";

/// The same edit may bring the mount along.
std::optional<Mount> mount_of(const Item& item,
                              const Mounts* mounts,
                              const std::vector<Item>& items) {
  if (const Mount* mount = mounts != nullptr ? mounts->serving(item.name) : nullptr) {
    return *mount;
  }
  for (const Item& other : items) {
    if (other.kind == Kind::Mount && item.name.starts_with(other.name + "/")) {
      const std::string_view type = text_at(other.written, schema::kDeclaredMount.type);
      return Mount{other.name, {{"type", type.starts_with("kv-") ? "kv" : type}}};
    }
  }
  return std::nullopt;
}

Line as_leaver(const Line& known) {
  Line line = bare(known);
  line.deletes = line.grants = true;
  return line;
}

/// Only the index finds the record once its object is gone.
Effect add_to_index(Comparison& run, Record record) {
  auto all = co_await read_record(run.pass, kOfAll);
  CO_RETURN_IF_ERROR(all);
  if (record.items.empty() || !all->seen.insert(run.name).second) {
    co_return Done{};
  }
  all->exists = true;
  co_return co_await write_record(run.pass, kOfAll, *all);
}

}  // namespace

Line bare(const Line& line) {
  Line kept{static_cast<const Place&>(line), {}, {}, {}, {}, {}, line.uuid};
  kept.deletes = kept.grants = line.grants;
  kept.by_default = line.by_default;
  kept.retains = line.retains;
  return kept;
}

kube::json::array list_of(const std::map<Place, Line>& lines) {
  std::vector<Line> all;
  all.reserve(lines.size());
  for (const auto& [place, line] : lines) {
    all.push_back(line);
  }
  return to_json(all);
}

Effect mark_access_items(Comparison& run, std::vector<Item>& items) {
  for (Item& item : items) {
    if (item.retains || item.kind == Kind::Mount || why_refused(item, true)) {
      continue;
    }
    if (item.kind == Kind::Policy) {
      item.grants = !is_one_of(folded(item.name), kBuiltInPolicies);
    } else {
      const auto mounts = co_await run.mounts_of(item);
      if (!mounts && !mounts.is(ErrorKind::NotFound)) {
        co_return mounts.error();
      }
      const auto mount = mount_of(item, mounts ? *mounts : nullptr, items);
      item.grants = mount && grants_access(*mount, item.name);
    }
    item.by_default = item.grants && !item.deletes;
    item.deletes |= item.grants;
  }
  co_return Done{};
}

Effect store_item_list(Comparison& run, Record record) {
  if (record.items == run.listed.items && record.seen == run.listed.seen &&
      record.kept == run.listed.kept && (record.uuid == run.listed.uuid || record.items.empty())) {
    co_return Done{};
  }
  record.exists = true;
  auto done = co_await add_to_index(run, record);
  CO_RETURN_IF_ERROR(done);
  done = co_await write_record(run.pass, kOfConfiguration + run.name, record);
  CO_RETURN_IF_ERROR(done);
  run.listed = std::move(record);
  co_return Done{};
}

Effect announce_items(Comparison& run, std::vector<Item> items) {
  const auto stored = co_await read_record(run.pass, kOfConfiguration + run.name);
  CO_RETURN_IF_ERROR(stored);
  run.listed = *stored;
  std::map<Place, Line> lines;
  for (const Line& line : read_lines(stored->items)) {
    lines[line] = line;
  }
  for (const Item& item : items) {
    if (item.grants || lines.contains(item)) {
      Line& line = lines.try_emplace(item, Line{item}).first->second;
      line.deletes = line.grants = item.grants;
      line.by_default = item.by_default;
    }
  }
  Record record = *stored;
  record.uuid = kube::uid_of(run.declared.object);
  record.items = list_of(lines);
  co_return co_await store_item_list(run, std::move(record));
}

Effect add_unknown_leavers(Comparison& run, std::vector<Line>& before) {
  for (const Line& listed : read_lines(run.listed.items)) {
    if (!listed.grants || run.owners.declares(listed)) {
      continue;
    }
    const Line* known = line_at(listed, before);
    const Line* ended = line_at(listed, run.deleted);
    if (known != nullptr ? known->deletes || known->retains : ended != nullptr) {
      continue;
    }
    // Status says that it was never sent. What is there may then be somebody else's.
    const auto record = co_await read_record(run.pass, listed.key());
    CO_RETURN_IF_ERROR(record);
    if (known == nullptr || (record->exists && record->owner == run.name)) {
      std::erase_if(before, [&listed](const Place& one) { return one == listed; });
      before.push_back(as_leaver(listed));
    } else if (ended == nullptr) {
      run.deleted.push_back({static_cast<const Place&>(listed)});
      run.deleted.back().retains = true;
    }
  }
  const std::vector<Line> listed = read_lines(run.listed.items);
  for (const Line& ended : run.deleted) {
    const Line* again = line_at(ended, listed);
    const bool is_later_than_data = !run.listed.seen.contains(ended.text()) || again != nullptr;
    if (ended.retains || !(ended.grants || (again != nullptr && again->grants)) ||
        !is_later_than_data || run.owners.declares(ended) || line_at(ended, before) != nullptr) {
      continue;
    }
    const auto there = co_await is_there(run, ended);
    CO_RETURN_IF_ERROR(there);
    if (*there) {
      before.push_back(as_leaver(ended));
      before.back().left_at = api::WallTime();  // it has had its grace period
    }
  }
  co_return Done{};
}

}  // namespace baokeeper::management
