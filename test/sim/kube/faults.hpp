// What can go wrong between a client and the API server, and when. A rule is asked before each
// request; the first fault it names happens. Pure; rules with a memory (nth_write) belong to one
// client.
#pragma once

#include "sim/kube/request.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace baokeeper::sim {

struct Fault {
  enum class Kind {
    FailBefore,   // no connection: no effect, the caller gets Unreachable
    LoseRequest,  // the request is lost on its way: no effect, but the caller gets Unknown
    LoseAnswer,   // the effect happens, the caller gets Unknown
    Crash,   // the effect happens, then the client dies: on_crash is called, and no call of this
             // client ever returns again
    Refuse,  // the server answers `status` and does nothing
    Late,    // the request reaches the server only after `delay`
  };
  Kind kind = Kind::FailBefore;
  int status = 0;      // Refuse: 409, 429, 500, ...
  std::string reason;  // Refuse: the StatusReason; "" = the usual one of the status
  int retry_after = 0;
  std::chrono::nanoseconds delay{};

  static Fault fail_before() { return {Kind::FailBefore}; }
  static Fault lose_request() { return {Kind::LoseRequest}; }
  static Fault lose_answer() { return {Kind::LoseAnswer}; }
  static Fault crash() { return {Kind::Crash}; }
  static Fault refuse(int status, std::string reason = {}) {
    return {Kind::Refuse, status, std::move(reason)};
  }
  static Fault arrive_late(std::chrono::nanoseconds delay) {
    return {.kind = Kind::Late, .delay = delay};
  }
  static Fault throttle(int retry_after) {
    return {Kind::Refuse, 429, "TooManyRequests", retry_after};
  }
};

/// A request with its place in the client's life, counted from 1.
struct Call {
  const Request& request;
  std::size_t number = 0;  // among all requests, watches included
  std::size_t write = 0;   // among the writes; 0 for a read
};

using FaultRule = std::function<std::optional<Fault>(const Call&)>;
using CallPredicate = std::function<bool(const Call&)>;

/// The n-th write of the client (from 1) and no other.
FaultRule nth_write(std::size_t n, Fault fault);
/// The n-th request of any kind.
FaultRule nth_request(std::size_t n, Fault fault);
/// Each request that `predicate` accepts, at most `times` of them.
FaultRule when(CallPredicate predicate, Fault fault, std::size_t times = SIZE_MAX);
/// The first fault that one of the rules names.
FaultRule any_of(std::vector<FaultRule> rules);

}  // namespace baokeeper::sim
