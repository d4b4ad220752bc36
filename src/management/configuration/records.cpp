// Reads and writes the records. Their hashes are keyed, so whoever reads them cannot guess a
// password offline. The key is derived by a transit mount: no read shows it, and a snapshot or a
// standby has it together with the records. It is made with the first record that is written.
#include "writes.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/resources/management.hpp"

namespace baokeeper::management {
namespace {

std::string record_path(std::string_view name) {
  return fmt::format("{}/{}", api::kRecordsMount, name);
}

/// Once in a pass, because a restore may have brought another key, or none.
Effect read_key(Pass& pass) {
  if (pass.has_read_record_key) {
    co_return Done{};
  }
  kube::Object body{{"input", base64_encode(api::kRecordsMount)}, {"key_version", 1}};
  const auto answer =
      co_await pass.look_up(fmt::format("{}/hmac/records", api::kRecordsKeyMount), std::move(body));
  if (!answer && !means_no_value(answer.error(), {})) {
    co_return answer.error();
  }
  pass.memory.record_key = answer ? kube::text_at(*answer, {"data", "hmac"}) : "";
  pass.has_read_record_key = true;
  co_return Done{};
}

Effect make_key(Pass& pass) {
  // It may be there already. If not, the next request fails too.
  kube::Object mount{{"type", "transit"}, {"description", "The key of the operator's records"}};
  auto done = co_await pass.write(mount_endpoint(api::kRecordsKeyMount), std::move(mount));
  done = co_await pass.write(fmt::format("{}/keys/records", api::kRecordsKeyMount), {});
  CO_RETURN_IF_ERROR(done);
  pass.has_read_record_key = false;
  pass.memory.has_unkeyed_records = true;
  done = co_await read_key(pass);
  CO_RETURN_IF_ERROR(done);
  co_return pass.memory.record_key.empty() ? make_error(ErrorKind::Invalid, "it has no key") : done;
}

/// Those of an earlier release, also of items that no manifest has any more.
Effect add_key_to_all(Pass& pass) {
  const auto names = co_await pass.list(record_path(""));
  CO_RETURN_IF_ERROR(names);
  for (const std::string& name : *names) {
    if (name.ends_with('/')) {
      continue;
    }
    const auto stored = co_await read_entry(pass, record_path(name));
    CO_RETURN_IF_ERROR(stored);
    if (stored->contains("exists")) {
      const auto done = co_await write_entry(
          pass, record_path(name), Record::from_json(*stored, {}).to_json(pass.memory.record_key));
      CO_RETURN_IF_ERROR(done);
    }
  }
  pass.memory.has_unkeyed_records = false;
  co_return Done{};
}

Effect prepare_key(Pass& pass) {
  auto done = co_await read_key(pass);
  if (done && pass.memory.record_key.empty()) {
    done = co_await make_key(pass);
  }
  if (done && pass.memory.has_unkeyed_records) {
    done = co_await add_key_to_all(pass);
  }
  co_return done;
}

}  // namespace

async::Task<void> add_key_to_records(Pass& pass) {
  Memory& memory = pass.memory;
  Result<Done> done = Done{};
  if (!memory.has_looked_for_key && !pass.stopped) {
    const auto names = co_await pass.list(record_path(""));
    done = done_or_error(names);
    if (names && !std::ranges::all_of(*names, [](const auto& one) { return one.ends_with('/'); })) {
      done = co_await read_key(pass);
      memory.has_unkeyed_records |= done && memory.record_key.empty();
    }
    memory.has_looked_for_key = done.ok();
  }
  if (done && memory.has_unkeyed_records && !pass.stopped) {
    done = co_await prepare_key(pass);
  }
  if (!done && !pass.stopped) {
    pass.event({"ManagementFailed",
                refused_by_openbao("give its records their key", done.error()).message});
  }
}

Problem restore_records_mount(Comparison& run) {
  const auto mounts = co_await run.mounts_of({});
  CO_REFUSE_IF_ERROR(mounts, "read the mounts");
  if ((*mounts)->at(api::kRecordsMount) != nullptr) {
    co_return std::nullopt;
  }
  run.mounts.clear();
  const auto enabled = co_await run.pass.write(mount_endpoint(api::kRecordsMount),
                                               resources::records_mount_request());
  CO_REFUSE_IF_ERROR(enabled, "enable the mount of its records");
  run.event(
      {Kind::Mount, {}, std::string(api::kRecordsMount)},
      {"MountRecreated",
       "It was gone, with the operator's records of what it has sent. A snapshot may have them."});
  co_return std::nullopt;
}

async::Task<Result<Record>> read_record(Pass& pass, std::string endpoint) {
  const auto stored = co_await read_entry(pass, record_path(sha256_hex(endpoint)));
  CO_RETURN_IF_ERROR(stored);
  pass.memory.has_unkeyed_records |= stored->contains("exists");
  if (const std::string_view id = kube::text_at(*stored, {"key_id"});
      !id.empty() && id != sha256_hex(pass.memory.record_key)) {
    const auto read = co_await read_key(pass);
    CO_RETURN_IF_ERROR(read);
  }
  co_return Record::from_json(*stored, pass.memory.record_key);
}

Effect write_record(Pass& pass, std::string endpoint, Record record) {
  const std::string path = record_path(sha256_hex(endpoint));
  if (!record.exists && record.used.empty() && record.ended.empty()) {
    co_return co_await pass.remove(path);
  }
  const auto done = co_await prepare_key(pass);
  CO_RETURN_IF_ERROR(done);
  co_return co_await write_entry(pass, path, record.to_json(pass.memory.record_key));
}

Effect store_record(Pass& pass, WriteView& view, Record record) {
  if (record != view.record) {
    const auto stored = co_await write_record(pass, view.item.key(), record);
    CO_RETURN_IF_ERROR(stored);
    view.record = std::move(record);
  }
  co_return Done{};
}

Problem inherit(Pass& pass, WriteView& view, Line former) {
  const auto record = co_await read_record(pass, former.key());
  CO_REFUSE_IF_ERROR(record, "read its record");
  view.line.fields = former.fields;
  view.line.baseline = record->baseline.empty() ? former.baseline : record->baseline;
  view.record.narrowed = record->narrowed;
  view.record.earlier = record->earlier;
  co_return std::nullopt;
}

Effect take_record_back(Pass& pass, WriteView& view) {
  const auto unsent = pass.memory.unsent.find(view.item.key());
  if (unsent != pass.memory.unsent.end() && view.record.pending) {
    const auto stored = co_await store_record(pass, view, unsent->second);
    CO_RETURN_IF_ERROR(stored);
  }
  pass.memory.unsent.erase(view.item.key());
  co_return Done{};
}

}  // namespace baokeeper::management
