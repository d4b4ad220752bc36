// The model check: thousands of small worlds with chance in them, and every single crash, lost
// answer and refusal of an upgrade without chance. Rules are those of decide.hpp; each run has to
// end, Done or stopped with a reason.
#include "upgrade_driver.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <functional>
#include <iostream>

namespace baokeeper::operations::upgrade {
namespace upgrade_model_test {

struct Story {
  int replicas = 3;
  int leader = 0;
  Faults faults;
  int disturbed_until =
      400;  // seconds of trouble: pods die, leaders move, people change their mind
  bool people = false;
};

/// Trouble that the upgrade did not make.
void disturb(World& world, ModelUpgrade& driver, std::mt19937& chance, const Story& story) {
  if (world.now > story.disturbed_until) {
    return;
  }
  const auto roll = chance() % 400;
  const int victim = static_cast<int>(chance() % static_cast<unsigned>(world.size()));
  if (roll == 0) {
    world.servers[static_cast<std::size_t>(victim)].exists = false;  // drained or deleted
    world.servers[static_cast<std::size_t>(victim)].node = static_cast<int>(chance() % 3);
    world.stop_server(victim, true, 3, 13);
  } else if (roll == 1) {
    world.stop_server(victim, false, 2, 3);  // its server ended
  } else if (roll == 2 && world.leader >= 0) {
    world.leader_moved_by_itself = true;
    world.leader = -1;
    world.election_at = world.now + 1;
  } else if (roll < 6) {
    driver.restart();
  } else if (story.people && roll < 9) {
    const char* versions[] = {"2.7.2", "2.6.2", "2.7.3", "2.7.2"};
    driver.wish().version = versions[chance() % 4];
    driver.wish().image = image_of(driver.wish().version);
    world.leader_moved_by_itself = true;  // with two versions about it is left where it is
  } else if (story.people && roll == 14) {
    driver.wish().snapshot_first = !driver.wish().snapshot_first;
  } else if (story.people && roll < 11) {
    driver.wish().paused = !driver.wish().paused;
  } else if (story.people && roll < 14) {
    driver.wish().retry_token = std::to_string(world.now);
  }
  if (world.leader < 0 && roll <= 2) {
    world.leader_moved_by_itself = true;
  }
}

bool has_ended(const World& world, const ModelUpgrade& driver) {
  const auto& record = driver.record();
  if (record.lock) {
    return false;
  }
  if (record.upgrade) {
    return record.upgrade->failure.has_value();
  }
  return record.release->version == driver.wish().version && world.following(-1) == world.size();
}

struct Totals {
  long runs = 0, done = 0, stopped = 0, turns = 0;
  std::set<std::uint64_t> states;
  std::map<std::string, int> reasons;
};

/// One world, to its end. Returns false with the rule that was broken.
::testing::AssertionResult play(const Story& story,
                                unsigned seed,
                                Totals& totals,
                                const std::function<void(World&, ModelUpgrade&)>& prepare = {}) {
  std::mt19937 chance(seed);
  World world(story.replicas, story.leader);
  ModelUpgrade driver(world, chance, story.faults);
  if (prepare) {
    prepare(world, driver);
  }
  const int end = story.disturbed_until + 6000;
  while (world.now < end) {
    if (world.now == story.disturbed_until + 1) {
      driver.wish().paused = false;
    }
    disturb(world, driver, chance, story);
    (void)driver.run();
    world.tick(chance, driver.rendered_partition(), driver.rendered_image());
    if (!world.broken_rules.empty()) {
      return ::testing::AssertionFailure()
             << "seed " << seed << ": " << world.broken_rules.front() << driver.story();
    }
    if (world.now > story.disturbed_until + 60 && has_ended(world, driver)) {
      break;
    }
  }
  ++totals.runs;
  totals.turns += driver.turns();
  totals.states.merge(driver.states());
  const auto& record = driver.record();
  if (!has_ended(world, driver)) {
    const auto& upgrade = record.upgrade;
    return ::testing::AssertionFailure()
           << "seed " << seed << " does not end: "
           << (upgrade ? kube::canonical_text(api::to_json(*upgrade)) : "no upgrade")
           << driver.story();
  }
  if (record.upgrade) {
    ++totals.stopped;
    ++totals.reasons[record.upgrade->failure->reason];
  } else {
    ++totals.done;
  }
  return ::testing::AssertionSuccess();
}

void report(const char* what, const Totals& totals) {
  std::cout << what << ": " << totals.runs << " worlds, " << totals.turns << " turns, "
            << totals.states.size() << " states; " << totals.done << " done, " << totals.stopped
            << " stopped";
  for (const auto& [reason, count] : totals.reasons) {
    std::cout << ", " << reason << " " << count;
  }
  std::cout << "\n";
}

TEST(UpgradeModel, AQuietWorldIsUpgraded) {
  Totals totals;
  for (const int replicas : {1, 3, 5}) {
    for (int leader = 0; leader < replicas; ++leader) {
      for (const bool replace : {false, true}) {
        Story story;
        story.replicas = replicas;
        story.leader = leader;
        story.disturbed_until = 0;
        ASSERT_TRUE(play(story,
                         7,
                         totals,
                         [&](World&, ModelUpgrade& driver) {
                           driver.wish().pod_update =
                               replace ? PodUpdate::Replace : PodUpdate::InPlaceIfPossible;
                         }))
            << replicas << " replicas, leader " << leader
            << (replace ? ", replaced" : ", in place");
      }
    }
  }
  EXPECT_EQ(totals.done, totals.runs);
  report("quiet", totals);
}

TEST(UpgradeModel, EveryFaultAtEveryTurn) {
  Totals totals;
  for (const int replicas : {1, 3, 5}) {
    for (const bool replace : {false, true}) {
      for (int fault = 1; fault <= static_cast<int>(Fault::PausedAMinute); ++fault) {
        for (int at = 0; at < 110; ++at) {
          Story story;
          story.replicas = replicas;
          story.leader = replicas - 1;
          story.disturbed_until = 0;
          ASSERT_TRUE(play(story,
                           7,
                           totals,
                           [&](World&, ModelUpgrade& driver) {
                             driver.fault = static_cast<Fault>(fault);
                             driver.fault_at = at;
                             driver.wish().pod_update =
                                 replace ? PodUpdate::Replace : PodUpdate::InPlaceIfPossible;
                           }))
              << replicas << " replicas, fault " << fault << " at turn " << at
              << (replace ? ", replaced" : ", in place");
        }
      }
    }
  }
  EXPECT_EQ(totals.done, totals.runs) << "one fault stops no upgrade";
  report("every fault", totals);
}

TEST(UpgradeModel, EveryFaultAtEveryTurnWithASnapshotFirst) {
  Totals totals;
  for (int fault = 1; fault <= static_cast<int>(Fault::PausedAMinute); ++fault) {
    for (int at = 0; at < 60; ++at) {  // the rest is as without
      Story story;
      story.disturbed_until = 0;
      ASSERT_TRUE(play(story,
                       7,
                       totals,
                       [&](World&, ModelUpgrade& driver) {
                         driver.fault = static_cast<Fault>(fault);
                         driver.fault_at = at;
                         driver.wish().snapshot_first = true;
                       }))
          << "fault " << fault << " at turn " << at;
    }
  }
  EXPECT_EQ(totals.done, totals.runs) << "one fault stops no upgrade";
  report("with a snapshot", totals);
}

TEST(UpgradeModel, RandomTroubleNeverBreaksARuleAndAlwaysEnds) {
  Totals totals;
  const char* wanted = std::getenv("BAOKEEPER_WORLDS");  // more of them, for a long look
  const unsigned worlds = wanted == nullptr ? 800 : static_cast<unsigned>(std::atoi(wanted));
  for (unsigned seed = 1; seed <= worlds; ++seed) {
    Story story;
    story.replicas = seed % 3 == 0 ? 5 : seed % 31 == 0 ? 1 : 3;
    story.leader = static_cast<int>(seed % static_cast<unsigned>(story.replicas));
    story.faults = {.lost_answer = static_cast<int>(seed % 4),
                    .lost_outcome = static_cast<int>(seed % 7),
                    .old_view = static_cast<int>(seed % 5) * 4,
                    .refuse_patch = seed % 11 == 0 ? 50 : 0,
                    .stuck_job = seed % 5 == 0 ? 60 : 0,
                    .bad_snapshot = seed % 10 == 3 ? 70 : 10,
                    .crash = static_cast<int>(seed % 6)};
    story.people = seed % 2 == 0;
    ASSERT_TRUE(play(story, seed, totals, [&](World& world, ModelUpgrade& driver) {
      driver.wish().pod_update = seed % 4 == 1 ? PodUpdate::Replace : PodUpdate::InPlaceIfPossible;
      driver.wish().snapshot_first = seed % 5 == 3;
      world.other_difference = seed % 8 == 2;
      if (seed % 9 == 0) {
        world.broken_versions.insert("2.7.2");
      }
      if (seed % 13 == 0) {
        world.missing_images.insert("2.7.2");
      }
    }));
  }
  EXPECT_GT(totals.done, 0);
  EXPECT_GT(totals.stopped, 0);
  report("random", totals);
}

}  // namespace upgrade_model_test
}  // namespace baokeeper::operations::upgrade
