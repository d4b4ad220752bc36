// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/servers/mount_needs.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace baokeeper::workload {

/// Kept between passes.
struct AccessMemory {
  std::string reviewing_account;  // that was last seen to have the right to review tokens

  std::unique_ptr<servers::MountNeeds> mounts;  // null: not read yet
  std::uint64_t mounts_index = 0;               // of Raft, when they were read
  std::uint64_t network_settings = 0;           // hash of what spec says about them; 0: no pass yet
  bool mounts_due = false;
  bool review_denied = false;  // mounts need that right, and spec does not ask for it

  std::uint64_t copies = 0;  // hash of the namespaces that have a copy, and of its content
  async::TimePoint next_namespaces_list{};
};

}  // namespace baokeeper::workload
