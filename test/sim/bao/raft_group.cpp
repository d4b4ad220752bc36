#include "sim/bao/raft_group.hpp"

#include "sim/bao/audit.hpp"
#include "sim/bao/plugin_catalog.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr auto kCommitLatency = milliseconds{3};
// A server that stops leading refuses even reads for a moment (0.3 s with 2.7, 1.2 s with 2.6).
constexpr auto kReload = milliseconds{500};
constexpr auto kStepDownTimeOut = seconds{10};
// The leader's dial of a replaced pod's old address times out after 10 s.
constexpr auto kReplacedPodStall = milliseconds{10'500};

async::Duration scaled(async::Duration at_one, double multiplier) {
  return std::chrono::duration_cast<async::Duration>(at_one * multiplier);
}

bool hands_over_fast(const std::string& version) {
  const auto parsed = parse_version(version);
  return parsed.ok() && (parsed->major > 2 || parsed->minor >= 7);
}

// How long until the next leader answers 200, from the loss of this one.
async::Duration election_delay(RaftGroup::Loss why, const Server& lost) {
  const auto multiplier = lost.config.performance_multiplier;
  switch (why) {
    case RaftGroup::Loss::Killed:
      return multiplier <= 1 ? milliseconds{2500} : scaled(milliseconds{3600}, multiplier);
    case RaftGroup::Loss::Terminated:
      return milliseconds{hands_over_fast(lost.spec.version) ? 150 : 600};
    case RaftGroup::Loss::SteppedDown:
      return milliseconds{690};
    case RaftGroup::Loss::NoQuorum:
      return milliseconds{1000};
    case RaftGroup::Loss::Removed:
      return seconds{3};
  }
  return seconds{1};
}

}  // namespace

RaftGroup::RaftGroup(Context context,
                     std::string cluster,
                     std::string cluster_name,
                     std::string cluster_id)
    : context_(std::move(context)),
      cluster_(std::move(cluster)),
      cluster_name_(std::move(cluster_name)),
      cluster_id_(std::move(cluster_id)),
      traffic_keys_(cluster_id_),
      progressed_(context_.timeline.context()) {}

void RaftGroup::found(Server& founder, Index first_index) {
  founder.data().last_index = first_index;
  founder.data().applied_index = first_index;
  committed_ = first_index;
  Member self;
  self.node_id = founder.node_id();
  self.address = founder.config.cluster_addr;
  self.voter = self.wished_voter = true;
  self.server_key = founder.spec.key;
  self.dialled = founder.spec.address;
  self.listed_at = context_.timeline.now();
  members_.push_back(self);
}

void RaftGroup::continue_from(const RaftGroup& other, Index last) {
  storage_ = other.storage_;
  storage_.truncate(last);
  term_ = other.term_;
}

void RaftGroup::connect(Server& server) {
  const auto now = context_.timeline.now();
  connected_.push_back(&server);
  server.unsealed_at = now;
  if (server.traffic_keys.empty()) {
    server.traffic_keys = traffic_keys_;
  }
  if (auto* entry = member(server.node_id()); entry && entry->server_key == server.spec.key) {
    entry->down_since.reset();
    const bool moved = !entry->dialled.empty() && entry->dialled != server.spec.address;
    entry->dialled = server.spec.address;
    if (leader_ && moved && leader_ != &server) {
      server.stalled_until = now + kReplacedPodStall;
      context_.timeline.at(server.stalled_until, [this] { evaluate(); });
    }
  }
  if (leader_ && leader_->traffic_keys == server.traffic_keys) {
    server.known_leader = leader_->config.api_addr;
  }
  evaluate();
}

void RaftGroup::disconnect(Server& server, Loss why) {
  std::erase(connected_, &server);
  if (auto* entry = member(server.node_id()); entry && entry->server_key == server.spec.key) {
    entry->down_since = context_.timeline.now();
  }
  if (leader_ == &server) {
    lose_leader(why);
  } else {
    evaluate();
  }
}

void RaftGroup::list(Server& server) {
  auto* entry = member(server.node_id());
  if (!entry) {
    if (server.config.retry_join_as_non_voter && !server.mistaken_for_voter) {
      store_non_voter(server.node_id(), true);
    }
    Member joined;
    joined.node_id = server.node_id();
    joined.wished_voter = !is_non_voter(server.node_id());
    joined.listed_at = context_.timeline.now();
    members_.push_back(joined);
    entry = &members_.back();
  }
  entry->address = server.config.cluster_addr;
  entry->server_key = server.spec.key;
  if (entry->dialled.empty()) {
    entry->dialled = server.spec.address;
  }
  commit_configuration();
}

async::Task<bool> RaftGroup::commit(std::function<void(Storage&, Index)> change) {
  if (!leader_) {
    co_return false;
  }
  const auto term = term_;
  append(change);
  const auto index = leader_->data().last_index;
  co_await context_.timeline.clock().sleep_for(kCommitLatency);
  while (term == term_ && leader_ && committed_ < index) {
    co_await progressed_.wait();
  }
  const bool committed = term == term_ && leader_;
  if (committed) {
    acknowledged_ = std::max(acknowledged_, index);
  }
  co_return committed;
}

void RaftGroup::append(const std::function<void(Storage&, Index)>& change) {
  const auto index = ++leader_->data().last_index;
  leader_->data().term = term_;
  leader_->data().last_write = context_.timeline.clock().wall_now();
  change(storage_, index);
  replicate();
}

void RaftGroup::step_down() {
  if (leader_) {
    leader_->sit_out_until = context_.timeline.now() + kStepDownTimeOut;
    excluded_ = leader_;
    lose_leader(Loss::SteppedDown);
  }
}

void RaftGroup::move_leadership(const std::string& node_id) {
  if (leader_ && leader_->node_id() != node_id) {
    next_ = node_id;
    lose_leader(Loss::SteppedDown);
  }
}

bool RaftGroup::follows(const Server& server) const {
  if (&server == leader_) {
    return true;
  }
  const auto* entry = find(server.node_id());
  return leader_ && entry && entry->server_key == server.spec.key && server.participates() &&
         server.spec.data->group.get() == this && !server.cut_off && server.reaches(*leader_) &&
         server.traffic_keys == leader_->traffic_keys &&
         server.stalled_until <= context_.timeline.now();
}

bool RaftGroup::has_quorum() const {
  std::size_t votes = 0;
  for (const auto& candidate : members_) {
    const auto* server = live(candidate);
    votes += candidate.voter && server && follows(*server) ? 1 : 0;
  }
  return leader_ && votes >= majority();
}

void RaftGroup::readdress(const std::function<std::string(const Member&)>& address) {
  for (auto& entry : members_) {
    entry.address = address(entry);
  }
  evaluate();
}

const Member* RaftGroup::find(const std::string& node_id) const {
  const auto found =
      std::ranges::find_if(members_, [&](const Member& m) { return m.node_id == node_id; });
  return found == members_.end() ? nullptr : &*found;
}

Member* RaftGroup::member(const std::string& node_id) {
  return const_cast<Member*>(std::as_const(*this).find(node_id));
}

Server* RaftGroup::live(const Member& entry) const {
  for (auto* server : connected_) {
    const bool is_found = entry.address == server->config.cluster_addr || members_.size() == 1;
    if (server->spec.key == entry.server_key && server->participates() && is_found) {
      return server;
    }
  }
  return nullptr;
}

std::vector<Server*> RaftGroup::live_voters() const {
  std::vector<Server*> found;
  for (const auto& entry : members_) {
    auto* server = entry.voter ? live(entry) : nullptr;
    if (server) {
      found.push_back(server);
    }
  }
  return found;
}

std::size_t RaftGroup::majority() const {
  const auto voters = std::ranges::count_if(members_, [](const Member& m) { return m.voter; });
  return static_cast<std::size_t>(voters) / 2 + 1;
}

void RaftGroup::evaluate() {
  if (!leader_) {
    schedule_election();
  } else {
    replicate();
    if (has_quorum()) {
      context_.timeline.cancel(lease_);
      schedule_tick();
    } else if (lease_ == 0) {
      const auto lease =
          milliseconds{500} + scaled(milliseconds{500}, leader_->config.performance_multiplier);
      lease_ = context_.timeline.after(lease, [this] {
        lease_ = 0;
        lose_leader(Loss::NoQuorum);
      });
    }
  }
  progressed_.notify_all();
}

void RaftGroup::replicate() {
  auto& log = leader_->data();
  for (auto* server : connected_) {
    if (follows(*server)) {
      auto& data = server->data();
      data.last_index = log.last_index;
      data.term = log.term;
      data.last_write = log.last_write;
      data.configuration.assign(members_.begin(), members_.end());
    }
  }
  if (!has_quorum()) {
    return;
  }
  committed_ = log.last_index;
  log.applied_index = committed_;
  for (auto* server : connected_) {
    if (server != leader_ && follows(*server) && server->data().applied_index < committed_) {
      const auto incarnation = server->incarnation;
      context_.timeline.after(server->replication_lag, [server, incarnation, to = committed_] {
        if (server->incarnation == incarnation && server->participates()) {
          auto& data = server->data();
          data.applied_index = std::max(data.applied_index, std::min(to, data.last_index));
        }
      });
    }
  }
  progressed_.notify_all();
}

void RaftGroup::lose_leader(Loss why) {
  auto* lost = leader_;
  leader_ = nullptr;
  ++term_;
  context_.timeline.cancel(lease_);
  context_.timeline.cancel(tick_);
  context_.timeline.cancel(election_);
  election_not_before_ = context_.timeline.now() + election_delay(why, *lost);
  lost->known_leader.clear();
  lost->reloading_until = context_.timeline.now() + kReload;
  // The next leader dials afresh.
  for (auto* server : connected_) {
    server->stalled_until = {};
  }
  context_.changed(*lost);
  evaluate();
}

void RaftGroup::schedule_election() {
  const auto voters = live_voters();
  if (election_ != 0 || voters.empty() || voters.size() < majority()) {
    return;
  }
  const auto now = context_.timeline.now();
  auto when = election_not_before_;
  if (when <= now) {
    // A majority has come together. Whoever has waited longer than its heartbeat timeout is
    // campaigning already.
    const auto oldest =
        std::ranges::min(voters, {}, [](const Server* s) { return s->unsealed_at; });
    const auto multiplier = oldest->config.performance_multiplier;
    const bool campaigning = now - oldest->unsealed_at > scaled(seconds{3}, multiplier);
    const bool alone = majority() == 1;
    when = now + (alone         ? milliseconds{50}
                  : campaigning ? milliseconds{1000}
                                : scaled(milliseconds{3500}, multiplier));
  }
  election_ = context_.timeline.at(when, [this] {
    election_ = 0;
    elect();
  });
}

void RaftGroup::elect() {
  const auto voters = live_voters();
  if (leader_ || voters.size() < majority()) {
    return;
  }
  const auto electable = [&](const Server* candidate) {
    const auto votes = std::ranges::count_if(voters, [&](const Server* voter) {
      return voter->traffic_keys == candidate->traffic_keys && voter->reaches(*candidate) &&
             std::pair(voter->data().term, voter->data().last_index) <=
                 std::pair(candidate->data().term, candidate->data().last_index);
    });
    return static_cast<std::size_t>(votes) >= majority() && can_activate(*candidate);
  };
  std::vector<Server*> candidates;
  std::ranges::copy_if(voters, std::back_inserter(candidates), electable);
  // Each of them wins sooner or later, unless one that can lead comes first.
  const bool able = std::ranges::any_of(candidates, [this](const Server* candidate) {
    return candidate != excluded_ && !setup_failure(*candidate);
  });
  std::erase_if(candidates, [this, able](Server* candidate) {
    return able ? setup_failure(*candidate).has_value() : fails_setup(*candidate);
  });
  if (candidates.size() > 1) {
    std::erase(candidates, excluded_);
  }
  if (candidates.empty()) {
    return;
  }
  const auto& preferred = next_.empty() ? preferred_ : next_;
  const auto wanted =
      std::ranges::find_if(candidates, [&](const Server* s) { return s->node_id() == preferred; });
  auto* winner = wanted == candidates.end() ? candidates.front() : *wanted;
  if (winner->sit_out_until > context_.timeline.now()) {
    // Raft has picked a server that still sits out its step-down: nobody is active until it may.
    election_ = context_.timeline.at(winner->sit_out_until, [this] {
      election_ = 0;
      elect();
    });
    return;
  }
  if (!winner->waits_for_kubernetes()) {  // otherwise it holds Raft's lead, and nobody is active
    activate(*winner);
  }
}

void RaftGroup::activate(Server& winner) {
  truncate_to(winner);
  leader_ = &winner;
  read_non_voters();
  winner.error_as_leader.clear();
  winner.stale_cache = false;
  excluded_ = nullptr;
  next_.clear();
  ++term_;
  leading_since_ = context_.timeline.now();
  note_version();
  for (auto* server : connected_) {
    if (server->traffic_keys == winner.traffic_keys) {
      server->known_leader = winner.config.api_addr;
    }
  }
  context_.changed(winner);
  evaluate();
}

// It gives leadership up before it has become active.
bool RaftGroup::fails_setup(Server& winner) {
  const auto failure = setup_failure(winner);
  if (failure && winner.error_as_leader.empty()) {
    winner.error_as_leader = failure->error;
    context_.changed(winner);
  }
  return failure.has_value();
}

// Once a minor version has led, an earlier one cannot become active on that data any more.
bool RaftGroup::can_activate(const Server& server) const {
  if (server.cannot_lead) {
    return false;
  }
  const auto own = parse_version(server.spec.version);
  for (const auto& text : storage_.list("sys/version-history/", server.data().last_index)) {
    const auto led = parse_version(text);
    if (own.ok() && led.ok() &&
        std::pair(own->major, own->minor) < std::pair(led->major, led->minor)) {
      return false;
    }
  }
  return true;
}

void RaftGroup::truncate_to(Server& winner) {
  const auto last = winner.data().last_index;
  if (last < acknowledged_) {
    context_.monitor.report(
        context_.timeline.now(),
        fmt::format("{} lost data: {} was elected with log index {}, but {} was acknowledged",
                    cluster_,
                    winner.node_id(),
                    last,
                    acknowledged_));
  }
  storage_.truncate(last);
  acknowledged_ = std::min(acknowledged_, last);
  committed_ = last;
  winner.data().applied_index = last;
}

bool RaftGroup::replace(const std::map<std::string, boost::json::value>& values,
                        std::string cluster_id) {
  append([&](Storage& storage, Index index) {
    for (const auto& path : storage.list("", index)) {
      storage.put(path, nullptr, index);
    }
    for (const auto& [path, value] : values) {
      storage.put(path, value, index);
    }
  });
  cluster_id_ = std::move(cluster_id);
  traffic_keys_ = cluster_id_;
  read_non_voters();
  if (!can_activate(*leader_)) {
    return false;
  }
  if (setup_failure(*leader_)) {
    lose_leader(Loss::SteppedDown);
    return true;
  }
  note_version();
  schedule_tick();
  return true;
}

// A server that becomes active is listed in its data.
void RaftGroup::note_version() {
  const auto path = "sys/version-history/" + leader_->spec.version;
  append([&](Storage& storage, Index index) {
    if (!storage.get(path, index)) {
      storage.put(path, boost::json::object{{"index", index}}, index);
    }
    register_declared({leader_->spec.version, leader_->spec.config, true}, storage, index);
    store_declared_audit(*leader_, storage, index);
  });
}

void RaftGroup::commit_configuration() {
  append([](Storage&, Index) {});
  evaluate();
}

PeerAnswer RaftGroup::promote(const std::string& node_id, bool names_unknown) {
  auto* entry = member(node_id);
  if (!entry && names_unknown) {
    return {500, fmt::format("server {} not found in raft configuration", node_id)};
  }
  if (!leader_ || !is_non_voter(node_id)) {
    return {500, "server is not a non-voter"};
  }
  if (entry) {
    entry->asked = true;
  }
  store_non_voter(node_id, false);
  schedule_tick();
  return {};
}

PeerAnswer RaftGroup::demote(const std::string& node_id, bool names_unknown) {
  if (!member(node_id) && names_unknown) {
    return {500, fmt::format("server {} not found in raft configuration", node_id)};
  }
  if (!leader_ || is_non_voter(node_id)) {
    return {500, "server is already a non-voter"};
  }
  store_non_voter(node_id, true);
  schedule_tick();
  return {};
}

PeerAnswer RaftGroup::remove(const std::string& node_id) {
  auto* entry = member(node_id);
  if (!entry) {
    return {};
  }
  const bool led = leader_->spec.key == entry->server_key;
  std::erase_if(members_, [&](const Member& m) { return m.node_id == node_id; });
  for (auto* server : connected_) {
    if (server->node_id() == node_id) {
      server->data().configuration.assign(members_.begin(), members_.end());
    }
  }
  if (led) {
    leader_->hung = true;
    lose_leader(Loss::Removed);
    return {};
  }
  const bool kept = has_quorum();
  report_lost_quorum("remove-peer of " + node_id);
  commit_configuration();
  if (!kept) {
    lose_leader(Loss::NoQuorum);
    return {500, "leadership lost while committing log"};
  }
  return {};
}

void RaftGroup::report_lost_quorum(const std::string& call) {
  if (leader_ && !has_quorum()) {
    context_.monitor.report(context_.timeline.now(),
                            fmt::format("{} lost quorum by {}", cluster_, call));
  }
}

}  // namespace baokeeper::sim
