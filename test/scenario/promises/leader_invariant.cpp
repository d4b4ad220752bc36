// Without a leader a cluster is never Ready, whatever the labels and conditions of its pods say.
#include "scenario/invariants.hpp"

#include "baokeeper/api/conditions.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::scenario {
namespace {

constexpr std::chrono::seconds kLongestWithoutLeader{20};

/// The leader of a standby is at another site. Nobody can tell one that only claims to lead.
bool is_led(const sim::Server* server) {
  return server->participates() &&
         (server->data().group->leader() != nullptr || server->claims_to_lead);
}

}  // namespace

void Invariants::see_leaders() {
  const async::TimePoint now = world_.clock.now();
  if (now - std::exchange(leaders_seen_at_, now) > kLongestWithoutLeader ||
      !world_.operator_runs() || !world_.life().leader) {
    excuse_status();  // the clock has jumped, or nobody could have written it
    return;
  }
  for (const auto& cluster :
       world_.server.store().list(kube::kOpenBaoClusters, World::kNamespace)) {
    const std::string key = kube::key_of(*cluster).text();
    const auto is_ready = [&cluster] {
      const auto ready =
          api::read_condition(kube::object_at(*cluster, {"status"}), api::condition::kReady);
      return ready && ready->status == api::ConditionStatus::True;
    };
    if (std::ranges::any_of(world_.fleet.servers(key), is_led) || !is_ready()) {
      unled_since_.erase(key);
    } else if (now - unled_since_.try_emplace(key, now).first->second > kLongestWithoutLeader) {
      report(fmt::format(
          "{} has been Ready without a leader for {} s", key, kLongestWithoutLeader.count()));
      unled_since_.erase(key);
    }
  }
}

}  // namespace baokeeper::scenario
