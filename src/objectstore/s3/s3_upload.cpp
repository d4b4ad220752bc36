#include "s3_upload.hpp"

#include "uri.hpp"
#include "xml.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/grace.hpp"
#include "baokeeper/base/base64.hpp"

#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/this_coro.hpp>

#include <array>

namespace baokeeper::objectstore {
namespace {

constexpr const char* kPurpose = "store";
// CRC32C is what most stores take: Cloudflare R2 refuses SHA-256 on parts. The snapshot's own
// SHA-256 is in its manifest.
constexpr const char* kChecksum = "x-amz-checksum-crc32c";
constexpr std::chrono::seconds kS3Grace{15};  // for taking an upload back
constexpr std::array<std::chrono::milliseconds, 4> kAbortPauses{std::chrono::milliseconds{50},
                                                                std::chrono::milliseconds{200},
                                                                std::chrono::milliseconds{1000},
                                                                std::chrono::milliseconds{3000}};

}  // namespace

S3Upload::S3Upload(boost::asio::io_context& context,
                   Caller& caller,
                   UploadInputs inputs,
                   LookUp look_up)
    : context_(context),
      caller_(caller),
      inputs_(std::move(inputs)),
      look_up_(std::move(look_up)),
      filler_(inputs_.content, PartPlan{inputs_.part_size}, Algorithm::Crc32c),
      ours_(random_name()) {}

Call S3Upload::call(const char* method) const {
  Call made;
  made.purpose = kPurpose;
  made.key = inputs_.key;
  made.method = method;
  made.path = inputs_.path;
  return made;
}

net::Headers S3Upload::object_headers() const {
  net::Headers headers;
  headers.add("content-type", "application/octet-stream");
  for (const auto& [name, value] : inputs_.headers) {
    headers.add(name, value);
  }
  for (const auto& [name, value] : inputs_.metadata) {
    headers.add("x-amz-meta-" + name, value);
  }
  headers.add(std::string("x-amz-meta-") + kOwnName, ours_);
  return headers;
}

async::Task<Result<ObjectInfo>> S3Upload::run() {
  Result<Part> first = co_await filler_.fill();
  CO_RETURN_IF_ERROR(first);
  if (filler_.ended()) {
    auto putting = put_whole(std::move(*first));
    Result<ObjectInfo> put = co_await std::move(putting);
    co_return put;
  }
  Result<ObjectInfo> result;
  std::exception_ptr thrown;
  try {
    result = co_await put_parts(std::move(*first));
  } catch (...) {
    thrown = std::current_exception();
  }
  if ((!completed_ && !upload_id_.empty()) || has_strays_) {
    // A cancelled task could not send anything any more: its cancellation is noted in `thrown`.
    co_await boost::asio::this_coro::reset_cancellation_state(
        boost::asio::enable_terminal_cancellation());
    auto taking_back = take_back();
    co_await async::with_grace(context_, caller_.clock(), kS3Grace, std::move(taking_back));
  }
  if (thrown) {
    std::rethrow_exception(thrown);
  }
  co_return result;
}

async::Task<Result<ObjectInfo>> S3Upload::put_whole(Part only) {
  Call put = call("PUT");
  const std::string expected = inputs_.content.sha256();
  if (!expected.empty() && expected != to_hex(digest_of(Algorithm::Sha256, *only.bytes))) {
    co_return caller_.error(Problem::ChecksumMismatch, put, "in memory, before it was sent");
  }
  put.headers = object_headers();
  put.headers.add(kChecksum, base64_encode(only.digest));
  if (!expected.empty()) {
    put.headers.add("x-amz-meta-sha256", expected);
  }
  put.body = only.bytes;
  auto sending = send_if_free(std::move(put));
  const Outcome outcome = co_await std::move(sending);
  if (!outcome.answer.ok()) {
    auto settling = settled(outcome.answer.error(), outcome.in_doubt);
    Result<ObjectInfo> result = co_await std::move(settling);
    co_return result;
  }
  co_return stored(true);
}

async::Task<Result<ObjectInfo>> S3Upload::put_parts(Part first) {
  const Result<Done> created = co_await create();
  CO_RETURN_IF_ERROR(created);
  PartSender sender(context_, filler_, *this, inputs_.concurrency);
  auto sending = sender.run(std::move(first));
  const Result<Done> sent = co_await std::move(sending);
  CO_RETURN_IF_ERROR(sent);
  Result<ObjectInfo> done = co_await complete();
  co_return done;
}

async::Task<Result<Done>> S3Upload::create() {
  Call make = call("POST");
  make.query = {{"uploads", ""}};
  make.headers = object_headers();
  make.headers.add(std::string("x-amz-meta-") + kPartSizeName, std::to_string(inputs_.part_size));
  make.headers.add("x-amz-checksum-algorithm", "CRC32C");
  has_strays_ = true;  // until there is an answer, and the first one
  const Outcome outcome = co_await caller_.send(std::move(make));
  has_strays_ = outcome.in_doubt;
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  Result<std::string> id = read_upload_id(outcome.answer->body);
  CO_RETURN_IF_ERROR(id);
  upload_id_ = std::move(*id);
  co_return Done{};
}

async::Task<Result<Done>> S3Upload::send_part(Part part) {
  Call put = call("PUT");
  put.query = {{"partNumber", std::to_string(part.number)}, {"uploadId", upload_id_}};
  const std::string checksum = base64_encode(part.digest);
  put.headers.add(kChecksum, checksum);
  put.body = part.bytes;
  const Outcome outcome = co_await caller_.send(put);
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  const net::Headers& told = outcome.answer->headers;
  const std::string_view seen = told.get(kChecksum);
  if (!seen.empty() && seen != checksum) {
    co_return caller_.error(Problem::ChecksumMismatch, put);
  }
  if (told.get("ETag").empty()) {
    co_return caller_.error(Problem::AnswerMalformed, put, "a part has no ETag");
  }
  if (parts_.size() < part.number) {
    parts_.resize(part.number);
  }
  // A store that knows no checksums wants none at the end either.
  parts_[part.number - 1] = {std::string(told.get("ETag")),
                             seen.empty() ? std::string() : part.digest};
  co_return Done{};
}

async::Task<Result<ObjectInfo>> S3Upload::complete() {
  Call finish = call("POST");
  finish.query = {{"uploadId", upload_id_}};
  finish.headers.add("content-type", "application/xml");
  finish.body = std::make_shared<const std::string>(complete_body(parts_));
  finish.success_may_fail = true;
  auto sending = send_if_free(finish);
  const Outcome outcome = co_await std::move(sending);
  if (!outcome.answer.ok()) {
    auto settling = settled(outcome.answer.error(), outcome.in_doubt);
    Result<ObjectInfo> result = co_await std::move(settling);
    completed_ = result.ok();
    co_return result;
  }
  completed_ = true;
  const Result<XmlElement> told = parse_xml(outcome.answer->body);
  const std::string checksum = told.ok() ? std::string(told->child_text("ChecksumCRC32C")) : "";
  if (!checksum.empty() && checksum.find('-') != std::string::npos &&
      checksum != composite_checksum(Algorithm::Crc32c, parts_)) {
    co_return caller_.error(Problem::ChecksumMismatch, finish);
  }
  co_return stored(false);
}

async::Task<Result<ObjectInfo>> S3Upload::settled(Error error, bool in_doubt) {
  return settle(caller_, call("PUT"), std::move(error), in_doubt, look_up_, ours_, filler_.total());
}

// The request that makes the object, on condition that there is none. A store that does not know
// such conditions says so (501) and is asked first instead.
async::Task<Outcome> S3Upload::send_if_free(Call last) {
  Call conditional = last;
  conditional.headers.add("if-none-match", "*");
  auto sending = caller_.send(std::move(conditional));
  Outcome outcome = co_await std::move(sending);
  if (outcome.answer.ok() || outcome.answer.error().http_status != 501) {
    co_return outcome;
  }
  auto looking = look_up_();
  const Result<ObjectInfo> found = co_await std::move(looking);
  if (found.ok()) {
    co_return Outcome{caller_.error(Problem::ObjectExists, last), outcome.in_doubt};
  }
  if (problem_of(found.error()) != Problem::ObjectMissing) {
    co_return Outcome{found.error(), outcome.in_doubt};
  }
  auto again = caller_.send(std::move(last));
  outcome = co_await std::move(again);
  co_return outcome;
}

async::Task<void> S3Upload::take_back() {
  if (!completed_ && !upload_id_.empty()) {
    co_await abort(upload_id_);
  }
  if (has_strays_) {
    co_await abort_strays();
  }
}

// A part whose transfer was broken off may still be taken in while the upload ends, and then keeps
// it alive: it has ended when it is no longer known. Where that fails, the bucket's lifecycle rule
// is what is left.
async::Task<void> S3Upload::abort(std::string upload_id) {
  for (const std::chrono::milliseconds pause : kAbortPauses) {
    co_await caller_.clock().sleep_for(pause);
    Call end = call("DELETE");
    end.query = {{"uploadId", upload_id}};
    const Outcome outcome = co_await caller_.send(std::move(end));
    if (!outcome.answer.ok()) {
      co_return;
    }
  }
}

// Nobody else uploads under a key that is ours.
async::Task<void> S3Upload::abort_strays() {
  Call ask = call("GET");
  ask.path = inputs_.bucket_path;
  ask.query = {{"uploads", ""}, {"prefix", inputs_.key}};
  const Outcome outcome = co_await caller_.send(std::move(ask));
  if (!outcome.answer.ok()) {
    co_return;
  }
  for (const std::string& id : read_upload_ids(outcome.answer->body, inputs_.key)) {
    co_await abort(id);
  }
}

ObjectInfo S3Upload::stored(bool with_digest) const {
  ObjectInfo info;
  info.key = inputs_.key;
  info.size = filler_.total();
  info.modified = caller_.clock().wall_now();
  info.sha256 = with_digest ? inputs_.content.sha256() : std::string();
  info.metadata = inputs_.metadata;
  return info;
}

}  // namespace baokeeper::objectstore
