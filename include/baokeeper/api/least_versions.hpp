// The fields that need a later OpenBao than the oldest one that the operator accepts. This one
// table makes the refusals and the list in docs/versions.md, which a unit test writes. The versions
// come from OpenBao's source and changelog. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <span>
#include <string_view>

namespace baokeeper::api {

inline constexpr std::string_view kDeclaredPluginsSince = "2.5.0";
inline constexpr std::string_view kKmsPluginsSince = "2.6.0";
/// From here on an entry of spec.plugins can do without version, binaryName and sha256sum.
inline constexpr std::string_view kShortPluginEntriesSince = "2.7.0";
/// From here on OpenBao registers declared plugins unless it is told not to.
inline constexpr std::string_view kRegistersByDefaultSince = "2.7.0";

struct LeastVersion {
  const schema::Field& field;  // its path starts at spec
  std::string_view value;      // only this one needs the version; "" for any
  std::string_view since;
  std::string_view otherwise;  // what an earlier server does with it: "ignores it"
  /// That does harm, so the field cannot come in the same edit as the version that has it: servers
  /// get their settings before the upgrade reaches them.
  bool harms = false;
  /// Where other fields decide whether this one is in use.
  bool (*in_use)(const Cluster&) = nullptr;
};

std::span<const LeastVersion> least_versions();

/// A pre-release of `since` counts as `since`. False where `version` cannot be read.
bool is_before(std::string_view version, std::string_view since);

}  // namespace baokeeper::api
