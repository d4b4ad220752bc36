#include "s3_dialect.hpp"

#include "digest.hpp"
#include "s3/aws_places.hpp"
#include "s3/s3_answers.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <algorithm>

namespace baokeeper::objectstore {
namespace {

constexpr const char* kUnsigned = "UNSIGNED-PAYLOAD";
constexpr const char* kContentHash = "x-amz-content-sha256";

bool is_checksum(std::string_view header) { return header.starts_with("x-amz-checksum-"); }

bool has_checksum(const net::Headers& headers) {
  return std::any_of(
      headers.begin(), headers.end(), [](const auto& header) { return is_checksum(header.first); });
}

}  // namespace

async::Task<Result<net::HttpRequest>> S3Dialect::prepare(const Call& call) {
  const Result<std::optional<AccessKey>> key = co_await keys_->current();
  CO_RETURN_IF_ERROR(key);
  co_return request(call, *key);
}

std::string S3Dialect::payload_hash(const Call& call) const {
  if (!call.payload_hash.empty() || !call.body) {
    return call.body ? call.payload_hash : std::string(kEmptyHash);
  }
  return has_checksum(call.headers) && sends_checksums_ && !signs_bodies_
             ? kUnsigned
             : to_hex(digest_of(Algorithm::Sha256, *call.body));
}

// Several parts are on their way when the first refusal comes, so what counts is how this one was
// sent, and not what another has taught meanwhile.
bool S3Dialect::learn(const Call& call, const net::HttpResponse& answer, const net::Headers& sent) {
  if (learn_region(answer)) {
    return true;
  }
  const auto verdict = judge(call, answer);
  if (!verdict) {
    return false;
  }
  if (verdict->problem == Problem::RequestInvalid && has_checksum(sent)) {
    sends_checksums_ = false;
    return true;
  }
  if (verdict->problem == Problem::AccessDenied && sent.get(kContentHash) == kUnsigned) {
    signs_bodies_ = true;
    return true;
  }
  return false;
}

net::HttpRequest S3Dialect::request(const Call& call, const std::optional<AccessKey>& key) const {
  SignedParts parts;
  parts.method = call.method;
  parts.path = call.path;
  parts.query = call.query;
  for (const auto& [name, value] : call.headers) {
    if (sends_checksums_ || !is_checksum(name)) {
      parts.headers.add(name, value);
    }
  }
  // Under Object Lock a store wants one of the two, and all of them know this one.
  if (!sends_checksums_ && call.body && has_checksum(call.headers)) {
    parts.headers.add("content-md5", base64_encode(digest_of(Algorithm::Md5, *call.body)));
  }
  parts.payload_hash = payload_hash(call);
  net::HttpRequest made;
  made.method = call.method;
  made.target = call.path;
  if (!call.query.empty()) {
    made.target += "?" + query_text(call.query);
  }
  if (!key) {
    made.headers = std::move(parts.headers);
    return made;
  }
  const async::WallTime now = clock_.wall_now();
  parts.headers.add(kContentHash, parts.payload_hash);
  parts.headers.add("x-amz-date", amz_date(now));
  if (!key->session_token.empty()) {
    parts.headers.add("x-amz-security-token", key->session_token.reveal());
  }
  made.headers = parts.headers;
  parts.headers.add("host", host_);  // signed here, and written by whoever sends
  made.headers.add("Authorization", authorization(parts, scope_, *key, now));
  return made;
}

std::optional<Verdict> S3Dialect::judge(const Call& call, const net::HttpResponse& answer) const {
  return judge_s3(call, answer);
}

bool S3Dialect::learn_region(const net::HttpResponse& answer) {
  const std::string region = region_wanted(answer);
  if (!is_region(region) || region == scope_.region) {
    return false;
  }
  telemetry::log(telemetry::Level::Info,
                 "the object store wants another region than the target names; set region to it",
                 {{"host", host_}, {"region", region}, {"named", scope_.region}});
  scope_.region = region;
  return true;
}

std::string S3Dialect::right_for(const Call& call) const {
  const auto has = [&](std::string_view name) {
    return std::any_of(
        call.query.begin(), call.query.end(), [&](const auto& pair) { return pair.first == name; });
  };
  if (call.method == "DELETE") {
    return has("uploadId") ? "s3:AbortMultipartUpload" : "s3:DeleteObject";
  }
  if (call.method == "PUT" || call.method == "POST") {
    return "s3:PutObject";
  }
  if (has("uploads")) {
    return "s3:ListBucketMultipartUploads";
  }
  return has("list-type") ? "s3:ListBucket"
                          : "s3:GetObject; without s3:ListBucket a missing object is refused too";
}

}  // namespace baokeeper::objectstore
