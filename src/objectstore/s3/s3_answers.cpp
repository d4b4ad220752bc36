#include "s3_answers.hpp"

#include "digest.hpp"
#include "error_codes.hpp"
#include "numbers.hpp"
#include "object_headers.hpp"
#include "times.hpp"
#include "xml.hpp"

#include "baokeeper/base/base64.hpp"

#include <array>

namespace baokeeper::objectstore {
namespace {

constexpr std::array kS3Codes{
    CodeRow{"NoSuchKey", Problem::ObjectMissing},
    CodeRow{"NoSuchUpload", Problem::ObjectMissing},
    CodeRow{"NoSuchBucket", Problem::BucketMissing},
    CodeRow{"InvalidBucketName", Problem::BucketMissing},
    CodeRow{"InvalidAccessKeyId", Problem::CredentialsRefused},
    CodeRow{"SignatureDoesNotMatch", Problem::CredentialsRefused},
    CodeRow{"InvalidToken", Problem::CredentialsRefused},
    CodeRow{"InvalidClientTokenId", Problem::CredentialsRefused},
    CodeRow{"InvalidIdentityToken", Problem::CredentialsRefused},
    CodeRow{"NotSignedUp", Problem::CredentialsRefused},
    CodeRow{"ExpiredToken", Problem::CredentialsExpired},
    CodeRow{"ExpiredTokenException", Problem::CredentialsExpired},
    CodeRow{"TokenRefreshRequired", Problem::CredentialsExpired},
    CodeRow{"RequestTimeTooSkewed", Problem::ClockWrong},
    CodeRow{"RequestExpired", Problem::ClockWrong},
    CodeRow{"PermanentRedirect", Problem::RegionWrong},
    CodeRow{"TemporaryRedirect", Problem::RegionWrong},
    CodeRow{"AuthorizationHeaderMalformed", Problem::RegionWrong},
    CodeRow{"IllegalLocationConstraintException", Problem::RegionWrong},
    CodeRow{"BadDigest", Problem::ChecksumMismatch},
    CodeRow{"XAmzContentSHA256Mismatch", Problem::ChecksumMismatch},
    CodeRow{"XAmzContentChecksumMismatch", Problem::ChecksumMismatch},
    CodeRow{"IncompleteBody", Problem::ChecksumMismatch},
    CodeRow{"PreconditionFailed", Problem::ObjectExists},
    CodeRow{"InvalidObjectState", Problem::ObjectArchived},
    CodeRow{"EntityTooLarge", Problem::TooLarge},
    CodeRow{"QuotaExceeded", Problem::StoreFull},
    CodeRow{"ServiceQuotaExceeded", Problem::StoreFull},
    CodeRow{"InsufficientStorage", Problem::StoreFull},
    CodeRow{"XMinioStorageFull", Problem::StoreFull},
    CodeRow{"XMinioAdminBucketQuotaExceeded", Problem::StoreFull},
    CodeRow{"SlowDown", Problem::Throttled},
    CodeRow{"SlowDownRead", Problem::Throttled},
    CodeRow{"SlowDownWrite", Problem::Throttled},
    CodeRow{"Throttling", Problem::Throttled},
    CodeRow{"ThrottlingException", Problem::Throttled},
    CodeRow{"RequestLimitExceeded", Problem::Throttled},
    CodeRow{"TooManyRequests", Problem::Throttled},
    CodeRow{"RequestTimeout", Problem::TimedOut},
    CodeRow{"InternalError", Problem::StoreFailing},
    CodeRow{"ServiceUnavailable", Problem::StoreFailing},
    CodeRow{"OperationAborted", Problem::StoreFailing},
    CodeRow{"ConditionalRequestConflict", Problem::StoreFailing},  // "try again"
};

Problem problem_of_s3_status(int status) {
  switch (status) {
    case 301:
    case 307:
    case 308:
      return Problem::RegionWrong;
    case 501:
      return Problem::RequestInvalid;
    default:
      return problem_of_status(status);
  }
}

/// A member of an error document, also inside another (STS wraps it), or "".
std::string told(const std::string& body, std::string_view member) {
  const Result<XmlElement> root = parse_xml(body);
  if (!root.ok()) {
    return {};
  }
  if (root->name == "Error") {
    return std::string(root->child_text(member));
  }
  const XmlElement* inner = root->child("Error");
  return inner == nullptr ? std::string() : std::string(inner->child_text(member));
}

Error malformed(const char* what) { return malformed_answer(what, "S3"); }

}  // namespace

// A redirect names a region too, and means another endpoint.
std::string region_wanted(const net::HttpResponse& answer) {
  const std::string code = told(answer.body, "Code");
  const bool is_bare = answer.status == 400 && code.empty();  // of a HEAD
  if (!is_bare && code != "AuthorizationHeaderMalformed") {
    return {};
  }
  const std::string_view of_bucket = answer.headers.get("x-amz-bucket-region");
  return of_bucket.empty() ? told(answer.body, "Region") : std::string(of_bucket);
}

std::optional<Verdict> judge_s3(const Call& call, const net::HttpResponse& answer) {
  const bool success = answer.status / 100 == 2;
  if (success && !call.success_may_fail) {
    return std::nullopt;
  }
  const std::string code = told(answer.body, "Code");
  if (success && code.empty()) {
    return std::nullopt;
  }
  const auto known = problem_of_code(kS3Codes, code);
  const Problem guess = success ? Problem::StoreFailing : problem_of_s3_status(answer.status);
  return Verdict{known.value_or(guess), code};
}

Result<ObjectInfo> read_s3_info(const std::string& key, const net::Headers& headers) {
  auto info = read_object_headers(key, headers, "x-amz-meta-");
  return info ? Result<ObjectInfo>(std::move(*info)) : malformed("object");
}

Result<Listing> read_s3_list(const std::string& body) {
  const Result<XmlElement> root = parse_xml(body);
  if (!root.ok() || root->name != "ListBucketResult") {
    return malformed("list");
  }
  Listing page;
  for (const XmlElement& element : root->children) {
    if (element.name != "Contents") {
      continue;
    }
    ObjectInfo info;
    info.key = element.child_text("Key");
    const auto size = number_of(element.child_text("Size"));
    const auto modified = parse_iso_date(element.child_text("LastModified"));
    if (info.key.empty() || !size || !modified) {
      return malformed("list");
    }
    info.size = *size;
    info.modified = *modified;
    page.objects.push_back(std::move(info));
  }
  if (root->child_text("IsTruncated") == "true") {
    page.next = root->child_text("NextContinuationToken");
    if (page.next.empty()) {
      return malformed("list");
    }
  }
  return page;
}

Result<std::string> read_upload_id(const std::string& body) {
  const Result<XmlElement> root = parse_xml(body);
  if (!root.ok() || root->child_text("UploadId").empty()) {
    return malformed("multipart upload");
  }
  return std::string(root->child_text("UploadId"));
}

std::vector<std::string> read_upload_ids(const std::string& body, const std::string& key) {
  std::vector<std::string> ids;
  const Result<XmlElement> root = parse_xml(body);
  if (!root.ok()) {
    return ids;
  }
  for (const XmlElement& element : root->children) {
    if (element.name == "Upload" && element.child_text("Key") == key) {
      ids.emplace_back(element.child_text("UploadId"));
    }
  }
  return ids;
}

std::string complete_body(const std::vector<StoredPart>& parts) {
  std::string body = "<CompleteMultipartUpload xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">";
  for (std::size_t i = 0; i < parts.size(); ++i) {
    body += "<Part>";
    if (!parts[i].checksum.empty()) {
      body += "<ChecksumCRC32C>" + base64_encode(parts[i].checksum) + "</ChecksumCRC32C>";
    }
    body += "<ETag>" + xml_escape(parts[i].etag) + "</ETag><PartNumber>" + std::to_string(i + 1) +
            "</PartNumber></Part>";
  }
  return body + "</CompleteMultipartUpload>";
}

std::string composite_checksum(Algorithm algorithm, const std::vector<StoredPart>& parts) {
  Digest digest(algorithm);
  for (const StoredPart& part : parts) {
    digest.update(part.checksum);
  }
  return base64_encode(digest.finish()) + "-" + std::to_string(parts.size());
}

}  // namespace baokeeper::objectstore
