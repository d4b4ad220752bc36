// When a certificate revocation list was made and when it expires. The text may come from anybody.
#pragma once

#include "baokeeper/pki/certificate.hpp"

#include <optional>
#include <string_view>

namespace baokeeper::pki {

struct RevocationList {
  Time this_update;
  std::optional<Time> next_update;  // nothing: it never expires
};

/// Reads the first CRL of a PEM text. Malformed: there is none.
Result<RevocationList> parse_revocation_list(std::string_view pem);

}  // namespace baokeeper::pki
