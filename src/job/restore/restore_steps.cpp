#include "restore_steps.hpp"

#include "../common/patience.hpp"
#include "../common/sign_in.hpp"
#include "../common/small_objects.hpp"
#include "../snapshot/check_beside.hpp"
#include "restore_room.hpp"
#include "snapshot_choice.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/objectstore/problem.hpp"
#include "baokeeper/snapshot/object_key.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace baokeeper::job {
namespace {

using objectstore::Problem;
using objectstore::problem_of;
using std::chrono::seconds;

constexpr seconds kSearch{60};
constexpr seconds kRestoreStall{60};  // without a byte from the store

// With these words a server says that it has read the body and will do nothing with it. Others of
// the same status come from anywhere in it.
constexpr std::array kRefusals{"failed to read snapshot file",
                               "failed to decompress snapshot",
                               "failed checking integrity of snapshot",
                               "hash check failed"};

bool is_refusal(const Error& error) {
  const auto says = [&](const char* words) {
    return error.message.find(words) != std::string::npos;
  };
  return error.http_status == 400 || error.http_status == 403 ||
         (error.http_status == 500 && std::ranges::any_of(kRefusals, says));
}

/// The server's own words propose to force it then, which would leave the whole cluster sealed.
bool is_of_another_seal(const Error& error) {
  return error.message.find("different autoseal key") != std::string::npos;
}

RestoreTrouble refused(const std::string& pod, const Error& error) {
  RestoreTrouble trouble{RestoreFailure::Refused,
                         error.shown_reason(),
                         "server " + pod + " refused the snapshot: " + error.message};
  if (error.message.find("i/o timeout") != std::string::npos) {
    trouble.reason = "UploadTooSlow";
    trouble.message =
        "server " + pod +
        " stopped reading the snapshot, because that took too long. Set spec.runtime.restartAt to "
        "a new value, which allows an hour, and create the restore again. " +
        error.message;
  }
  if (is_of_another_seal(error)) {
    trouble.reason = "SealMismatch";
    trouble.message =
        "the snapshot needs another seal key than the servers have. Do not force it, or every "
        "server stays sealed";
  }
  return trouble;
}

}  // namespace

struct RestoreSteps::Step {
  async::Task<RestoreOutcome> (RestoreSteps::*perform)();
  RestoreFailure failure;  // of what is cut off in it, as long as nothing is sent
  const char* doing;
};

constexpr RestoreSteps::Step RestoreSteps::kSteps[] = {
    {&RestoreSteps::look, RestoreFailure::Storage, "looking for the object in the store"},
    {&RestoreSteps::stage, RestoreFailure::Storage, "fetching the snapshot from the store"},
    {&RestoreSteps::find_room, RestoreFailure::Claim, "reading how full the servers' volumes are"},
    {&RestoreSteps::find_leader, RestoreFailure::Leader, "looking for the leader"},
    {&RestoreSteps::log_in, RestoreFailure::Login, "logging in"},
    {&RestoreSteps::probe, RestoreFailure::Login, "looking up its own login"},
    {&RestoreSteps::check_time, RestoreFailure::Leader, "measuring how fast it reaches the server"},
    {&RestoreSteps::graft, RestoreFailure::Verification, "preparing the snapshot for the copy"},
    {&RestoreSteps::claim, RestoreFailure::Claim, "writing its claim into the restore's status"},
    {&RestoreSteps::submit, RestoreFailure::Leader, "sending the snapshot"},
    {&RestoreSteps::verify, RestoreFailure::Unverified, "waiting for the server to restore it"},
};

RestoreSteps::RestoreSteps(boost::asio::io_context& context,
                           async::Clock& clock,
                           bao::Client& client,
                           objectstore::Store& store,
                           kube::Api& kube,
                           const RestoreInputs& inputs,
                           const Restore::Tell& tell)
    : clock_(clock),
      client_(client),
      store_(store),
      kube_(kube),
      inputs_(inputs),
      tell_(tell),
      search_(context, clock, client, inputs.servers),
      upload_time_(clock, client, kube, inputs),
      claim_(clock, kube, inputs),
      step_(kSteps) {
  stored_.key = inputs.key;
}

async::Task<RestoreOutcome> RestoreSteps::run() {
  RestoreOutcome trouble;
  for (const auto& step : kSteps) {
    step_ = &step;
    const bool told = tell_(report(cut_off("Ended", "the process ended")));
    if (!told && submission_ == Submission::NotSent) {
      trouble = cut_off("ReportUnwritable", "the Job could not write its report");
      break;
    }
    auto performing = (this->*step.perform)();
    trouble = co_await std::move(performing);
    if (trouble) {
      break;
    }
  }
  grafted_ = {};
  file_.reset();
  token_ = {};
  if (trouble && trouble->reason == "SealMismatch") {
    auto noting = note_missing_key(*trouble);
    co_await std::move(noting);
  }
  co_return trouble;
}

// The server has judged the key. The names only explain its refusal.
async::Task<void> RestoreSteps::note_missing_key(RestoreTrouble refusal) {
  const auto& known = inputs_.seal_keys;
  if (seal_key_id_.empty() || known.empty() || std::ranges::count(known, seal_key_id_) > 0) {
    co_return;
  }
  missing_seal_key_id_ = seal_key_id_;
  tell_(report(refusal));  // the process may end during the search
  const auto* manifest = fitting_manifest(stored_);
  auto searching =
      find_readable_snapshot(store_,
                             scopes_,
                             inputs_.select ? inputs_.select->before : std::nullopt,
                             known,
                             manifest == nullptr ? std::string() : manifest->cluster_id);
  const auto found = co_await async::with_deadline<std::string>(
      clock_, clock_.now() + kSearch, std::move(searching));
  readable_key_ = found.ok() ? *found : "";
}

RestoreTrouble RestoreSteps::cut_off(baokeeper::Reason reason, const std::string& why) const {
  RestoreTrouble trouble{step_->failure, std::move(reason), why + " while " + step_->doing};
  if (submission_ == Submission::Unknown) {
    trouble.failure = RestoreFailure::Unknown;
  } else if (submission_ == Submission::Accepted) {
    trouble.failure = RestoreFailure::Unverified;
  } else if (submission_ == Submission::Refused) {
    trouble.failure = RestoreFailure::Refused;
  }
  return trouble;
}

RestoreReport RestoreSteps::report(const RestoreOutcome& trouble) const {
  RestoreReport report{.operation = inputs_.operation,
                       .failure = trouble ? trouble->failure : RestoreFailure::None,
                       .reason = trouble ? trouble->reason : "",
                       .message = trouble ? trouble->message
                                          : "the snapshot is restored: the server leads with its "
                                            "data",
                       .submission = submission_,
                       .verified = !trouble,
                       .target = leader_.pod,
                       .key = stored_.key,
                       .digest = staged_.digest,
                       .size = staged_.size,
                       .version = leader_.health.version};
  report.missing_seal_key_id = missing_seal_key_id_;
  report.readable_key = readable_key_;
  if (const auto* manifest = fitting_manifest(stored_)) {
    report.snapshot_version = manifest->version;
    report.copy_of = trouble ? std::string_view() : snapshot::distinct_original(*manifest);
    report.original_uid = trouble || !manifest->copy_of.empty() ? "" : manifest->owner;
  }
  if (effect_ && effect_->sight().leader) {
    report.cluster_id = effect_->sight().leader->health.cluster_id;
    report.version = effect_->sight().leader->health.version;
  }
  return report;
}

// Nobody but Vault's seal could seal the checksums of its rewritten snapshot. Without them a server
// cannot tell that its seal fits, which costs nothing only where it has no data.
bool RestoreSteps::takes_vault_data() const {
  const auto* manifest = fitting_manifest(stored_);
  return inputs_.into_empty && manifest != nullptr && !manifest->vault.empty();
}

async::Task<RestoreOutcome> RestoreSteps::look() {
  if (inputs_.select) {
    auto choosing = choose_snapshot(store_, *inputs_.select);
    auto chosen = co_await std::move(choosing);
    if (!chosen.ok()) {
      co_return trouble_of(RestoreFailure::Storage, chosen.error());
    }
    stored_.key = chosen->key;
    scopes_ = chosen->scopes;
  }
  const auto found = co_await store_.head(stored_.key);
  if (!found.ok()) {
    co_return trouble_of(RestoreFailure::Storage, found.error());
  }
  stored_.size = found->size;
  auto looking = look_at_manifest();
  auto trouble = co_await std::move(looking);
  if (!trouble) {
    trouble = doubt_of(stored_, inputs_.expected, inputs_.force);
  }
  if (const auto* manifest = fitting_manifest(stored_); manifest != nullptr && !trouble) {
    if (scopes_.empty()) {
      scopes_.push_back({inputs_.path_prefix, manifest->namespace_, manifest->cluster});
    }
    auto checking = check_own_snapshots(store_, inputs_.own, *manifest, scopes_);
    trouble = co_await std::move(checking);
  }
  // A copy for a reader gets none of the snapshot's audit devices.
  co_return trouble || inputs_.for_reader ? trouble : doubt_of_audit(stored_, inputs_.audit);
}

async::Task<RestoreOutcome> RestoreSteps::look_at_manifest() {
  auto reading = get_text(store_, snapshot::manifest_key(stored_.key), snapshot::kLargestManifest);
  const auto text = co_await std::move(reading);
  if (text.ok()) {
    stored_.has_manifest = true;
    stored_.manifest = snapshot::parse_manifest(*text);
    co_return std::nullopt;
  }
  const auto problem = problem_of(text.error());
  stored_.has_manifest = problem == Problem::TooLarge;
  // Who may not list a bucket is refused where an object is missing; force does without it.
  const bool hidden = problem == Problem::AccessDenied && inputs_.force;
  if (problem == Problem::TooLarge || problem == Problem::ObjectMissing || hidden) {
    co_return std::nullopt;
  }
  co_return trouble_of(RestoreFailure::Storage, text.error());
}

async::Task<RestoreOutcome> RestoreSteps::stage() {
  auto made = StagedFile::make(inputs_.scratch);
  if (!made.ok()) {
    co_return trouble_of(RestoreFailure::Storage, made.error());
  }
  file_ = std::move(*made);
  auto downloading = download();
  auto trouble = co_await std::move(downloading);
  co_return trouble;
}

async::Task<RestoreOutcome> RestoreSteps::download() {
  const auto source = co_await store_.get_stream(stored_.key);
  if (!source.ok()) {
    co_return trouble_of(RestoreFailure::Storage, source.error());
  }
  CheckBeside check({.bytes = stored_.size});
  for (bool sound = true; sound;) {
    auto reading = (*source)->next();
    const auto piece =
        co_await async::with_deadline(clock_, clock_.now() + kRestoreStall, std::move(reading));
    if (!piece.ok()) {
      co_return trouble_of(RestoreFailure::Storage, piece.error());
    }
    if (piece->empty()) {
      break;
    }
    sound = check.feed(*piece);
    const auto written = file_->write(*piece);
    if (!written.ok()) {
      co_return trouble_of(RestoreFailure::Storage, written.error());
    }
  }
  const auto verdict = check.finish();
  if (!verdict.ok()) {
    co_return RestoreTrouble{RestoreFailure::Verification,
                             baokeeper::Reason::from_text(snapshot::to_string(*verdict.doubt)),
                             verdict.message + " Restore another one."};
  }
  const auto kept = file_->sync();
  if (!kept.ok()) {
    co_return trouble_of(RestoreFailure::Storage, kept.error());
  }
  staged_ = {check.facts().digest, check.facts().bytes};
  seal_key_id_ = check.facts().seal_key_id;
  data_size_ = check.facts().state_size;
  snapshot::Facts facts = check.facts();
  facts.sealed_sums = facts.sealed_sums || takes_vault_data();
  auto doubt = doubt_of(stored_, facts, inputs_.expected, inputs_.force);
  if (!doubt && stored_.manifest && stored_.manifest->digest != staged_.digest) {
    stored_.manifest.reset();  // forced: what it says is of other bytes
  }
  co_return doubt;
}

async::Task<RestoreOutcome> RestoreSteps::find_room() {
  return check_room(clock_, kube_, inputs_, data_size_);
}

async::Task<RestoreOutcome> RestoreSteps::find_leader() {
  auto searching = search_.find(clock_.now() + kSearch);
  auto found = co_await std::move(searching);
  if (!found.ok()) {
    co_return trouble_of(RestoreFailure::Leader,
                         found.error(),
                         "a restore needs a server that leads, also with spec.force: ");
  }
  leader_ = std::move(*found);
  if (inputs_.refuses_copies) {
    if (auto doubt =
            doubt_of_copy(stored_, inputs_.ns + "/" + inputs_.cluster, leader_.health.cluster_id)) {
      co_return doubt;
    }
  }
  const auto* manifest = fitting_manifest(stored_);
  co_return doubt_of_version(
      manifest ? manifest->version : "", leader_.health.version, inputs_.force);
}

async::Task<RestoreOutcome> RestoreSteps::log_in() {
  const auto began = clock_.now();
  auto signing_in = sign_in(clock_, client_, leader_.at, inputs_.login);
  auto answer = co_await std::move(signing_in);
  if (!answer.ok()) {
    co_return trouble_of(RestoreFailure::Login, answer.error());
  }
  token_ = std::move(answer->token);
  // A batch token is not part of the data, and one of few uses would die of being asked for.
  may_ask_ = answer->uses == 0;
  may_probe_ = answer->type == "service" && may_ask_;
  if (answer->lease > seconds{0}) {
    token_expires_ = began + answer->lease;
  }
  co_return std::nullopt;
}

async::Task<RestoreOutcome> RestoreSteps::probe() {
  if (!may_probe_) {
    co_return std::nullopt;
  }
  const auto ask = [this] { return client_.lookup_self(leader_.at, token_); };
  auto asking = patiently(clock_, ask);
  const auto found = co_await std::move(asking);
  if (found.ok()) {
    probe_ = Probe{token_, token_expires_};
  } else if (found.is(ErrorKind::Forbidden)) {
    telemetry::log(telemetry::Level::Warning,
                   "the login may not look up itself (policy default), so whether the snapshot was "
                   "restored may remain unknown");
  } else {
    co_return trouble_of(RestoreFailure::Login, found.error(), "the login cannot be looked up: ");
  }
  co_return std::nullopt;
}

async::Task<RestoreOutcome> RestoreSteps::check_time() {
  if (!may_ask_) {
    co_return std::nullopt;
  }
  auto checking = upload_time_.check(leader_, token_, staged_.size);
  auto trouble = co_await std::move(checking);
  co_return trouble;
}

async::Task<RestoreOutcome> RestoreSteps::graft() {
  if (!inputs_.for_reader) {
    co_return std::nullopt;
  }
  auto made = co_await graft_for(client_, leader_.at, token_, *file_);
  if (!made.ok()) {
    co_return trouble_of(RestoreFailure::Verification, made.error());
  }
  grafted_ = std::move(made).value();
  co_return std::nullopt;
}

async::Task<RestoreOutcome> RestoreSteps::claim() {
  staged_.key = stored_.key;
  if (const auto* manifest = fitting_manifest(stored_)) {
    staged_.taken_at = manifest->taken_at;
    staged_.recovery_login = manifest->recovery_login;
  }
  auto making = claim_.make({leader_.pod, leader_.health.cluster_id}, staged_);
  auto trouble = co_await std::move(making);
  co_return trouble;
}

// To the address of the very pod that the claim names.
async::Task<RestoreOutcome> RestoreSteps::submit() {
  auto at = leader_.at;
  at.server_name = at.server_name.empty() ? at.address : at.server_name;
  at.address = claim_.claim().target_pod_ip;
  auto confirming = confirm_target(at);
  auto trouble = co_await std::move(confirming);
  if (trouble) {
    co_return trouble;
  }
  submission_ = Submission::Unknown;
  if (!tell_(report(cut_off("Ended", "the process ended")))) {
    submission_ = Submission::NotSent;
    co_return cut_off("ReportUnwritable", "the Job could not write its report");
  }
  telemetry::log(telemetry::Level::Info,
                 "sending the snapshot",
                 {{"server", leader_.pod},
                  {"digest", staged_.digest},
                  {"size", std::to_string(staged_.size)}});
  const auto content = file_->read();
  // A grafted snapshot has no sealed checksums. Its seal was checked before.
  auto sending = grafted_.content
                     ? client_.restore(at, token_, *grafted_.content, grafted_.size, true)
                     : client_.restore(
                           at, token_, *content, staged_.size, inputs_.force || takes_vault_data());
  const auto answer = co_await std::move(sending);
  co_return answered(answer);
}

async::Task<RestoreOutcome> RestoreSteps::confirm_target(bao::Endpoint at) {
  const auto now = co_await search_.look(at);
  if (!now.ok()) {
    const bool moved = now.is(ErrorKind::NoLeader);
    co_return RestoreTrouble{
        RestoreFailure::Leader,
        moved ? baokeeper::Reason("LeaderChanged") : baokeeper::Reason("LeaderUnknown"),
        "server " + leader_.pod +
            (moved ? " lost leadership before the snapshot was sent"
                   : " did not answer before the snapshot was sent: " + now.error().message)};
  }
  if (now->cluster_id != leader_.health.cluster_id || now->version != leader_.health.version) {
    co_return RestoreTrouble{
        RestoreFailure::Leader,
        "TargetReplaced",
        "server " + leader_.pod + " changed its cluster or version before the snapshot was sent"};
  }
  if (clock_.wall_now() >= inputs_.deadline) {
    co_return RestoreTrouble{RestoreFailure::Claim,
                             "DeadlinePassed",
                             "the time to fetch and check the snapshot has ended"};
  }
  co_return std::nullopt;
}

RestoreOutcome RestoreSteps::answered(const Result<Done>& answer) {
  if (answer.ok()) {
    submission_ = Submission::Accepted;
    return std::nullopt;
  }
  const auto& error = answer.error();
  if (error.kind == ErrorKind::Unreachable) {
    submission_ = Submission::NotSent;
    return trouble_of(RestoreFailure::Leader, error, "the server cannot be reached: ");
  }
  if (is_refusal(error)) {
    submission_ = Submission::Refused;
    return refused(leader_.pod, error);
  }
  return trouble_of(
      RestoreFailure::Unknown, error, "server " + leader_.pod + " did not confirm the snapshot: ");
}

async::Task<RestoreOutcome> RestoreSteps::verify() {
  const auto* manifest = fitting_manifest(stored_);
  effect_ = std::make_unique<RestoreEffect>(
      clock_,
      client_,
      search_,
      Before{leader_, std::move(probe_), manifest ? manifest->cluster_id : "", staged_.size});
  auto waiting = effect_->await();
  auto trouble = co_await std::move(waiting);
  co_return trouble;
}

}  // namespace baokeeper::job
