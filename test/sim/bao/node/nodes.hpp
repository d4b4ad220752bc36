// Workers that die, are cut off, are drained and are replaced, and what Kubernetes and the leader's
// pod then do to their pods. Until the first worker is added there are no Node objects, and the
// Kubelet places pods by their ordinals. test/unit/sim/bao_nodes_test.cpp has the clauses that real
// workers keep too. Source: pkg/controller/{nodelifecycle,tainteviction,podgc}.
// Lifetime: `group` is joined before the destructor; the other arguments outlive it. Reactor thread
// only.
#pragma once

#include "sim/bao/node/kubelet.hpp"
#include "sim/bao/node/node_link.hpp"
#include "sim/kube/controllers/job_controller.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::sim {

class Nodes final : public Controller {
 public:
  static constexpr kube::Resource kResource{"", "v1", "nodes", "Node", false};
  static constexpr const char* kHostLabel = "kubernetes.io/hostname";
  static constexpr const char* kZoneLabel = "topology.kubernetes.io/zone";

  Nodes(ApiServer& server,
        async::TaskGroup& group,
        Fleet& fleet,
        Kubelet& kubelet,
        JobController& jobs);

  /// A volume can be mounted where this label is as on its first node; "" = everywhere.
  std::string volume_label = kZoneLabel;
  /// Where pods without a volume go if they can; "" = they take turns.
  std::string favourite;

  /// Adds the worker "node-N" with the next number, and gives its name.
  std::string add(const std::string& zone);
  bool empty() const { return workers_.empty(); }
  bool has(const std::string& node) const { return workers_.contains(node); }
  std::string zone_of(const std::string& node) const { return workers_.at(node).zone; }

  /// Its packets vanish, and its programs run on.
  void cut_off(const std::string& node);
  /// The packets of its pods vanish, and its kubelet goes on reporting.
  void cut_pods_off(const std::string& node);
  /// Only its kubelet does not reach the API server.
  void go_unheard(const std::string& node);
  /// As cut_off(), and its programs end.
  void power_off(const std::string& node);
  /// Cordons it, and evicts its pods as soon as their budgets allow.
  void drain(const std::string& node);
  /// Undoes any of these.
  void bring_back(const std::string& node);
  /// Only cordons it; bring_back() undoes that too.
  void cordon(const std::string& node);
  /// Gives it the taint of a control plane, for good.
  void reserve(const std::string& node);
  /// Turns it off for good, and deletes its Node.
  void remove(const std::string& node);

  /// Whether the change that the store reports right now is its own.
  bool is_acting() const { return acting_; }
  bool is_silent(const std::string& node) const;
  bool is_cut_off(const std::string& node) const { return has(node) && workers_.at(node).cut_off; }
  bool is_off(const std::string& node) const { return has(node) && workers_.at(node).off; }
  /// The pods that its drain still waits for.
  std::vector<std::string> undrained(const std::string& node) const;
  NodeLink& link_of(const std::string& node);

  /// Binds the pod to a node, to `by_ordinal` where it makes no difference. The error says why none
  /// takes it. REQUIRES: !empty()
  Result<std::string> schedule(const kube::Object& pod, const std::string& by_ordinal);

 private:
  struct Worker {
    std::string zone;
    bool off = false;
    bool cut_off = false;
    async::TimePoint cut_since{};
    bool cordoned = false;
    bool tainted = false;
    bool reserved = false;
    std::optional<async::TimePoint> silent_since;
    std::optional<async::TimePoint> deleted_at;
    std::set<std::string> to_evict;  // UIDs of pods
    std::set<async::TimePoint> alarms;
  };

  void notice(const Change& change) override;
  void reconcile(const Ref& ref) override;
  /// Whether that time has come. If not, the node is reconciled when it does.
  bool is_due(const std::string& node, async::TimePoint time);
  void publish(const std::string& node);
  void tend_silent(const std::string& node, const kube::Object& pod);
  bool is_missed_by_leader(const std::string& node, const kube::Object& pod);
  void set_condition(const kube::Object& pod, kube::Object condition);
  std::vector<StoredObject> pods_on(const std::string& node) const;
  std::vector<std::string> claims_of(const kube::Object& pod) const;

  Fleet& fleet_;
  Kubelet& kubelet_;
  JobController& jobs_;
  bool acting_ = false;
  std::map<std::string, Worker> workers_;
  std::map<std::string, NodeLink> links_;
  std::map<std::string, std::string> first_nodes_;  // by the UID of a claim
};

}  // namespace baokeeper::sim
