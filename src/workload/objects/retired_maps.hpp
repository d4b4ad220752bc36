// ConfigMaps of configurations that no server runs by any more, and of StatefulSets that an upgrade
// has retired. Pure.
#pragma once

#include "../pass.hpp"

#include <set>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// Which may go, of all but the `wanted` ones. None while any pod may still come back from an older
/// template.
std::vector<kube::Ref> retired_maps(const Pass& pass, const std::set<std::string>& wanted);

/// The self-initialisation file that is there only because pods of another operator's making mount
/// it: retired_maps() says when it may go.
bool is_kept_for_pods(const Pass& pass, const kube::Cached& config_map);

}  // namespace baokeeper::workload
