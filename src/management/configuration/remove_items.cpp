// Whether and when an item that has left its manifest is deleted. What holds data goes only after a
// snapshot.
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
