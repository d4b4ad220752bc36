#include "snapshot_steps.hpp"

#include "../common/patience.hpp"
#include "../common/sign_in.hpp"
#include "../common/small_objects.hpp"
#include "../common/stored_snapshots.hpp"
#include "try_writing.hpp"

#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/objectstore/problem.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <span>
#include <utility>

namespace baokeeper::job {
namespace {

using objectstore::Problem;
using objectstore::problem_of;

constexpr std::chrono::seconds kSearch{30};
constexpr std::chrono::minutes kLongestSurvey{5};
constexpr int kMostOpenings = 3;

Trouble unverified(baokeeper::Reason reason, std::string message) {
  return {SnapshotFailure::Verification, std::move(reason), std::move(message)};
}

Trouble no_stream(const Error& error) {
  if (error.kind == ErrorKind::Forbidden) {
    return {SnapshotFailure::Login,
            "Forbidden",
            "the login may not take snapshots (it needs read on sys/storage/raft/snapshot), or has "
            "expired: " +
                error.message};
  }
  return trouble_of(SnapshotFailure::Snapshot, error, "the server did not give a snapshot: ");
}

}  // namespace

struct SnapshotSteps::Step {
  async::Task<Outcome> (SnapshotSteps::*perform)();
  SnapshotFailure failure;  // of what is cut off in it
  const char* doing;
};

constexpr SnapshotSteps::Step SnapshotSteps::kSteps[] = {
    {&SnapshotSteps::look, SnapshotFailure::Storage, "looking for the object in the store"},
    {&SnapshotSteps::find_leader, SnapshotFailure::Leader, "looking for the leader"},
    {&SnapshotSteps::log_in, SnapshotFailure::Login, "logging in"},
    {&SnapshotSteps::open, SnapshotFailure::Snapshot, "asking for the snapshot"},
    {&SnapshotSteps::store, SnapshotFailure::Storage, "passing the snapshot to the store"},
    {&SnapshotSteps::verify, SnapshotFailure::Storage, "verifying what the store has"},
    {&SnapshotSteps::survey, SnapshotFailure::Storage, "looking for snapshots of other data"},
    {&SnapshotSteps::write_manifest, SnapshotFailure::Storage, "storing the manifest"},
};

constexpr SnapshotSteps::Step SnapshotSteps::kCheckSteps[] = {
    {&SnapshotSteps::find_leader, SnapshotFailure::Leader, "looking for the leader"},
    {&SnapshotSteps::try_store, SnapshotFailure::Storage, "trying the store"},
};

SnapshotSteps::SnapshotSteps(boost::asio::io_context& context,
                             async::Clock& clock,
                             bao::Client& client,
                             objectstore::Store& store,
                             const SnapshotInputs& inputs)
    : clock_(clock),
      client_(client),
      store_(store),
      inputs_(inputs),
      search_(context, clock, client, inputs.servers),
      leftovers_(store, clock, inputs.key, inputs.run),
      step_(kSteps) {}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::run() {
  Outcome trouble;
  using Steps = std::span<const Step>;
  const Steps steps = inputs_.check ? Steps(kCheckSteps) : Steps(kSteps);
  for (const auto& step : steps) {
    if (trouble || stored_before_) {
      break;
    }
    step_ = &step;
    auto performing = (this->*step.perform)();
    trouble = co_await std::move(performing);
  }
  token_ = {};
  co_return trouble;
}

Trouble SnapshotSteps::cut_off(baokeeper::Reason reason, const std::string& why) const {
  return {step_->failure, std::move(reason), why + " while " + step_->doing};
}

snapshot::Owner SnapshotSteps::owner() const {
  snapshot::Owner owner = inputs_.retention.owner;
  owner.cluster_id = stored_before_ ? manifest_.cluster_id : leader_.health.cluster_id;
  return owner;
}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::try_store() {
  auto trying = try_writing(clock_, store_, inputs_.scope);
  const auto written = co_await std::move(trying);
  const auto problem = written.ok() ? std::nullopt : problem_of(written.error());
  // The store may be full of the very snapshots that matter.
  if (written.ok() || problem == Problem::StoreFull || problem == Problem::AccessDenied) {
    auto surveying = survey();
    co_await std::move(surveying);
  }
  if (!written.ok()) {
    co_return trouble_of(SnapshotFailure::Storage, written.error());
  }
  co_return std::nullopt;
}

// A backup needs no right to list the bucket, so this never fails.
async::Task<SnapshotSteps::Outcome> SnapshotSteps::survey() {
  snapshot::StoreSurvey search(inputs_.scope, owner(), inputs_.acknowledged);
  auto finding = find_other_data(store_, inputs_.scope, std::move(search), {});
  const auto found =
      co_await async::with_deadline(clock_, clock_.now() + kLongestSurvey, std::move(finding));
  if (!found.ok()) {
    telemetry::log(telemetry::Level::Warning,
                   "it is not known whether the store has snapshots of other data",
                   {{"error", found.error().message}});
    co_return std::nullopt;
  }
  surveyed_ = true;
  other_data_ = *found;
  manifest_.other_data = other_data_ ? other_data_->key : std::string();
  co_return std::nullopt;
}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::look() {
  const auto found = co_await store_.head(inputs_.key);
  if (found.ok()) {
    auto looking = look_at_manifest(found->size);
    auto outcome = co_await std::move(looking);
    co_return outcome;
  }
  // Who may not list a bucket is refused where an object is missing. Nothing is overwritten anyway:
  // if there is one, the store says so at the end.
  const auto problem = problem_of(found.error());
  if (problem == Problem::ObjectMissing || problem == Problem::AccessDenied) {
    co_return std::nullopt;
  }
  co_return trouble_of(SnapshotFailure::Storage, found.error());
}

// Of an operation whose pod had stored all and was then started again.
async::Task<SnapshotSteps::Outcome> SnapshotSteps::look_at_manifest(std::uint64_t size) {
  auto reading = get_text(store_, snapshot::manifest_key(inputs_.key), snapshot::kLargestManifest);
  const auto text = co_await std::move(reading);
  if (!text.ok() && problem_of(text.error()) != Problem::ObjectMissing) {
    co_return trouble_of(SnapshotFailure::Storage, text.error());
  }
  const snapshot::StoredObject object{
      .key = inputs_.key,
      .size = size,
      .manifest = text.ok() ? snapshot::parse_manifest(*text) : std::nullopt};
  if (!snapshot::is_verified(inputs_.scope, object) ||
      object.manifest->operation_id != inputs_.operation) {
    co_return Trouble{SnapshotFailure::Storage,
                      "ObjectExists",
                      "the store already has an object " + inputs_.key +
                          ", and this backup did not finish it. It was not overwritten"};
  }
  manifest_ = *object.manifest;
  stored_before_ = true;
  co_return std::nullopt;
}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::find_leader() {
  auto searching = search_.find(clock_.now() + kSearch);
  auto found = co_await std::move(searching);
  if (!found.ok()) {
    co_return trouble_of(SnapshotFailure::Leader, found.error());
  }
  leader_ = std::move(*found);
  telemetry::log(telemetry::Level::Info,
                 "the leader is found",
                 {{"server", leader_.pod},
                  {"version", leader_.health.version},
                  {"cluster_id", leader_.health.cluster_id}});
  co_return std::nullopt;
}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::log_in() {
  auto signing_in = sign_in(clock_, client_, leader_.at, inputs_.login);
  auto login = co_await std::move(signing_in);
  if (!login.ok()) {
    co_return trouble_of(SnapshotFailure::Login, login.error());
  }
  token_ = std::move(login->token);
  co_return std::nullopt;
}

// A random salt is only in the mount. A backup without it is better than none, so this never fails.
async::Task<std::string> SnapshotSteps::read_recovery_login() {
  const auto given = api::parse_recovery_login(inputs_.recovery_login);
  if (!given || !given->salt.empty()) {
    co_return inputs_.recovery_login;
  }
  const std::string path = fmt::format("auth/{}/config", inputs_.login.mount);
  const auto ask = [this, &path] { return client_.read_at(leader_.at, token_, path, {}); };
  auto asking = patiently(clock_, ask);
  const auto config = co_await std::move(asking);
  if (config.ok()) {
    for (const auto& key : kube::array_at(*config, {"jwt_validation_pubkeys"})) {
      const auto login = key.is_string() ? api::login_of_key(key.get_string()) : std::nullopt;
      if (login) {
        co_return api::to_text(*login);
      }
    }
  }
  telemetry::log(
      telemetry::Level::Warning,
      "the manifest will have no recovery login",
      {{"path", path}, {"error", config.ok() ? "no key has a salt" : config.error().message}});
  co_return std::string();
}

// The operator may replace the salt at any time, and the manifest needs the one in the snapshot.
async::Task<SnapshotSteps::Outcome> SnapshotSteps::open() {
  const auto ask = [this] { return client_.snapshot(leader_.at, token_); };
  auto reading = read_recovery_login();
  manifest_.recovery_login = co_await std::move(reading);
  for (int opening = 1; opening <= kMostOpenings; ++opening) {
    stream_.reset();
    auto asking = patiently(clock_, ask);
    auto stream = co_await std::move(asking);
    if (!stream.ok()) {
      co_return no_stream(stream.error());
    }
    stream_ = std::move(*stream);
    auto reading_again = read_recovery_login();
    std::string afterwards = co_await std::move(reading_again);
    if (afterwards.empty() || afterwards == manifest_.recovery_login) {
      break;
    }
    manifest_.recovery_login = std::move(afterwards);
  }
  manifest_.taken_at = std::chrono::floor<std::chrono::seconds>(clock_.wall_now());
  co_return std::nullopt;
}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::store() {
  const auto last_word = [this] { return confirm_leader(); };
  content_ = std::make_unique<CheckedStream>(clock_, std::move(stream_), last_word);
  objectstore::Metadata metadata{{kRunName, inputs_.run},
                                 {kOwnerName, snapshot::mark_of(owner())},
                                 {"operation", inputs_.operation},
                                 {"type", std::string(to_string(inputs_.type))}};
  auto putting = store_.put_stream(inputs_.key, *content_, std::move(metadata));
  const auto stored = co_await std::move(putting);
  if (stored.ok()) {
    leftovers_.note_object(true);
    co_return std::nullopt;
  }
  if (content_->trouble()) {
    co_return content_->trouble();
  }
  auto trouble = trouble_of(SnapshotFailure::Storage, stored.error());
  const auto problem = problem_of(stored.error());
  if (problem == Problem::ObjectExists) {
    leftovers_.forget_object();
  }
  if (content_->released() && problem == Problem::OutcomeUnknown) {
    unconfirmed_ = std::move(trouble);
    co_return std::nullopt;
  }
  co_return trouble;
}

// After the last byte, before the object may become visible.
async::Task<SnapshotSteps::Outcome> SnapshotSteps::confirm_leader() {
  const auto ask = [this] { return search_.look(leader_.at); };
  auto asking = patiently(clock_, ask);
  const auto now = co_await std::move(asking);
  const auto& before = leader_.health;
  if (now.is(ErrorKind::NoLeader)) {
    co_return unverified("LeaderChanged",
                         "server " + leader_.pod + " lost leadership while it sent the snapshot");
  }
  if (!now.ok()) {
    co_return unverified("LeaderUnknown",
                         "the Job could not ask server " + leader_.pod +
                             " whether it still leads: " + now.error().message);
  }
  if (now->cluster_id != before.cluster_id) {
    co_return unverified("ClusterChanged",
                         "server " + leader_.pod + " belongs to cluster " + now->cluster_id +
                             " now, and belonged to " + before.cluster_id + " before");
  }
  if (now->version != before.version) {
    co_return unverified("VersionChanged",
                         "server " + leader_.pod + " runs " + now->version + " now, and ran " +
                             before.version + " before");
  }
  leftovers_.note_object(false);
  telemetry::log(telemetry::Level::Info,
                 "the snapshot has come and is whole",
                 {{"bytes", std::to_string(content_->facts().bytes)},
                  {"index", std::to_string(content_->facts().index)}});
  co_return std::nullopt;
}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::verify() {
  const auto found = co_await store_.head(inputs_.key);
  if (found.ok()) {
    co_return doubt_of(*found);
  }
  if (unconfirmed_) {
    co_return unconfirmed_;
  }
  if (problem_of(found.error()) == Problem::ObjectMissing) {
    co_return unverified("ObjectMissing", "the store accepted the snapshot, but does not have it");
  }
  co_return trouble_of(SnapshotFailure::Storage, found.error());
}

SnapshotSteps::Outcome SnapshotSteps::doubt_of(const objectstore::ObjectInfo& found) {
  const auto& facts = content_->facts();
  const auto run = found.metadata.find(kRunName);
  if (run == found.metadata.end() || run->second != inputs_.run) {
    leftovers_.forget_object();
    return unverified("ObjectReplaced", "somebody else stored another object under the same key");
  }
  if (found.size != facts.bytes) {
    return unverified(
        "SizeMismatch",
        fmt::format("the store has {} bytes, but the snapshot has {}", found.size, facts.bytes));
  }
  if (!found.sha256.empty() && found.sha256 != content_->sha256()) {
    return unverified("DigestMismatch", "the store does not have what was sent to it");
  }
  leftovers_.note_object(true);
  return std::nullopt;
}

async::Task<SnapshotSteps::Outcome> SnapshotSteps::write_manifest() {
  const auto& facts = content_->facts();
  manifest_.key = inputs_.key;
  manifest_.namespace_ = inputs_.scope.namespace_;
  manifest_.cluster = inputs_.scope.cluster;
  manifest_.cluster_id = leader_.health.cluster_id;
  manifest_.version = leader_.health.version;
  manifest_.size = facts.bytes;
  manifest_.digest = facts.digest;
  manifest_.index = facts.index;
  manifest_.seal_key_id = facts.seal_key_id;
  manifest_.peer = inputs_.peer;
  manifest_.copy_of = inputs_.copy_of;
  manifest_.unfollowed_primary_since = inputs_.unfollowed_primary_since;
  manifest_.operation_id = inputs_.operation;
  manifest_.type = inputs_.type;
  manifest_.operator_version = BAOKEEPER_VERSION;
  manifest_.audit = snapshot::parse_audit_summary(inputs_.audit).devices;
  manifest_.origin = inputs_.retention.owner.origin;
  manifest_.owner = inputs_.retention.owner.uid;
  leftovers_.note_manifest();
  auto putting = put_text(store_, snapshot::manifest_key(inputs_.key), to_text(manifest_));
  const auto put = co_await std::move(putting);
  if (!put.ok()) {
    co_return trouble_of(SnapshotFailure::Storage, put.error());
  }
  co_return std::nullopt;
}

}  // namespace baokeeper::job
