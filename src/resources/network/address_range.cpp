#include "address_range.hpp"

#include <arpa/inet.h>
#include <array>
#include <charconv>

namespace baokeeper::resources {

std::string address_range(std::string_view text) {
  const auto slash = text.find('/');
  const std::string address(text.substr(0, slash));
  std::array<unsigned char, 16> bytes{};
  int family = AF_INET;
  if (inet_pton(AF_INET, address.c_str(), bytes.data()) != 1) {
    family = AF_INET6;
    if (inet_pton(AF_INET6, address.c_str(), bytes.data()) != 1) {
      return {};
    }
  }
  const int width = family == AF_INET ? 32 : 128;
  int prefix = width;
  if (slash != std::string_view::npos) {
    const auto digits = text.substr(slash + 1);
    const auto end = digits.data() + digits.size();
    if (std::from_chars(digits.data(), end, prefix).ptr != end || prefix < 0 || prefix > width) {
      return {};
    }
  }
  for (int bit = prefix; bit < width; ++bit) {
    bytes[static_cast<std::size_t>(bit / 8)] &= static_cast<unsigned char>(~(0x80 >> (bit % 8)));
  }
  std::array<char, INET6_ADDRSTRLEN> buffer{};
  inet_ntop(family, bytes.data(), buffer.data(), buffer.size());
  return std::string(buffer.data()) + "/" + std::to_string(prefix);
}

}  // namespace baokeeper::resources
