// The records of configurations that Kubernetes no longer has. Such an object may only be late, as
// in a cluster that starts from a backup, or somebody has removed its finalizer. So all that it has
// when it is first missed stays, and a ConfigMap says so. Whatever else a restore brings back of
// that very object had been withdrawn, and goes again.
#include "withdrawal.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

namespace baokeeper::management {
namespace {

/// Half of what a ConfigMap may have.
constexpr std::size_t kMostBytes = 512 << 10;

kube::Ref notes_of(const api::Cluster& cluster) {
  return {kube::kConfigMaps,
          {cluster.key.namespace_, cluster.key.name + "-deleted-configurations"}};
}

std::string short_name(std::string_view item) {
  constexpr std::size_t kDigits = 12;
  return sha256_hex(item).substr(0, kDigits);
}

/// `notes`: by UID, the time and name of each object, and the items that it has kept.
Effect add_note(Pass& pass, std::optional<kube::Object> notes, std::string uid, std::string note) {
  const kube::Ref ref = notes_of(*pass.cluster);
  const kube::WriteOptions options{.field_manager = kFieldManager};
  std::size_t bytes = note.size();
  kube::Object map;
  kube::make_at(map, {"data"})[uid] = note;
  if (notes) {
    std::map<std::string_view, std::string_view, std::greater<>> newest_first;
    for (const auto& one : *notes) {
      newest_first[kube::text_at(*notes, {one.key()})] = one.key();
    }
    for (const auto& [text, key] : newest_first) {
      bytes += key.size() + text.size();
      if (bytes > kMostBytes) {
        kube::make_at(map, {"data"})[key] = nullptr;
      }
    }
    co_return done_or_error(co_await pass.services.api.merge_patch(ref, std::move(map), options));
  }
  const kube::Object owner{{"apiVersion", kube::kOpenBaoClusters.api_version()},
                           {"kind", kube::kOpenBaoClusters.kind},
                           {"name", pass.cluster->key.name},
                           {"uid", pass.cluster->uid}};
  map["apiVersion"] = "v1";
  map["kind"] = "ConfigMap";
  kube::make_at(map, {"metadata"})["name"] = ref.key.name;
  kube::make_at(map, {"metadata"})["ownerReferences"].emplace_array().push_back(owner);
  co_return done_or_error(co_await pass.services.api.create(ref, std::move(map), options));
}

/// The note of this object. It is written where there is none.
async::Task<Result<std::string>> keep_note(Comparison& run) {
  const auto live = co_await run.pass.services.api.get(notes_of(*run.pass.cluster));
  if (!live && !live.is(ErrorKind::NotFound)) {
    co_return live.error();
  }
  const auto notes = live ? std::optional(kube::object_at(*live, {"data"})) : std::nullopt;
  if (notes && notes->contains(run.listed.uuid)) {
    co_return std::string(kube::text_at(*notes, {run.listed.uuid}));
  }
  std::string note = fmt::format("{} {} keeps", format_rfc3339(run.pass.wall_now()), run.name);
  for (const std::string& item : run.listed.kept) {
    note += " " + short_name(item);
  }
  for (const Line& line : read_lines(run.listed.items)) {
    note += " " + short_name(line.text());
  }
  const auto added = co_await add_note(run.pass, notes, run.listed.uuid, note);
  CO_RETURN_IF_ERROR(added);
  co_return note;
}

/// Takes those out of `left` that are gone now.
Effect delete_again(Comparison& run, std::vector<Line>& left, std::string note) {
  for (Line line : std::vector(left.rbegin(), left.rend())) {
    const auto is_respelt = co_await has_other_spelling(run, line);
    CO_RETURN_IF_ERROR(is_respelt);
    if (!line.grants || *is_respelt || note.contains(short_name(line.text()))) {
      continue;
    }
    if (const auto problem = co_await remove_item(run, line)) {
      co_return make_error(ErrorKind::Invalid, line.text() + ": " + problem->message);
    }
    std::erase_if(left, [&line](const Place& one) { return one == line && line.deletes; });
  }
  co_return Done{};
}

Effect follow_gone(Comparison& run) {
  const auto record = co_await read_record(run.pass, kOfConfiguration + run.name);
  CO_RETURN_IF_ERROR(record);
  run.listed = *record;
  std::vector<Line> left = read_lines(record->items);
  std::erase_if(left, [&run](const Line& line) { return run.owners.declares(line); });
  if (!record->uuid.empty()) {  // an earlier release stored none
    const auto note = co_await keep_note(run);
    CO_RETURN_IF_ERROR(note);
    const auto deleted = co_await delete_again(run, left, *note);
    CO_RETURN_IF_ERROR(deleted);
  }
  std::ranges::for_each(left, &Line::keep);  // also from a later object of that name
  Record kept = *record;
  kept.items = to_json(left);
  const auto stored = co_await store_item_list(run, std::move(kept));
  CO_RETURN_IF_ERROR(stored);
  if (!left.empty()) {
    run.pass.event(
        told("LeftBehind",
             "OpenBaoConfiguration {} is deleted, and OpenBao still has {} of its items, "
             "such as {}. Apply an empty one of that name to list them.",
             run.name,
             left.size(),
             left.back().text()));
  }
  co_return Done{};
}

}  // namespace

Effect follow_gone_configurations(Pass& pass) {
  auto all = co_await read_record(pass, kOfAll);
  CO_RETURN_IF_ERROR(all);
  for (const std::string& name : std::set(all->seen)) {
    const ObjectKey key{pass.cluster->key.namespace_, name};
    const kube::Cached* cached =
        pass.services.store.find(kube::kOpenBaoClusters, pass.cluster->key);
    if (cached == nullptr ||
        pass.services.declarations.find(kube::kOpenBaoConfigurations, key) != nullptr) {
      continue;
    }
    Declared cluster(*cached);
    Comparison run{.pass = pass, .declared = cluster, .name = name, .owners = owners_of(pass)};
    auto done = co_await follow_gone(run);
    CO_RETURN_IF_ERROR(done);
    all->seen.erase(name);
    done = co_await write_record(pass, kOfAll, *all);
    CO_RETURN_IF_ERROR(done);
  }
  co_return Done{};
}

}  // namespace baokeeper::management
