// What age does to single servers: database files that never shrink, and starts that take ever
// longer. Pure.
#pragma once

#include "history.hpp"

#include "baokeeper/api/warnings/warnings.hpp"

namespace baokeeper::operations::warnings {

/// Of the leader's files; other servers show no metrics. `before` as for decide_leases().
/// REQUIRES: the history has a sample.
std::vector<api::Warning> decide_space(const History& history,
                                       const api::WarningSettings& settings,
                                       const ClusterKey& cluster,
                                       const std::string& leader,
                                       const std::vector<api::Warning>& before);

/// The current start of one server.
struct Start {
  enum class State {
    Unknown,   // it does not run, or has not run for long
    Silent,    // it was asked just now, and has never answered
    Listened,  // at some time since this start
  };
  std::string pod;
  Time at{};
  State state = State::Unknown;
};

/// `starts`: one for each server that the cluster has, or is to have.
std::vector<api::Warning> decide_starts(const std::vector<Start>& starts,
                                        const api::WarningSettings& settings,
                                        const ClusterKey& cluster,
                                        Time now,
                                        const std::vector<api::Warning>& before);

}  // namespace baokeeper::operations::warnings
