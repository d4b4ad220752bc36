// Finds the deleted items that a restore has brought back. Status lists what the operator has
// deleted, and so does one record in OpenBao. An item that the record lacks was deleted after the
// data that OpenBao has now. Nothing is deleted here: the restore may have been for this very item.
#include "writes.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

constexpr std::size_t kMostRemembered = 256;

async::Task<Result<bool>> has_write(Pass& pass, Line line, Mount mount) {
  WriteView view{
      .item = {line}, .line = line, .mount = mount.path, .traits = traits_of(mount, line.name)};
  view.endpoint.readable = true;
  if (const auto listed = listed_item(line.name)) {
    view.fields[listed->name_field] = listed->name;
  }
  if (view.traits.makes != Makes::Other) {
    const auto record = co_await read_record(pass, line.key());
    CO_RETURN_IF_ERROR(record);
    if (record->made.empty()) {
      co_return false;
    }
    view.record = *record;
  }
  const auto read = co_await read_live(pass, view);
  CO_RETURN_IF_ERROR(read);
  co_return view.live.has_value();
}

async::Task<Result<bool>> is_there(Comparison& run, Line line) {
  if (run.owners.has_other_spelling(line)) {
    const bool is_declared = co_await is_case_ignored(run, line);
    if (is_declared) {
      co_return false;
    }
  }
  const auto mounts = co_await run.mounts_of(line);
  if (!mounts) {
    co_return mounts.is(ErrorKind::NotFound) ? Result<bool>(false) : mounts.error();
  }
  if (line.kind == Kind::Mount) {
    co_return (*mounts)->with_uuid(line.uuid) != nullptr;
  }
  if (line.kind == Kind::Policy) {
    const auto shown = co_await run.pass.read(line.endpoint());
    co_return shown || shown.is(ErrorKind::NotFound) ? Result<bool>(shown.ok()) : shown.error();
  }
  const Mount* mount = (*mounts)->serving(line.name);
  if (mount == nullptr) {
    co_return false;
  }
  co_return co_await has_write(run.pass, line, *mount);
}

/// Each item once, the newest last, and none that is declared and in OpenBao again.
std::vector<Line> worth_remembering(const Comparison& run) {
  const std::vector<Line>& deleted = run.deleted;
  const auto is_wanted_again = [&run](const Place& place) {
    const auto own =
        std::ranges::find_if(run.lines, [&place](const Place& one) { return one == place; });
    return run.owners.declares(place) && (own == run.lines.end() || !own->applied.empty());
  };
  std::vector<Line> kept;
  std::set<Place> seen;
  for (auto line = deleted.rbegin(); line != deleted.rend() && kept.size() < kMostRemembered;
       ++line) {
    if (!is_wanted_again(*line) && !why_refused(*line, false) && seen.insert(*line).second) {
      kept.emplace_back(Line{static_cast<const Place&>(*line)}).uuid = line->uuid;
    }
  }
  std::ranges::reverse(kept);
  return kept;
}

}  // namespace

async::Task<void> find_returned(Comparison& run) {
  if (run.deleted.empty()) {
    co_return;
  }
  run.deleted = worth_remembering(run);
  // No path begins with #, so no item has this record.
  const std::string key = "#deleted/" + run.declared.ref().key.name;
  const auto record = co_await read_record(run.pass, key);
  Record now{.exists = true};
  for (Line line : run.deleted) {
    if (run.owners.declares(line)) {
      continue;  // it has its own line, and may be made at any moment
    }
    Result<bool> is_back = record ? Result<bool>(false) : record.error();
    if (record && !record->seen.contains(line.text())) {
      is_back = co_await is_there(run, line);
    }
    if (is_back && !*is_back) {
      now.seen.insert(line.text());
      continue;
    }
    line.outcome =
        is_back ? Outcome{"ItemReturned",
                          "The operator had deleted it, and a restore has brought it back. Delete "
                          "it in OpenBao, or declare it again."}
                : refused_by_openbao("check that it is still deleted", is_back.error());
    run.lines.push_back(std::move(line));
  }
  if (record && now.seen != record->seen) {
    // After a failure, the next comparison looks for those items again.
    [[maybe_unused]] const auto stored = co_await run.pass.write(record_path(key), now.to_json());
  }
}

}  // namespace baokeeper::management
