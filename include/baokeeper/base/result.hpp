// A value or an Error. Used for every outcome that a caller decides on; exceptions are left to
// cancellation and bugs. Default-constructible (as an Internal error), because Asio's co_spawn
// needs that of its result types.
#pragma once

#include "baokeeper/base/error.hpp"

#include <cassert>
#include <utility>
#include <variant>

namespace baokeeper {

template <class T>
class [[nodiscard]] Result {
 public:
  Result() : state_(Error{ErrorKind::Internal, {}, "result was never set"}) {}
  Result(T value) : state_(std::move(value)) {}
  Result(Error error) : state_(std::move(error)) {}

  bool ok() const { return state_.index() == 0; }
  explicit operator bool() const { return ok(); }

  /// REQUIRES: ok()
  T& value() & {
    assert(ok());
    return *std::get_if<0>(&state_);
  }
  const T& value() const& {
    assert(ok());
    return *std::get_if<0>(&state_);
  }
  T&& value() && {
    assert(ok());
    return std::move(*std::get_if<0>(&state_));
  }
  T& operator*() & { return value(); }
  const T& operator*() const& { return value(); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &value(); }

  /// REQUIRES: !ok()
  const Error& error() const {
    assert(!ok());
    return *std::get_if<1>(&state_);
  }

  /// True for an error of this kind.
  bool is(ErrorKind kind) const { return !ok() && error().kind == kind; }

 private:
  std::variant<T, Error> state_;
};

/// The value of an outcome that has none.
struct Done {
  bool operator==(const Done&) const = default;
};

}  // namespace baokeeper

/// Leaves the function with the error of `result`, if it has one. `result` must be a variable:
/// taking its address rejects a call, which would run twice.
#define RETURN_IF_ERROR(result) \
  do {                          \
    if (!(&(result))->ok()) {   \
      return (result).error();  \
    }                           \
  } while (false)

/// The same in a coroutine.
#define CO_RETURN_IF_ERROR(result) \
  do {                             \
    if (!(&(result))->ok()) {      \
      co_return (result).error();  \
    }                              \
  } while (false)
