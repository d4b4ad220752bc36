// Binds the operator's role to the audience of this cluster (api/login/audience.hpp) in data that
// an earlier release, or another cluster, has written. status.workload.loginAudience has the
// result. Lifetime: as Pass.
#pragma once

#include "../pass.hpp"

#include "baokeeper/api/restore.hpp"

#include <vector>

namespace baokeeper::workload {

/// Writes only roles that do not fit or cannot be read. A refusal is no error: status then has the
/// shared audience. `own_is_proved`: the login took a token with no other audience than its own.
async::Task<Result<Done>> bind_audience(Pass& pass,
                                        bao::Endpoint leader,
                                        bao::Token token,
                                        bool own_is_proved);

/// Whether the role was last seen with another audience than it is to have, and stayed so.
bool keeps_shared_audience(const Pass& pass);

/// While one of `restores` holds the cluster: the role will be as the snapshot has it.
void expect_restored_audience(Pass& pass, const std::vector<api::Restore>& restores);

}  // namespace baokeeper::workload
