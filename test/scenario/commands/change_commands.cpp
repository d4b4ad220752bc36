#include "scenario/commands/change_commands.hpp"

#include "scenario/reading.hpp"

#include "baokeeper/api/server_names.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/pki/issue.hpp"

#include <map>

namespace baokeeper::scenario {
namespace {

/// new-recovery-keys NAME THRESHOLD: people replace the recovery key by shares.
std::string new_recovery_keys(World& world, std::istringstream& arguments) {
  std::string name;
  std::int64_t threshold = 0;
  arguments >> name >> threshold;
  auto* active = world.fleet.active(std::string(World::kNamespace) + "/" + name);
  if (active == nullptr) {
    return "nobody leads\n";
  }
  active->data().group->append([threshold](sim::Storage& storage, sim::Index index) {
    storage.put("core/recovery-key", threshold, index);
  });
  return {};
}

/// kms-gone ADDRESS|all [no]: from now on nobody answers at this address of a transit seal. With
/// "all", no server can start with its seal, of whatever kind.
std::string kms_gone(World& world, std::istringstream& arguments) {
  std::string address;
  std::string word;
  arguments >> address >> word;
  if (word == "no") {
    world.fleet.unreachable_seals.erase(address);
  } else {
    world.fleet.unreachable_seals.insert(address);
  }
  world.fleet.tell_everybody();
  return {};
}

/// hangs POD disk|audit|collector|no: its data volume, its audit file or its audit device on the
/// network takes no write from now on.
std::string hangs(World& world, std::istringstream& arguments) {
  using Hang = sim::Server::Hang;
  std::string pod;
  std::string what;
  arguments >> pod >> what;
  auto* server = world.fleet.find(std::string(World::kNamespace) + "/" + pod);
  if (server == nullptr) {
    return "not there\n";
  }
  server->hang = what == "disk" ? Hang::Disk : what == "no" ? Hang::None : Hang::Audit;
  server->hangs_at_collector = what == "collector";
  world.fleet.tell_everybody();
  return {};
}

/// leases NAME COUNT: clients have logged in so often. Each hundredth is an entry in Raft here.
std::string leases(World& world, std::istringstream& arguments) {
  std::string name;
  int count = 0;
  arguments >> name >> count;
  const std::string cluster = std::string(World::kNamespace) + "/" + name;
  auto* active = world.fleet.active(cluster);
  if (active == nullptr) {
    return "nobody leads\n";
  }
  for (int entry = 0; entry < count / 100; ++entry) {
    active->data().group->append([](sim::Storage&, sim::Index) {});
  }
  for (sim::Server* server : world.fleet.servers(cluster)) {
    server->leases = count;
  }
  world.fleet.tell_everybody();
  return {};
}

/// bring-ending-ca NAME CA_DAYS DAYS: both Secrets of tls.mode External, with a CA that ends before
/// the servers' certificate.
std::string bring_ending_ca(World& world, std::istringstream& arguments) {
  std::string name;
  int ca_days = 0;
  int days = 0;
  arguments >> name >> ca_days >> days;
  const auto all =
      api::server_names(api::parse_cluster(world.object(kube::kOpenBaoClusters, name)).value());
  const auto now = world.clock.wall_now();
  constexpr std::chrono::hours kDay{24};
  const auto ca =
      pki::generate_ca("People", now - pki::kAuthorityValidity + ca_days * kDay).value();
  // No certificate of ours outlives its issuer: this one is signed by the same key, renewed.
  const auto pair = pki::issue_server_certificate(pki::renew_ca(ca, "People", now).value(),
                                                  {all.dns, all.ip_addresses},
                                                  name,
                                                  now,
                                                  days * kDay)
                        .value();
  const auto put = [&world](const std::string& secret, const kube::Object& data) {
    world.server.remove(ref(kube::kSecrets, secret));
    world.server.add(ref(kube::kSecrets, secret), {{"data", data}}, "somebody");
  };
  const std::string authority = base64_encode(ca.certificate_pem);
  put(name + "-tls-ca", {{"ca.crt", authority}});
  put(name + "-tls-server",
      {{"ca.crt", authority},
       {"tls.crt", base64_encode(pair.certificate_pem)},
       {"tls.key", base64_encode(pair.key_pem.reveal())}});
  return {};
}

/// clients-trust NAME: what the ConfigMap for clients has, compared with the servers' own CA.
std::string clients_trust(World& world, std::istringstream& arguments) {
  std::string name;
  arguments >> name;
  const auto map = world.object(kube::kConfigMaps, name + "-members");
  const auto secret = world.object(kube::kSecrets, name + "-tls-server");
  const auto offered = kube::text_at(map, {"data", "ca.crt"});
  const auto own = base64_decode(kube::text_at(secret, {"data", "ca.crt"}));
  if (offered.empty()) {
    return "nothing\n";
  }
  return own && *own == offered ? "the servers' CA certificate alone\n" : "something else\n";
}

}  // namespace

std::optional<std::string> perform_change(World& world,
                                          const std::string& name,
                                          std::istringstream& arguments) {
  static const std::map<std::string, std::string (*)(World&, std::istringstream&)> kCommands = {
      {"new-recovery-keys", new_recovery_keys},
      {"kms-gone", kms_gone},
      {"hangs", hangs},
      {"leases", leases},
      {"bring-ending-ca", bring_ending_ca},
      {"clients-trust", clients_trust},
  };
  const auto found = kCommands.find(name);
  return found == kCommands.end() ? std::nullopt : std::optional(found->second(world, arguments));
}

}  // namespace baokeeper::scenario
