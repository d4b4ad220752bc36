// Policies and mounts: read, decide, write. Status remembers what the manifest has set. One that
// was sent also gets a record in OpenBao, which outlives status and comes back with a restore.
#include "decide_drift.hpp"
#include "writes.hpp"

#include "baokeeper/api/schema/paths.hpp"

namespace baokeeper::management {
namespace {

/// The settings that the manifest does not name, around the operator's write.
struct Settings {
  std::optional<OtherFields> before;
  std::optional<OtherFields> after;
};

std::string tune_path(const Place& mount) {
  return fmt::format("{}sys/mounts/{}/tune", mount.root(), mount.name);
}

/// `settings` gets those of the mount, if that is the item's.
async::Task<Result<MountStep>> look_at_mount(
    Comparison& run, Item item, Line& line, bool corrects, std::optional<OtherFields>& settings) {
  const auto mounts = co_await run.mounts_of(item);
  CO_RETURN_IF_ERROR(mounts);
  MountStep step = decide_mount(item, line, **mounts, corrects);
  if (const Mount* mount = (*mounts)->at(item.name);
      mount != nullptr && step.outcome.reason != "MountDiffers") {
    line.uuid = mount->uuid();
    settings = other_settings(item, line, *mount);
  }
  co_return step;
}

/// An auth method that has settings lets nobody in without them.
Problem find_missing_config(Comparison& run, Item item) {
  const Place config{Kind::Write, item.ns, item.name + "/config"};
  if (!item.name.starts_with("auth/") || run.owners.declares(config) ||
      run.owners.write_below(item) == nullptr) {
    co_return std::nullopt;
  }
  const auto document = co_await run.pass.schema(config.endpoint());
  if (document ? !Endpoint(*document).readable : document.is(ErrorKind::NotFound)) {
    co_return std::nullopt;
  }
  CO_REFUSE_IF_ERROR(document, "read the schema");
  const auto shown = co_await run.pass.find(config.endpoint());
  CO_REFUSE_IF_ERROR(shown, "read " + config.name);
  const Outcome missing =
      told("Unverified", "Nobody can log in without {}. Declare it.", config.name);
  co_return shown->empty() ? std::optional(missing) : std::nullopt;
}

/// Compares a mount right after a request, whatever spec.drift says. Some settings reach a new one
/// only through a tune.
async::Task<Outcome> complete_mount(Comparison& run, Item item, Line& line, Settings& settings) {
  auto after = co_await look_at_mount(run, item, line, true, settings.after);
  if (!settings.before && after && after->action == MountStep::Action::Tune) {
    run.mounts.clear();
    const auto tuned = co_await run.pass.write(tune_path(item), after->body);
    CO_REFUSE_IF_ERROR(tuned, "tune the mount");
    after = co_await look_at_mount(run, item, line, true, settings.after);
  }
  CO_REFUSE_IF_ERROR(after, "read the mounts");
  line.not_taken = {after->differing.begin(), after->differing.end()};
  co_return after->action == MountStep::Action::Report ? after->outcome
                                                       : value_not_taken(after->differing);
}

async::Task<Outcome> sync_policy(
    Comparison& run, Item item, Line& line, bool may_create, Settings& settings) {
  const auto mounts = co_await run.mounts_of(item);  // it proves that the namespace is one
  CO_REFUSE_IF_ERROR(mounts, "read the policy");
  kube::json::value rules = at(item.written, schema::kDeclaredPolicy.rules);
  CO_RETURN_IF_PROBLEM(co_await resolve_references(run, item, rules));
  CO_RETURN_IF_PROBLEM(why_settings_are_invalid(item));
  auto shown = co_await run.pass.find(item.endpoint());
  CO_REFUSE_IF_ERROR(shown, "read the policy");
  const bool exists = !shown->empty();
  if (exists) {
    settings.before = settings.after = other_settings(item, line, *shown);
  }
  PolicyStep step = decide_policy(item, line, rules, *shown);
  if (!exists && has_expired(item, run.pass.wall_now())) {
    step.differing.clear();  // OpenBao has deleted it, as declared
  }
  if (!step.differing.empty()) {
    const auto edited = edited_since_reported(item, line);
    if (!may_overwrite(item, line, run.corrects, exists || !may_create) &&
        !edited.contains("rules")) {
      co_return drifted(exists ? fmt::format("has other {}", fmt::join(step.differing, ", "))
                               : "no longer has this policy");
    }
    if (line.applied == item.digest &&
        line.not_taken == std::set(step.differing.begin(), step.differing.end())) {
      co_return value_not_taken(step.differing);
    }
    const auto written = co_await run.pass.write(item.endpoint(), step.body);
    CO_REFUSE_IF_ERROR(written, "write the policy");
    shown = co_await run.pass.read(item.endpoint());
    CO_REFUSE_IF_ERROR(shown, "read the policy");
    settings.after = other_settings(item, line, *shown);
    step = decide_policy(item, line, rules, *shown);
    if (line.applied == item.digest && step.differing.empty()) {
      run.drift_corrected(item);
    }
  }
  line.applied = item.digest;
  line.not_taken = {step.differing.begin(), step.differing.end()};
  if (!step.differing.empty()) {
    co_return value_not_taken(step.differing);
  }
  line.fields.clear();
  for (const auto& setting : object_at(item.written, schema::kDeclaredPolicy.config)) {
    line.fields.emplace(setting.key());
  }
  co_return in_sync();
}

async::Task<Outcome> sync_mount(
    Comparison& run, Item item, Line& line, bool may_create, Settings& settings) {
  if (kube::Object config = object_at(item.written, schema::kDeclaredMount.config);
      !config.empty()) {
    const auto document = co_await run.pass.schema("sys/mounts/any/tune");
    CO_REFUSE_IF_ERROR(document, "read the schema");
    CO_RETURN_IF_PROBLEM(run.check_fields(Endpoint(*document), config, "config"));
    put_at(item.written, schema::kDeclaredMount.config) = std::move(config);
  }
  const bool had_mount = !line.uuid.empty();
  const auto step = co_await look_at_mount(run, item, line, run.corrects, settings.before);
  settings.after = settings.before;
  CO_REFUSE_IF_ERROR(step, "read the mounts");
  if (step->action == MountStep::Action::Enable && !may_create) {
    co_return drifted("no longer has this mount");
  }
  Outcome outcome = step->outcome;
  if (step->action != MountStep::Action::Report) {
    const bool enables = step->action == MountStep::Action::Enable;
    run.mounts.clear();
    const auto written =
        co_await run.pass.write(enables ? item.endpoint() : tune_path(item), step->body);
    CO_REFUSE_IF_ERROR(written, enables ? "enable the mount" : "tune the mount");
    run.pass.memory.access.retry.at = {};  // an access may wait for this mount
    if (enables && had_mount) {
      run.event(item,
                {"MountRecreated",
                 "It was gone, and is there again without its data. A snapshot may have that."});
    } else if (line.applied == item.digest) {
      run.drift_corrected(item);
    }
    line.applied = step->is_partial ? "" : item.digest;
    line.reported.clear();
    outcome = co_await complete_mount(run, item, line, settings);
    if (step->is_partial && outcome.reason == "ValueNotTaken") {
      outcome = drifted("has other settings besides those of the last edit");
    }
  }
  if (outcome.good()) {
    line.applied = item.digest;
    line.fields = mount_fields(item);
    line.not_taken.clear();
    const auto missing = co_await find_missing_config(run, item);
    if (missing && missing->good() && (!had_mount || line.outcome.reason == "InSync")) {
      run.event(item, {"WriteWarning", missing->message});
    }
    outcome = missing.value_or(outcome);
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
          fmt::format("OpenBao has no namespace {}. Correct spec.namespace, or declare a write to "
                      "sys/namespaces/NAME, and this follows by itself",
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
  for (const auto& field : kube::Object(given)) {
    if (!endpoint.open && !endpoint.fields.contains(field.key())) {
      given.erase(field.key());
      ignored.insert(fmt::format("{}.{}", where, std::string_view(field.key())));
    }
  }
  return std::nullopt;
}

void Comparison::event(const Place& place, Outcome what) const {
  emit_event(pass.services, declared, told(what.reason, "{}: {}", place.text(), what.message));
}

void Comparison::drift_corrected(const Place& place) const {
  event(place,
        {"DriftCorrected", "OpenBao differed from the manifest, and has it as declared again."});
}

async::Task<Outcome> sync_policy_or_mount(Comparison& run, Item item, Line& line) {
  const bool is_edited = !line.applied.empty() && line.applied != item.digest;
  const std::string owner = run.name;
  const auto record = co_await read_record(run.pass, item.key());
  CO_REFUSE_IF_ERROR(record, "read its record");
  const bool was_sent = record->exists && record->owner == owner;
  if (was_sent) {
    line.fields.insert(record->seen.begin(), record->seen.end());
    line.uuid = line.uuid.empty() ? record->uuid : line.uuid;
  }
  line.baseline = record->baseline.empty() ? line.baseline : record->baseline;
  const bool is_new = line.applied.empty();
  const std::size_t writes = run.pass.writes;
  const bool may_create = run.corrects || !was_sent || is_edited;
  Settings settings;
  auto syncing = item.kind == Kind::Policy ? sync_policy(run, item, line, may_create, settings)
                                           : sync_mount(run, item, line, may_create, settings);
  Outcome outcome = co_await std::move(syncing);
  if (settings.after && !line.applied.empty()) {
    line.baseline = next_baseline(line.baseline, settings.before, *settings.after, false);
  }
  Record now{
      .exists = true, .uuid = line.uuid, .owner = owner, .seen = line.fields, .key = record->key};
  now.baseline = line.baseline;
  // An item of an earlier release gets its baseline with its next write.
  const bool is_due =
      is_edited || run.pass.writes != writes || (record->baseline.empty() ? is_new : was_sent);
  if (outcome.good() && now != *record && is_due) {
    // Status has the same, so a failure here is none of the item.
    [[maybe_unused]] const auto stored = co_await write_record(run.pass, item.key(), now);
  }
  co_return settings.after ? with_other_fields(outcome, item, line.baseline, *settings.after)
                           : outcome;
}

}  // namespace baokeeper::management
