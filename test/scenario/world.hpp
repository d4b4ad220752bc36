// A whole small world in memory: API server with its controllers, nodes, OpenBao servers, and the
// operator, on one fake clock. The operator can crash and be started again; everything else goes
// on. Lifetime: a local of a test. Reactor thread only.
#pragma once

#include "sim/bao/client.hpp"
#include "sim/bao/fleet.hpp"
#include "sim/bao/node/kubelet.hpp"
#include "sim/bao/node/nodes.hpp"
#include "sim/kube/api_client.hpp"
#include "sim/kube/api_server.hpp"
#include "sim/kube/controllers/controllers.hpp"
#include "sim/objectstore/memory_store.hpp"
#include "sim/registry.hpp"

#include "baokeeper/app/operators.hpp"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::scenario {

/// The world's clock as the operator's node reads it: its time of day may be wrong.
class NodeClock final : public async::Clock {
 public:
  explicit NodeClock(async::Clock& right) : right_(right) {}
  async::TimePoint now() const override { return right_.now(); }
  async::WallTime wall_now() const override { return right_.wall_now() + error; }
  async::Task<bool> reach(async::TimePoint when) override { return right_.reach(when); }

  std::chrono::seconds error{};

 private:
  async::Clock& right_;
};

/// One life of the operator, from start to crash or stop.
struct OperatorLife {
  OperatorLife(boost::asio::io_context& context, sim::ApiServer& server, sim::Fleet& fleet);

  async::TaskGroup group;
  sim::ApiClient api;
  sim::BaoClient bao;
  telemetry::Metrics metrics;
  bool leader = true;
  std::size_t changes_shown = 0;  // entries of bao's journal that a story has shown
  std::unique_ptr<app::Operators> program;

  /// Of the API server, and of the clock, when this life began.
  std::uint64_t revision() const { return server.store().revision(); }
  async::TimePoint now() const { return server.clock().now(); }
  sim::ApiServer& server;
};

class World {
 public:
  World();
  ~World();

  boost::asio::io_context context{1};
  async::FakeClock clock{context};
  NodeClock operator_clock{clock};
  sim::ApiServer server{context, clock};
  sim::ApiClient node_api{server, "system:node"};
  sim::Fleet fleet{context, clock};
  sim::MemoryStore objects{clock};  // every bucket there is
  sim::Registries registries;
  /// What people keep outside Kubernetes: the objects of each file, by its name.
  std::map<std::string, std::vector<kube::Object>> kept_outside;

  /// How the operator is started from now on.
  app::OperatorOptions options = default_options();

  /// Starts the operator; `prepare` may set faults before its first request. REQUIRES: none runs.
  void start_operator(const std::function<void(OperatorLife&)>& prepare = {});
  /// Ends it at once, as SIGKILL would: nothing is finished, nothing is released.
  void crash_operator();
  /// Ends it as SIGTERM does: what must not be interrupted is finished first.
  void stop_operator();
  /// It has lost its lease and goes on running, beside the next one that is started.
  void depose_operator();
  /// Ends that one, if there is one.
  void end_deposed_operator();
  bool operator_runs() const { return life_ != nullptr; }
  OperatorLife& life() { return *life_; }

  /// Lets time pass until `done`, or until `limit` has passed. True when done.
  bool run_until(const std::function<bool()>& done, async::Duration limit);
  void run_for(async::Duration duration);

  /// What the operator said, oldest first: "Normal Running c: The cluster ...".
  std::vector<std::string> notices;
  std::function<void(std::string_view note)> hear;  // of each Event
  /// Every request of every life that wrote something.
  std::vector<sim::JournalEntry> writes() const;
  /// Every kind of call that any life made to the API server, see JournalEntry::call(). Never
  /// forgotten.
  std::set<std::string> calls() const;
  /// Forgets notices and writes so far.
  void forget_trace();

  sim::FoundObject object(const kube::Resource& resource, const std::string& name) {
    return server.object({resource, {kNamespace, name}});
  }
  sim::Kubelet& kubelet() { return *kubelet_; }
  sim::Nodes& nodes() { return *workers_; }
  sim::Controllers& controllers() { return *controllers_; }

  static constexpr const char* kNamespace = "ns";

 private:
  static app::OperatorOptions default_options();
  void stop_nodes();
  void remember_calls();
  void end_life();
  void wait_for_end(OperatorLife& life);

  std::unique_ptr<sim::Controllers> controllers_;
  std::unique_ptr<sim::Kubelet> kubelet_;
  async::TaskGroup nodes_{context};
  std::unique_ptr<sim::Nodes> workers_;
  std::unique_ptr<OperatorLife> life_;
  std::unique_ptr<OperatorLife> deposed_;
  std::vector<sim::JournalEntry> past_;
  std::set<std::string> past_calls_;
};

}  // namespace baokeeper::scenario
