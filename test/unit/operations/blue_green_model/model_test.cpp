// The exhaustive check of blue-green upgrades: every state that world and operator can come to, in
// every order of events, breadth-first (world.hpp says what a state is). Rules:
//
// 1. Most voters are up and have all that is committed, and one of them may lead.
// 2. The Services select servers that can serve, and Green not before it leads.
// 3. No server in Raft loses its volume or its StatefulSet.
// 4. Done means that exactly Green votes and Blue is gone; given up, that nothing of Green is left.
// 5. Nothing is done without the lock.
// 6. A request acts once, and a target that failed is not started again by itself.
// 7. After the point of no return nothing is taken back.
// 8. From every state, if nothing more goes wrong but perhaps every Job, the upgrade is over or a
//    person is asked.
//
// The same check finds mistakes that are put in on purpose, those of an existing operator first.
#include "../../../../src/operations/blue_green/decisions/decide.hpp"
#include "world.hpp"

#include "baokeeper/base/hash.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <iostream>
#include <limits>
#include <map>
#include <string>
#include <unordered_map>

namespace baokeeper::operations::blue_green::model {
namespace model_test {

/// Records that differ, each with a number.
class Records {
 public:
  std::uint32_t number(Record record) {
    std::uint64_t key = 0xcbf29ce484222325ULL;
    const auto mix = [&](auto value) {
      key = (key ^ static_cast<std::uint64_t>(value)) * 0x100000001b3ULL;
    };
    mix(record.lock.has_value());
    mix(record.break_glass.has_value());
    if (const auto& status = record.blue_green) {
      mix(status->phase ? static_cast<int>(*status->phase) : 99);
      mix(status->job ? static_cast<int>(*status->job) : 99);
      mix(status->job_failures);
      mix(status->way_back);
      mix(status->traffic);
      mix(status->removing ? static_cast<int>(*status->removing) : 99);
      mix(status->failure.has_value());
      mix(status->failed_target.has_value());
    }
    for (const auto number : buckets_[key]) {
      if (records_[number] == record) {
        return number;
      }
    }
    const auto number = static_cast<std::uint32_t>(records_.size());
    briefs_.push_back(brief(record));
    records_.push_back(std::move(record));
    buckets_[key].push_back(number);
    return number;
  }
  const Record& operator[](std::uint32_t number) const { return records_[number]; }
  const Brief& brief_of(std::uint32_t number) const { return briefs_[number]; }
  std::size_t size() const { return records_.size(); }

 private:
  std::vector<Record> records_;
  std::vector<Brief> briefs_;
  std::unordered_map<std::uint64_t, std::vector<std::uint32_t>> buckets_;
};

/// A record that a step leads to, and the requests that it answers.
struct After {
  std::uint32_t record = 0;
  std::uint8_t answered = 0;

  auto operator<=>(const After&) const = default;
};

/// A step that was decided and is not stored yet.
struct Pending {
  Step step;
  After done, refused, other;
};

struct State {
  std::uint64_t servers = 0;
  std::uint64_t rest = 0;  // world, record, pending

  bool operator==(const State&) const = default;
  World world() const { return unpacked(servers, rest & ((1U << kRestBits) - 1U)); }
  std::uint32_t record() const { return (rest >> kRestBits) & 0x3ffff; }
  std::uint32_t pending() const { return static_cast<std::uint32_t>(rest >> (kRestBits + 18)); }
  static State of(const World& world, std::uint32_t record, std::uint32_t pending) {
    const auto [servers, rest] = packed(world);
    return {servers,
            rest | static_cast<std::uint64_t>(record) << kRestBits |
                static_cast<std::uint64_t>(pending) << (kRestBits + 18)};
  }
};

struct Found {
  std::string rule;  // "": none is broken
  std::string story;
  std::size_t states = 0;
  std::size_t records = 0;
  bool whole = false;  // every state was looked at
};

/// Under sanitizers, where each state takes ten times as long, only the first are looked at.
std::size_t state_limit() {
  const char* wanted = std::getenv("BAOKEEPER_STATES");
  return wanted == nullptr ? std::numeric_limits<std::size_t>::max()
                           : static_cast<std::size_t>(std::atol(wanted));
}

class Check {
 public:
  explicit Check(Setting setting) : setting_(setting) {
    pendings_.emplace_back();  // 0: none
  }

  Found run() {
    const auto limit = state_limit();
    add(State::of(first_world(), records_.number(normalised(first_record(setting_))), 0), 0, "");
    std::uint32_t index = 0;
    for (; index < states_.size() && index < limit && found_.rule.empty(); ++index) {
      expand(index);
    }
    found_.whole = index == states_.size();
    for (const bool jobs_fail : {false, true}) {
      if (found_.rule.empty() && found_.whole) {
        check_ends(jobs_fail);
      }
    }
    found_.states = states_.size();
    found_.records = records_.size();
    return found_;
  }

 private:
  struct Visited {
    std::uint32_t parent = 0;
    std::string_view event;
  };

  void broken(std::string_view rule, std::uint32_t at, std::string_view event) {
    if (!found_.rule.empty()) {
      return;
    }
    found_.rule = rule;
    found_.story = std::string(event) + "\n";
    for (std::uint32_t index = at; index != 0; index = visited_[index].parent) {
      found_.story = words(index) + found_.story;
    }
  }

  std::string words(std::uint32_t index) const {
    const auto& status = records_[states_[index].record()].blue_green;
    std::string text = status && status->phase ? std::string(api::to_string(*status->phase)) : "-";
    text += ": ";
    text += visited_[index].event;
    if (const auto number = states_[index].pending(); number != 0) {
      text += " [" + shown(pendings_[number].step) + "]";
    }
    return text + "\n";
  }

  static std::string shown(const Step& step) {
    std::string text(to_string(step.kind));
    if (step.kind == Step::Kind::Act) {
      text += " " + std::string(to_string(step.act));
    } else if (step.kind == Step::Kind::Note) {
      text += " " + std::string(to_string(step.note));
    } else if (step.kind == Step::Kind::Advance || step.kind == Step::Kind::TakeBack) {
      text += " " + std::string(api::to_string(step.phase));
    }
    return text + (step.reason.empty() ? "" : " " + step.reason);
  }

  std::size_t slot_of(const State& state) const {
    std::uint64_t hash = (state.servers ^ (state.rest * 0x9e3779b97f4a7c15ULL));
    hash = (hash ^ (hash >> 29)) * 0xbf58476d1ce4e5b9ULL;
    hash ^= hash >> 32;
    std::size_t slot = hash & (table_.size() - 1);
    while (table_[slot] != 0 && states_[table_[slot] - 1] != state) {
      slot = (slot + 1) & (table_.size() - 1);
    }
    return slot;
  }

  void grow() {
    table_.assign(table_.empty() ? std::size_t{1} << 16 : table_.size() * 2, 0);
    for (std::uint32_t index = 0; index < states_.size(); ++index) {
      table_[slot_of(states_[index])] = index + 1;
    }
  }

  void add(const State& state, std::uint32_t parent, std::string_view event) {
    if (states_.size() * 2 >= table_.size()) {
      grow();
    }
    const auto slot = slot_of(state);
    if (table_[slot] != 0) {
      return;
    }
    states_.push_back(state);
    visited_.push_back({parent, event});
    table_[slot] = static_cast<std::uint32_t>(states_.size());
    const auto rule = broken_rule(setting_, state.world(), records_[state.record()]);
    if (!rule.empty()) {
      broken(rule, static_cast<std::uint32_t>(states_.size() - 1), "");
    }
  }

  After after(Record record, const Step& step, Outcome outcome, const Observation& seen) {
    Record next = next_status(record, step, outcome, seen);
    After result;
    result.answered = static_cast<std::uint8_t>((next.handled.rollback == "1" ? kRollback : 0) |
                                                (next.handled.promote == "1" ? kPromote : 0) |
                                                (next.handled.retry == "1" ? kRetry : 0));
    if (setting_.seed == Seed::CountsNoFailures && next.blue_green) {
      next.blue_green->job_failures = 0;
    }
    result.record = records_.number(normalised(std::move(next)));
    return result;
  }

  /// The step that is decided on `look`; 0: none that changes anything.
  std::uint32_t decided(const World& world, std::uint32_t number, Look look, std::uint32_t index) {
    const Record& record = records_[number];
    const auto seen = observe(setting_, world, record, look);
    Pending pending;
    pending.step = decide_with(setting_, record, seen);
    const Step& step = pending.step;
    if (step.reason == "RollbackRequested" && !world.ask_rollback &&
        (step.kind == Step::Kind::TakeBack || step.kind == Step::Kind::GiveUp)) {
      broken("6: a request acts a second time", index, shown(step));
    }
    if (step.kind == Step::Kind::Idle) {
      return 0;
    }
    Outcome outcome;
    outcome.nonce = "nonce";
    if (step.kind == Step::Kind::Act && step.act == Act::AcquireLock) {
      const auto claim = claim_of(record, seen);
      outcome.lock = lock::acquire(record.lock, claim, lock::Existence::Unknown, seen.now).lock;
    }
    const Record copy = record;  // numbers move the records
    pending.done = after(copy, step, outcome, seen);
    pending.refused = pending.other = pending.done;
    if (step.kind == Step::Kind::Act) {
      outcome = {};
      outcome.kind = Outcome::Kind::Refused;
      pending.refused = after(copy, step, outcome, seen);
      outcome.kind = Outcome::Kind::Unknown;
      pending.other = after(copy, step, outcome, seen);
    }
    const bool effect = step.kind == Step::Kind::Act &&
                        (step.act == Act::CreateJob || step.act == Act::DeleteJob ||
                         step.act == Act::DeleteWorkload || step.act == Act::DeleteVolumes);
    if (!effect && pending.done.record == number && pending.done.answered == 0) {
      return 0;
    }
    const auto key = std::make_tuple(effect ? static_cast<int>(step.act) : -1,
                                     static_cast<int>(step.side),
                                     pending.done,
                                     pending.refused,
                                     pending.other);
    const auto [found, made] = numbers_.emplace(key, static_cast<std::uint32_t>(pendings_.size()));
    if (made) {
      pendings_.push_back(std::move(pending));
    }
    return found->second;
  }

  /// The state after `after` was stored.
  State kept(World world, std::uint32_t before, const After& after, std::string_view& rule) {
    stored(world, records_.brief_of(before), records_.brief_of(after.record), after.answered, rule);
    return State::of(world, after.record, 0);
  }

  void finish(std::uint32_t index, const World& world, std::uint32_t record, std::uint32_t number) {
    const Pending& pending = pendings_[number];
    add(State::of(world, record, 0), index, "the operator crashes");
    World next = world;
    std::string_view rule;
    auto outcome = Outcome::Kind::Done;
    if (pending.step.kind == Step::Kind::Act) {
      outcome = perform(setting_, next, pending.step, records_[record], rule);
      if (!(next == world)) {
        add(State::of(next, record, 0), index, "the operator crashes after its act");
      }
      std::string_view lost;
      add(kept(next, record, pending.other, lost), index, "the answer is lost");
      rule = rule.empty() ? lost : rule;
    }
    const auto state =
        kept(next, record, outcome == Outcome::Kind::Done ? pending.done : pending.refused, rule);
    if (!rule.empty()) {
      broken(rule, index, "the operator goes on");
    }
    add(state, index, "the operator goes on");
  }

  void expand(std::uint32_t index) {
    const State state = states_[index];
    const World world = state.world();
    const auto record = state.record();
    const auto number = state.pending();
    events_.clear();
    world_events(setting_, world, records_[record], events_);
    if (number == 0) {
      people(setting_, world, records_[record], events_);
    }
    for (const Next& next : events_) {
      if (!next.broken.empty()) {
        broken(std::string("7: ") + std::string(next.broken), index, next.event);
      }
      add(State::of(next.world, record, number), index, next.event);
    }
    if (number != 0) {
      finish(index, world, record, number);
      return;
    }
    if (resting(world, records_[record]) == "over") {
      return;
    }
    bool down = false;
    for (int s = kPerSide; s < kServers; ++s) {
      down = down || (world.green_set && !world.has(s, kUp));
    }
    const bool job = world.job_state != JobState::None;
    for (int time = 0; time < 3; ++time) {
      for (const bool hidden : {false, true}) {
        for (const bool loop : {false, true}) {
          if ((hidden && !job) || (loop && !down)) {
            continue;
          }
          const auto next = decided(world, record, {time, hidden, loop}, index);
          if (next != 0) {
            add(State::of(world, record, next), index, "the operator decides");
          }
        }
      }
    }
  }

  /// What follows when nothing goes wrong any more; the same state: nothing does.
  State calm_next(const State& state, bool jobs_fail, std::uint32_t index) {
    const World world = state.world();
    const auto record = state.record();
    if (const auto number = state.pending(); number != 0) {
      World next = world;
      std::string_view ignored;
      const Pending& pending = pendings_[number];
      const auto outcome = pending.step.kind == Step::Kind::Act
                               ? perform(setting_, next, pending.step, records_[record], ignored)
                               : Outcome::Kind::Done;
      return kept(
          next, record, outcome == Outcome::Kind::Done ? pending.done : pending.refused, ignored);
    }
    Next next;
    if (calm_event(setting_, world, records_[record], jobs_fail, next)) {
      return State::of(next.world, record, 0);
    }
    for (const int time : {1, 2}) {
      if (const auto number = decided(world, record, {time, false, false}, index); number != 0) {
        return State::of(world, record, number);
      }
    }
    return state;
  }

  void check_ends(bool jobs_fail) {
    std::vector<std::uint8_t> ends(states_.size(), 0);  // 1: on the way, 2: does
    std::vector<std::uint32_t> way;
    for (std::uint32_t first = 0; first < states_.size(); ++first) {
      std::uint32_t index = first;
      way.clear();
      while (ends[index] == 0) {
        ends[index] = 1;
        way.push_back(index);
        const State state = states_[index];
        if (state.pending() == 0 && !resting(state.world(), records_[state.record()]).empty()) {
          ends[index] = 2;
          break;
        }
        const State next = calm_next(state, jobs_fail, index);
        const auto slot = slot_of(next);
        if (table_[slot] == 0) {
          broken("calm events lead to a state that was not found", index, "");
          return;
        }
        index = table_[slot] - 1;
      }
      if (ends[index] == 1) {
        broken(jobs_fail ? "8: it goes on for ever when Jobs fail" : "8: it never ends",
               index,
               "and so on");
        return;
      }
      for (const auto passed : way) {
        ends[passed] = 2;
      }
    }
  }

  Setting setting_;
  Records records_;
  std::vector<Pending> pendings_;
  std::map<std::tuple<int, int, After, After, After>, std::uint32_t> numbers_;
  std::vector<State> states_;
  std::vector<Visited> visited_;
  std::vector<std::uint32_t> table_;
  std::vector<Next> events_;
  Found found_;
};

void expect_sound(const char* name, Setting setting) {
  const auto begin = std::chrono::steady_clock::now();
  const Found found = Check(setting).run();
  const auto time = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin);
  EXPECT_EQ(found.rule, "") << found.story;
  EXPECT_GT(found.states, 10'000U) << "the upgrade did not even begin";
  std::cout << name << ": " << found.states << " states, " << found.records << " statuses, "
            << time.count() << " s\n";
}

TEST(BlueGreenModel, BetweenVersionsWithoutAWayBack) { expect_sound("one way", {}); }

TEST(BlueGreenModel, BetweenImagesOfOneVersion) {
  Setting setting;
  setting.one_way = false;
  expect_sound("with a way back", setting);
}

TEST(BlueGreenModel, WithAPersonWhoPromotes) {
  Setting setting;
  setting.manual = true;
  expect_sound("manual", setting);
}

TEST(BlueGreenModel, WithoutAutomaticRollback) {
  Setting setting;
  setting.automatic_back = false;
  expect_sound("without rollback", setting);
}

TEST(BlueGreenModel, WithJobsThatLackRights) {
  Setting setting;
  setting.forbidden = true;
  expect_sound("without rights", setting);
}

TEST(BlueGreenModel, WithSomebodyWhoPromotesBehindItsBack) {
  Setting setting;
  setting.people = false;
  setting.meddler = true;
  expect_sound("meddled with", setting);
}

class Mistake : public testing::TestWithParam<Seed> {};

TEST_P(Mistake, IsFound) {
  Setting setting;
  setting.seed = GetParam();
  setting.one_way = GetParam() != Seed::RollsBackAfterBlueLeft;
  const Found found = Check(setting).run();
  if (found.rule.empty() && !found.whole) {
    GTEST_SKIP() << "not among the first " << found.states << " states";
  }
  EXPECT_NE(found.rule, "") << "nothing found in " << found.states << " states";
  std::cout << to_string(GetParam()) << ": " << found.rule << " (" << found.states << " states)\n";
}

INSTANTIATE_TEST_SUITE_P(BlueGreenModel,
                         Mistake,
                         testing::Values(Seed::RollbackRemovesBlue,
                                         Seed::AbortsWheneverGreenDies,
                                         Seed::RevertDeletesGreen,
                                         Seed::RestartsFailedTarget,
                                         Seed::LeavesGreenPeers,
                                         Seed::TrustsOldLag,
                                         Seed::BelievesPromotion,
                                         Seed::MovesTrafficEarly,
                                         Seed::RemovesBeforeTraffic,
                                         Seed::RollsBackAfterBlueLeft,
                                         Seed::RollsBackAfterGreenLed,
                                         Seed::MatchesByPrefix,
                                         Seed::RollsBackAgain,
                                         Seed::DeletesVolumesEarly,
                                         Seed::SkipsTheWait,
                                         Seed::CountsNoFailures),
                         [](const auto& info) { return std::string(to_string(info.param)); });

}  // namespace model_test
}  // namespace baokeeper::operations::blue_green::model
