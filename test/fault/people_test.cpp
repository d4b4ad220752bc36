// People act in the middle of every story (person.hpp has the acts, oracle.hpp the rules).
// BAOKEEPER_FAULT_SAMPLE chooses the points: "phase" takes one of each kind in each phase of a
// story, "story" one of each kind in any of its phases, "outside" one of each kind where no
// operation runs (a creation, a restart, a repair). Without it they are sampled as other faults
// are.
#include "fault/known.hpp"
#include "fault/operations.hpp"
#include "fault/people_run.hpp"
#include "fault/phases.hpp"
#include "fault/reference.hpp"
#include "scenario/script.hpp"

#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <limits>
#include <map>
#include <set>
#include <utility>

namespace baokeeper::fault {
namespace people_test {

using testing::HasSubstr;
using testing::IsEmpty;

/// The same story with a seal that can fail while the servers run.
std::vector<std::string> with_kms(std::vector<std::string> commands) {
  const std::string begin = R"(cluster c {"spec": {)";
  for (std::string& command : commands) {
    if (command.starts_with(begin)) {
      command.insert(begin.size(),
                     R"("unseal": {"type": "transit", "credentialsSecretRef": {"name": "token"}, )"
                     R"("transit": {"address": "https://keys.one.svc:8200", "keyName": "a", )"
                     R"("mountPath": "transit/"}}, )");
    }
  }
  commands.insert(commands.begin(), "credentials token token");
  return commands;
}

std::vector<std::string> commands_of_story(const std::string& story) {
  if (const std::string_view end = "_with_kms"; story.ends_with(end)) {
    return with_kms(commands_of_story(story.substr(0, story.size() - end.size())));
  }
  for (const auto& path : scenario::scripts_in("test/scenario/stories")) {
    if (path.ends_with("/" + story + ".txt")) {
      return commands_of(path);
    }
  }
  ADD_FAILURE() << "there is no story " << story;
  return {};
}

std::string kind_of(const Chance& chance) { return text_of({chance.spoil.kind, 0}); }

bool is_crossing(const Chance& chance) { return action_of(chance.spoil.kind).has_value(); }

/// Plays one of the chances of each group; the seed decides which. `group_of` gives "" for none.
std::vector<Act> play_one_of_each(const std::string& story,
                                  Excuses excuses,
                                  const std::function<std::string(const Chance&)>& group_of) {
  const auto commands = commands_of_story(story);
  const Sample sample = sample_from_environment();
  std::map<std::string, std::vector<std::string>> groups;
  for (const Chance& chance : chances_of(commands)) {
    const std::string group = group_of(chance);
    if (!group.empty() && sample.has_kind(chance.spoil.kind)) {
      groups[group].push_back(text_of(chance.spoil));
    }
  }
  std::set<std::string> chosen;
  for (const auto& [group, points] : groups) {
    chosen.insert(points[((fnv1a(group, fnv1a(story)) >> 16U) + sample.seed) % points.size()]);
  }
  const auto is_chosen = [&chosen](const Chance& one) {
    return chosen.contains(text_of(one.spoil));
  };
  auto acts = play_with_people(commands, is_chosen, chosen.size(), excuses);
  EXPECT_EQ(acts.size(), chosen.size()) << story << " went another way the second time";
  return acts;
}

std::string phase_and_kind(const Chance& chance) {
  return chance.phase.empty() || is_crossing(chance) ? "" : chance.phase + ", " + kind_of(chance);
}

/// Fails for each complaint but the known ones.
void report(const std::string& story, const std::vector<Act>& acts) {
  std::size_t excused = 0, known = 0;
  for (const Act& act : acts) {
    const std::string point = text_of(act.chance.spoil);
    if (!act.excused.empty()) {
      ++excused;
      std::cout << fmt::format(
          "{}, {}: the same without the act\n{}", story, point, listed(act.excused));
    }
    const auto is_new = [&](const auto& one) {
      return !is_known_failure(act.chance.situation, point, one.first) &&
             !is_known_failure(story, point, one.first);
    };
    if (std::ranges::none_of(act.verdict.complaints, is_new)) {
      if (!act.verdict.complaints.empty()) {
        ++known;
        std::cout << fmt::format(
            "{}, {}: a known failure\n{}", story, point, listed(act.verdict.complaints));
      }
    } else {
      ADD_FAILURE() << fmt::format(
          "{}, {} ({})\n{}replay: BAOKEEPER_FAULT_POINT='{}' build/deep/test/fault/fault_test "
          "--gtest_filter='*/People.*/{}'",
          story,
          point,
          act.chance.situation,
          listed(act.verdict.complaints),
          point,
          story);
    }
  }
  testing::Test::RecordProperty("known", std::to_string(known));
  std::cout << fmt::format("{}: {} acts of people, {} excused\n", story, acts.size(), excused)
            << std::flush;
}

class People : public testing::TestWithParam<std::string> {};

TEST_P(People, LoseNothing) {
  const std::string story = std::filesystem::path(GetParam()).stem().string() +
                            (std::getenv("BAOKEEPER_FAULT_KMS") == nullptr ? "" : "_with_kms");
  const char* asked = std::getenv("BAOKEEPER_FAULT_SAMPLE");
  const std::string by = asked == nullptr ? "" : asked;
  std::vector<Act> acts;
  if (const Spoil single = point_from_environment(); single.kind != Spoil::Kind::Nothing) {
    const auto is_it = [&](const Chance& one) { return text_of(one.spoil) == text_of(single); };
    acts = play_with_people(commands_of_story(story), is_it, 1, Excuses::None);
    ASSERT_EQ(acts.size(), 1U) << "the point was never reached";
    std::cout << acts[0].verdict.log;
  } else if (by == "phase") {
    acts = play_one_of_each(story, Excuses::Sought, phase_and_kind);
  } else if (by == "story" || by == "outside") {
    acts = play_one_of_each(story, Excuses::Sought, [&by](const Chance& one) {
      return one.phase.empty() == (by == "outside") && !is_crossing(one) ? kind_of(one) : "";
    });
  } else {
    ASSERT_EQ(by, "") << "BAOKEEPER_FAULT_SAMPLE is phase, story or outside";
    const Sample sample = sample_from_environment();
    std::size_t points = 0;
    const auto is_sampled = [&](const Chance& one) {
      points += is_crossing(one) ? 0 : 1;
      return !is_crossing(one) && sample.has(story, one.spoil);
    };
    acts = play_with_people(commands_of_story(story),
                            is_sampled,
                            std::numeric_limits<std::size_t>::max(),
                            Excuses::Sought);
    RecordProperty("all_points", std::to_string(points));
  }
  RecordProperty("points", std::to_string(acts.size()));
  report(story, acts);
}

INSTANTIATE_TEST_SUITE_P(Stories,
                         People,
                         testing::ValuesIn(scenario::scripts_in("test/scenario/stories")),
                         [](const auto& info) {
                           return std::filesystem::path(info.param).stem().string();
                         });

class EveryPhase : public testing::TestWithParam<Operation> {};

TEST_P(EveryPhase, IsHitByEachKind) {
  if (GetParam().name == "state") {
    GTEST_SKIP() << "the stories of each feature let people act in these states";
  }
  std::set<std::string> missing;
  const auto phases = GetParam().named_phases();
  for (const std::string& phase : phases) {
    for (const auto& one : kinds()) {
      if (one.place == Place::Person && sample_from_environment().has_kind(one.kind)) {
        missing.insert(phase_and_kind({{one.kind, 0}, phase, 0}));
      }
    }
  }
  for (const std::string& story : GetParam().stories) {
    const auto acts = play_one_of_each(story, Excuses::None, [&](const Chance& chance) {
      if (chance.phase.starts_with(GetParam().name + ": ")) {
        EXPECT_THAT(phases, testing::Contains(chance.phase));
      }
      return missing.contains(phase_and_kind(chance)) ? phase_and_kind(chance) : "";
    });
    report(story, acts);
    for (const Act& act : acts) {
      // No client reaches a cluster that starts from a bucket before that has ended.
      EXPECT_TRUE(act.chance.acknowledged > 0 || GetParam().name == "from-bucket")
          << text_of(act.chance.spoil);
      missing.erase(phase_and_kind(act.chance));
    }
  }
  EXPECT_THAT(missing, IsEmpty());
}

/// A backup has no phases, and few enough points to play them all.
TEST(Backup, OutlivesItsNode) {
  const auto acts = play_one_of_each("people_restore", Excuses::None, [](const Chance& one) {
    const bool is_outage =
        one.spoil.kind == Spoil::Kind::NodeDies || one.spoil.kind == Spoil::Kind::NodeDrained;
    return is_outage && one.situation == "state: BackingUp" ? text_of(one.spoil) : "";
  });
  EXPECT_EQ(acts.empty(),
            !sample_from_environment().has_kind(Spoil::Kind::NodeDies) &&
                !sample_from_environment().has_kind(Spoil::Kind::NodeDrained));
  report("people_restore", acts);
}

/// The operator can only see that a seal is away if it is a KMS, and the stories have static keys.
TEST(Kms, IsAwayInEveryPhaseThatRestartsServers) {
  for (const std::string story : {"people_upgrade_with_kms",
                                  "people_blue_green_with_kms",
                                  "people_one_volume_with_kms",
                                  "people_restore_with_kms",
                                  "restore_answer_lost_with_kms",
                                  "people_states_with_kms"}) {
    report(story, play_one_of_each(story, Excuses::None, [](const Chance& one) {
             return one.spoil.kind == Spoil::Kind::SealAway ? one.situation : "";
           }));
  }
}

class EveryAction : public testing::TestWithParam<Operation> {};

TEST_P(EveryAction, IsAskedForInEveryPhase) {
  const auto pair_of = [](const Chance& chance) {
    return chance.situation + ", " + kind_of(chance);
  };
  std::set<std::string> missing;
  for (const std::string& phase : GetParam().named_phases()) {
    for (const api::Action action : api::kAllActions) {
      if (sample_from_environment().has_kind(asking_for(action))) {
        missing.insert(pair_of({{asking_for(action), 0}, {}, 0, phase}));
      }
    }
  }
  for (const std::string& story : GetParam().stories) {
    const auto acts = play_one_of_each(story, Excuses::None, [&](const Chance& chance) {
      return missing.contains(pair_of(chance)) ? pair_of(chance) : "";
    });
    report(story, acts);
    for (const Act& act : acts) {
      missing.erase(pair_of(act.chance));
    }
  }
  EXPECT_THAT(missing, IsEmpty()) << "these pairs were not played";
}

TEST(Registry, EachOperationHasARowHere) {
  for (const api::OperationKind& kind : api::kOperationKinds) {
    EXPECT_EQ(std::ranges::count(operations(), kind.name, &Operation::name), 1)
        << "test/fault/operations.cpp needs a row for " << kind.name;
  }
}

std::string test_name(const testing::TestParamInfo<Operation>& info) {
  std::string name = info.param.name;
  std::ranges::replace(name, '-', '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(Operations, EveryPhase, testing::ValuesIn(operations()), test_name);
INSTANTIATE_TEST_SUITE_P(Operations, EveryAction, testing::ValuesIn(operations()), test_name);

/// The oracle must not be blind. Each test does the damage that the operator must never do.
class Oracle : public testing::Test {
 protected:
  Oracle() {
    stage.perform("credentials s3 accessKeyId secretAccessKey");
    stage.perform("snapshot-jobs really");
    stage.perform("restore-jobs really");
    stage.perform(
        R"(cluster c {"spec": {"replicas": 1, "selfInit": {"enabled": true, "oidc": {"enabled": true}},)"
        R"( "backup": {"schedule": "0 3 * * *", "target": {"endpoint": "https://store.example:9000",)"
        R"( "bucket": "backups", "credentialsSecretRef": {"name": "s3"}}}}})");
    client.write();
  }

  Complaints complaints() {
    Advice advice(desk, kube::object_at(desk.cluster(), {"spec"}));
    Complaints found;
    judge(desk, advice, false, found);
    return found;
  }

  void restore_an_earlier_backup() {
    stage.perform("ask-backup c now");
    stage.perform("until c backups 1");
    stage.perform("run 2s");
    client.write();
    stage.perform("ask-restore r c newest");
  }

  scenario::Stage stage;
  Client client{stage};
  Desk desk{stage, client, "c"};
};

TEST_F(Oracle, SeesThatTheVolumesAreGone) {
  stage.perform("lose-namespace");
  stage.perform("credentials s3 accessKeyId secretAccessKey");
  stage.perform("apply-again c");
  EXPECT_THAT(complaints()["data"], HasSubstr("lacks 1 of 1 acknowledged writes"));
}

TEST_F(Oracle, SeesARestoreThatNobodyAskedFor) {
  client.expect_restores(false);
  restore_an_earlier_backup();
  EXPECT_THAT(complaints()["data"], HasSubstr("acknowledged writes"));
}

TEST_F(Oracle, LetsARestoreTakeWritesBackThatWasAskedFor) {
  restore_an_earlier_backup();
  EXPECT_THAT(complaints(), IsEmpty());
  EXPECT_EQ(stage.submissions(), 1);
}

}  // namespace people_test
}  // namespace baokeeper::fault
