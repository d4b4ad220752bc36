// The reflector and the store against the simulated API server: whatever goes wrong on the way, in
// the end the store shows what the server has, and on the way nothing that never was.
#include "sim/kube/api_client.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/kube/event_recorder.hpp"
#include "baokeeper/kube/reflector.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <gtest/gtest.h>

#include <random>

namespace baokeeper::sim {
namespace kube_reflector_test {

using namespace std::chrono_literals;
using Lines = std::vector<std::string>;

constexpr int kObjects = 5;

class ReflectorStorm : public testing::TestWithParam<int> {
 protected:
  ReflectorStorm() {
    telemetry::capture(&log);
    client.latency.event = [this](const Resource&) -> async::Duration { return 1ms * pick(300); };
    client.latency.request = 10ms;
    client.latency.answer = 400ms;
    tasks.spawn("reflector", reflector.run());
  }
  ~ReflectorStorm() override {
    tasks.cancel();
    context.restart();
    context.poll();
    telemetry::capture(nullptr);
  }
  int pick(int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); }
  void pass(async::Duration time) { async::run_for(context, clock, time); }
  Ref ref(int number) const {
    return {kube::kConfigMaps, {"default", "object-" + std::to_string(number)}};
  }

  Object body(const Ref& ref) {
    Object object;
    kube::make_at(object, {"data"})["value"] = std::to_string(++values);
    auto& labels = kube::make_at(object, {"metadata", "labels"});
    labels["watched"] = "yes";
    labels["openbao.org/cluster"] = "cluster-" + std::to_string(ref.key.name.back() % 3);
    return object;
  }

  /// As the operator writes: the answer goes into the store.
  static async::Task<void> write(ReflectorStorm& storm, Ref ref) {
    Object object = storm.body(ref);
    kube::WriteOptions options{.force = true};
    auto call = storm.client.apply(ref, std::move(object), std::move(options));
    const auto answer = co_await std::move(call);
    if (answer) {
      storm.store.write_through(ref.resource, *answer, 42);
    }
  }

  /// Somebody else's change.
  void disturb() {
    const Ref target = ref(pick(kObjects));
    switch (pick(6)) {
      case 0:
        server.remove(target);
        break;
      case 1:  // it leaves the selector, or its cluster
        server.edit(target, [this](Object& object) {
          auto& labels = kube::make_at(object, {"metadata", "labels"});
          labels[pick(2) == 0 ? "watched" : "openbao.org/cluster"] = "no";
        });
        break;
      case 2:
        if (server.object(target).empty()) {
          server.add(target, body(target));
        }
        break;
      default:
        server.edit(target, [this](Object& object) {
          kube::make_at(object, {"data"})["value"] = std::to_string(++values);
        });
    }
  }

  void break_something() {
    switch (pick(9)) {
      case 0:
        client.end_watches(ErrorKind::Unreachable);
        break;
      case 1:
        client.end_watches(ErrorKind::Gone);
        break;
      case 2:
        server.compact();
        client.end_watches(ErrorKind::Unreachable);
        break;
      case 3:
        client.silence_watches();
        break;
      case 4:
        client.faults =
            when([](const Call& call) { return call.write == 0; }, Fault::refuse(500), 5);
        break;
      case 5:
        client.faults =
            when([](const Call& call) { return call.write == 0; }, Fault::refuse(403), 2);
        client.end_watches(ErrorKind::Unreachable);
        break;
      case 6:
        client.faults =
            when([](const Call& call) { return call.write == 0; }, Fault::throttle(9), 3);
        client.end_watches(ErrorKind::Gone);
        break;
      case 7:
        client.serve_lists_from(server.store().revision());
        break;
      default:
        client.thaw();
    }
  }

  /// name@uid/value of what belongs into the store.
  Lines truth() const {
    Lines lines;
    for (int i = 0; i < kObjects; ++i) {
      const Object object = server.object(ref(i));
      if (kube::label_of(object, "watched") == "yes") {
        lines.push_back(line(object));
      }
    }
    std::sort(lines.begin(), lines.end());
    return lines;
  }
  Lines seen() const {
    Lines lines;
    for (int i = 0; i < kObjects; ++i) {
      if (const auto* cached = store.find(kube::kConfigMaps, ref(i).key)) {
        const Object object = server.object(ref(i));
        EXPECT_EQ(kube::cluster_of(kube::kConfigMaps, object), cached->cluster());
        // A matched object has no body; its digest stands for the value.
        lines.push_back(cached->has_body() ? line(kube::Store::parse(*cached)) : line(object));
        EXPECT_EQ(cached->resource_version(), kube::resource_version_of(object));
      }
    }
    std::sort(lines.begin(), lines.end());
    return lines;
  }
  static std::string line(const Object& object) {
    return kube::key_of(object).name + "@" + std::string(kube::uid_of(object)) + "/" +
           std::string(kube::text_at(object, {"data", "value"}));
  }

  boost::asio::io_context context{1};
  async::FakeClock clock{context};
  std::mt19937 random{static_cast<unsigned>(GetParam())};
  int values = 0;
  Lines log;
  ApiServer server{context, clock};
  ApiClient client{server, "operator"};
  kube::Store store;
  kube::Reflector reflector{
      client, kube::kConfigMaps, {.ns = "default", .label_selector = "watched=yes"}, store, clock};
  async::TaskGroup tasks{context};
};

TEST_P(ReflectorStorm, EndsWithTheTruth) {
  for (int storm = 0; storm < 12; ++storm) {
    for (int round = 0; round < 25; ++round) {
      const int what = pick(10);
      if (what < 5) {
        disturb();
      } else if (what < 8) {
        tasks.spawn("write", write(*this, ref(pick(kObjects))));
      } else if (what < 9) {
        break_something();
      }
      pass(1ms * pick(round % 20 == 0 ? 20000 : 400));
    }
    client.thaw();
    client.faults = {};
    client.end_watches(ErrorKind::Unreachable);
    pass(12min);  // a refusal is waited for at most five minutes, a silent stream less
    ASSERT_EQ(reflector.state(), kube::WatcherState::Watching);
    ASSERT_TRUE(store.synced(kube::kConfigMaps));
    ASSERT_EQ(seen(), truth()) << "after storm " << storm;
    ASSERT_FALSE(tasks.failure());
  }
}

INSTANTIATE_TEST_SUITE_P(Seeds, ReflectorStorm, testing::Range(1, 41));

TEST(EventRecorderOnServer, EventsAreAcceptedAndSeriesToo) {
  boost::asio::io_context context{1};
  async::FakeClock clock{context};
  ApiServer server{context, clock};
  ApiClient client{server, "operator"};
  kube::EventRecorder recorder{context, client, clock, "baokeeper-0"};
  async::TaskGroup tasks{context};
  tasks.spawn("events", recorder.run());
  const kube::EventNote note{.regarding = {kube::kOpenBaoClusters, {"default", "c"}},
                             .reason = "PVCResize",
                             .action = "Resize",
                             .note = "Resized."};
  recorder.record(note);
  async::run_for(context, clock, 1s);
  recorder.record(note);
  async::run_for(context, clock, 6min);
  EXPECT_EQ(recorder.dropped(), 0U);
  Lines lines;
  for (const auto& entry : client.journal().entries()) {
    lines.push_back(entry.text().substr(0, 5));
  }
  EXPECT_EQ(lines, (Lines{"creat", "patch"}));
  tasks.cancel();
  context.restart();
  context.poll();
}

}  // namespace kube_reflector_test
}  // namespace baokeeper::sim
