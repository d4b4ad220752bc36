// Finds servers that run although somebody removed them from Raft, and tells people: such a server
// looks healthy and answers reads with old data. Nothing is changed.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// REQUIRES: step_servers ran, and no votes are moving.
async::Task<void> look_for_outsiders(Pass& pass);

/// Reports one such server, once in a pass.
void report_outsider(Pass& pass, const std::string& name);

}  // namespace baokeeper::workload
