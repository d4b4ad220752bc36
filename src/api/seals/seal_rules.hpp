// Rules of spec.unseal, from what api/seal.hpp says of each seal.
#pragma once

#include "../validation/field_rules.hpp"

namespace baokeeper::api {

void check_seal(const Cluster& cluster, Problems& problems);
/// Members that no server knows.
void notice_seal(const Cluster& cluster, Problems& notices);

}  // namespace baokeeper::api
