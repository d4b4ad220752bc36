#include "../output/ways_out.hpp"
#include "cluster_status.hpp"
#include "follow.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>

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

/// Its ways out are answers to an operation, which does not go on without one.
bool holds_operation(const api::RankedProblem& problem) {
  using enum api::Remedy;
  return waits_for_person(problem) && std::ranges::any_of(problem.ways, [](const api::WayOut& way) {
           return way.action == Retry || way.action == Rollback || way.action == Promote ||
                  way.action == Acknowledge || way.action == Recover ||
                  way.action == ResumeRestore || way.action == AbandonRestore;
         });
}

}  // namespace

Progress judge_settled(const kube::Object& cluster, Time now, const std::string& flags) {
  const View view = view_of(cluster, flags);
  const std::string counts = std::to_string(view.ready) + " of " + counted(view.replicas, "server");
  const auto badly = [&](const std::string& words) {
    const api::RankedProblem* worst = worst_problem(view);
    const bool tells_more = worst != nullptr && worst->reason != "Paused";
    return Progress{
        End::Badly,
        trimmed(words + (tells_more ? " " + worst->reason + ": " + worst->message : "")),
        next_step(cluster, view, flags)};
  };
  if (view.state == State::Paused) {
    return badly(view.name + " is paused, so nothing will happen.");
  }
  if (is_status_old(cluster)) {  // the edit may be the answer to the problem that status names
    return {End::NotYet, "the operator has not taken up the last edit yet"};
  }
  const Operation* first = view.operations.empty() ? nullptr : &view.operations.front();
  if (first != nullptr && !first->failure.empty()) {
    const bool is_named = !view.problems.empty() && view.problems[0].reason == first->failure;
    return badly("The " + first->kind + " stopped:" + (is_named ? "" : " " + first->failure + "."));
  }
  if (std::ranges::any_of(view.problems, holds_operation) ||
      (first != nullptr && first->kind == "recovery" && !view.problems.empty() &&
       waits_for_person(view.problems[0]))) {
    return badly("");
  }
  if (first != nullptr) {
    return {End::NotYet, in_words(*first)};
  }
  // A restart or an upgrade has not failed because backups do.
  const auto trouble = server_trouble(cluster);
  if (trouble && trouble->since != Time{} && now - trouble->since > kPassing) {
    return {End::Badly,
            trouble->reason + ": " + trouble->message,
            ways_text(*trouble, kube::key_of(cluster), flags)};
  }
  const bool only_backups = holds(cluster, "Degraded") && !trouble;
  const auto wanted = text_at(cluster, schema::kOpenBaoCluster.spec.version);
  if (view.state != State::Ready && !(only_backups && holds(cluster, "Available"))) {
    return {End::NotYet, std::string(to_string(view.state)) + ": " + counts};
  }
  if (!same_version(wanted, read_status(cluster).release.version)) {
    return {End::NotYet, "the upgrade to " + std::string(wanted) + " has not begun yet"};
  }
  return {End::Well,
          view.name + " is ready: " + counts + ", version " + view.version + "." +
              (only_backups && !view.problems.empty() ? " " + view.problems[0].message : "")};
}

}  // namespace baokeeper::plugin
