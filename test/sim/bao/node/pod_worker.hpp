// The life of one pod: bound, its volumes read, its container started, watched, restarted and
// stopped. One task per pod; it acts on what is the case, so it does not matter which event woke
// it. Lifetime: kept by the task that runs it; the Kubelet outlives it.
#pragma once

#include "sim/bao/node/kubelet.hpp"
#include "sim/bao/node/labeller.hpp"
#include "sim/bao/node/pod_status.hpp"
#include "sim/bao/node/pod_volumes.hpp"
#include "sim/bao/node/watchdog.hpp"

#include "baokeeper/async/notify.hpp"
#include "baokeeper/base/members.hpp"
#include "baokeeper/kube/object.hpp"

#include <map>
#include <memory>
#include <string>

namespace baokeeper::sim {

class PodWorker {
 public:
  PodWorker(Kubelet& kubelet, kube::Object pod);

  /// The pod changed.
  void update(kube::Object pod);
  /// The pod is gone from the API: stop what runs.
  void gone();
  /// Something about its server changed.
  void wake();
  /// Its node has died, is cut off, or is back.
  void node_changed();
  /// `self` keeps it alive.
  static async::Task<void> run(std::shared_ptr<PodWorker> self);

  const kube::Object& pod() const { return pod_; }
  const std::string& address() const { return state_.address; }
  bool running() const { return state_.phase == "Running"; }
  /// It has a node. Before that it uses no claim, whatever its spec names.
  bool bound() const { return !node_.empty(); }
  const std::string& node() const { return node_; }
  bool has_files() const { return !files_.empty(); }

 private:
  async::Task<void> live();
  async::Task<void> bind();
  bool fits() const;
  bool runs_out_of_memory(const std::map<std::string, std::string>& needs) const;
  async::Task<void> mount();
  async::Task<void> await_name();
  async::Task<void> await_turn();
  Naming naming() const;
  async::Task<void> serve();
  async::Task<std::string> pull();
  bool is_asked_to_restart(const Server& server) const;
  async::Task<void> attend(Server& server);
  async::Task<async::TimePoint> watch(Server& server, bool ending);
  async::Task<void> back_off();
  async::Task<void> run_other();
  async::Task<ProgramEnd> run_container();
  async::Task<void> until_ended(const std::optional<ProgramEnd>& end);
  async::Task<void> run_program_into(std::optional<ProgramEnd>& end);
  async::Task<void> finish();
  async::Task<void> await_node();
  async::Task<void> await_power();
  async::Task<void> publish();
  /// Gives when to call it again.
  async::Task<async::TimePoint> publish_labels(const Server& server);
  bool has_active_label() const;
  bool is_only_active_pod(const Server& server) const;
  async::Task<void> unlabel_dead_leaders(const Server& leader);
  async::Task<bool> write_labels(kube::Ref pod, pod::Labels labels);
  async::Task<void> publish_report(const Server& server);
  async::Task<void> wait_until(async::TimePoint deadline);
  async::Task<void> pause(async::Duration duration);

  Server& start(const std::string& image);
  async::TimePoint probe(const Server& server);
  async::TimePoint probe_readiness(const Server& server);
  void record_exit(const Server& server);
  bool stopping() const;
  bool is_silent() const;
  std::string wanted_image() const;
  std::string key() const;
  kube::Ref ref() const;
  std::string config_text() const;
  std::string file_of(const std::string& url) const;

  Kubelet& kubelet_;
  kube::Object pod_;
  std::string container_;
  std::string node_;
  bool gone_ = false;
  /// What its kubelet has not heard of, because the node is silent.
  std::optional<kube::Object> unheard_;
  bool unheard_gone_ = false;
  bool powered_off_ = false;  // since its container started
  bool woken_ = false;
  PodFiles files_;
  std::shared_ptr<DataDirectory> data_;
  PodState state_;
  kube::Object published_;
  Labeller labeller_;
  Watchdog watchdog_;
  unsigned tried_ = 0;  // the start of the server that has had its trial start
  std::string standby_error_;
  std::string reported_;  // what publish_report() wrote last
  async::TimePoint container_started_{};
  async::TimePoint held_until_{};                     // a standby that was away is not Ready before
  std::optional<async::TimePoint> startup_probe_at_;  // once the server listens
  async::TimePoint healthy_since_{};                  // when health last changed
  bool out_of_memory_ = false;
  bool awaited_ = false;  // the container runs, and its server waits for its turn
  bool healthy_ = false;
  int quick_restarts_ = 0;
  async::Notify changed_;
};

}  // namespace baokeeper::sim
