// The items that have left a manifest. Each is deleted if it asked for that, or else listed for as
// long as OpenBao has it. One record in OpenBao names what the manifest has put there and what the
// operator has deleted. It outlives status, and goes back with a restore: a deleted item that it
// lacks was deleted after the data that OpenBao has now. That one is only reported, because the
// restore may have been for this very item.
#include "writes.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

constexpr std::size_t kMostRemembered = 256;
/// No path begins with #, so no item has these records. The second has the names of the others.
constexpr const char* kOfConfiguration = "#deleted/";
constexpr const char* kOfAll = "#configurations";

async::Task<Result<bool>> is_there(Comparison& run, Line line) {
  const auto mounts = co_await run.mounts_of(line);
  if (!mounts) {
    co_return mounts.is(ErrorKind::NotFound) ? Result<bool>(false) : mounts.error();
  }
  if (line.kind == Kind::Mount) {
    co_return (*mounts)->with_uuid(line.uuid) != nullptr;
  }
  if (line.kind == Kind::Policy) {
    const auto shown = co_await run.pass.find(line.endpoint());
    co_return shown ? Result<bool>(!shown->empty()) : shown.error();
  }
  const Mount* mount = (*mounts)->serving(line.name);
  if (mount == nullptr) {
    co_return false;
  }
  WriteView view{
      .item = {line}, .line = line, .mount = mount->path, .traits = traits_of(*mount, line.name)};
  view.endpoint.readable = true;
  if (const auto listed = listed_item(line.name)) {
    view.fields[listed->name_field] = listed->name;
  }
  const auto record = co_await read_record(run.pass, line.key());
  CO_RETURN_IF_ERROR(record);
  view.record = *record;
  const auto read = co_await read_live(run.pass, view);
  CO_RETURN_IF_ERROR(read);
  co_return view.live && (view.traits.makes == Makes::Other || !record->made.empty());
}

/// All that a later comparison needs of an item that it does not compare.
Line bare(const Line& line) {
  return {static_cast<const Place&>(line), {}, {}, {}, {}, {}, line.uuid};
}

/// Each item once, the newest last, and none that is declared and in OpenBao again.
std::vector<Line> worth_remembering(const Comparison& run) {
  std::vector<Line> kept;
  for (auto line = run.deleted.rbegin();
       line != run.deleted.rend() && kept.size() < kMostRemembered;
       ++line) {
    const Line* own = line_at(*line, run.lines);
    const bool is_wanted = run.owners.declares(*line) && (own == nullptr || !own->applied.empty());
    if (!is_wanted && !why_refused(*line, false) && line_at(*line, kept) == nullptr) {
      kept.insert(kept.begin(), bare(*line));
    }
  }
  return kept;
}

std::optional<Outcome> why_removal_waits(Comparison& run, const Line& line, std::size_t declared) {
  // A mistake in the same edit may be why the item is no longer there.
  for (const Line& other : std::span(run.lines).first(declared)) {
    if (!other.outcome.good() && other.outcome.reason != "UndeclaredChange") {
      return told("DeletionWaits",
                  "It has left the manifest, and is deleted once {} is in sync.",
                  other.text());
    }
  }
  if (const Claim* inside = line.kind == Kind::Mount ? run.owners.write_below(line) : nullptr) {
    return told("DeletionWaits",
                "It has left the manifest, and OpenBaoConfiguration {} still declares {}. Remove "
                "that, or declare the mount again.",
                inside->configuration,
                inside->place.text());
  }
  const auto rest = line.left_at.value_or(api::WallTime()) + kDeletionGrace - run.pass.wall_now();
  if (rest <= rest.zero() || kube::is_deleting(run.declared.object)) {
    return std::nullopt;
  }
  run.due = std::min(run.due, run.pass.now() + rest);
  return told("DeletionWaits",
              "It has left the manifest, and is deleted after {} s unless another one declares it.",
              kDeletionGrace.count());
}

/// Of an item that no manifest has. `is_deleted`: the operator has deleted it, in other data.
Problem why_it_is_listed(Comparison& run, Line& line, bool is_deleted) {
  if (const auto own = co_await find_renamed(run, line); own && !own->empty()) {
    co_return told("LeftBehind", "It stays under the name {}.", kube::text_at(*own, {"name"}));
  }
  const auto there = co_await is_there(run, line);
  if (is_deleted) {
    CO_REFUSE_IF_ERROR(there, "check that it is still deleted");
  }
  if (!there || *there) {
    line.left_at.reset();
    co_return is_deleted
        ? Outcome{"ItemReturned",
                  "The operator had deleted it, and a restore has brought it back. Delete it in "
                  "OpenBao, or declare it again."}
        : Outcome{"LeftBehind",
                  "It has left the manifest, and stays in OpenBao. Delete it there, or declare it "
                  "with a deletionPolicy and remove it again."};
  }
  const auto mounts = co_await run.mounts_of(line);
  const Mount* mount = mounts ? (*mounts)->serving(line.name) : nullptr;
  if (mount == nullptr || mount->path == "identity") {
    co_return std::nullopt;
  }
  line.left_at = line.left_at.value_or(run.pass.wall_now());
  co_return co_await find_issued(run.pass, line, *mount, *line.left_at);
}

}  // namespace

std::vector<Line> lines_that_have_left(const Comparison& run, std::vector<Line> before) {
  const bool adds_mount = std::ranges::any_of(
      run.lines, [](const Line& line) { return line.kind == Kind::Mount && line.applied.empty(); });
  std::erase_if(before, [&](const Line& line) {
    const bool is_renamed = std::ranges::any_of(run.lines, [&line](const Line& one) {
      return one.kind == line.kind && one.ns == line.ns && one.applied == line.applied;
    });
    return why_refused(line, line.deletes) || run.owners.declares(line) ||
           (line.applied.empty() ? !line.deletes && !line.outcome.good() : is_renamed);
  });
  // That may be a changed path, so the former mount stays with all that it has.
  for (const Line& mount : before) {
    if (mount.kind == Kind::Mount && mount.deletes && !mount.left_at && adds_mount) {
      run.event(mount,
                {"MountDiffers",
                 "It stays, because the same edit adds another mount and may be a changed path. To "
                 "delete it, declare it again and remove it in an edit of its own."});
      for (Line& line : before) {
        line.deletes &= !is_within(line, mount);
      }
    }
  }
  std::ranges::reverse(before);  // what needs another item goes before it
  return before;
}

async::Task<void> remove_left(Comparison& run) {
  const std::size_t declared = run.lines.size();
  for (Line& line : run.left) {
    const bool is_wanted = co_await has_other_spelling(run, line);
    std::optional<Outcome> outcome;
    if (line.deletes && !is_wanted) {
      line.left_at = line.left_at.value_or(run.pass.wall_now());
      outcome = why_removal_waits(run, line, declared);
      if (!outcome) {
        run.pass.unconfirmed = &run.declared;
        outcome = co_await remove_item(run, line);
      }
    } else if (!is_wanted && !line.applied.empty()) {
      // If that fails, a later item at this path resets these fields, as if they had left it.
      [[maybe_unused]] const auto released = co_await release_item(run, line);
    }
    if (outcome) {
      line.outcome = std::move(*outcome);
      run.lines.insert(run.lines.begin() + static_cast<std::ptrdiff_t>(declared), line);
    }
  }
}

async::Task<void> find_left_behind(Comparison& run) {
  run.deleted = worth_remembering(run);
  const std::string name = run.declared.ref().key.name;
  const std::string key = kOfConfiguration + name;
  const auto stored = co_await read_record(run.pass, key);
  const Record record = stored ? *stored : Record();
  std::map<Place, Line> open;
  for (const auto& lines : {read_lines(record.items), run.left}) {
    for (const Line& line : lines) {
      open[line] = line;
    }
  }
  std::erase_if(open, [](const auto& one) { return one.second.deletes || one.second.retains; });
  Record now{.exists = true};
  std::set<Place> unchecked;
  for (const Line& line : run.deleted) {
    const Line* left = line_at(line, run.left);  // status may have missed its deletion
    if (stored && (!record.seen.contains(line.text()) || (left != nullptr && left->deletes))) {
      unchecked.insert(open.emplace(line, line).first->first);
    } else if (!run.owners.declares(line)) {
      now.seen.insert(line.text());
    }
  }
  for (const auto& [place, known] : open) {
    const bool is_wanted = co_await has_other_spelling(run, place);
    if (is_wanted || run.owners.declares(place) || line_at(place, run.lines) != nullptr) {
      continue;
    }
    Line line = bare(known);
    line.left_at = known.left_at;
    const auto outcome = co_await why_it_is_listed(run, line, unchecked.contains(place));
    if (unchecked.contains(place) && (!outcome || outcome->good())) {
      now.seen.insert(line.text());
    }
    if (outcome) {
      line.outcome = *outcome;
      run.lines.push_back(std::move(line));
    }
  }
  for (const Line& line : run.lines) {
    if (!line.retains && (!line.applied.empty() || !run.owners.declares(line))) {
      now.items.push_back(to_json({bare(line)}).front());
    }
  }
  // A manifest of an earlier release gets its list with its next write.
  const bool lists = !record.items.empty() || run.pass.writes != run.writes_before;
  const bool differs = stored && (now.seen != record.seen || (lists && now.items != record.items));
  // After a failure, the next comparison looks for those items again.
  if (differs) {
    [[maybe_unused]] const auto written = co_await write_record(run.pass, key, std::move(now));
  }
  if (differs || (!record.items.empty() && !run.declared.observed())) {
    auto all = co_await read_record(run.pass, kOfAll);
    if (all && all->seen.insert(name).second) {
      all->exists = true;
      [[maybe_unused]] const auto written = co_await write_record(run.pass, kOfAll, *all);
    }
  }
}

Effect report_gone_configurations(Pass& pass, Owners owners) {
  auto all = co_await read_record(pass, kOfAll);
  CO_RETURN_IF_ERROR(all);
  for (const std::string& name : std::set(all->seen)) {
    const ObjectKey key{pass.cluster->key.namespace_, name};
    if (pass.services.declarations.find(kube::kOpenBaoConfigurations, key) != nullptr) {
      continue;
    }
    const auto record = co_await read_record(pass, kOfConfiguration + name);
    CO_RETURN_IF_ERROR(record);
    std::vector<Line> left = read_lines(record->items);
    std::erase_if(left, [&owners](const Line& line) { return owners.declares(line); });
    all->seen.erase(name);
    const auto written = co_await write_record(pass, kOfAll, *all);
    CO_RETURN_IF_ERROR(written);
    if (!left.empty()) {
      pass.event(told("LeftBehind",
                      "OpenBaoConfiguration {} is deleted, and OpenBao still has {} of its items, "
                      "such as {}. Apply an empty one of that name to list them.",
                      name,
                      left.size(),
                      left.back().text()));
    }
  }
  co_return Done{};
}

}  // namespace baokeeper::management
