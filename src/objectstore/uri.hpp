// Paths and queries as the signatures of all three providers want them: RFC 3986, every byte
// outside the unreserved set escaped with upper-case digits. Pure.
#pragma once

#include "baokeeper/base/text.hpp"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace baokeeper::objectstore {

/// Names and values, not escaped.
using Query = std::vector<std::pair<std::string, std::string>>;

/// The other way round, "+" being a "+"; what is no escape stays.
std::string unescape(std::string_view text);

/// "a=b&c=d", escaped, in the given order; a name without a value ends in "=".
std::string query_text(const Query& query);

}  // namespace baokeeper::objectstore
