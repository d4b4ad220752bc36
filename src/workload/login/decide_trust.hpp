// Whether the operator's JWT mounts trust anybody but this Kubernetes, the recovery login and the
// peer. Static keys never expire, and a snapshot carries them along: so a site or a Kubernetes that
// is gone can log in until somebody removes them. Pure.
#pragma once

#include "../ways.hpp"

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::workload {

/// What auth/MOUNT/config shows.
struct MountTrust {
  std::string mount;
  std::string issuer{};
  std::vector<std::string> keys{};  // PEM
  bool fetches_keys = false;        // from a URL, which none of ours has
};

MountTrust parse_mount_trust(std::string mount, const kube::Object& config);

/// Those of `mounts` that are the operator's and not the peer's. Only the peer knows its keys, so
/// it compares them when it leads.
std::vector<std::string> mounts_to_compare(const api::Cluster& cluster,
                                           std::string_view own_mount,
                                           const std::vector<std::string>& mounts);

/// Whom this site trusts.
struct KnownSigners {
  std::string own_mount;
  std::string issuer;
  std::vector<std::string> keys;  // of this Kubernetes
  std::string recovery_key{};     // only own_mount may have it; "" = there is none
};

/// Whether two texts have the same PEM block, whatever is around it.
bool is_same_key(std::string_view one, std::string_view other);

struct Stranger {
  std::string mount;
  std::string message;  // whom it trusts
  api::WayOut way_out;
  bool is_managed = false;      // spec.management corrects the mount if it can log in
  bool also_trusts_us = false;  // so it may only be behind a change of the keys
};

std::vector<Stranger> find_strangers(const api::Cluster& cluster,
                                     const KnownSigners& known,
                                     const std::vector<MountTrust>& mounts);

}  // namespace baokeeper::workload
