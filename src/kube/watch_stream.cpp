#include "watch_stream.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/kube/watch_decoder.hpp"

#include <algorithm>

namespace baokeeper::kube {
namespace {

/// Bookmarks come every minute, give or take.
constexpr std::chrono::minutes kLongestSilence{5};

class HttpWatchStream final : public WatchStream {
 public:
  HttpWatchStream(async::Clock& clock,
                  std::unique_ptr<net::HttpStream> stream,
                  async::TimePoint silent_after,
                  bool lends)
      : clock_(clock),
        stream_(std::move(stream)),
        silent_after_(silent_after),
        decoder_(lends ? WatchDecoder::lending() : WatchDecoder()) {}

  async::Task<Result<WatchEvent>> next() override {
    decoder_.take_back();
    while (decoder_.empty()) {
      if (!stream_) {
        co_return make_error(ErrorKind::Unreachable, "the watch has ended", "WatchEnded");
      }
      auto reading = stream_->next_chunk();
      const async::TimePoint latest = std::min(silent_after_, clock_.now() + kLongestSilence);
      const Result<std::string> chunk =
          co_await async::with_deadline(clock_, latest, std::move(reading));
      if (!chunk.ok()) {
        stream_.reset();
        co_return chunk.error();
      }
      if (chunk->empty()) {
        stream_.reset();
      }
      decoder_.feed(*chunk);
    }
    Result<WatchEvent> event = decoder_.next();
    if (!event.ok()) {
      stream_.reset();
    }
    co_return event;
  }

 private:
  async::Clock& clock_;
  std::unique_ptr<net::HttpStream> stream_;  // null once it has ended
  async::TimePoint silent_after_;
  WatchDecoder decoder_;
};

}  // namespace

std::unique_ptr<WatchStream> make_watch_stream(async::Clock& clock,
                                               std::unique_ptr<net::HttpStream> stream,
                                               async::TimePoint silent_after,
                                               bool lends) {
  return std::make_unique<HttpWatchStream>(clock, std::move(stream), silent_after, lends);
}

}  // namespace baokeeper::kube
