// Why something did not work: a closed kind that drives behaviour, a CamelCase reason for
// conditions and Events, and a sentence for people. Decisions switch on `kind` only; nobody reads
// `message` but a person. A message never contains a secret.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper {

enum class ErrorKind {
  Invalid,  // refused by the other side or by us: the request can never work unchanged (HTTP 400,
            // 422)
  Unauthorized,   // no valid credentials (401)
  Forbidden,      // credentials without the right (403)
  NotFound,       // no such object or route (404)
  AlreadyExists,  // create of a name that is taken (409 AlreadyExists)
  Conflict,       // resourceVersion, UID or field-manager conflict (409)
  Gone,           // resourceVersion too old for a watch or a list page (410)
  Throttled,      // asked to slow down (429); see retry_after
  ServerError,    // the other side failed (5xx)
  Sealed,         // OpenBao answers 503 because it is sealed
  NoLeader,       // OpenBao has no active server, or not this one
  Unreachable,    // the request never left, or no connection: it had no effect
  Unknown,        // the answer was lost after the request was sent: it may have had its effect
  Timeout,        // a deadline passed; for writes treat as Unknown
  Cancelled,      // we are stopping, or lost leadership
  Malformed,      // an answer or file that cannot be parsed
  Misconfigured,  // our own configuration, or an object a person wrote, cannot work
  Internal,       // a bug
};

/// CamelCase name of the kind, fit for a condition reason.
std::string_view to_string(ErrorKind kind);

struct Error {
  ErrorKind kind = ErrorKind::Internal;
  Reason reason;        // CamelCase; empty means to_string(kind)
  std::string message;  // a plain sentence for people, without secrets
  int http_status = 0;  // 0 when there was none
  std::optional<std::chrono::seconds> retry_after;

  /// The reason to show: `reason`, or the kind's own name.
  Reason shown_reason() const;
};

/// Error of `kind` with a sentence, and a reason where one is known.
Error make_error(ErrorKind kind, std::string message, Reason reason = {});

/// True where trying the same again later can help without anybody changing anything.
bool is_transient(ErrorKind kind);

/// True where a write may have had its effect although no success was seen: observe again before
/// acting.
bool is_unknown_outcome(ErrorKind kind);

}  // namespace baokeeper
