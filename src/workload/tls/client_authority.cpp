#include "client_authority.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/pki/chain.hpp"

namespace baokeeper::workload {

async::Task<std::optional<std::string>> authority_for_clients(Pass& pass) {
  if (!pass.cluster.tls_enabled()) {
    co_return std::string();
  }
  if (const auto& pem = pass.memory.tls.certificates.ca_pem) {
    co_return pki::only_certificates(*pem);
  }
  if (!pass.workload.initialized) {
    co_return std::string();
  }
  // The store does not keep that key.
  const auto map = co_await pass.services.api.get(
      pass.ref(kube::kConfigMaps, api::members_map_name(pass.cluster)));
  if (!map && !map.is(ErrorKind::NotFound)) {
    pass.failed(map.error(), "The CA certificate that clients trust could not be read");
    co_return std::nullopt;
  }
  co_return map ? std::string(kube::text_at(*map, {"data", "ca.crt"})) : std::string();
}

}  // namespace baokeeper::workload
