#include "baokeeper/base/lost_pod.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/base/server_report.hpp"

#include <string>

namespace baokeeper {
namespace {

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

}  // namespace

bool is_in_services(const boost::json::object& pod) {
  return condition_field(pod, "Ready", "status") == "True" &&
         json_members::text_at(pod, {"metadata", "deletionTimestamp"}).empty();
}

std::optional<std::chrono::system_clock::time_point> lost_since(const boost::json::object& pod) {
  if (condition_field(pod, "Ready", "status") != "False" ||
      condition_field(pod, "ContainersReady", "status") != "True" ||
      condition_field(pod, "Ready", "reason") == "ReadinessGatesNotReady") {
    return std::nullopt;
  }
  const auto since = parse_rfc3339(condition_field(pod, "Ready", "lastTransitionTime"));
  return since ? since.value() : std::chrono::system_clock::time_point{};
}

boost::json::object mark_as_lost(const boost::json::object& pod,
                                 std::string_view leader,
                                 std::chrono::system_clock::time_point now) {
  boost::json::array conditions = json_members::array_at(pod, {"status", "conditions"});
  for (auto& entry : conditions) {
    if (is_condition(entry, "Ready")) {
      boost::json::object& ready = entry.get_object();
      ready["status"] = "False";
      ready["reason"] = kUnreachableReason;
      ready["message"] = "The server does not answer, and " + std::string(leader) + " serves.";
      ready["lastTransitionTime"] = format_rfc3339(now);
    }
  }
  boost::json::object patch;
  json_members::make_at(patch, {"status"})["conditions"] = std::move(conditions);
  boost::json::object& metadata = json_members::make_at(patch, {"metadata"});
  metadata["resourceVersion"] = json_members::text_at(pod, {"metadata", "resourceVersion"});
  json_members::make_at(metadata, {"labels"})["openbao-active"] = "false";
  json_members::make_at(metadata, {"annotations"})[kUnreachableAnnotation] =
      server_report(now, leader);
  return patch;
}

}  // namespace baokeeper
