// What objectstore::Store promises, asked of a real server. The runner (run.py) starts it, says
// where it is, and afterwards looks for what was left behind.
#include "reason_matchers.hpp"
#include "surroundings.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/hash.hpp"

#include <fstream>

namespace baokeeper::test {
namespace store_contract_test {

using namespace objectstore;

constexpr std::size_t kPart = kLeastPartSize;

TEST_F(StoreContract, SmallObjectThereAndBack) {
  const std::string bytes = noise(100'000);
  GivenContent content(bytes);
  content.digest = sha256_hex(bytes);
  const Metadata metadata{{"clusterid", "3f2a-b c"}, {"version", "2.7.2"}};
  const auto stored = put(key(), content, metadata);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_EQ(stored->size, bytes.size());
  const auto info = await(store_->head(key()));
  ASSERT_TRUE(info.ok()) << info.error().message;
  EXPECT_EQ(info->key, key());
  EXPECT_EQ(info->size, bytes.size());
  EXPECT_EQ(info->sha256, content.digest);
  EXPECT_EQ(info->metadata, metadata);
  const auto age = std::chrono::system_clock::now() - info->modified;
  EXPECT_LT(std::chrono::abs(age), std::chrono::minutes(10));
  const auto read = get(key());
  ASSERT_TRUE(read.ok()) << read.error().message;
  EXPECT_TRUE(*read == bytes);
}

TEST_F(StoreContract, ObjectsOfEverySizeAroundTheParts) {
  for (const std::size_t size : {std::size_t{0},
                                 std::size_t{1},
                                 kPart - 1,
                                 kPart,
                                 kPart + 1,
                                 3 * kPart,
                                 4 * kPart + 12345}) {
    const std::string bytes = noise(size, size + 1);
    const std::string name = key(std::to_string(size));
    GivenContent content(bytes);
    content.digest = sha256_hex(bytes);
    const auto stored = put(name, content);
    ASSERT_TRUE(stored.ok()) << size << ": " << stored.error().message;
    EXPECT_EQ(stored->size, size);
    const auto info = await(store_->head(name));
    ASSERT_TRUE(info.ok()) << size << ": " << info.error().message;
    EXPECT_EQ(info->size, size);
    const bool keeps_digest = setting("STORE_PROVIDER") != "s3" || size < kPart;
    EXPECT_EQ(info->sha256, keeps_digest ? content.digest : "") << size;
    const auto read = get(name);
    ASSERT_TRUE(read.ok()) << size << ": " << read.error().message;
    EXPECT_TRUE(*read == bytes) << size;
  }
}

TEST_F(StoreContract, OnePartAfterTheOther) {
  Target narrow = target();
  narrow.concurrency = 1;
  store_ = open(narrow);
  const std::string bytes = noise(3 * kPart + 7);
  const auto stored = put(key(), bytes);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  const auto read = get(key());
  ASSERT_TRUE(read.ok()) << read.error().message;
  EXPECT_TRUE(*read == bytes);
}

TEST_F(StoreContract, ContentThatIsNotVerifiedNeverAppears) {
  for (const std::size_t size : {std::size_t{0}, std::size_t{1000}, kPart, 2 * kPart + 5}) {
    const std::string name = key(std::to_string(size));
    GivenContent content(
        noise(size), make_error(ErrorKind::Malformed, "no snapshot", Reason::from_text("Mine")));
    const auto stored = put(name, content);
    ASSERT_FALSE(stored.ok());
    EXPECT_EQ(stored.error().reason, "Mine");
    EXPECT_EQ(problem(await(store_->head(name))), Problem::ObjectMissing) << size;
  }
}

TEST_F(StoreContract, OverwritesNothing) {
  ASSERT_TRUE(put(key(), "first").ok());
  for (const std::size_t size : {std::size_t{10}, 2 * kPart}) {
    const auto again = put(key(), noise(size));
    EXPECT_EQ(problem(again), Problem::ObjectExists)
        << size << ": " << (again.ok() ? "stored" : again.error().message);
  }
  const auto read = get(key());
  ASSERT_TRUE(read.ok());
  EXPECT_TRUE(*read == "first");
}

TEST_F(StoreContract, SaysWhatIsMissing) {
  EXPECT_EQ(problem(await(store_->head(key()))), Problem::ObjectMissing);
  EXPECT_EQ(problem(get(key())), Problem::ObjectMissing);
  EXPECT_TRUE(await(store_->remove(key())).ok());
}

// The runner says where the server keeps objects as files.
TEST_F(StoreContract, WhatIsNoLongerWhatWasStoredIsNoticed) {
  for (const std::size_t size : {std::size_t{100'000}, 3 * kPart + 77}) {
    const std::string name = key(std::to_string(size));
    GivenContent content(noise(size));
    content.digest = sha256_hex(noise(size));
    ASSERT_TRUE(put(name, content).ok());
    ASSERT_TRUE(get(name).ok());
    std::fstream file(setting("STORE_FILES") + "/" + name, std::ios::in | std::ios::out);
    ASSERT_TRUE(file.is_open());
    file.seekp(static_cast<std::streamoff>(size - 10));
    file.put(static_cast<char>(noise(size)[size - 10] ^ 1));
    file.close();
    EXPECT_EQ(problem(get(name)), Problem::ChecksumMismatch) << size;
  }
}

TEST_F(StoreContract, RemovesForGood) {
  ASSERT_TRUE(put(key(), "x").ok());
  const auto removed = await(store_->remove(key()));
  ASSERT_TRUE(removed.ok()) << removed.error().message;
  EXPECT_EQ(problem(await(store_->head(key()))), Problem::ObjectMissing);
  EXPECT_TRUE(put(key(), "y").ok()) << "the key is free again";
}

TEST_F(StoreContract, KeysAreKeptAsTheyAre) {
  std::string names =
      "a b|a+b|a%20b|a=b&c=d|a(1)'!*~|$a,b;c:d@e|2025-01-15T03-00-00Z-1a2b3c4d.snap|#?a|a\"b<c>";
  for (std::size_t begin = 0; begin < names.size();) {
    const std::size_t end = std::min(names.find('|', begin), names.size());
    const std::string name = names.substr(begin, end - begin);
    begin = end + 1;
    const auto stored = put(key(name), name);
    ASSERT_TRUE(stored.ok()) << name << ": " << stored.error().message;
    const auto read = get(key(name));
    ASSERT_TRUE(read.ok()) << name << ": " << read.error().message;
    EXPECT_EQ(*read, name);
    const auto listed = await(list_all(*store_, key(name), 10));
    ASSERT_TRUE(listed.ok()) << name << ": " << listed.error().message;
    ASSERT_GE(listed->size(), 1u) << name;
    EXPECT_EQ(listed->front().key, key(name));
  }
}

TEST_F(StoreContract, ListsByPrefixInOrder) {
  for (const char* name : {"b", "a", "c/d", "ab"}) {
    ASSERT_TRUE(put(key(name), name).ok());
  }
  ASSERT_TRUE(put("ns/other-" + key().substr(3), "x").ok());
  const auto listed = await(list_all(*store_, key(""), 10));
  ASSERT_TRUE(listed.ok()) << listed.error().message;
  std::string names;
  for (const ObjectInfo& object : *listed) {
    names += object.key.substr(key("").size()) + " " + std::to_string(object.size) + ", ";
  }
  EXPECT_EQ(names, "a 1, ab 2, b 1, c/d 3, ");
  const auto none = await(list_all(*store_, key("zzz"), 10));
  ASSERT_TRUE(none.ok());
  EXPECT_TRUE(none->empty());
}

TEST_F(StoreContract, ListsMoreThanAPage) {
  for (int i = 0; i < 1003; ++i) {
    ASSERT_TRUE(put(key(std::to_string(10000 + i)), "x").ok());
  }
  const auto listed = await(list_all(*store_, key(""), 2000));
  ASSERT_TRUE(listed.ok()) << listed.error().message;
  ASSERT_EQ(listed->size(), 1003u);
  for (int i = 0; i < 1003; ++i) {
    ASSERT_EQ((*listed)[i].key, key(std::to_string(10000 + i)));
  }
}

TEST_F(StoreContract, SaysThatTheBucketIsMissing) {
  Target wrong = target();
  wrong.bucket = "no-such-bucket-here";
  store_ = open(wrong);
  for (const std::size_t size : {std::size_t{10}, 2 * kPart}) {
    const auto stored = put(key(), noise(size));
    EXPECT_EQ(problem(stored), Problem::BucketMissing)
        << (stored.ok() ? "stored" : stored.error().message);
  }
  EXPECT_EQ(problem(await(store_->list("", ""))), Problem::BucketMissing);
  EXPECT_EQ(problem(get(key())), Problem::BucketMissing);
}

TEST_F(StoreContract, SaysThatTheSecretIsWrong) {
  Target wrong = target();
  if (auto* key = std::get_if<AccessKey>(&wrong.credentials)) {
    key->secret = Sensitive<std::string>("wrong-secret-of-mine");
  } else if (auto* account = std::get_if<AzureAccountKey>(&wrong.credentials)) {
    account->key = Sensitive<std::string>("d3Jvbmctc2VjcmV0LW9mLW1pbmU=");
  }
  store_ = open(wrong);
  const auto stored = put(key(), "x");
  ASSERT_FALSE(stored.ok());
  EXPECT_EQ(problem(stored), Problem::CredentialsRefused) << stored.error().message;
  EXPECT_EQ(stored.error().message.find("wrong-secret"), std::string::npos);
  EXPECT_EQ(problem(get(key())), Problem::CredentialsRefused);
}

TEST_F(StoreContract, SaysThatNobodyIsThere) {
  Target wrong = target();
  wrong.endpoint = wrong.endpoint.substr(0, wrong.endpoint.rfind(':')) + ":1";
  wrong.patience.tries = 2;
  store_ = open(wrong);
  EXPECT_EQ(problem(put(key(), "x")), Problem::Unreachable);
}

TEST_F(StoreContract, RefusesAnotherCertificate) {
  Target wrong = target();
  wrong.ca_pem.clear();
  store_ = open(wrong);
  EXPECT_EQ(problem(put(key(), "x")), Problem::CertificateRefused);
  wrong.verify_certificate = false;
  store_ = open(wrong);
  EXPECT_TRUE(put(key(), "x").ok());
}

// STS takes the token of the pod for keys, and the store takes those.
TEST_F(StoreContract, KeysOfAWebIdentity) {
  Target lent = target();
  lent.credentials = WebIdentity{
      "arn:aws:iam::123456789012:role/backup", setting("STORE_TOKEN_FILE"), "", lent.endpoint};
  store_ = open(lent);
  const auto stored = put(key(), "x");
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_TRUE(get(key()).ok());
}

/// Waits for ever after its first parts.
class Endless final : public Content {
 public:
  explicit Endless(async::Clock& clock) : clock_(clock) {}
  async::Task<Result<std::string>> next() override {
    if (given_ < 3 * kPart) {
      given_ += kPart;
      co_return noise(kPart);
    }
    waits = true;
    co_await clock_.sleep_for(std::chrono::hours(1));
    co_return std::string();
  }
  bool waits = false;

 private:
  async::Clock& clock_;
  std::size_t given_ = 0;
};

async::Task<void> put_endless(Store& store, std::string key, Content& content) {
  auto putting = store.put_stream(key, content, {});
  const auto stored = co_await std::move(putting);
  EXPECT_FALSE(stored.ok()) << "it cannot end";
}

// The runner looks for parts that were left.
TEST_F(StoreContract, ACancelledUploadIsTakenBack) {
  Endless content(clock_);
  async::TaskGroup group(context_);
  group.spawn("put", put_endless(*store_, key(), content));
  while (!content.waits && context_.run_one_for(std::chrono::seconds(20)) != 0) {
  }
  ASSERT_TRUE(content.waits);
  boost::asio::post(context_, [&] { group.cancel(); });
  context_.restart();
  context_.run();
  EXPECT_EQ(group.size(), 0u);
  EXPECT_EQ(problem(await(store_->head(key()))), Problem::ObjectMissing);
}

}  // namespace store_contract_test
}  // namespace baokeeper::test
