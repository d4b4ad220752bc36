// What a blue-green upgrade asks, and what it sees of the answers, in a whole world: both colours
// as the operator makes them, and simulated servers that answer late, or not at all. Nothing is
// done here: the operator has stopped, and status says what the phase is.
#include "../../src/operations/blue_green/decisions/decide.hpp"
#include "../../src/operations/blue_green/mesh.hpp"
#include "../../src/operations/blue_green/observe.hpp"
#include "../../src/operations/blue_green/questions.hpp"
#include "scenario/stage.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::operations::blue_green {
namespace blue_green_questions_test {

using namespace std::chrono_literals;
using scenario::World;
using testing::Contains;
using testing::Not;

async::Task<void> ask_into(const Sources& sources,
                           std::shared_ptr<const api::Cluster> cluster,
                           Record record,
                           Endpoints servers,
                           Memory& memory,
                           std::optional<Answers>& into) {
  into = co_await ask(sources, std::move(cluster), std::move(record), std::move(servers), memory);
}

class BlueGreenQuestions : public testing::Test {
 protected:
  BlueGreenQuestions() {
    const std::string made = stage.perform(
        R"(cluster c {"spec": {"service": {"type": "ClusterIP"}, )"
        R"("upgrade": {"strategy": "BlueGreen", "blueGreen": {"autoPromote": false}}, )"
        R"("selfInit": {"enabled": true, "oidc": {"enabled": true}}}})");
    EXPECT_EQ(made, "");
    stage.perform("version c 2.7.2");
    stage.perform("until c colours awaits");
    stage.perform("stop-operator");
    stage.perform("lock c Upgrade openbaocluster/upgrade");
    const auto status = record_of(*cluster()).blue_green;
    green = status ? status->green.revision : std::string();
    memory.uid = cluster()->uid;
  }

  std::shared_ptr<const api::Cluster> cluster() {
    return std::make_shared<const api::Cluster>(
        api::parse_cluster(world.object(kube::kOpenBaoClusters, "c")).value());
  }
  /// Everything that the watches would tell.
  void read_store() {
    for (const auto& resource : {kube::kStatefulSets,
                                 kube::kPods,
                                 kube::kPersistentVolumeClaims,
                                 kube::kServices,
                                 kube::kJobs}) {
      store.begin_replace(resource);
      for (const auto& object : world.server.store().list(resource, World::kNamespace)) {
        store.upsert(resource, *object);
      }
      store.finish_replace(resource, std::to_string(world.server.store().revision()));
    }
  }
  void stand_in(const char* phase) {
    stage.perform(fmt::format(R"(blue-green c {{"phase": "{}"}})", phase));
  }
  void wait_for(async::TaskGroup& group) {
    ASSERT_TRUE(world.run_until([&] { return group.size() == 0; }, 1min));
  }

  Answers asked() {
    read_store();
    const auto about = cluster();
    const Record record = record_of(*about);
    async::TaskGroup group(world.context);
    group.spawn("roots", servers::read_authority(sources, about, memory));
    wait_for(group);
    bao.clear_journal();
    const auto before = world.clock.now();
    std::optional<Answers> answers;
    group.spawn(
        "ask",
        ask_into(
            sources, about, record, endpoints_of(store, *about, record, memory), memory, answers));
    wait_for(group);
    took = world.clock.now() - before;
    return answers.value_or(Answers{});
  }
  Observation observed() {
    const Answers answers = asked();
    const auto about = cluster();
    return observe(store,
                   *about,
                   record_of(*about),
                   answers,
                   memory,
                   world.options.settings.openbao_repository,
                   world.clock.wall_now());
  }
  std::set<std::string> paths() const {
    std::set<std::string> found;
    for (const auto& call : bao.journal()) {
      found.insert(call.path.substr(0, call.path.find('?')));
    }
    return found;
  }
  std::string green_pod(int ordinal) const { return fmt::format("c-{}-{}", green, ordinal); }

  scenario::Stage stage;
  World& world = stage.world();
  sim::ApiClient api{world.server, "baokeeper"};
  sim::BaoClient bao{world.fleet};
  kube::Store store;
  servers::OperatorIdentity identity{world.options.settings.operator_namespace,
                                     world.options.settings.operator_service_account,
                                     world.options.settings.jwt_audience};
  Sources sources{world.context, world.clock, api, bao, identity};
  Memory memory;
  std::string green;
  async::Duration took{};
};

TEST_F(BlueGreenQuestions, AreAnsweredByBothColoursAndTheirLeader) {
  stand_in("Syncing");
  const Answers answers = asked();
  ASSERT_EQ(answers.blue.size(), 3U);
  ASSERT_EQ(answers.green.size(), 3U);
  for (const Side side : {Side::Blue, Side::Green}) {
    for (const auto& [ordinal, server] : answers.of(side)) {
      EXPECT_TRUE(server.answered && !server.sealed) << server.error;
      EXPECT_EQ(server.active, side == Side::Blue && ordinal == 0);
      EXPECT_EQ(server.version, side == Side::Blue ? "2.6.2" : "2.7.2");
      EXPECT_GT(server.applied_index, 0U);
    }
  }
  ASSERT_TRUE(answers.raft);
  EXPECT_EQ(answers.raft->read_from, "c-0");
  ASSERT_EQ(answers.raft->peers.size(), 6U);
  for (const auto& peer : answers.raft->peers) {
    const bool blue = peer.name.size() == 3;
    EXPECT_EQ(peer.voter, blue) << peer.name;
    EXPECT_EQ(peer.wished, blue) << peer.name;
    EXPECT_EQ(peer.leader, peer.name == "c-0");
  }
  EXPECT_EQ(answers.versions_led, std::vector<std::string>{"2.6.2"});
  ASSERT_TRUE(answers.login);
  EXPECT_TRUE(answers.login->ok) << answers.login->error;
}

TEST_F(BlueGreenQuestions, AreNoMoreThanThePhaseNeeds) {
  const std::string autopilot = "sys/storage/raft/autopilot/state";
  stand_in("Preflight");
  const Answers first = asked();
  EXPECT_TRUE(first.autopilot && first.autopilot->healthy);
  EXPECT_EQ(first.seal_type, "static");
  EXPECT_TRUE(first.mounts && !first.mounts->empty());
  stand_in("DeployingGreen");
  const Answers second = asked();
  EXPECT_TRUE(second.raft);
  EXPECT_FALSE(second.autopilot || second.seal_type || second.mounts);
  EXPECT_THAT(paths(), Contains(autopilot)) << "a Green server that joins may be given a vote";
  EXPECT_THAT(paths(), Not(Contains("sys/mounts")));
  EXPECT_THAT(paths(), Not(Contains(testing::HasSubstr("login")))) << "it has logged in already";
  stand_in("Syncing");
  asked();
  EXPECT_THAT(paths(),
              testing::UnorderedElementsAre("sys/health",
                                            "sys/host-info",  // whether a standby can lead
                                            "sys/leader",
                                            "sys/storage/raft/configuration",
                                            autopilot,
                                            "sys/version-history"));
  stage.perform(R"(blue-green c {"wayBack": "Closed"})");
  asked();
  EXPECT_THAT(paths(), Not(Contains("sys/version-history")));
  stand_in("Idle");
  asked();
  EXPECT_TRUE(paths().empty());
}

TEST_F(BlueGreenQuestions, TellOfAVoteBeforeAutopilotGivesIt) {
  stand_in("Promoting");
  stage.perform("vote " + green_pod(0));
  const auto voter = [&](const Answers& answers) {
    for (const auto& peer : answers.raft->peers) {
      if (peer.name == green_pod(0)) {
        return peer;
      }
    }
    return servers::Peer{};
  };
  const Answers before = asked();
  ASSERT_TRUE(before.raft);
  EXPECT_FALSE(voter(before).voter);
  EXPECT_EQ(voter(before).wished, true);
  world.run_for(15s);
  const Answers after = asked();
  ASSERT_TRUE(after.raft);
  EXPECT_TRUE(voter(after).voter);
  EXPECT_EQ(voter(after).wished, true);
}

TEST_F(BlueGreenQuestions, AreNotHeldUpByAServerThatHangs) {
  stand_in("Syncing");
  bao.on_call([&](const sim::BaoCall& call) {
    return call.server == "ns/" + green_pod(1) ? sim::BaoFault::Hang : sim::BaoFault::None;
  });
  const Answers answers = asked();
  EXPECT_LT(took, 3s);
  ASSERT_EQ(answers.green.size(), 3U);
  EXPECT_FALSE(answers.green.at(1).answered);
  EXPECT_FALSE(answers.green.at(1).error.empty());
  EXPECT_TRUE(answers.green.at(0).answered && answers.green.at(2).answered);
  EXPECT_TRUE(answers.raft) << "the leader answers";
}

TEST_F(BlueGreenQuestions, AreNotHeldUpByALeaderThatHangs) {
  stand_in("Syncing");
  for (const char* path : {"sys/storage/raft/configuration",
                           "sys/storage/raft/autopilot/state",
                           "sys/version-history"}) {
    bao.on_call([&](const sim::BaoCall& call) {
      return call.path.starts_with(path) ? sim::BaoFault::Hang : sim::BaoFault::None;
    });
    const Answers answers = asked();
    EXPECT_LT(took, 4s) << path;
    const std::string_view silent = path;
    EXPECT_EQ(answers.raft.has_value(), !silent.ends_with("configuration"));
    EXPECT_EQ(answers.versions_led.has_value(), !silent.ends_with("history"));
    if (answers.raft) {
      EXPECT_EQ(answers.raft->peers[0].wished.has_value(), !silent.ends_with("state"));
    }
  }
  bao.on_call([](const sim::BaoCall& call) {
    return call.path.find("login") != std::string::npos ? sim::BaoFault::Hang : sim::BaoFault::None;
  });
  memory.token.reset();
  const Answers answers = asked();
  EXPECT_LT(took, 8s);
  ASSERT_TRUE(answers.login);
  EXPECT_FALSE(answers.login->ok || answers.login->missing);
  EXPECT_FALSE(answers.raft);
}

TEST_F(BlueGreenQuestions, LogInAgainWhereTheTokenIsNotTakenAnyMore) {
  stand_in("Syncing");
  asked();
  ASSERT_TRUE(memory.token);
  memory.token = bao::Token("s.revoked");
  EXPECT_FALSE(asked().raft);
  EXPECT_TRUE(asked().raft);
}

TEST_F(BlueGreenQuestions, ShowBothColoursAsOurs) {
  stand_in("JoiningMesh");
  const Observation seen = observed();
  for (const ServerSet* view : {&seen.blue, &seen.green}) {
    ASSERT_TRUE(view->stateful_set);
    EXPECT_TRUE(view->stateful_set->ours);
    EXPECT_EQ(view->pods.size(), 3U);
    ASSERT_EQ(view->claims.size(), 3U);
    for (const auto& [ordinal, claim] : view->claims) {
      EXPECT_TRUE(claim.ours && claim.bound) << ordinal;
    }
  }
  ASSERT_EQ(seen.services.size(), 1U);
  EXPECT_EQ(seen.services[0].side, Side::Blue);
  const Step step = decide(record_of(*cluster()), seen);
  EXPECT_EQ(step.kind, Step::Kind::Advance) << step.message;
  EXPECT_EQ(step.phase, api::BlueGreenPhase::Syncing);
}

TEST_F(BlueGreenQuestions, OfMembershipAreAskedLive) {
  read_store();
  const auto about = cluster();
  const Record record = record_of(*about);
  async::TaskGroup group(world.context);
  group.spawn("roots", servers::read_authority(sources, about, memory));
  wait_for(group);
  std::optional<Answers> answers;
  const auto asking = [](const Sources& of,
                         std::shared_ptr<const api::Cluster> known,
                         Record now,
                         Endpoints servers,
                         Memory& kept,
                         std::optional<Answers>& into) -> async::Task<void> {
    into = co_await ask_membership(of, std::move(known), std::move(now), std::move(servers), kept);
  };
  group.spawn(
      "ask",
      asking(sources, about, record, endpoints_of(store, *about, record, memory), memory, answers));
  wait_for(group);
  ASSERT_TRUE(answers && answers->raft);
  EXPECT_EQ(answers->raft->peers.size(), 6U);
  EXPECT_THAT(paths(), Not(Contains("sys/mounts")));
}

TEST_F(BlueGreenQuestions, PastTheWatchesFindWhatTheStoreHasMissed) {
  const auto about = cluster();
  Record record = record_of(*about);
  async::TaskGroup group(world.context);
  std::optional<Result<Done>> done;
  const auto reading = [](kube::Api& from,
                          kube::Store& to,
                          api::Cluster known,
                          Record now,
                          std::optional<Result<Done>>& into) -> async::Task<void> {
    into = co_await read_again(from, to, std::move(known), std::move(now));
  };
  group.spawn("read", reading(api, store, *about, record, done));
  wait_for(group);
  ASSERT_TRUE(done && done->ok()) << done->error().message;
  EXPECT_NE(store.find(kube::kStatefulSets, {"ns", "c"}), nullptr);
  EXPECT_NE(store.find(kube::kStatefulSets, {"ns", "c-" + green}), nullptr);
  EXPECT_NE(store.find(kube::kPods, {"ns", green_pod(2)}), nullptr);
}

}  // namespace blue_green_questions_test
}  // namespace baokeeper::operations::blue_green
