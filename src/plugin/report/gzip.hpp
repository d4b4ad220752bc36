// Packs and unpacks bytes in memory as gzip does (RFC 1952). Pure.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::plugin {

std::string gzip(std::string_view bytes);
/// Empty where `packed` is damaged, has optional fields in its header, or would be above 64 MiB.
std::string gunzip(std::string_view packed);

}  // namespace baokeeper::plugin
