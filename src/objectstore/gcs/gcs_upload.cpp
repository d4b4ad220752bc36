#include "gcs_upload.hpp"

#include "baokeeper/async/grace.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

namespace baokeeper::objectstore {
namespace {

constexpr std::uint64_t kUnit = 256u << 10;  // chunks but the last are multiples of it
constexpr std::uint64_t kSlice = 16u << 20;  // of a part that is sent again, and copied for it
constexpr std::chrono::seconds kGrace{15};   // for taking an upload back

std::string json_metadata(const Metadata& metadata, const std::string& storage_class = {}) {
  boost::json::object members;
  for (const auto& [name, value] : metadata) {
    members[name] = value;
  }
  boost::json::object resource;
  resource["contentType"] = "application/octet-stream";
  resource["metadata"] = std::move(members);
  if (!storage_class.empty()) {
    resource["storageClass"] = storage_class;
  }
  return boost::json::serialize(resource);
}

}  // namespace

GcsUpload::GcsUpload(boost::asio::io_context& context,
                     Caller& caller,
                     UploadInputs inputs,
                     std::string begin_path,
                     Keeping keeping,
                     LookUp look_up)
    : context_(context),
      caller_(caller),
      inputs_(std::move(inputs)),
      begin_path_(std::move(begin_path)),
      keeping_(std::move(keeping)),
      look_up_(std::move(look_up)),
      filler_(inputs_.content,
              PartPlan{(inputs_.part_size + kUnit - 1) / kUnit * kUnit, kMostChunks},
              Algorithm::None),
      turn_(context),
      ours_(random_name()) {
  filler_.count_crc();
}

Call GcsUpload::call(const char* method) const {
  Call made;
  made.purpose = "store";
  made.key = inputs_.key;
  made.method = method;
  made.path = inputs_.path;
  return made;
}

Call GcsUpload::session_call(const char* method) const {
  Call made = call(method);
  made.path = session_.reveal();
  made.other_success = 308;
  return made;
}

// The digest is known here only when one part holds everything; see with_digest().
std::string GcsUpload::resource() const {
  Metadata metadata = inputs_.metadata;
  metadata[kOwnName] = ours_;
  const std::string digest = filler_.ended() ? inputs_.content.sha256() : "";
  if (!digest.empty()) {
    metadata["sha256"] = digest;
  }
  return json_metadata(metadata, keeping_.storage_class);
}

async::Task<Result<ObjectInfo>> GcsUpload::run() {
  Result<Part> first = co_await filler_.fill();
  CO_RETURN_IF_ERROR(first);
  Result<ObjectInfo> result;
  std::exception_ptr thrown;
  try {
    result = co_await put(std::move(*first));
  } catch (...) {
    thrown = std::current_exception();
  }
  if (!object_ && !session_.empty()) {
    // A cancelled task could not send anything any more: its cancellation is noted in `thrown`.
    co_await boost::asio::this_coro::reset_cancellation_state(
        boost::asio::enable_terminal_cancellation());
    auto taking_back = abort();
    co_await async::with_grace(context_, caller_.clock(), kGrace, std::move(taking_back));
  }
  if (thrown) {
    std::rethrow_exception(thrown);
  }
  co_return result;
}

async::Task<Result<ObjectInfo>> GcsUpload::put(Part first) {
  const Result<Done> begun = co_await begin();
  CO_RETURN_IF_ERROR(begun);
  // Two at once: one on its way, and one that waits for its turn or is being filled.
  PartSender sender(context_, filler_, *this, std::min(inputs_.concurrency, 2u));
  auto sending = sender.run(std::move(first));
  Result<Done> sent = co_await std::move(sending);
  if (sent.ok() && !object_) {
    const auto nothing = std::make_shared<const std::string>();
    auto closing = send_bytes(nothing, true);
    sent = co_await std::move(closing);
  }
  if (!sent.ok()) {
    auto settling =
        settle(caller_, call("PUT"), sent.error(), in_doubt_, look_up_, ours_, filler_.total());
    Result<ObjectInfo> settled = co_await std::move(settling);
    co_return settled;
  }
  auto finishing = finish();
  Result<ObjectInfo> done = co_await std::move(finishing);
  co_return done;
}

async::Task<Result<Done>> GcsUpload::begin() {
  Call start = call("POST");
  start.path = begin_path_;
  start.query = {{"uploadType", "resumable"}, {"name", inputs_.key}, {"ifGenerationMatch", "0"}};
  if (!keeping_.encryption_key.empty()) {
    start.query.emplace_back("kmsKeyName", keeping_.encryption_key);
  }
  start.headers.add("Content-Type", "application/json; charset=UTF-8");
  start.headers.add("X-Upload-Content-Type", "application/octet-stream");
  start.body = std::make_shared<const std::string>(resource());
  const Outcome outcome = co_await caller_.send(start);
  if (!outcome.answer.ok()) {
    // Only a bucket can be missing here.
    const bool missing = problem_of(outcome.answer.error()) == Problem::ObjectMissing;
    co_return missing ? caller_.error(Problem::BucketMissing, start) : outcome.answer.error();
  }
  const Url location = split_url(outcome.answer->headers.get("Location"), "/");
  if (!location.has_scheme || location.target.empty()) {
    co_return caller_.error(Problem::AnswerMalformed, start, "an upload has no place");
  }
  // Whatever host it names, it is the one that was asked.
  session_ = Sensitive<std::string>(std::string(location.target));
  co_return Done{};
}

// Chunks go in their order, whatever number of parts is ready.
async::Task<Result<Done>> GcsUpload::send_part(Part part) {
  while (part.number != next_) {
    co_await turn_.wait();
  }
  const bool is_last = filler_.ended() && part.number == filler_.parts();
  auto sending = send_bytes(part.bytes, is_last);
  const Result<Done> sent = co_await std::move(sending);
  if (sent.ok()) {
    ++next_;
    turn_.notify_all();
  }
  co_return sent;
}

// After a failure the store is asked how much it has, and gets the rest.
async::Task<Result<Done>> GcsUpload::send_bytes(std::shared_ptr<const std::string> bytes,
                                                bool is_last) {
  const std::uint64_t end = at_ + bytes->size();
  async::Backoff backoff = caller_.backoff();
  unsigned tries = 0;
  while (!object_ && (kept_ < end || is_last)) {
    const std::uint64_t before = kept_;
    auto stepping = take_step(bytes, is_last);
    Result<Done> step = co_await std::move(stepping);
    const bool moved = kept_ > before;
    tries = moved ? 0 : tries + 1;
    if (step.ok() && (moved || object_)) {
      continue;
    }
    const std::optional<Problem> problem =
        step.ok() ? Problem::StoreFailing : problem_of(step.error());
    if (!problem || !may_pass(*problem) || tries >= caller_.patience().tries) {
      co_return step.ok() ? caller_.error(Problem::StoreFailing, call("PUT")) : step.error();
    }
    in_doubt_ = in_doubt_ || is_last;
    const async::Duration pause = backoff.next(caller_.clock().now());
    co_await caller_.clock().sleep_for(pause);
    const Result<Done> asked = co_await ask_how_far();
    CO_RETURN_IF_ERROR(asked);
    tries = kept_ > before ? 0 : tries;
  }
  at_ = end;
  co_return Done{};
}

async::Task<Result<Done>> GcsUpload::take_step(std::shared_ptr<const std::string> bytes,
                                               bool is_last) {
  const std::uint64_t all = at_ + bytes->size();
  const std::uint64_t end = kept_ == at_ ? all : std::min(all, kept_ + kSlice);
  Call put = session_call("PUT");
  put.once = true;
  const std::string total = is_last && end == all ? std::to_string(end) : "*";
  if (kept_ == end) {
    put.headers.add("Content-Range", "bytes */" + total);
  } else {
    put.headers.add("Content-Range",
                    "bytes " + std::to_string(kept_) + "-" + std::to_string(end - 1) + "/" + total);
    put.body = kept_ == at_
                   ? bytes
                   : std::make_shared<const std::string>(bytes->substr(kept_ - at_, end - kept_));
  }
  const Outcome outcome = co_await caller_.send(std::move(put));
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  co_return read_step(*outcome.answer);
}

async::Task<Result<Done>> GcsUpload::ask_how_far() {
  Call ask = session_call("PUT");
  ask.headers.add("Content-Range", "bytes */*");
  const Outcome outcome = co_await caller_.send(std::move(ask));
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  co_return read_step(*outcome.answer);
}

Result<Done> GcsUpload::read_step(const net::HttpResponse& answer) {
  if (answer.status != 308) {
    Result<GcsObject> object = read_gcs_object(answer.body);
    RETURN_IF_ERROR(object);
    object_ = std::move(*object);
    return Done{};
  }
  const std::optional<std::uint64_t> kept = read_kept(answer.headers);
  if (!kept || *kept < at_) {
    return caller_.error(Problem::AnswerMalformed, call("PUT"), "bytes that it had are gone");
  }
  kept_ = *kept;
  return Done{};
}

async::Task<Result<ObjectInfo>> GcsUpload::finish() {
  GcsObject object = *object_;
  const bool is_right =
      object.info.size == filler_.total() && (!object.crc32c || *object.crc32c == filler_.crc());
  if (!is_right) {
    Call end = call("DELETE");
    end.query = {{"ifGenerationMatch", object.generation}};
    const Outcome ignored = co_await caller_.send(std::move(end));
    co_return caller_.error(Problem::ChecksumMismatch, call("PUT"));
  }
  auto adding = with_digest(std::move(object));
  Result<ObjectInfo> done = co_await std::move(adding);
  co_return done;
}

// Metadata are taken before content, so the digest of a long content comes after it. Who may only
// create objects may not do this: the object is as right without.
async::Task<Result<ObjectInfo>> GcsUpload::with_digest(GcsObject object) {
  const std::string digest = inputs_.content.sha256();
  if (!digest.empty() && !object.info.metadata.contains("sha256")) {
    Metadata metadata = inputs_.metadata;
    metadata[kOwnName] = ours_;
    metadata["sha256"] = digest;
    Call change = call("PATCH");
    change.query = {{"ifGenerationMatch", object.generation}};
    change.headers.add("Content-Type", "application/json; charset=UTF-8");
    change.body = std::make_shared<const std::string>(json_metadata(metadata));
    const Outcome outcome = co_await caller_.send(std::move(change));
    if (outcome.answer.ok()) {
      object.info.metadata["sha256"] = digest;
    } else {
      telemetry::log(telemetry::Level::Warning,
                     "the object is stored, and its SHA-256 could not be kept with it",
                     {{"key", inputs_.key}, {"why", outcome.answer.error().message}});
    }
  }
  co_return std::move(object.info);
}

async::Task<void> GcsUpload::abort() {
  Call end = session_call("DELETE");
  end.other_success = 499;  // what the store answers when it has ended one
  auto ending = caller_.send(std::move(end));
  co_await std::move(ending);  // where it fails, it ends by itself within a week
}

}  // namespace baokeeper::objectstore
