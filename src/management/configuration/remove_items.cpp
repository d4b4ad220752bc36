// Deletes an item that has left its manifest. What holds data goes only after a snapshot.
#include "../revocation/revocation.hpp"
#include "withdrawal/withdrawal.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

enum class Contents { Gone, Replaceable, Data, Protected };

async::Task<Result<Contents>> contents_of(Pass& pass, Line line, Mount mount, Record record) {
  const bool is_mount = line.kind == Kind::Mount;
  const PathTraits traits = is_mount ? PathTraits() : traits_of(mount, line.name);
  // Of all mounts, only an empty KV mount is known to hold nothing.
  const bool is_kv = is_mount && mount.kv_version() != 0;
  const std::string secrets = line.name + (mount.kv_version() == 2 ? "/metadata/" : "/");
  if (is_kv || !traits.data_listed_at.empty()) {
    const auto keys = co_await pass.list(line.root() + (is_kv ? secrets : traits.data_listed_at));
    if (keys && keys->empty()) {
      co_return Contents::Replaceable;
    }
    if (!keys && !is_kv) {  // a mount with too many secrets to list has data
      co_return keys.error();
    }
  }
  if (traits.makes != Makes::Other) {
    if (!record.exists) {
      co_return Contents::Gone;  // what it made went in an earlier attempt, with its record
    }
    const bool has_key = is_authority(traits) && !(record.made.empty() && record.earlier.empty());
    co_return has_key ? Contents::Data : Contents::Replaceable;
  }
  if (!traits.holds_data) {
    co_return is_mount ? Contents::Data : Contents::Replaceable;
  }
  const auto shown = co_await pass.read(line.endpoint());
  if (!shown && is_unsupported(shown.error())) {
    co_return Contents::Data;  // a plugin need not show what it has
  }
  if (!shown) {
    co_return means_no_value(shown.error(), traits) ? Result<Contents>(Contents::Gone)
                                                    : shown.error();
  }
  if (traits.kv_version == 0) {
    co_return kube::at(*shown, {"deletion_allowed"}) == false ? Contents::Protected
                                                              : Contents::Data;
  }
  const kube::Object& secret = traits.kv_version == 2 ? kube::object_at(*shown, {"data"}) : *shown;
  co_return is_as_sent(line, secret, record) ? Contents::Replaceable : Contents::Data;
}

async::Task<SnapshotStep> await_snapshot(Comparison& run, Line& line) {
  Pass& pass = run.pass;
  const api::WallTime now = std::chrono::floor<std::chrono::seconds>(pass.wall_now());
  SnapshotStep step = decide_snapshot(*pass.cluster, line, now);
  if (step.action == SnapshotStep::Action::Request) {
    line.snapshot_requested = now;
  } else if (step.action == SnapshotStep::Action::Trigger && !pass.stopped) {
    kube::Object patch{{"metadata", kube::Object{{"uid", pass.cluster->uid}}}};
    kube::make_at(patch, {"metadata", "annotations"})[api::kTriggerBackupAnnotation] =
        format_rfc3339(line.snapshot_requested.value_or(now));
    const auto triggered =
        co_await pass.services.api.merge_patch({kube::kOpenBaoClusters, pass.cluster->key},
                                               std::move(patch),
                                               {.field_manager = kFieldManager});
    if (!triggered && !is_transient(triggered.error().kind)) {
      step.outcome = {
          "SnapshotImpossible",
          "The operator could not ask the cluster for a backup: " + triggered.error().message};
    }
  }
  run.awaits_snapshot |= step.action != SnapshotStep::Action::Delete;
  co_return step;
}

/// An item that is declared again is then a new one, unless OpenBao can undelete it.
Effect forget_item(Pass& pass, Line line, std::optional<Mount> mount, Record record) {
  const bool is_write = mount && line.kind == Kind::Write;
  const PathTraits traits = is_write ? traits_of(*mount, line.name) : PathTraits();
  record.owner = kReleased;
  record.ended = is_authority(traits) || !record.exists ? record.ended : record.made;
  return write_record(pass, line.key(), traits.kv_version == 2 ? record : record.passwords_only());
}

enum class Afterwards { Gone, Reset, Unchanged, Unknown };

/// Deletes `path` and reads it again. Settings are still shown then, with their defaults.
async::Task<Result<Afterwards>> delete_and_read(Pass& pass,
                                                std::string path,
                                                bool is_setting,
                                                bool is_pki = false) {
  const auto before = co_await pass.read(path);
  const auto removed = co_await pass.remove(path);
  if (!removed && !removed.is(ErrorKind::NotFound)) {
    co_return removed.error();
  }
  const auto after = co_await pass.read(path);
  if (!after && is_unsupported(after.error())) {
    co_return Afterwards::Unknown;
  }
  if (after ? after->empty() : means_no_value(after.error(), {})) {
    co_return Afterwards::Gone;
  }
  if (!after) {  // a PKI mount answers 500 for what it does not have
    co_return after.is(ErrorKind::ServerError) && !pass.stopped && is_pki
        ? Result<Afterwards>(Afterwards::Unknown)
        : after.error();
  }
  co_return is_setting || (before && !kube::same(*before, *after)) ? Afterwards::Reset
                                                                   : Afterwards::Unchanged;
}

/// OpenBao takes no DELETE for the policies of a user.
async::Task<Result<Afterwards>> reset_policies(Pass& pass, Line line, std::string user) {
  const auto shown = co_await pass.find(line.root() + user);
  CO_RETURN_IF_ERROR(shown);
  if (shown->empty()) {
    co_return Afterwards::Gone;
  }
  kube::Object none{{"token_policies", kube::json::array()}};
  const auto written = co_await pass.write(line.endpoint(), std::move(none));
  co_return written ? Result<Afterwards>(Afterwards::Reset) : written.error();
}

async::Task<Result<Afterwards>> delete_write(Comparison& run,
                                             Line line,
                                             Mount mount,
                                             Record record) {
  Pass& pass = run.pass;
  if (is_at(mount, line.name, "userpass", "users/+/policies")) {
    co_return co_await reset_policies(pass, line, whole_of(mount, line.name));
  }
  const auto renamed = co_await find_renamed(run, line);
  CO_RETURN_IF_ERROR(renamed);
  if (!renamed->empty()) {
    const std::string folder = line.name.substr(0, line.name.find("/name/"));
    co_return co_await delete_and_read(
        pass, fmt::format("{}{}/id/{}", line.root(), folder, line.uuid), false);
  }
  const PathTraits traits = traits_of(mount, line.name);
  if (traits.makes != Makes::Other && (!record.made.empty() || !record.earlier.empty())) {
    auto ending = is_authority(traits) ? delete_authorities(pass, line, mount.path, record)
                                       : end_credential(pass, line, traits.makes, record.made);
    const auto ended = co_await std::move(ending);
    co_return ended ? Result<Afterwards>(Afterwards::Gone) : ended.error();
  }
  if (const auto listed = listed_item(line.name); listed && !line.uuid.empty()) {
    co_return co_await delete_and_read(
        pass, fmt::format("{}{}/{}", line.root(), listed->folder, line.uuid), false);
  }
  const bool is_setting = is_at(mount, line.name, "*", "config config/*") ||
                          is_at(mount, line.name, "approle", "role/+/+");
  const auto deleted = co_await delete_and_read(
      pass, line.endpoint(), is_setting && !traits.holds_data, mount.type() == "pki");
  if (!deleted || *deleted != Afterwards::Unchanged || !ignores_case(mount, line.name)) {
    co_return deleted;
  }
  // The LDAP login stores a name in lower case, and deletes it only so.
  co_return co_await delete_and_read(
      pass, line.root() + mount.path + folded(line.name.substr(mount.path.size())), false);
}

async::Task<Result<Afterwards>> delete_mount(Comparison& run, Line line) {
  run.mounts.clear();
  const auto removed = co_await run.pass.remove(line.endpoint());
  CO_RETURN_IF_ERROR(removed);
  const auto mounts = co_await run.mounts_of(line);
  CO_RETURN_IF_ERROR(mounts);
  co_return (*mounts)->with_uuid(line.uuid) == nullptr ? Afterwards::Gone : Afterwards::Unchanged;
}

Effect delete_into(
    Comparison& run, Line line, Mount mount, Record record, Result<Afterwards>& deleted) {
  deleted = co_await delete_write(run, std::move(line), std::move(mount), std::move(record));
  co_return done_or_error(deleted);
}

async::Task<Result<Afterwards>> delete_with_duty(Comparison& run,
                                                 Line line,
                                                 Mount mount,
                                                 Record record) {
  const auto duty = co_await duty_of_deletion(run, line, mount, record);
  CO_RETURN_IF_ERROR(duty);
  Result<Afterwards> deleted = Afterwards::Unknown;
  const auto done =
      co_await with_duty(run.pass, *duty, delete_into(run, line, mount, record, deleted));
  co_return done ? deleted : done.error();
}

/// `evidence` ends the Event's message.
Problem delete_item(
    Comparison& run, Line& line, std::optional<Mount> mount, Record record, std::string evidence) {
  auto deleting = line.kind == Kind::Mount ? delete_mount(run, line)
                  : mount                  ? delete_with_duty(run, line, *mount, record)
                                           : delete_and_read(run.pass, line.endpoint(), false);
  Result<Afterwards> deleted = co_await std::move(deleting);
  if (!deleted && is_unsupported(deleted.error())) {
    line.keep();  // it stays as long as its mount
    co_return std::nullopt;
  }
  if (deleted && *deleted == Afterwards::Unchanged) {
    deleted = make_error(ErrorKind::Invalid, "OpenBao accepted the request, and still has it");
  }
  if (deleted) {
    const auto forgotten = co_await forget_item(run.pass, line, mount, record);
    deleted = forgotten ? deleted : forgotten.error();
  }
  if (!deleted) {
    co_return refused_by_openbao("delete it", deleted.error())
        .and_also({{}, "To keep it, declare it again with deletionPolicy Retain."});
  }
  if (*deleted == Afterwards::Gone) {
    run.deleted.push_back(line);
  }
  if (const Claim* user = run.owners.user_of_policy(line)) {
    evidence +=
        fmt::format(" OpenBaoConfiguration {} still names it in {}, where it grants nothing now.",
                    user->configuration,
                    user->place.name);
  }
  run.event(line,
            told("ItemDeleted",
                 "It has left the manifest, and {}.{}",
                 *deleted == Afterwards::Gone    ? "is deleted"
                 : *deleted == Afterwards::Reset ? "OpenBao has its defaults again"
                                                 : "OpenBao has accepted its deletion",
                 evidence));
  co_return std::nullopt;
}

/// The deletion of such a part would reset a field that the manifest still declares.
bool has_moved_to_its_whole(const Owners& owners, const Mount& mount, const Line& line) {
  const auto had_it = [&line](const auto& field) {
    return std::ranges::count(
               line.fields, without_token_prefix(field.key()), without_token_prefix) > 0;
  };
  return !whole_of(mount, line.name).empty() &&
         std::ranges::any_of(owners.data_of_relatives(mount, line), had_it);
}

/// OpenBao needs such an item, a database's connection for one, to end the leases of its mount.
Problem why_leases_need_it(Comparison& run, Line line, Mount mount) {
  if (line.kind != Kind::Write || mount.path == "identity") {
    co_return std::nullopt;
  }
  const auto waits = [](std::string_view after, std::string_view what) {
    return told(
        "DeletionWaits", "It has left the manifest, and is deleted after {}{}.", after, what);
  };
  for (const auto& [id, open] : run.pass.memory.revocation.duties) {
    if (open->duty.ns == line.ns && open->duty.mount == mount.path && !open->is_carried_out()) {
      co_return waits("the leases of ", open->duty.role);
    }
  }
  for (const Line& other : run.left) {
    if (!is_within(other, {Kind::Mount, line.ns, mount.path})) {
      continue;
    }
    if (other.kind == Kind::Mount && other.deletes) {
      co_return waits("", other.text());
    }
    const auto duty = other.kind == Kind::Write ? duty_for(other, mount, {}) : std::nullopt;
    for (const std::string& folder :
         duty && !duty->is_of_logins() ? lease_folders(*duty, {}) : std::vector<std::string>()) {
      bool has_leases = false;
      const auto listed =
          co_await run.pass.each_key(line.root() + "sys/leases/lookup/" + folder,
                                     [&has_leases](std::string_view) { has_leases = true; });
      CO_REFUSE_IF_ERROR(listed, "list the leases of " + other.name);
      if (has_leases) {
        co_return waits("the leases of ", other.name);
      }
    }
  }
  co_return std::nullopt;
}

std::optional<Outcome> why_write_stays(const Line& line,
                                       const Mounts& mounts,
                                       const Record& record) {
  const Mount* serving = mounts.serving(line.name);
  const Mount* own = mounts.with_uuid(record.uuid);
  if (own != nullptr ? own == serving : serving != nullptr || !record.uuid.empty()) {
    return std::nullopt;
  }
  return told("MountDiffers",
              "It has left the manifest. Nothing is deleted, because its mount {}. Delete {} "
              "there, unless you have declared it there.",
              own != nullptr ? "has moved to " + own->path : "is gone or has moved",
              record.made.empty() ? "it" : record.made);
}

/// Where a role or user is, after somebody has moved its mount. Nothing for any other item.
std::optional<Line> moved_with_its_mount(Line line, const Mounts& mounts, const Record& record) {
  const Mount* own = mounts.with_uuid(record.uuid);
  if (!line.grants || own == nullptr || own == mounts.serving(line.name)) {
    return std::nullopt;
  }
  const std::string former = line.name;
  for (auto at = former.find('/'); at != std::string::npos; at = former.find('/', at + 1)) {
    line.name = own->path + former.substr(at);
    if (grants_access(*own, line.name) && !is_credential(traits_of(*own, line.name))) {
      return line;
    }
  }
  return std::nullopt;
}

}  // namespace

Effect release_item(Comparison& run, Place place) {
  auto record = co_await read_record(run.pass, place.key());
  CO_RETURN_IF_ERROR(record);
  if (!record->exists || record->owner == kReleased) {
    co_return Done{};
  }
  record->owner = kReleased;
  co_return co_await write_record(run.pass, place.key(), *record);
}

Problem remove_item(Comparison& run, Line& line) {
  const auto record = co_await read_record(run.pass, line.key());
  CO_REFUSE_IF_ERROR(record, "read its record");
  const auto mounts = co_await run.mounts_of(line);
  if (!mounts && !mounts.is(ErrorKind::NotFound)) {
    co_return refused_by_openbao("read the mounts", mounts.error());
  }
  const bool is_mount = line.kind == Kind::Mount;
  const Mount* mount = nullptr;
  if (mounts && line.kind != Kind::Policy) {
    mount = is_mount ? (*mounts)->at(line.name) : (*mounts)->serving(line.name);
  }
  if (is_mount && (mount == nullptr || mount->uuid() != line.uuid)) {
    // It is gone, and what has its path now is somebody else's.
    if (!mounts || (*mounts)->with_uuid(line.uuid) == nullptr) {
      run.deleted.push_back(line);  // the status write after its deletion may have failed
    }
    [[maybe_unused]] const auto released = co_await release_item(run, line);
    co_return std::nullopt;
  }
  const auto serving = mount != nullptr ? std::optional(*mount) : std::nullopt;
  const auto stays =
      mounts && line.kind == Kind::Write ? why_write_stays(line, **mounts, *record) : std::nullopt;
  if (auto moved = stays ? moved_with_its_mount(line, **mounts, *record) : std::nullopt) {
    if (!run.owners.declares(*moved) && !run.owners.has_other_spelling(*moved)) {
      CO_RETURN_IF_PROBLEM(
          co_await delete_item(run, *moved, *(*mounts)->with_uuid(record->uuid), {}, {}));
    }
    run.deleted.push_back(line);
    co_return std::nullopt;
  }
  if (stays) {
    run.deleted.push_back(line);  // a restore would put it back at this path
    run.event(line, *stays);
    co_return std::nullopt;
  }
  if (!is_mount && serving && has_moved_to_its_whole(run.owners, *serving, line)) {
    co_return std::nullopt;
  }
  Result<Contents> contents = Contents::Replaceable;
  if (serving) {
    contents = co_await contents_of(run.pass, line, *serving, *record);
  }
  CO_REFUSE_IF_ERROR(contents, "read it");
  if (serving && !is_mount) {
    const auto stripped =
        co_await strip_entity(run, line, *serving, *contents != Contents::Replaceable);
    CO_REFUSE_IF_ERROR(stripped, "take its rights away");
    if (*stripped) {
      line.keep();
      co_return std::nullopt;
    }
  }
  if (*contents == Contents::Gone) {  // transit would refuse to delete it again
    run.deleted.push_back(line);
    const auto forgotten = co_await forget_item(run.pass, line, serving, *record);
    CO_REFUSE_IF_ERROR(forgotten, "delete its record");
    co_return std::nullopt;
  }
  if (*contents == Contents::Protected) {  // every attempt would cost a backup
    co_return told("RefusedByOpenBao",
                   "It has left the manifest, and OpenBao deletes it only with deletion_allowed at "
                   "{}/config. To keep it, declare it again without deletionPolicy.",
                   line.name);
  }
  std::string evidence = is_mount ? " It was empty." : "";
  if (serving && *contents == Contents::Data) {
    CO_RETURN_IF_PROBLEM(co_await why_leases_need_it(run, line, *serving));
    const SnapshotStep step = co_await await_snapshot(run, line);
    if (step.action != SnapshotStep::Action::Delete) {
      co_return step.outcome;
    }
    evidence = fmt::format(" Snapshot {} has its data.", step.key);
  }
  co_return co_await delete_item(run, line, serving, *record, std::move(evidence));
}

}  // namespace baokeeper::management
