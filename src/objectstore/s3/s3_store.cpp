#include "s3_store.hpp"

#include "s3/parts_verifier.hpp"
#include "s3/s3_answers.hpp"
#include "s3/s3_upload.hpp"
#include "store_limits.hpp"
#include "transfer/resuming_download.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <utility>

namespace baokeeper::objectstore {

net::Headers storage_headers(const Target& target, async::WallTime now) {
  net::Headers headers;
  if (!target.storage_class.empty()) {
    headers.add("x-amz-storage-class", target.storage_class);
  }
  if (!target.encryption_key.empty()) {
    headers.add("x-amz-server-side-encryption", "aws:kms");
    headers.add("x-amz-server-side-encryption-aws-kms-key-id", target.encryption_key);
  }
  if (target.lock) {
    headers.add("x-amz-object-lock-mode", target.lock->compliance ? "COMPLIANCE" : "GOVERNANCE");
    headers.add("x-amz-object-lock-retain-until-date",
                format_rfc3339(std::chrono::time_point_cast<std::chrono::system_clock::duration>(
                    now + target.lock->duration)));
  }
  return headers;
}

S3Store::S3Store(boost::asio::io_context& context,
                 async::Clock& clock,
                 Target target,
                 Way way,
                 std::unique_ptr<KeySource> keys)
    : context_(context),
      clock_(clock),
      target_(std::move(target)),
      base_(std::move(way.base)),
      http_(context, clock, client_limits(target_.concurrency)),
      dialect_(clock,
               std::move(keys),
               target_.region,
               way.origin.host_header(),
               way.origin.tls != nullptr),
      caller_(clock, http_, dialect_, way.origin, std::move(way.place), target_.patience) {}

std::string S3Store::path(const std::string& key) const {
  return base_ + "/" + percent_encoded(key, "/");
}

Call S3Store::call(const char* purpose, const char* method, const std::string& key) const {
  Call made;
  made.purpose = purpose;
  made.key = key;
  made.method = method;
  made.path = path(key);
  return made;
}

async::Task<Result<ObjectInfo>> S3Store::put_stream(std::string key,
                                                    Content& content,
                                                    Metadata metadata) {
  if (!is_key(key) || !is_metadata(metadata)) {
    co_return caller_.error(
        Problem::RequestInvalid, call("store", "PUT", key), "its name or metadata");
  }
  UploadInputs inputs{key,
                      path(key),
                      base_ + "/",
                      std::move(metadata),
                      content,
                      target_.part_size,
                      target_.concurrency,
                      storage_headers(target_, clock_.wall_now())};
  const auto ask = [this, key] { return look_up(key); };
  S3Upload upload(context_, caller_, std::move(inputs), ask);
  auto running = upload.run();
  Result<ObjectInfo> done = co_await std::move(running);
  co_return tidy(std::move(done));
}

async::Task<Result<std::unique_ptr<Download>>> S3Store::get_stream(std::string key) {
  if (!is_key(key)) {
    co_return caller_.error(Problem::ObjectMissing, call("read", "GET", key));
  }
  const auto read = [plain = call("read", "GET", key)](std::uint64_t offset,
                                                       const net::Headers& first) {
    Call made = plain;
    made.headers.add("x-amz-checksum-mode", "ENABLED");
    if (offset > 0) {
      made.headers.add("range", "bytes=" + std::to_string(offset) + "-");
      made.headers.add("if-match", std::string(first.get("ETag")));
    }
    return made;
  };
  const auto info = [key](const net::Headers& headers) -> Result<Told> {
    Result<ObjectInfo> told = read_s3_info(key, headers);
    RETURN_IF_ERROR(told);
    auto verifier = verify_parts(*told, headers);
    return Told{tidy(std::move(*told)), std::move(verifier)};
  };
  auto opening = open_download(caller_, read, info);
  Result<std::unique_ptr<Download>> download = co_await std::move(opening);
  co_return download;
}

// With what is ours, which tells whose object it is. S3 says in the body of a refusal what is
// wrong, and no answer to a HEAD has a body: a wrong region is a bare 400, a wrong secret and a
// missing right are the same bare 403. So then the same is asked by a GET.
async::Task<Result<ObjectInfo>> S3Store::look_up(std::string key) {
  for (bool explained = false;; explained = true) {
    Call ask = call("look for", "HEAD", key);
    const Outcome outcome = co_await caller_.send(std::move(ask));
    if (outcome.answer.ok()) {
      co_return read_s3_info(key, outcome.answer->headers);
    }
    const Error& refusal = outcome.answer.error();
    const bool bare = refusal.http_status == 400 || refusal.http_status == 403;
    if (!bare || explained) {
      co_return refusal;
    }
    Call again = call("look for", "GET", key);
    again.headers.add("range", "bytes=0-0");
    const Result<std::unique_ptr<net::HttpStream>> words = co_await caller_.open(std::move(again));
    constexpr int kEmpty = 416;  // it is there, and has no first byte
    if (!words.ok() && words.error().http_status != kEmpty) {
      co_return words.error();
    }
  }
}

async::Task<Result<ObjectInfo>> S3Store::head(std::string key) {
  if (!is_key(key)) {
    co_return caller_.error(Problem::ObjectMissing, call("look for", "HEAD", key));
  }
  Result<ObjectInfo> found = co_await look_up(key);
  co_return tidy(std::move(found));
}

async::Task<Result<Listing>> S3Store::list(std::string prefix, std::string from) {
  Call ask = call("list", "GET", {});
  ask.key = prefix;
  ask.query = {{"list-type", "2"}, {"prefix", prefix}};
  if (!from.empty()) {
    ask.query.emplace_back("continuation-token", from);
  }
  const Outcome outcome = co_await caller_.send(std::move(ask));
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  co_return read_s3_list(outcome.answer->body);
}

async::Task<Result<Done>> S3Store::remove(std::string key) {
  if (!is_key(key)) {
    co_return Done{};
  }
  Call end = call("remove", "DELETE", key);
  const Outcome outcome = co_await caller_.send(std::move(end));
  if (outcome.answer.ok()) {
    note_versions(outcome.answer->headers);
  }
  co_return removed(outcome);
}

// To delete the version too would take another right, and what the versions are there for: that who
// has these credentials cannot destroy all backups.
void S3Store::note_versions(const net::Headers& headers) {
  if (headers.get("x-amz-delete-marker") != "true" || std::exchange(versions_noted_, true)) {
    return;
  }
  telemetry::log(telemetry::Level::Info,
                 "the bucket keeps old versions: a deleted object takes up space until a lifecycle "
                 "rule of the bucket removes it",
                 {{"bucket", target_.bucket}});
}

}  // namespace baokeeper::objectstore
