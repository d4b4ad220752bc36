// Autopilot's part of RaftGroup: the voter flag follows the wished one at the leader's next tick,
// counted from when it began to lead. The wish is a list of non-voters in the data, so it is in
// every snapshot, and it outlives remove-peer (test/contract/bao/restore_test.cpp).
#include "sim/bao/raft_group.hpp"

#include "baokeeper/base/duration.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace {

constexpr std::string_view kConfiguration = "sys/storage/raft/autopilot/configuration";
constexpr std::string_view kNonVoters = "autopilot/non-voters";
// A joined server counts as healthy only after its first heartbeat echo (every 5 s).
constexpr auto kFirstEcho = std::chrono::seconds{3};

}  // namespace

bool RaftGroup::is_non_voter(const std::string& node_id) const {
  const auto stored = storage_.get(kNonVoters, leader_ ? leader_->data().last_index : committed_);
  return stored && stored->get_object().contains(node_id);
}

void RaftGroup::store_non_voter(const std::string& node_id, bool listed) {
  append([&](Storage& storage, Index index) {
    auto list = storage.get(kNonVoters, index).value_or(boost::json::object());
    if (listed) {
      list.get_object()[node_id] = true;
    } else {
      list.get_object().erase(node_id);
    }
    storage.put(std::string(kNonVoters), std::move(list), index);
  });
  read_non_voters();
}

void RaftGroup::read_non_voters() {
  for (auto& entry : members_) {
    entry.wished_voter = !is_non_voter(entry.node_id);
  }
}

async::Duration RaftGroup::stabilization_time() const {
  const auto stored = storage_.get(kConfiguration, committed_);
  const auto* text = stored && stored->is_object()
                         ? stored->get_object().if_contains("server_stabilization_time")
                         : nullptr;
  const auto parsed = text && text->is_string() ? parse_duration(text->get_string())
                                                : Result<std::chrono::nanoseconds>();
  return parsed.ok() ? *parsed : async::Duration{std::chrono::seconds{10}};
}

std::optional<async::Duration> RaftGroup::cleanup_threshold(const Member& entry) const {
  const auto stored = storage_.get(kConfiguration, committed_);
  if (!stored || !stored->is_object()) {
    return std::nullopt;
  }
  const auto& object = stored->get_object();
  const auto* wanted = object.if_contains("cleanup_dead_servers");
  if (!wanted || !wanted->is_bool() || !wanted->get_bool()) {
    return std::nullopt;
  }
  const auto voters = std::ranges::count_if(members_, [](const Member& m) { return m.voter; });
  const auto* min_quorum = object.if_contains("min_quorum");
  const bool counts = entry.voter || entry.wished_voter;  // min_quorum protects no other
  if (counts && min_quorum && min_quorum->is_int64() && voters <= min_quorum->get_int64()) {
    return std::nullopt;
  }
  const auto* text = object.if_contains("dead_server_last_contact_threshold");
  const auto parsed = text && text->is_string() ? parse_duration(text->get_string())
                                                : Result<std::chrono::nanoseconds>();
  return parsed.ok() ? *parsed : async::Duration{std::chrono::hours{24}};
}

// When the member's entry is due to change; nothing when it is as wished.
std::optional<async::TimePoint> RaftGroup::due(const Member& entry) const {
  const auto now = context_.timeline.now();
  const auto* server = live(entry);
  // Autopilot demotes a server whether or not it is alive.
  if (entry.down_since && (entry.wished_voter || !entry.voter)) {
    const auto threshold = cleanup_threshold(entry);
    return threshold ? std::optional(std::max(now, *entry.down_since + *threshold)) : std::nullopt;
  }
  if (entry.wished_voter == entry.voter) {
    return std::nullopt;
  }
  if (!entry.wished_voter) {
    return server == leader_ ? std::nullopt : std::optional(now);
  }
  if (!server || !follows(*server)) {
    return std::nullopt;
  }
  const auto stable = entry.listed_at + stabilization_time();
  const auto echoed = entry.asked ? now : server->unsealed_at + kFirstEcho;
  return std::max({now, stable, echoed});
}

void RaftGroup::schedule_tick() {
  context_.timeline.cancel(tick_);
  if (!leader_) {
    return;
  }
  std::optional<async::TimePoint> earliest;
  for (const auto& entry : members_) {
    const auto when = due(entry);
    if (when && (!earliest || *when < *earliest)) {
      earliest = when;
    }
  }
  if (!earliest) {
    return;
  }
  const auto interval = leader_->config.autopilot_reconcile_interval;
  const auto ticks = (*earliest - leading_since_) / interval + 1;
  tick_ = context_.timeline.at(leading_since_ + ticks * interval, [this] {
    tick_ = 0;
    tick();
  });
}

void RaftGroup::tick() {
  std::vector<std::string> changed;
  for (auto& entry : members_) {
    const auto when = due(entry);
    const auto now = context_.timeline.now();  // after due(), because a real clock goes on
    if (when && *when <= now) {
      changed.push_back(entry.node_id);
    }
  }
  for (const auto& node_id : changed) {
    auto* entry = member(node_id);
    if (entry->down_since && (entry->wished_voter || !entry->voter)) {
      std::erase_if(members_, [&](const Member& m) { return m.node_id == node_id; });
      if (is_non_voter(node_id)) {
        store_non_voter(node_id, false);
      }
      continue;
    }
    const bool had_quorum = has_quorum();
    entry->voter = entry->wished_voter;
    entry->flipped_at = context_.timeline.now();
    if (had_quorum && !entry->voter) {
      report_lost_quorum("demote of " + node_id);
    }
  }
  if (changed.empty()) {
    schedule_tick();
  } else {
    commit_configuration();
  }
}

}  // namespace baokeeper::sim
