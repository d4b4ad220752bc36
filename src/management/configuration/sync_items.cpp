// Policies and mounts: read, decide, write. Status remembers what the manifest has set. One that
// was sent also gets a record in OpenBao, which outlives status and comes back with a restore.
#include "configurations.hpp"
#include "decide_endpoint.hpp"
#include "decide_mount.hpp"
#include "decide_policy.hpp"
#include "writes.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::management {
namespace {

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

/// Compares a mount right after a request, whatever spec.drift says.
async::Task<Result<MountStep>> look_again(Comparison& run, Item item, Line& line) {
  run.mounts.clear();
  const auto mounts = co_await run.mounts_of(item);
  CO_RETURN_IF_ERROR(mounts);
  if (const Mount* mount = (*mounts)->at(item.name)) {
    line.uuid = mount->uuid();
  }
  co_return decide_mount(item, line, **mounts, true);
}

/// Some settings reach a new mount only through a tune.
async::Task<Outcome> complete_mount(Comparison& run, Item item, Line& line, bool is_new) {
  auto after = co_await look_again(run, item, line);
  if (is_new && after && after->action == MountStep::Action::Tune) {
    const auto tuned = co_await run.pass.write(tune_path(item), after->body);
    if (!tuned) {
      co_return refused_by_openbao("tune the mount", tuned.error());
    }
    after = co_await look_again(run, item, line);
  }
  if (!after) {
    co_return refused_by_openbao("read the mounts", after.error());
  }
  co_return after->action == MountStep::Action::Report ? after->outcome
                                                       : value_not_taken(after->differing);
}

async::Task<Outcome> sync_policy(Comparison& run, Item item, Line& line, bool may_create) {
  const auto mounts = co_await run.mounts_of(item);  // it proves that the namespace is one
  if (!mounts) {
    co_return refused_by_openbao("read the policy", mounts.error());
  }
  kube::json::value rules = at(item.written, schema::kDeclaredPolicy.rules);
  auto problem = co_await resolve_references(run, item, rules);
  problem = problem ? problem : why_settings_are_invalid(item);
  if (problem) {
    co_return *problem;
  }
  auto shown = co_await run.pass.read(item.endpoint());
  if (!shown && !shown.is(ErrorKind::NotFound)) {
    co_return refused_by_openbao("read the policy", shown.error());
  }
  PolicyStep step = decide_policy(item, line, rules, shown ? *shown : kube::Object());
  if (!shown && has_expired(item, run.pass.services.clock.wall_now())) {
    step.differing.clear();  // OpenBao has deleted it, as declared
  }
  if (!step.differing.empty()) {
    const auto edited = edited_since_reported(item, line);
    if (!may_overwrite(item, line, run.corrects, shown.ok() || !may_create) &&
        !edited.contains("rules")) {
      co_return drifted(shown ? fmt::format("has other {}", fmt::join(step.differing, ", "))
                              : "no longer has this policy");
    }
    if (line.applied == item.digest && line.outcome == value_not_taken(step.differing)) {
      co_return line.outcome;
    }
    const auto written = co_await run.pass.write(item.endpoint(), step.body);
    if (!written) {
      co_return refused_by_openbao("write the policy", written.error());
    }
    shown = co_await run.pass.read(item.endpoint());
    if (!shown) {
      co_return refused_by_openbao("read the policy", shown.error());
    }
    step = decide_policy(item, line, rules, *shown);
    if (line.applied == item.digest && step.differing.empty()) {
      run.drift_corrected(item);
    }
  }
  line.applied = item.digest;
  if (!step.differing.empty()) {
    co_return value_not_taken(step.differing);
  }
  line.fields.clear();
  for (const auto& setting : object_at(item.written, schema::kDeclaredPolicy.config)) {
    line.fields.emplace(setting.key());
  }
  co_return in_sync();
}

async::Task<Outcome> sync_mount(Comparison& run, Item item, Line& line, bool may_create) {
  if (kube::Object config = object_at(item.written, schema::kDeclaredMount.config);
      !config.empty()) {
    const auto document = co_await run.pass.schema("sys/mounts/any/tune");
    if (!document) {
      co_return refused_by_openbao("read the schema", document.error());
    }
    if (auto unknown = run.check_fields(Endpoint(*document), config, "config")) {
      co_return std::move(*unknown);
    }
    put_at(item.written, schema::kDeclaredMount.config) = std::move(config);
  }
  const bool had_mount = !line.uuid.empty();
  const auto step = co_await look_at_mount(run, item, line);
  if (!step) {
    co_return refused_by_openbao("read the mounts", step.error());
  }
  if (step->action == MountStep::Action::Enable && !may_create) {
    co_return drifted("no longer has this mount");
  }
  Outcome outcome = step->outcome;
  if (step->action != MountStep::Action::Report) {
    const bool enables = step->action == MountStep::Action::Enable;
    run.mounts.clear();
    const auto written =
        co_await run.pass.write(enables ? item.endpoint() : tune_path(item), step->body);
    if (!written) {
      Outcome refused =
          refused_by_openbao(enables ? "enable the mount" : "tune the mount", written.error());
      if (refused.message.find("plugin not found") != std::string::npos) {
        refused.message +=
            " A type that this OpenBao does not have built in needs the cluster's spec.plugins.";
      }
      co_return refused;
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
    line.applied = step->is_partial ? "" : item.digest;
    line.reported.clear();
    outcome = co_await complete_mount(run, item, line, enables);
    if (step->is_partial && outcome.reason == "ValueNotTaken") {
      outcome = drifted("has other settings besides those of the last edit");
    }
  }
  if (outcome.good()) {
    line.applied = item.digest;
    line.fields = mount_fields(item);
  }
  co_return outcome;
}

}  // namespace

async::Task<Result<const Mounts*>> Comparison::mounts_of(Place place) {
  if (!mounts.contains(place.ns)) {
    auto read = co_await pass.mounts(place.root());
    if (read.is(ErrorKind::NotFound)) {
      co_return make_error(
          ErrorKind::NotFound,
          fmt::format("OpenBao has no namespace {}. Correct spec.namespace, or "
                      "declare a write to sys/namespaces/NAME, and this follows by itself",
                      place.ns));
    }
    CO_RETURN_IF_ERROR(read);
    mounts[place.ns] = std::move(read).value();
  }
  co_return &mounts[place.ns];
}

std::optional<Outcome> Comparison::check_fields(const Endpoint& endpoint,
                                                kube::Object& given,
                                                std::string_view where) {
  if (text_at(declared.object, schema::kOpenBaoConfiguration.spec.unknownFields) != "Ignore") {
    return endpoint.why_unknown(given, where);
  }
  for (const std::string& field : endpoint.ignored_among(given)) {
    given.erase(field);
    ignored.insert(fmt::format("{}.{}", where, field));
  }
  return std::nullopt;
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

void Comparison::drift_corrected(const Place& place) const {
  event(true,
        "DriftCorrected",
        place,
        "OpenBao differed from the manifest, and has it as declared again.");
}

async::Task<Outcome> sync_policy_or_mount(Comparison& run, Item item, Line& line) {
  const bool is_edited = !line.applied.empty() && line.applied != item.digest;
  const std::string owner = run.declared.ref().key.name;
  const auto record = co_await read_record(run.pass, item.key());
  if (!record) {
    co_return refused_by_openbao("read its record", record.error());
  }
  const bool was_sent = record->exists && record->owner == owner;
  if (was_sent) {
    line.fields.insert(record->seen.begin(), record->seen.end());
    line.uuid = line.uuid.empty() ? record->uuid : line.uuid;
  }
  const std::size_t writes = run.pass.writes;
  const bool may_create = run.corrects || !was_sent || is_edited;
  auto syncing = item.kind == Kind::Policy ? sync_policy(run, item, line, may_create)
                                           : sync_mount(run, item, line, may_create);
  Outcome outcome = co_await std::move(syncing);
  const Record now{.exists = true, .uuid = line.uuid, .owner = owner, .seen = line.fields};
  // What only agrees gets no record, so that taking it over writes nothing.
  if (outcome.good() && now != *record && (was_sent || is_edited || run.pass.writes != writes)) {
    // Status has the same, so a failure here is none of the item.
    [[maybe_unused]] const auto stored =
        co_await run.pass.write(record_path(item.key()), now.to_json());
  }
  co_return outcome;
}

}  // namespace baokeeper::management
