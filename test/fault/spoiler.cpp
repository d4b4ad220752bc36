#include "fault/spoiler.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

namespace baokeeper::fault {
namespace {

using SpoilKind = Spoil::Kind;

// Stale lists are this many changes old.
constexpr std::uint64_t kStaleChanges = 8;
// So long are lists stale, a clock wrong, and an operator without a lease alive.
constexpr std::chrono::seconds kLasts{30};
// The new operator has done this much work when the write of the old one arrives.
constexpr std::chrono::seconds kLate{5};
constexpr std::chrono::minutes kClockJump{2};

std::string text_of(const sim::Request& request) {
  return fmt::format("{} {}{}{}",
                     to_string(request.verb),
                     request.verb == sim::Verb::GetPath ? request.path : request.ref.text(),
                     request.subresource.empty() ? "" : "/",
                     request.subresource);
}

std::string text_of(const kube::WatchEvent& event) {
  return fmt::format("{} {} at {}",
                     kube::text_at(event.object, {"kind"}),
                     kube::text_at(event.object, {"metadata", "name"}),
                     kube::resource_version_of(event.object));
}

bool keeps_token(const sim::Request& request) {
  return request.verb == sim::Verb::Create && request.ref.resource == kube::kSecrets &&
         request.ref.key.name.ends_with("-root-token") && !request.write.dry_run;
}

/// In each cluster the next voter leads. True if one of them has a later version than the leader.
bool elect_again(sim::Fleet& fleet) {
  bool later_version = false;
  for (const auto& cluster : fleet.clusters()) {
    const auto* active = fleet.active(cluster);
    if (active == nullptr) {
      continue;
    }
    auto& group = *active->data().group;
    for (const auto& member : group.configuration()) {
      const auto* other = fleet.find(member.server_key);
      if (member.voter && other != nullptr && other != active && group.follows(*other)) {
        later_version |= parse_version(other->spec.version).value() >
                         parse_version(active->spec.version).value();
        group.move_leadership(member.node_id);
        break;
      }
    }
  }
  return later_version;
}

}  // namespace

void Spoiler::arm(Spoil spoil) {
  spoil_ = spoil;
  counts_.clear();
  hit_.clear();
}

void Spoiler::attach(scenario::OperatorLife& life) {
  life.api.on_crash = [this] { crashed_ = true; };
  life.bao.on_crash = [&api = life.api] { api.crash(); };
  life.api.faults = [this, &life](const sim::Call& call) { return fault_of(life, call); };
  life.api.drop_event = [this](const kube::WatchEvent& event, std::size_t) {
    return pass(Place::Event, [&event] { return text_of(event); }) == SpoilKind::EventDropped;
  };
  life.bao.on_call([this, &life](const sim::BaoCall& call) { return fault_of(life, call); });
  tokens_on_their_way_ = 0;
  if (std::exchange(stale_next_, false)) {
    const auto now = life.revision();
    life.api.freeze(now > kStaleChanges ? now - kStaleChanges : 1);
    blind_ = true;
  }
}

bool Spoiler::act(scenario::World& world) {
  if (std::exchange(begins_, false)) {
    began_at_ = world.clock.now();
    ends_at_ = began_at_ + kLasts;
    begin(world);
  }
  if (world.clock.now() >= ends_at_) {
    ends_at_ = async::TimePoint::max();
    end(world);
  }
  return std::exchange(crashed_, false);
}

void Spoiler::begin(scenario::World& world) {
  if (spoil_.kind == SpoilKind::ClockAhead || spoil_.kind == SpoilKind::ClockBack) {
    world.operator_clock.error = spoil_.kind == SpoilKind::ClockAhead ? kClockJump : -kClockJump;
  } else if (spoil_.kind == SpoilKind::ClockFarAhead) {
    world.operator_clock.error = std::chrono::hours{1};
  } else if (spoil_.kind == SpoilKind::Election) {
    elected_later_version_ = elect_again(world.fleet);
  } else if (spoil_.kind == SpoilKind::LeaseLost && world.operator_runs()) {
    world.depose_operator();
    crashed_ = true;
  }
}

void Spoiler::end(scenario::World& world) {
  world.operator_clock.error = {};
  world.end_deposed_operator();
  if (std::exchange(blind_, false) && world.operator_runs()) {
    world.life().api.thaw();
  }
}

std::optional<sim::Fault> Spoiler::fault_of(const scenario::OperatorLife& life,
                                            const sim::Call& call) {
  const auto what = [&call] { return text_of(call.request); };
  const bool changes = call.write != 0 && call.request.verb != sim::Verb::Post;
  writes_ += changes ? 1 : 0;
  if (changes && !life.leader && !call.request.write.unfenced && life.now() > began_at_ &&
      spoil_.kind == SpoilKind::LeaseLost && !hit_.empty()) {
    unfenced_.push_back(what());
  }
  auto kind = call.write == 0 ? SpoilKind::Nothing : pass(Place::Write, what);
  if (kind == SpoilKind::Nothing && (call.write != 0 || is_news(life, what()))) {
    kind = pass(Place::Request, what);
  }
  if (keeps_token(call.request) && tokens_on_their_way_ > 0) {
    --tokens_on_their_way_;
    // The write takes effect before a crash.
    tokens_at_risk_ -= kind == SpoilKind::Crash || kind == SpoilKind::StaleLists ? 1 : 0;
  }
  switch (kind) {
    case SpoilKind::StaleLists:
      stale_next_ = true;
      return sim::Fault::crash();
    case SpoilKind::Crash:
      return sim::Fault::crash();
    case SpoilKind::AnswerLost:
      return sim::Fault::lose_answer();
    case SpoilKind::Conflict:
      return sim::Fault::refuse(409, "Conflict");
    case SpoilKind::LeaseLost:
      return sim::Fault::arrive_late(kLate);
    case SpoilKind::Throttled:
      return sim::Fault::throttle(1);
    case SpoilKind::ServerError:
      return sim::Fault::refuse(500);
    default:
      return std::nullopt;
  }
}

sim::BaoFault Spoiler::fault_of(const scenario::OperatorLife& life, const sim::BaoCall& call) {
  const auto what = [&call] { return call.path + " at " + call.server; };
  called_at_ = call.mutating ? life.now() : called_at_;
  // Nothing can be on the volumes before the story's first one: there the operator starts over.
  if (call.mutating && call.path == "sys/init" && std::exchange(initialized_, true) &&
      !rehearsing_) {
    ++tokens_on_their_way_;
  }
  auto kind = call.mutating ? pass(Place::Call, what) : SpoilKind::Nothing;
  if (kind == SpoilKind::Nothing && (call.mutating || is_news(life, what()))) {
    kind = pass(Place::Question, what);
  }
  switch (kind) {
    case SpoilKind::BaoCrash:
      return sim::BaoFault::Crash;
    case SpoilKind::BaoAnswerLost:
      return sim::BaoFault::LoseAnswer;
    case SpoilKind::BaoHangs:
      return sim::BaoFault::Hang;
    case SpoilKind::BaoSaysNothing:
      return sim::BaoFault::SayNothing;
    case SpoilKind::BaoRefuses:
      return sim::BaoFault::FailBefore;
    default:
      return sim::BaoFault::None;
  }
}

bool Spoiler::is_news(const scenario::OperatorLife& life, std::string read) {
  return std::exchange(read_at_[std::move(read)], life.revision()) != life.revision();
}

SpoilKind Spoiler::pass(Place place, const What& what) {
  if (rehearsing_ || !hit_.empty()) {
    return SpoilKind::Nothing;
  }
  const std::size_t point = ++counts_[place];
  for (const auto& one : kinds()) {
    if (one.place != place) {
      continue;
    }
    if (branch && branch({one.kind, point})) {
      spoil_ = {one.kind, point};
    }
    if (one.kind == spoil_.kind && point == spoil_.point) {
      hit_ = what();
      begins_ = true;
      const bool ends = one.kind == SpoilKind::Crash || one.kind == SpoilKind::StaleLists ||
                        one.kind == SpoilKind::BaoCrash || one.kind == SpoilKind::LeaseLost;
      const bool loses = one.kind == SpoilKind::BaoAnswerLost && hit_.starts_with("sys/init ");
      tokens_at_risk_ = ends || loses ? tokens_on_their_way_ : 0;
      return one.kind;
    }
  }
  return SpoilKind::Nothing;
}

}  // namespace baokeeper::fault
