// Reads back what the operator's logins trust, and reports it. It uses the login with which the
// mounts are read (access/step_network.cpp), so it runs only after something was written to
// OpenBao, and costs no login of its own. Lifetime: as Pass.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Whether check_logins() is to run now, although nothing may have been written.
bool is_login_check_due(const Pass& pass);

/// `login`: the operator's, or why there is none. False: it is to be tried again.
async::Task<bool> check_logins(Pass& pass,
                               bao::Endpoint leader,
                               Result<servers::OperatorLogin> login);

/// Notes the problem that the last check found.
void report_strangers(Pass& pass);

/// Fills in what condition SecurityRisk says of the logins. It reads only status.
void note_login_risks(Pass& pass);

}  // namespace baokeeper::workload
