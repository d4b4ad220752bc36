// What a recovery from a surviving volume creates: pods that read or copy a data volume, and the
// first volume of the next generation. The pods run our own program with the servers' user, mount
// old volumes read-only, and get neither a token nor the seal key. Pure.
#pragma once

#include "baokeeper/resources/catalog.hpp"

#include <string>
#include <string_view>

namespace baokeeper::resources {

/// On a PVC: the node that its volume is made for. The scheduler sets it with WaitForFirstConsumer,
/// and provisioners obey it in either binding mode.
inline constexpr std::string_view kSelectedNodeAnnotation = "volume.kubernetes.io/selected-node";

/// One pod's task. Each has a name of its own, so that an old report is never taken for a new one.
struct VolumeTask {
  std::string operation;  // id of the recovery
  std::string server;     // whose volume it reads
  std::string node;       // where that is attached; "" = not known
  bool stopped = false;   // the second survey: it waits until the server has ended
  int generation = 0;     // above 0: it copies the volume to that generation's first server
};

std::string volume_pod_name(const api::Cluster& cluster, const VolumeTask& task);
Desired volume_pod(const Inputs& inputs, const VolumeTask& task);

/// The PVC of server 0 of `generation`, as its StatefulSet would make it, but at least of
/// `least_size`. Annotation openbao.org/upgrade-operation-id has `operation`. A provisioner makes
/// its volume where `node` can reach it; "" leaves that to the StorageClass.
Desired first_claim(const api::Cluster& cluster,
                    int generation,
                    std::string_view operation,
                    std::string_view least_size,
                    std::string_view node);

}  // namespace baokeeper::resources
