#include "baokeeper/base/lost_pod.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/base/server_report.hpp"

#include <string>

namespace baokeeper {
namespace {

using WallTime = std::chrono::system_clock::time_point;

constexpr std::string_view kNodeLostReason = "NodeNotResponding";

bool is_condition(const boost::json::value& entry, std::string_view type) {
  return entry.is_object() && json_members::text_at(entry.get_object(), {"type"}) == type;
}

std::string_view condition_field(const boost::json::object& pod,
                                 std::string_view type,
                                 std::string_view field) {
  for (const auto& entry : json_members::array_at(pod, {"status", "conditions"})) {
    if (is_condition(entry, type)) {
      return json_members::text_at(entry.get_object(), {field});
    }
  }
  return {};
}

WallTime ready_changed_at(const boost::json::object& object) {
  const auto since = parse_rfc3339(condition_field(object, "Ready", "lastTransitionTime"));
  return since ? since.value() : WallTime{};
}

boost::json::object patch_of_ready(const boost::json::object& pod,
                                   std::string_view reason,
                                   const std::string& message,
                                   WallTime since) {
  boost::json::array conditions;
  conditions.push_back({{"type", "Ready"},
                        {"status", "False"},
                        {"reason", reason},
                        {"message", message},
                        {"lastTransitionTime", format_rfc3339(since)}});
  for (const auto& entry : json_members::array_at(pod, {"status", "conditions"})) {
    if (!is_condition(entry, "Ready")) {
      conditions.push_back(entry);
    }
  }
  boost::json::object patch;
  json_members::make_at(patch, {"status"})["conditions"] = std::move(conditions);
  json_members::make_at(patch, {"metadata"})["resourceVersion"] =
      json_members::text_at(pod, {"metadata", "resourceVersion"});
  return patch;
}

}  // namespace

bool is_in_services(const boost::json::object& pod) {
  return condition_field(pod, "Ready", "status") == "True" &&
         json_members::text_at(pod, {"metadata", "deletionTimestamp"}).empty();
}

std::optional<WallTime> lost_since(const boost::json::object& pod) {
  if (condition_field(pod, "Ready", "status") != "False") {
    return std::nullopt;
  }
  const std::string_view reason = condition_field(pod, "Ready", "reason");
  const bool was_taken_away = condition_field(pod, "ContainersReady", "status") == "True" &&
                              reason != "ReadinessGatesNotReady";
  return was_taken_away || reason == kNodeLostReason ? std::optional(ready_changed_at(pod))
                                                     : std::nullopt;
}

bool is_marked_as_lost(const boost::json::object& pod) {
  return condition_field(pod, "Ready", "reason") == kUnreachableReason;
}

boost::json::object mark_as_lost(const boost::json::object& pod,
                                 std::string_view leader,
                                 WallTime now) {
  boost::json::object patch =
      patch_of_ready(pod,
                     kUnreachableReason,
                     "The server does not answer, and " + std::string(leader) + " serves.",
                     now);
  boost::json::object& metadata = json_members::make_at(patch, {"metadata"});
  json_members::make_at(metadata, {"labels"})["openbao-active"] = "false";
  json_members::make_at(metadata, {"annotations"})[kUnreachableAnnotation] =
      server_report(now, leader);
  return patch;
}

boost::json::object mark_node_as_lost(const boost::json::object& pod, WallTime since) {
  return patch_of_ready(pod, kNodeLostReason, "The pod's node does not respond.", since);
}

bool is_node_ready(const boost::json::object& node) {
  return condition_field(node, "Ready", "status") == "True";
}

std::optional<WallTime> node_lost_since(const boost::json::object& node) {
  return condition_field(node, "Ready", "status") == "Unknown"
             ? std::optional(ready_changed_at(node))
             : std::nullopt;
}

}  // namespace baokeeper
