// The OpenBaoConfigurations and OpenBaoAccesses of a cluster, as `status` and `report` show them.
#pragma once

#include "../kubectl/kubectl.hpp"
#include "../view.hpp"

namespace baokeeper::plugin {

/// Asks nothing about a cluster that takes no manifests. `notes` gets what could not be listed.
kube::json::array read_manifests(Kubectl& kubectl,
                                 const Object& cluster,
                                 std::vector<std::string>& notes);

struct Manifests {
  std::int64_t ready = 0;
  std::int64_t waiting = 0;      // they need nobody
  std::int64_t turned_away = 0;  // the cluster does not allow their namespace
  std::vector<Warning> failing;

  /// "3 Ready, 1 not Ready"; "" where there are none.
  std::string summary() const;
};

Manifests judge_manifests(const kube::json::array& objects);

}  // namespace baokeeper::plugin
