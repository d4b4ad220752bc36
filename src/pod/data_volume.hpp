// The server's data volume, as its own container sees it: whoever else asks needs rights on nodes.
// The operator reads the answer from an annotation of the pod.
#pragma once

#include "raft_log/overwrite_watch.hpp"

#include "baokeeper/base/volume_room.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <sys/types.h>

namespace baokeeper::pod {

struct Usage {
  std::uint64_t total = 0;      // bytes that the server could ever use
  std::uint64_t available = 0;  // of those
};

/// Nothing where `directory` is not there.
std::optional<Usage> usage_of(const std::string& directory);

/// Whether the Raft log below `directory` is large and still has its first entries.
bool has_whole_log(const std::string& directory);

/// `told` while it is near enough to `available`, so that the pod is seldom written. Pure.
std::uint64_t free_to_tell(std::uint64_t told, std::uint64_t available);

/// What the operator is told of a volume.
struct VolumeState {
  VolumeRoom room = VolumeRoom::Unknown;
  std::string_view log;    // the word for kRaftLogAnnotation
  std::uint64_t free = 0;  // for kVolumeFreeAnnotation

  bool operator==(const VolumeState&) const = default;
};

/// Tells the operator when that changes. A request may take seconds, and signals must not wait
/// for it, so that a child process sends it. REQUIRES: ended() is called for every child.
class DataVolume {
 public:
  /// `account`: the directory with the pod's token, and the roots of the API server's certificate.
  DataVolume(std::string directory, std::string account)
      : directory_(std::move(directory)), account_(std::move(account)), overwrites_(directory_) {}

  bool exists() const { return usage_of(directory_).has_value(); }
  bool is_overwritten() const { return is_overwritten_; }
  /// To be called now and then. What could not be told is told again, ever more rarely.
  void look();
  /// The same between those calls, for what fills a volume within seconds. It repeats nothing.
  void glance();
  void ended(pid_t child, int status);

 private:
  std::string directory_, account_;
  OverwriteWatch overwrites_;
  bool is_overwritten_ = false;
  VolumeState state_;
  std::optional<VolumeState> told_;  // none: an earlier container's word may still stand there
  VolumeState telling_;
  bool had_log_ = false;
  pid_t teller_ = 0;
  unsigned pause_ = 0, looks_ = 0;  // looks between two tries, and since the last
};

}  // namespace baokeeper::pod
