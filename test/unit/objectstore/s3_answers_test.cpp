#include "s3/s3_answers.hpp"

#include "digest.hpp"
#include "s3/parts_verifier.hpp"
#include "transfer/part_plan.hpp"

#include <gtest/gtest.h>

namespace baokeeper::objectstore {
namespace s3_answers_test {

std::optional<Problem> judged(int status, const std::string& body, bool success_may_fail = false) {
  Call call;
  call.success_may_fail = success_may_fail;
  net::HttpResponse answer;
  answer.status = status;
  answer.body = body;
  const auto verdict = judge_s3(call, answer);
  return verdict ? std::optional(verdict->problem) : std::nullopt;
}

std::string document(const std::string& code) { return "<Error><Code>" + code + "</Code></Error>"; }

TEST(S3Answers, CodesCountBeforeStatuses) {
  EXPECT_EQ(judged(200, ""), std::nullopt);
  EXPECT_EQ(judged(204, document("AccessDenied")), std::nullopt);
  EXPECT_EQ(judged(404, document("NoSuchBucket")), Problem::BucketMissing);
  EXPECT_EQ(judged(404, document("NoSuchKey")), Problem::ObjectMissing);
  EXPECT_EQ(judged(404, ""), Problem::ObjectMissing);
  EXPECT_EQ(judged(403, document("RequestTimeTooSkewed")), Problem::ClockWrong);
  EXPECT_EQ(judged(403, document("SignatureDoesNotMatch")), Problem::CredentialsRefused);
  EXPECT_EQ(judged(400, document("ExpiredToken")), Problem::CredentialsExpired);
  EXPECT_EQ(judged(403, document("Whatever")), Problem::AccessDenied);
  EXPECT_EQ(judged(400, document("AuthorizationHeaderMalformed")), Problem::RegionWrong);
  EXPECT_EQ(judged(507, ""), Problem::StoreFull);
  EXPECT_EQ(judged(599, "<html>"), Problem::StoreFailing);
  EXPECT_EQ(judged(418, "<Error>"), Problem::RequestInvalid);
  EXPECT_EQ(judged(403, "<ErrorResponse><Error><Code>ExpiredToken</Code></Error></ErrorResponse>"),
            Problem::CredentialsExpired);
  EXPECT_EQ(judged(200, document("InternalError"), true), Problem::StoreFailing);
  EXPECT_EQ(judged(200, "<CompleteMultipartUploadResult/>", true), std::nullopt);
}

TEST(S3Answers, Lists) {
  const auto page = read_s3_list(
      "<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>a&amp;b"
      "</NextContinuationToken><Contents><Key>k</Key><Size>7</Size><LastModified>"
      "2009-10-12T17:50:30.000Z</LastModified></Contents></ListBucketResult>");
  ASSERT_TRUE(page.ok());
  EXPECT_EQ(page->next, "a&b");
  ASSERT_EQ(page->objects.size(), 1u);
  EXPECT_EQ(page->objects[0].size, 7u);
  for (const char* bad : {"",
                          "<ListBucketResult>",
                          "<Other/>",
                          "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
                          "<ListBucketResult><Contents><Key>k</Key></Contents></ListBucketResult>",
                          "<ListBucketResult><Contents><Key>k</Key><Size>-7</"
                          "Size><LastModified>2009-10-12T17:50:30.000Z"
                          "</LastModified></Contents></ListBucketResult>"}) {
    const auto refused = read_s3_list(bad);
    ASSERT_FALSE(refused.ok()) << bad;
    EXPECT_EQ(problem_of(refused.error()), Problem::AnswerMalformed);
  }
}

TEST(S3Answers, UploadsOfOneKey) {
  const std::string body =
      "<R><Upload><Key>k</Key><UploadId>1</UploadId></Upload><Upload><Key>k2</Key><UploadId>2</"
      "UploadId>"
      "</Upload><Upload><Key>k</Key><UploadId>3</UploadId></Upload></R>";
  EXPECT_EQ(read_upload_ids(body, "k"), (std::vector<std::string>{"1", "3"}));
  EXPECT_TRUE(read_upload_ids("<R>", "k").empty());
}

TEST(S3Answers, UploadIds) {
  EXPECT_EQ(read_upload_id("<R><UploadId>x&lt;y</UploadId></R>").value(), "x<y");
  EXPECT_FALSE(read_upload_id("<R/>").ok());
  EXPECT_FALSE(read_upload_id("{}").ok());
}

TEST(S3Answers, CompletionNamesPartsAndTheirChecksums) {
  const std::vector<StoredPart> parts{{"\"a\"", std::string(4, '\1')}, {"\"b&\"", ""}};
  EXPECT_EQ(complete_body(parts),
            "<CompleteMultipartUpload xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
            "<Part><ChecksumCRC32C>AQEBAQ==</ChecksumCRC32C>"
            "<ETag>\"a\"</ETag><PartNumber>1</PartNumber></Part>"
            "<Part><ETag>\"b&amp;\"</ETag><PartNumber>2</PartNumber></Part>"
            "</CompleteMultipartUpload>");
  EXPECT_TRUE(composite_checksum(Algorithm::Crc32c, parts).ends_with("==-2"));
}

// Snapshots that were stored with SHA-256 are checked as ever.
TEST(PartsVerifier, KnowsAnObjectByItsParts) {
  const std::string bytes = std::string(5 << 20, 'a') + std::string(5 << 20, 'b') + "c";
  for (const auto& [algorithm, header] : {std::pair{Algorithm::Sha256, "x-amz-checksum-sha256"},
                                          {Algorithm::Crc32c, "x-amz-checksum-crc32c"}}) {
    std::vector<StoredPart> parts;
    for (std::size_t at = 0; at < bytes.size(); at += 5 << 20) {
      parts.push_back({{}, digest_of(algorithm, bytes.substr(at, 5 << 20))});
    }
    const std::string checksum = composite_checksum(algorithm, parts);
    const auto verifier_of = [name = header](const ObjectInfo& info, const std::string& told) {
      net::Headers headers;
      headers.add(name, told);
      return verify_parts(info, headers);
    };
    ObjectInfo info;
    info.size = bytes.size();
    info.metadata["partsize"] = std::to_string(5 << 20);
    for (const std::size_t piece : {std::size_t{700'001}, bytes.size()}) {
      for (const bool spoiled : {false, true}) {
        const auto verifier = verifier_of(info, checksum);
        ASSERT_NE(verifier, nullptr);
        std::string came = bytes;
        came[6 << 20] ^= spoiled ? 1 : 0;
        for (std::size_t at = 0; at < came.size(); at += piece) {
          verifier->take(std::string_view(came).substr(at, piece));
        }
        EXPECT_EQ(verifier->is_right(), !spoiled);
      }
    }
    EXPECT_EQ(verifier_of(info, ""), nullptr);
    EXPECT_EQ(verifier_of(info, checksum.substr(0, checksum.size() - 1) + "4"), nullptr)
        << "copied in other parts";
    // The first releases doubled the size of parts after every thousand.
    info.size = std::uint64_t{5 << 20} * 1002;
    const auto many = checksum.substr(0, checksum.rfind('-'));
    EXPECT_EQ(verifier_of(info, many + "-1001") != nullptr, algorithm == Algorithm::Sha256);
    EXPECT_EQ(verifier_of(info, many + "-1002") != nullptr, algorithm == Algorithm::Crc32c);
    info.metadata["partsize"] = "1";
    EXPECT_EQ(verifier_of(info, checksum), nullptr);
    info.metadata.clear();
    EXPECT_EQ(verifier_of(info, checksum), nullptr);
  }
}

}  // namespace s3_answers_test
}  // namespace baokeeper::objectstore
