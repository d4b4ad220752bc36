// Mounts whose plugin the new servers lack. OpenBao lists such a mount, answers nothing there, and
// cannot disable it while it holds data. So it goes in Vault, or its data stays out of the
// snapshot.
#include "judge.hpp"

#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/api/plugins.hpp"
#include "baokeeper/servers/plugins.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::mover::vault_checks {
namespace {

constexpr const char* kMountsSupported = "MountsSupported";

struct BuiltIn {
  std::string_view kind;
  std::string_view names;    // each between blanks
  std::string_view until{};  // the first version without them
};

/// test/contract/vault holds this against the servers' catalogs.
constexpr BuiltIn kBuiltIn[] = {
    {"secret",
     " system identity cubbyhole generic kubernetes kv pki rabbitmq ssh totp transit database "},
    {"secret", " ldap openldap ", "2.7.0"},
    {"auth", " token approle cert jwt kubernetes oidc userpass "},
    {"auth", " kerberos ldap radius ", "2.7.0"},
    {"database",
     " cassandra-database-plugin influxdb-database-plugin mysql-aurora-database-plugin"
     " mysql-database-plugin mysql-legacy-database-plugin mysql-rds-database-plugin"
     " postgresql-database-plugin redis-database-plugin valkey-database-plugin "},
};

enum class Supply { BuiltIn, Declared, Missing };

/// `external`: the version in Vault's catalog, if it comes from there.
Supply supply_of(std::string_view kind,
                 std::string_view name,
                 const std::optional<std::string>& external,
                 const Wish& wish) {
  const std::string version = wish.cluster.version();
  if (!external && is_built_in(kind, name, version)) {
    return Supply::BuiltIn;
  }
  const bool declared =
      std::ranges::any_of(api::plugin_set(wish.cluster, version).entries, [&](const auto& entry) {
        return entry.type == kind && entry.name == name &&
               (external.value_or("").empty() || entry.version == *external);
      });
  return declared ? Supply::Declared : Supply::Missing;
}

Supply supply_of(const inventory::Mount& mount, const Wish& wish) {
  return supply_of(mount.is_auth() ? "auth" : "secret", mount.type, mount.external_version, wish);
}

/// The names of a database mount's connections that are supplied in this way.
std::vector<std::string> connections_with(Supply supply,
                                          const MountFacts& facts,
                                          const Wish& wish) {
  std::vector<std::string> names;
  for (const auto& [name, config] : facts.configs.items) {
    const std::string version(text_at(config, {"plugin_version"}));
    const bool external = !version.empty() && version.find("+builtin") == std::string::npos;
    if (facts.mount.type == "database" &&
        supply_of("database",
                  text_at(config, {"plugin_name"}),
                  external ? std::optional(version) : std::nullopt,
                  wish) == supply) {
      names.push_back(name);
    }
  }
  return names;
}

std::string leases_of(const MountFacts& facts) {
  const inventory::Tree& leases = facts.leases;
  const char* noun = facts.mount.is_auth() ? "token" : "lease";
  if (!leases.unknown.empty()) {
    return fmt::format("an unknown number of {}s", noun);
  }
  return fmt::format("{}{} {}{}",
                     leases.counted_all ? "" : "at least ",
                     leases.count,
                     noun,
                     leases.count == 1 ? "" : "s");
}

Finding missing_mount(const MountFacts& facts, const Wish& wish) {
  const inventory::Mount& mount = facts.mount;
  const std::string version = mount.external_version.value_or("");
  return {
      Grade::Blocks,
      kMountsSupported,
      fmt::format(
          "{} needs the plugin {}{}, which is neither built into OpenBao {} nor in spec.plugins, "
          "so nothing could be issued, renewed or revoked there. It has {}. Declare the plugin, or "
          "disable the mount, which revokes all that it issued and deletes its data.",
          mount.path,
          mount.type,
          version.empty() ? "" : " " + version,
          wish.cluster.version(),
          leases_of(facts)),
      mount.is_auth()
          ? "vault auth disable " + shell_word(mount.path.substr(std::string_view("auth/").size()))
          : "vault secrets disable " + shell_word(mount.path)};
}

Finding missing_connections(const MountFacts& facts, const Wish& wish) {
  const std::string& path = facts.mount.path;
  std::vector<std::string> named;
  std::vector<std::string> commands;
  for (const std::string& name : connections_with(Supply::Missing, facts, wish)) {
    named.push_back(
        fmt::format("{} ({})", name, text_at(facts.configs.items.at(name), {"plugin_name"})));
    for (const auto& [role, data] : facts.roles.items) {
      if (text_at(data, {"db_name"}) == name) {
        commands.push_back("vault lease revoke -sync -prefix " +
                           shell_word(path + "creds/" + role + "/"));
        commands.push_back("vault delete " + shell_word(path + "roles/" + role));
      }
    }
    for (const auto& [role, data] : facts.static_roles.items) {
      if (text_at(data, {"db_name"}) == name) {
        commands.push_back("vault delete " + shell_word(path + "static-roles/" + role));
      }
    }
    commands.push_back("vault delete " + shell_word(path + "config/" + name));
  }
  // Without all roles, the command would take the connection from leases that still need it.
  const bool whole = facts.roles.unknown.empty() && facts.static_roles.unknown.empty();
  return {Grade::Blocks,
          kMountsSupported,
          fmt::format("{} has connections whose plugins are neither built into OpenBao {} nor in "
                      "spec.plugins: {}. The mount has {}. Declare the plugins, or remove those "
                      "connections with their roles and leases.",
                      path,
                      wish.cluster.version(),
                      fmt::join(named, ", "),
                      leases_of(facts)),
          whole ? fmt::format("{}", fmt::join(commands, " &&\n")) : ""};
}

void leave_out(const MountFacts& facts, Finding& finding, Verdict& verdict) {
  const inventory::Mount& mount = facts.mount;
  verdict.left_out_mounts.push_back(mount.path);
  verdict.leave_out.push_back(
      fmt::format("{}/{}/", mount.is_auth() ? "auth" : "logical", mount.uuid));
  verdict.leave_out.push_back("sys/expire/id/" + mount.path);
  finding.command.clear();
  finding.words = fmt::format("{} is left out, with all its data and {}. {}",
                              mount.path,
                              leases_of(facts),
                              mount.is_auth() ? "Its tokens stop working."
                                              : "Nobody will revoke what its leases stand for.");
}

void judge_mount(const MountFacts& facts, const Wish& wish, Verdict& verdict) {
  const inventory::Mount& mount = facts.mount;
  if (mount.type == "agent_registry") {
    verdict.findings.push_back(
        {Grade::Passed,
         "AgentRegistry",
         mount.path + " is Vault's own, and is disabled in the new cluster."});
  } else if (!has_plugins(facts, wish)) {
    Finding finding = supply_of(mount, wish) == Supply::Missing ? missing_mount(facts, wish)
                                                                : missing_connections(facts, wish);
    // Without its UUID, the mount's entries could not be told from the others.
    finding.skip = mount.uuid.empty() ? "" : "mount:" + mount.path;
    if (wish.skips(finding.skip)) {
      leave_out(facts, finding, verdict);
    } else {
      finding.words += " --skip leaves the whole mount out of the move.";
    }
    verdict.findings.push_back(std::move(finding));
  } else if (mount.type == "database" && !facts.configs.unknown.empty()) {
    verdict.findings.push_back(unknown(
        kMountsSupported, "OpenBao has the plugins of " + mount.path, facts.configs.unknown));
  } else if (supply_of(mount, wish) == Supply::Declared ||
             !connections_with(Supply::Declared, facts, wish).empty()) {
    verdict.findings.push_back(
        {Grade::Warning,
         kMountsSupported,
         mount.path + " gets a plugin from spec.plugins. No such move has been measured: the "
                      "rehearsal shows whether the mount answers, and not whether the plugin "
                      "understands Vault's data."});
  }
}

/// Vault's catalog travels in the snapshot, and OpenBao cannot decode its entries. With one of
/// them, 2.6 enables no mount any more, and 2.7 never begins to lead.
void judge_catalog(const VaultFacts& facts, Verdict& verdict) {
  const std::string check(servers::kPluginsMatch);
  if (!facts.catalog.ok()) {
    verdict.findings.push_back(
        unknown(check, "Vault's catalog has a plugin", inventory::why_unread(facts.catalog)));
    return;
  }
  std::vector<std::string> named;
  std::vector<std::string> commands;
  for (const auto& element : array_at(facts.catalog.data(), {"detailed"})) {
    const auto* entry = element.if_object();
    if (entry == nullptr || flag_at(*entry, {"builtin"})) {
      continue;
    }
    const std::string_view type = text_at(*entry, {"type"});
    const std::string_view name = text_at(*entry, {"name"});
    const std::string version(text_at(*entry, {"version"}));
    named.push_back(fmt::format("{} {}{}", type, name, version.empty() ? "" : " " + version));
    commands.push_back(fmt::format("vault plugin deregister {}{} {}",
                                   version.empty() ? "" : "-version=" + shell_word(version) + " ",
                                   shell_word(type),
                                   shell_word(name)));
  }
  if (!named.empty()) {
    verdict.findings.push_back(
        {Grade::Blocks,
         check,
         fmt::format(
             "Vault's catalog has these plugins: {}. OpenBao cannot read such an entry, even an "
             "unused one, and would not work with it. Deregister them, and name those that you "
             "need in spec.plugins. Vault cannot start a plugin again while it is deregistered.",
             fmt::join(named, ", ")),
         fmt::format("{}", fmt::join(commands, " &&\n"))});
  }
}

}  // namespace

bool is_built_in(std::string_view kind, std::string_view name, std::string_view version) {
  return std::ranges::any_of(kBuiltIn, [&](const BuiltIn& row) {
    return row.kind == kind &&
           row.names.find(fmt::format(" {} ", name)) != std::string_view::npos &&
           (row.until.empty() || api::is_before(version, row.until));
  });
}

bool has_plugins(const MountFacts& mount, const Wish& wish) {
  return supply_of(mount.mount, wish) != Supply::Missing &&
         connections_with(Supply::Missing, mount, wish).empty();
}

void judge_plugins(const VaultFacts& facts, const Wish& wish, Verdict& verdict) {
  if (!facts.mounts_unknown.empty()) {
    verdict.findings.push_back(
        unknown(kMountsSupported, "OpenBao has the plugin of every mount", facts.mounts_unknown));
  }
  for (const MountFacts& mount : facts.mounts) {
    judge_mount(mount, wish, verdict);
  }
  verdict.pass(kMountsSupported,
               fmt::format("OpenBao {} has the plugin of every mount and database connection.",
                           wish.cluster.version()));
  judge_catalog(facts, verdict);
}

}  // namespace baokeeper::mover::vault_checks
