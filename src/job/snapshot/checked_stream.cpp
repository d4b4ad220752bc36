#include "checked_stream.hpp"

#include "baokeeper/async/deadline.hpp"

#include <utility>

namespace baokeeper::job {
namespace {

constexpr std::chrono::seconds kStall{60};  // without a byte from the server
constexpr std::string_view kAlgorithm = "sha256:";

Trouble doubt(const snapshot::Verdict& verdict) {
  const bool helps = verdict.doubt != snapshot::Doubt::TooLarge;
  std::string advice = helps ? " Take it again." : "";
  if (verdict.doubt == snapshot::Doubt::Truncated) {
    // The server seals the checksums last. When it cannot, it just ends the stream, and logs
    // nothing.
    advice =
        " If the seal is a KMS, check that it is up and accepts the server's credentials. Then "
        "take it again.";
  }
  return {SnapshotFailure::Verification,
          baokeeper::Reason::from_text(snapshot::to_string(*verdict.doubt)),
          verdict.message + advice};
}

Trouble broken(const Error& error) {
  return error.kind == ErrorKind::Timeout
             ? Trouble{SnapshotFailure::Snapshot,
                       "SnapshotStalled",
                       "the server sent nothing more of the snapshot for a minute"}
             : trouble_of(SnapshotFailure::Snapshot, error);
}

}  // namespace

async::Task<Result<std::string>> CheckedStream::next() {
  auto reading = stream_->next();
  auto piece = co_await async::with_deadline(clock_, clock_.now() + kStall, std::move(reading));
  if (!piece.ok()) {
    co_return refuse(broken(piece.error()));
  }
  if (!piece->empty() && check_.feed(*piece)) {
    co_return piece;
  }
  const auto verdict = check_.finish();
  if (!verdict.ok()) {
    co_return refuse(doubt(verdict));
  }
  stream_.reset();
  auto asking = last_word_();
  auto trouble = co_await std::move(asking);
  if (trouble) {
    co_return refuse(std::move(*trouble));
  }
  released_ = true;
  co_return std::string();
}

std::string CheckedStream::sha256() const {
  return released_ ? check_.facts().digest.substr(kAlgorithm.size()) : std::string();
}

Error CheckedStream::refuse(Trouble trouble) {
  stream_.reset();
  trouble_ = std::move(trouble);
  return make_error(ErrorKind::Malformed, trouble_->message, trouble_->reason);
}

}  // namespace baokeeper::job
