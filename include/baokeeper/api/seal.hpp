// How a cluster's servers unseal themselves. Each type of spec.unseal is one SealKind: what the
// server's configuration says, which keys the Secret with credentials may have, whom the servers
// have to reach, and which plugin they need. A new seal is a file in src/api/seals/ with a row in
// src/api/seals/kinds.cpp. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// Where the servers find the keys of spec.unseal.credentialsSecretRef, a file each.
inline constexpr std::string_view kSealCredentials = "/etc/bao/seal-creds";

/// Stands where spec.unseal had a secret that is in a Secret by now.
inline constexpr std::string_view kMovedToSecret = "(in a Secret)";

/// One member of the block in spec.
struct SealSetting {
  enum Kind {
    Plain,
    Secret,  // the operator moves it to a Secret; `key` is the key there
  };
  /// Instead of a key: used, but not in the configuration.
  static constexpr std::string_view kElsewhere = "-";

  const schema::Field& field;  // relative to the block
  std::string_view key;        // in the server's configuration; "" where no server knows it
  Kind kind = Plain;

  /// Its value in `block`, or "" where that is not a string.
  std::string_view text_in(const Object& block) const;
};

/// One key of the Secret with credentials, and how the server gets it.
struct SealCredential {
  enum Use {
    File,          // the configuration names the file, and the server reads the value from it
    Path,          // the configuration names the file as it is
    Variable,      // the value is an environment variable; never for what is secret
    PathVariable,  // an environment variable holds the file's path
  };
  std::string_view key;
  std::string_view target;  // in the configuration, or the variable's name
  Use use = File;
  bool needed = false;  // no server can log in without it, where there is such a Secret
};

/// Whom servers have to reach.
struct SealPeer {
  std::string host;  // a name, an address or a range; "" is anybody
  int port = 443;
};

struct SealKind {
  std::string_view type;       // spec.unseal.type
  const schema::Block& block;  // relative to spec.unseal
  std::span<const SealSetting> settings;
  std::span<const SealCredential> credentials;
  /// Of the plugin that the servers need from `plugin_since` on; "" where they never need one.
  std::string_view plugin_image;
  std::string_view plugin_version;
  std::string_view plugin_since;
  /// `unseal` is spec.unseal.
  std::vector<SealPeer> (*peers)(const Cluster& cluster, const Object& unseal) = nullptr;
  void (*check)(const Cluster& cluster, std::vector<FieldProblem>& problems) = nullptr;
};

std::span<const SealKind* const> seal_kinds();

/// Of `cluster`; type static where spec says nothing.
const SealKind& seal_kind(const Cluster& cluster);
/// The block of spec.unseal that has the settings of that seal.
const Object& seal_block(const Cluster& cluster);
bool has_static_seal(const Cluster& cluster);
/// Names the stanza in the server's configuration, and the plugin: "awskms".
std::string seal_name(const Cluster& cluster);
/// The entry of spec.plugins that provides the seal; null where there is none.
const Object* seal_plugin(const Cluster& cluster);
/// The version that spec asks for has the seal only as a plugin, and not every server was started
/// with that yet. They get it before the version: the old one can do without.
bool lacks_seal_plugin(const Cluster& cluster);
/// Credentials that a person wrote into spec.unseal itself: what the seal calls each, and its
/// value.
std::map<std::string, Sensitive<std::string>> written_credentials(const Cluster& cluster);
/// `unseal` (spec.unseal) without their values: a word stands in the place of each.
Object without_credentials(Object unseal);
/// Name of the Secret with credentials, also of those that were written into spec; "" for none.
std::string seal_secret_name(const Cluster& cluster);

/// A person brings the static seal's key, in a Secret that spec.unseal names.
bool brings_seal_key(const Cluster& cluster);

/// Labels that the servers' pods, and annotations that their ServiceAccount need for the identity
/// that the seal uses.
Object seal_pod_labels(const Cluster& cluster);
Object seal_account_annotations(const Cluster& cluster);

}  // namespace baokeeper::api
