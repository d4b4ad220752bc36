#include "baokeeper/job/restore_report.hpp"

#include "../common/message_text.hpp"

#include "baokeeper/snapshot/manifest.hpp"

#include <boost/json.hpp>

#include <array>

namespace baokeeper::job {
namespace {

namespace json = boost::json;

struct FailureRow {
  RestoreFailure word;
  std::string_view text;
  int exit_code;
  Submission submission;  // the only one that it can come with
};

constexpr std::array kFailures{
    FailureRow{RestoreFailure::None, "", 0, Submission::Accepted},
    FailureRow{RestoreFailure::Config, "Config", 1, Submission::NotSent},
    FailureRow{RestoreFailure::Login, "Login", 2, Submission::NotSent},
    FailureRow{RestoreFailure::Leader, "Leader", 3, Submission::NotSent},
    FailureRow{RestoreFailure::Storage, "Storage", 5, Submission::NotSent},
    FailureRow{RestoreFailure::Verification, "Verification", 6, Submission::NotSent},
    FailureRow{RestoreFailure::Claim, "Claim", 7, Submission::NotSent},
    FailureRow{RestoreFailure::Refused, "Refused", 4, Submission::Refused},
    FailureRow{RestoreFailure::NotRestored, "NotRestored", 8, Submission::Accepted},
    FailureRow{RestoreFailure::Unverified, "Unverified", 9, Submission::Accepted},
    FailureRow{RestoreFailure::Unknown, "Unknown", 10, Submission::Unknown},
};

constexpr std::array kSubmissions{
    WordName{Submission::NotSent, "not-sent"},
    WordName{Submission::Refused, "refused"},
    WordName{Submission::Accepted, "accepted"},
    WordName{Submission::Unknown, "unknown"},
};

constexpr std::size_t kSentenceLimit = 600;
constexpr std::size_t kPodLimit = 253;
constexpr std::string_view kAction = "restore";

const FailureRow& row_of(RestoreFailure failure) {
  return kFailures.at(static_cast<std::size_t>(failure));
}

/// Absent, or as it must be.
bool may_be(std::string_view text, std::size_t limit) {
  return text.empty() || is_printable(text, limit);
}

/// Whether all that it says can be at the same time.
bool fits(const RestoreReport& report, const ReportLimits& limits) {
  const bool sent = report.submission != Submission::NotSent;
  return row_of(report.failure).submission == report.submission &&
         report.verified == report.succeeded() && !report.message.empty() &&
         report.reason.empty() == report.succeeded() && may_be(report.target, kPodLimit) &&
         may_be(report.key, kKeyLimit) && report.size <= limits.size &&
         (report.digest.empty() || snapshot::is_digest(report.digest)) &&
         may_be(report.cluster_id, limits.cluster_id) && may_be(report.version, limits.version) &&
         may_be(report.snapshot_version, limits.version) &&
         may_be(report.missing_seal_key_id, kKeyLimit) && may_be(report.readable_key, kKeyLimit) &&
         may_be(report.copy_of, kKeyLimit) && may_be(report.original_uid, kWordLimit) &&
         (!sent || (!report.target.empty() && !report.key.empty() && !report.digest.empty() &&
                    report.size > 0)) &&
         (!report.succeeded() || (!report.cluster_id.empty() && !report.version.empty()));
}

std::string text_with(const RestoreReport& report, std::size_t sentence_limit) {
  json::object members{{"operation", shortened(report.operation, kWordLimit)},
                       {"action", kAction},
                       {"error", to_string(report.failure)},
                       {"reason", shortened(report.reason, kWordLimit)},
                       {"message", shortened(report.message, sentence_limit)},
                       {"submission", to_string(report.submission)},
                       {"verified", report.verified},
                       {"target", report.target},
                       {"key", report.key},
                       {"digest", report.digest},
                       {"size", report.size},
                       {"clusterID", report.cluster_id},
                       {"version", report.version},
                       {"snapshotVersion", report.snapshot_version}};
  if (!report.missing_seal_key_id.empty()) {
    members["missingSealKeyID"] = report.missing_seal_key_id;
  }
  if (!report.readable_key.empty() && sentence_limit == kSentenceLimit) {
    members["readableKey"] = report.readable_key;
  }
  if (!report.copy_of.empty()) {
    members["copyOf"] = report.copy_of;
  }
  if (!report.original_uid.empty()) {
    members["originalUID"] = shortened(report.original_uid, kWordLimit);
  }
  return json::serialize(members);
}

}  // namespace

std::string_view to_string(RestoreFailure failure) { return row_of(failure).text; }

int exit_code(RestoreFailure failure) { return row_of(failure).exit_code; }

std::string_view to_string(Submission submission) { return word_text(kSubmissions, submission); }

std::string to_termination_message(const RestoreReport& report) {
  auto text = text_with(report, kSentenceLimit);
  if (text.size() > kMessageLimit) {  // a long key, and a sentence of nothing but escapes
    text = text_with(report, kSentenceLimit / 10);
  }
  return text;
}

std::optional<RestoreReport> parse_restore_report(std::string_view text,
                                                  const ReportLimits& limits) {
  const auto message_body = message_object(text);
  if (!message_body) {
    return std::nullopt;
  }
  const auto& body = *message_body;
  const auto operation = text_at(body, "operation");
  const auto failure = word_of(kFailures, text_at(body, "error").value_or("?"));
  const auto reason = text_at(body, "reason");
  const auto message = text_at(body, "message");
  const auto submission = word_of(kSubmissions, text_at(body, "submission").value_or("?"));
  const auto* verified = body.if_contains("verified");
  const auto target = text_at(body, "target");
  const auto key = text_at(body, "key");
  const auto digest = text_at(body, "digest");
  const auto size = number_at(body, "size");
  const auto cluster_id = text_at(body, "clusterID");
  const auto version = text_at(body, "version");
  const auto snapshot_version = text_at(body, "snapshotVersion");
  if (text_at(body, "action") != kAction || !operation || !failure || !reason || !message ||
      !is_word(*reason) || !submission || verified == nullptr || !verified->is_bool() || !target ||
      !key || !digest || !size || !cluster_id || !version || !snapshot_version) {
    return std::nullopt;
  }
  RestoreReport report{.operation = *operation,
                       .failure = *failure,
                       .reason = baokeeper::Reason::from_text(*reason),
                       .message = *message,
                       .submission = *submission,
                       .verified = verified->get_bool(),
                       .target = *target,
                       .key = *key,
                       .digest = *digest,
                       .size = *size,
                       .cluster_id = *cluster_id,
                       .version = *version,
                       .snapshot_version = *snapshot_version,
                       .missing_seal_key_id = text_at(body, "missingSealKeyID").value_or(""),
                       .readable_key = text_at(body, "readableKey").value_or(""),
                       .copy_of = text_at(body, "copyOf").value_or(""),
                       .original_uid = text_at(body, "originalUID").value_or("")};
  return fits(report, limits) ? std::optional(std::move(report)) : std::nullopt;
}

}  // namespace baokeeper::job
