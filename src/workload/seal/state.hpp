// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/kube/object.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// The Secret with the credentials of a seal that a person brings.
struct SealCredentials {
  std::string secret;
  std::vector<std::string> keys;  // names alone
};

/// Kept between passes.
struct SealMemory {
  Sensitive<std::string> key;  // kept so that a deleted Secret can come back as it was
  std::string key_id;          // as in WorkloadStatus
  std::string key_owner;       // UID of the cluster that it was made for; "" = not told
  bool key_known = false;
  bool key_changed = false;     // its Secret holds another one now
  bool key_of_another = false;  // its Secret was made for an earlier cluster of this name
  bool key_is_new = false;      // made by this process, and no copy of it yet
  bool key_replaced = false;    // by the one of a rotation under way
  std::string seen_previous;    // Secret with an earlier key that spec names, found right
  bool previous_kept = false;   // its Secret for the time after a rotation is there
  bool key_copied = false;      // the second Secret with it was seen, or made
  std::optional<SealCredentials> credentials;  // as they were found right
  std::optional<kube::Object>
      unseal_before;                      // spec.unseal that the servers have, while another waits
  std::uint64_t written_credentials = 0;  // hash of those in spec that a Secret has by now
  async::TimePoint next_copy_look{};
  std::optional<std::string> test_error;  // of the leader's seal; "" = it works; nothing = unknown
  async::TimePoint next_test{};
};

/// For later steps of the same pass.
struct SealResult {
  bool ready = false;  // the Secret that the servers unseal with can be used
};

}  // namespace baokeeper::workload
