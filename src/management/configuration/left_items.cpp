// The items that have left a manifest. Each is deleted if it grants access or has asked for that,
// or else listed for as long as OpenBao has it. The configuration's record also names what the
// operator has deleted: a deleted item that it lacks was deleted after the data that OpenBao has
// now. One with data is only reported then, because the restore may have been for this very item.
#include "../revocation/revocation.hpp"
#include "withdrawal/withdrawal.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

constexpr std::size_t kMostRemembered = 256;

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

Problem why_removal_waits(Comparison& run, Line line, std::span<const Item> items) {
  // A mistake in the same edit may be why the item is no longer there.
  for (std::size_t index = 0; index < items.size(); ++index) {
    const Line& other = run.lines[index];
    if (other.outcome.good() || other.outcome.reason == "UndeclaredChange") {
      continue;
    }
    const auto replaces = co_await may_replace(run, items[index], other.applied.empty(), line);
    CO_REFUSE_IF_ERROR(replaces, "find out what takes its place");
    if (*replaces) {
      co_return told("DeletionWaits",
                     "It has left the manifest, and is deleted once {} is in sync.",
                     items[index].text());
    }
  }
  const auto has_failed = [](const Line& one) { return !one.outcome.good(); };
  if (line.kind == Kind::Policy &&
      std::ranges::any_of(std::span(run.lines).first(items.size()), has_failed)) {
    CO_RETURN_IF_PROBLEM(co_await why_policy_waits(run, line, items.size()));
  }
  if (const Claim* inside = line.kind == Kind::Mount ? run.owners.write_below(line) : nullptr) {
    co_return told(
        "DeletionWaits",
        "It has left the manifest, and OpenBaoConfiguration {} still declares {}. Remove "
        "that, or declare the mount again.",
        inside->configuration,
        inside->place.text());
  }
  const auto rest = line.left_at.value_or(api::WallTime()) + kDeletionGrace - run.pass.wall_now();
  if (rest <= rest.zero() || kube::is_deleting(run.declared.object)) {
    co_return std::nullopt;
  }
  run.due = std::min(run.due, run.pass.now() + rest);
  co_return told(
      "DeletionWaits",
      "It has left the manifest, and is deleted after {} s unless another one declares it.",
      kDeletionGrace.count());
}

/// Of an item that no manifest has. `is_deleted`: the operator has deleted it, in other data.
Problem why_it_is_listed(Comparison& run, Line& line, Line known, bool is_deleted) {
  const auto own = co_await find_renamed(run, line);
  CO_REFUSE_IF_ERROR(own, "check whether OpenBao still has it");
  if (!own->empty()) {
    co_return told("LeftBehind", "It stays under the name {}.", kube::text_at(*own, {"name"}));
  }
  const auto there = co_await is_there(run, line);
  CO_REFUSE_IF_ERROR(there, "check whether OpenBao still has it");
  if (*there) {
    line.left_at.reset();
    co_return is_deleted
        ? Outcome{"ItemReturned",
                  "The operator had deleted it, and a restore has brought it back. Delete it in "
                  "OpenBao, or declare it again."}
        : Outcome{"LeftBehind",
                  "It has left the manifest, and stays in OpenBao. Delete it there, or declare it "
                  "with a deletionPolicy and remove it again."};
  }
  if (known.outcome.reason != "LeftBehind" || line.kind != Kind::Write) {
    co_return std::nullopt;
  }
  if (line.left_at) {
    co_return why_former_tokens_are_listed(
        *line.left_at, run.pass.wall_now(), "declare it and remove it again");
  }
  // A person has deleted it, as its message asks.
  const auto mounts = co_await run.mounts_of(line);
  const Mount* mount =
      mounts ? (*mounts)->serving(line.name) : nullptr;  // is_there() has read them
  if (auto duty = mount != nullptr ? duty_for(line, *mount, {}) : std::nullopt;
      duty && duty->role == line.name) {
    duty->configuration = run.name;
    duty->deleted = true;
    const auto taken = co_await take_on(run.pass, *duty);
    CO_REFUSE_IF_ERROR(taken, "store which tokens it has to revoke");
  }
  co_return std::nullopt;
}

/// `unapproved` is read when the first item is due.
Problem remove_if_due(Comparison& run,
                      Line& line,
                      std::span<const Item> items,
                      std::optional<std::map<Place, Outcome>>& unapproved) {
  line.left_at = line.left_at.value_or(run.pass.wall_now());
  CO_RETURN_IF_PROBLEM(co_await why_removal_waits(run, line, items));
  if (!unapproved) {
    auto found = co_await find_unapproved(run);
    CO_REFUSE_IF_ERROR(found, "find out whether its deletion needs an approval");
    unapproved = std::move(found).value();
  }
  if (unapproved->contains(line)) {
    co_return unapproved->at(line);
  }
  run.pass.unconfirmed = &run.declared;
  co_return co_await remove_item(run, line);
}

}  // namespace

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

std::vector<Line> lines_that_have_left(const Comparison& run, std::vector<Line> before) {
  const bool adds_mount = std::ranges::any_of(
      run.lines, [](const Line& line) { return line.kind == Kind::Mount && line.applied.empty(); });
  std::erase_if(before, [&](const Line& line) {
    const bool is_renamed = std::ranges::any_of(run.lines, [&line](const Line& one) {
      return one.kind == line.kind && one.ns == line.ns && one.applied == line.applied;
    });
    // An error in the look at one that is only listed must not end that.
    const bool was_listed = (line.outcome.good() && !line.outcome.is_about_duty()) || line.left_at;
    return why_refused(line, line.deletes) || run.owners.declares(line) ||
           (line.applied.empty() ? !line.deletes && !line.retains && !was_listed : is_renamed);
  });
  // That may be a changed path, so the former mount stays with all that it has.
  for (const Line& mount : before) {
    if (mount.kind == Kind::Mount && mount.deletes && !mount.left_at && adds_mount) {
      run.event(mount,
                {"MountDiffers",
                 "It stays, because the same edit adds another mount and may be a changed path. To "
                 "delete it, declare it again and remove it in an edit of its own."});
      for (Line& line : before) {
        line.deletes &= line.grants || !is_within(line, mount);
      }
    }
  }
  std::ranges::reverse(before);  // what needs another item goes before it
  return before;
}

async::Task<void> remove_left(Comparison& run, std::vector<Item> items) {
  const std::size_t declared = run.lines.size();
  std::optional<std::map<Place, Outcome>> unapproved;
  for (Line& line : run.left) {
    const bool may_have_changed = co_await let_edits_pass(run);
    if (line.deletes && (may_have_changed || &line == &run.left.front())) {
      run.owners = owners_of(run.pass);
    }
    const auto is_respelt = co_await has_other_spelling(run, line);
    std::optional<Outcome> outcome;
    if (!is_respelt) {
      outcome = refused_by_openbao("compare its spelling", is_respelt.error());
    } else if (*is_respelt || run.owners.declares(line)) {
      continue;
    } else if (line.deletes) {
      outcome = co_await remove_if_due(run, line, items, unapproved);
    } else if (!line.applied.empty()) {
      // If that fails, a later item at this path resets these fields, as if they had left it.
      [[maybe_unused]] const auto released = co_await release_item(run, line);
    }
    if (line.retains && line.kind != Kind::Mount) {
      run.deleted.push_back(line);  // an older snapshot may not know that it says Retain
    }
    if (outcome) {
      line.outcome = std::move(*outcome);
      run.lines.insert(run.lines.begin() + static_cast<std::ptrdiff_t>(declared), line);
    }
  }
}

Effect find_left_behind(Comparison& run) {
  run.deleted = worth_remembering(run);
  const Record& record = run.listed;
  std::map<Place, Line> open;
  std::map<Place, Line> items;
  for (const Line& line : read_lines(record.items)) {
    open[line] = line;
    if (line.grants && run.owners.is_declared_by(line, run.name)) {
      items[line] = line;  // also while it cannot be sent
    }
  }
  for (const Line& line : run.left) {
    open[line] = line;
  }
  std::erase_if(open, [](const auto& one) { return one.second.deletes || one.second.retains; });
  Record now{.exists = true, .uuid = std::string(kube::uid_of(run.declared.object))};
  std::set<Place> unchecked;
  for (const Line& line : run.deleted) {
    const Line* left = line_at(line, run.left);  // status may have missed its deletion
    if (line.retains) {
      open.erase(line);
      now.kept.insert(line.text());
    } else if (!record.seen.contains(line.text()) || (left != nullptr && left->deletes)) {
      unchecked.insert(open.emplace(line, line).first->first);
    } else if (!run.owners.declares(line)) {
      now.seen.insert(line.text());
    }
  }
  for (const auto& [place, known] : open) {
    if (run.owners.declares(place) || line_at(place, run.lines) != nullptr) {
      continue;
    }
    const auto is_respelt = co_await has_other_spelling(run, place);
    CO_RETURN_IF_ERROR(is_respelt);
    if (*is_respelt) {
      continue;
    }
    Line line = bare(known);
    line.keep();
    line.left_at = known.left_at;
    const auto outcome = co_await why_it_is_listed(run, line, known, unchecked.contains(place));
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
      items[line] = bare(line);
    } else if (line.retains) {
      now.kept.insert(line.text());
    }
  }
  now.items = list_of(items);
  co_return co_await store_item_list(run, std::move(now));
}

}  // namespace baokeeper::management
