#include "baokeeper/base/error.hpp"

namespace baokeeper {

namespace {

Reason reason_of(ErrorKind kind) {
  switch (kind) {
    case ErrorKind::Invalid:
      return "Invalid";
    case ErrorKind::Unauthorized:
      return "Unauthorized";
    case ErrorKind::Forbidden:
      return "Forbidden";
    case ErrorKind::NotFound:
      return "NotFound";
    case ErrorKind::AlreadyExists:
      return "AlreadyExists";
    case ErrorKind::Conflict:
      return "Conflict";
    case ErrorKind::Gone:
      return "Gone";
    case ErrorKind::Throttled:
      return "Throttled";
    case ErrorKind::ServerError:
      return "ServerError";
    case ErrorKind::Sealed:
      return "Sealed";
    case ErrorKind::NoLeader:
      return "NoLeader";
    case ErrorKind::Unreachable:
      return "Unreachable";
    case ErrorKind::Unknown:
      return "UnknownOutcome";
    case ErrorKind::Timeout:
      return "Timeout";
    case ErrorKind::Cancelled:
      return "Cancelled";
    case ErrorKind::Malformed:
      return "Malformed";
    case ErrorKind::Misconfigured:
      return "Misconfigured";
    case ErrorKind::Internal:
      return "InternalError";
  }
  return "InternalError";
}

}  // namespace

// The text of a reason of the table is static.
std::string_view to_string(ErrorKind kind) { return reason_of(kind).text(); }

Reason Error::shown_reason() const { return reason.empty() ? reason_of(kind) : reason; }

Error make_error(ErrorKind kind, std::string message, Reason reason) {
  return Error{kind, std::move(reason), std::move(message)};
}

bool is_transient(ErrorKind kind) {
  switch (kind) {
    case ErrorKind::Conflict:
    case ErrorKind::Gone:
    case ErrorKind::Throttled:
    case ErrorKind::ServerError:
    case ErrorKind::Sealed:
    case ErrorKind::NoLeader:
    case ErrorKind::Unreachable:
    case ErrorKind::Unknown:
    case ErrorKind::Timeout:
      return true;
    default:
      return false;
  }
}

bool is_unknown_outcome(ErrorKind kind) {
  return kind == ErrorKind::Unknown || kind == ErrorKind::Timeout;
}

}  // namespace baokeeper
