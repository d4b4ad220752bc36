// What a server's own pod is asked and told through the API server. The pod's account may read and
// change the pods of its cluster, and no others.
#pragma once

#include "countdown.hpp"

#include "baokeeper/base/result.hpp"

#include <boost/json.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::pod {

/// The program runs in a pod, and knows which.
bool knows_own_pod();

/// A pod of the same namespace.
Result<boost::json::object> read_pod(const std::string& name,
                                     const std::string& account,
                                     const Countdown& time);

/// The pods of that cluster, without this one. `label`: one that is "true" on them, or "".
Result<std::vector<boost::json::object>> list_other_pods(const std::string& cluster,
                                                         const std::string& label,
                                                         const std::string& account,
                                                         const Countdown& time);

/// Whether `label` is "true" on this pod, and on no other of that cluster.
Result<bool> is_only_pod_with(const std::string& cluster,
                              const std::string& label,
                              const std::string& account,
                              const Countdown& time);

/// The HTTP status of a merge patch. `name` may end in "/status".
Result<int> patch_pod(const std::string& name,
                      std::string patch,
                      const std::string& account,
                      const Countdown& time);
Result<int> patch_own_pod(std::string patch, const std::string& account, const Countdown& time);

/// Of a request's HTTP status. True also where the API server is overloaded, or lacks its storage.
bool is_api_server_away(const Result<int>& status);
bool api_server_answers(const std::string& account, const Countdown& time);

struct Departure {
  bool is_deleted = false;
  bool is_active = false;  // it is still the pod of Service <c>-active
};
/// Of a pod whose server is about to end, or has. Neither holds where nobody answers in time.
Departure read_departure(const std::string& account, const Countdown& time);

/// When the operator answered the report of a stale cache by asking for a restart.
std::optional<std::chrono::system_clock::time_point> time_of_restart_request(
    const std::string& account, const Countdown& time);

}  // namespace baokeeper::pod
