// Bytes of a watch to events: JSON documents one after the other, cut anywhere. Pure. Each document
// is parsed into a block of its own, which its object and all copies of it keep alive. The object
// has no metadata.managedFields, which nobody reads. A decoder that waits for the next document
// holds no memory: most watches are silent most of the time.
//
// To keep its block alive, each value counts a reference, and that is a large part of the time
// that a list takes. So a decoder can lend the objects instead: then it owns their blocks.
#pragma once

#include "baokeeper/kube/api.hpp"

#include <boost/json.hpp>

#include <deque>
#include <list>
#include <string_view>

namespace baokeeper::kube {

class WatchDecoder {
 public:
  /// `event_limit`: bytes of one event. etcd takes no object above 1.5 MiB.
  explicit WatchDecoder(std::size_t event_limit = 8u << 20);
  /// One whose objects, and all copies of them, are valid only until take_back().
  static WatchDecoder lending() { return WatchDecoder(Lending{}); }

  /// The next bytes. Events and errors they complete are queued for next(). After an error nothing
  /// more is taken.
  void feed(std::string_view bytes);
  bool empty() const { return ready_.empty(); }
  /// The oldest event not taken yet, or the error that ended the watch: Malformed, or what an ERROR
  /// event says (Gone for 410). REQUIRES: !empty()
  Result<WatchEvent> next();
  /// Frees what next() has lent.
  void take_back();

 private:
  struct Lending {};
  explicit WatchDecoder(Lending) : WatchDecoder() { lends_ = true; }

  void begin();
  void complete();
  void fail(Error error);

  std::size_t event_limit_;
  std::size_t event_bytes_ = 0;
  bool lends_ = false;
  // Oldest first: of the objects that are lent, of those in `ready_`, and of the parser's document.
  std::list<json::monotonic_resource> blocks_;
  std::size_t lent_ = 0;
  json::stream_parser parser_;
  std::deque<Result<WatchEvent>> ready_;
  bool failed_ = false;
};

}  // namespace baokeeper::kube
