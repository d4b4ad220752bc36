// An operator starts over many clusters. What changed while it was away comes first, wherever the
// cluster stands in the lists, and every other cluster gets its pass a little later.
#include "scenario/stage.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <chrono>

namespace baokeeper::scenario {
namespace crowded_start_test {

using namespace std::chrono_literals;

constexpr std::size_t kClusters = 4;

class CrowdedStart : public testing::Test {
 protected:
  void SetUp() override {
    world.options.settings.many_clusters = kClusters;
    for (std::size_t number = 0; number < kClusters; ++number) {
      ASSERT_EQ(stage.perform(fmt::format("cluster c{}", number)), "");
    }
    stage.perform("run 1m");
    world.crash_operator();
  }
  /// Whether the operator that runs has read a Secret of the cluster, as every first pass does.
  bool had_its_pass(const std::string& name) {
    return world.life().api.journal().count([&](const sim::JournalEntry& entry) {
      return entry.resource == kube::kSecrets && entry.key.name.starts_with(name + "-");
    }) > 0;
  }
  void start() {
    world.forget_trace();
    world.start_operator();
    world.run_for(2s);
  }

  Stage stage;
  World& world = stage.world();
};

TEST_F(CrowdedStart, HealthyClustersWaitAndNothingIsWritten) {
  start();
  EXPECT_FALSE(had_its_pass("c0"));
  world.run_for(30s);
  for (std::size_t number = 0; number < kClusters; ++number) {
    EXPECT_TRUE(had_its_pass(fmt::format("c{}", number))) << number;
  }
  for (const auto& write : world.writes()) {
    EXPECT_EQ(write.resource, kube::kServiceAccounts) << "only tokens are asked for";
  }
}

TEST_F(CrowdedStart, WhatChangedMeanwhileDoesNotWait) {
  world.server.remove({kube::kServices, {World::kNamespace, "c3-active"}});
  stage.perform(R"(edit c2 {"spec": {"service": {"type": "ClusterIP"}}})");
  stage.perform("delete Pod c1-2");
  world.run_for(100ms);
  start();
  EXPECT_FALSE(world.object(kube::kServices, "c3-active").empty());
  EXPECT_FALSE(world.object(kube::kServices, "c2-public").empty());
  EXPECT_TRUE(had_its_pass("c1"));
  EXPECT_FALSE(had_its_pass("c0"));
}

TEST_F(CrowdedStart, EditedAndMissingObjectsDoNotWait) {
  world.server.remove({kube::kConfigMaps, {World::kNamespace, "c3-accepted"}});
  stage.perform(R"(tamper Service c2-active {"spec": {"selector": {"openbao-active": "false"}}})");
  stage.perform(R"(tamper StatefulSet c1 {"spec": {"replicas": 4}})");
  start();
  for (const char* name : {"c1", "c2", "c3"}) {
    EXPECT_TRUE(had_its_pass(name)) << name;
  }
  EXPECT_FALSE(had_its_pass("c0"));
}

TEST_F(CrowdedStart, NewsEndsTheWait) {
  start();
  world.server.remove({kube::kServices, {World::kNamespace, "c0-active"}});
  world.run_for(1s);
  EXPECT_FALSE(world.object(kube::kServices, "c0-active").empty());
}

TEST_F(CrowdedStart, FewClustersAllGetTheirPassAtOnce) {
  world.options.settings.many_clusters = kClusters + 1;
  start();
  EXPECT_TRUE(had_its_pass("c0"));
}

}  // namespace crowded_start_test
}  // namespace baokeeper::scenario
