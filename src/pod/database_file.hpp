// One of the two bbolt files on a server's volume, for reading.
#pragma once

#include "countdown.hpp"
#include "descriptor.hpp"

#include "baokeeper/base/result.hpp"

#include <fcntl.h>
#include <string>
#include <string_view>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <thread>

namespace baokeeper::pod {

/// A database, mapped so that only the pages that are looked at are read. A missing one is empty.
class Database {
 public:
  Database() = default;
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;
  Database(Database&&) = delete;
  Database& operator=(Database&&) = delete;
  ~Database() {
    if (mapping_ != nullptr) {
      ::munmap(mapping_, size_);
    }
  }

  /// bbolt holds an exclusive flock while its server runs; ours lasts as long as this object.
  Result<Done> open(const std::string& path, const Countdown* until_stopped) {
    constexpr std::chrono::milliseconds kLockRetry{20};
    file_ = Descriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (file_.get() < 0) {
      return errno == ENOENT ? Result<Done>(Done{}) : system_error("cannot open " + path);
    }
    while (until_stopped != nullptr && ::flock(file_.get(), LOCK_SH | LOCK_NB) != 0) {
      if (errno != EWOULDBLOCK) {
        return system_error("cannot lock " + path);
      }
      if (until_stopped->over()) {
        return make_error(ErrorKind::Conflict, "a server still has " + path + " open");
      }
      std::this_thread::sleep_for(kLockRetry);
    }
    struct stat found{};
    if (::fstat(file_.get(), &found) != 0) {
      return system_error("cannot read " + path);
    }
    if (found.st_size == 0) {
      return Done{};
    }
    const auto size = static_cast<std::size_t>(found.st_size);
    void* mapped = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, file_.get(), 0);
    if (mapped == MAP_FAILED) {
      return system_error("cannot map " + path);
    }
    mapping_ = mapped;
    size_ = size;
    return Done{};
  }

  std::string_view bytes() const { return {static_cast<const char*>(mapping_), size_}; }

 private:
  Descriptor file_;
  void* mapping_ = nullptr;
  std::size_t size_ = 0;
};

}  // namespace baokeeper::pod
