#include "cluster_status.hpp"
#include "follow.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/version.hpp"

namespace baokeeper::plugin {
namespace {

using End = Progress::End;

/// Trouble that a restart brings passes within this time; what lasts longer wants a person.
constexpr std::chrono::seconds kPassing{60};

std::string in_words(const Operation& operation) {
  std::string words = operation.kind;
  words += operation.what.empty() ? "" : " " + operation.what;
  words += operation.step.empty() ? "" : ": " + operation.step;
  return operation.waits_for.empty() ? words : words + ": " + operation.waits_for;
}

bool lasts(const Warning& warning, Time now) {
  const auto began = parse_rfc3339(warning.since);
  return began && now - *began > kPassing;
}

}  // namespace

Progress judge_settled(const kube::Object& cluster, Time now, const std::string& flags) {
  const View view = view_of(cluster, flags);
  const std::string counts = std::to_string(view.ready) + " of " + counted(view.replicas, "server");
  const auto badly = [&](std::string words) {
    return Progress{End::Badly, std::move(words), next_step(cluster, view, flags)};
  };
  if (view.state == State::Paused) {
    return badly(view.name + " is paused, so nothing will happen.");
  }
  if (!view.operations.empty()) {
    const auto& first = view.operations.front();
    return first.stopped
               ? badly("The " + first.kind + " stopped: " + first.reason + ": " + first.problem)
               : Progress{End::NotYet, in_words(first)};
  }
  const bool wrong = view.state == State::Warning || view.state == State::Down;
  // A restart or an upgrade has not failed because backups do.
  const bool only_backups =
      holds(cluster, "Degraded") && !has_troubled_servers(cluster) && !holds(cluster, "Stalled");
  if (wrong && !only_backups && !view.warnings.empty() && lasts(view.warnings.front(), now)) {
    return badly(view.warnings.front().message);
  }
  const auto wanted = text_at(cluster, schema::kOpenBaoCluster.spec.version);
  if (view.state != State::Ready && !(only_backups && holds(cluster, "Available"))) {
    return {End::NotYet, std::string(to_string(view.state)) + ": " + counts};
  }
  if (!same_version(wanted, read_status(cluster).release.version)) {
    return {End::NotYet, "the upgrade to " + std::string(wanted) + " has not begun yet"};
  }
  return {End::Well,
          view.name + " is ready: " + counts + ", version " + view.version + "." +
              (only_backups ? " " + view.warnings.front().message : "")};
}

}  // namespace baokeeper::plugin
