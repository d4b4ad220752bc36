// A tar archive in a gzip stream that does not compress, so that its size is known before its first
// byte: a server wants the length of an upload, and the Job has no room for a second file.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace baokeeper::snapshot {

class ArchiveWriter {
 public:
  /// Of an archive whose files have these sizes.
  static std::uint64_t size_of(std::initializer_list<std::uint64_t> files);

  ArchiveWriter();

  /// Exactly `size` bytes must follow before end().
  void begin(std::string_view name, std::uint64_t size);
  void data(std::string_view bytes);
  void end();
  void whole_file(std::string_view name, std::string_view bytes);
  /// What is ready.
  std::string take();
  /// All the rest.
  std::string finish();

 private:
  void block(bool last);

  std::string ready_;
  std::string pending_;  // of the next block
  std::uint64_t written_ = 0;
  unsigned long checksum_ = 0;
};

}  // namespace baokeeper::snapshot
