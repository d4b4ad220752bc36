#include "decide_traffic.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/volumes/replacement.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace baokeeper::workload {
namespace {

/// The template that most of the pods were made from.
std::string usual_template(const std::map<int, PodView>& pods) {
  std::map<std::string, int> counts;
  for (const auto& [ordinal, pod] : pods) {
    counts[pod.revision] += pod.deleting || pod.revision.empty() ? 0 : 1;
  }
  const auto most =
      std::max_element(counts.begin(), counts.end(), [](const auto& a, const auto& b) {
        return a.second < b.second;
      });
  return most == counts.end() || most->second == 0 ? std::string() : most->first;
}

}  // namespace

Traffic decide_traffic(const Observation& seen) {
  Traffic traffic;
  const api::Colour served = api::traffic_colour(seen.cluster);
  if (!served.revision.empty()) {
    traffic.label = {std::string(api::kRevisionLabel), served.revision};
    return traffic;
  }
  if (!api::green_colour(seen.cluster)) {
    return traffic;
  }
  std::string made_from = usual_template(seen.pods);
  if (made_from.empty()) {
    // No pod is there to be selected; the next ones are made from what the controller is at.
    made_from = seen.stateful_set ? seen.stateful_set->current_revision : std::string();
  }
  traffic.known = !made_from.empty();
  traffic.label = {std::string(api::kControllerRevisionLabel), std::move(made_from)};
  return traffic;
}

std::string why_green_waits(const Observation& seen, const Traffic& traffic) {
  if (!traffic.known) {
    return "Kubernetes has not reported the revision of the serving pods yet.";
  }
  // A replacement may be the way out of a restart that has stopped halfway.
  if (traffic.label.first != api::kControllerRevisionLabel || api::is_replacing(seen.cluster)) {
    return {};
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.deleting && pod.revision != traffic.label.second) {
      return fmt::format("{} has other settings than the other servers, and has to restart first.",
                         pod.name);
    }
  }
  return {};
}

}  // namespace baokeeper::workload
