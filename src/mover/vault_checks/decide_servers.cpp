// The servers themselves: who they are, their storage and seal, and whether all of them are named.
#include "judge.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace baokeeper::mover::vault_checks {
namespace {

/// The tests move from each of these.
constexpr std::string_view kMeasuredVaults[] = {"1.19.0", "1.21.4", "2.0.1"};

void judge_answers(const VaultFacts& facts, Verdict& verdict) {
  const auto blocks = [&verdict](std::string words, std::string command = {}) {
    verdict.findings.push_back(
        {Grade::Blocks, "VaultAnswers", std::move(words), std::move(command)});
  };
  std::set<std::string_view> clusters;
  for (const ServerFacts& server : facts.servers) {
    const json::object& seal = server.seal.body;
    const std::string unseal = "vault operator unseal " + shell_word("-address=" + server.address);
    if (!seal.contains("sealed")) {
      blocks(fmt::format("{} does not answer as a Vault: {}.",
                         server.address,
                         inventory::why_unread(server.seal)));
    } else if (flag_at(seal, {"migration"})) {
      verdict.findings.push_back(
          {Grade::Blocks,
           "NoSealMigration",
           fmt::format(
               "{} is in the middle of a seal migration. Finish it, with one key each time.",
               server.address),
           unseal + " -migrate"});
    } else if (!flag_at(seal, {"initialized"})) {
      blocks(fmt::format("{} is not initialized, and has joined no other server.", server.address));
    } else if (flag_at(seal, {"sealed"})) {
      blocks(fmt::format("{} is sealed. Unseal it first.", server.address),
             flag_at(seal, {"recovery_seal"}) ? "" : unseal);
    } else {
      clusters.insert(text_at(seal, {"cluster_id"}));
    }
  }
  if (clusters.size() > 1) {
    blocks("The addresses are of different clusters. Name the servers of one.");
  } else if (!facts.leader) {
    blocks("None of the servers says that it leads. Name the address of each server.");
  }
  verdict.pass("VaultAnswers", "Every server answers and is unsealed, and one leads.");
}

Finding version_finding(const ServerFacts& server, const std::string& version) {
  const auto parsed = parse_version(version);
  const char* check = "VaultVersion";
  if (flag_at(server.health.body, {"enterprise"}) || version.find("+ent") != std::string::npos) {
    return {Grade::Blocks,
            check,
            fmt::format("{} runs Vault Enterprise {}, whose data OpenBao cannot read.",
                        server.address,
                        version)};
  }
  // Both have a version 2, and only Vault says whether it has a license.
  if (parsed && parsed->major >= 2 && !server.health.body.contains("enterprise")) {
    return {Grade::Blocks,
            check,
            fmt::format("{} runs OpenBao {}, not Vault. It moves without a pause: by the name of "
                        "its release, or with spec.moveFrom.",
                        server.address,
                        version)};
  }
  if (std::ranges::count(kMeasuredVaults, version) > 0) {
    return {Grade::Passed, check, fmt::format("Moves from Vault {} have been measured.", version)};
  }
  const bool early = parsed && parsed->major * 100 + parsed->minor < 115;
  return {
      Grade::Warning,
      check,
      fmt::format(
          "{} Moves were measured from {}, so only the rehearsal shows whether this one works.",
          !parsed ? "Vault does not tell its version."
          : early
              ? fmt::format(
                    "Vault {} is older than 1.15, and these checks may miss what matters there.",
                    version)
              : fmt::format("No move from Vault {} has been measured.", version),
          fmt::join(kMeasuredVaults, ", "))};
}

Finding storage_finding(std::string_view storage, const Wish& wish) {
  const char* check = "RaftStorage";
  if (storage == "raft") {
    return {Grade::Passed, check, "Vault keeps its data in Raft."};
  }
  if (storage == "file" && wish.file_storage) {
    return {
        Grade::Passed, check, "Vault keeps its data in files, which are migrated to Raft first."};
  }
  if (storage.empty()) {
    return unknown(check, "Vault keeps its data in Raft", "sys/seal-status names no storage");
  }
  return {Grade::Blocks,
          check,
          fmt::format("Vault has the storage {}, and only Raft gives a snapshot. Migrate it to "
                      "Raft first, with vault operator migrate.",
                      storage)};
}

Finding seal_finding(const json::object& seal, const Wish& wish, Verdict& verdict) {
  const char* check = "SameSeal";
  const std::string wanted = api::seal_name(wish.cluster);
  const bool is_static = api::has_static_seal(wish.cluster);
  if (!flag_at(seal, {"recovery_seal"})) {
    return is_static ? Finding{Grade::Passed,
                               check,
                               "Vault has unseal keys, and its data gets the static seal."}
                     : Finding{Grade::Blocks,
                               check,
                               fmt::format("Vault has unseal keys, and spec.unseal asks for {}. "
                                           "Leave spec.unseal out, so that the data gets the "
                                           "static seal; another seal can come after the move.",
                                           wanted)};
  }
  // Earlier versions of Vault name the kind of their recovery keys in place of the seal.
  if (verdict.seal_type == api::kShamir) {
    verdict.seal_type = is_static ? "" : wanted;
    return {is_static ? Grade::Blocks : Grade::Warning,
            check,
            "Vault unseals itself, and does not say with what. spec.unseal must name the same seal "
            "and key."};
  }
  if (verdict.seal_type != wanted) {
    return {Grade::Blocks,
            check,
            fmt::format("Vault has the seal {}, and spec.unseal asks for {}. Set spec.unseal to "
                        "Vault's, with the same key; another seal can come after the move.",
                        verdict.seal_type,
                        wanted)};
  }
  return {Grade::Passed,
          check,
          fmt::format("Vault and spec.unseal have the seal {}. The rehearsal shows whether the key "
                      "is the same.",
                      wanted)};
}

HostAndPort place_in(std::string_view address) {
  return split_host_and_port(split_url(address).authority);
}

/// One may be the short form of the other.
bool is_one_host(std::string_view one, std::string_view other) {
  return !one.empty() && (one == other || one.starts_with(std::string(other) + ".") ||
                          other.starts_with(std::string(one) + "."));
}

/// Raft knows the cluster port of a server, and sys/ha-status which API belongs to that.
bool is_address_of(const VaultFacts& facts, std::string_view address, std::string_view peer) {
  const HostAndPort given = place_in(address);
  const HostAndPort listed = place_in(peer);
  for (const auto& node : array_at(facts.ha_status.data(), {"nodes"})) {
    const auto* members = node.if_object();
    if (members != nullptr && split_url(text_at(*members, {"cluster_address"})).authority == peer) {
      const HostAndPort api = place_in(text_at(*members, {"api_address"}));
      if (is_one_host(api.host, given.host) && api.port == given.port) {
        return true;
      }
    }
  }
  return is_one_host(listed.host, given.host);
}

}  // namespace

void judge_servers(const VaultFacts& facts, const Wish& wish, Verdict& verdict) {
  judge_answers(facts, verdict);
  if (!facts.leader) {
    return;
  }
  const ServerFacts& leader = facts.servers[*facts.leader];
  verdict.version = text_at(leader.health.body, {"version"});
  verdict.cluster_id = text_at(leader.health.body, {"cluster_id"});
  verdict.seal_type = text_at(leader.seal.body, {"type"});
  verdict.threshold = number_at(leader.seal.body, {"t"});
  verdict.findings.push_back(version_finding(leader, verdict.version));
  verdict.findings.push_back(storage_finding(text_at(leader.seal.body, {"storage_type"}), wish));
  verdict.findings.push_back(seal_finding(leader.seal.body, wish, verdict));
}

void judge_peers(const VaultFacts& facts, Verdict& verdict) {
  const char* check = "AllServersNamed";
  if (text_at(facts.servers[*facts.leader].seal.body, {"storage_type"}) != "raft") {
    return;
  }
  const json::array& peers = array_at(facts.raft.data(), {"config", "servers"});
  if (peers.empty()) {
    verdict.findings.push_back(
        unknown(check, "every server is named", inventory::why_unread(facts.raft)));
  }
  // An address stands for one server only: several may share a host, or a load balancer.
  std::vector<std::string_view> unused;
  for (const ServerFacts& server : facts.servers) {
    if (server.address != facts.servers[*facts.leader].address &&
        std::ranges::count(unused, server.address) == 0) {
      unused.push_back(server.address);
    }
  }
  // Behind NAT or a load balancer, only the person knows which server an address leads to.
  const bool may_be_named = unused.size() + 1 >= peers.size();
  for (const auto& element : peers) {
    const auto* peer = element.if_object();
    if (peer == nullptr || flag_at(*peer, {"leader"})) {
      continue;
    }
    const std::string_view at = text_at(*peer, {"address"});
    const std::string_view id = text_at(*peer, {"node_id"});
    const auto found = std::ranges::find_if(
        unused, [&](std::string_view address) { return is_address_of(facts, address, at); });
    if (found != unused.end()) {
      unused.erase(found);
      continue;
    }
    const bool down = !flag_at(facts.autopilot.data(), {"servers", id, "healthy"}, true);
    verdict.findings.push_back(
        {Grade::Blocks,
         check,
         fmt::format(
             "Raft lists the server {} at {}, and none of the addresses belongs to it. It could "
             "take over when the others are stopped. Add its API address to --address{}.{}",
             id,
             at,
             may_be_named ? ", unless one of them leads to it under another name" : "",
             down ? " Vault calls it unhealthy; if it is gone for good, take it out of Raft." : ""),
         down ? "vault operator raft remove-peer " + shell_word(id) : "",
         may_be_named ? check : ""});
  }
  verdict.pass(check, "Every server in Raft has one of the addresses.");
}

}  // namespace baokeeper::mover::vault_checks
