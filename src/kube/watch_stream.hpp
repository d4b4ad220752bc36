// The WatchStream over an HTTP stream.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/net/http_client.hpp"

#include <memory>

namespace baokeeper::kube {

/// `silent_after`: when the server should long have ended the stream by itself; past it, and
/// after five minutes without a byte, next() gives Timeout, because a server that is gone sends
/// nothing any more, not even bookmarks. Source: kube-rs
/// next_with_idle_timeout. `lends`: see WatchOptions::borrows_objects.
std::unique_ptr<WatchStream> make_watch_stream(async::Clock& clock,
                                               std::unique_ptr<net::HttpStream> stream,
                                               async::TimePoint silent_after,
                                               bool lends);

}  // namespace baokeeper::kube
