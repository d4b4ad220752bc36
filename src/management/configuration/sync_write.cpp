// One write: its values from Secrets, the server's schema, its record, and the request itself.
#include "configurations.hpp"
#include "decide_write.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::management {
namespace {

async::Task<std::optional<Outcome>> read_secrets(Pass& pass, WriteView& view) {
  const kube::Object sources = object_at(view.item.written, schema::kDeclaredWrite.dataFrom);
  for (const auto& source : sources) {
    const std::string field(source.key());
    const kube::Object& from = kube::object_at(sources, {field});
    const std::string name(text_at(from, schema::kInitValue.secretKeyRef.name));
    const std::string key(text_at(from, schema::kInitValue.secretKeyRef.key));
    if (name.empty() || key.empty() || name.find_first_of("/?%#") != std::string::npos ||
        name.starts_with('.')) {
      co_return Outcome{"ItemInvalid",
                        fmt::format("dataFrom.{}: write secretKeyRef with the name and a key of a "
                                    "Secret of this namespace.",
                                    field)};
    }
    const auto secret =
        co_await pass.services.api.get({kube::kSecrets, {pass.cluster->key.namespace_, name}});
    if (!secret && !secret.is(ErrorKind::NotFound)) {
      co_return Outcome{
          is_transient(secret.error().kind) ? Reason("ClusterBusy") : Reason("ValueMissing"),
          as_sentence(fmt::format("dataFrom.{}: the operator could not read Secret {}: {}",
                                  field,
                                  name,
                                  secret.error().message))};
    }
    const auto value = base64_decode(secret ? kube::text_at(*secret, {"data", key}) : "");
    if (!value || value->empty()) {
      co_return Outcome{
          "ValueMissing",
          fmt::format(
              "dataFrom.{}: create Secret {} with a value under key {}.", field, name, key)};
    }
    view.fields[field] = *value;
    view.from_secrets.insert(field);
  }
  co_return std::nullopt;
}

async::Task<std::optional<Outcome>> read_endpoint(Pass& pass, WriteView& view) {
  if (view.traits.kv_version != 0) {
    view.endpoint.readable = true;
    co_return std::nullopt;
  }
  const auto document = co_await pass.schema(view.item.endpoint());
  if (!document && !document.is(ErrorKind::NotFound)) {
    co_return refused_by_openbao("read the schema", document.error());
  }
  view.endpoint = document ? Endpoint(*document, view.traits) : Endpoint();
  if (!view.endpoint.writable) {
    co_return Outcome{"UnknownField",
                      "path: its mount takes no write there. bao path-help lists the paths that it "
                      "has; a secret of KV version 2 is below "
                      "MOUNT/data/."};
  }
  co_return view.endpoint.why_unknown(view.fields, "data");
}

async::Task<Result<Done>> read_live(Pass& pass, WriteView& view) {
  view.live.reset();
  if (!view.endpoint.readable) {
    co_return Done{};
  }
  const std::string& path = view.traits.shown_at.empty() ? view.item.name : view.traits.shown_at;
  auto shown = co_await pass.read(view.item.root() + path);
  if (!shown && !means_no_value(shown.error(), view.traits)) {
    co_return shown.error();
  }
  if (shown && !shown->empty()) {
    view.live = std::move(shown).value();
  }
  co_return Done{};
}

/// A mount may require check-and-set, and a deleted secret has a version too.
async::Task<Result<Done>> read_secret_version(Pass& pass, WriteView& view) {
  if (view.live) {
    view.secret_version = kube::number_at(*view.live, {"metadata", "version"});
    co_return Done{};
  }
  const auto metadata = co_await pass.read(view.item.root() + view.traits.metadata_at);
  if (!metadata) {
    co_return metadata.is(ErrorKind::NotFound) ? Result<Done>(Done{}) : metadata.error();
  }
  view.secret_version = kube::number_at(*metadata, {"current_version"});
  // Somebody may have written it between the two reads, and that must not be overwritten unseen.
  co_return co_await read_live(pass, view);
}

async::Task<Result<Record>> read_record(Pass& pass, std::string endpoint) {
  const auto stored = co_await pass.read(record_path(endpoint));
  if (stored.is(ErrorKind::NotFound)) {
    co_return Record();
  }
  CO_RETURN_IF_ERROR(stored);
  co_return Record::from_json(*stored);
}

async::Task<Result<Done>> store_record(Pass& pass, WriteView& view, Record record) {
  if (record == view.record) {
    co_return Done{};
  }
  const auto stored = co_await pass.write(record_path(view.item.endpoint()), record.to_json());
  CO_RETURN_IF_ERROR(stored);
  view.record = std::move(record);
  co_return Done{};
}

/// OpenBao accepts a role whose policy is missing or misspelt, and the role then grants nothing.
async::Task<std::optional<Outcome>> find_missing_policy(Pass& pass, const WriteView& view) {
  const std::vector<std::string> names = named_policies(view);
  if (names.empty()) {
    co_return std::nullopt;
  }
  const auto known = co_await pass.list(view.item.root() + "sys/policies/acl");
  if (!known) {
    co_return refused_by_openbao("list the policies", known.error());
  }
  for (const std::string& name : names) {
    if (name != "default" && std::ranges::find(*known, name) == known->end()) {
      co_return Outcome{
          "PolicyMissing",
          fmt::format("OpenBao has no policy {}. Declare it in spec.policies, or correct its name.",
                      name)};
    }
  }
  co_return std::nullopt;
}

/// First the record, so that no crash leaves a rotated password that may be sent again.
async::Task<Result<Done>> note_rotation(Pass& pass, std::string settings) {
  auto record = co_await read_record(pass, settings);
  CO_RETURN_IF_ERROR(record);
  if (record->used == record->rotated) {
    co_return Done{};
  }
  record->rotated = record->used;
  co_return co_await pass.write(record_path(settings), record->to_json());
}

async::Task<Result<Done>> send_write(Pass& pass, WriteView& view, WriteStep step) {
  const Record before = view.record;
  Result<Done> noted = Done{};
  if (!view.traits.rotates.empty()) {  // a second rotation does no harm, so it is never pending
    noted = co_await note_rotation(pass, view.item.root() + view.traits.rotates);
  } else if (step.once) {
    Record pending = step.record;
    pending.pending = true;
    noted = co_await store_record(pass, view, std::move(pending));
  }
  CO_RETURN_IF_ERROR(noted);
  const auto written = co_await pass.write(view.item.endpoint(), std::move(step.body));
  if (!written && !is_unknown_outcome(written.error().kind) &&
      !written.is(ErrorKind::ServerError)) {
    const auto taken_back = co_await store_record(pass, view, before);
    CO_RETURN_IF_ERROR(taken_back);
  }
  CO_RETURN_IF_ERROR(written);
  const auto read = co_await read_live(pass, view);
  CO_RETURN_IF_ERROR(read);
  co_return co_await store_record(pass, view, record_after(view, std::move(step.record)));
}

async::Task<std::optional<Outcome>> observe_write(Comparison& run, WriteView& view) {
  const auto mounts = co_await run.mounts_of(view.item);
  if (!mounts) {
    co_return refused_by_openbao("read the mounts", mounts.error());
  }
  const Mount* mount = (*mounts)->serving(view.item.name);
  if (mount == nullptr) {
    co_return Outcome{
        "MountMissing",
        "No mount serves this path. Declare one in spec.mounts, or correct the path."};
  }
  view.uuid = mount->uuid();
  view.traits = traits_of(*mount, view.item.name);
  view.fields = written_fields(view.item, view.traits);
  auto problem = co_await read_secrets(run.pass, view);
  if (!problem) {
    problem = co_await read_endpoint(run.pass, view);
  }
  if (problem) {
    co_return problem;
  }
  const auto record = co_await read_record(run.pass, view.item.endpoint());
  if (!record) {
    co_return refused_by_openbao("read its record", record.error());
  }
  view.record = record->uuid == view.uuid ? *record : record->passwords_only();
  auto read = co_await read_live(run.pass, view);
  if (read && view.traits.kv_version == 2) {
    read = co_await read_secret_version(run.pass, view);
  }
  if (!read) {
    co_return refused_by_openbao("read it", read.error());
  }
  co_return std::nullopt;
}

/// A rotation takes the password away from the manifest, so the settings come first.
bool rotation_waits(const Comparison& run, const std::string& settings) {
  return !settings.empty() && std::ranges::any_of(run.lines, [&](const Line& line) {
    return line.name == settings && !line.outcome.good();
  });
}

}  // namespace

async::Task<Outcome> sync_write(Comparison& run, Item item, Line& line) {
  Pass& pass = run.pass;
  WriteView view{.item = item, .line = line, .corrects = run.corrects};
  if (const auto problem = co_await observe_write(run, view)) {
    co_return *problem;
  }
  const WriteStep step = decide_write(view);
  Result<Done> done = Done{};
  if (!step.sends) {
    done = co_await store_record(pass, view, step.record);
  } else if (rotation_waits(run, view.traits.rotates)) {
    co_return Outcome{"ValueMissing",
                      "The password is rotated once the settings that have it are in sync."};
  } else if (const auto missing = co_await find_missing_policy(pass, view)) {
    co_return *missing;
  } else {
    done = co_await send_write(pass, view, step);
  }
  if (!done) {
    Error error = done.error();
    error.message = without_secrets(error.message, view);
    co_return refused_by_openbao("write it", error);
  }
  if (step.sends || step.outcome.good()) {
    line.applied = item.digest;
    line.fields.clear();
    for (const auto& field : view.fields) {
      line.fields.emplace(field.key());
    }
  }
  if (!step.sends) {
    co_return step.outcome;
  }
  if (step.is_drift) {
    run.event(true,
              "DriftCorrected",
              item,
              "OpenBao differed from the manifest, and has it as declared again.");
  }
  view.line = line;
  const WriteStep after = decide_write(view);
  co_return after.sends ? in_sync() : after.outcome;
}

}  // namespace baokeeper::management
