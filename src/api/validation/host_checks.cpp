#include "host_checks.hpp"

#include "baokeeper/base/digits.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <string>

namespace baokeeper::api {

bool leads_nowhere(std::string_view host) {
  const std::string copy(host);
  std::array<unsigned char, 16> bytes{};
  if (inet_pton(AF_INET, copy.c_str(), bytes.data()) == 1) {
    return bytes[0] == 127 || bytes[0] == 0 || bytes[0] >= 224 ||
           (bytes[0] == 169 && bytes[1] == 254);
  }
  if (inet_pton(AF_INET6, copy.c_str(), bytes.data()) != 1) {
    return host == "localhost" || host.ends_with(".localhost");
  }
  const bool mapped = std::all_of(bytes.begin(), bytes.begin() + 10, [](auto b) { return b == 0; });
  const bool link_local = bytes[0] == 0xfe && (bytes[1] & 0xc0U) == 0x80;
  return mapped || link_local || bytes[0] == 0xff;
}

bool is_odd_number(std::string_view host) {
  const auto last = host.substr(host.rfind('.') + 1);
  in_addr address{};
  return !last.empty() && is_digits(last.substr(0, 1)) &&
         inet_pton(AF_INET, std::string(host).c_str(), &address) != 1 &&
         host.find(':') == std::string_view::npos;
}

}  // namespace baokeeper::api
