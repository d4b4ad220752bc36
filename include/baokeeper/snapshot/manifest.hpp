// What lies beside a snapshot in an object store: which cluster it is of, and what it must be. It
// is written once the snapshot was found right and is stored, so a snapshot with a manifest that
// fits is a verified one. Pure.
#pragma once

#include "baokeeper/snapshot/audit.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::snapshot {

/// Why a snapshot was taken; the values of the label openbao.org/backup-type.
enum class SnapshotType { Scheduled, Manual, PreUpgrade, PreRestore };

/// "scheduled", "manual", "pre-upgrade", "pre-restore".
std::string_view to_string(SnapshotType type);
std::optional<SnapshotType> parse_snapshot_type(std::string_view text);

struct Manifest {
  std::string key;  // of the snapshot, so that a manifest that was copied counts for nothing
  std::string namespace_;
  std::string cluster;
  std::string cluster_id;   // as the server told it
  std::string version;      // of that server
  std::uint64_t size = 0;   // bytes of the object
  std::string digest;       // of the object: "sha256:" and 64 hex digits
  std::uint64_t index = 0;  // of the last log entry in it
  std::chrono::sys_seconds taken_at{};
  std::string operation_id;  // which run of the operator's made it
  SnapshotType type = SnapshotType::Scheduled;
  std::string operator_version;
  std::vector<AuditDevice> audit{};  // empty also where the manifest does not say
  std::string origin{};              // of a cluster that began from a snapshot: RetentionPolicy
  std::string recovery_login{};      // api/restore_from/recovery_login.hpp, with its salt
  std::string seal_key_id{};         // of the key that opens it; "" where that is not known
  std::string peer{};                // NAMESPACE/NAME of the other site of a cluster with a standby
  /// Only if that site did not follow: since when this one had been the primary.
  std::optional<std::chrono::sys_seconds> unfollowed_primary_since{};
  /// The version of the Vault whose data this is. `version` is then that of the OpenBao for which
  /// it was rewritten, and it has no sealed checksums.
  std::string vault{};
  std::string
      owner{};  // UID of the OpenBaoCluster that took it; "" where the manifest does not say
  /// What the store had of other data at that time (survey.hpp): the key of such a snapshot, or
  /// "" for none. Nothing where that is not known.
  std::optional<std::string> other_data{};
  std::string copy_of{};  // the original, if the cluster was an isolated copy

  bool operator==(const Manifest&) const = default;
};

/// Bytes that a manifest has at most; larger ones are nobody's.
inline constexpr std::size_t kLargestManifest = 8192;

/// "sha256:" and 64 lower-case hex digits.
bool is_digest(std::string_view text);

/// Whether `text` can be the name of a seal key in a manifest, a report and a message.
bool is_seal_key_id(std::string_view text);

/// `copy_of`, if it tells the original from the copy; else "". A copy in another Kubernetes may
/// have the same NAMESPACE/NAME.
std::string_view distinct_original(const Manifest& manifest);

/// JSON, for programs and for people.
std::string to_text(const Manifest& manifest);

/// Nothing for a text that is no manifest of this format, or says something impossible. Members
/// that it does not know are left alone.
std::optional<Manifest> parse_manifest(std::string_view text);

}  // namespace baokeeper::snapshot
