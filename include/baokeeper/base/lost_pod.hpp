// A pod whose node does not respond. A kubelet keeps conditions Ready and ContainersReady in step.
// Kubernetes' node controller takes Ready away after about 50 s, and we do the same as soon as Raft
// has lost the server. That takes the pod out of every Service, and the disruption budget counts
// it. Nothing of ours has to undo it: a kubelet that lives, or comes back, restores it. Pure.
#pragma once

#include <boost/json.hpp>

#include <chrono>
#include <optional>
#include <string_view>

namespace baokeeper {

/// A report (base/server_report.hpp) that comes with our mark. The text is the leader's name.
inline constexpr std::string_view kUnreachableAnnotation = "openbao.org/unreachable";

/// Whether Kubernetes sends clients to the pod.
bool is_in_services(const boost::json::object& pod);

/// When Ready was taken away, if no kubelet has objected. A pod that was not Ready before its node
/// died shows nothing until it gets mark_node_as_lost().
std::optional<std::chrono::system_clock::time_point> lost_since(const boost::json::object& pod);

/// Whether the pod has that mark from us, so that its silence was measured.
bool is_marked_as_lost(const boost::json::object& pod);

/// The merge patch of its status that takes Ready away, and the label of a leader. It fails if the
/// pod has changed since it was read.
boost::json::object mark_as_lost(const boost::json::object& pod,
                                 std::string_view leader,
                                 std::chrono::system_clock::time_point now);

/// The same for a pod that was not Ready anyway, once Kubernetes has missed its Node.
boost::json::object mark_node_as_lost(const boost::json::object& pod,
                                      std::chrono::system_clock::time_point since);

bool is_node_ready(const boost::json::object& node);

/// When Kubernetes stopped hearing from the kubelet of this Node.
std::optional<std::chrono::system_clock::time_point> node_lost_since(
    const boost::json::object& node);

}  // namespace baokeeper
