// One watch on the server's side: what it still has to tell, in order. How it travels, when
// bookmarks come and when it ends is the business of whoever owns it. Lifetime: ends before its
// Store. Reactor thread only.
#pragma once

#include "sim/kube/selector.hpp"
#include "sim/kube/store.hpp"

#include "baokeeper/kube/api.hpp"

#include <deque>
#include <limits>
#include <optional>
#include <string>

namespace baokeeper::sim {

inline constexpr std::uint64_t kLive = std::numeric_limits<std::uint64_t>::max();

class ServerWatch {
 public:
  /// Starts after `start`; `initial` objects come first as Added, followed by the bookmark that
  /// ends them when `announce_end`.
  ServerWatch(const Store& store,
              Resource resource,
              std::string ns,
              Selector selector,
              std::uint64_t start,
              std::vector<StoredObject> initial,
              bool announce_end);

  /// The next event among the changes up to `horizon`; nullopt when there is none yet; Gone when it
  /// was compacted away.
  Result<std::optional<kube::WatchEvent>> poll(std::uint64_t horizon = kLive);
  /// What poll() would give next as one of the first objects, without a copy; null after the last.
  StoredObject next_initial();
  /// The next poll() gives this error, as a server does that accepts a watch and then cannot serve
  /// it.
  void refuse(Error error) { refusal_ = std::move(error); }
  /// True when there is something to bookmark: the position is past the one that the watch started
  /// from.
  bool has_moved() const { return position_ > start_; }
  /// A bookmark for the present position.
  kube::WatchEvent bookmark() const;
  /// Everything up to this revision was told.
  std::uint64_t position() const { return position_; }

 private:
  std::optional<kube::WatchEvent> event_of(const Change& change) const;

  const Store& store_;
  Resource resource_;
  std::string ns_;
  Selector selector_;
  std::uint64_t start_;
  std::uint64_t position_;
  /// Shared with the store and copied one by one: 10,000 clusters' objects are gigabytes.
  std::deque<StoredObject> initial_;
  bool announce_end_;
  std::optional<Error> refusal_;
};

}  // namespace baokeeper::sim
