// Azure's blob store, played: blocks, their list, and the ways to sign in.
#include "azure/azure_answers.hpp"
#include "azure/azure_store.hpp"
#include "azure/connection_string.hpp"
#include "digest.hpp"
#include "unit/objectstore/real_time.hpp"

#include "baokeeper/base/base64.hpp"

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace baokeeper::test {
namespace azure_test {

using namespace objectstore;

constexpr std::size_t kPart = kLeastPartSize;

class AzureTest : public RealTime {
 protected:
  AzureTest() : token_file_(::testing::TempDir() + "azure-" + std::to_string(::getpid())) {
    port_ = serve([this](net::HttpRequest request) { return answer(std::move(request)); });
    std::ofstream(token_file_) << "projected-token\n";
    open(with(AzureAccountKey{"account1", Sensitive<std::string>("a2V5")}));
  }
  ~AzureTest() override { std::filesystem::remove(token_file_); }

  Target with(Credentials credentials) const {
    Target target = target_at(port_);
    target.provider = Provider::Azure;
    target.account = "account1";
    target.credentials = std::move(credentials);
    return target;
  }
  std::string url() const { return "http://127.0.0.1:" + std::to_string(port_); }

  struct Blob {
    std::string bytes;
    net::Headers metadata;
  };
  std::string token_file_;
  std::map<std::string, Blob> blobs_;
  std::map<std::string, std::string> blocks_;
  std::string lose_answer_to_;  // the beginning of a query
  int fail_blocks_ = 0;
  int token_status_ = 200;
  std::vector<net::HttpRequest> requests_;
  std::vector<net::HttpRequest> token_requests_;

 private:
  async::Task<net::HttpReply> answer(net::HttpRequest request) {
    net::HttpReply reply;
    if (request.target.find("oauth2") != std::string::npos) {
      token_requests_.push_back(request);
      reply.status = token_status_;
      reply.body =
          token_status_ == 200
              ? R"({"access_token":"lent-token","expires_in":"3600","token_type":"Bearer"})"
              : R"({"error":"invalid_client","error_description":"projected-token"})";
      co_return reply;
    }
    reply = perform(request);
    const std::size_t query = request.target.find('?');
    const std::string asked = query == std::string::npos ? "" : request.target.substr(query + 1);
    if (!lose_answer_to_.empty() && asked.starts_with(lose_answer_to_)) {
      lose_answer_to_.clear();
      reply.source = std::make_unique<LostAnswer>(clock_);
    }
    request.body.clear();
    requests_.push_back(std::move(request));
    co_return reply;
  }

  static net::HttpReply refusal(int status, const char* code) {
    net::HttpReply reply;
    reply.status = status;
    reply.headers.add("x-ms-error-code", code);
    reply.body = std::string("<Error><Code>") + code + "</Code></Error>";
    return reply;
  }

  net::HttpReply perform(const net::HttpRequest& request) {
    net::HttpReply reply;
    const std::string path = request.target.substr(0, request.target.find('?'));
    if (request.method == "HEAD") {
      if (!blobs_.contains(path)) {
        return refusal(404, "BlobNotFound");
      }
      reply.headers = blobs_[path].metadata;
      reply.headers.add("Last-Modified", "Sun, 06 Nov 1994 08:49:37 GMT");
      reply.body = blobs_[path].bytes;
      return reply;
    }
    EXPECT_EQ(request.headers.get("Content-MD5"),
              base64_encode(digest_of(Algorithm::Md5, request.body)));
    reply.status = 201;
    if (request.target.find("comp=block&") != std::string::npos) {
      if (fail_blocks_ > 0) {
        --fail_blocks_;
        return refusal(503, "ServerBusy");
      }
      blocks_[request.target.substr(request.target.find("blockid=") + 8)] = request.body;
      return reply;
    }
    if (blobs_.contains(path) && request.headers.get("If-None-Match") == "*") {
      return refusal(409, "BlobAlreadyExists");
    }
    Blob blob{request.body, {}};
    if (request.target.find("comp=blocklist") != std::string::npos) {
      blob.bytes.clear();
      for (const auto& [id, bytes] : blocks_) {
        blob.bytes += bytes;
      }
    }
    for (const auto& [name, value] : request.headers) {
      if (name.starts_with("x-ms-meta-")) {
        blob.metadata.add(name, value);
      }
    }
    blobs_[path] = std::move(blob);
    return reply;
  }

  std::uint16_t port_ = 0;
};

const char kPath[] = "/account1/bbb/k";

TEST_F(AzureTest, BlocksBecomeABlobWithTheirList) {
  fail_blocks_ = 2;
  const std::string bytes(3 * kPart + 7, 'x');
  const auto stored = put(bytes);
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_TRUE(blobs_.at(kPath).bytes == bytes);
  EXPECT_EQ(blocks_.size(), 4u);
}

TEST_F(AzureTest, ALostAnswerToTheListIsLookedUp) {
  lose_answer_to_ = "comp=blocklist";
  const auto stored = put(std::string(2 * kPart, 'x'));
  ASSERT_TRUE(stored.ok()) << stored.error().message;
  EXPECT_EQ(requests_.back().method, "HEAD");
}

TEST_F(AzureTest, SomebodyElsesBlobStays) {
  blobs_[kPath].bytes = "theirs";
  EXPECT_EQ(problem_of(put("mine").error()), Problem::ObjectExists);
  EXPECT_EQ(problem_of(put(std::string(2 * kPart, 'x')).error()), Problem::ObjectExists);
  EXPECT_EQ(blobs_.at(kPath).bytes, "theirs");
}

TEST_F(AzureTest, ContentThatEndsInAnErrorBecomesNoBlob) {
  const auto stored = put(std::string(2 * kPart, 'x'),
                          make_error(ErrorKind::Malformed, "bad", Reason::from_text("Mine")));
  EXPECT_EQ(stored.error().reason, "Mine");
  EXPECT_TRUE(blobs_.empty());
}

TEST_F(AzureTest, APodSignsInWithItsToken) {
  open(with(AzureWorkloadIdentity{"the tenant", "client", token_file_, url() + "/"}));
  ASSERT_TRUE(put("x").ok());
  ASSERT_EQ(token_requests_.size(), 1u);
  EXPECT_EQ(token_requests_[0].target, "/the%20tenant/oauth2/v2.0/token");
  EXPECT_NE(token_requests_[0].body.find("client_assertion=projected-token"), std::string::npos);
  EXPECT_EQ(requests_.back().headers.get("Authorization"), "Bearer lent-token");
}

TEST_F(AzureTest, AMachineSignsInWithItsIdentity) {
  open(with(AzureManagedIdentity{"client", url()}));
  ASSERT_TRUE(put("x").ok());
  ASSERT_EQ(token_requests_.size(), 1u);
  EXPECT_EQ(token_requests_[0].target,
            "/metadata/identity/oauth2/token?api-version=2018-02-01"
            "&resource=https%3A%2F%2Fstorage.azure.com%2F&client_id=client");
  EXPECT_EQ(token_requests_[0].headers.get("Metadata"), "true");
}

TEST_F(AzureTest, ARefusalToSignInShowsNoToken) {
  token_status_ = 400;
  open(with(AzureWorkloadIdentity{"tenant", "client", token_file_, url()}));
  const auto stored = put("x");
  ASSERT_FALSE(stored.ok());
  EXPECT_EQ(problem_of(stored.error()), Problem::CredentialsRefused);
  EXPECT_NE(stored.error().message.find("invalid_client"), std::string::npos);
  EXPECT_EQ(stored.error().message.find("projected-token"), std::string::npos);
}

TEST_F(AzureTest, AConnectionStringMayCarryASignature) {
  open(with(AzureConnectionString{Sensitive<std::string>(
      "BlobEndpoint=" + url() +
      "/account1;AccountName=account1;SharedAccessSignature=sv=1&sig=a%2Bb%3D")}));
  ASSERT_TRUE(put("x").ok());
  EXPECT_EQ(requests_.back().target, std::string(kPath) + "?sv=1&sig=a%2Bb%3D");
  EXPECT_FALSE(requests_.back().headers.has("Authorization"));
}

TEST_F(AzureTest, ASignatureNeedsNoNameOfTheAccount) {
  Target target = with(AzureConnectionString{Sensitive<std::string>(
      "BlobEndpoint=" + url() + "/account1/;SharedAccessSignature=sv=1&sig=a%2Bb%3D")});
  target.account.clear();
  open(target);
  ASSERT_TRUE(put("x").ok());
  EXPECT_EQ(requests_.back().target, std::string(kPath) + "?sv=1&sig=a%2Bb%3D");
}

TEST(AzureConnectionStrings, NameTheAccountInTheirEndpoint) {
  for (const auto& [endpoint, account] : {std::pair{"https://abc.blob.core.windows.net/", "abc"},
                                          {"https://abc.z6.blob.storage.azure.net", "abc"},
                                          {"https://azurite.svc:10000/abc", "abc"},
                                          {"https://backups.example.com", ""}}) {
    const auto parsed = parse_connection_string(Sensitive<std::string>(
        std::string("BlobEndpoint=") + endpoint + ";SharedAccessSignature=sv=1&sig=x"));
    ASSERT_TRUE(parsed.ok()) << endpoint;
    EXPECT_EQ(parsed->account, account);
  }
}

TEST(AzureConnectionStrings, AreTakenApart) {
  const auto parsed = parse_connection_string(Sensitive<std::string>(
      "DefaultEndpointsProtocol=https; "
      "AccountName=abc;AccountKey=a2V5PT0=;EndpointSuffix=core.chinacloudapi.cn;\n"));
  ASSERT_TRUE(parsed.ok());
  EXPECT_EQ(parsed->account, "abc");
  EXPECT_EQ(parsed->key.reveal(), "a2V5PT0=");
  EXPECT_EQ(parsed->endpoint, "https://abc.blob.core.chinacloudapi.cn");
  for (const char* bad : {"",
                          "AccountName=abc",
                          "AccountKey=a2V5",
                          "secret words",
                          "UseDevelopmentStorage=true",
                          "BlobEndpoint=https://x;AccountKey=a2V5"}) {
    const auto refused = parse_connection_string(Sensitive<std::string>(bad));
    ASSERT_FALSE(refused.ok()) << bad;
    EXPECT_EQ(problem_of(refused.error()), Problem::CredentialsRefused);
    EXPECT_EQ(refused.error().message.find("secret"), std::string::npos);
  }
}

TEST(AzureWay, TheAccountIsInTheHostNameOrInThePath) {
  Target target;
  target.bucket = "ccc";
  EXPECT_EQ(azure_way(target, "abc", "")->origin.host_header(), "abc.blob.core.windows.net");
  EXPECT_EQ(azure_way(target, "abc", "")->container, "/ccc");
  EXPECT_EQ(azure_way(target, "abc", "https://azurite.svc:10000")->container, "/abc/ccc");
  EXPECT_EQ(azure_way(target, "abc", "https://azurite.svc:10000/abc")->container, "/abc/ccc");
  EXPECT_EQ(azure_way(target, "abc", "https://abc.blob.core.chinacloudapi.cn")->container, "/ccc");
}

TEST(AzureSigning, SignsTheLinesOfSharedKey) {
  Call call;
  call.method = "PUT";
  call.path = "/abc/ccc/a%20b";
  call.query = {{"comp", "block"}, {"blockid", "aWQ="}};
  const net::Headers headers{{"If-None-Match", "*"},
                             {"Content-MD5", "md5"},
                             {"x-ms-version", "2021-12-02"},
                             {"X-Ms-Date", "Sun, 06 Nov 1994 08:49:37 GMT"}};
  EXPECT_EQ(shared_key_text("abc", call, headers, 7),
            "PUT\n\n\n7\nmd5\n\n\n\n\n*\n\n\n"
            "x-ms-date:Sun, 06 Nov 1994 08:49:37 GMT\nx-ms-version:2021-12-02\n"
            "/abc/abc/ccc/a%20b\nblockid:aWQ=\ncomp:block");
}

std::optional<Problem> judged(int status, const char* code, bool in_header) {
  net::HttpResponse answer;
  answer.status = status;
  if (in_header) {
    answer.headers.add("x-ms-error-code", code);
  } else {
    answer.body = std::string("<?xml version=\"1.0\"?><Error><Code>") + code + "</Code></Error>";
  }
  const auto verdict = judge_azure({}, answer);
  return verdict ? std::optional(verdict->problem) : std::nullopt;
}

TEST(AzureAnswers, CodesCountBeforeStatuses) {
  for (const bool in_header : {true, false}) {
    EXPECT_EQ(judged(404, "ContainerNotFound", in_header), Problem::BucketMissing);
    EXPECT_EQ(judged(404, "BlobNotFound", in_header), Problem::ObjectMissing);
    EXPECT_EQ(judged(403, "AuthenticationFailed", in_header), Problem::CredentialsRefused);
    EXPECT_EQ(judged(403, "AuthorizationPermissionMismatch", in_header), Problem::AccessDenied);
    EXPECT_EQ(judged(400, "Md5Mismatch", in_header), Problem::ChecksumMismatch);
    EXPECT_EQ(judged(403, "Whatever", in_header), Problem::AccessDenied);
    EXPECT_EQ(judged(201, "Whatever", in_header), std::nullopt);
  }
}

TEST(AzureAnswers, Lists) {
  const auto page = read_azure_list(
      "\xef\xbb\xbf<?xml version=\"1.0\" "
      "encoding=\"utf-8\"?><EnumerationResults><Blobs><Blob><Name>a&amp;b</Name>"
      "<Properties><Last-Modified>Sun, 06 Nov 1994 08:49:37 "
      "GMT</Last-Modified><Content-Length>7</Content-Length>"
      "</Properties></Blob></Blobs><NextMarker>2!x</NextMarker></EnumerationResults>");
  ASSERT_TRUE(page.ok());
  EXPECT_EQ(page->objects.at(0).key, "a&b");
  EXPECT_EQ(page->objects.at(0).size, 7u);
  EXPECT_EQ(page->next, "2!x");
  EXPECT_TRUE(read_azure_list("<EnumerationResults><Blobs/><NextMarker/></EnumerationResults>")
                  ->objects.empty());
  for (const char* bad :
       {"",
        "<EnumerationResults/>",
        "<EnumerationResults><Blobs><Blob><Name>a</Name></Blob></Blobs></EnumerationResults>"}) {
    EXPECT_EQ(problem_of(read_azure_list(bad).error()), Problem::AnswerMalformed) << bad;
  }
}

}  // namespace azure_test
}  // namespace baokeeper::test
