// The OpenBaoConfigurations and OpenBaoAccesses of a cluster, as `status`, `doctor` and `report`
// show them.
#pragma once

#include "../kubectl/kubectl.hpp"
#include "../view.hpp"

namespace baokeeper::plugin {

/// Asks nothing about clusters that take no manifests. `notes` gets what could not be listed.
/// `everywhere`: the clusters are those of all namespaces.
kube::json::array read_manifests(Kubectl& kubectl,
                                 const kube::json::array& clusters,
                                 std::vector<std::string>& notes,
                                 bool everywhere = false);

/// Whether a right that it has withdrawn still works.
bool keeps_a_right(const Warning& manifest);

struct Manifests {
  std::int64_t ready = 0;
  std::int64_t waiting = 0;      // they need nobody
  std::int64_t turned_away = 0;  // the cluster does not allow their namespace
  std::vector<Warning> failing;  // those that keep a right come first
  std::vector<Warning> lasting;  // they are Ready, and OpenBao still has what has left them

  /// "3 Ready, 1 not Ready"; "" where there are none.
  std::string summary() const;
};

Manifests judge_manifests(const kube::json::array& objects);

}  // namespace baokeeper::plugin
