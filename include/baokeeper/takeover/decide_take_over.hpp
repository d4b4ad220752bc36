// What has to change so that the clusters of the Go operator become this release's, and what is
// noted about it, so that the way back is one command. Pure: take_over.hpp looks and acts.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/label_selector.hpp"
#include "baokeeper/kube/object.hpp"

#include <string>
#include <vector>

namespace baokeeper::takeover {

/// This release, as its chart knows it.
struct TakeOverRelease {
  std::string ns;
  std::string name;             // Helm's name for it
  std::string service_account;  // that the clusters admit
  std::string note;             // the ConfigMap that holds what was changed
  std::string helm_record;      // Secret in which Helm remembers the other release; "" for none
  std::vector<std::string> watch_namespaces;  // empty: all
  kube::LabelSelector watch_selector;
};

/// Whether this release looks after the OpenBaoCluster. Other installations may have the others.
bool looks_after(const TakeOverRelease& release, const kube::Object& cluster);

/// The other operator's Deployments: `here`, in the release's namespace, and those of others.
struct OtherDeployments {
  std::vector<kube::Object> here;
  std::vector<kube::Object> elsewhere;
  bool installed = false;  // this release runs already: what is elsewhere looks after others
};

/// Chosen from all Deployments that there are.
OtherDeployments other_deployments(std::vector<kube::Object> all, const TakeOverRelease& release);

/// Misconfigured where this release could not sign in to the clusters of the other operator. The
/// sentence says with which values to install.
Result<Done> check_identity(const OtherDeployments& found, const TakeOverRelease& release);

/// Whether the ServiceAccount that the clusters admit still is the other operator's.
bool belongs_to_other(const kube::Object& account,
                      const OtherDeployments& found,
                      const TakeOverRelease& release);

/// Its pods among all pods of the namespace: those that a ReplicaSet of the Deployment made.
std::vector<std::string> pods_of(const kube::Object& deployment,
                                 const std::vector<kube::Object>& pods);

/// Whether a pod of one of these Deployments holds the Lease.
bool is_held_by(const std::string& holder, const std::vector<kube::Object>& deployments);

/// An object as it can be made again: without what the API server adds.
kube::Object reproducible(const kube::Object& object);

/// Marks by which Helm knows whose an object is, as a patch.
kube::Object helm_marks(const std::string& release, const std::string& ns);

/// What was changed, as the ConfigMap holds it.
class TakeOverNote {
 public:
  TakeOverNote() = default;
  explicit TakeOverNote(const kube::Object& config_map);

  /// The number of pods that a Deployment had, and whose objects these were. What was noted first
  /// stays, but for a Deployment that somebody has started again.
  void add_deployment(const std::string& name, std::int64_t replicas);
  void add_binding(const kube::Object& binding);
  void add_service_account(const kube::Object& account);

  bool empty() const { return deployments.empty() && bindings.empty() && account.empty(); }
  bool operator==(const TakeOverNote& other) const { return data() == other.data(); }
  /// Member `data` of the ConfigMap.
  kube::Object data() const;

  kube::Object deployments;  // name: replicas
  kube::Object bindings;     // name: the object
  kube::Object account;      // as it was
};

}  // namespace baokeeper::takeover
