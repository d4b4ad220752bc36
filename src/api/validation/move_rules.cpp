// spec.moveFrom: the servers that a cluster moves from. Once the cluster has its data the block
// means nothing, and nobody judges it.
#include "field_rules.hpp"
#include "host_checks.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::api {
namespace {

constexpr std::string_view kExample = "https://openbao-0.openbao-internal.vault.svc:8200";

/// "" for an address that can be dialled, else the end of a sentence.
std::string trouble_of(std::string_view text) {
  const auto address = parse_server_address(text);
  if (!address) {
    return fmt::format("must be the API address of one server, such as {}", kExample);
  }
  if (leads_nowhere(address->host)) {
    return "must not be a loopback, link-local or multicast address: name the server by the name "
           "or address that the other servers use";
  }
  return is_odd_number(address->host) ? "must name its host by a DNS name or an ordinary address"
                                      : "";
}

}  // namespace

void check_move(const Cluster& cluster, Problems& problems) {
  const auto from = move_from(cluster);
  if (!from || !reaches_old_servers(cluster)) {
    return;
  }
  if (from->addresses.empty()) {
    invalid(problems,
            "spec.moveFrom.addresses",
            fmt::format("must name the old servers, each by its API address such as {}", kExample));
  }
  std::set<std::string_view> known;
  for (std::size_t index = 0; index < from->addresses.size(); ++index) {
    const std::string& address = from->addresses[index];
    const std::string path = fmt::format("spec.moveFrom.addresses[{}]", index);
    if (std::string trouble = trouble_of(address); !trouble.empty()) {
      invalid(problems, path, std::move(trouble));
    } else if (!known.insert(address).second) {
      invalid(problems, path, "names a server that is in the list already; remove it");
    }
  }
  const bool tls = std::ranges::any_of(
      from->addresses, [](const std::string& address) { return address.starts_with("https://"); });
  if (tls && from->ca_secret.empty()) {
    invalid(problems,
            "spec.moveFrom.caSecretRef",
            "must name a Secret whose key ca.crt holds the CA of the old servers' certificates, "
            "because their addresses begin with https");
  }
  const std::string_view name = text_at(cluster.spec, schema::kSpec.moveFrom.tlsServerName);
  if (!name.empty() && !is_ip_address(name) &&
      !check_dns_subdomain(kube::json::value(lower(name))).empty()) {
    invalid(problems,
            "spec.moveFrom.tlsServerName",
            "must be one name that the old servers' certificates cover, such as vault.example.com, "
            "without scheme, port or wildcard");
  } else if (!name.empty() && !tls) {
    invalid(problems,
            "spec.moveFrom.tlsServerName",
            "needs addresses that begin with https; remove it if the old servers have no TLS");
  }
  if (from->token_secret.empty()) {
    invalid(problems,
            "spec.moveFrom.tokenSecretRef",
            "must name a Secret whose key token holds a token of an administrator of the old "
            "servers");
  }
}

void notice_move(const Cluster& cluster, Problems& notices) {
  const auto move = move_in_status(cluster);
  if (move_from(cluster) && !reaches_old_servers(cluster) && (!move || !move->completed_at)) {
    notices.push_back(
        {"spec.moveFrom",
         "SettingWithoutEffect",
         "spec.moveFrom has no effect, because this cluster has data of its own. Remove "
         "the field, or create another cluster with it."});
  }
}

}  // namespace baokeeper::api
