#include "fault/crossing.hpp"

#include "fault/phases.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::fault {

/// Two controllers may begin something at the same moment, each before it has heard of the other.
constexpr std::chrono::seconds kTimeToHearOfAState{1};

Crossing::Crossing(Desk& desk, api::Action action)
    : desk_(desk), action_(action), request_(request_for(action)) {
  note_blocker();
  blocked_since_ -= kTimeToHearOfAState;  // the operator has written that status itself
  observer_ =
      desk_.world().server.store().observe([this](const sim::Change& change) { see(change); });
}

void Crossing::ask() {
  request_.ask(desk_);
  if (request_.is_asked_once && blocker_ && blocker_->refused) {
    const async::TimePoint since = blocked_since_;
    desk_.perform("run 2s");
    // The votes move within one reconcile, so a request may first be seen when they have moved.
    stayed_refused_ = blocker_ && blocker_->refused && blocked_since_ == since &&
                      blocker_->state != api::State::SwitchingOver;
  }
}

void Crossing::note_blocker() {
  const auto cluster = api::parse_cluster(desk_.cluster());
  auto now = cluster ? api::blocker(action_, *cluster, circumstances_of(desk_.world(), *cluster))
                     : std::nullopt;
  if (now && !blocker_) {
    blocked_since_ = desk_.world().clock.now();
  }
  was_refused_ = was_refused_ || (now && now->refused);
  blocker_ = std::move(now);
}

void Crossing::see(const sim::Change& change) {
  const auto is_its_event = [this](const std::string& notice) {
    // The copy of a rehearsal restarts, too.
    return notice.find(request_.event) != std::string::npos &&
           notice.find("-trial-") == std::string::npos;
  };
  const bool begins =
      !has_begun_ &&
      (request_.begins != nullptr ? request_.begins(desk_, change)
                                  : std::ranges::any_of(desk_.world().notices, is_its_event));
  has_begun_ = has_begun_ || begins;
  if (begins && blocker_ && desk_.world().clock.now() - blocked_since_ >= kTimeToHearOfAState) {
    begun_in_spite_of_ = enum_name(blocker_->state);
  }
  if (!has_begun_ && (change.ref.resource == kube::kOpenBaoClusters ||
                      change.ref.resource == kube::kStatefulSets)) {
    note_blocker();
  }
}

void Crossing::judge(Complaints& complaints) const {
  const std::string_view action = enum_name(action_);
  if (!begun_in_spite_of_.empty()) {
    complaints.emplace("table", fmt::format("{} began in state {}", action, begun_in_spite_of_));
  } else if (has_begun_ && stayed_refused_) {
    complaints.emplace("table", fmt::format("{} was to be refused, and began later", action));
  } else if (!has_begun_ && request_.is_owed && !was_refused_) {
    complaints.emplace("table", fmt::format("{} was never refused, and never began", action));
  }
}

}  // namespace baokeeper::fault
