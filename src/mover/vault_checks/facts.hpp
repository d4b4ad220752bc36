// What the checks read of a Vault. Answers may hold secrets: a finding quotes only names. Values
// only.
#pragma once

#include "baokeeper/inventory/take.hpp"

#include <map>
#include <string>
#include <vector>

namespace baokeeper::mover::vault_checks {

namespace json = boost::json;
using inventory::Reply;

/// The things in a folder, by name.
struct Folder {
  std::map<std::string, json::object> items{};
  std::string unknown{};  // why `items` may lack some
};

struct ServerFacts {
  std::string address;
  Reply health{};
  Reply seal{};  // sys/seal-status
};

struct MountFacts {
  inventory::Mount mount;
  /// A database's connections; otherwise the one configuration of a mount that connects elsewhere.
  Folder configs{};
  Folder roles{};  // of databases and PKI
  Folder static_roles{};
  inventory::Tree leases{};  // counted only where a plugin is missing
};

struct VaultFacts {
  std::vector<ServerFacts> servers{};
  /// In `servers`. Without one, nothing below was read.
  std::optional<std::size_t> leader{};
  Reply token{};  // auth/token/lookup-self
  /// False for a token that reading would use up, or that is refused. Nothing below was read then.
  bool read_on = false;
  std::vector<inventory::Right> needed{};
  Reply granted{};  // sys/capabilities-self, for probe_path() of each of them
  Reply raft{};
  Reply autopilot{};
  Reply ha_status{};
  Reply audit{};
  Reply catalog{};
  Folder policies{};
  Folder quotas{};
  std::vector<MountFacts> mounts{};
  std::string mounts_unknown{};
};

}  // namespace baokeeper::mover::vault_checks
