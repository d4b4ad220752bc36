#include "template_doubt.hpp"

#include "../health/active_server.hpp"
#include "../health/decide_trouble.hpp"
#include "../ways.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/seal_change.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// How long a server runs until it has read its data, and a template that is too small for it has
/// shown it.
constexpr std::chrono::seconds kTimeToProve{15};
/// The same for one that begins to lead: it loads every mount and policy within a second.
constexpr std::chrono::seconds kTimeToLead{5};
/// After a server ran out of memory, the template gets another chance.
constexpr std::chrono::minutes kTimeToForget{30};
/// The same for each other crash, up to that time.
constexpr std::chrono::minutes kTimeToForgive{2};

RolloutDecision wait_for_template(Reason reason, std::string message) {
  return {RolloutDecision::Kind::Wait, 0, 0, std::move(reason), std::move(message)};
}

bool has_newest(const Observation& seen, const PodView& pod) {
  return pod.revision == seen.stateful_set->update_revision;
}

/// Its server runs under the template that it has.
bool is_proven(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  const auto started = parse_rfc3339(pod.started_at);
  return pod.ready ||
         (pod.running && started && seen.now - *started >= kTimeToProve && !has_crashed(pod) &&
          server != seen.servers.end() && server->second.answered);
}

/// A disk failed for a moment, somebody killed the process, or the KMS was away. If the template
/// was the cause, the server goes on crashing.
bool may_be_accident(const PodView& pod) {
  return (pod.server_restarts() <= 2 || cannot_unseal(pod)) && pod.end_reason != "OOMKilled";
}

std::chrono::minutes time_of_doubt(const PodView& pod) {
  const std::chrono::minutes for_crashes =
      kTimeToForgive * std::max<std::int64_t>(pod.server_restarts(), 1);
  return pod.end_reason == "OOMKilled" ? kTimeToForget : std::min(for_crashes, kTimeToForget);
}

/// Its server is back, and has ended with an error since its pod was made.
bool crashed_lately(const Observation& seen, const PodView& pod) {
  const auto started = parse_rfc3339(pod.started_at);
  return pod.last_exit && *pod.last_exit != 0 && !pod.ended_by_node && started &&
         seen.now - *started < time_of_doubt(pod);
}

/// Memory limit of the servers that have the newest template.
std::string newest_limit(const Observation& seen, int next) {
  const auto other = std::find_if(
      seen.pods.begin(), seen.pods.end(), [next](const auto& one) { return one.first != next; });
  return other == seen.pods.end() ? std::string() : other->second.memory_limit;
}

std::string cause_of(const PodView& pod) {
  if (pod.end_reason != "OOMKilled" || pod.memory_limit.empty()) {
    return "Correct what was changed in spec.";
  }
  return fmt::format(
      "It needs more memory than its limit of {}: raise spec.resources.limits.memory.",
      pod.memory_limit);
}

/// A server with the newest template cannot lead. One with an older template says nothing about
/// it, and still counts for the quorum: so a restart that takes the change back can go on.
std::optional<RolloutDecision> doubt_of_setup(const Observation& seen, int next) {
  std::optional<RolloutDecision> doubt;
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto trouble = servers::cannot_lead(seen, ordinal);
    if (ordinal == next || !trouble || !has_newest(seen, pod)) {
      continue;
    }
    const std::string message =
        excerpt(trouble->message, 150) + " No other server gets the new settings.";
    if (servers::failed_setup(seen, ordinal)) {
      return wait_for_template(kTemplateFails, message);
    }
    doubt = wait_for_template("ServerNotBack", message);
  }
  return doubt;
}

/// A pod that is not Ready may have a server that can lead: its volume is full, say.
bool may_lead(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  return pod.ready ||
         (server != seen.servers.end() && server->second.answered && !server->second.sealed);
}

}  // namespace

bool must_hand_over(const Observation& seen) {
  const auto change = api::seal_change(seen.cluster.status);
  return change && change->both && seen.stateful_set->replicas == 2;
}

bool has_crashed(const PodView& pod) {
  return !pod.ready && !pod.ended_by_node &&
         ((pod.last_exit && *pod.last_exit != 0) || !pod.end_reason.empty());
}

std::optional<RolloutDecision> doubt_of_template(const Observation& seen, int next) {
  if (auto doubt = doubt_of_setup(seen, next)) {
    return doubt;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    // What waits for a node or for its name says nothing about the template.
    const bool waits = pod.waits_for_name || servers::waits_for_node(pod);
    if (ordinal == next || waits || !has_newest(seen, pod) || is_proven(seen, pod)) {
      continue;
    }
    const bool ended_once = pod.last_exit && pod.server_restarts() <= 1 && may_be_accident(pod);
    if (has_crashed(pod) && !ended_once) {
      return wait_for_template(kTemplateFails,
                               fmt::format("{} crashes with the new settings, so no other server "
                                           "gets them. Correct what was changed in spec.",
                                           pod.name));
    }
    return wait_for_template(
        "ServerNotBack",
        fmt::format("The next one waits until {} has shown that it runs with the new settings.",
                    pod.name));
  }
  return std::nullopt;
}

std::optional<RolloutDecision> doubt_of_leading(const Observation& seen, int next) {
  const auto last = seen.pods.find(next);
  const bool others_have_it = std::all_of(seen.pods.begin(), seen.pods.end(), [&](const auto& one) {
    return one.first == next || has_newest(seen, one.second);
  });
  const auto leader = active_pod(seen);
  // One that is down gets what may cure it.
  if (seen.stateful_set->replicas <= 1 || !others_have_it || last == seen.pods.end() ||
      !may_lead(seen, last->second)) {
    return std::nullopt;
  }
  if (!leader) {
    const bool may_be_needed = seen.stateful_set->replicas > 2 &&
                               !api::gets_other_seal(seen.cluster.status) &&
                               !servers::failed_setup(seen, next);
    if (!may_be_needed) {
      return std::nullopt;
    }
    return wait_for_template(
        "LeaderUnknown",
        fmt::format("{} keeps the old settings until a server leads with the new ones.",
                    last->second.name));
  }
  std::optional<RolloutDecision> short_wait;
  for (const auto& [ordinal, pod] : seen.pods) {
    if (ordinal == next || !crashed_lately(seen, pod)) {
      continue;
    }
    if (!may_be_accident(pod)) {
      return wait_for_template(
          kTemplateFails,
          fmt::format(
              "{} has crashed with the new settings, so {} keeps the old ones for {} minutes. {}",
              pod.name,
              last->second.name,
              time_of_doubt(pod).count(),
              cause_of(pod)));
    }
    short_wait = wait_for_template("CrashedLately",
                                   fmt::format("{} has crashed with the new settings. {} gets them "
                                               "after {} minutes without another crash.",
                                               pod.name,
                                               last->second.name,
                                               time_of_doubt(pod).count()));
  }
  if (short_wait) {
    return short_wait;
  }
  // Another key or seal asks no more of a leader. It hands over by itself when it ends, which takes
  // half as long, and is back ten seconds earlier.
  const bool needs_no_more = api::gets_other_seal(seen.cluster.status) && !must_hand_over(seen) &&
                             last->second.memory_limit == newest_limit(seen, next);
  // A leader that fails requests cannot step down, and has no clients to lose.
  if (needs_no_more || (leader->ordinal == next && fails_requests(*leader))) {
    return std::nullopt;
  }
  if (leader->ordinal == next) {
    return RolloutDecision{RolloutDecision::Kind::HandOver, next, 0, {}, {}};
  }
  const auto server = seen.servers.find(leader->ordinal);
  if (server != seen.servers.end() && seen.now - server->second.leads_since < kTimeToLead) {
    return wait_for_template(
        "ServerNotBack",
        fmt::format(
            "The last one waits a few seconds, to see that {} can lead with the new settings.",
            leader->name));
  }
  return std::nullopt;
}

RolloutDecision nobody_else_leads(const Observation& seen, int last) {
  std::string others;
  for (const auto& [ordinal, pod] : seen.pods) {
    if (ordinal != last) {
      others = pod.name;
    }
  }
  return wait_for_template(
      kTemplateFails,
      fmt::format("No server with the new settings can lead, so {} keeps the old ones. The log of "
                  "{} says why. Correct what was changed in spec.",
                  seen.pods.at(last).name,
                  others));
}

}  // namespace baokeeper::workload
