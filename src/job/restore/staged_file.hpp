// A snapshot that waits in the scratch directory to be sent. Nobody else can open the file: it is
// made exclusively, with mode 0600, and loses its name at once, so that it is gone with this
// object, however the process ends. Blocks for as long as the disk does. Reactor thread only.
#pragma once

#include "baokeeper/bao/stream.hpp"
#include "baokeeper/base/result.hpp"

#include <memory>
#include <string>
#include <string_view>

namespace baokeeper::job {

class StagedFile {
 public:
  /// Misconfigured, ScratchUnusable: no file can be made in `directory`.
  static Result<std::unique_ptr<StagedFile>> make(const std::string& directory);
  StagedFile(const StagedFile&) = delete;
  StagedFile& operator=(const StagedFile&) = delete;
  ~StagedFile();

  /// Appends. Misconfigured, ScratchFull: there is no room for it.
  Result<Done> write(std::string_view bytes);
  /// All that was written is on the disk.
  Result<Done> sync();
  std::uint64_t size() const { return size_; }
  /// Its bytes from the beginning, at most size() of them. The file outlives the stream.
  std::unique_ptr<bao::Stream> read() const;

 private:
  StagedFile(int file, std::string directory) : file_(file), directory_(std::move(directory)) {}
  Error failed(const std::string& what, int number) const;

  int file_;
  std::string directory_;
  std::uint64_t size_ = 0;
};

}  // namespace baokeeper::job
