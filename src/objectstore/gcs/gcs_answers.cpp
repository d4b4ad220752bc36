#include "gcs_answers.hpp"

#include "error_codes.hpp"
#include "numbers.hpp"
#include "times.hpp"

#include "baokeeper/base/base64.hpp"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

#include <array>

namespace baokeeper::objectstore {
namespace {

namespace json = boost::json;

constexpr int kGone = 410;  // an upload that was taken back

// "notFound" is said of buckets and objects alike; what it means depends on the call.
constexpr std::array kReasons{
    CodeRow{"authError", Problem::CredentialsRefused},
    CodeRow{"required", Problem::CredentialsRefused},
    CodeRow{"forbidden", Problem::AccessDenied},
    CodeRow{"insufficientPermissions", Problem::AccessDenied},
    CodeRow{"accountDisabled", Problem::AccessDenied},
    CodeRow{"retentionPolicyNotMet", Problem::ObjectLocked},
    CodeRow{"objectUnderActiveHold", Problem::ObjectLocked},
    CodeRow{"rateLimitExceeded", Problem::Throttled},
    CodeRow{"userRateLimitExceeded", Problem::Throttled},
    CodeRow{"quotaExceeded", Problem::StoreFull},
    CodeRow{"storageQuotaExceeded", Problem::StoreFull},
    CodeRow{"uploadTooLarge", Problem::TooLarge},
    CodeRow{"conditionNotMet", Problem::ObjectExists},
    CodeRow{"conflict", Problem::ObjectExists},
    CodeRow{"backendError", Problem::StoreFailing},
    CodeRow{"internalError", Problem::StoreFailing},
};

const json::value* member(const json::value* value, std::string_view name) {
  const json::object* object = value == nullptr ? nullptr : value->if_object();
  return object == nullptr ? nullptr : object->if_contains({name.data(), name.size()});
}

std::string text(const json::value* value) {
  const json::string* string = value == nullptr ? nullptr : value->if_string();
  return string == nullptr ? std::string() : std::string(string->data(), string->size());
}

json::value parsed(const std::string& body) {
  boost::system::error_code error;
  json::value value = json::parse(body, error);
  return error ? json::value() : value;
}

std::string reason_of(const std::string& body) {
  const json::value value = parsed(body);
  const json::value* errors = member(member(&value, "error"), "errors");
  const json::array* all = errors == nullptr ? nullptr : errors->if_array();
  return all == nullptr || all->empty() ? std::string() : text(member(&all->front(), "reason"));
}

Error malformed_gcs(const char* what) { return malformed_answer(what, "Google Cloud Storage"); }

std::optional<std::uint32_t> crc_of(const std::string& base64) {
  const Result<std::string> raw = base64_decode(base64);
  if (!raw.ok() || raw->size() != 4) {
    return std::nullopt;
  }
  std::uint32_t crc = 0;
  for (const char c : *raw) {
    crc = crc << 8 | static_cast<unsigned char>(c);
  }
  return crc;
}

Result<GcsObject> read_object(const json::value& value) {
  GcsObject object;
  object.info.key = text(member(&value, "name"));
  object.generation = text(member(&value, "generation"));
  object.crc32c = crc_of(text(member(&value, "crc32c")));
  const auto size = number_of(text(member(&value, "size")));
  const auto modified = parse_iso_date(text(member(&value, "updated")));
  if (object.info.key.empty() || !size || !modified) {
    return malformed_gcs("object");
  }
  object.info.size = *size;
  object.info.modified = *modified;
  const json::value* metadata = member(&value, "metadata");
  if (metadata != nullptr && metadata->is_object()) {
    for (const auto& [name, entry] : metadata->get_object()) {
      object.info.metadata[std::string(name.data(), name.size())] = text(&entry);
    }
  }
  return object;
}

}  // namespace

std::optional<Verdict> judge_gcs(const Call& call, const net::HttpResponse& answer) {
  if (answer.status / 100 == 2 || answer.status == call.other_success) {
    return std::nullopt;
  }
  const std::string reason = reason_of(answer.body);
  const auto known = problem_of_code(kReasons, reason);
  if (known && answer.status < 500) {
    return Verdict{*known, reason};
  }
  const bool gone = answer.status == kGone;
  return Verdict{gone ? Problem::ObjectMissing : problem_of_status(answer.status), reason};
}

Result<GcsObject> read_gcs_object(const std::string& body) { return read_object(parsed(body)); }

Result<Listing> read_gcs_list(const std::string& body) {
  const json::value value = parsed(body);
  if (!value.is_object()) {
    return malformed_gcs("list");
  }
  Listing page;
  page.next = text(member(&value, "nextPageToken"));
  const json::value* items = member(&value, "items");
  if (items == nullptr) {
    return page;
  }
  if (!items->is_array()) {
    return malformed_gcs("list");
  }
  for (const json::value& item : items->get_array()) {
    Result<GcsObject> object = read_object(item);
    RETURN_IF_ERROR(object);
    page.objects.push_back(std::move(object->info));
  }
  return page;
}

std::optional<std::uint64_t> read_kept(const net::Headers& headers) {
  const std::string_view range = headers.get("Range");
  if (range.empty()) {
    return 0;
  }
  constexpr std::string_view kBegin = "bytes=0-";
  if (!range.starts_with(kBegin)) {
    return std::nullopt;
  }
  const auto last = number_of(range.substr(kBegin.size()));
  return last ? std::optional(*last + 1) : std::nullopt;
}

}  // namespace baokeeper::objectstore
