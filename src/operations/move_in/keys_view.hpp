// What decisions know of the unseal keys of old servers: never a value. unseal_keys.hpp uses them.
#pragma once

#include <string>

namespace baokeeper::operations::move_in {

/// How a sealed server took the unseal keys.
enum class KeysTaken {
  Yes,       // it is open, or will be once it has the data
  NotAsked,  // it does not know yet how many it needs, or could not be reached
  Unsure,    // one answer was lost, which says nothing about the keys
  Refused,
  Stuck,  // it answers nothing about its seal any more, as one that joins with wrong keys
};

/// The Secret with unseal keys, without what is in it.
struct KeysView {
  int count = 0;
  std::string version;  // of the Secret
  std::string trouble;  // a sentence; "" where it can be read
};

}  // namespace baokeeper::operations::move_in
