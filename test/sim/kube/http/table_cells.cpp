#include "sim/kube/http/table_cells.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {

namespace json = boost::json;
using kube::Object;

std::string age(std::string_view since, std::chrono::system_clock::time_point now) {
  const auto start = parse_rfc3339(since);
  if (!start.ok()) {
    return "<unknown>";
  }
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now - *start).count();
  if (seconds < 120) {
    return fmt::format("{}s", seconds);
  }
  if (seconds < 3 * 3600) {
    return fmt::format("{}m", seconds / 60);
  }
  return seconds < 48 * 3600 ? fmt::format("{}h", seconds / 3600)
                             : fmt::format("{}d", seconds / 86400);
}

namespace {

std::string ready_of_pod(const Object& pod) {
  std::size_t ready = 0;
  for (const auto& status : kube::array_at(pod, {"status", "containerStatuses"})) {
    ready += kube::flag_at(status.as_object(), {"ready"}) ? 1 : 0;
  }
  return fmt::format("{}/{}", ready, kube::array_at(pod, {"spec", "containers"}).size());
}

std::string status_of_pod(const Object& pod) {
  const auto phase = kube::text_at(pod, {"status", "phase"});
  return kube::is_deleting(pod) ? "Terminating"
         : phase == "Succeeded" ? "Completed"
         : phase == "Failed"    ? "Error"
                                : std::string(phase);
}

std::string status_of_job(const Object& job) {
  for (const auto& condition : kube::array_at(job, {"status", "conditions"})) {
    const auto type = kube::text_at(condition.as_object(), {"type"});
    if (type == "Complete" || type == "Failed") {
      return std::string(type);
    }
  }
  return "Running";
}

std::string duration_of_job(const Object& job, std::chrono::system_clock::time_point now) {
  const auto end = parse_rfc3339(kube::text_at(job, {"status", "completionTime"}));
  const auto start = kube::text_at(job, {"status", "startTime"});
  return start.empty() ? std::string() : age(start, end.ok() ? *end : now);
}

std::string ports_of_service(const Object& service) {
  std::string text;
  for (const auto& value : kube::array_at(service, {"spec", "ports"})) {
    const auto& port = value.as_object();
    text += fmt::format("{}{}/{}",
                        text.empty() ? "" : ",",
                        kube::number_at(port, {"port"}),
                        kube::text_at(port, {"protocol"}));
  }
  return text.empty() ? "<none>" : text;
}

/// The first of two members that an Event has; they are called otherwise in each of its groups.
const json::value& either(const Object& event, std::string_view one, std::string_view other) {
  const auto& found = kube::at(event, {one});
  return found.is_null() ? kube::at(event, {other}) : found;
}

std::string object_of_event(const Object& event) {
  const auto& regarding = either(event, "involvedObject", "regarding");
  const Object object = regarding.is_object() ? regarding.get_object() : Object{};
  std::string kind(kube::text_at(object, {"kind"}));
  std::transform(
      kind.begin(), kind.end(), kind.begin(), [](unsigned char c) { return tolower(c); });
  return fmt::format("{}/{}", kind, kube::text_at(object, {"name"}));
}

std::string last_seen_of_event(const Object& event, std::chrono::system_clock::time_point now) {
  const auto again = kube::text_at(event, {"series", "lastObservedTime"});
  return age(again.empty() ? kube::text_at(event, {"eventTime"}) : again, now);
}

}  // namespace

std::string computed(std::string_view what,
                     const Object& object,
                     std::chrono::system_clock::time_point now) {
  if (what == "last seen of event") {
    return last_seen_of_event(object, now);
  }
  if (what == "object of event") {
    return object_of_event(object);
  }
  if (what == "message of event") {
    const auto& message = either(object, "message", "note");
    return message.is_string() ? std::string(message.get_string()) : std::string{};
  }
  if (what == "ready of pod") {
    return ready_of_pod(object);
  }
  if (what == "status of pod") {
    return status_of_pod(object);
  }
  if (what == "restarts of pod") {
    std::int64_t restarts = 0;
    for (const auto& status : kube::array_at(object, {"status", "containerStatuses"})) {
      restarts += kube::number_at(status.as_object(), {"restartCount"});
    }
    return std::to_string(restarts);
  }
  if (what == "status of job") {
    return status_of_job(object);
  }
  if (what == "completions of job") {
    return fmt::format("{}/{}",
                       kube::number_at(object, {"status", "succeeded"}),
                       kube::number_at(object, {"spec", "completions"}, 1));
  }
  if (what == "duration of job") {
    return duration_of_job(object, now);
  }
  if (what == "ready of set") {
    return fmt::format("{}/{}",
                       kube::number_at(object, {"status", "readyReplicas"}),
                       kube::number_at(object, {"spec", "replicas"}));
  }
  return what == "ports of service" ? ports_of_service(object) : std::string{};
}

}  // namespace baokeeper::sim
