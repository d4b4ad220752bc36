#include "baokeeper/job/server_inputs.hpp"

#include "input_text.hpp"

#include "baokeeper/base/duration.hpp"

#include <utility>

namespace baokeeper::job {
namespace {

constexpr int kMostServers = 64;
constexpr std::uint16_t kPort = 8200;

}  // namespace

Result<Servers> make_servers(const ServerFlags& flags,
                             const std::shared_ptr<const std::string>& ca_pem) {
  if (flags.servers < 1 || flags.servers > kMostServers) {
    return bad_input("--servers must be 1 to " + std::to_string(kMostServers));
  }
  std::vector<std::string> pods;
  const auto& set = flags.stateful_set.empty() ? flags.cluster : flags.stateful_set;
  for (int ordinal = 0; ordinal < flags.servers; ++ordinal) {
    pods.push_back(set + "-" + std::to_string(ordinal));
  }
  return make_servers(flags, pods, ca_pem);
}

Result<Servers> make_servers(const ServerFlags& flags,
                             const std::vector<std::string>& pods,
                             const std::shared_ptr<const std::string>& ca_pem) {
  if (flags.ns.empty() || flags.cluster.empty()) {
    return bad_input(flags.ns.empty() ? "--namespace is missing" : "--cluster is missing");
  }
  Servers servers;
  for (const auto& name : pods) {
    bao::Endpoint at{.address = name + "." + flags.cluster + "." + flags.ns + ".svc",
                     .port = kPort,
                     .tls = flags.tls,
                     .server_name = flags.server_name,
                     .ca_pem = ca_pem,
                     .cluster = flags.ns + "/" + flags.cluster};
    servers.emplace(name, std::move(at));
  }
  return servers;
}

Result<std::shared_ptr<const std::string>> read_roots(const ServerFlags& flags) {
  std::shared_ptr<const std::string> roots;
  if (flags.tls) {
    auto pem = text_of(flags.ca_file, "--ca-file");
    RETURN_IF_ERROR(pem);
    roots = std::make_shared<const std::string>(std::move(pem).value());
  }
  return roots;
}

Result<std::chrono::nanoseconds> parse_timeout(const std::string& text) {
  const auto timeout = parse_duration(text);
  if (!timeout.ok() || timeout.value() <= std::chrono::nanoseconds::zero()) {
    return bad_input("--timeout: " + text + " is not a duration such as 60s");
  }
  return timeout;
}

}  // namespace baokeeper::job
