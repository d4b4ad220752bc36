// Creates the JWT logins of the operator and its Jobs in a running cluster: the same ones that
// self-initialisation writes.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Every write may be repeated. Gives the hash of the signing keys that the login got.
async::Task<Result<std::string>> create_login(Pass& pass, bao::Endpoint leader, bao::Token token);

}  // namespace baokeeper::workload
