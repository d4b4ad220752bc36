#include "baokeeper/base/manual.hpp"

namespace baokeeper {
namespace {

std::string& manual_address() {
  static std::string address;
  return address;
}

}  // namespace

void publish_manual_at(std::string_view address) {
  while (address.ends_with('/')) {
    address.remove_suffix(1);
  }
  manual_address() = address;
}

std::string manual_page(std::string_view path) {
  const std::string& address = manual_address();
  if (!address.empty()) {
    return address + "/v" BAOKEEPER_VERSION "/" + std::string(path);
  }
  std::string page(path.substr(path.starts_with("docs/") ? 5 : 0));
  if (const auto suffix = page.find(".md"); suffix != std::string::npos) {
    page.erase(suffix, 3);
  }
  return "\"kubectl baokeeper explain " + page + "\"";
}

}  // namespace baokeeper
