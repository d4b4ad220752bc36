// Sets one annotation of the OpenBaoCluster itself.
#pragma once

#include "pass.hpp"

#include <string>

namespace baokeeper::workload {

/// Only on the version of the cluster that the pass has. False: it failed, which is noted.
async::Task<bool> annotate_cluster(Pass& pass, std::string name, std::string value);

}  // namespace baokeeper::workload
