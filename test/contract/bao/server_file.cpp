#include "world.hpp"

#include <fmt/format.h>

namespace baokeeper::contract {

std::string address_of(int server) { return fmt::format("127.0.1.{}", 11 + server); }

std::string ServerFile::text() const {
  const auto address = address_of(server);
  std::string join;
  for (int other = 0; options.join && other < servers; ++other) {
    join += fmt::format(
        "  retry_join {{\n    leader_api_addr = \"https://{}:{}\"\n"
        "    leader_ca_cert_file = \"{}/ca.pem\"\n  }}\n",
        address_of(other),
        port,
        directory);
  }
  if (options.joins_by_kubernetes) {
    join += "  retry_join {\n    auto_join = \"provider=k8s namespace=a\"\n  }\n";
  }
  std::string previous;
  if (!options.previous_key.empty()) {
    previous =
        fmt::format("  previous_key = \"file://{}/previous-{}.key\"\n  previous_key_id = \"{}\"\n",
                    directory,
                    server,
                    options.previous_key_id);
  }
  const std::string seal = fmt::format(
      "seal \"static\" {{\n  current_key = \"file://{}/seal-{}.key\"\n  current_key_id = "
      "\"{}\"\n{}}}",
      directory,
      server,
      options.seal_key_id,
      previous);
  // The last field is known to no version: OpenBao only warns.
  return fmt::format(R"(ui = false
cluster_name = "contract"
api_addr = "https://{address}:{port}"
cluster_addr = "https://{address}:{cluster_port}"
field_of_a_later_version = true
listener "tcp" {{
  address = "{address}:{port}"
  cluster_address = "{address}:{cluster_port}"
  tls_cert_file = "{directory}/server.pem"
  tls_key_file = "{directory}/server.key"
  field_of_a_later_version = true
}}
{seal}
storage "raft" {{
  path = "{directory}/data-{server}"
  node_id = "c-{server}"
  performance_multiplier = 1
  autopilot_reconcile_interval = "1s"
  autopilot_update_interval = "500ms"
  retry_join_as_non_voter = {non_voter}
{join}}}
{more}
)",
                     fmt::arg("address", address),
                     fmt::arg("port", port),
                     fmt::arg("cluster_port", port + 1),
                     fmt::arg("directory", directory),
                     fmt::arg("server", server),
                     fmt::arg("non_voter", options.non_voter),
                     fmt::arg("join", join),
                     fmt::arg("seal", options.by_people ? std::string() : seal),
                     fmt::arg("more", options.more));
}

}  // namespace baokeeper::contract
