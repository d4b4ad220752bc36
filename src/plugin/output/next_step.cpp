// The end of a status page. The operator decides what a person should do. The plugin adds only what
// no operator can report.
#include "../view.hpp"
#include "text.hpp"
#include "ways_out.hpp"

namespace baokeeper::plugin {
namespace {

std::string about_manifest(const Warning& manifest) {
  return (manifest.reason == "Revoking" ? "wait until the operator has revoked the tokens of " +
                                              manifest.type + ". They work until then."
                                        : "correct what " + manifest.type + " says above.") +
         "\nMore about it: kubectl baokeeper explain " + manifest.reason;
}

}  // namespace

std::string next_step(const Object& cluster, const View& view, const std::string& flags) {
  const ObjectKey key = kube::key_of(cluster);
  if (view.state == State::Unknown) {
    return "the operator has not looked at this cluster yet. If that lasts for a minute, its "
           "watchNamespaces or watchSelector may leave the cluster out. Whoever may read its "
           "Deployment can tell: kubectl baokeeper doctor" +
           flags;
  }
  const bool is_left_alone = view.state == State::Paused || view.state == State::Deleting;
  if (const std::string command = open_move(cluster); !command.empty() && !is_left_alone) {
    return "the move goes on only while its command runs, and the old servers may be sealed or "
           "stopped. If it no longer runs, run it again: " +
           command;
  }
  const api::RankedProblem* worst = worst_problem(view);
  if (view.state == State::Paused && (worst == nullptr || worst->ways.empty())) {
    return ways_text({.reason = "Paused", .ways = {{.action = api::Remedy::Resume}}}, key, flags);
  }
  // An entry without ways out is the message of an earlier operator, which may only tell progress.
  const bool is_progress =
      worst != nullptr && worst->ways.empty() && worst->problem_class == api::ProblemClass::Notice;
  if (worst != nullptr && !is_progress) {
    return ways_text(*worst, key, flags);
  }
  if (view.state == State::Deleting) {
    return "nothing to do: the cluster is being deleted. " +
           harmless(condition_of(cluster, "Available").message);
  }
  if (is_status_old(cluster)) {
    return "wait for the operator to take up the last edit. If that lasts, check whether it runs "
           "and may write status: " +
           command_for("doctor", view.name, flags);
  }
  if (!view.failing_manifests.empty()) {
    return about_manifest(view.failing_manifests.front());
  }
  if (!view.operations.empty() && !view.operations.front().failure.empty()) {
    return "read what to do: kubectl baokeeper explain " + view.operations.front().failure;
  }
  if (view.state != State::Ready || is_progress) {
    const std::string words =
        view.state == State::Starting || !view.operations.empty()
            ? "the operator reports no problem so far."
            : "wait. A server that is away looks like a restart at first, so the operator reports "
              "only what lasts.";
    return words + " To wait until it is done or reports a problem: " +
           command_for("status", view.name, flags) + " --wait";
  }
  return view.problems.empty()
             ? "nothing to do."
             : "nothing is urgent. When you have time:\n" + ways_text(view.problems[0], key, flags);
}

}  // namespace baokeeper::plugin
