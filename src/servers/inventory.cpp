#include "baokeeper/servers/inventory.hpp"

#include <fmt/format.h>

namespace baokeeper::servers {
namespace {

void take_mounts(const std::vector<bao::Mount>& mounts,
                 const std::string& ns,
                 const std::string& kind,
                 std::vector<MountView>& into) {
  for (const auto& mount : mounts) {
    into.push_back(
        {ns, mount.path, kind, mount.type, !mount.plugin_version.empty(), mount.plugin_version});
  }
}

/// Why `path` could not be read, and the right that is missing where that is why.
Error unread(const Error& error, std::string_view path, std::string_view capability) {
  Error explained = error;
  explained.message =
      error.kind == ErrorKind::Forbidden
          ? fmt::format(
                "the operator's policy lacks path \"{}\" {{ capabilities = [\"{}\"] }}. Add that",
                path,
                capability)
          : fmt::format("{} could not be read: {}", path, error.message);
  return explained;
}

Error mounts_unread(const Error& error, const std::string& ns, std::string_view path) {
  // The root namespace has answered by now, so it is not the server that is sealed.
  if (error.kind == ErrorKind::Sealed && !ns.empty()) {
    return make_error(ErrorKind::Sealed,
                      fmt::format("namespace {} is sealed or locked. Unseal or unlock it", ns));
  }
  return unread(error, fmt::format("{}{}{}", ns, ns.empty() ? "" : "/", path), "read");
}

}  // namespace

async::Task<Result<std::vector<MountView>>> ask_mounts(bao::Client& bao,
                                                       bao::Endpoint leader,
                                                       bao::Token token) {
  auto listed = co_await bao.namespaces(leader, token);
  std::vector<std::string> namespaces{""};
  if (listed) {
    namespaces.insert(namespaces.end(), listed->begin(), listed->end());
  } else if (!listed.is(ErrorKind::NotFound)) {
    co_return unread(listed.error(), "sys/namespaces", "scan");
  }
  std::vector<MountView> all;
  for (const auto& ns : namespaces) {
    const auto secret = co_await bao.secret_mounts(leader, token, ns);
    const auto auth = co_await bao.auth_mounts(leader, token, ns);
    if (!secret) {
      co_return mounts_unread(secret.error(), ns, "sys/mounts");
    }
    if (!auth) {
      co_return mounts_unread(auth.error(), ns, "sys/auth");
    }
    take_mounts(*secret, ns, "secret", all);
    take_mounts(*auth, ns, "auth", all);
  }
  co_return all;
}

async::Task<Result<PluginInventory>> ask_plugins(bao::Client& bao,
                                                 bao::Endpoint leader,
                                                 bao::Token token) {
  const auto catalog = co_await bao.plugin_catalog(leader, token);
  if (!catalog) {
    co_return unread(catalog.error(), "sys/plugins/catalog", "read");
  }
  PluginInventory inventory;
  bool may_read_entries = true;
  for (const bao::CatalogEntry& entry : catalog->entries) {
    if (entry.builtin) {
      continue;
    }
    RegisteredPlugin plugin{entry.type, entry.name, entry.version};
    if (may_read_entries) {
      const auto registration = co_await bao.plugin_registration(leader, token, entry);
      may_read_entries = !registration.is(ErrorKind::Forbidden);
      if (registration) {
        plugin.registration = *registration;
      }
    }
    inventory.registered.push_back(std::move(plugin));
  }
  if (inventory.registered.empty()) {
    co_return inventory;
  }
  auto mounts = co_await ask_mounts(bao, std::move(leader), std::move(token));
  if (mounts) {
    inventory.mounts = std::move(mounts).value();
  } else {
    inventory.mounts_error = mounts.error().message;
  }
  co_return inventory;
}

}  // namespace baokeeper::servers
