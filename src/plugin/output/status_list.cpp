#include "status_page.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

/// What a person looks for in a list: what is wrong, or else what goes on.
std::string in_short(const View& view) {
  const api::RankedProblem* worst = worst_problem(view);
  if (worst != nullptr && (view.state != State::Busy || view.operations.empty())) {
    return worst->reason + ": " + first_sentence(worst->message);
  }
  if (!view.operations.empty()) {
    const auto& one = view.operations.front();
    const std::string how_far = one.failure.empty() ? one.step : std::string(one.failure);
    return one.kind + (one.what.empty() ? "" : " " + one.what) +
           (how_far.empty() ? "" : ": " + how_far);
  }
  const bool has_older =
      std::ranges::count(view.problems, Reason("NewerTemplateWaits"), &api::RankedProblem::reason) >
      0;
  return has_older ? "pods of an older operator" : "";
}

}  // namespace

std::string status_list(const kube::json::array& clusters,
                        const std::string& flags,
                        bool everywhere,
                        Time now,
                        const Style& style) {
  std::vector<std::vector<std::string>> rows{
      {"NAME", "STATE", "READY", "VERSION", "LEADER", "AGE", "WHAT GOES ON"}};
  if (everywhere) {
    rows.front().insert(rows.front().begin(), "NAMESPACE");
  }
  std::size_t wrong = 0;
  std::string first;
  for (const auto& item : clusters) {
    if (!item.is_object()) {
      continue;
    }
    const Object& cluster = item.get_object();
    const View view = view_of(cluster);
    rows.push_back(
        {view.name,
         view.state == State::NeedsYou ? "Needs you" : std::string(to_string(view.state)),
         std::to_string(view.ready) + "/" + std::to_string(view.replicas),
         view.version.empty() ? "-" : view.version,
         view.leader.empty() ? "-" : view.leader,
         since(kube::text_at(cluster, {"metadata", "creationTimestamp"}), now),
         printable(in_short(view))});
    if (everywhere) {
      rows.back().insert(rows.back().begin(), view.where);
    }
    if (view.state == State::Warning || view.state == State::Down ||
        view.state == State::NeedsYou) {
      first = first.empty() ? view.name + (everywhere ? " -n " + view.where : "") + flags : first;
      ++wrong;
    }
  }
  std::string text = table(rows);
  if (wrong > 0) {
    text += "\n" + style.strong("next:") + " " +
            (wrong == 1 ? "1 cluster needs a look: "
                        : std::to_string(wrong) + " clusters need a look, first: ") +
            "kubectl baokeeper status " + first + "\n";
  }
  return text;
}

}  // namespace baokeeper::plugin
