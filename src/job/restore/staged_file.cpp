#include "staged_file.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

namespace baokeeper::job {
namespace {

constexpr std::size_t kPiece = 256u << 10;
constexpr std::uint64_t kBetweenFlushes = 8u << 20;

class Bytes final : public bao::Stream {
 public:
  Bytes(int file, std::uint64_t size) : file_(file), left_(size) {}

  async::Task<Result<std::string>> next() override {
    std::string piece(std::min<std::uint64_t>(kPiece, left_), '\0');
    ssize_t count = -1;
    do {
      count = ::pread(file_, piece.data(), piece.size(), static_cast<off_t>(at_));
    } while (count < 0 && errno == EINTR);
    if (count < 0 || (count == 0 && left_ > 0)) {
      co_return make_error(ErrorKind::Internal, "the staged snapshot cannot be read back");
    }
    piece.resize(static_cast<std::size_t>(count));
    at_ += piece.size();
    left_ -= piece.size();
    co_return piece;
  }

 private:
  int file_;
  std::uint64_t left_;
  std::uint64_t at_ = 0;
};

}  // namespace

Result<std::unique_ptr<StagedFile>> StagedFile::make(const std::string& directory) {
  std::string path = directory + "/snapshot.XXXXXX";
  const int file = ::mkostemp(path.data(), O_CLOEXEC);  // exclusive, and 0600
  if (file < 0) {
    return make_error(
        ErrorKind::Misconfigured,
        "no file can be made in the scratch directory " + directory + ": " + std::strerror(errno),
        "ScratchUnusable");
  }
  ::unlink(path.c_str());
  return std::unique_ptr<StagedFile>(new StagedFile(file, directory));
}

StagedFile::~StagedFile() { ::close(file_); }

Result<Done> StagedFile::write(std::string_view bytes) {
  if (size_ / kBetweenFlushes != (size_ + bytes.size()) / kBetweenFlushes) {
    // The disk works during the download, so that sync() has little to wait for. That reports
    // errors.
    ::sync_file_range(file_, 0, 0, SYNC_FILE_RANGE_WRITE);
  }
  while (!bytes.empty()) {
    const ssize_t count = ::write(file_, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) {
      return failed("written", errno);
    }
    if (count > 0) {
      bytes.remove_prefix(static_cast<std::size_t>(count));
      size_ += static_cast<std::uint64_t>(count);
    }
  }
  return Done{};
}

Result<Done> StagedFile::sync() {
  return ::fsync(file_) == 0 ? Result<Done>(Done{}) : failed("written", errno);
}

std::unique_ptr<bao::Stream> StagedFile::read() const {
  return std::make_unique<Bytes>(file_, size_);
}

Error StagedFile::failed(const std::string& what, int number) const {
  if (number == ENOSPC || number == EDQUOT || number == EFBIG) {
    return make_error(ErrorKind::Misconfigured,
                      "the node ran out of disk space after " + std::to_string(size_) +
                          " bytes of the snapshot (in " + directory_ +
                          "). Free some there, then create the restore again",
                      "ScratchFull");
  }
  return make_error(
      ErrorKind::Internal,
      "the scratch directory " + directory_ + " cannot be " + what + ": " + std::strerror(number),
      "ScratchUnusable");
}

}  // namespace baokeeper::job
