#include "service_host.hpp"

namespace baokeeper::resources {

std::string_view namespace_in(std::string_view host) {
  const auto end = host.find(".svc");
  const auto rest = end == std::string_view::npos ? "?" : host.substr(end + 4);
  if (end == 0 || (!rest.empty() && rest.front() != '.')) {
    return {};
  }
  const auto dot = host.rfind('.', end - 1);
  return dot == std::string_view::npos ? std::string_view{} : host.substr(dot + 1, end - dot - 1);
}

}  // namespace baokeeper::resources
