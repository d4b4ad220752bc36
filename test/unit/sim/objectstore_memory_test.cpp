// The store in memory keeps the contract that the real ones are held to.
#include "coro.hpp"
#include "sim/objectstore/memory_store.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/objectstore/problem.hpp"

namespace baokeeper::sim {
namespace objectstore_memory_test {

using namespace objectstore;

class Pieces final : public Content {
 public:
  explicit Pieces(std::vector<Result<std::string>> pieces) : pieces_(std::move(pieces)) {}
  async::Task<Result<std::string>> next() override {
    Result<std::string> piece = at_ < pieces_.size() ? pieces_[at_] : Result<std::string>("");
    ++at_;
    co_return piece;
  }
  std::string sha256() const override { return digest; }
  std::string digest;

 private:
  std::vector<Result<std::string>> pieces_;
  std::size_t at_ = 0;
};

async::Task<Result<std::string>> read_all(Download& download) {
  std::string all;
  for (;;) {
    const Result<std::string> piece = co_await download.next();
    if (!piece.ok() || piece->empty()) {
      co_return piece.ok() ? Result<std::string>(all) : piece;
    }
    all += *piece;
  }
}

struct MemoryStoreTest : test::CoroTest {
  MemoryStore store{clock, 2};
};

CORO_TEST_F(MemoryStoreTest, KeepsWhatIsPut) {
  Pieces content({std::string("one "), std::string("two")});
  content.digest = sha256_hex("one two");
  Metadata metadata{{"version", "2.7.2"}};
  const auto stored = co_await store.put_stream("a/b", content, metadata);
  CO_ASSERT_OK(stored);
  EXPECT_EQ(stored->size, 7u);
  const auto download = co_await store.get_stream("a/b");
  CO_ASSERT_OK(download);
  EXPECT_EQ((*download)->info().sha256, content.digest);
  EXPECT_EQ((*download)->info().metadata, metadata);
  const auto bytes = co_await read_all(**download);
  CO_ASSERT_OK(bytes);
  EXPECT_EQ(*bytes, "one two");
}

CORO_TEST_F(MemoryStoreTest, ContentThatEndsInAnErrorNeverAppears) {
  Pieces content({std::string("one "),
                  make_error(ErrorKind::Malformed, "not a snapshot", Reason::from_text("Bad"))});
  const auto stored = co_await store.put_stream("a/b", content, {});
  CO_ASSERT_FALSE(stored.ok());
  EXPECT_EQ(stored.error().reason, "Bad");
  EXPECT_TRUE(store.objects().empty());
}

CORO_TEST_F(MemoryStoreTest, OverwritesNothing) {
  store.place("a/b", "old");
  Pieces content({std::string("new")});
  const auto stored = co_await store.put_stream("a/b", content, {});
  CO_ASSERT_FALSE(stored.ok());
  EXPECT_EQ(problem_of(stored.error()), Problem::ObjectExists);
  EXPECT_EQ(store.objects().at("a/b").bytes, "old");
}

CORO_TEST_F(MemoryStoreTest, ListsInPagesByPrefix) {
  for (const char* key : {"a/1", "a/2", "a/3", "b/1", "a/4", "a/5"}) {
    store.place(key, key);
  }
  const auto all = co_await list_all(store, "a/", 5);
  CO_ASSERT_OK(all);
  std::string keys;
  for (const auto& object : *all) {
    keys += object.key + " ";
  }
  EXPECT_EQ(keys, "a/1 a/2 a/3 a/4 a/5 ");
  const auto too_many = co_await list_all(store, "a/", 4);
  CO_ASSERT_FALSE(too_many.ok());
  EXPECT_EQ(problem_of(too_many.error()), Problem::TooLarge);
}

CORO_TEST_F(MemoryStoreTest, RemovesAndSaysWhatIsMissing) {
  store.place("a/b", "x");
  const auto removed = co_await store.remove("a/b");
  const auto again = co_await store.remove("a/b");
  EXPECT_TRUE(removed.ok() && again.ok());
  const auto info = co_await store.head("a/b");
  CO_ASSERT_FALSE(info.ok());
  EXPECT_EQ(problem_of(info.error()), Problem::ObjectMissing);
}

CORO_TEST_F(MemoryStoreTest, FaultsStrikeWhereTheyAreTold) {
  const Error error = make_problem(Problem::OutcomeUnknown, "lost");
  store.add_fault({MemoryStore::Call::Put, MemoryStore::When::After, error});
  Pieces content({std::string("new")});
  const auto stored = co_await store.put_stream("a/b", content, {});
  CO_ASSERT_FALSE(stored.ok());
  EXPECT_TRUE(store.objects().contains("a/b"));
  store.place("c", std::string(300u << 10, 'x'));
  store.add_fault({MemoryStore::Call::Get, MemoryStore::When::Halfway, error});
  const auto download = co_await store.get_stream("c");
  CO_ASSERT_OK(download);
  const auto bytes = co_await read_all(**download);
  CO_ASSERT_FALSE(bytes.ok());
  EXPECT_EQ(bytes.error().reason, "OutcomeUnknown");
}

}  // namespace objectstore_memory_test
}  // namespace baokeeper::sim
