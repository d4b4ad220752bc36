// A cluster that keeps another one's data beside that original. It would revoke the original's
// leases and rotate its passwords, so its servers reach only their seal. The restore that brings
// the data marks the cluster, and a person ends that by removing kCopyOfAnnotation; a cluster
// without the mark is never taken for a copy, since it may be production. Disposable copies are in
// restore_target.hpp. Pure.
#pragma once

#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/restore_target.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// On such a cluster: the original.
inline constexpr std::string_view kCopyOfAnnotation = "openbao.org/copy-of";
/// On the cluster: the UID of the restore that marked it.
inline constexpr std::string_view kCopyByAnnotation = "openbao.org/copy-by";
/// On the cluster: "true" where a person has said that it is to be a copy.
inline constexpr std::string_view kCopyIntendedAnnotation = "openbao.org/copy-intended";

/// On a cluster with copied volumes: its namespace, where a person lets it start although its
/// isolation is not proven. A copy in another namespace does not inherit that approval.
inline constexpr std::string_view kAcceptCopyRiskAnnotation = "openbao.org/accept-copy-risk";

/// All annotations that describe such a copy. Its NetworkPolicy has them, too.
inline constexpr std::array kCopyAnnotations{
    kCopyOfAnnotation, kCopyByAnnotation, kCopyIntendedAnnotation, kKmsNetworksAnnotation};

bool is_kept_copy(const Cluster& cluster);
/// Kept or disposable. Its NetworkPolicy has no owner, because the garbage collector would delete
/// it while the servers still run.
bool is_any_copy(const Cluster& cluster);
/// "spec.standby" or "spec.moveFrom", if the field names servers that status does not know yet;
/// else "".
std::string_view field_with_new_peers(const Cluster& cluster);
/// The same for a kept copy only, which has that field from its original and would lead the servers
/// that it names. Git may put the field back at any time.
std::string_view field_of_original(const Cluster& cluster);
/// Whether spec.network lets the servers reach more than their seal.
bool asks_for_egress(const Cluster& cluster);

/// The cluster that took the snapshot, where the restore's source tells.
std::optional<ClusterKey> original_of(const Restore& restore);
/// spec.replacesOriginal; nothing where it is absent.
std::optional<bool> replaces_original(const Restore& restore);

enum class Copying : std::uint8_t { No, Yes, IfOriginalExists };
/// Whether the restore makes a copy that is kept. `cluster`: the one that gets the data.
Copying copying(const Restore& restore, const Cluster& cluster);
/// The key of a copy's snapshot names the copy, and only its manifest names the original. Whether
/// the Job has to refuse such data, because nothing isolates `cluster` and no person has decided.
bool refuses_copies(const Restore& restore, const Cluster& cluster);

/// From the answer to a request for the original. An operator that may not look does not know that
/// it is gone.
Result<bool> original_may_exist(const Result<Object>& answer);

/// What marks the restore's cluster as a copy.
std::map<std::string, std::string> copy_marks(const Restore& restore);
/// spec.isolation.kmsCIDRs, as kKmsNetworksAnnotation has them.
std::string kms_networks(const Restore& restore);

}  // namespace baokeeper::api
