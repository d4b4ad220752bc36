// Whether servers with other plugin settings can take over the data of a running cluster. OpenBao
// keeps its plugin catalog in the data, ties each mount to one version in it, and makes a leader
// that registers declared plugins give up at the first disagreement. Edits, both kinds of upgrade
// and moves all ask here before they touch a server. Pure; servers/inventory.hpp asks the leader.
#pragma once

#include "baokeeper/api/plugins.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/base/reason.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::servers {

/// The name of this check in spec.upgrade.skipChecks, and the reason where it does not pass.
inline constexpr std::string_view kPluginsMatch = "PluginsMatch";
inline constexpr Reason kPluginsDiffer = "PluginsDiffer";

struct MountView {
  std::string name_space;  // path of the namespace, "" for the root
  std::string path;
  std::string kind;  // "auth" or "secret"
  std::string type;
  bool external = false;     // a registered plugin, which stays
  std::string version = {};  // of that plugin
};

/// "auth/ldap/ in namespace team"
std::string place_of(const MountView& mount);

/// An entry of the catalog that is not built in.
struct RegisteredPlugin {
  std::string type;
  std::string name;
  std::string version;
  /// Nothing where the token may not read it, which takes sudo. The operator's own policy has none.
  std::optional<bao::PluginRegistration> registration = {};
};

struct PluginInventory {
  std::vector<RegisteredPlugin> registered;
  std::optional<std::vector<MountView>> mounts = {};  // of every namespace
  std::string mounts_error = {};                      // why they are not known
};

struct PluginChange {
  /// What the leader was started with. Nothing where that is not known.
  std::optional<api::PluginSet> before;
  api::PluginSet after;
  std::string version;  // of the servers that get `after`
  /// They replace servers that the operator did not start, which had every program.
  bool moves_in = false;
};

struct PluginVerdict {
  enum class Kind { Fits, Conflict, Unknown };
  Kind kind = Kind::Fits;
  std::string message = {};  // names the field and the way out
};

PluginVerdict judge_plugins(const PluginChange& change, const PluginInventory& inventory);

}  // namespace baokeeper::servers
