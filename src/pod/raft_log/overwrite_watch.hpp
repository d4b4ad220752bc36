// Notices that a leader has overwritten entries which this server had already applied. Raft never
// does that, unless other servers came back from older volumes. The server keeps what it has
// applied and skips the new entries up to there, so its data differs for good, and its API shows
// nothing of it. The finding is kept in a file on the volume, and so ends with that volume.
#pragma once

#include "baokeeper/base/volume_report.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::pod {

/// Whether a watch has seen that on this volume, in any pod.
bool was_overwritten(const std::string& data_directory);

class OverwriteWatch {
 public:
  /// Looks for the first time. REQUIRES: the server has not started yet
  explicit OverwriteWatch(std::string data_directory);

  /// To be called about once a second. Returns whether it has ever happened on this volume.
  bool look();
  /// What look() does with the bytes of the two files. True: it has just happened.
  bool see(std::string_view raft_db, std::string_view vault_db);

 private:
  std::string directory_;
  std::optional<VolumeReport> applied_;  // the last applied entry, while the log had it too
  bool is_suspect_ = false;
  bool has_happened_ = false;
};

}  // namespace baokeeper::pod
