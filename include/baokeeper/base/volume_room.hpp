// How much room the data volume of a server has left, in steps.
// A server whose volume is full can write no audit log, and then answers every request with an
// error. `baokeeper pod run` tells the step in an annotation of its pod; nobody else may look at a
// volume without rights on nodes. Values only.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace baokeeper {

enum class VolumeRoom {
  Unknown,
  Enough,
  NearlyFull,  // less than 10 % is free
  Full,        // less than 5 %: a leader has to go while it can still be asked to
};

/// On pods, written where a volume is nearly full or full, and absent where it has room.
inline constexpr std::string_view kVolumeRoomAnnotation = "openbao.org/data-volume";

/// On pods: the bytes that are free on that volume, right to within a tenth. A restore reads it.
inline constexpr std::string_view kVolumeFreeAnnotation = "openbao.org/data-volume-free";

/// On pods, "whole" while the server's Raft log is large and still has its first entries. A server
/// that joins then replays it, and needs room for everything that was ever written.
inline constexpr std::string_view kRaftLogAnnotation = "openbao.org/raft-log";
inline constexpr std::string_view kWholeLog = "whole";
inline constexpr std::string_view kLostLog = "gone";  // it was deleted under the running server
/// A leader has overwritten entries that the server had applied, so its data differs for good.
inline constexpr std::string_view kOverwrittenLog = "overwritten";
/// The server does not start, because the standby site has applied entries that the voters lack.
inline constexpr std::string_view kBehindStandby = "behind-standby";

/// Where the data volume is in a server's container.
inline constexpr std::string_view kDataDirectory = "/bao/data";

/// The step of a volume with `available` of `total` bytes free. One that was `before` in a worse
/// step leaves it only with 2 % more, so that a volume on the border does not go back and forth.
VolumeRoom volume_room(std::uint64_t total,
                       std::uint64_t available,
                       VolumeRoom before = VolumeRoom::Unknown);

/// "nearly-full", "full"; "" of the others.
std::string_view to_string(VolumeRoom room);
/// Unknown for any other word.
VolumeRoom parse_volume_room(std::string_view word);

}  // namespace baokeeper
