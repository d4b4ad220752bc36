// Rules of spec.unseal, from what api/seal.hpp says of each seal.
#pragma once

#include "../validation/field_rules.hpp"

namespace baokeeper::api {

void check_seal(const Cluster& cluster, Problems& problems);
/// Members that no server knows.
void notice_seal(const Cluster& cluster, Problems& notices);

/// A Secret in which the operator keeps something of a cluster: whoever may edit a cluster could
/// read it through a server otherwise.
bool is_operators_own(std::string_view secret);

}  // namespace baokeeper::api
