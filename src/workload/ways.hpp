// The parts that checks make a problem of: ways out, lists of names and quoted errors. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/problem.hpp"
#include "baokeeper/base/sentences.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::workload {

using Ways = std::vector<api::WayOut>;

/// A problem that only a person can end.
api::Problem stalling(Reason reason,
                      std::string message,
                      Ways ways,
                      std::vector<std::string> subjects = {});
/// One that may end without a person, or that stops nothing.
api::Problem degrading(Reason reason,
                       std::string message,
                       Ways ways,
                       std::vector<std::string> subjects = {});

/// Somebody else's words on one line of at most `limit` bytes, with `end` where they have no full
/// stop. A longer text loses its middle, because an error names its cause at the end.
std::string excerpt(std::string_view words, std::size_t limit = 120, std::string_view end = ".");

/// `first`, then `more`.
Ways joined(Ways first, const Ways& more);

/// `pod` is a bare name, and `object` is as kubectl takes it. api::Remedy describes the rest.
namespace way {

api::WayOut wait(std::string when = {});
api::WayOut repair(std::string object = {}, std::string when = {});
api::WayOut read_log(const std::string& pod);
/// Without an object, the diagnosis puts the ways of whatever keeps servers away in its place.
api::WayOut bring_back(std::string object = {});
/// To a value that only the person knows.
api::WayOut edit(std::string field, std::string when = {});
api::WayOut set(std::string field, const kube::json::value& value, std::string when = {});
api::WayOut annotate(std::string_view name, std::string value, std::string when = {});
api::WayOut remove(std::string objects, std::string when = {});
/// For one that does not exist. `keys` have blanks between them.
api::WayOut create_secret(const std::string& name, std::string keys);
api::WayOut delete_pods(const std::vector<std::string>& pods, std::string when = {});
/// Deletes the pod of a server that hangs, without waiting for it to end.
api::WayOut kill(const std::string& pod, std::string when = {});
/// Deletes a server's data volume and its pod.
api::WayOut wipe(const std::string& pod, std::string when);
api::WayOut replace(std::string pod, std::string when = {});
api::WayOut recover(std::string when);
api::WayOut restart(std::string when = {});
api::WayOut create_login(std::string when = {});
api::WayOut run_bao(std::string arguments, std::string when = {});

/// For a primary that cannot serve: to go on with the data of its other site. None without one.
Ways to_other_site(const api::Cluster& cluster);

}  // namespace way
}  // namespace baokeeper::workload
