// Takes the inventory of a server that leads, in all its namespaces. It only reads, and reads no
// path that gives a secret's value. What it cannot read is recorded as unknown.
// Lifetime: the reader outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/inventory/inventory.hpp"
#include "baokeeper/inventory/reader.hpp"

#include <limits>
#include <string>
#include <vector>

namespace baokeeper::inventory {

/// A server gives a list of 100,000 leases or entities only whole, so its client must take answers
/// of so many bytes.
inline constexpr std::size_t kLargestAnswer = std::size_t{48} << 20;

/// For each kind in each place. A part that reaches one says so.
struct Bounds {
  std::size_t names = 5000;
  /// Items that are read one by one, and folders that are listed. Policies are read up to `names`.
  std::size_t reads = 1000;
  /// Where a namespace has many mounts, each gets its share of this in place of `reads`.
  std::size_t reads_of_all_mounts = 20000;
  /// Unlike the others, this is for all parts together.
  std::size_t names_of_all_parts = std::numeric_limits<std::size_t>::max();
};

async::Task<Inventory> take(Reader& reader, Bounds bounds);

/// A row of sys/mounts or sys/auth.
struct Mount {
  std::string path;  // within its namespace: "secret/", "auth/approle/"
  std::string type;  // without the "ns_" that the fixed mounts of a namespace have
  std::string uuid{};
  std::string accessor{};
  bool versioned = false;  // KV version 2
  /// Of a plugin that is registered in the catalog; nothing for a built-in one.
  std::optional<std::string> external_version{};

  bool is_auth() const { return path.starts_with("auth/"); }
};

/// `prefix` is "auth/" for the answer of sys/auth.
std::vector<Mount> mounts_in(const Reply& table, std::string_view prefix);

/// What a policy has to grant at a path.
struct Right {
  std::string path;  // ends with "*" where it stands for every name
  std::vector<std::string> capabilities;

  bool operator==(const Right&) const = default;
};

/// What take() needs in a namespace with these mounts.
std::vector<Right> rights_to_take(const std::vector<Mount>& mounts);

}  // namespace baokeeper::inventory
