// The last step of sys/generate-root, which the bao command can no longer do without a login. Pure.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <string>
#include <string_view>

namespace baokeeper {

/// The server gives the token XOR a one-time password, in base64 without padding. Malformed: the
/// two do not belong together.
Result<Sensitive<std::string>> decode_root_token(std::string encoded, std::string_view password);

}  // namespace baokeeper
