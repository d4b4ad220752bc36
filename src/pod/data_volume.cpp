#include "data_volume.hpp"

#include "bolt_file.hpp"
#include "own_pod.hpp"
#include "raft_log/raft_entry.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

constexpr std::chrono::seconds kTellingTime{5};
constexpr unsigned kLongestPause = 60;  // looks

/// A smaller log costs a server that replays it less than dropping it would cost the cluster.
constexpr std::int64_t kLargeLog = std::int64_t{24} << 20;

std::string annotation_patch(std::string_view name, std::string_view word) {
  return "\"" + std::string(name) +
         "\":" + (word.empty() ? "null" : "\"" + std::string(word) + "\"");
}

/// Writes or removes the annotations.
Result<Done> tell_operator(VolumeState state, const std::string& account) {
  std::string patch = R"({"metadata":{"annotations":{)" +
                      annotation_patch(kVolumeRoomAnnotation, to_string(state.room)) + "," +
                      annotation_patch(kVolumeFreeAnnotation, std::to_string(state.free)) + "," +
                      annotation_patch(kRaftLogAnnotation, state.log) + "}}}";
  const auto status = patch_own_pod(std::move(patch), account, Countdown(kTellingTime));
  RETURN_IF_ERROR(status);
  return *status == 200
             ? Result<Done>(Done{})
             : make_error(ErrorKind::ServerError,
                          "the API server answers with status " + std::to_string(*status));
}

[[noreturn]] void tell_and_end(VolumeState state, const std::string& account) {
  const VolumeRoom room = state.room;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const auto told = tell_operator(state, account);
  if (!told && room != VolumeRoom::Enough) {
    std::fprintf(
        stderr,
        "baokeeper pod run: the data volume is %s, and the operator could not be told: %s\n",
        room == VolumeRoom::Full ? "full" : "nearly full",
        told.error().message.c_str());
  }
  ::_exit(told ? 0 : 1);
}

}  // namespace

std::optional<Usage> usage_of(const std::string& directory) {
  struct statvfs found{};
  if (directory.empty() || ::statvfs(directory.c_str(), &found) != 0) {
    return std::nullopt;
  }
  // What is kept for root is in nobody's reach, as `df` reckons, too.
  const std::uint64_t kept = found.f_bfree - found.f_bavail;
  return Usage{(found.f_blocks - kept) * found.f_frsize, found.f_bavail * found.f_frsize};
}

std::uint64_t free_to_tell(std::uint64_t told, std::uint64_t available) {
  constexpr std::uint64_t kLeastChange = std::uint64_t{1} << 20;
  const std::uint64_t change = std::max(told, available) - std::min(told, available);
  return change > std::max(told / 10, kLeastChange) ? available : told;
}

bool has_whole_log(const std::string& directory) {
  const Descriptor file(::open((directory + "/raft/raft.db").c_str(), O_RDONLY | O_CLOEXEC));
  struct stat found{};
  constexpr std::int64_t kBlock = 512;
  if (!file || ::fstat(file.get(), &found) != 0 || found.st_blocks * kBlock < kLargeLog) {
    return false;
  }
  // The server never shortens the file, and the reader checks every offset.
  const auto size = static_cast<std::size_t>(found.st_size);
  void* const mapped = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, file.get(), 0);
  if (mapped == MAP_FAILED) {
    return false;
  }
  const std::string_view bytes(static_cast<const char*>(mapped), size);
  const auto has = [bytes](std::uint64_t index) {
    const auto entry = find_in_bolt(bytes, "logs", log_key(index));
    return entry && !entry->empty();
  };
  // A server that joined by a snapshot may keep the entry that it began with.
  const bool whole = has(1) && has(2);
  ::munmap(mapped, size);
  return whole;
}

void DataVolume::glance() {
  is_overwritten_ = overwrites_.look();
  if (!told_ && pause_ == 0 && !is_overwritten_) {
    // The first regular look removes what an earlier container has said. Only news cannot wait.
    const auto usage = usage_of(directory_);
    if (!usage || (volume_room(usage->total, usage->available) == VolumeRoom::Enough &&
                   !has_whole_log(directory_))) {
      return;
    }
  }
  if (pause_ == 0) {
    look();
  }
}

void DataVolume::look() {
  const auto usage = usage_of(directory_);
  if (!usage || !knows_own_pod()) {
    return;
  }
  const bool has_log = ::access((directory_ + "/raft/raft.db").c_str(), F_OK) == 0;
  const bool is_lost = had_log_ && !has_log && errno == ENOENT;
  had_log_ |= has_log;
  state_ = {volume_room(usage->total, usage->available, state_.room),
            is_lost                     ? kLostLog
            : is_overwritten_           ? kOverwrittenLog
            : has_whole_log(directory_) ? kWholeLog
                                        : "",
            free_to_tell(state_.free, usage->available)};
  if (teller_ != 0 || told_ == state_ || ++looks_ < pause_) {
    return;
  }
  looks_ = 0;
  telling_ = state_;
  const pid_t child = ::fork();
  if (child == 0) {
    tell_and_end(state_, account_);
  }
  teller_ = std::max(child, 0);
}

void DataVolume::ended(pid_t child, int status) {
  if (child != teller_) {
    return;
  }
  teller_ = 0;
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) {
    told_ = telling_;
    pause_ = 0;
  } else {
    pause_ = std::min(kLongestPause, std::max(1U, pause_ * 2));
  }
}

}  // namespace baokeeper::pod
