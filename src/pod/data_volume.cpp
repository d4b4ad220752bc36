#include "data_volume.hpp"

#include "own_pod.hpp"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <sys/prctl.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

constexpr std::chrono::seconds kTellingTime{5};
constexpr unsigned kLongestPause = 60;  // looks

/// Writes or removes the annotation.
Result<Done> tell_operator(VolumeRoom room, const std::string& account) {
  const std::string word(to_string(room));
  std::string patch = R"({"metadata":{"annotations":{")" + std::string(kVolumeRoomAnnotation) +
                      "\":" + (word.empty() ? "null" : "\"" + word + "\"") + "}}}";
  const auto status = patch_own_pod(std::move(patch), account, Countdown(kTellingTime));
  RETURN_IF_ERROR(status);
  return *status == 200
             ? Result<Done>(Done{})
             : make_error(ErrorKind::ServerError,
                          "the API server answers with status " + std::to_string(*status));
}

[[noreturn]] void tell_and_end(VolumeRoom room, const std::string& account) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const auto told = tell_operator(room, account);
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

void DataVolume::look() {
  const auto usage = usage_of(directory_);
  if (!usage || !knows_own_pod()) {
    return;
  }
  room_ = volume_room(usage->total, usage->available, room_);
  if (teller_ != 0 || told_ == room_ || ++looks_ < pause_) {
    return;
  }
  looks_ = 0;
  telling_ = room_;
  const pid_t child = ::fork();
  if (child == 0) {
    tell_and_end(room_, account_);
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
