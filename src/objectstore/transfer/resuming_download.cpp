#include "resuming_download.hpp"

#include "baokeeper/async/deadline.hpp"

namespace baokeeper::objectstore {
namespace {

// Pieces of at least this, so that what each costs besides its bytes does not count.
constexpr std::size_t kPiece = 256u << 10;

class WholeVerifier final : public Verifier {
 public:
  explicit WholeVerifier(std::string expected)
      : expected_(std::move(expected)), digest_(Algorithm::Sha256) {}
  void take(std::string_view bytes) override { digest_.update(bytes); }
  bool is_right() override { return to_hex(digest_.finish()) == expected_; }

 private:
  std::string expected_;
  Digest digest_;
};

class ResumingDownload final : public Download {
 public:
  ResumingDownload(Caller& caller,
                   ReadCall call,
                   Told told,
                   std::unique_ptr<net::HttpStream> stream)
      : caller_(caller),
        call_(std::move(call)),
        info_(std::move(told.info)),
        verifier_(std::move(told.verifier)),
        first_(stream->headers()),
        stream_(std::move(stream)),
        backoff_(caller.backoff()) {
    if (!verifier_ && !info_.sha256.empty()) {
      verifier_ = verify_whole(info_.sha256);
    }
  }

  const ObjectInfo& info() const override { return info_; }

  async::Task<Result<std::string>> next() override {
    for (;;) {
      if (!stream_) {
        const Result<Done> reopened = co_await reopen();
        CO_RETURN_IF_ERROR(reopened);
      }
      auto reading = gather();
      async::Clock& clock = caller_.clock();
      Result<std::string> piece = co_await async::with_deadline(
          clock, clock.now() + caller_.patience().stall, std::move(reading));
      if (piece.ok() && !piece->empty()) {
        co_return take(std::move(*piece));
      }
      if (piece.ok() && at_ == info_.size) {
        co_return finish();
      }
      stream_.reset();
      if (at_ == broke_at_ && ++failures_ >= caller_.patience().tries) {
        co_return failure(Problem::Unreachable, "the transfer broke off several times");
      }
      failures_ = at_ == broke_at_ ? failures_ : 0;
      broke_at_ = at_;
      const async::Duration pause = backoff_.next(clock.now());
      co_await clock.sleep_for(pause);
    }
  }

 private:
  Error failure(Problem problem, std::string_view detail) const {
    return caller_.error(problem, call_(at_, first_), detail);
  }

  /// At least kPiece, or what came before the end or an error; that shows with the next call.
  async::Task<Result<std::string>> gather() {
    std::string piece;
    while (piece.size() < kPiece && !dead_) {
      Result<std::string> chunk = co_await stream_->next_chunk();
      dead_ = !chunk.ok() || chunk->empty();
      if (!chunk.ok() && piece.empty()) {
        co_return chunk;
      }
      if (!dead_ && piece.empty()) {
        piece = std::move(*chunk);
        piece.reserve(kPiece * 2);
      } else if (!dead_) {
        piece += *chunk;
      }
    }
    co_return piece;
  }

  async::Task<Result<Done>> reopen() {
    Call call = call_(at_, first_);
    Result<std::unique_ptr<net::HttpStream>> stream = co_await caller_.open(std::move(call));
    if (!stream.ok() && problem_of(stream.error()) == Problem::ObjectExists) {
      co_return failure(Problem::ChecksumMismatch, "it was replaced while it was read");
    }
    CO_RETURN_IF_ERROR(stream);
    if (at_ != 0 && (*stream)->status() != 206) {
      co_return failure(Problem::AnswerMalformed,
                        "the store cannot continue a transfer that broke off");
    }
    stream_ = std::move(*stream);
    dead_ = false;
    co_return Done{};
  }

  Result<std::string> take(std::string piece) {
    at_ += piece.size();
    if (at_ > info_.size) {
      return failure(Problem::AnswerMalformed, "the store sent more bytes than the object has");
    }
    if (verifier_) {
      verifier_->take(piece);
    }
    return piece;
  }

  Result<std::string> finish() {
    if (verifier_ && !verifier_->is_right()) {
      return failure(Problem::ChecksumMismatch, "it is not what was stored");
    }
    return std::string();
  }

  Caller& caller_;
  ReadCall call_;
  ObjectInfo info_;
  std::unique_ptr<Verifier> verifier_;
  net::Headers first_;
  std::unique_ptr<net::HttpStream> stream_;
  bool dead_ = false;  // the stream has ended, regularly or not
  async::Backoff backoff_;
  std::uint64_t at_ = 0;
  std::uint64_t broke_at_ = 0;
  unsigned failures_ = 0;
};

}  // namespace

std::unique_ptr<Verifier> verify_whole(std::string sha256) {
  return std::make_unique<WholeVerifier>(std::move(sha256));
}

async::Task<Result<std::unique_ptr<Download>>> open_download(Caller& caller,
                                                             ReadCall call,
                                                             ReadInfo info) {
  Call first = call(0, {});
  Result<std::unique_ptr<net::HttpStream>> stream = co_await caller.open(std::move(first));
  CO_RETURN_IF_ERROR(stream);
  Result<Told> told = info((*stream)->headers());
  CO_RETURN_IF_ERROR(told);
  co_return std::unique_ptr<Download>(std::make_unique<ResumingDownload>(
      caller, std::move(call), std::move(*told), std::move(*stream)));
}

}  // namespace baokeeper::objectstore
