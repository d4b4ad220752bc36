// Deletes an item that has left its manifest. What holds data goes only after a snapshot.
#include "configurations.hpp"
#include "decide_removal.hpp"
#include "decide_write.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::management {
namespace {

/// Only an empty KV mount is known to hold nothing.
async::Task<bool> is_empty_mount(Pass& pass, Place place, int kv_version) {
  if (kv_version == 0) {
    co_return false;
  }
  const auto keys = co_await pass.list(
      fmt::format("{}{}/{}", place.root(), place.name, kv_version == 2 ? "metadata/" : ""));
  co_return keys && keys->empty();
}

async::Task<Result<kube::Object>> trigger_backup(Pass& pass, api::WallTime requested) {
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["uid"] = pass.cluster->uid;
  kube::make_at(patch, {"metadata", "annotations"})[api::kTriggerBackupAnnotation] =
      format_rfc3339(requested);
  co_return co_await pass.services.api.merge_patch({kube::kOpenBaoClusters, pass.cluster->key},
                                                   std::move(patch),
                                                   {.field_manager = kFieldManager});
}

enum class Contents { Gone, Replaceable, Data, Protected };

async::Task<Result<Contents>> contents_of(Pass& pass, Line line, Mount mount) {
  if (line.kind == Kind::Mount) {
    const bool empty = co_await is_empty_mount(pass, line, mount.kv_version());
    co_return empty ? Contents::Replaceable : Contents::Data;
  }
  const PathTraits traits = traits_of(mount, line.name);
  if (!traits.holds_data) {
    co_return Contents::Replaceable;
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
  const auto stored = co_await pass.read(record_path(line.endpoint()));
  if (!stored) {
    co_return stored.is(ErrorKind::NotFound) ? Result<Contents>(Contents::Data) : stored.error();
  }
  co_return is_as_sent(line, *shown, Record::from_json(*stored)) ? Contents::Replaceable
                                                                 : Contents::Data;
}

async::Task<SnapshotStep> await_snapshot(Comparison& run, Line& line) {
  Pass& pass = run.pass;
  const api::WallTime now =
      std::chrono::floor<std::chrono::seconds>(pass.services.clock.wall_now());
  SnapshotStep step = decide_snapshot(*pass.cluster, line, now);
  if (step.action == SnapshotStep::Action::Request) {
    line.snapshot_requested = now;
  } else if (step.action == SnapshotStep::Action::Trigger && !pass.stopped) {
    const auto triggered = co_await trigger_backup(pass, line.snapshot_requested.value_or(now));
    if (!triggered && !is_transient(triggered.error().kind)) {
      step.outcome = {
          "SnapshotImpossible",
          "The operator could not ask the cluster for a backup: " + triggered.error().message};
    }
  }
  run.awaits_snapshot |= step.action != SnapshotStep::Action::Delete;
  co_return step;
}

/// A write that is declared again is then a new one.
async::Task<Result<Done>> forget_write(Pass& pass, std::string endpoint) {
  const std::string path = record_path(endpoint);
  const auto stored = co_await pass.read(path);
  if (!stored) {
    co_return stored.is(ErrorKind::NotFound) ? Result<Done>(Done{}) : stored.error();
  }
  const Record kept = Record::from_json(*stored).passwords_only();
  if (kept.used.empty()) {
    co_return co_await pass.remove(path);
  }
  co_return co_await pass.write(path, kept.to_json());
}

/// `evidence` ends the Event's message.
async::Task<std::optional<Outcome>> delete_item(Comparison& run, Line line, std::string evidence) {
  if (line.kind == Kind::Mount) {
    run.mounts.clear();
  }
  auto removed = co_await run.pass.remove(line.endpoint());
  if (!removed && is_unsupported(removed.error())) {
    run.event(
        false,
        "ItemDeleted",
        line,
        "It has left the manifest. OpenBao cannot delete it, so it stays as long as its mount.");
    co_return std::nullopt;
  }
  if ((removed || removed.is(ErrorKind::NotFound)) && line.kind == Kind::Write) {
    removed = co_await forget_write(run.pass, line.endpoint());
  }
  if (!removed && !removed.is(ErrorKind::NotFound)) {
    Outcome refused = refused_by_openbao("delete it", removed.error());
    refused.message += " To keep it, declare it again without deletionPolicy.";
    co_return refused;
  }
  run.event(false, "ItemDeleted", line, "It has left the manifest, and is deleted." + evidence);
  co_return std::nullopt;
}

}  // namespace

async::Task<std::optional<Outcome>> remove_item(Comparison& run, Line& line) {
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
    co_return std::nullopt;  // it is gone, and what has its path now is somebody else's
  }
  Result<Contents> contents = Contents::Replaceable;
  if (mount != nullptr) {
    contents = co_await contents_of(run.pass, line, *mount);
  }
  if (!contents) {
    co_return refused_by_openbao("read it", contents.error());
  }
  if (*contents == Contents::Gone) {  // transit would refuse to delete it again
    const auto forgotten = co_await forget_write(run.pass, line.endpoint());
    co_return forgotten ? std::optional<Outcome>()
                        : refused_by_openbao("delete its record", forgotten.error());
  }
  if (*contents == Contents::Protected) {  // every attempt would cost a backup
    co_return Outcome{
        "RefusedByOpenBao",
        fmt::format("It has left the manifest, and OpenBao deletes it only with deletion_allowed "
                    "at {}/config. To keep it, declare it again without deletionPolicy.",
                    line.name)};
  }
  std::string evidence = is_mount ? " It was empty." : "";
  if (*contents == Contents::Data) {
    const SnapshotStep step = co_await await_snapshot(run, line);
    if (step.action != SnapshotStep::Action::Delete) {
      co_return step.outcome;
    }
    evidence = fmt::format(" Snapshot {} has its data.", step.key);
  }
  co_return co_await delete_item(run, line, std::move(evidence));
}

}  // namespace baokeeper::management
