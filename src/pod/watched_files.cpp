#include "watched_files.hpp"

#include "atomic_file.hpp"

#include "baokeeper/base/hash.hpp"

#include <openssl/pem.h>

#include <filesystem>
#include <memory>
#include <sys/inotify.h>

namespace baokeeper::pod {

bool is_early_certificate(const std::string& file) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> pem(BIO_new_file(file.c_str(), "r"), BIO_free);
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(
      pem ? PEM_read_bio_X509(pem.get(), nullptr, nullptr, nullptr) : nullptr, X509_free);
  return certificate && X509_cmp_current_time(X509_get0_notBefore(certificate.get())) > 0;
}

WatchedFiles::WatchedFiles(std::vector<std::string> files) : files_(std::move(files)) {
  if (files_.empty()) {
    return;
  }
  inotify_ = Descriptor(::inotify_init1(IN_CLOEXEC | IN_NONBLOCK));
  for (const auto& file : files_) {
    auto directory = std::filesystem::path(file).parent_path();
    if (directory.empty()) {
      directory = ".";
    }
    // Without a watch (no such directory yet, or too many watches) the regular comparison remains.
    ::inotify_add_watch(
        inotify_.get(), directory.c_str(), IN_CREATE | IN_MOVED_TO | IN_CLOSE_WRITE | IN_DELETE);
  }
  accepted_ = digest().value_or("");
}

void WatchedFiles::drain() {
  char buffer[4096];
  while (::read(inotify_.get(), buffer, sizeof buffer) > 0) {
  }
}

std::optional<std::string> WatchedFiles::digest() const {
  std::string digests;
  for (const auto& file : files_) {
    const auto content = read_file(file);
    if (!content) {
      return std::nullopt;
    }
    digests += sha256_hex(*content);
  }
  return digests;
}

std::optional<std::string> WatchedFiles::changed() const {
  auto now = digest();
  return now && *now != accepted_ ? now : std::nullopt;
}

}  // namespace baokeeper::pod
