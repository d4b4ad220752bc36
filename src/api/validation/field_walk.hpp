// Looks through an object along a table of fields: what is there must be known, of its shape, and
// work in this release. A value of the wrong shape is named once and not looked into.
#pragma once

#include "field_rules.hpp"
#include "fields.hpp"

#include <string_view>

namespace baokeeper::api {

/// Appends what is wrong with the members of `object`. `shown`: how messages call it ("spec").
void walk_fields(const FieldTable& table,
                 const Object& object,
                 std::string_view shown,
                 Problems& problems);

}  // namespace baokeeper::api
