// The Job of an executor that moves snapshots between OpenBao and an object store: what backups and
// restores have in common. It logs in to both with what is mounted, runs once, and is restricted.
// Pure.
#pragma once

#include "baokeeper/api/store_target.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::resources {

/// Environment variables; those without a value are left out.
class Environment {
 public:
  void add(std::string_view name, std::string value);
  /// One that is not a text: a whole entry of a container's env.
  void add(Object entry) { list_.push_back(std::move(entry)); }
  kube::json::array take() { return std::move(list_); }

 private:
  kube::json::array list_;
};

/// A volume at its place in the container.
struct Mounted {
  std::string name;
  std::string path;
  Object volume;
  bool read_only = true;
};

struct StoreJob {
  std::string name;
  std::string container;  // its name
  std::string service_account;
  std::string image;
  Object labels;       // of the Job
  Object annotations;  // of the Job and of its pod
  std::vector<std::string> arguments;
  Environment environment;  // besides that of servers, target and login
  std::string role;         // JWT role; "" = the token in `token_secret`
  std::string token_secret;
  std::vector<Mounted> mounts;            // besides CA, credentials and login
  Object resources;                       // of the container
  int deadline_seconds = 0;               // above the program's own, which ends with words
  std::optional<int> kept_seconds_after;  // none: somebody deletes it
};

/// In bytes, the largest snapshot that Jobs of this cluster must cope with: the usual size, or
/// twice that of its last backup.
std::uint64_t awaited_snapshot(const api::Cluster& cluster);

/// For fetching, checking and sending so much: half an hour for the usual size, and in proportion
/// for more.
std::chrono::seconds transfer_time(std::uint64_t bytes);

/// The target of spec.backup with parts so large that the store takes a snapshot in as many as it
/// allows (S3: 10,000, all equally large): as partSize says, or more where the last backup was so
/// large that twice its size would not fit. Before the first backup the volume's size counts.
api::StoreTarget backup_target(const api::Cluster& cluster, api::StoreTarget target);

/// As much memory as the parts that are on their way need, and the program.
Object store_job_resources(const api::StoreTarget& target);

/// --server-name of the servers' certificates, or --no-tls.
std::string tls_argument(const api::Cluster& cluster);

/// Controlled by the cluster's object.
Object store_job(const Inputs& inputs, const api::StoreTarget& target, StoreJob job);

/// A projected token of the pod's account in `file`.
Object token_volume(std::string_view audience, std::string_view file);

}  // namespace baokeeper::resources
