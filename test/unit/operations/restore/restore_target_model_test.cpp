// The exhaustive check of the cluster that a restore makes for itself: every order of lost, late
// and repeated requests to make it, somebody else's cluster of the same name, crashes, watches that
// are behind, and people who delete either. Rules: only its own cluster is restored into or
// deleted, a Disposable one is never left behind and a retained one never deleted, and that nothing
// is left is only said when nothing is. The same check finds mistakes that are put in on purpose.
#include "target_world.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <iostream>
#include <unordered_map>

namespace baokeeper::operations::restore::target_model {
namespace restore_target_model_test {

struct Found {
  std::string rule;  // "": none is broken
  std::string story;
  std::size_t states = 0;
  std::size_t restored = 0;
  std::size_t cleaned = 0;
};

struct Visited {
  std::string parent;
  std::string event;
};

std::string story_of(const std::unordered_map<std::string, Visited>& seen, std::string key) {
  std::string story;
  while (!key.empty()) {
    const auto& visited = seen.at(key);
    story = visited.event + "\n" + story;
    key = visited.parent;
  }
  return story;
}

Found explore(bool disposable, const Seeds& seeds, int troubles) {
  Found found;
  std::unordered_map<std::string, Visited> seen;
  std::deque<World> open{first_world(disposable)};
  seen.emplace(key_of(open.front()), Visited{});
  while (!open.empty()) {
    const World world = std::move(open.front());
    open.pop_front();
    const auto key = key_of(world);
    found.rule = broken_rule(world);
    if (found.rule.empty() && !world.turn) {
      found.rule = bad_end(world, seeds);
    }
    if (!found.rule.empty()) {
      found.story = story_of(seen, key);
      break;
    }
    const auto& target = world.live.status.target;
    found.restored += world.slot.restored ? 1 : 0;
    found.cleaned += target && target->cleanup == "Complete" ? 1 : 0;
    for (auto& next : successors(world, seeds, troubles)) {
      if (seen.emplace(key_of(next.world), Visited{key, next.event}).second) {
        open.push_back(std::move(next.world));
      }
    }
  }
  found.states = seen.size();
  return found;
}

TEST(RestoreTargetModel, ADisposableClusterIsNeverLeftBehindAndNobodyElsesTouched) {
  const auto found = explore(true, {}, 2);
  EXPECT_EQ(found.rule, "") << found.story;
  EXPECT_GT(found.restored, 500U);
  EXPECT_GT(found.cleaned, 500U) << "a check in which nothing is ever cleaned up proves nothing";
  std::cout << found.states << " states, in " << found.cleaned << " of them it is cleaned up\n";
}

TEST(RestoreTargetModel, ARetainedClusterIsNeverDeleted) {
  const auto found = explore(false, {}, 2);
  EXPECT_EQ(found.rule, "") << found.story;
  EXPECT_GT(found.restored, 500U);
  EXPECT_EQ(found.cleaned, 0U);
}

void expect_found(const Seeds& seeds, const char* rule) {
  const auto found = explore(true, seeds, 2);
  EXPECT_EQ(found.rule, rule) << found.story;
}

TEST(RestoreTargetModel, FindsSomebodyElsesClusterTaken) {
  expect_found({.takes_any_cluster = true}, "somebody else's cluster is deleted");
}

TEST(RestoreTargetModel, FindsACacheThatIsBelieved) {
  expect_found({.believes_the_cache = true}, "it says that nothing is left, and something is");
}

TEST(RestoreTargetModel, FindsARequestThatIsForgotten) {
  expect_found({.forgets_requests = true}, "it says that nothing is left, and something is");
}

TEST(RestoreTargetModel, FindsARestoreThatJustGoes) {
  expect_found({.forgets_on_deletion = true}, "a Disposable cluster is left behind");
}

}  // namespace restore_target_model_test
}  // namespace baokeeper::operations::restore::target_model
