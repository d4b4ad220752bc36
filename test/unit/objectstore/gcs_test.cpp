// Google Cloud Storage, played: resumable uploads that stumble, conditions, and the ways to sign
// in.
#include "digest.hpp"
#include "gcs/gcs_answers.hpp"
#include "gcs/gcs_store.hpp"
#include "gcs/google_tokens.hpp"
#include "unit/objectstore/real_time.hpp"
#include "uri.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <boost/json.hpp>
#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace baokeeper::test {
namespace gcs_test {

using namespace objectstore;

constexpr std::size_t kPart = kLeastPartSize;

std::string content(std::size_t size) {
  std::string made(size, '\0');
  for (std::size_t i = 0; i < size; ++i) {
    made[i] = static_cast<char>(i * 131 + (i >> 12));
  }
  return made;
}

class GcsTest : public RealTime {
 protected:
  GcsTest() : token_file_(::testing::TempDir() + "gcs-" + std::to_string(::getpid())) {
    port_ = serve([this](net::HttpRequest request) { return answer(std::move(request)); });
    open(with(Anonymous{}));
  }
  ~GcsTest() override { std::filesystem::remove(token_file_); }

  Target with(Credentials credentials) const {
    Target target = target_at(port_);
    target.provider = Provider::Gcs;
    target.credentials = std::move(credentials);
    return target;
  }
  std::string url() const { return "http://127.0.0.1:" + std::to_string(port_); }
  Result<ObjectInfo> put_with_digest(const std::string& bytes) {
    PiecewiseContent pieces(bytes, {});
    pieces.digest = sha256_hex(bytes);
    return await(store_->put_stream("k", pieces, {{"version", "1"}}));
  }

  struct Object {
    std::string bytes;
    boost::json::object metadata;
  };
  std::string token_file_;
  std::optional<Object> object_;
  std::optional<Object> session_;
  int sessions_ended_ = 0;
  // One each time a chunk comes: how many of its bytes are kept, and what is answered (0: the
  // truth, -1: nothing).
  std::vector<std::pair<std::size_t, int>> mishaps_;
  bool spoils_ = false;  // what is kept is not what came
  int patch_status_ = 200;
  int look_status_ = 0;
  std::vector<std::string> requests_;
  std::vector<std::string> ranges_;
  std::vector<net::HttpRequest> token_requests_;
  std::map<std::string, std::string> scopes_;  // by the header that carries the token
  int account_status_ = 200;                   // of the request for a service account's token
  std::string authorization_;

 private:
  static net::HttpReply refusal(int status, const char* reason) {
    net::HttpReply reply;
    reply.status = status;
    reply.body = std::string(R"({"error":{"code":1,"errors":[{"reason":")") + reason + "\"}]}}";
    return reply;
  }

  async::Task<net::HttpReply> answer(net::HttpRequest request) {
    if (request.target.find("oken") != std::string::npos) {
      token_requests_.push_back(request);
      net::HttpReply reply;
      if (account_status_ != 200 && request.headers.has("Authorization")) {
        reply.status = account_status_;
        reply.body = R"({"error":{"code":403,"message":"no","status":"PERMISSION_DENIED"}})";
        co_return reply;
      }
      note_scope(request);
      reply.body = request.target.find("generateAccessToken") != std::string::npos
                       ? R"({"accessToken":"account-token","expireTime":"2099-01-01T00:00:00Z"})"
                       : R"({"access_token":"lent-token","expires_in":3599})";
      co_return reply;
    }
    requests_.push_back(request.method + " " + request.target);
    authorization_ = request.headers.get("Authorization");
    bool silent = false;
    net::HttpReply reply = perform(request, silent);
    if (silent) {
      reply.source = std::make_unique<LostAnswer>(clock_);
    }
    co_return reply;
  }

  /// What was asked for is what the token is good for.
  void note_scope(const net::HttpRequest& request) {
    const std::string body = unescape(request.body);
    const std::size_t assertion = body.find("assertion=");
    if (request.target.find("generateAccessToken") != std::string::npos) {
      scopes_["Bearer account-token"] = body;
    } else if (assertion != std::string::npos && body.find("jwt-bearer") != std::string::npos) {
      const std::string claims = body.substr(body.find('.', assertion) + 1);
      scopes_["Bearer lent-token"] = *base64url_decode(claims.substr(0, claims.find('.')));
    } else if (request.method == "POST") {
      scopes_["Bearer lent-token"] = body;
    }
  }

  /// As the reference of the JSON API has it for objects.patch; a machine's token has them all.
  bool may_patch(const std::string& authorization) const {
    const auto scope = scopes_.find(authorization);
    return scope == scopes_.end() ||
           scope->second.find("auth/devstorage.full_control") != std::string::npos ||
           scope->second.find("auth/cloud-platform") != std::string::npos;
  }

  net::HttpReply resource(const Object& object) {
    std::uint32_t crc = crc32c(0, object.bytes);
    std::string raw;
    for (int shift = 24; shift >= 0; shift -= 8) {
      raw += static_cast<char>(crc >> shift);
    }
    net::HttpReply reply;
    reply.body =
        boost::json::serialize(boost::json::object{{"name", "k"},
                                                   {"size", std::to_string(object.bytes.size())},
                                                   {"generation", "7"},
                                                   {"crc32c", base64_encode(raw)},
                                                   {"updated", "2026-01-01T00:00:00.000Z"},
                                                   {"metadata", object.metadata}});
    return reply;
  }

  net::HttpReply perform(const net::HttpRequest& request, bool& silent) {
    if (request.method == "POST") {
      EXPECT_NE(request.target.find("ifGenerationMatch=0"), std::string::npos);
      session_ = Object{"", boost::json::parse(request.body).at("metadata").as_object()};
      net::HttpReply reply;
      reply.headers.add("Location", "https://elsewhere.example/upload/session?upload_id=s%2B1");
      return reply;
    }
    if (request.method == "PATCH") {
      if (patch_status_ != 200) {
        return refusal(patch_status_, "forbidden");
      }
      if (!may_patch(std::string(request.headers.get("Authorization")))) {
        return refusal(403, "insufficientPermissions");
      }
      object_->metadata = boost::json::parse(request.body).at("metadata").as_object();
      return resource(*object_);
    }
    const bool is_session = request.target == "/upload/session?upload_id=s%2B1";
    if (request.method == "DELETE") {
      sessions_ended_ += is_session ? 1 : 0;
      (is_session ? session_ : object_).reset();
      net::HttpReply reply;
      reply.status = is_session ? 499 : 204;
      return reply;
    }
    if (request.method == "GET") {
      if (look_status_ != 0) {
        return refusal(look_status_, "whatever");
      }
      return object_ ? resource(*object_) : refusal(404, "notFound");
    }
    EXPECT_TRUE(is_session) << request.target;
    return chunk(request, silent);
  }

  net::HttpReply chunk(const net::HttpRequest& request, bool& silent) {
    if (!session_) {
      return object_ ? resource(*object_) : refusal(404, "notFound");
    }
    const std::string range(request.headers.get("Content-Range"));
    ranges_.push_back(range);
    std::pair<std::size_t, int> mishap{request.body.size(), 0};
    if (!mishaps_.empty() && !request.body.empty()) {
      mishap = mishaps_.front();
      mishaps_.erase(mishaps_.begin());
    }
    if (!request.body.empty()) {
      EXPECT_TRUE(range.starts_with("bytes " + std::to_string(session_->bytes.size()) + "-"))
          << range;
    }
    session_->bytes += request.body.substr(0, mishap.first);
    silent = mishap.second < 0;
    const std::string total = range.substr(range.find('/') + 1);
    if (total != "*" && std::stoul(total) == session_->bytes.size()) {
      if (object_) {
        return refusal(412, "conditionNotMet");
      }
      object_ = std::exchange(session_, std::nullopt);
      if (spoils_ && !object_->bytes.empty()) {
        object_->bytes[0] ^= 1;
      }
      return mishap.second > 0 ? refusal(mishap.second, "backendError") : resource(*object_);
    }
    if (mishap.second > 0) {
      return refusal(mishap.second, "backendError");
    }
    net::HttpReply reply;
    reply.status = 308;
    if (!session_->bytes.empty()) {
      reply.headers.add("Range", "bytes=0-" + std::to_string(session_->bytes.size() - 1));
    }
    return reply;
  }

  std::uint16_t port_ = 0;
};

TEST_F(GcsTest, ChunksGoInTheirOrderAndTheLastIsTheEnd) {
  const std::string bytes = content(3 * kPart + 7);
  const auto stored = put_with_digest(bytes);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_TRUE(object_->bytes == bytes);
  EXPECT_EQ(stored->sha256, sha256_hex(bytes));
  EXPECT_EQ(stored->metadata, (Metadata{{"version", "1"}})) << "what is ours is not shown";
  EXPECT_EQ(text_member(object_->metadata, "sha256"), sha256_hex(bytes))
      << "added once the content was known";
  ASSERT_EQ(ranges_.size(), 4u);
  EXPECT_EQ(ranges_[0], "bytes 0-5242879/*");
  EXPECT_EQ(ranges_[3], "bytes 15728640-15728646/15728647");
}

TEST_F(GcsTest, ContentOfWholePartsIsEndedWithNothing) {
  const auto stored = put(content(2 * kPart));
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_EQ(ranges_.back(), "bytes */10485760");
  ASSERT_TRUE(object_);
  EXPECT_EQ(object_->bytes.size(), 2 * kPart);
}

TEST_F(GcsTest, SmallContentHasItsDigestFromTheBeginning) {
  for (const std::string& bytes : {std::string("hello"), std::string()}) {
    object_.reset();
    const auto stored = put_with_digest(bytes);
    ASSERT_TRUE(stored.ok()) << stored.error().message;
    EXPECT_EQ(text_member(object_->metadata, "sha256"), sha256_hex(bytes));
    EXPECT_EQ(object_->bytes, bytes);
  }
}

TEST_F(GcsTest, WhatWasNotKeptIsSentAgain) {
  mishaps_ = {{1000, 0}, {0, 503}, {5000, -1}, {kPart, 503}};
  const std::string bytes = content(3 * kPart + 7);
  const auto stored = put(bytes);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_TRUE(object_->bytes == bytes);
}

TEST_F(GcsTest, ALostLastAnswerIsAskedFor) {
  for (const int answer : {-1, 503}) {
    object_.reset();
    mishaps_ = {{5, answer}};
    const auto stored = put("hello");
    ASSERT_TRUE(stored.ok()) << stored.error().message;
    EXPECT_EQ(object_->bytes, "hello");
  }
}

TEST_F(GcsTest, PatienceEnds) {
  mishaps_ = std::vector<std::pair<std::size_t, int>>(20, {0, 503});
  EXPECT_EQ(problem_of(put(content(2 * kPart)).error()), Problem::StoreFailing);
  EXPECT_EQ(sessions_ended_, 1);
  EXPECT_FALSE(object_);
}

TEST_F(GcsTest, SomebodyElsesObjectStays) {
  object_ = Object{"theirs", {}};
  for (const std::string& bytes : {std::string("mine"), content(2 * kPart)}) {
    EXPECT_EQ(problem_of(put(bytes).error()), Problem::ObjectExists);
    EXPECT_EQ(object_->bytes, "theirs");
  }
  EXPECT_EQ(sessions_ended_, 2);
}

TEST_F(GcsTest, AnObjectThatIsNotWhatWasSentIsTakenAway) {
  spoils_ = true;
  EXPECT_EQ(problem_of(put("hello").error()), Problem::ChecksumMismatch);
  EXPECT_FALSE(object_);
  EXPECT_NE(
      std::find(
          requests_.begin(), requests_.end(), "DELETE /storage/v1/b/bbb/o/k?ifGenerationMatch=7"),
      requests_.end())
      << "that one, and no later one";
}

TEST_F(GcsTest, ContentThatEndsInAnErrorNeverAppears) {
  for (const std::size_t size : {std::size_t{10}, 2 * kPart}) {
    const auto stored =
        put(content(size), make_error(ErrorKind::Malformed, "bad", Reason::from_text("Mine")));
    EXPECT_EQ(stored.error().reason, "Mine");
    EXPECT_FALSE(object_);
  }
  EXPECT_EQ(sessions_ended_, 1) << "a session is begun only when there is a part";
}

TEST_F(GcsTest, WhoMayOnlyCreateStoresWithoutADigest) {
  patch_status_ = 403;
  const std::string bytes = content(2 * kPart);
  std::vector<std::string> log;
  telemetry::capture(&log);
  const auto stored = put_with_digest(bytes);
  telemetry::capture(nullptr);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_EQ(stored->sha256, "");
  EXPECT_TRUE(object_->bytes == bytes);
  ASSERT_EQ(log.size(), 1u);
  EXPECT_NE(log[0].find("needed: storage.objects.update"), std::string::npos) << log[0];
}

// A part may be as large as all memory of the Job but a little.
TEST_F(GcsTest, TheRestOfALargePartIsNotCopiedAsAWhole) {
  Target target = with(Anonymous{});
  target.part_size = 24u << 20;
  open(target);
  mishaps_ = {{1u << 20, 0}};
  const std::string bytes = content(target.part_size + 7);
  const auto stored = put(bytes);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_TRUE(object_->bytes == bytes);
  ASSERT_EQ(ranges_.size(), 4u);
  EXPECT_EQ(ranges_[1], "bytes 1048576-17825791/*");
  EXPECT_EQ(ranges_[2], "bytes 17825792-25165823/*");
}

std::string rsa_key(std::shared_ptr<EVP_PKEY>& key) {
  key = std::shared_ptr<EVP_PKEY>(EVP_RSA_gen(2048), EVP_PKEY_free);
  const std::unique_ptr<BIO, decltype(&BIO_free)> bio(BIO_new(BIO_s_mem()), BIO_free);
  PEM_write_bio_PrivateKey(bio.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  char* text = nullptr;
  const long size = BIO_get_mem_data(bio.get(), &text);
  return std::string(text, static_cast<std::size_t>(size));
}

TEST_F(GcsTest, AServiceAccountSignsForItsToken) {
  std::shared_ptr<EVP_PKEY> key;
  const boost::json::object file{{"type", "service_account"},
                                 {"client_email", "a@b.iam.gserviceaccount.com"},
                                 {"private_key_id", "key-1"},
                                 {"private_key", rsa_key(key)},
                                 {"token_uri", url() + "/token"}};
  open(with(GoogleCredentialsFile{Sensitive<std::string>(boost::json::serialize(file))}));
  ASSERT_TRUE(put("hello").ok());
  EXPECT_EQ(authorization_, "Bearer lent-token");
  ASSERT_EQ(token_requests_.size(), 1u);
  const std::string& body = token_requests_[0].body;
  const std::string assertion = body.substr(body.find("assertion=") + 10);
  const std::size_t first = assertion.find('.');
  const std::size_t second = assertion.rfind('.');
  const auto header = boost::json::parse(*base64url_decode(assertion.substr(0, first)));
  EXPECT_EQ(text_member(header.as_object(), "alg"), "RS256");
  EXPECT_EQ(text_member(header.as_object(), "kid"), "key-1");
  const auto claims =
      boost::json::parse(*base64url_decode(assertion.substr(first + 1, second - first - 1)));
  EXPECT_EQ(text_member(claims.as_object(), "iss"), "a@b.iam.gserviceaccount.com");
  EXPECT_EQ(text_member(claims.as_object(), "aud"), url() + "/token");
  EXPECT_EQ(claims.at("exp").as_int64() - claims.at("iat").as_int64(), 3600);
  const std::string signature = *base64url_decode(assertion.substr(second + 1));
  const std::string text = assertion.substr(0, second);
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                        EVP_MD_CTX_free);
  EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr, key.get());
  EXPECT_EQ(EVP_DigestVerify(context.get(),
                             reinterpret_cast<const unsigned char*>(signature.data()),
                             signature.size(),
                             reinterpret_cast<const unsigned char*>(text.data()),
                             text.size()),
            1);
}

TEST_F(GcsTest, APodsTokenIsExchangedAndBecomesAnAccount) {
  std::ofstream(token_file_) << R"({"id_token":"projected-token"})";
  boost::json::object file{
      {"type", "external_account"},
      {"audience", "//iam.googleapis.com/pool"},
      {"subject_token_type", "urn:ietf:params:oauth:token-type:jwt"},
      {"token_url", url() + "/v1/token"},
      {"credential_source",
       {{"file", token_file_},
        {"format", {{"type", "json"}, {"subject_token_field_name", "id_token"}}}}}};
  open(with(GoogleCredentialsFile{Sensitive<std::string>(boost::json::serialize(file))}));
  ASSERT_TRUE(put("hello").ok());
  EXPECT_EQ(authorization_, "Bearer lent-token");
  ASSERT_EQ(token_requests_.size(), 1u);
  EXPECT_NE(token_requests_[0].body.find("subject_token=projected-token"), std::string::npos);
  object_.reset();
  file["service_account_impersonation_url"] = url() + "/v1/x:generateAccessToken";
  open(with(GoogleCredentialsFile{Sensitive<std::string>(boost::json::serialize(file))}));
  ASSERT_TRUE(put("hello").ok());
  EXPECT_EQ(authorization_, "Bearer account-token");
  ASSERT_EQ(token_requests_.size(), 3u);
  EXPECT_EQ(token_requests_[2].headers.get("Authorization"), "Bearer lent-token");
}

// Metadata of an object in parts are changed after its content has come, which takes a larger scope
// than to store it.
TEST_F(GcsTest, AnObjectInPartsHasItsDigestHoweverOneSignsIn) {
  std::shared_ptr<EVP_PKEY> key;
  std::ofstream(token_file_) << "projected-token";
  const boost::json::object account{{"type", "service_account"},
                                    {"client_email", "a@b.iam.gserviceaccount.com"},
                                    {"private_key", rsa_key(key)},
                                    {"token_uri", url() + "/token"}};
  boost::json::object pool{{"type", "external_account"},
                           {"audience", "//iam.googleapis.com/pool"},
                           {"subject_token_type", "urn:ietf:params:oauth:token-type:jwt"},
                           {"token_url", url() + "/v1/token"},
                           {"credential_source", {{"file", token_file_}}}};
  boost::json::object pool_and_account = pool;
  pool_and_account["service_account_impersonation_url"] = url() + "/v1/x:generateAccessToken";
  const std::string bytes = content(2 * kPart);
  for (const auto& file : {account, pool, pool_and_account}) {
    object_.reset();
    scopes_.clear();
    open(with(GoogleCredentialsFile{Sensitive<std::string>(boost::json::serialize(file))}));
    const auto stored = put_with_digest(bytes);
    ASSERT_TRUE(stored.ok()) << stored.error().message;
    EXPECT_FALSE(scopes_.empty());
    EXPECT_EQ(stored->sha256, sha256_hex(bytes)) << boost::json::serialize(scopes_.begin()->second);
    EXPECT_EQ(text_member(object_->metadata, "sha256"), sha256_hex(bytes));
  }
}

TEST_F(GcsTest, APodThatMayNotBecomeTheAccountIsToldWhatItNeeds) {
  std::ofstream(token_file_) << "projected-token";
  account_status_ = 403;
  const boost::json::object file{
      {"type", "external_account"},
      {"audience", "//iam.googleapis.com/pool"},
      {"subject_token_type", "urn:ietf:params:oauth:token-type:jwt"},
      {"token_url", url() + "/v1/token"},
      {"credential_source", {{"file", token_file_}}},
      {"service_account_impersonation_url", url() + "/v1/x:generateAccessToken"}};
  open(with(GoogleCredentialsFile{Sensitive<std::string>(boost::json::serialize(file))}));
  const auto refused = put("hello");
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(problem_of(refused.error()), Problem::AccessDenied);
  EXPECT_NE(refused.error().message.find("roles/iam.workloadIdentityUser"), std::string::npos)
      << refused.error().message;
}

TEST_F(GcsTest, AMachineSignsInWithItsAccount) {
  open(with(GoogleMetadata{url()}));
  ASSERT_TRUE(put("hello").ok());
  EXPECT_EQ(authorization_, "Bearer lent-token");
  EXPECT_EQ(token_requests_.at(0).headers.get("Metadata-Flavor"), "Google");
}

TEST_F(GcsTest, CredentialsThatCannotBeUsedAreRefusedWhenTheStoreIsOpened) {
  std::shared_ptr<EVP_PKEY> key;
  for (const std::string& json :
       {std::string("secret words"),
        std::string("[]"),
        std::string(R"({"type":"authorized_user"})"),
        std::string(R"({"type":"service_account","client_email":"a","private_key":"secret"})"),
        R"({"type":"service_account","private_key":)" +
            boost::json::serialize(boost::json::string(rsa_key(key))) + "}",
        std::string(R"({"type":"external_account","credential_source":{"url":"http://secret"}})"),
        std::string(R"({"type":"external_account","credential_source":{"file":"/x"}})")}) {
    const auto refused =
        open_store(context_, clock_, with(GoogleCredentialsFile{Sensitive<std::string>(json)}));
    ASSERT_FALSE(refused.ok()) << json;
    EXPECT_EQ(problem_of(refused.error()), Problem::CredentialsRefused);
    EXPECT_EQ(refused.error().message.find("secret"), std::string::npos);
  }
}

TEST(GcsWay, TheEndpointMayNameTheApi) {
  Target target;
  target.bucket = "bbb";
  EXPECT_EQ(gcs_way(target)->origin.host_header(), "storage.googleapis.com");
  EXPECT_EQ(gcs_way(target)->objects, "/storage/v1/b/bbb/o");
  target.endpoint = "https://gcs.svc/base/storage/v1/";
  EXPECT_EQ(gcs_way(target)->objects, "/base/storage/v1/b/bbb/o");
  EXPECT_EQ(gcs_way(target)->uploads, "/base/upload/storage/v1/b/bbb/o");
}

std::optional<Problem> judged(int status, const char* reason) {
  net::HttpResponse answer;
  answer.status = status;
  answer.body = std::string(R"({"error":{"errors":[{"reason":")") + reason + "\"}]}}";
  const auto verdict = judge_gcs({}, answer);
  return verdict ? std::optional(verdict->problem) : std::nullopt;
}

TEST(GcsAnswers, ReasonsCountBeforeStatuses) {
  EXPECT_EQ(judged(200, "x"), std::nullopt);
  EXPECT_EQ(judged(308, "x"), Problem::RequestInvalid) << "only where it is waited for";
  EXPECT_EQ(judged(403, "rateLimitExceeded"), Problem::Throttled);
  EXPECT_EQ(judged(403, "forbidden"), Problem::AccessDenied);
  EXPECT_EQ(judged(403, "quotaExceeded"), Problem::StoreFull);
  EXPECT_EQ(judged(401, "authError"), Problem::CredentialsRefused);
  EXPECT_EQ(judged(404, "notFound"), Problem::ObjectMissing);
  EXPECT_EQ(judged(412, "conditionNotMet"), Problem::ObjectExists);
  EXPECT_EQ(judged(503, "backendError"), Problem::StoreFailing);
  net::HttpResponse text;
  text.status = 502;
  text.body = "<html>";
  EXPECT_EQ(judge_gcs({}, text)->problem, Problem::StoreFailing);
}

TEST(GcsAnswers, ObjectsListsAndRanges) {
  const auto page = read_gcs_list(
      R"({"items":[{"name":"a","size":"7","updated":"2026-01-01T00:00:00.000Z"}],"nextPageToken":"t"})");
  ASSERT_TRUE(page.ok());
  EXPECT_EQ(page->next, "t");
  EXPECT_EQ(page->objects.at(0).size, 7u);
  EXPECT_TRUE(read_gcs_list("{}")->objects.empty());
  for (const char* bad :
       {"",
        "[]",
        R"({"items":{}})",
        R"({"items":[{"name":"a"}]})",
        R"({"items":[{"name":"a","size":7,"updated":"2026-01-01T00:00:00.000Z"}]})"}) {
    EXPECT_EQ(problem_of(read_gcs_list(bad).error()), Problem::AnswerMalformed) << bad;
  }
  EXPECT_EQ(read_kept({}), 0u);
  EXPECT_EQ(read_kept({{"Range", "bytes=0-99"}}), 100u);
  EXPECT_EQ(read_kept({{"Range", "bytes=5-99"}}), std::nullopt);
  EXPECT_EQ(read_kept({{"Range", "bytes=0-x"}}), std::nullopt);
}

}  // namespace gcs_test
}  // namespace baokeeper::test
