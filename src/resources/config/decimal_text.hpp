// JSON numbers as people write them.
#pragma once

#include <boost/json.hpp>

#include <string>

namespace baokeeper::resources {

/// Digits without an exponent: 1000 for 1e3. REQUIRES: number.is_number()
std::string decimal_text(const boost::json::value& number);

}  // namespace baokeeper::resources
