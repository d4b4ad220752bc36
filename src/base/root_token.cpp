#include "baokeeper/base/root_token.hpp"

#include "baokeeper/base/base64.hpp"

#include <utility>

namespace baokeeper {

Result<Sensitive<std::string>> decode_root_token(std::string encoded, std::string_view password) {
  encoded.append((4 - encoded.size() % 4) % 4, '=');
  auto token = base64_decode(encoded);
  if (!token.ok() || token->empty() || token->size() != password.size()) {
    return make_error(ErrorKind::Malformed, "its root token cannot be decoded");
  }
  for (std::size_t at = 0; at < password.size(); ++at) {
    (*token)[at] = static_cast<char>((*token)[at] ^ password[at]);
  }
  return Sensitive<std::string>(std::move(token).value());
}

}  // namespace baokeeper
