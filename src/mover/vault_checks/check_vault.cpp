// Gathers the facts; judge.hpp decides.
#include "check_vault.hpp"

#include "../inventory/wide_client.hpp"
#include "judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::mover {
namespace vault_checks {
namespace {

using inventory::escaped;
using inventory::Reader;
using inventory::why_unread;

/// One static role or policy that is passed over can do harm, so a folder with more is unknown.
constexpr std::size_t kMostInFolder = 20000;
constexpr std::size_t kMostLeaseFolders = 1000;

void keep_item(Folder& folder,
               const std::string& name,
               const std::string& path,
               const Reply& reply) {
  if (reply.ok()) {
    folder.items[name] = reply.data();
  } else if (!inventory::is_absent(reply)) {
    folder.unknown = fmt::format("{} could not be read ({})", path, why_unread(reply));
  }
}

async::Task<void> read_folder(Reader& reader, std::string path, Folder& folder) {
  const auto tree = co_await reader.walk(escaped(path), kMostInFolder, kMostInFolder);
  if (!tree.unknown.empty() || !tree.unread.empty()) {
    folder.unknown = fmt::format("{} could not be listed ({})",
                                 path,
                                 tree.unread.empty() ? tree.unknown : tree.unread.begin()->second);
  } else if (tree.below) {
    folder.unknown = fmt::format("{} has more than {} entries", path, kMostInFolder);
  }
  std::vector<std::string> paths;
  for (const std::string& name : tree.names) {
    paths.push_back(escaped(path + name));
  }
  const auto replies = co_await reader.get_all(std::move(paths));
  for (std::size_t index = 0; index < replies.size(); ++index) {
    keep_item(folder, tree.names[index], path + tree.names[index], replies[index]);
  }
}

bool has_one_config(const inventory::Mount& mount) {
  constexpr std::string_view kTypes[] = {"kubernetes", "jwt", "oidc", "ldap", "openldap"};
  return std::ranges::count(kTypes, mount.type) > 0;
}

async::Task<void> read_mount(Reader& reader, const Wish& wish, MountFacts& facts) {
  const inventory::Mount& mount = facts.mount;
  if (mount.type == "database") {
    co_await read_folder(reader, mount.path + "config/", facts.configs);
    co_await read_folder(reader, mount.path + "static-roles/", facts.static_roles);
  } else if (has_one_config(mount)) {
    const Reply config = co_await reader.get(escaped(mount.path) + "config");
    keep_item(facts.configs, "config", mount.path + "config", config);
  }
  if (!mount.is_auth() && (mount.type == "ldap" || mount.type == "openldap")) {
    co_await read_folder(reader, mount.path + "static-role/", facts.static_roles);
  }
  const bool lacks_plugin = !has_plugins(facts, wish);
  if (mount.type == "pki" || (mount.type == "database" && lacks_plugin)) {
    co_await read_folder(reader, mount.path + "roles/", facts.roles);
  }
  if (lacks_plugin) {
    facts.leases =
        co_await reader.walk("sys/leases/lookup/" + escaped(mount.path), kMostLeaseFolders, 0);
  }
}

async::Task<void> read_into(Reader& reader, std::string path, Reply& reply) {
  reply = co_await reader.get(std::move(path));
}

async::Task<void> read_server(Server server, ServerFacts& facts) {
  facts.seal = co_await server.get("sys/seal-status");
  if (facts.seal.ok()) {
    facts.health = co_await server.get("sys/health");
  }
}

async::Task<void> read_rights(Reader& reader, VaultFacts& facts) {
  json::object body;
  json::array& paths = body["paths"].emplace_array();
  for (const inventory::Right& right : facts.needed) {
    paths.emplace_back(probe_path(right));
  }
  facts.granted = co_await reader.server().put("sys/capabilities-self", std::move(body));
}

async::Task<void> read_data(Reader& reader, const Wish& wish, VaultFacts& facts) {
  const Reply engines = co_await reader.get("sys/mounts");
  const Reply methods = co_await reader.get("sys/auth");
  std::vector<inventory::Mount> mounts;
  for (const Reply* table : {&engines, &methods}) {
    const auto listed = inventory::mounts_in(*table, table == &methods ? "auth/" : "");
    if (listed.empty()) {
      facts.mounts_unknown = fmt::format("sys/{} could not be read ({})",
                                         table == &methods ? "auth" : "mounts",
                                         why_unread(*table));
    }
    mounts.insert(mounts.end(), listed.begin(), listed.end());
  }
  facts.needed = rights_to_move(mounts, wish);
  for (inventory::Mount& mount : mounts) {
    facts.mounts.push_back({std::move(mount)});
  }
  std::vector<async::Task<void>> tasks;
  tasks.push_back(read_rights(reader, facts));
  tasks.push_back(read_into(reader, "sys/storage/raft/configuration", facts.raft));
  tasks.push_back(read_into(reader, "sys/storage/raft/autopilot/state", facts.autopilot));
  tasks.push_back(read_into(reader, "sys/ha-status", facts.ha_status));
  tasks.push_back(read_into(reader, "sys/audit", facts.audit));
  tasks.push_back(read_into(reader, "sys/plugins/catalog", facts.catalog));
  tasks.push_back(read_folder(reader, "sys/policies/acl/", facts.policies));
  tasks.push_back(read_folder(reader, "sys/quotas/rate-limit/", facts.quotas));
  for (MountFacts& mount : facts.mounts) {
    tasks.push_back(read_mount(reader, wish, mount));
  }
  co_await reader.together(std::move(tasks));
}

/// REQUIRES: there is a server.
async::Task<VaultFacts> gather(Tools& tools, std::vector<Server> servers, const Wish& wish) {
  VaultFacts facts;
  facts.servers.resize(servers.size());
  std::vector<async::Task<void>> tasks;
  for (std::size_t index = 0; index < servers.size(); ++index) {
    facts.servers[index].address = servers[index].endpoint().cluster;
    tasks.push_back(read_server(servers[index], facts.servers[index]));
  }
  Reader first(tools.context, tools.clock, servers.front());
  co_await first.together(std::move(tasks));
  for (std::size_t index = 0; index < servers.size() && !facts.leader; ++index) {
    const Reply& health = facts.servers[index].health;
    if (health.ok() && !flag_at(health.body, {"standby"}, true)) {
      facts.leader = index;
    }
  }
  if (facts.leader) {
    Reader reader(tools.context, tools.clock, servers[*facts.leader]);
    facts.token = co_await reader.get("auth/token/lookup-self");
    facts.read_on = facts.token.ok() && number_at(facts.token.data(), {"num_uses"}) == 0;
    if (facts.read_on) {
      co_await read_data(reader, wish, facts);
    }
  }
  co_return facts;
}

}  // namespace
}  // namespace vault_checks

StepResult check_vault(Tools& tools, json::object order) {
  auto cluster = api::parse_cluster(object_at(order, {"manifest"}));
  if (!cluster || cluster->version().empty()) {
    co_return make_error(ErrorKind::Invalid,
                         "The manifest needs metadata.name, metadata.namespace and spec.version.");
  }
  const vault_checks::Wish wish{std::move(*cluster),
                                texts_in(array_at(order, {"skip"})),
                                flag_at(order, {"fileStorage"}),
                                flag_at(order, {"freezes"})};
  WideClient client(tools);
  std::vector<Server> servers = servers_of(client.tools(), order);
  if (servers.empty()) {
    co_return make_error(ErrorKind::Invalid, "The order names no server.");
  }
  const auto facts = co_await vault_checks::gather(tools, std::move(servers), wish);
  co_return vault_checks::to_json(vault_checks::judge(facts, wish));
}

}  // namespace baokeeper::mover
