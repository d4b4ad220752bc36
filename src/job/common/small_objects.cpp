#include "small_objects.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <utility>

namespace baokeeper::job {
namespace {

class Text final : public objectstore::Content {
 public:
  explicit Text(std::string text) : text_(std::move(text)), digest_(sha256_hex(text_)) {}
  async::Task<Result<std::string>> next() override { co_return std::exchange(text_, {}); }
  std::string sha256() const override { return digest_; }

 private:
  std::string text_;
  std::string digest_;
};

}  // namespace

async::Task<Result<Done>> put_text(objectstore::Store& store, std::string key, std::string text) {
  Text content(text);
  const auto put = co_await store.put_stream(key, content, {});
  if (put.ok()) {
    co_return Done{};
  }
  const auto problem = objectstore::problem_of(put.error());
  if (problem == objectstore::Problem::OutcomeUnknown ||
      problem == objectstore::Problem::ObjectExists) {
    auto reading = get_text(store, key, text.size());
    const auto there = co_await std::move(reading);
    if (there.ok() && *there == text) {
      co_return Done{};
    }
  }
  co_return put.error();
}

async::Task<Result<std::string>> get_text(objectstore::Store& store,
                                          std::string key,
                                          std::size_t limit) {
  const auto download = co_await store.get_stream(key);
  CO_RETURN_IF_ERROR(download);
  std::string text;
  for (;;) {
    const auto piece = co_await (*download)->next();
    CO_RETURN_IF_ERROR(piece);
    if (piece->empty()) {
      co_return text;
    }
    text += *piece;
    if (text.size() > limit) {
      co_return objectstore::make_problem(
          objectstore::Problem::TooLarge,
          key + " has more than " + std::to_string(limit) + " bytes");
    }
  }
}

}  // namespace baokeeper::job
