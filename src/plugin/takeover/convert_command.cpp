// kubectl baokeeper convert: a cluster as it is to be made in the API's other group. The operator
// there knows it by the UID that it had, and goes on with its servers.
#include "../kubectl/api_group.hpp"
#include "../run.hpp"
#include "cluster_status.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/yaml.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

using kube::Object;
using kube::text_at;

constexpr std::string_view kSourceUid = "migration.kubebao.org/source-uid";

/// kubectl's own memory of the old object, which is longer than the rest.
constexpr std::string_view kLastApplied = "kubectl.kubernetes.io/last-applied-configuration";

Object converted(const Object& cluster) {
  Object made;
  made["apiVersion"] = kube::in_other_group(kube::kOpenBaoClusters).api_version();
  made["kind"] = kube::kOpenBaoClusters.kind;
  Object& metadata = kube::make_at(made, {"metadata"});
  metadata["name"] = text_at(cluster, {"metadata", "name"});
  metadata["namespace"] = text_at(cluster, {"metadata", "namespace"});
  if (const auto& labels = kube::object_at(cluster, {"metadata", "labels"}); !labels.empty()) {
    metadata["labels"] = labels;
  }
  Object annotations = kube::object_at(cluster, {"metadata", "annotations"});
  annotations.erase(kLastApplied);
  annotations[kSourceUid] = kube::uid_of(cluster);
  metadata["annotations"] = std::move(annotations);
  made["spec"] = at(cluster, schema::kOpenBaoCluster.spec);
  return made;
}

}  // namespace

int run_convert(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return kNotDone;
  }
  const auto busy = read_status(*cluster).lock.operation;
  if (!busy.empty()) {
    return fail(world,
                name + " is in the middle of an operation (" + std::string(busy) +
                    "), which would not go on in the other group. Wait for its end: kubectl "
                    "baokeeper status " +
                    name + " --wait" + repeated_flags(request));
  }
  world.out << yaml_text(converted(*cluster));
  return kDone;
}

}  // namespace baokeeper::plugin
