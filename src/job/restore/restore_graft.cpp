#include "restore_graft.hpp"

#include <utility>

namespace baokeeper::job {
namespace {

class ProbeBytes final : public bao::Stream {
 public:
  explicit ProbeBytes(std::string bytes) : bytes_(std::move(bytes)) {}
  async::Task<Result<std::string>> next() override { co_return std::exchange(bytes_, {}); }

 private:
  std::string bytes_;
};

class GraftedBytes final : public bao::Stream {
 public:
  GraftedBytes(std::unique_ptr<bao::Stream> source,
               const snapshot::Survey& survey,
               std::string recovery,
               snapshot::Keep keep)
      : source_(std::move(source)), graft_(survey, std::move(recovery), std::move(keep)) {}

  std::uint64_t size() const { return graft_.size(); }

  async::Task<Result<std::string>> next() override {
    while (source_) {
      const auto piece = co_await source_->next();
      CO_RETURN_IF_ERROR(piece);
      if (piece->empty()) {
        source_.reset();
        co_return graft_.finish();
      }
      auto made = graft_.feed(*piece);
      if (!made.ok() || !made->empty()) {
        co_return made;
      }
    }
    co_return std::string();
  }

 private:
  std::unique_ptr<bao::Stream> source_;
  snapshot::Graft graft_;
};

async::Task<Result<snapshot::Survey>> survey_of(std::unique_ptr<bao::Stream> source,
                                                snapshot::Keep keep) {
  snapshot::Surveyor surveyor(std::move(keep));
  for (;;) {
    const auto piece = co_await source->next();
    CO_RETURN_IF_ERROR(piece);
    if (piece->empty()) {
      co_return surveyor.finish();
    }
    const auto fed = surveyor.feed(*piece);
    CO_RETURN_IF_ERROR(fed);
  }
}

/// A server opens the sealed checksums before it compares them with the data, so the second
/// complaint means that the first step has worked.
async::Task<Result<Done>> check_seal(bao::Client& client,
                                     bao::Endpoint at,
                                     bao::Token token,
                                     std::string probe) {
  const std::uint64_t size = probe.size();
  ProbeBytes content(std::move(probe));
  const auto answer =
      co_await client.restore(std::move(at), std::move(token), content, size, false);
  if (answer.ok()) {
    co_return make_error(ErrorKind::Internal, "the server took an archive without data");
  }
  const std::string& words = answer.error().message;
  if (words.find("hash check failed") != std::string::npos) {
    co_return Done{};
  }
  if (words.find("different autoseal key") == std::string::npos) {
    co_return answer.error();
  }
  co_return make_error(ErrorKind::Invalid,
                       "the snapshot needs a seal key that the cluster does not have. Choose a "
                       "later snapshot, or name the key in spec.unseal.static.previousKeySecretRef",
                       "SealMismatch");
}

}  // namespace

async::Task<Result<Grafted>> graft_for(bao::Client& client,
                                       bao::Endpoint at,
                                       bao::Token token,
                                       const StagedFile& file,
                                       snapshot::Keep keep) {
  const auto staged = co_await survey_of(file.read(), keep);
  CO_RETURN_IF_ERROR(staged);
  const auto fits = co_await check_seal(client, at, token, snapshot::seal_probe(*staged));
  CO_RETURN_IF_ERROR(fits);
  auto own = co_await client.snapshot(std::move(at), std::move(token));
  CO_RETURN_IF_ERROR(own);
  const auto empty = co_await survey_of(std::move(own).value(), keep);
  CO_RETURN_IF_ERROR(empty);
  if (empty->recovery.empty()) {
    co_return make_error(ErrorKind::Misconfigured, "the empty copy has no recovery key");
  }
  auto content = std::make_unique<GraftedBytes>(file.read(), *staged, empty->recovery, keep);
  const std::uint64_t size = content->size();
  co_return Grafted{std::move(content), size};
}

}  // namespace baokeeper::job
