#include "baokeeper/runtime/leader_election.hpp"

#include "coro.hpp"
#include "lease_server.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::runtime {
namespace leader_election_test {

using namespace std::chrono_literals;
using testing::HasSubstr;

struct Candidate {
  Candidate(LeaseServer& server,
            async::Clock& clock,
            const std::string& identity,
            std::uint64_t seed)
      : client(server), election(client, clock, metrics, options(identity, seed)) {
    election.on_gain([this, &clock] { gained_at = clock.now(); });
    election.on_loss([this, &clock] {
      lost_at = clock.now();
      leader_at_loss = election.is_leader();
    });
  }
  static ElectionOptions options(const std::string& identity, std::uint64_t seed) {
    ElectionOptions options;
    options.lease = {"operators", "leader"};
    options.identity = identity;
    options.seed = seed;
    return options;
  }
  LeaseClient client;
  telemetry::Metrics metrics;
  LeaderElection election;
  std::optional<async::TimePoint> gained_at;
  std::optional<async::TimePoint> lost_at;
  bool leader_at_loss = false;
};

class ElectionTest : public test::CoroTest {
 public:
  ElectionTest() { telemetry::capture(&lines); }
  ~ElectionTest() override { telemetry::capture(nullptr); }

  void start(Candidate& candidate) { group.spawn("election", candidate.election.run()); }
  int leaders() const {
    return (a.election.is_leader() ? 1 : 0) + (b.election.is_leader() ? 1 : 0);
  }

  std::vector<std::string> lines;
  LeaseServer server{context, clock};
  Candidate a{server, clock, "a", 1};
  Candidate b{server, clock, "b", 2};
};

CORO_TEST_F(ElectionTest, TheFirstMakesTheLeaseAndLeads) {
  start(a);
  co_await clock.sleep_for(1s);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_THAT(a.metrics.text(), HasSubstr("leader_election_master_status{name=\"leader\"} 1\n"));
  const auto& lease = server.leases.at("leader");
  EXPECT_EQ(kube::text_at(lease, {"spec", "holderIdentity"}), "a");
  EXPECT_EQ(kube::number_at(lease, {"spec", "leaseDurationSeconds"}), 15);
  EXPECT_EQ(kube::text_at(lease, {"spec", "renewTime"}), "2027-01-15T08:00:00.005000Z");
  EXPECT_EQ(kube::text_at(lease, {"apiVersion"}), "coordination.k8s.io/v1");
}

CORO_TEST_F(ElectionTest, ALeaderRenewsEveryTwoSecondsWithOneRequest) {
  start(a);
  co_await clock.sleep_for(1min + 1s);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_GE(server.writes, 29);
  EXPECT_LE(server.writes, 31);
  EXPECT_EQ(a.client.reads, 1);
  EXPECT_EQ(server.record("leader").transitions, 0);
}

CORO_TEST_F(ElectionTest, TheSecondWatchesAndWaits) {
  start(a);
  co_await clock.sleep_for(1s);
  start(b);
  co_await clock.sleep_for(10min);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_FALSE(b.election.is_leader());
  EXPECT_EQ(b.client.reads, 1);
  EXPECT_EQ(b.client.watches, 1);
}

CORO_TEST_F(ElectionTest, TwoAtOnceMakeOneLeader) {
  start(a);
  start(b);
  co_await clock.sleep_for(10s);
  EXPECT_EQ(leaders(), 1);
}

CORO_TEST_F(ElectionTest, ACleanHandOverTakesLessThanASecond) {
  async::TaskGroup first{context};
  first.spawn("election", a.election.run());
  co_await clock.sleep_for(1s);
  start(b);
  co_await clock.sleep_for(1min);
  const auto before = clock.now();
  co_await first.close();
  co_await a.election.release();
  EXPECT_FALSE(a.election.is_leader());
  EXPECT_FALSE(a.lost_at);  // given back, not lost
  co_await clock.sleep_for(1s);
  EXPECT_TRUE(b.election.is_leader());
  CO_ASSERT_TRUE(b.gained_at.has_value());
  EXPECT_LT(*b.gained_at - before, 100ms);
  EXPECT_EQ(server.record("leader").transitions, 1);
}

CORO_TEST_F(ElectionTest, ADeadLeaderIsFollowedAfterItsLeaseAndNotBefore) {
  async::TaskGroup first{context};
  first.spawn("election", a.election.run());
  co_await clock.sleep_for(1s);
  start(b);
  co_await clock.sleep_for(1min);
  const auto died = clock.now();
  co_await first.close();  // without release
  co_await clock.sleep_for(30s);
  CO_ASSERT_TRUE(b.gained_at.has_value());
  EXPECT_GE(*b.gained_at - died, 12s);
  EXPECT_LE(*b.gained_at - died, 16s);
}

CORO_TEST_F(ElectionTest, ALeaderThatIsCutOffStopsBeforeAnotherStarts) {
  start(a);
  co_await clock.sleep_for(1s);
  start(b);
  co_await clock.sleep_for(1min);
  a.client.silent = true;
  int most = 0;
  for (int i = 0; i < 400; ++i) {
    co_await clock.sleep_for(50ms);
    most = std::max(most, leaders());
  }
  EXPECT_EQ(most, 1);
  CO_ASSERT_TRUE(a.lost_at.has_value());
  CO_ASSERT_TRUE(b.gained_at.has_value());
  EXPECT_LT(*a.lost_at, *b.gained_at);
  EXPECT_FALSE(a.leader_at_loss);
  EXPECT_THAT(a.metrics.text(), HasSubstr("leader_election_master_status{name=\"leader\"} 0\n"));
  EXPECT_FALSE(group.failure());
}

CORO_TEST_F(ElectionTest, AnApiServerThatTakesFourSecondsCostsNothing) {
  server.latency = 4100ms;
  start(a);
  co_await clock.sleep_for(10min);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_FALSE(a.lost_at);
}

CORO_TEST_F(ElectionTest, AShortOutageCostsNothing) {
  start(a);
  co_await clock.sleep_for(1s);
  a.client.unreachable = true;
  co_await clock.sleep_for(6s);
  EXPECT_TRUE(a.election.is_leader());
  a.client.unreachable = false;
  co_await clock.sleep_for(1min);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_FALSE(a.lost_at);
}

CORO_TEST_F(ElectionTest, ARenewalWhoseAnswerWasLostIsReadBack) {
  start(a);
  co_await clock.sleep_for(1s);
  a.client.lost_answers = 2;
  co_await clock.sleep_for(1min);
  EXPECT_EQ(a.client.lost_answers, 0);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_EQ(a.client.reads, 3);
}

CORO_TEST_F(ElectionTest, ACreationWhoseAnswerWasLostIsOursAllTheSame) {
  a.client.lost_answers = 1;
  start(a);
  co_await clock.sleep_for(1s);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_EQ(server.record("leader").transitions, 0);
}

CORO_TEST_F(ElectionTest, AStalledReactorDoesNotLead) {
  start(a);
  co_await clock.sleep_for(1s);
  EXPECT_TRUE(a.election.is_leader());
  clock.advance(11s);  // nothing ran meanwhile: the loss was not yet noticed
  EXPECT_FALSE(a.lost_at);
  EXPECT_FALSE(a.election.is_leader());
  co_await clock.sleep_for(1ms);
  EXPECT_TRUE(a.lost_at);
}

CORO_TEST_F(ElectionTest, ALeaseInAnotherHandIsLostAtTheNextRenewal) {
  start(a);
  co_await clock.sleep_for(1s);
  (void)server.patch("leader", kube::Object{{"spec", kube::Object{{"holderIdentity", "thief"}}}});
  co_await clock.sleep_for(3s);
  EXPECT_TRUE(a.lost_at);
  EXPECT_EQ(server.record("leader").holder, "thief");
}

CORO_TEST_F(ElectionTest, ADeletedLeaseIsMadeAgain) {
  start(a);
  co_await clock.sleep_for(1s);
  server.remove("leader");
  co_await clock.sleep_for(5s);
  EXPECT_TRUE(a.election.is_leader());
  EXPECT_EQ(server.record("leader").holder, "a");
}

CORO_TEST_F(ElectionTest, WithoutTheRightToWatchItLooksEveryTwoSeconds) {
  server.watchable = false;
  async::TaskGroup first{context};
  first.spawn("election", a.election.run());
  co_await clock.sleep_for(1s);
  start(b);
  co_await clock.sleep_for(1min);
  EXPECT_GE(b.client.reads, 28);
  EXPECT_LE(b.client.reads, 40);
  EXPECT_FALSE(b.election.is_leader());
  const auto before = clock.now();
  co_await first.close();
  co_await a.election.release();
  co_await clock.sleep_for(3s);
  CO_ASSERT_TRUE(b.gained_at.has_value());
  EXPECT_LE(*b.gained_at - before, 2100ms);
}

CORO_TEST_F(ElectionTest, ABrokenWatchIsOpenedAgain) {
  start(a);
  co_await clock.sleep_for(1s);
  start(b);
  co_await clock.sleep_for(10s);
  server.watchable = false;
  co_await clock.sleep_for(10s);
  server.watchable = true;
  co_await clock.sleep_for(10s);
  const int watches = b.client.watches;
  EXPECT_GE(watches, 3);
  co_await clock.sleep_for(10min);
  EXPECT_EQ(b.client.watches, watches);
  EXPECT_FALSE(b.election.is_leader());
}

CORO_TEST_F(ElectionTest, TheSamePodTakesItsLeaseBackAtOnceAfterACrash) {
  async::TaskGroup first{context};
  first.spawn("election", a.election.run());
  co_await clock.sleep_for(1s);
  co_await first.close();  // crashed
  Candidate reborn{server, clock, "a", 3};
  async::TaskGroup second{context};
  second.spawn("election", reborn.election.run());
  co_await clock.sleep_for(1s);
  EXPECT_TRUE(reborn.election.is_leader());
  EXPECT_EQ(server.record("leader").transitions, 0);
  co_await second.close();
}

CORO_TEST_F(ElectionTest, ReleaseWorksWhileARenewalWasUnderWay) {
  async::TaskGroup first{context};
  first.spawn("election", a.election.run());
  server.latency = 300ms;
  co_await clock.sleep_for(1s);
  // The server has the renewal, the answer is on its way.
  a.client.lost_answers = 1;
  const int writes = server.writes;
  while (server.writes == writes) {
    co_await clock.sleep_for(10ms);
  }
  co_await first.close();
  server.latency = 5ms;
  co_await a.election.release();
  EXPECT_EQ(server.record("leader").holder, "");
}

CORO_TEST_F(ElectionTest, ReleaseWorksWhileTheLeaseWasBeingTaken) {
  for (const bool exists : {false, true}) {
    Candidate stopped{server, clock, exists ? "later" : "early", 3};
    stopped.client.answering = 100ms;
    async::TaskGroup first{context};
    first.spawn("election", stopped.election.run());
    co_await clock.sleep_for(50ms);
    CO_ASSERT_TRUE(server.leases.contains("leader"));
    CO_ASSERT_EQ(server.record("leader").holder, exists ? "later" : "early");
    EXPECT_FALSE(stopped.election.is_leader());
    co_await first.close();
    co_await stopped.election.release();
    EXPECT_EQ(server.record("leader").holder, "");
  }
}

CORO_TEST_F(ElectionTest, ReleaseLeavesALeaseAloneThatSomebodyElseTookFirst) {
  start(b);
  co_await clock.sleep_for(1s);
  a.client.answering = 100ms;
  async::TaskGroup first{context};
  first.spawn("election", a.election.run());
  co_await clock.sleep_for(50ms);
  co_await first.close();
  co_await a.election.release();
  EXPECT_EQ(server.record("leader").holder, "b");
}

CORO_TEST_F(ElectionTest, ReleaseDoesNotHangOnAnUnreachableServer) {
  async::TaskGroup first{context};
  first.spawn("election", a.election.run());
  co_await clock.sleep_for(1s);
  co_await first.close();
  a.client.silent = true;
  const auto before = clock.now();
  co_await a.election.release();
  EXPECT_LE(clock.now() - before, 2s);
  EXPECT_FALSE(a.election.is_leader());
}

CORO_TEST_F(ElectionTest, ReleaseOfWhatWasNeverHeldWritesNothing) {
  start(a);
  co_await clock.sleep_for(1s);
  const int writes = server.writes;
  co_await b.election.release();
  EXPECT_EQ(server.writes, writes);
  EXPECT_EQ(server.record("leader").holder, "a");
}

// Many candidates that die, are cut off or hand over at random: never two who both believe that
// they lead.
CORO_TEST_F(ElectionTest, NeverTwoLeadersUnderRandomFaults) {
  std::mt19937_64 random{7};
  struct Life {
    std::unique_ptr<Candidate> candidate;
    std::unique_ptr<async::TaskGroup> tasks;
  };
  std::vector<Life> lives(3);
  int births = 0;
  const auto begin = [&](Life& life) {
    ++births;
    life.candidate = std::make_unique<Candidate>(
        server, clock, "c" + std::to_string(births), static_cast<std::uint64_t>(births));
    life.tasks = std::make_unique<async::TaskGroup>(context);
    life.tasks->spawn("election", life.candidate->election.run());
  };
  for (auto& life : lives) {
    begin(life);
  }
  int led = 0;
  for (int step = 0; step < 4000; ++step) {
    const auto pause = std::chrono::milliseconds{random() % 1000};
    co_await clock.sleep_for(pause);
    int now = 0;
    for (const auto& life : lives) {
      now += life.candidate->election.is_leader() ? 1 : 0;
    }
    EXPECT_LE(now, 1) << "at step " << step;
    led += now;
    auto& life = lives[random() % lives.size()];
    const auto dice = random() % 40;
    if (dice == 0 || life.candidate->lost_at) {
      co_await life.tasks->close();
      if (random() % 2 == 0) {
        co_await life.candidate->election.release();
      }
      begin(life);
    } else if (dice < 3) {
      life.candidate->client.silent = !life.candidate->client.silent;
    } else if (dice < 5) {
      life.candidate->client.unreachable = !life.candidate->client.unreachable;
    } else if (dice == 5) {
      life.candidate->client.lost_answers = 1;
    } else if (dice == 6) {
      server.watchable = !server.watchable;
      server.changed.notify_all();
    }
  }
  for (auto& life : lives) {
    co_await life.tasks->close();
  }
  EXPECT_GT(led, 1000);
  EXPECT_GT(births, 20);
}

}  // namespace leader_election_test
}  // namespace baokeeper::runtime
