#include "baokeeper/kube/event_recorder.hpp"

#include "unit/kube/scripted_api.hpp"

#include "baokeeper/async/task_group.hpp"

#include <gtest/gtest.h>

namespace baokeeper::kube {
namespace event_recorder_test {

using namespace std::chrono_literals;
using Lines = std::vector<std::string>;

EventNote note(std::string text = "Resized.", std::string cluster = "c") {
  return {.regarding = {kOpenBaoClusters, {"ns", cluster}},
          .regarding_uid = "uid-" + cluster,
          .reason = "PVCResize",
          .action = "Resize",
          .note = text};
}

class EventRecorderTest : public testing::Test {
 protected:
  EventRecorderTest() { tasks.spawn("events", recorder.run()); }
  ~EventRecorderTest() override {
    tasks.cancel();
    context.restart();
    context.poll();
  }
  void pass(async::Duration time) { async::run_for(context, clock, time); }
  void settle() {
    context.restart();
    context.poll();
  }
  void answer(int times) {
    for (int i = 0; i < times; ++i) {
      api.writes.emplace_back(Object());
    }
  }
  void refuse(ErrorKind kind, int times = 1) {
    for (int i = 0; i < times; ++i) {
      api.writes.emplace_back(make_error(kind, "said so"));
    }
  }

  boost::asio::io_context context{1};
  async::FakeClock clock{context};
  ScriptedApi api{context};
  EventRecorder recorder{context, api, clock, "baokeeper-7d9f-x2x4p"};
  async::TaskGroup tasks{context};
};

TEST_F(EventRecorderTest, WritesWhatTheApiWants) {
  answer(1);
  EventNote resized = note();
  resized.warning = true;
  recorder.record(resized);
  EXPECT_TRUE(api.asked.empty()) << "never within record()";
  settle();
  ASSERT_EQ(api.bodies.size(), 1u);
  Object body = api.bodies[0];
  const std::string name(text_at(body, {"metadata", "name"}));
  EXPECT_EQ(api.asked, (Lines{"create Event ns/" + name}));
  EXPECT_TRUE(name.starts_with("c.")) << name;
  make_at(body, {"metadata"})["name"] = "NAME";
  EXPECT_EQ(
      canonical_text(body),
      R"({"action":"Resize","apiVersion":"events.k8s.io/v1","eventTime":"2027-01-15T08:00:00.000000Z",)"
      R"("kind":"Event","metadata":{"name":"NAME","namespace":"ns"},"note":"Resized.","reason":"PVCResize",)"
      R"("regarding":{"apiVersion":"openbao.org/v1alpha1","kind":"OpenBaoCluster","name":"c","namespace":"ns","uid":"uid-c"},)"
      R"("reportingController":"openbao.org/baokeeper","reportingInstance":"baokeeper-7d9f-x2x4p","type":"Warning"})");
}

TEST_F(EventRecorderTest, AnEqualEventIsSeenAtOnce) {
  answer(3);
  for (int i = 0; i < 3; ++i) {
    recorder.record(note());
    pass(1min);
  }
  ASSERT_EQ(api.asked.size(), 3u);
  EXPECT_EQ(api.asked[2], "patch" + api.asked[0].substr(6)) << "the same Event";
  EXPECT_EQ(canonical_text(api.bodies[2]),
            R"({"series":{"count":3,"lastObservedTime":"2027-01-15T08:02:00.000000Z"}})");
}

TEST_F(EventRecorderTest, ABusyObjectsSeriesIsWrittenEveryFiveMinutes) {
  answer(28);
  for (int i = 0; i < 25; ++i) {
    recorder.record(note("budget " + std::to_string(i)));
  }
  settle();
  api.asked.clear();
  api.bodies.clear();
  for (int i = 0; i < 9; ++i) {
    pass(30s);
    recorder.record(note("budget 3"));
  }
  pass(25s);
  EXPECT_EQ(api.asked.size(), 0u) << "five minutes are not over";
  pass(10s);
  ASSERT_EQ(api.asked.size(), 1u);
  EXPECT_EQ(canonical_text(api.bodies[0]),
            R"({"series":{"count":10,"lastObservedTime":"2027-01-15T08:04:30.000000Z"}})");
  pass(30min);
  EXPECT_EQ(api.asked.size(), 1u) << "nothing new, nothing written";
}

TEST_F(EventRecorderTest, EqualEventsBeforeTheFirstWriteComeWithIt) {
  answer(1);
  recorder.record(note());
  recorder.record(note());
  settle();
  pass(10min);
  ASSERT_EQ(api.bodies.size(), 1u);
  EXPECT_EQ(number_at(api.bodies[0], {"series", "count"}), 2);
}

TEST_F(EventRecorderTest, ADeletedObjectsEventsAreWrittenAndThenForgotten) {
  answer(2);
  recorder.record(note());
  recorder.forget(note().regarding);
  settle();
  ASSERT_EQ(api.asked.size(), 1u);
  recorder.forget(note().regarding);
  recorder.record(note());
  settle();
  ASSERT_EQ(api.asked.size(), 2u);
  EXPECT_TRUE(api.asked[1].starts_with("create ")) << "no series is left to count it in";
}

TEST_F(EventRecorderTest, ASeriesEndsAfterAQuarterOfAnHour) {
  answer(2);
  recorder.record(note());
  pass(16min);
  recorder.record(note());
  settle();
  ASSERT_EQ(api.asked.size(), 2u);
  EXPECT_TRUE(api.asked[1].starts_with("create "));
  EXPECT_NE(api.asked[0], api.asked[1]) << "another name";
}

TEST_F(EventRecorderTest, DifferentEventsAreSeparateAndInOrder) {
  answer(5);
  EventNote other = note();
  other.action = "Restart";
  EventNote warning = note();
  warning.warning = true;
  for (const auto& each : {note("z"), note("a"), other, warning, note("z", "d")}) {
    recorder.record(each);
  }
  settle();
  ASSERT_EQ(api.bodies.size(), 5u);
  EXPECT_EQ(text_at(api.bodies[0], {"note"}), "z");
  EXPECT_EQ(text_at(api.bodies[1], {"note"}), "a");
  EXPECT_EQ(text_at(api.bodies[4], {"regarding", "name"}), "d");
  EXPECT_EQ(std::set<std::string>(api.asked.begin(), api.asked.end()).size(), 5u);
}

TEST_F(EventRecorderTest, CutsALongNoteBetweenCharacters) {
  answer(1);
  std::string text;
  for (int i = 0; i < 600; ++i) {
    text += "ä";
  }
  recorder.record(note(text));
  settle();
  const std::string written(text_at(api.bodies.at(0), {"note"}));
  EXPECT_LE(written.size(), 1024u);
  EXPECT_GE(written.size(), 1020u);
  EXPECT_EQ(written.substr(written.size() - 5), "ä...");
}

TEST_F(EventRecorderTest, ABusyObjectDoesNotCrowdOutTheOthers) {
  answer(100);
  for (int i = 0; i < 40; ++i) {
    recorder.record(note("number " + std::to_string(i)));
  }
  recorder.record(note("x", "quiet"));
  settle();
  EXPECT_EQ(api.asked.size(), 26u);
  EXPECT_EQ(recorder.dropped(), 15u);
  EXPECT_EQ(text_at(api.bodies.back(), {"regarding", "name"}), "quiet");
  pass(11min);
  for (int i = 0; i < 10; ++i) {
    recorder.record(note("later " + std::to_string(i)));
  }
  settle();
  EXPECT_EQ(api.asked.size(), 28u) << "one more every five minutes";
}

TEST_F(EventRecorderTest, RoutineEventsDoNotCrowdOutAnotherReason) {
  answer(100);
  for (int i = 0; i < 40; ++i) {
    recorder.record(note("number " + std::to_string(i)));
  }
  EventNote removed = note("x");
  removed.reason = "ServerRemoved";
  recorder.record(removed);
  settle();
  EXPECT_EQ(text_at(api.bodies.back(), {"reason"}), "ServerRemoved");
}

TEST_F(EventRecorderTest, MemoryIsBoundedWhileTheApiFails) {
  refuse(ErrorKind::Unreachable, 1000);
  for (int i = 0; i < 5000; ++i) {
    recorder.record(note("x", "c" + std::to_string(i)));
  }
  settle();
  EXPECT_EQ(recorder.dropped(), 5000u - 1024u);
}

TEST_F(EventRecorderTest, WhatWasWrittenNeverCrowdsOutTheNews) {
  answer(2000);
  for (int i = 0; i < 2000; ++i) {
    recorder.record(note("x", "c" + std::to_string(i)));
    if (i % 100 == 99) {
      settle();
    }
  }
  EXPECT_EQ(recorder.dropped(), 0u);
  EXPECT_EQ(api.asked.size(), 2000u);
}

TEST_F(EventRecorderTest, TriesAgainThenDropsThenGoesOn) {
  refuse(ErrorKind::Unreachable, 5);
  answer(1);
  recorder.record(note("lost"));
  recorder.record(note("kept"));
  settle();
  EXPECT_EQ(api.asked.size(), 1u) << "it waits before the next try";
  pass(2min);
  EXPECT_EQ(api.asked.size(), 6u);
  EXPECT_EQ(recorder.dropped(), 1u);
  EXPECT_EQ(text_at(api.bodies.back(), {"note"}), "kept");
}

TEST_F(EventRecorderTest, ARefusedEventIsDroppedAtOnce) {
  refuse(ErrorKind::Forbidden);
  answer(1);
  recorder.record(note("in a namespace that goes away"));
  recorder.record(note("kept"));
  settle();
  EXPECT_EQ(api.asked.size(), 2u);
  EXPECT_EQ(recorder.dropped(), 1u);
}

TEST_F(EventRecorderTest, ALostAnswerMakesNoSecondEvent) {
  refuse(ErrorKind::Unknown);
  refuse(ErrorKind::AlreadyExists);
  recorder.record(note());
  pass(1min);
  ASSERT_EQ(api.asked.size(), 2u);
  EXPECT_EQ(api.asked[0], api.asked[1]);
  EXPECT_EQ(recorder.dropped(), 0u);
}

TEST_F(EventRecorderTest, CountsWhileAWriteIsOnItsWay) {
  answer(2);
  recorder.record(note());
  context.restart();
  while (api.asked.empty()) {
    context.poll_one();
  }
  recorder.record(note());
  pass(6min);
  ASSERT_EQ(api.bodies.size(), 2u);
  EXPECT_EQ(number_at(api.bodies[1], {"series", "count"}), 2);
}

async::Task<void> closed(EventRecorder& recorder, bool& done) {
  co_await recorder.close();
  done = true;
}

TEST_F(EventRecorderTest, CloseWritesWhatIsLeft) {
  answer(3);
  recorder.record(note("a"));
  settle();
  recorder.record(note("a"));
  recorder.record(note("b"));
  bool done = false;
  tasks.spawn("close", closed(recorder, done));
  settle();
  EXPECT_TRUE(done);
  EXPECT_EQ(api.asked.size(), 3u) << "the series at once, too";
  recorder.record(note("c"));
  EXPECT_EQ(recorder.dropped(), 1u);
}

TEST_F(EventRecorderTest, CloseWaitsASecondAtMost) {
  refuse(ErrorKind::Unreachable, 100);
  recorder.record(note());
  bool done = false;
  tasks.spawn("close", closed(recorder, done));
  pass(999ms);
  EXPECT_FALSE(done);
  pass(2ms);
  EXPECT_TRUE(done);
}

TEST_F(EventRecorderTest, AClusterScopedObjectsEventIsInDefault) {
  answer(1);
  EventNote cluster_scoped = note();
  cluster_scoped.regarding = {kNamespaces, {"", "tenant"}};
  recorder.record(cluster_scoped);
  settle();
  EXPECT_TRUE(api.asked.at(0).starts_with("create Event default/tenant."));
}

}  // namespace event_recorder_test
}  // namespace baokeeper::kube
