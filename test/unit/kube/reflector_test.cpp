#include "baokeeper/kube/reflector.hpp"

#include "unit/kube/scripted_api.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <gtest/gtest.h>

namespace baokeeper::kube {
namespace reflector_test {

using namespace std::chrono_literals;
using Lines = std::vector<std::string>;

Object config_map(std::string name, std::string version) {
  Object object;
  Object& metadata = make_at(object, {"metadata"});
  metadata["namespace"] = "ns";
  metadata["name"] = name;
  metadata["uid"] = "uid-" + name;
  metadata["resourceVersion"] = version;
  make_at(object, {"metadata", "labels"})["openbao.org/cluster"] = "c";
  make_at(object, {"data"})["version"] = version;
  return object;
}

WatchEvent event(WatchEvent::Type type, Object object) {
  return {.type = type, .object = std::move(object)};
}

WatchEvent bookmark(std::string version, bool ends) {
  Object object;
  make_at(object, {"metadata"})["resourceVersion"] = version;
  return {
      .type = WatchEvent::Type::Bookmark, .object = std::move(object), .initial_events_end = ends};
}

class ReflectorTest : public testing::Test {
 protected:
  ReflectorTest() {
    telemetry::capture(&log);
    tasks.spawn("reflector", reflector.run());
  }
  ~ReflectorTest() override {
    tasks.cancel();
    context.restart();
    context.poll();
    telemetry::capture(nullptr);
  }
  std::shared_ptr<Feed> feed() {
    auto fresh = std::make_shared<Feed>(context);
    api.streams.emplace_back(fresh);
    return fresh;
  }
  /// Runs what is ready without moving time.
  void settle() {
    context.restart();
    context.poll();
  }
  void pass(async::Duration time) { async::run_for(context, clock, time); }
  Lines names() {
    Lines result;
    for (const Cached* cached : store.of_cluster({"ns", "c"}, kConfigMaps)) {
      result.push_back(std::string(cached->name()) + "@" + std::string(cached->resource_version()));
    }
    return result;
  }

  boost::asio::io_context context{1};
  async::FakeClock clock{context};
  Store store;
  ScriptedApi api{context};
  Lines log;
  Reflector reflector{api, kConfigMaps, {.ns = "ns", .label_selector = "a=b"}, store, clock};
  async::TaskGroup tasks{context};
};

TEST_F(ReflectorTest, FillsTheStoreFromAStream) {
  auto stream = feed();
  settle();
  EXPECT_EQ(api.asked, (Lines{"watch /api/v1/namespaces/ns/configmaps a=b initial"}));
  stream->push(event(WatchEvent::Type::Added, config_map("a", "3")));
  stream->push(event(WatchEvent::Type::Added, config_map("b", "4")));
  settle();
  EXPECT_EQ(names(), (Lines{"a@3", "b@4"}));
  EXPECT_FALSE(store.synced(kConfigMaps));
  stream->push(bookmark("5", true));
  settle();
  EXPECT_TRUE(store.synced(kConfigMaps));
  stream->push(event(WatchEvent::Type::Modified, config_map("a", "6")));
  stream->push(event(WatchEvent::Type::Deleted, config_map("b", "7")));
  settle();
  EXPECT_EQ(names(), (Lines{"a@6"}));
}

TEST_F(ReflectorTest, ReadsPagesWhereStreamedListsAreRefused) {
  api.streams.emplace_back(make_error(ErrorKind::Invalid, "sendInitialEvents is forbidden"));
  api.pages.emplace_back(ListPage{{config_map("a", "3")}, "8", "more"});
  api.pages.emplace_back(ListPage{{config_map("b", "4")}, "8", ""});
  auto stream = feed();
  settle();
  EXPECT_EQ(api.asked,
            (Lines{"watch /api/v1/namespaces/ns/configmaps a=b initial",
                   "list /api/v1/namespaces/ns/configmaps a=b ",
                   "list /api/v1/namespaces/ns/configmaps a=b more",
                   "watch /api/v1/namespaces/ns/configmaps a=b 8"}));
  EXPECT_EQ(names(), (Lines{"a@3", "b@4"}));
  EXPECT_TRUE(store.synced(kConfigMaps));
}

TEST_F(ReflectorTest, AGoneStreamReplacesTheStoreInOneStep) {
  auto stream = feed();
  settle();
  stream->push(event(WatchEvent::Type::Added, config_map("a", "3")));
  stream->push(event(WatchEvent::Type::Added, config_map("lost", "4")));
  stream->push(bookmark("5", true));
  stream->push(event(WatchEvent::Type::Modified, config_map("a", "6")));
  stream->push(make_error(ErrorKind::Gone, "too old"));
  auto second = feed();
  settle();
  second->push(event(WatchEvent::Type::Added, config_map("a", "6")));
  settle();
  EXPECT_EQ(names(), (Lines{"a@6", "lost@4"})) << "nothing vanishes before the list is complete";
  second->push(bookmark("9", true));
  settle();
  EXPECT_EQ(names(), (Lines{"a@6"}));
}

TEST_F(ReflectorTest, BacksOffAndComesBack) {
  settle();  // beyond the script: fails
  EXPECT_EQ(api.asked.size(), 1u);
  pass(500ms);
  EXPECT_EQ(api.asked.size(), 1u) << "0.8 s less a fifth is the first pause";
  pass(5min);
  EXPECT_GT(api.asked.size(), 10u);
  EXPECT_LT(api.asked.size(), 25u) << "pauses grow to 30 s";
  auto stream = feed();
  api.pages.emplace_back(ListPage{{config_map("a", "3")}, "8", ""});
  pass(1min);
  EXPECT_EQ(names(), (Lines{"a@3"}));
}

TEST_F(ReflectorTest, ARefusalIsLoggedOnceAndTriedSlowly) {
  for (int i = 0; i < 100; ++i) {
    api.streams.emplace_back(make_error(ErrorKind::Forbidden, "no right to watch"));
  }
  pass(30min);
  EXPECT_LT(api.asked.size(), 15u);
  ASSERT_EQ(log.size(), 1u);
  EXPECT_NE(log[0].find("watch refused"), std::string::npos) << log[0];
  EXPECT_NE(log[0].find("no right to watch"), std::string::npos) << log[0];
  api.streams.clear();
  auto stream = feed();
  pass(10min);
  stream->push(bookmark("5", true));
  settle();
  EXPECT_TRUE(store.synced(kConfigMaps));
  EXPECT_EQ(log.size(), 2u) << "and its end once";
}

TEST_F(ReflectorTest, WaitsAsLongAsTheServerAsks) {
  Error throttled = make_error(ErrorKind::Throttled, "slow down");
  throttled.retry_after = 20s;
  api.streams.emplace_back(throttled);
  settle();
  pass(19s);
  EXPECT_EQ(api.asked.size(), 1u);
  pass(2s);
  EXPECT_GT(api.asked.size(), 1u);
}

TEST_F(ReflectorTest, StopsWhereverItIs) {
  auto stream = feed();
  settle();
  stream->push(bookmark("5", true));
  settle();
  tasks.cancel();
  settle();
  EXPECT_EQ(tasks.size(), 0u);
  EXPECT_FALSE(tasks.failure());
}

}  // namespace reflector_test
}  // namespace baokeeper::kube
