// Source: apimachinery metav1.Status and metav1.StatusReason.
#include "baokeeper/kube/api.hpp"

#include <algorithm>

namespace baokeeper::kube {
namespace {

constexpr std::size_t kMessageLimit = 1024;

ErrorKind kind_of(int http_status, const Reason& reason) {
  switch (http_status) {
    case 401:
      return ErrorKind::Unauthorized;
    case 403:
      return ErrorKind::Forbidden;
    case 404:
      return ErrorKind::NotFound;
    case 409:
      return reason == "AlreadyExists" ? ErrorKind::AlreadyExists : ErrorKind::Conflict;
    case 410:
      return ErrorKind::Gone;
    case 429:
      return ErrorKind::Throttled;
    case 504:
      return ErrorKind::Timeout;  // the server gave up waiting: a write may still have its effect
    default:
      return http_status >= 500   ? ErrorKind::ServerError
             : http_status >= 400 ? ErrorKind::Invalid
                                  : ErrorKind::Malformed;
  }
}

// The sentence of a validation error quotes the values it refuses, and those of a Secret must not
// be seen.
std::string sentence(const Object& status) {
  const std::string_view kind = text_at(status, {"details", "kind"});
  const bool is_secret = kind == "Secret" || kind == "secrets";
  std::string text(text_at(status, {"message"}));
  const auto& causes = array_at(status, {"details", "causes"});
  if (is_secret && !causes.empty()) {
    text = "Secret " + std::string(text_at(status, {"details", "name"})) + " is invalid";
  }
  for (const json::value& cause : causes) {
    if (!cause.is_object()) {
      continue;
    }
    const std::string_view field = text_at(cause.get_object(), {"field"});
    const std::string_view told = text_at(cause.get_object(), {is_secret ? "reason" : "message"});
    const bool said = !field.empty() && text.find(field) != std::string::npos &&
                      text.find(told) != std::string::npos;
    if (!said && !(field.empty() && told.empty())) {
      text += (text.empty() ? "" : "; ") + std::string(field) + ": " + std::string(told);
    }
  }
  if (text.size() > kMessageLimit) {
    text.resize(kMessageLimit);
    while (!text.empty() && (static_cast<unsigned char>(text.back()) & 0xc0) == 0x80) {
      text.pop_back();  // not in the middle of a UTF-8 character
    }
    text += "...";
  }
  return text;
}

/// A uid in a patch is a field that cannot change: the server calls another object's uid invalid.
/// For us it is a precondition that does not hold.
bool is_foreign_uid(const Object& status) {
  for (const json::value& cause : array_at(status, {"details", "causes"})) {
    if (cause.is_object() && text_at(cause.get_object(), {"field"}) == "metadata.uid") {
      return true;
    }
  }
  return false;
}

/// Server-side apply of a field that the schema lacks. The answer is a plain 500 without reason or
/// causes: nothing but its words (structured-merge-diff) tells it from a server in trouble, which a
/// later try would find well again.
bool is_undeclared_field(int code, std::string_view message) {
  return code == 500 && message.starts_with("failed to create typed patch object") &&
         message.find("field not declared in schema") != std::string_view::npos;
}

}  // namespace

Error error_from_status(int http_status, const Object& status) {
  const int code =
      http_status != 0 ? http_status : static_cast<int>(number_at(status, {"code"}, 500));
  const Reason reason = Reason::from_text(text_at(status, {"reason"}));
  Error error = make_error(kind_of(code, reason), sentence(status), reason);
  if (code == 422 && is_foreign_uid(status)) {
    error.kind = ErrorKind::Conflict;
  }
  if (is_undeclared_field(code, text_at(status, {"message"}))) {
    error.kind = ErrorKind::Misconfigured;
    error.reason = kFieldNotInSchema;
  }
  if (error.message.empty()) {
    error.message = "the API server answered " + std::to_string(code);
  }
  error.http_status = code;
  const std::int64_t retry_after = number_at(status, {"details", "retryAfterSeconds"});
  if (retry_after > 0) {
    error.retry_after = std::chrono::seconds(std::min<std::int64_t>(retry_after, 3600));
  }
  return error;
}

}  // namespace baokeeper::kube
