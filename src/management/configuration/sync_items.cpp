// Policies and mounts: read, decide, write. Also the deletion of items of every kind.
#include "configurations.hpp"
#include "decide_mount.hpp"
#include "decide_removal.hpp"
#include "decide_write.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::management {
namespace {

constexpr int kMethodNotAllowed = 405;

std::string tune_path(const Place& mount) {
  return fmt::format("{}sys/mounts/{}/tune", mount.root(), mount.name);
}

async::Task<Result<MountStep>> look_at_mount(Comparison& run, Item item, Line& line) {
  const auto mounts = co_await run.mounts_of(item);
  CO_RETURN_IF_ERROR(mounts);
  MountStep step = decide_mount(item, line, **mounts, run.corrects);
  if (const Mount* mount = (*mounts)->at(item.name);
      mount != nullptr && step.outcome.reason != "MountDiffers") {
    line.uuid = mount->uuid();
  }
  co_return step;
}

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

async::Task<std::optional<Outcome>> remove_mount(Comparison& run, Line& line) {
  Pass& pass = run.pass;
  const auto mounts = co_await run.mounts_of(line);
  if (!mounts && !mounts.is(ErrorKind::NotFound)) {
    co_return refused_by_openbao("read the mounts", mounts.error());
  }
  const Mount* mount = mounts ? (*mounts)->at(line.name) : nullptr;
  if (mount == nullptr || mount->uuid() != line.uuid) {
    co_return std::nullopt;  // it is gone, and what has its path now is somebody else's
  }
  std::string evidence = "It was empty.";
  const bool empty = co_await is_empty_mount(pass, line, mount->kv_version());
  if (!empty) {
    const api::WallTime now =
        std::chrono::floor<std::chrono::seconds>(pass.services.clock.wall_now());
    const SnapshotStep step = decide_snapshot(*pass.cluster, line.snapshot_requested, now);
    if (step.action == SnapshotStep::Action::Request) {
      line.snapshot_requested = now;
    } else if (step.action == SnapshotStep::Action::Trigger && !pass.stopped) {
      const auto triggered = co_await trigger_backup(pass, line.snapshot_requested.value_or(now));
      if (!triggered && !is_transient(triggered.error().kind)) {
        co_return Outcome{
            "SnapshotImpossible",
            "The operator could not ask the cluster for a backup: " + triggered.error().message};
      }
    }
    if (step.action != SnapshotStep::Action::Delete) {
      run.awaits_snapshot = true;
      co_return step.outcome;
    }
    evidence = fmt::format("Snapshot {} has its data.", step.key);
  }
  run.mounts.clear();
  const auto removed = co_await pass.remove(line.endpoint());
  if (!removed) {
    co_return refused_by_openbao("delete the mount", removed.error());
  }
  run.event(false, "ItemDeleted", line, "It has left the manifest, and is deleted. " + evidence);
  co_return std::nullopt;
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

}  // namespace

async::Task<Result<const Mounts*>> Comparison::mounts_of(Place place) {
  if (!mounts.contains(place.ns)) {
    auto read = co_await pass.mounts(place.root());
    if (read.is(ErrorKind::NotFound)) {
      co_return make_error(ErrorKind::NotFound,
                           fmt::format("OpenBao has no namespace {}. Correct spec.namespace, or "
                                       "declare a write to sys/namespaces/NAME",
                                       place.ns));
    }
    CO_RETURN_IF_ERROR(read);
    mounts[place.ns] = std::move(read).value();
  }
  co_return &mounts[place.ns];
}

void Comparison::event(bool warning,
                       Reason reason,
                       const Place& place,
                       std::string_view what) const {
  emit_event(pass.services,
             declared,
             warning,
             {std::move(reason), fmt::format("{}: {}", place.text(), what)});
}

async::Task<Outcome> sync_policy(Comparison& run, Item item, Line& line) {
  const auto mounts = co_await run.mounts_of(item);  // it proves that the namespace is one
  if (!mounts) {
    co_return refused_by_openbao("read the policy", mounts.error());
  }
  const auto shown = co_await run.pass.read(item.endpoint());
  if (!shown && !shown.is(ErrorKind::NotFound)) {
    co_return refused_by_openbao("read the policy", shown.error());
  }
  const std::string_view rules = text_at(item.written, schema::kDeclaredPolicy.rules);
  if (!shown || trimmed_view(kube::text_at(*shown, {"policy"})) != trimmed_view(rules)) {
    if (!may_overwrite(item, line, run.corrects, shown.ok())) {
      co_return drifted(shown ? "has other rules" : "no longer has this policy");
    }
    kube::Object body{{"policy", rules}};
    if (shown && kube::flag_at(*shown, {"cas_required"})) {
      body["cas_required"] = true;
      body["cas"] = kube::number_at(*shown, {"version"});
    }
    const auto written = co_await run.pass.write(item.endpoint(), std::move(body));
    if (!written) {
      co_return refused_by_openbao("write the policy", written.error());
    }
    if (line.applied == item.digest) {
      run.event(true,
                "DriftCorrected",
                item,
                "OpenBao differed from the manifest, and has it as declared again.");
    }
  }
  line.applied = item.digest;
  co_return in_sync();
}

async::Task<Outcome> sync_mount(Comparison& run, Item item, Line& line) {
  if (const kube::Object& config = object_at(item.written, schema::kDeclaredMount.config);
      !config.empty()) {
    const auto document = co_await run.pass.schema("sys/mounts/any/tune");
    if (!document) {
      co_return refused_by_openbao("read the schema", document.error());
    }
    if (auto unknown = Endpoint(*document).why_unknown(config, "config")) {
      co_return std::move(*unknown);
    }
  }
  const bool had_mount = !line.uuid.empty();
  const auto step = co_await look_at_mount(run, item, line);
  if (!step) {
    co_return refused_by_openbao("read the mounts", step.error());
  }
  Outcome outcome = step->outcome;
  if (step->action != MountStep::Action::Report) {
    const bool enables = step->action == MountStep::Action::Enable;
    run.mounts.clear();
    const auto written =
        co_await run.pass.write(enables ? item.endpoint() : tune_path(item), step->body);
    if (!written) {
      co_return refused_by_openbao(enables ? "enable the mount" : "tune the mount",
                                   written.error());
    }
    run.pass.memory.access.retry.at = {};  // an access may wait for this mount
    if (enables && had_mount) {
      run.event(true,
                "MountRecreated",
                item,
                "It was gone, and is there again without its data. A snapshot may have that.");
    } else if (line.applied == item.digest) {
      run.event(true,
                "DriftCorrected",
                item,
                fmt::format("OpenBao had another {}, and has it as declared again.",
                            fmt::join(step->differing, ", ")));
    }
    line.applied = item.digest;
    const auto mounts = co_await run.mounts_of(item);
    if (!mounts) {
      co_return refused_by_openbao("read the mounts", mounts.error());
    }
    const MountStep after = decide_mount(item, line, **mounts, true);
    outcome = after.action == MountStep::Action::Report ? after.outcome
                                                        : value_not_taken(after.differing);
    if (const Mount* mount = (*mounts)->at(item.name)) {
      line.uuid = mount->uuid();
    }
  }
  if (outcome.good()) {
    line.applied = item.digest;
    line.fields.clear();
    for (const auto& setting : mount_settings(item)) {
      line.fields.emplace(setting.key());
    }
  }
  co_return outcome;
}

async::Task<std::optional<Outcome>> remove_item(Comparison& run, Line& line) {
  if (line.kind == Kind::Mount) {
    co_return co_await remove_mount(run, line);
  }
  auto removed = co_await run.pass.remove(line.endpoint());
  if (!removed && removed.error().http_status == kMethodNotAllowed) {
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
  run.event(false, "ItemDeleted", line, "It has left the manifest, and is deleted.");
  co_return std::nullopt;
}

}  // namespace baokeeper::management
