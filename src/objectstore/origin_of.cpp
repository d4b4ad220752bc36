#include "origin_of.hpp"

#include "baokeeper/net/tls_context.hpp"
#include "baokeeper/objectstore/problem.hpp"
#include "baokeeper/objectstore/proxies.hpp"

namespace baokeeper::objectstore {

Result<net::Origin> origin_of(const Target& target, const Endpoint& endpoint) {
  net::Origin origin;
  origin.address = endpoint.host;
  origin.port = endpoint.port;
  origin.permits = [rules = target.rules](const boost::asio::ip::address& address) {
    return may_reach(address, rules);
  };
  auto tunnel = tunnel_for(target, endpoint);
  RETURN_IF_ERROR(tunnel);
  origin.tunnel = std::move(*tunnel);
  if (endpoint.tls) {
    net::TlsMaterial material;
    material.ca = target.ca_pem;
    material.system_roots = true;
    material.verify = target.verify_certificate;
    Result<net::TlsContextPtr> tls = net::make_client_tls(material);
    if (!tls.ok()) {
      return make_problem(Problem::CertificateRefused,
                          "caCert of the object store: " + tls.error().message);
    }
    origin.tls = std::move(*tls);
  }
  return origin;
}

}  // namespace baokeeper::objectstore
