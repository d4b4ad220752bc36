// What became of an effect of an operation. Values.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/base/result.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace baokeeper::operations {

struct Outcome {
  enum class Kind {
    Done,
    Held,     // somebody else has the lock
    Refused,  // for good: asked again it would be the same
    Failed,   // it did not happen
    Unknown,  // it may have happened; the next observation tells
  };
  Kind kind = Kind::Done;
  std::string message;
  Reason reason{};                           // of a refusal, CamelCase, where there are several
  std::string uid{};                         // of what was made
  std::optional<api::OperationLock> lock{};  // that the next status is to have
  std::uint64_t commit_index = 0;            // of a commit: the leader's applied index after it
  std::string nonce{};                       // of break glass: 32 hex digits

  bool done() const { return kind == Kind::Done; }
  bool refused() const { return kind == Kind::Refused || kind == Kind::Held; }
};

inline Outcome refused(std::string message, Reason reason = {}) {
  return {Outcome::Kind::Refused, std::move(message), std::move(reason)};
}
inline Outcome with_uid(std::string uid) {
  Outcome outcome;
  outcome.uid = std::move(uid);
  return outcome;
}
inline Outcome failed(std::string message) { return {Outcome::Kind::Failed, std::move(message)}; }

/// Who is refused for good must not be asked again; a conflict is a fact that moved.
inline Outcome outcome_of(const Error& error) {
  const bool refused = error.kind == ErrorKind::Invalid || error.kind == ErrorKind::Forbidden;
  return {is_unknown_outcome(error.kind) ? Outcome::Kind::Unknown
          : refused                      ? Outcome::Kind::Refused
                                         : Outcome::Kind::Failed,
          error.message};
}
inline Outcome outcome_of(const Result<Done>& result) {
  return result ? Outcome{} : outcome_of(result.error());
}

}  // namespace baokeeper::operations
