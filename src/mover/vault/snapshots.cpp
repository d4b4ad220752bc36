#include "snapshots.hpp"

#include "freeze.hpp"
#include "reseal.hpp"
#include "vault_steps.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/sha256.hpp"
#include "baokeeper/kube/object.hpp"
#include "baokeeper/snapshot/manifest.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>

namespace baokeeper::mover {
namespace {

namespace files = std::filesystem;

constexpr std::string_view kTakenFile = "taken.snap";
constexpr std::string_view kTakenNote = "taken.json";
constexpr std::string_view kKeptNote = "kept.json";
constexpr std::chrono::seconds kSnapshotStall{60};
constexpr std::size_t kFilePiece = 256U << 10U;

files::path work_path(const Tools& tools, std::string_view name) {
  return files::path(tools.directory) / name;
}

Error disk_full() {
  return make_error(ErrorKind::Misconfigured,
                    "The mover pod cannot write the snapshot. Its node needs free ephemeral "
                    "storage for twice the data.");
}

Result<Done> write_whole(const files::path& path, std::string_view text) {
  const files::path partial = path.string() + ".partial";
  std::ofstream file(partial, std::ios::binary);
  file << text;
  file.close();
  std::error_code failed;
  if (file) {
    files::rename(partial, path, failed);
  }
  return file && !failed ? Result<Done>(Done{}) : disk_full();
}

std::vector<Secret> keys_in(const json::object& order) {
  std::vector<Secret> keys;
  for (std::string& key : texts_in(array_at(order, {"keys"}))) {
    keys.emplace_back(std::move(key));
  }
  return keys;
}

snapshot::Keep keep_for(const json::object& order) {
  return [dropped = texts_in(array_at(order, {"leaveOut"})),
          reseals = !array_at(order, {"keys"}).empty()](std::string_view key) {
    return (!reseals || !is_resealed(key)) &&
           std::ranges::none_of(dropped, [key](const std::string& start) {
             return !start.empty() && key.starts_with(start);
           });
  };
}

/// Feeds `surveyor`, and `file` where there is one. Without it, it reads only up to the seal.
async::Task<Result<Done>> read_snapshot(Tools& tools,
                                        Server leader,
                                        snapshot::Surveyor& surveyor,
                                        std::ofstream* file) {
  const auto stream = co_await tools.bao.snapshot(leader.endpoint(), leader.token());
  if (!stream) {
    co_return make_error(stream.error().kind,
                         "The old leader gives no snapshot: " + (stream.is(ErrorKind::Forbidden)
                                                                     ? "the token may not take one."
                                                                     : stream.error().message));
  }
  while (file != nullptr || surveyor.so_far().seal_config.empty() ||
         surveyor.so_far().stored_keys.empty()) {
    const auto piece = co_await async::with_deadline(
        tools.clock, tools.clock.now() + kSnapshotStall, (*stream)->next());
    if (!piece) {
      co_return make_error(piece.error().kind, "The snapshot broke off: " + piece.error().message);
    }
    if (piece->empty()) {
      break;
    }
    const auto fed = surveyor.feed(*piece);
    CO_RETURN_IF_ERROR(fed);
    if (file != nullptr && !(*file << *piece)) {
      co_return disk_full();
    }
  }
  co_return Done{};
}

Result<std::string> added_entries(const snapshot::Survey& survey, const json::object& order) {
  const auto keys = keys_in(order);
  if (keys.empty()) {
    return std::string();
  }
  const auto opened = open_seal(survey, keys);
  RETURN_IF_ERROR(opened);
  auto seal_key = base64_decode(text_at(order, {"sealKey"}));
  RETURN_IF_ERROR(seal_key);
  return resealed_entries(
      survey, *opened, Secret(std::move(*seal_key)), text_at(order, {"sealKeyId"}));
}

/// Gives the digest.
Result<std::string> rewrite_file(const files::path& from,
                                 const files::path& to,
                                 snapshot::Graft& graft) {
  std::ifstream source(from, std::ios::binary);
  std::ofstream target(to, std::ios::binary);
  Sha256 hash;
  std::string piece(kFilePiece, '\0');
  for (bool more = true; more;) {
    const auto count = source.read(piece.data(), std::ssize(piece)).gcount();
    more = count > 0;
    const auto made =
        more ? graft.feed(std::string_view(piece).substr(0, static_cast<size_t>(count)))
             : graft.finish();
    RETURN_IF_ERROR(made);
    hash.update(*made);
    target << *made;
  }
  target.close();
  return target ? Result<std::string>("sha256:" + hash.finish_hex()) : disk_full();
}

}  // namespace

files::path object_path(const Tools& tools, std::string_view key) {
  return work_path(tools, "store") / key;
}

json::object read_note(const Tools& tools, std::string_view name) {
  std::ifstream file(work_path(tools, name));
  boost::system::error_code malformed;
  auto parsed = json::parse(std::string(std::istreambuf_iterator<char>(file), {}), malformed);
  return parsed.is_object() ? std::move(parsed.get_object()) : json::object();
}

Result<Done> write_note(const Tools& tools, std::string_view name, const json::object& note) {
  return write_whole(work_path(tools, name), json::serialize(note));
}

async::Task<Result<std::int64_t>> take_snapshot(Tools& tools, Server leader, json::object order) {
  std::error_code ignored;
  files::remove(work_path(tools, kTakenNote), ignored);
  std::ofstream file(work_path(tools, kTakenFile), std::ios::binary);
  snapshot::Surveyor surveyor(keep_for(order));
  const auto read = co_await read_snapshot(tools, std::move(leader), surveyor, &file);
  CO_RETURN_IF_ERROR(read);
  const auto survey = surveyor.finish();
  CO_RETURN_IF_ERROR(survey);
  file.close();
  if (!file) {
    co_return disk_full();
  }
  const auto added = added_entries(*survey, order);
  CO_RETURN_IF_ERROR(added);
  json::object note;
  note["meta"] = survey->meta;
  note["keptSize"] = survey->kept_size;
  note["added"] = base64_encode(*added);
  const auto noted = write_note(tools, kTakenNote, note);
  CO_RETURN_IF_ERROR(noted);
  const json::value meta = kube::parse_or_null(survey->meta);
  co_return meta.is_object() ? number_at(meta.get_object(), {"Index"}) : 0;
}

Result<json::object> offer_snapshot(Tools& tools, std::string_view key, const json::object& order) {
  const json::object note = read_note(tools, kTakenNote);
  auto added = base64_decode(text_at(note, {"added"}));
  boost::system::error_code malformed;
  const json::value meta = json::parse(text_at(note, {"meta"}), malformed);
  if (!added || !meta.is_object()) {
    return make_error(ErrorKind::NotFound, "The mover pod has no whole snapshot.");
  }
  snapshot::Survey survey;
  survey.meta = text_at(note, {"meta"});
  survey.kept_size = static_cast<std::uint64_t>(number_at(note, {"keptSize"}));
  snapshot::Graft graft(survey, std::move(*added), keep_for(order));
  withdraw_snapshot(tools, key);
  std::error_code ignored;
  files::create_directories(object_path(tools, key).parent_path(), ignored);
  const auto digest = rewrite_file(work_path(tools, kTakenFile), object_path(tools, key), graft);
  RETURN_IF_ERROR(digest);
  snapshot::Manifest manifest;
  manifest.key = key;
  manifest.namespace_ = manifest.cluster = "vault";
  manifest.cluster_id = text_at(order, {"clusterId"});
  manifest.version = text_at(order, {"version"});
  manifest.vault = text_at(order, {"vaultVersion"});
  manifest.size = graft.size();
  manifest.digest = *digest;
  manifest.index = static_cast<std::uint64_t>(number_at(meta.get_object(), {"Index"}));
  manifest.taken_at = std::chrono::floor<std::chrono::seconds>(tools.clock.wall_now());
  manifest.operation_id = "move";
  manifest.type = snapshot::SnapshotType::Manual;
  manifest.operator_version = BAOKEEPER_VERSION;
  const auto written =
      write_whole(object_path(tools, snapshot::manifest_key(key)), snapshot::to_text(manifest));
  RETURN_IF_ERROR(written);
  return json::object{{"key", key}, {"size", manifest.size}};
}

Result<Done> offer_final_snapshot(Tools& tools, const json::object& order) {
  json::object guard;
  for (const char* member : {"addresses", "ca", "serverName", "run"}) {
    guard[member] = json_members::at(order, {member});
  }
  const auto offered = offer_snapshot(tools, kFinalSnapshot, order);
  RETURN_IF_ERROR(offered);
  return write_note(tools, kGuardFile, guard);
}

bool is_on_offer(const Tools& tools, std::string_view key) {
  std::error_code ignored;
  return files::exists(object_path(tools, snapshot::manifest_key(key)), ignored);
}

bool was_fetched(const Tools& tools) { return !read_note(tools, kFetchedFile).empty(); }

Result<Done> forget_snapshots(const Tools& tools) {
  withdraw_snapshot(tools, kRehearsalSnapshot);
  withdraw_snapshot(tools, kFinalSnapshot);
  const auto unguarded = write_note(tools, kGuardFile, {});
  return unguarded ? write_note(tools, kFetchedFile, {}) : unguarded;
}

void withdraw_snapshot(const Tools& tools, std::string_view key) {
  std::error_code ignored;
  files::remove(object_path(tools, snapshot::manifest_key(key)), ignored);
  files::remove(object_path(tools, key), ignored);
}

StepResult keep_note(Tools& tools, json::object order) {
  if (order.empty()) {
    co_return read_note(tools, kKeptNote);
  }
  const auto written = write_note(tools, kKeptNote, order);
  CO_RETURN_IF_ERROR(written);
  co_return json::object();
}

StepResult digest_keys(Tools& /*tools*/, json::object order) {
  const auto digest = digest_of(keys_in(order));
  CO_RETURN_IF_ERROR(digest);
  json::object answer;
  answer["digest"] = *digest;
  co_return answer;
}

StepResult verify_keys(Tools& tools, json::object order) {
  const auto leader = co_await leader_among(servers_of(tools, order));
  CO_RETURN_IF_ERROR(leader);
  snapshot::Surveyor surveyor;
  const auto read = co_await read_snapshot(tools, *leader, surveyor, nullptr);
  CO_RETURN_IF_ERROR(read);
  const auto opened = open_seal(surveyor.so_far(), keys_in(order));
  CO_RETURN_IF_ERROR(opened);
  co_return json::object();
}

StepResult snapshot_for_rehearsal(Tools& tools, json::object order) {
  const auto leader = co_await leader_among(servers_of(tools, order));
  CO_RETURN_IF_ERROR(leader);
  const auto begun = tools.clock.now();
  const auto taken = co_await take_snapshot(tools, *leader, order);
  CO_RETURN_IF_ERROR(taken);
  if (order.contains("quotas") && array_at(order, {"addresses"}).size() == 1) {
    const auto calm = co_await check_calm(tools, *leader, tools.clock.now() - begun);
    CO_RETURN_IF_ERROR(calm);
  }
  co_return offer_snapshot(tools, kRehearsalSnapshot, order);
}

}  // namespace baokeeper::mover
