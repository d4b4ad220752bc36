// What has to be kept outside Kubernetes so that a cluster comes back from its bucket: Secrets and
// the cluster's manifest with spec.restoreFrom. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin {

/// On the cluster: "MARK TIME" of the last kit, and then the peer that it names, if any.
inline constexpr std::string_view kRecoveryKitAnnotation = "openbao.org/recovery-kit";

struct KitSecret {
  std::string name;
  std::string purpose;  // for people
  bool needed = false;  // a kit without it would not work
};

/// Those that a kit of this cluster has, if they exist.
std::vector<KitSecret> kit_secrets(const api::Cluster& cluster);

/// Other Secrets that spec names. They come from wherever they came from before.
std::vector<std::string> secrets_outside_kit(const api::Cluster& cluster);

/// Changes when an earlier kit no longer opens new snapshots. It is the same in the cluster that a
/// kit brings back.
std::string kit_mark(const api::Cluster& cluster);

struct KitOrder {
  std::string api_version;                      // of the OpenBaoCluster
  std::string name;                             // of the cluster that it makes
  std::string annotation;                       // the value of kRecoveryKitAnnotation
  std::map<std::string, kube::Object> secrets;  // by name, as the API server has them
  kube::Object earlier_keys{};  // the data of a Secret with the keys of all earlier rotations
};

/// The value of kRecoveryKitAnnotation for a kit that is taken at `time`.
std::string kit_annotation(const api::Cluster& cluster, const std::string& time);

/// Adds the earlier seal keys that `secret` has to the order.
void keep_earlier_keys(KitOrder& order, const kube::Object& secret);

/// The namespace, the Secrets and the cluster, in the order in which they are applied.
std::vector<kube::Object> kit_objects(const api::Cluster& cluster, const KitOrder& order);

}  // namespace baokeeper::plugin
