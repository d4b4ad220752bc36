// Reads how much data a snapshot holds from its first few kilobytes, so that nobody has to download
// the rest. No I/O. One object a snapshot; not thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

namespace baokeeper::snapshot {

class Head {
 public:
  Head();
  ~Head();

  /// Takes the next bytes. False when no more are needed: the size is known, or never will be.
  bool feed(std::string_view bytes);
  /// Of state.bin, which has all keys and values.
  std::optional<std::uint64_t> state_size() const;

 private:
  struct Reader;
  std::unique_ptr<Reader> reader_;
};

}  // namespace baokeeper::snapshot
