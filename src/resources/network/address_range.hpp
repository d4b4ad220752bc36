// Addresses as network policies take them.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::resources {

/// "10.96.0.1" becomes "10.96.0.1/32", "10.96.7.9/16" becomes "10.96.0.0/16"; IPv6 likewise. "" for
/// anything else.
std::string address_range(std::string_view text);

}  // namespace baokeeper::resources
