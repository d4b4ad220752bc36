// An OpenPGP public key as people publish it (RFC 9580), as far as it has to be judged before a
// cluster is made with it: a key that cannot encrypt is noticed by the server only when it is too
// late. Signatures are not checked, and no clock says whether the key has expired. Pure.
#pragma once

#include "baokeeper/base/result.hpp"

#include <string>
#include <string_view>

namespace baokeeper::api {

struct PgpKey {
  std::string fingerprint;  // of the primary key, lower-case hexadecimal digits
  bool can_encrypt = false;
};

/// `bytes`: the binary form. Malformed: it holds no public key.
Result<PgpKey> read_pgp_key(std::string_view bytes);

}  // namespace baokeeper::api
