// A snapshot from vault.db, the file in which a server with Raft keeps what it has applied. A
// leader acknowledges a write only after that file has it, so the file of a leader that has stopped
// has every acknowledged write. Nothing is decrypted. Pure; any bytes may be given. Lifetime: what
// `read` refers to outlives it.
#pragma once

#include "baokeeper/base/result.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace baokeeper::snapshot {

/// Gives fewer bytes where the file ends or cannot be read.
using ReadAt = std::function<std::string(std::uint64_t offset, std::size_t size)>;

/// Of the last entry that the file has. It may be asked while the server runs, and then fails now
/// and again.
Result<std::uint64_t> applied_index(const ReadAt& read);

class StoreSnapshot {
 public:
  explicit StoreSnapshot(ReadAt read);
  StoreSnapshot(const StoreSnapshot&) = delete;
  StoreSnapshot& operator=(const StoreSnapshot&) = delete;
  ~StoreSnapshot();

  /// The next bytes of the archive; "" at its end. Malformed: the file is damaged. Conflict: it
  /// was written to meanwhile. After an error the archive lacks its checksums.
  Result<std::string> next();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace baokeeper::snapshot
