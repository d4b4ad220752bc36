// Rules of spec.unseal, from what api/seal.hpp says of each seal.
#pragma once

#include "../validation/field_rules.hpp"
#include "../validation/fields.hpp"

#include <deque>

namespace baokeeper::api {

/// A row for each member of each seal's block. Paths and messages are kept in `texts`.
void add_seals(std::vector<FieldRow>& rows, std::deque<std::string>& texts);

void check_seal(const Cluster& cluster, Problems& problems);
/// Members that no server knows.
void notice_seal(const Cluster& cluster, Problems& notices);

}  // namespace baokeeper::api
