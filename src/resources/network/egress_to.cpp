#include "egress_to.hpp"

#include "address_range.hpp"
#include "service_host.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {

using kube::json::array;

kube::Object egress_to(const api::Cluster& cluster, std::string_view host, int number) {
  const auto port = [](int value) { return Object{{"port", value}, {"protocol", "TCP"}}; };
  array ports{port(number)};
  array to;
  const std::string range = host.empty() ? "" : address_range(host);
  const bool local = !host.empty() && host.find('.') == std::string::npos;
  const std::string_view ns = local ? std::string_view(cluster.key.namespace_) : namespace_in(host);
  if (!range.empty()) {
    to.push_back(Object{{"ipBlock", {{"cidr", range}}}});
  } else if (!ns.empty()) {
    to.push_back(
        Object{{"namespaceSelector", {{"matchLabels", {{"kubernetes.io/metadata.name", ns}}}}}});
    if (number != api::kApiPort) {
      ports.push_back(port(api::kApiPort));
    }
  } else {
    to.push_back(Object{{"ipBlock", {{"cidr", "0.0.0.0/0"}}}});
    to.push_back(Object{{"ipBlock", {{"cidr", "::/0"}}}});
  }
  return {{"to", std::move(to)}, {"ports", std::move(ports)}};
}

}  // namespace baokeeper::resources
