// What spec asks of a replacement of volumes, and what status says became of it. The operation, the
// conditions and the plugin all read it here. Pure.
#pragma once

#include "baokeeper/api/blue_green.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// On a PVC: the size that the operator asked for last, where that is not the size in its
/// StatefulSet. It tells a lower spec.storage.size from a volume that somebody else has expanded.
inline constexpr std::string_view kAskedSizeAnnotation = "openbao.org/asked-size";

/// spec.storage.
struct WantedVolumes {
  std::string size;
  std::string storage_class;  // "" is the default class
  std::string request;        // of `replace`, as are the next two
  std::string server;
  bool may_delete_claim = false;  // deletePVC, or a deletionPolicy that deletes PVCs
  bool since_creation = false;    // spec has never been edited
};

WantedVolumes wanted_volumes(const Cluster& cluster);

/// True while a replacement is under way or stands midway.
bool is_replacing(const Cluster& cluster);

/// Whether `wanted` has a request that `last` has not answered. One that was in the manifest from
/// the start is left from another cluster. REQUIRES: no replacement is under way
bool is_new_request(const WantedVolumes& wanted, const std::optional<Replacement>& last);
bool has_new_request(const Cluster& cluster);

/// Whether `replacement` is for the size and class that `wanted` has.
bool has_same_volumes(const Replacement& replacement, const WantedVolumes& wanted);

/// Whether spec still asks for what `last` did not bring about, so that it must not begin again by
/// itself. `edited`: the volumes are not as an edit of spec.storage asks.
bool still_stands(const std::optional<Replacement>& last, const WantedVolumes& wanted, bool edited);

/// The revision for new servers of this cluster, shortened where the name needs that; "" where no
/// revision fits.
std::string fitting_revision(std::string_view cluster, const std::string& revision);

/// The smallest volume on which a server with this much data starts and has room to work.
std::int64_t least_volume_bytes(std::int64_t data_bytes);

/// Whole sentences, with the way out.
std::string why_no_standby_replaces();

/// The command that asks for a replacement, or for another attempt.
std::string replace_command(std::string_view ns,
                            std::string_view name,
                            std::string_view server = {});

}  // namespace baokeeper::api
