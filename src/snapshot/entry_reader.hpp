// The storage entries of a snapshot, piece by piece. state.bin is a row of protobuf messages, each
// after its length as a varint; field 1 is the key. Holds one entry at a time.
#pragma once

#include "inflater.hpp"
#include "tar_reader.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace baokeeper::snapshot {

class EntryReader final : private TarVisitor {
 public:
  /// `stored`: the entry's bytes in state.bin, with its length.
  using Sink = std::function<void(std::string_view key, std::string_view stored)>;

  explicit EntryReader(Sink sink) : sink_(std::move(sink)) {}

  Finding feed(std::string_view bytes);
  Finding finish() const;
  /// A file beside state.bin; "" where there is none.
  std::string small_file(const std::string& name) const;

 private:
  Finding begin(std::string_view name, std::uint64_t size) override;
  void data(std::string_view bytes) override;
  Finding end() override;

  Sink sink_;
  Inflater inflater_;
  TarReader tar_;
  std::string name_;     // of the file that is being read
  std::string pending_;  // of state.bin: the beginning of an entry
  bool broken_ = false;
  std::map<std::string, std::string> small_files_;
};

}  // namespace baokeeper::snapshot
