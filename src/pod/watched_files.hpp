// Files whose content matters. Their directories announce changes by inotify, because the kubelet
// swaps a whole projected volume by one rename of a symbolic link; content decides, because it also
// touches volumes that did not change.
#pragma once

#include "descriptor.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::pod {

/// Whether the file begins with a certificate in PEM whose validity has not begun.
bool is_early_certificate(const std::string& file);

class WatchedFiles {
 public:
  explicit WatchedFiles(std::vector<std::string> files);

  /// Readable when something happened in one of the directories; negative when nothing announces
  /// changes.
  int descriptor() const { return inotify_.get(); }
  /// Forgets the announcements so far.
  void drain();
  /// The digest of the present content when it differs from the accepted one. None while a file
  /// cannot be read: it is being replaced.
  std::optional<std::string> changed() const;
  void accept(std::string digest) { accepted_ = std::move(digest); }
  bool empty() const { return files_.empty(); }

 private:
  std::optional<std::string> digest() const;

  std::vector<std::string> files_;
  Descriptor inotify_;
  std::string accepted_;
};

}  // namespace baokeeper::pod
