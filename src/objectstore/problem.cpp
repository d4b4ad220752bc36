#include "baokeeper/objectstore/problem.hpp"

#include <array>

namespace baokeeper::objectstore {
namespace {

struct Row {
  Problem problem;
  Reason name;
  ErrorKind kind;
};

constexpr std::array kRows{
    Row{Problem::ObjectMissing, "ObjectMissing", ErrorKind::NotFound},
    Row{Problem::ObjectExists, "ObjectExists", ErrorKind::AlreadyExists},
    Row{Problem::BucketMissing, "BucketMissing", ErrorKind::Misconfigured},
    Row{Problem::CredentialsMissing, "CredentialsMissing", ErrorKind::Misconfigured},
    Row{Problem::CredentialsRefused, "CredentialsRefused", ErrorKind::Unauthorized},
    Row{Problem::CredentialsExpired, "CredentialsExpired", ErrorKind::Unauthorized},
    Row{Problem::AccessDenied, "AccessDenied", ErrorKind::Forbidden},
    Row{Problem::ObjectLocked, "ObjectLocked", ErrorKind::Forbidden},
    Row{Problem::ObjectArchived, "ObjectArchived", ErrorKind::Forbidden},
    Row{Problem::ClockWrong, "ClockWrong", ErrorKind::Misconfigured},
    Row{Problem::RegionWrong, "RegionWrong", ErrorKind::Misconfigured},
    Row{Problem::StoreFull, "StoreFull", ErrorKind::ServerError},
    Row{Problem::TooLarge, "TooLarge", ErrorKind::Invalid},
    Row{Problem::ChecksumMismatch, "ChecksumMismatch", ErrorKind::Malformed},
    Row{Problem::Throttled, "Throttled", ErrorKind::Throttled},
    Row{Problem::StoreFailing, "StoreFailing", ErrorKind::ServerError},
    Row{Problem::Unreachable, "StoreUnreachable", ErrorKind::Unreachable},
    Row{Problem::CertificateRefused, "StoreCertificateRefused", ErrorKind::Unreachable},
    Row{Problem::TimedOut, "StoreTimedOut", ErrorKind::Timeout},
    Row{Problem::OutcomeUnknown, "OutcomeUnknown", ErrorKind::Unknown},
    Row{Problem::EndpointRefused, "EndpointRefused", ErrorKind::Misconfigured},
    Row{Problem::RequestInvalid, "RequestInvalid", ErrorKind::Invalid},
    Row{Problem::AnswerMalformed, "AnswerMalformed", ErrorKind::Malformed},
};

constexpr bool in_order() {
  for (std::size_t i = 0; i < kRows.size(); ++i) {
    if (static_cast<std::size_t>(kRows[i].problem) != i) {
      return false;
    }
  }
  return kRows.size() == static_cast<std::size_t>(Problem::AnswerMalformed) + 1;
}
static_assert(in_order(), "a row for each problem, in the order of the enumeration");

const Row& row(Problem problem) { return kRows[static_cast<std::size_t>(problem)]; }

}  // namespace

std::string_view to_string(Problem problem) { return row(problem).name; }

ErrorKind kind_of(Problem problem) { return row(problem).kind; }

Error make_problem(Problem problem, std::string message) {
  return make_error(kind_of(problem), std::move(message), row(problem).name);
}

std::optional<Problem> problem_of(const Error& error) {
  for (const Row& candidate : kRows) {
    if (candidate.name == error.reason && candidate.kind == error.kind) {
      return candidate.problem;
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::objectstore
