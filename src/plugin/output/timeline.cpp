#include "timeline.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>
#include <functional>
#include <tuple>

namespace baokeeper::plugin {
namespace {

using kube::Object;
using kube::text_at;

std::string whole_seconds(std::string_view time) {
  constexpr std::size_t kSeconds = std::string_view("2027-01-16T03:00:00").size();
  return time.size() > kSeconds ? std::string(time.substr(0, kSeconds)) + "Z" : std::string(time);
}

void each_line(std::string_view text, const std::function<void(std::string_view)>& use) {
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    if (!line.empty()) {
      use(line);
    }
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
}

Moment from_event(const Object& event) {
  std::string_view time;
  for (const std::string_view member : {"lastTimestamp", "eventTime", "firstTimestamp"}) {
    time = time.empty() ? text_at(event, {member}) : time;
  }
  const auto count = kube::number_at(event, {"count"}, 1);
  return {whole_seconds(time),
          "event",
          std::string(text_at(event, {"involvedObject", "kind"})) + " " +
              std::string(text_at(event, {"involvedObject", "name"})),
          std::string(text_at(event, {"reason"})),
          std::string(text_at(event, {"message"})) +
              (count > 1 ? " (" + std::to_string(count) + " times)" : ""),
          text_at(event, {"type"}) == "Warning"};
}

Moment from_condition(const Object& condition) {
  const std::string type(text_at(condition, {"type"}));
  return {whole_seconds(text_at(condition, {"lastTransitionTime"})),
          "condition",
          type + "=" + std::string(text_at(condition, {"status"})),
          std::string(text_at(condition, {"reason"})),
          std::string(text_at(condition, {"message"})),
          type == "Degraded" && text_at(condition, {"status"}) == "True"};
}

/// What an entry says besides what every entry has: "claim=data-vault-2, attempt=1".
std::string details(const Object& entry) {
  constexpr std::string_view kEverywhere[] = {
      "time", "level", "message", "audit", "event_type", "cluster_namespace", "cluster_name"};
  std::string text;
  for (const auto& member : entry) {
    const std::string_view key = member.key();
    if (member.value().is_string() &&
        std::find(std::begin(kEverywhere), std::end(kEverywhere), key) == std::end(kEverywhere)) {
      text += (text.empty() ? "" : ", ") + std::string(key) + "=" +
              std::string(member.value().get_string());
    }
  }
  return text;
}

/// Each line is an object; one that is none is shown as it is.
Moment from_log(std::string_view line) {
  const auto brace = line.find('{');
  const auto parsed =
      kube::parse_or_null(brace == std::string_view::npos ? "" : line.substr(brace));
  if (!parsed.is_object()) {
    return {whole_seconds(line.substr(0, line.find(' '))),
            "operator",
            "",
            "",
            std::string(line),
            false};
  }
  const Object& entry = parsed.get_object();
  const auto event = text_at(entry, {"event_type"});
  const auto level = text_at(entry, {"level"});
  return {whole_seconds(text_at(entry, {"time"})),
          "operator",
          std::string(text_at(entry, {"object"})),
          std::string(event.empty() ? text_at(entry, {"reason"}) : event),
          event.empty() ? std::string(text_at(entry, {"message"})) : details(entry),
          level == "warning" || level == "error" || level == "critical"};
}

}  // namespace

std::vector<Moment> timeline(const Object& cluster,
                             const kube::json::array& events,
                             std::string_view log) {
  std::vector<Moment> moments;
  for (const auto& event : events) {
    if (event.is_object()) {
      moments.push_back(from_event(event.get_object()));
    }
  }
  for (const auto& condition : array_at(cluster, schema::kOpenBaoCluster.status.conditions)) {
    if (condition.is_object()) {
      moments.push_back(from_condition(condition.get_object()));
    }
  }
  each_line(log, [&](std::string_view line) {
    auto moment = from_log(line);
    // The operator logs its Events, too.
    const bool told = std::any_of(moments.begin(), moments.end(), [&](const Moment& other) {
      return other.source == "event" && other.at == moment.at && other.words == moment.words;
    });
    if (!told) {
      moments.push_back(std::move(moment));
    }
  });
  std::sort(moments.begin(), moments.end(), [](const Moment& one, const Moment& other) {
    return std::tie(one.at, one.source, one.about, one.words) <
           std::tie(other.at, other.source, other.about, other.words);
  });
  return moments;
}

std::string lines_about(std::string_view log, std::string_view where, std::string_view name) {
  std::string kept;
  const std::string object = "OpenBaoCluster " + std::string(where) + "/" + std::string(name);
  each_line(log, [&](std::string_view line) {
    const auto brace = line.find('{');
    const auto parsed =
        kube::parse_or_null(brace == std::string_view::npos ? "" : line.substr(brace));
    const Object none;
    const Object& entry = parsed.is_object() ? parsed.get_object() : none;
    const auto about = text_at(entry, {"object"});
    const auto cluster = text_at(entry, {"cluster_name"});
    const bool ours =
        about == object || (cluster == name && text_at(entry, {"cluster_namespace"}) == where) ||
        (about.find(std::string(where) + "/" + std::string(name)) != std::string_view::npos);
    if (ours || (about.empty() && cluster.empty())) {
      kept.append(line).append("\n");
    }
  });
  return kept;
}

}  // namespace baokeeper::plugin
