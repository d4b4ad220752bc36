#include "preflight.hpp"

#include "../upgrade/preflight.hpp"
#include "preflight_needs.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>

namespace baokeeper::operations::move_in {
namespace {

using enum api::CheckVerdict;
using phased::Finding;
using phased::PreflightResult;

constexpr bool kMayBeSkipped = true, kAlways = false;
constexpr const char* kUnasked = "The old servers have not been asked yet.";

/// Without the address, which the sentence begins with.
std::string why_silent(const OldView& old) {
  const std::string& error = old.server.error;
  const std::string prefix = old.address + ": ";
  return error.empty()               ? "nothing came back"
         : error.starts_with(prefix) ? error.substr(prefix.size())
                                     : error;
}

/// A server that is well must not be taken out of Raft because it was asked in the wrong way.
std::string_view way_out(const std::string& error) {
  const auto has = [&error](std::string_view words) {
    return error.find(words) != std::string::npos;
  };
  if (has("TLS: hostname mismatch") || has("TLS: IP address mismatch")) {
    return "Set spec.moveFrom.tlsServerName to a name that its certificate has.";
  }
  if (has("TLS: certificate has expired") || has("TLS: certificate is not yet valid")) {
    return "Give the old servers a certificate that is valid now.";
  }
  if (has("TLS: ") || has("HTTP request to an HTTPS server")) {
    return "Check that the address begins with https exactly if the server has TLS, and that the "
           "Secret in spec.moveFrom.caSecretRef has the root CA of its certificate.";
  }
  if (has("cannot resolve ")) {
    return "Correct the name in spec.moveFrom.addresses, or start the server's pod.";
  }
  return "Bring the server back, or take it out of Raft (bao operator raft remove-peer) and out of "
         "spec.moveFrom.addresses.";
}

Finding check_answers(const Observation& seen) {
  if (seen.secrets) {
    return {Refused, seen.secrets->message};
  }
  for (const OldView& old : seen.old) {
    if (!old.server.answered) {
      return {Refused,
              fmt::format("{} does not answer: {}. {}",
                          old.address,
                          why_silent(old),
                          way_out(old.server.error))};
    }
    if (old.server.sealed) {
      return {Refused, fmt::format("{} is sealed. Unseal it first.", old.address)};
    }
  }
  return seen.old.empty() ? Finding{Unknown, kUnasked} : Finding{};
}

/// OpenBao's standbys crash on Vault's log, and Vault crashes on that of an OpenBao that leads.
Finding check_program(const Observation& seen) {
  const auto& configuration = seen.before.configuration;
  for (const OldView& old : seen.old) {
    const std::string& version = old.server.version;
    if ((configuration && configuration->of_vault) || is_newer("2.0.0-0", version)) {
      return {
          Refused,
          fmt::format(
              "{} runs HashiCorp Vault {}, which OpenBao cannot join safely. Delete this "
              "OpenBaoCluster, and bring the data over a snapshot: kubectl baokeeper move RELEASE",
              old.address,
              version)};
    }
  }
  return {};
}

Finding check_one_cluster(const Observation& seen) {
  std::set<std::string> clusters;
  for (const OldView& old : seen.old) {
    if (!old.server.cluster_id.empty()) {
      clusters.insert(old.server.cluster_id);
    }
  }
  if (clusters.size() > 1) {
    return {Refused,
            "The addresses in spec.moveFrom.addresses are of different clusters. Name the servers "
            "of one."};
  }
  return leader_in(seen)
             ? Finding{}
             : Finding{Refused, "Not exactly one of the old servers says that it leads."};
}

Finding check_raft(const Observation& seen) {
  if (seen.token) {
    return {Refused, seen.token->message};
  }
  if (!seen.raft) {
    return {
        Refused,
        "The server that leads does not show its Raft configuration. Only servers with Raft "
        "storage can be joined; from another storage the data comes over a snapshot or an export."};
  }
  return {};
}

Finding check_rights(const Observation& seen) {
  if (!seen.before.rights) {
    return {Unknown, "What the token may do could not be read."};
  }
  std::vector<std::string> lacking;
  for (const auto& right : *seen.before.rights) {
    const bool needs_sudo = right.path == "sys/step-down" || right.path.starts_with("sys/auth/");
    if (!right.has("update") || (needs_sudo && !right.has("sudo"))) {
      lacking.push_back(right.path);
    }
  }
  return lacking.empty() ? Finding{}
                         : Finding{Refused,
                                   fmt::format("The token in Secret {} may not write to {}. Put "
                                               "the token of an administrator there.",
                                               seen.from ? seen.from->token_secret : std::string(),
                                               fmt::join(lacking, ", "))};
}

Finding check_version(const Observation& seen) {
  for (const OldView& old : seen.old) {
    if (old.server.answered && is_newer("2.4.0-0", old.server.version)) {
      return {
          Refused,
          fmt::format("{} runs version {}, and the operator needs OpenBao 2.4.0 or later. Upgrade "
                      "the old servers first. If they run Vault, use kubectl baokeeper move.",
                      old.address,
                      old.server.version)};
    }
    if (old.server.answered && !same_version(old.server.version, seen.wish.version)) {
      return {Refused,
              fmt::format("{0} runs version {1}, and spec.version is {2}. Set spec.version to {1}; "
                          "upgrade once the move is over.",
                          old.address,
                          old.server.version,
                          seen.wish.version)};
    }
  }
  return {};
}

Finding check_seal(const Observation& seen) {
  if (!seen.before.seal) {
    return {Unknown, "The seal of the old servers could not be read."};
  }
  const std::string& old = seen.before.seal->type;
  if (old == api::kShamir) {
    return {};  // the data gets the seal in spec.unseal
  }
  if (old != seen.wish.seal) {
    return {Refused,
            fmt::format(
                "The old servers have the seal {}, and spec.unseal asks for {}. Set spec.unseal to "
                "theirs, with the same key; another seal can come after the move.",
                old,
                seen.wish.seal)};
  }
  if (old == "static" && !seen.wish.brings_seal_key) {
    return {Refused,
            "The old servers have a static seal, and new ones need the same key: put it into a "
            "Secret under \"key\", name that in spec.unseal.credentialsSecretRef, and set "
            "spec.unseal.static.currentKeyID to the key's name in their configuration."};
  }
  return {};
}

/// Where people open the old servers by hand.
Finding check_keys(const Observation& seen) {
  if (!seen.before.seal || seen.before.seal->type != api::kShamir) {
    return {};
  }
  const int needed = seen.before.seal->threshold;
  const std::string secret = seen.from ? seen.from->keys_secret : std::string();
  if (secret.empty()) {
    return {
        Refused,
        fmt::format("People unseal the old servers (Shamir), and the new ones have to be opened "
                    "in the same way until one of them leads. Put {} of the unseal keys into a "
                    "Secret, one under each key, and name it in "
                    "spec.moveFrom.unsealKeysSecretRef.",
                    needed)};
  }
  if (!seen.keys.trouble.empty()) {
    return {Refused, seen.keys.trouble};
  }
  return seen.keys.count >= needed
             ? Finding{}
             : Finding{
                   Refused,
                   fmt::format("Secret {} has {} unseal keys, and it takes {} to open a server. "
                               "Add the others, one under each key.",
                               secret,
                               seen.keys.count,
                               needed)};
}

Finding check_names(const Observation& seen) {
  if (!seen.raft) {
    return {Unknown, "The Raft configuration is not known."};
  }
  const auto ours = our_ids(seen);
  for (const auto& peer : seen.raft->peers) {
    if (std::ranges::count(ours, peer.name) > 0) {
      return {Refused,
              fmt::format("The old servers have one that is called {} in Raft, as a new one would "
                          "be. Give this OpenBaoCluster another name.",
                          peer.name)};
    }
  }
  const auto servers = matched(seen);
  for (const auto& server : servers) {
    if (server.id.empty()) {
      std::vector<std::string> listed;
      for (const auto& peer : seen.raft->peers) {
        listed.push_back(peer.address);
      }
      return {Refused,
              fmt::format("{} has a host that Raft does not know. Raft lists {}: name the old "
                          "servers by these hosts.",
                          server.address,
                          fmt::join(listed, ", "))};
    }
  }
  for (const auto& peer : seen.raft->peers) {
    if (std::ranges::find(servers, peer.name, &api::OldServer::id) == servers.end()) {
      return {Refused,
              fmt::format("Raft lists {} at {}, and spec.moveFrom.addresses does not name it. Add "
                          "its API address, or take it out of Raft.",
                          peer.name,
                          peer.address)};
    }
  }
  return {};
}

/// A move that was deleted or backed up in its first second has left volumes without a record.
/// Their pods have found them empty, and wait.
bool has_only_empty_volumes(const ServerSet& ours) {
  return ours.stateful_set && ours.stateful_set->ours && !ours.claims.empty() &&
         std::ranges::all_of(ours.claims, [&ours](const auto& claim) {
           const auto pod = ours.pods.find(claim.first);
           return pod != ours.pods.end() && pod->second.waits_for_name;
         });
}

Finding check_free(const Observation& seen) {
  if (has_only_empty_volumes(seen.ours)) {
    return {};
  }
  if (!seen.ours.pods.empty() || seen.ours.stateful_set) {
    return {Refused,
            fmt::format("Pods or a StatefulSet of the name {} exist already.", seen.cluster)};
  }
  if (!seen.ours.claims.empty()) {
    return {Refused,
            fmt::format("Volume {} exists already, and new servers never start on old data. Delete "
                        "it if nobody needs it.",
                        seen.ours.claims.begin()->second.name)};
  }
  return {};
}

Finding check_autopilot(const Observation& seen) {
  if (!seen.raft || !seen.raft->autopilot) {
    return {Unknown, "The state of autopilot could not be read from the server that leads."};
  }
  for (const auto& peer : seen.raft->peers) {
    if (peer.healthy == false) {
      return {Refused,
              fmt::format(
                  "The old leader calls {} unhealthy. Bring it back first, or take it out of Raft.",
                  peer.name)};
    }
  }
  return {};
}

constexpr std::array<CheckRow, 15> kMoveChecks{{
    {"OldServersAnswer",
     "Every address answers, with a certificate of the given CA, and is unsealed.",
     "OldServersAway",
     kAlways,
     check_answers},
    {"NotVault",
     "Neither their version nor their configuration is that of HashiCorp Vault.",
     "OldServersRunVault",
     kAlways,
     check_program},
    {"OneOldCluster",
     "They are one cluster, and one of them leads.",
     "LeaderUnknown",
     kAlways,
     check_one_cluster},
    {"RaftStorage",
     "They keep their data in Raft, and the token may see it.",
     "OldTokenRefused",
     kAlways,
     check_raft},
    {"TokenRights",
     "The token may move votes, and make the operator's login.",
     "OldTokenRefused",
     kAlways,
     check_rights},
    {"SameVersion",
     "They run the version that spec asks for.",
     "VersionsDiffer",
     kAlways,
     check_version},
    {"SameSeal",
     "New servers unseal as they do, or people unseal them by hand.",
     "SealsDiffer",
     kAlways,
     check_seal},
    {"UnsealKeys",
     "Where people do, the operator has as many unseal keys as it takes.",
     "UnsealKeysMissing",
     kAlways,
     check_keys},
    {"NamesMatch",
     "Each has an address here and one in Raft with the same host, and none has the id of a new "
     "one.",
     "OldServersUnnamed",
     kAlways,
     check_names},
    {"GreenNamesFree",
     "No StatefulSet, pod or volume of the new servers' names is there.",
     "GreenNameTaken",
     kAlways,
     check_free},
    {"AuditDevicesMatch",
     "New servers can write to every audit device, and one that is in spec.audit, too, is declared "
     "with the same options.",
     "AuditDevicesDiffer",
     kMayBeSkipped,
     check_audit},
    {"PluginsMatch",
     "spec.plugins has every plugin that is in use in any namespace, in its version, and new "
     "servers would register none that was registered by hand.",
     "PluginsDiffer",
     kMayBeSkipped,
     check_plugins},
    {"TokenReviewAllowed",
     "New servers may review tokens, where a Kubernetes auth mount uses its pod's own token for "
     "that.",
     "TokenReviewNotAllowed",
     kMayBeSkipped,
     check_token_review},
    {"MountsReachable",
     "The network policy lets new servers reach what Kubernetes, OIDC, LDAP and database mounts "
     "connect to.",
     "MountUnreachable",
     kMayBeSkipped,
     check_mounts_reachable},
    {"AutopilotHealthy",
     "The old leader calls every server healthy.",
     "ClusterNotReady",
     kMayBeSkipped,
     check_autopilot},
}};

}  // namespace

std::span<const CheckRow> checks() { return kMoveChecks; }

PreflightResult preflight(const Observation& seen) {
  PreflightResult result;
  for (const CheckRow& row : kMoveChecks) {
    phased::add_finding(result,
                        {.name = row.name, .reason = row.reason, .overridable = row.overridable},
                        row.check(seen),
                        seen.wish.skip_checks,
                        phased::Precedence::FirstFailure);
  }
  return result;
}

}  // namespace baokeeper::operations::move_in
