// Turns the values of a release into an OpenBaoCluster, and says what became of each. Pure.
#pragma once

#include "ledger.hpp"
#include "readers/certificate.hpp"
#include "source.hpp"

#include <set>
#include <string>
#include <vector>

namespace baokeeper::plugin::chart {

/// What Helm has made of a release's values.
struct Running {
  json::value stateful_set;
  std::string configuration;  // the HCL; it may hold secrets
  std::string unread;         // a sentence, where one of them could not be read
};

struct Order {
  Source source;
  std::string name;  // of the new cluster; "" takes one that the release does not use
  std::string into;  // its namespace; "" is that of the release
  json::array pods;  // of the old servers, where the release runs
  /// What the Secret in Imported::certificate holds, once somebody has read it.
  std::optional<CertificateChain> certificate{};
  bool ca_beside_certificate = false;  // under the key ca.crt
  /// Where the values are not from Helm's record, so that some may be missing.
  std::optional<Running> running{};
};

/// Something that the person does before or after applying the manifest.
struct Step {
  std::string words;
  std::string command;
};

/// Where a secret value is: under a key of a Secret, or else in what `place` names.
struct SecretSource {
  std::string secret;  // configmap/NAME where it is a ConfigMap
  std::string key;
  std::string place;

  bool in_config_map() const { return secret.starts_with("configmap/"); }
};
/// By their keys in a new Secret.
using SecretKeys = std::vector<std::pair<std::string, SecretSource>>;

/// An object that the manifest names, and that has to be in the new namespace.
struct SecretNeed {
  std::string name;
  std::string purpose;
  SecretKeys keys;              // none: it is a copy of the object of this name
  std::string kind = "Secret";  // or ConfigMap, or PersistentVolumeClaim
};

/// The servers of a release that runs.
struct OldServers {
  bool vault = false;
  std::string version;
  std::string storage;       // the label of the storage block, such as raft or file
  std::string storage_path;  // its path
  bool shamir = false;
  std::string namespace_;
  std::string stateful_set;
  std::vector<std::string> pods;
  std::vector<std::string> addresses;  // of these pods
  std::string server_name;             // in their certificates, if the addresses' hosts are not
  SecretSource ca;                     // of those certificates; empty without TLS
};

struct Imported {
  Object manifest;
  std::vector<Row> rows;
  std::vector<std::string> notes;  // assumptions, and what is different afterwards
  std::set<std::string> by_hand;   // those notes and steps that `move` sees to by itself
  std::vector<Step> steps;
  std::vector<std::string> to_fill;  // fields with a placeholder
  std::vector<std::string> refused;  // why the manifest must not be applied as it is
  std::string immovable;             // why `move` cannot bring the data; "" where it can
  OldServers old;
  std::vector<SecretNeed> secrets;  // but for those of spec.moveFrom
  SecretSource certificate;         // that the old servers show
  std::string move_command = "kubectl baokeeper move RELEASE";

  std::size_t count(Fate fate) const;
};

/// Of a pod or a pod template.
Node server_container(const Node& pod);
/// What the chart makes of a key of server.extraEnvironmentVars.
std::string variable_name(std::string_view key);

/// The kind of object that the field at `path` of a spec names; "" for any other field.
std::string_view kind_named_at(std::string_view path);
/// Of a rule of a network policy. `names`: those of the port, with blanks between them.
bool opens_port(const Node& rule, int port, std::string_view names);

/// Invalid or Malformed: the values run no server, or their HCL cannot be read.
Result<Imported> convert(const Order& order);

/// Everything but the manifest, for a person. Its last line says whether the release can move, and
/// what is left to do.
std::string import_page(const Imported& imported);

}  // namespace baokeeper::plugin::chart
