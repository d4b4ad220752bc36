// The whole check against a registry on this machine, with signatures of the real cosign.
#include "baokeeper/registry/checker.hpp"

#include "unit/net/loopback.hpp"
#include "unit/registry/signed_images.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::registry {
namespace checker_test {

using net::HttpReply;

constexpr const char* kUser = "robot:s3cret-word";

async::Task<HttpReply> stored(std::string content) {
  HttpReply reply;
  reply.body = std::move(content);
  co_return reply;
}

class Checking : public test::Loopback {
 protected:
  void SetUp() override {
    const auto origin = serve([this](net::HttpRequest request) { return reply(request); }, true);
    host_ = fmt::format("127.0.0.1:{}", origin.port);
    checker_ = make_checker(context_, clock_, {{}, {}, true});
    question_.image = host_ + "/openbao/openbao:2.7.2";
    question_.public_key = image_.public_key;
    question_.ca_pem = authority_.pem();
    // The digest of an index is that of its bytes; signatures.json has those of one that is not
    // kept, so that the image is named by its digest where it has to fit.
    by_digest_ = host_ + "/openbao/openbao:2.7.2@" + image_.digest;
  }

  async::Task<HttpReply> reply(net::HttpRequest request) {
    asked_.push_back(request.target);
    const std::string authorization(request.headers.get("Authorization"));
    HttpReply reply;
    if (request.target.starts_with("/token")) {
      reply.status = authorization == "Basic " + base64_encode(kUser) ? 200 : 401;
      reply.body = R"({"token": "t0ken-word"})";
    } else if (needs_login_ && authorization != "Bearer t0ken-word") {
      reply.status = 401;
      reply.headers.set(
          "WWW-Authenticate",
          fmt::format(R"(Bearer realm="https://{}/token",service="r",scope="s")", host_));
    } else if (const auto found = content_.find(request.target); found != content_.end()) {
      reply.body = found->second;
    } else if (const auto moved = moved_.find(request.target); moved != moved_.end()) {
      reply.status = 307;
      reply.headers.set("Location", moved->second);
    } else {
      reply.status = request.target.find("/referrers/") == std::string::npos ? 404 : no_referrers_;
    }
    co_return reply;
  }

  std::string tag() const { return "sha256-" + image_.digest.substr(7); }

  std::string keep_blob(const std::string& content) {
    const std::string digest = "sha256:" + sha256_hex(content);
    content_["/v2/openbao/openbao/blobs/" + digest] = content;
    return digest;
  }

  void sign_beside() {
    content_["/v2/openbao/openbao/manifests/" + tag() + ".sig"] = fmt::format(
        R"({{"layers": [{{"mediaType": "application/vnd.dev.cosign.simplesigning.v1+json",
          "digest": "{}", "annotations": {{"dev.cosignproject.cosign/signature": "{}"}}}}]}})",
        keep_blob(image_.payload.content),
        image_.payload.signature);
  }

  /// `list`: where the registry has what refers to the image.
  void sign_by_reference(const std::string& list, const std::string& bundle) {
    const std::string manifest = fmt::format(
        R"({{"layers": [{{"mediaType": "application/vnd.dev.sigstore.bundle.v0.3+json",
          "digest": "{}"}}]}})",
        keep_blob(bundle));
    const std::string digest = "sha256:" + sha256_hex(manifest);
    content_["/v2/openbao/openbao/manifests/" + digest] = manifest;
    content_["/v2/openbao/openbao/" + list] =
        fmt::format(R"({{"manifests": [{{"digest": "{}"}}]}})", digest);
  }

  Result<std::string> check(std::string image) {
    question_.image = std::move(image);
    return await(checker_->check(question_));
  }

  test::SignedImage image_ = test::signed_with("ecdsa");
  std::map<std::string, std::string> content_;
  std::map<std::string, std::string> moved_;
  std::vector<std::string> asked_;
  bool needs_login_ = false;
  int no_referrers_ = 404;  // how the registry says that it lacks that API
  std::string host_;
  std::string by_digest_;
  Question question_;
  std::unique_ptr<Checker> checker_;
};

TEST_F(Checking, FindsTheSignatureBesideTheImage) {
  sign_beside();
  const auto digest = check(by_digest_);
  ASSERT_TRUE(digest.ok()) << digest.error().message;
  EXPECT_EQ(*digest, image_.digest);
}

TEST_F(Checking, FindsTheBundleThatRefersToTheImageOrStandsUnderItsTag) {
  for (const std::string& list : {"referrers/" + image_.digest, "manifests/" + tag()}) {
    content_.clear();
    sign_by_reference(list, image_.bundle.content);
    const auto digest = check(by_digest_);
    EXPECT_TRUE(digest.ok()) << list << ": " << digest.error().message;
  }
}

TEST_F(Checking, LooksUnderTheTagWhereTheReferrersApiAnswers406) {
  no_referrers_ = 406;
  EXPECT_EQ(check(by_digest_).error().reason, kNotSigned);
  sign_by_reference("manifests/" + tag(), image_.bundle.content);
  const auto digest = check(by_digest_);
  EXPECT_TRUE(digest.ok()) << digest.error().message;
}

TEST_F(Checking, LooksUnderTheTagWhereTheReferrersApiAnswersWithSomethingElse) {
  sign_by_reference("manifests/" + tag(), image_.bundle.content);
  for (const auto* answer : {"<html>Welcome</html>", "{}", R"({"manifests": []})"}) {
    content_["/v2/openbao/openbao/referrers/" + image_.digest] = answer;
    const auto digest = check(by_digest_);
    EXPECT_TRUE(digest.ok()) << answer << ": " << digest.error().message;
  }
}

TEST_F(Checking, AFailureOfTheReferrersApiDoesNotMeanUnsigned) {
  no_referrers_ = 503;
  EXPECT_EQ(check(by_digest_).error().kind, ErrorKind::ServerError);
}

TEST_F(Checking, CountsASignatureInBothListsOnce) {
  sign_by_reference("referrers/" + image_.digest, image_.bundle.content);
  sign_by_reference("manifests/" + tag(), image_.bundle.content);
  question_.public_key = test::signed_with("rsa").public_key;
  EXPECT_NE(check(by_digest_).error().message.find("none of the 1 signatures"), std::string::npos);
}

TEST_F(Checking, SaysWhetherThereIsNoSignatureOrOnlyThoseOfOthers) {
  const auto none = check(by_digest_);
  EXPECT_EQ(none.error().reason, kNotSigned);
  EXPECT_NE(none.error().message.find("has no cosign signature"), std::string::npos);
  sign_beside();
  question_.public_key = test::signed_with("rsa").public_key;
  const auto others = check(by_digest_);
  EXPECT_EQ(others.error().reason, kNotSigned);
  EXPECT_NE(others.error().message.find("none of the 1 signatures"), std::string::npos);
}

TEST_F(Checking, TheDigestOfATagIsThatOfWhatTheRegistryGives) {
  sign_beside();
  content_["/v2/openbao/openbao/manifests/2.7.2"] = "an index that nobody signed";
  const auto moved = check(host_ + "/openbao/openbao:2.7.2");
  ASSERT_FALSE(moved.ok());
  EXPECT_NE(moved.error().message.find(sha256_hex("an index that nobody signed")),
            std::string::npos);
}

TEST_F(Checking, SignsInWithTheLoginOfThePullSecret) {
  sign_beside();
  needs_login_ = true;
  const auto refused = check(by_digest_);
  EXPECT_EQ(refused.error().kind, ErrorKind::Unauthorized);
  question_.login_files.emplace_back(
      fmt::format(R"({{"auths": {{"{}": {{"auth": "{}"}}}}}})", host_, base64_encode(kUser)));
  const auto digest = check(by_digest_);
  EXPECT_TRUE(digest.ok()) << digest.error().message;
}

TEST_F(Checking, NoErrorHoldsALoginOrAToken) {
  needs_login_ = true;
  content_["/v2/openbao/openbao/manifests/2.7.2"] = "x";
  for (const std::string login : {"robot:s3cret-word", "robot:wr0ng-word"}) {
    question_.login_files = {Sensitive<std::string>(
        fmt::format(R"({{"auths": {{"{}": {{"auth": "{}"}}}}}})", host_, base64_encode(login)))};
    const auto answer = check(host_ + "/openbao/openbao:2.7.2");
    ASSERT_FALSE(answer.ok());
    for (const std::string word : {"s3cret", "wr0ng", "t0ken", "robot"}) {
      EXPECT_EQ(answer.error().message.find(word), std::string::npos) << answer.error().message;
    }
    EXPECT_EQ(answer.error().message.find(base64_encode(login)), std::string::npos);
  }
}

TEST_F(Checking, FollowsToWhereBlobsAreWithoutTheLogin) {
  sign_beside();
  std::string seen = "nothing";
  const std::string blob = "/v2/openbao/openbao/blobs/sha256:" + sha256_hex(image_.payload.content);
  const auto store = serve(
      [&seen, this](net::HttpRequest request) -> async::Task<HttpReply> {
        seen = request.headers.get("Authorization");
        return stored(image_.payload.content);
      },
      true);
  content_.erase(blob);
  moved_[blob] = fmt::format("https://127.0.0.1:{}/blob?signed=1", store.port);
  needs_login_ = true;
  question_.login_files.emplace_back(
      fmt::format(R"({{"auths": {{"{}": {{"auth": "{}"}}}}}})", host_, base64_encode(kUser)));
  EXPECT_TRUE(check(by_digest_).ok());
  EXPECT_EQ(seen, "");
  moved_[blob] = fmt::format("http://127.0.0.1:{}/blob", store.port);
  EXPECT_EQ(check(by_digest_).error().kind, ErrorKind::Unreachable);
}

TEST_F(Checking, ABlobThatIsNotWhatItsDigestSaysCountsForNothing) {
  sign_beside();
  for (auto& [target, content] : content_) {
    content += target.find("blobs") == std::string::npos ? "" : " ";
  }
  EXPECT_EQ(check(by_digest_).error().kind, ErrorKind::Unreachable);
}

TEST_F(Checking, TrustsOnlyCertificatesOfTheSystemOrTheGivenCa) {
  sign_beside();
  question_.ca_pem.clear();
  EXPECT_EQ(check(by_digest_).error().kind, ErrorKind::Unreachable);
  question_.ca_pem = "no certificate";
  EXPECT_EQ(check(by_digest_).error().kind, ErrorKind::Misconfigured);
}

TEST_F(Checking, NeverAsksThisMachineUnlessToldTo) {
  sign_beside();
  checker_ = make_checker(context_, clock_, {});
  const auto refused = check(by_digest_);
  EXPECT_NE(refused.error().message.find("an address that the operator does not ask"),
            std::string::npos);
  EXPECT_TRUE(asked_.empty());
}

TEST_F(Checking, WhatCannotBeAskedIsNamed) {
  EXPECT_EQ(check("quay.io/Bao").error().kind, ErrorKind::Misconfigured);
  question_.public_key = "-----BEGIN PUBLIC KEY-----\nnone\n-----END PUBLIC KEY-----\n";
  const auto key = check(by_digest_);
  EXPECT_EQ(key.error().kind, ErrorKind::Misconfigured);
  EXPECT_TRUE(key.error().message.starts_with("publicKey is no public key"));
}

}  // namespace checker_test
}  // namespace baokeeper::registry
