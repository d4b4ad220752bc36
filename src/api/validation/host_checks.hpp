// What a host in an address that a person wrote must not be, whatever answers there. Looks at the
// text alone. Pure.
#pragma once

#include <string_view>

namespace baokeeper::api {

/// Loopback, link-local, multicast and unspecified addresses: this machine, this link or nobody.
bool leads_nowhere(std::string_view host);

/// What resolvers take for an address though nobody reads it as one: 2130706433, 0x7f.1
bool is_odd_number(std::string_view host);

}  // namespace baokeeper::api
