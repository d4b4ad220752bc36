#include "sim/bao/answer_stream.hpp"

namespace baokeeper::sim {
namespace {

constexpr auto kPause = std::chrono::milliseconds{1};
constexpr auto kSlowPause = std::chrono::seconds{1};
constexpr auto kForEver = std::chrono::hours{1};

}  // namespace

AnswerStream::AnswerStream(Fleet& fleet, std::string server, std::string body, StreamFault fault)
    : fleet_(fleet),
      server_(std::move(server)),
      incarnation_(fleet.find(server_)->incarnation),
      body_(std::move(body)),
      fault_(fault) {
  const auto middle = body_.size() / 2;
  if (fault_ == StreamFault::EndEarly) {
    body_.resize(middle);
  }
  if (fault_ == StreamFault::FlipByte) {
    body_[middle] = static_cast<char>(body_[middle] ^ 1);
  }
}

bool AnswerStream::broken() const {
  const auto* server = fleet_.find(server_);
  return server->incarnation != incarnation_ || server->process != Server::Process::Serving ||
         (fault_ == StreamFault::BreakOff && at_ >= body_.size() / 2);
}

async::Task<Result<std::string>> AnswerStream::next() {
  auto& clock = fleet_.timeline().clock();
  co_await clock.sleep_for(fault_ == StreamFault::Slow ? async::Duration(kSlowPause) : kPause);
  if ((fault_ == StreamFault::Stall && at_ >= body_.size() / 2) ||
      !fleet_.find(server_)->island.empty()) {
    co_await clock.sleep_for(kForEver);
  }
  if (at_ < body_.size() && broken()) {
    co_return make_error(
        ErrorKind::Unreachable, "the stream from " + server_ + " broke off", "StreamBroken");
  }
  auto piece = body_.substr(at_, body_.size() / kPieces + 1);
  at_ += piece.size();
  co_return piece;
}

}  // namespace baokeeper::sim
