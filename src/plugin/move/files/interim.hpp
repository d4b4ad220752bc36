// The interim server: the old server's pod, with a copy of its data in Raft on a new volume. Its
// pod starts while the old server still serves, beside it and outside its Services, and waits. An
// annotation on that pod lets it migrate the data and start the server. Pure.
#pragma once

#include "../move.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin::moving::files {

/// What the old release has in Kubernetes.
struct Release {
  chart::OldServers old;
  Object stateful_set;
  Object pod{};                    // empty while it is stopped
  std::vector<Object> services{};  // of its namespace
  std::vector<Object> configs{};   // the ConfigMaps and Secrets that mounted_configs() names
  Object claim{};                  // the one that data_claim() names
};

struct DataPlace {
  Object mount;
  Object volume;

  bool outlasts_pod() const {
    return !volume.empty() && !volume.contains("emptyDir") && !volume.contains("ephemeral");
  }
};

/// The innermost mount of the server's container that has `path`. Empty where there is none.
DataPlace data_place(Object pod_spec, std::string_view path);
/// Most volumes can be mounted on one node only.
void keep_on_node(Object& pod_spec, std::string_view node);

/// The kind and name of each ConfigMap and Secret that the server's container mounts.
std::vector<std::pair<std::string, std::string>> mounted_configs(const Release& release);
/// The claim that has the data; "" where another kind of volume has it, or none.
std::string data_claim(const Release& release);

/// Of its StatefulSet, its claim, and its ConfigMap or Secret.
std::string interim_name(std::string_view old_stateful_set);

struct Interim {
  std::string name;
  std::string pod;
  std::string container;
  std::string host;  // of the pod, in DNS and in Raft
  Object claim;
  Object config;
  Object waiting;  // the StatefulSet that can read the old volume
  Object serving;  // the same afterwards
  Object labels;   // by which the old Services select the pod
  /// Its pod can start while the old one runs.
  bool fits_beside = true;

  // Scripts for /bin/sh in its container.
  std::string migrate;  // ends with `start`
  std::string start;
  std::string print_stored_keys;  // of the old volume
};

/// `manifest`: of the new cluster, whose storage class the new claim has. Invalid: the message says
/// why this release cannot be migrated.
Result<Interim> plan_interim(const Release& release, const Object& manifest);

/// The name of the server's container.
std::string server_container(const Release& release);

}  // namespace baokeeper::plugin::moving::files
