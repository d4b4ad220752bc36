// What becomes of an upload when the store, or its content, fails at the worst moment.
#include "fake_s3.hpp"

#include "baokeeper/base/hash.hpp"

namespace baokeeper::test {
namespace s3_upload_test {

using namespace objectstore;

constexpr std::size_t kPart = kLeastPartSize;

std::string bytes(std::size_t size) {
  std::string made(size, '\0');
  for (std::size_t i = 0; i < size; ++i) {
    made[i] = static_cast<char>(i * 131 + (i >> 12));
  }
  return made;
}

std::optional<Problem> problem(const Result<ObjectInfo>& result) {
  if (result.ok()) {
    return std::nullopt;
  }
  for (const char* secret : {"very-secret", "do-not-show-me", "AWS4-HMAC"}) {
    EXPECT_EQ(result.error().message.find(secret), std::string::npos) << result.error().message;
  }
  EXPECT_NE(result.error().message.find(" k "), std::string::npos) << result.error().message;
  EXPECT_NE(result.error().message.find("bucket bbb at 127.0.0.1"), std::string::npos);
  return problem_of(result.error());
}

class S3UploadTest : public FakeS3 {
 protected:
  void expect_nothing_left() {
    EXPECT_TRUE(objects_.empty());
    EXPECT_TRUE(uploads_.empty()) << "an upload was not taken back";
  }
  std::string large_ = bytes(3 * kPart + 1000);
};

TEST_F(S3UploadTest, SmallIsOnePutWithItsDigests) {
  ASSERT_TRUE(put("hello").ok());
  ASSERT_EQ(requests_.size(), 1u);
  const net::Headers& sent = headers_[0];
  EXPECT_EQ(sent.get("If-None-Match"), "*");
  EXPECT_EQ(sent.get("x-amz-content-sha256"), sha256_hex("hello"));
  EXPECT_EQ(sent.get("x-amz-checksum-crc32c"), "mnG7TA==");
  EXPECT_TRUE(sent.get("Authorization").starts_with("AWS4-HMAC-SHA256 Credential=id/"));
}

TEST_F(S3UploadTest, PartsGoSideBySideButNoMoreThanAllowed) {
  for (const unsigned at_once : {1u, 3u}) {
    Target narrow = target();
    narrow.concurrency = at_once;
    open(narrow);
    objects_.clear();
    ASSERT_TRUE(put(large_).ok());
    EXPECT_TRUE(objects_.at("k").bytes == large_);
  }
  EXPECT_EQ(count("POST k?uploads="), 2);
  EXPECT_EQ(count("PUT k?partNumber="), 8);
  EXPECT_EQ(count("POST k?uploadId="), 2);
}

TEST_F(S3UploadTest, WhatPassesByItselfIsTriedAgain) {
  for (const char* request : {"POST k?uploads=", "PUT k?partNumber=2", "POST k?uploadId="}) {
    for (const auto& [status, code] : {std::pair{500, "InternalError"},
                                       {503, "SlowDown"},
                                       {429, "TooManyRequests"},
                                       {400, "RequestTimeout"},
                                       {400, "BadDigest"}}) {
      objects_.clear();
      mishaps_ = {{.request = request, .status = status, .code = code, .times = 2}};
      const auto stored = put(large_);
      ASSERT_TRUE(stored.ok()) << request << code << stored.error().message;
      EXPECT_TRUE(objects_.at("k").bytes == large_);
    }
  }
}

TEST_F(S3UploadTest, PatienceEnds) {
  for (const auto& [status, code, expected] :
       {std::tuple{500, "InternalError", Problem::StoreFailing},
        {503, "SlowDown", Problem::Throttled}}) {
    mishaps_ = {{.request = "PUT k?partNumber=2", .status = status, .code = code, .times = 1000}};
    EXPECT_EQ(problem(put(large_)), expected);
    expect_nothing_left();
  }
}

TEST_F(S3UploadTest, ARefusedPartTakesTheUploadBack) {
  mishaps_ = {{.request = "PUT k?partNumber=3", .status = 403, .code = "AccessDenied"}};
  EXPECT_EQ(problem(put(large_)), Problem::AccessDenied);
  expect_nothing_left();
}

TEST_F(S3UploadTest, AnUploadThatIsStillBusyIsTakenBackOnceMore) {
  mishaps_ = {{.request = "PUT k?partNumber=3", .status = 403, .code = "AccessDenied"},
              {.request = "DELETE k?uploadId=", .status = 500, .code = "InternalError"}};
  EXPECT_EQ(problem(put(large_)), Problem::AccessDenied);
  expect_nothing_left();
  EXPECT_GE(count("DELETE k?uploadId="), 3) << "until it is no longer known";
}

TEST_F(S3UploadTest, ContentThatEndsInAnErrorIsTakenBack) {
  for (const std::size_t size : {std::size_t{0}, std::size_t{10}, large_.size()}) {
    const auto stored =
        put(large_.substr(0, size),
            make_error(ErrorKind::Malformed, "no snapshot", Reason::from_text("Mine")));
    ASSERT_FALSE(stored.ok());
    EXPECT_EQ(stored.error().reason, "Mine");
    expect_nothing_left();
  }
  EXPECT_EQ(count("POST k?uploadId="), 0) << "never completed";
}

TEST_F(S3UploadTest, AMemoryErrorIsNotSent) {
  PiecewiseContent content("hello", {});
  content.digest = sha256_hex("other");
  EXPECT_EQ(problem(await(store_->put_stream("k", content, {}))), Problem::ChecksumMismatch);
  EXPECT_TRUE(requests_.empty());
}

TEST_F(S3UploadTest, APartThatArrivedChangedIsNotTaken) {
  spoil_checksum_ = "mnG7TA==";
  EXPECT_EQ(problem(put(large_)), Problem::ChecksumMismatch);
  expect_nothing_left();
}

TEST_F(S3UploadTest, SomebodyElsesObjectStays) {
  objects_["k"].bytes = "theirs";
  EXPECT_EQ(problem(put("mine")), Problem::ObjectExists);
  EXPECT_EQ(problem(put(large_)), Problem::ObjectExists);
  EXPECT_EQ(objects_.at("k").bytes, "theirs");
  EXPECT_TRUE(uploads_.empty());
}

TEST_F(S3UploadTest, ALostAnswerToAPutIsLookedUp) {
  mishaps_ = {{.request = "PUT k", .has_effect = true, .loses_answer = true}};
  const auto stored = put("hello");
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_EQ(stored->size, 5u);
  EXPECT_TRUE(stored->metadata.empty()) << "what is ours is not shown";
  EXPECT_EQ(count("PUT k"), 2) << "the second meets what the first has made";
  EXPECT_EQ(count("HEAD k"), 1);
}

TEST_F(S3UploadTest, ALostAnswerToTheLastRequestIsLookedUp) {
  mishaps_ = {{.request = "POST k?uploadId=", .has_effect = true, .loses_answer = true}};
  const auto stored = put(large_);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_EQ(stored->size, large_.size());
  EXPECT_EQ(count("DELETE"), 0);
}

TEST_F(S3UploadTest, ALostAnswerAndSomebodyElsesObject) {
  mishaps_ = {{.request = "PUT k", .loses_answer = true}};
  before_ = [this](const std::string& request) {
    if (request == "PUT k" && count("PUT k") == 2) {
      objects_["k"].bytes = "theirs";
    }
  };
  EXPECT_EQ(problem(put("hello")), Problem::ObjectExists);
}

TEST_F(S3UploadTest, WithoutAnAnswerToTheLookUpTheOutcomeIsUnknown) {
  mishaps_ = {{.request = "POST k?uploadId=", .has_effect = true, .loses_answer = true, .times = 3},
              {.request = "HEAD k", .status = 503, .code = "SlowDown", .times = 3}};
  EXPECT_EQ(problem(put(large_)), Problem::OutcomeUnknown);
}

TEST_F(S3UploadTest, AnUploadWhoseIdWasLostIsTakenBackToo) {
  mishaps_ = {{.request = "POST k?uploads=", .has_effect = true, .loses_answer = true}};
  ASSERT_TRUE(put(large_).ok());
  EXPECT_TRUE(uploads_.empty());
  EXPECT_TRUE(objects_.at("k").bytes == large_);
  objects_.clear();
  mishaps_ = {
      {.request = "POST k?uploads=", .has_effect = true, .loses_answer = true, .times = 1000}};
  EXPECT_EQ(problem(put(large_)), Problem::OutcomeUnknown);
  expect_nothing_left();
}

TEST_F(S3UploadTest, AStoreThatKnowsNoConditionsIsAskedFirst) {
  Mishap unknown{.status = 501, .code = "NotImplemented", .conditional = true, .times = 100};
  unknown.request = "PUT k";
  mishaps_.push_back(unknown);
  unknown.request = "POST k?uploadId=";
  mishaps_.push_back(unknown);
  for (const std::string& bytes : {std::string("hello"), large_}) {
    objects_.clear();
    const auto stored = put(bytes);
    ASSERT_TRUE(stored.ok()) << stored.error().message;
    EXPECT_TRUE(objects_.at("k").bytes == bytes);
    objects_["k"].bytes = "theirs";
    EXPECT_EQ(problem(put(bytes)), Problem::ObjectExists);
    EXPECT_EQ(objects_.at("k").bytes, "theirs");
    EXPECT_TRUE(uploads_.empty());
  }
}

// Backblaze B2 answers 400 to any of them, also when an object is read; others 501.
TEST_F(S3UploadTest, AStoreThatKnowsNoChecksumsIsSentNone) {
  for (const int status : {400, 501}) {
    open(target());
    refused_headers_ = "x-amz-checksum-";
    refused_status_ = status;
    for (const std::string& bytes : {std::string("hello"), large_}) {
      objects_.clear();
      requests_.clear();
      headers_.clear();
      const auto stored = put(bytes);
      ASSERT_TRUE(stored.ok()) << stored.error().message;
      EXPECT_TRUE(objects_.at("k").bytes == bytes);
      for (const auto& headers : headers_) {
        EXPECT_NE(headers.get("x-amz-content-sha256"), "UNSIGNED-PAYLOAD") << "nothing guards it";
      }
    }
    open(target());
    const auto read = await(store_->get_stream("k"));
    ASSERT_TRUE(read.ok()) << read.error().message;
  }
}

// Cloudflare R2 takes no others.
TEST_F(S3UploadTest, PartsAreEquallyLargeButTheLast) {
  ASSERT_TRUE(put(large_).ok());
  EXPECT_EQ(part_sizes_, (std::set<std::size_t>{1000, kPart}));
}

TEST_F(S3UploadTest, ABucketElsewhereIsToldWithItsRegion) {
  mishaps_ = {{.request = "PUT k", .status = 301, .code = "PermanentRedirect"}};
  const auto stored = put("hello");
  EXPECT_EQ(problem(stored), Problem::RegionWrong);
  EXPECT_NE(stored.error().message.find("it is in eu-west-1"), std::string::npos);
}

TEST_F(S3UploadTest, ASuccessThatIsAnErrorIsNone) {
  mishaps_ = {{.request = "POST k?uploadId=", .status = 200, .code = "InternalError", .times = 1}};
  EXPECT_TRUE(put(large_).ok()) << "tried again";
  objects_.clear();
  mishaps_ = {{.request = "POST k?uploadId=", .status = 200, .code = "AccessDenied", .times = 1}};
  EXPECT_EQ(problem(put(large_)), std::nullopt) << "no code that is known for good: tried again";
  objects_.clear();
  mishaps_ = {{.request = "POST k?uploadId=", .status = 200, .code = "NoSuchBucket", .times = 1}};
  EXPECT_EQ(problem(put(large_)), Problem::BucketMissing);
  expect_nothing_left();
}

TEST_F(S3UploadTest, KeysAndMetadataThatNoStoreKeepsAreNotSent) {
  PiecewiseContent content("hello", {});
  EXPECT_EQ(problem_of(await(store_->put_stream("/k", content, {})).error()),
            Problem::RequestInvalid);
  EXPECT_EQ(problem_of(await(store_->put_stream("k", content, {{"a-b", "c"}})).error()),
            Problem::RequestInvalid);
  EXPECT_TRUE(requests_.empty());
}

}  // namespace s3_upload_test
}  // namespace baokeeper::test
