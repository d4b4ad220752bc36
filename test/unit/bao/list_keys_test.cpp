// A list that is read while it arrives: its pieces may end anywhere, and one that is cut is none.
#include "../../../src/bao/list_keys.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <gtest/gtest.h>

namespace baokeeper::bao {
namespace list_keys_test {

class Pieces final : public Stream {
 public:
  Pieces(std::string_view text, std::size_t size) : text_(text), size_(size) {}
  async::Task<Result<std::string>> next() override {
    std::string piece(text_.substr(0, size_));
    text_.remove_prefix(piece.size());
    co_return piece;
  }

 private:
  std::string_view text_;
  std::size_t size_;
};

async::Task<void> read_into(Stream& answer, std::string& keys) {
  const auto read =
      co_await read_keys(answer, [&keys](std::string_view key) { keys.append(key).append(";"); });
  keys = read ? keys : "unknown";
}

std::string keys_in(std::string_view text, std::size_t size) {
  boost::asio::io_context context;
  Pieces answer(text, size);
  std::string keys;
  auto done = boost::asio::co_spawn(context, read_into(answer, keys), boost::asio::use_future);
  context.run();
  done.get();
  return keys;
}

constexpr std::string_view kAnswer =
    R"({"request_id": "a", "data": {"key_info": {"keys": ["no"]}, "keys": ["first", "b\u00fcro/"]}, "warnings": ["no"], "n": 12})";

TEST(ListKeys, ComeWholeHoweverTheAnswerIsCut) {
  for (std::size_t size = 1; size <= kAnswer.size(); ++size) {
    EXPECT_EQ(keys_in(kAnswer, size), "first;büro/;") << size;
  }
}

TEST(ListKeys, AreUnknownWhereTheAnswerEndsEarlyOrHasNoData) {
  for (std::size_t length = 0; length < kAnswer.size(); ++length) {
    EXPECT_EQ(keys_in(kAnswer.substr(0, length), 7), "unknown") << length;
  }
  EXPECT_EQ(keys_in("{}", 7), "unknown");
}

}  // namespace list_keys_test
}  // namespace baokeeper::bao
