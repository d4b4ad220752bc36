// Scheduler, kubelets and volumes of a simulated Kubernetes in which OpenBao pods run: pods get a
// node and an address, their container "openbao" becomes a server of the Fleet that does what its
// rendered configuration says, and what happens to the server is written to the pod (states,
// readiness, service-registration labels). Everything goes through kube::Api, so it works on any
// API server. Lifetime: run() is cancelled and joined before the destructor; api and fleet outlive
// it. Reactor thread only.
#pragma once

#include "sim/bao/client.hpp"
#include "sim/bao/fleet.hpp"
#include "sim/bao/node/images.hpp"
#include "sim/bao/node/pod_volumes.hpp"
#include "sim/bao/node/program.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/kube/api.hpp"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::sim {

class Nodes;
class PodWorker;

class Kubelet {
 public:
  struct Options {
    int nodes = 3;  // "node-0" and on; a StatefulSet's ordinals take turns
    async::Duration container_start =
        std::chrono::milliseconds{900};               // from binding to the server's start
    async::Duration retry = std::chrono::seconds{1};  // for mounts, and after API errors
    std::string network = "10.244";                   // first two numbers of the pods' addresses
  };

  Kubelet(boost::asio::io_context& context, kube::Api& api, Fleet& fleet, Options options);
  Kubelet(boost::asio::io_context& context, kube::Api& api, Fleet& fleet);
  ~Kubelet();

  /// Watches pods and claims until cancelled.
  async::Task<void> run();

  Images& images() { return images_; }
  /// What pods without a container "openbao" do (a Job's). Default: run_program().
  std::function<async::Task<ProgramEnd>(kube::Object pod, PodFiles files)> run_other_pod;
  /// Where the snapshots of Jobs go, whatever their target; null: nowhere, such Jobs do nothing.
  objectstore::Store* objects = nullptr;
  /// Version of an image that carries none in its tag.
  std::map<std::string, std::string> versions;
  /// SIGKILL of the pod's server; the container is started again.
  void kill_server(const ObjectKey& pod) { fleet_.kill(pod.text()); }
  /// What executor Jobs say to the servers, with its journal and faults.
  BaoClient& executors() { return executors_; }
  /// Pods by name that no node takes; released again by taking the name out.
  bool earlier_release = false;  // pods from now on do not tell how full their volumes are
  std::set<std::string> unschedulable;
  /// Pods by name whose kubelet never confirms that they have ended, as on a dead node.
  std::set<std::string> never_end;
  /// Whether there is a volume for a claim. Empty: for each.
  std::function<bool(const kube::Object& claim)> provides;
  /// How much memory the nodes have left for these pods, by name ("1Gi"). It may end with "*".
  std::map<std::string, std::string> room;
  bool has_room(const kube::Object& pod) const;
  /// How much memory the servers of these pods need, by name: one with a lower limit is killed for
  /// it a second after its start.
  std::map<std::string, std::string> needed;
  /// The same for one that leads, and is killed for it at once.
  std::map<std::string, std::string> needed_to_lead;
  /// By version: the difference that the examiner of a rehearsal finds in a copy of it.
  std::map<std::string, std::string> breaks;
  /// Null: no node ever fails.
  Nodes* nodes = nullptr;
  /// That node has died, is cut off, or is back.
  void node_changed(const std::string& node);
  /// Every pod from now on goes to the same node.
  void keep_one_node() { options_.nodes = 1; }
  /// The data directory of a claim, or null.
  std::shared_ptr<DataDirectory> data_of(const std::string& claim_uid) const;
  /// The claim is bound to a volume that exists already.
  void attach(const std::string& claim_uid, std::shared_ptr<DataDirectory> data) {
    directories_[claim_uid] = std::move(data);
  }

 private:
  friend class PodWorker;

  async::Task<void> watch_pods();
  async::Task<void> watch_claims();
  async::Task<bool> follow_pods();
  async::Task<bool> follow_claims();
  void see_pod(const kube::WatchEvent& event);
  async::Task<void> see_claim(kube::WatchEvent event);
  async::Task<void> release_claims(std::string ns);
  void start_worker(kube::Object pod);
  bool in_use(const ObjectKey& claim) const;
  bool has_volume(const kube::Object& claim) const;
  bool awaits_volume(const kube::Object& pod) const;
  void wake(const std::string& pod_key);

  Unchanging& known_at(const std::string& node);
  std::string next_address();
  std::string node_for(const std::string& pod_name) const;
  std::string version_of(const std::string& image) const;
  std::shared_ptr<DataDirectory> directory(const std::string& claim_uid);
  std::vector<std::string> discover(const std::string& auto_join) const;
  void ended(const std::string& pod_key, const std::string& uid);

  boost::asio::io_context& context_;
  kube::Api& api_;
  Fleet& fleet_;
  async::Clock& clock_;
  Options options_;
  Images images_;
  BaoClient executors_;
  std::map<std::string, std::shared_ptr<PodWorker>> workers_;  // by pod key
  std::map<std::string, kube::Object> waiting_;  // pods whose name is still taken by a stopping one
  std::map<ObjectKey, kube::Object> claims_;
  std::map<std::string, std::shared_ptr<DataDirectory>> directories_;  // by claim uid
  std::map<std::string, Unchanging> known_;                            // by node
  unsigned addresses_ = 0;
  async::TaskGroup group_;
};

}  // namespace baokeeper::sim
