// OAuth 2.0 for service accounts (RFC 7523): an assertion, signed with the account's key, for a
// token.
#include "gcs/google_tokens.hpp"
#include "uri.hpp"

#include "baokeeper/base/base64.hpp"

#include <boost/json/serialize.hpp>
#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

#include <algorithm>

namespace baokeeper::objectstore {
namespace {

struct Freed {
  void operator()(BIO* bio) const { BIO_free(bio); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(EVP_MD_CTX* context) const { EVP_MD_CTX_free(context); }
};

std::string base64url(std::string_view bytes) {
  std::string text = base64_encode(bytes);
  std::replace(text.begin(), text.end(), '+', '-');
  std::replace(text.begin(), text.end(), '/', '_');
  text.erase(std::min(text.find('='), text.size()));
  return text;
}

Error unusable_key() {
  return make_problem(Problem::CredentialsRefused,
                      "credentials.json of the object store has no private_key that can be used");
}

// An encrypted key must fail, not prompt at a terminal.
int no_password(char*, int, int, void*) { return 0; }

Result<std::string> sign_rs256(const Sensitive<std::string>& pem, const std::string& text) {
  const std::unique_ptr<BIO, Freed> bio(
      BIO_new_mem_buf(pem.reveal().data(), static_cast<int>(pem.reveal().size())));
  const std::unique_ptr<EVP_PKEY, Freed> key(
      bio ? PEM_read_bio_PrivateKey(bio.get(), nullptr, no_password, nullptr) : nullptr);
  const std::unique_ptr<EVP_MD_CTX, Freed> context(EVP_MD_CTX_new());
  if (!key || !context || EVP_PKEY_get_base_id(key.get()) != EVP_PKEY_RSA ||
      EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key.get()) != 1) {
    return unusable_key();
  }
  std::string signature(static_cast<std::size_t>(EVP_PKEY_get_size(key.get())), '\0');
  std::size_t size = signature.size();
  if (EVP_DigestSign(context.get(),
                     reinterpret_cast<unsigned char*>(signature.data()),
                     &size,
                     reinterpret_cast<const unsigned char*>(text.data()),
                     text.size()) != 1) {
    return unusable_key();
  }
  signature.resize(size);
  return signature;
}

class ServiceAccountTokens final : public TokenFetcher {
 public:
  ServiceAccountTokens(boost::asio::io_context& context,
                       async::Clock& clock,
                       const Target& target,
                       const boost::json::object& file)
      : service_(context, clock, target),
        account_(text_member(file, "client_email")),
        key_id_(text_member(file, "private_key_id")),
        key_(text_member(file, "private_key")),
        url_(text_member(file, "token_uri")),
        rules_(target.rules) {
    if (url_.empty()) {
      url_ = "https://oauth2.googleapis.com/token";
    }
  }

  /// The key, tried out: a wrong one shows when the store is opened.
  Result<Sensitive<std::string>> assertion() const {
    return signed_assertion(account_, key_id_, key_, url_, service_.clock().wall_now());
  }

  async::Task<Result<Lent<Sensitive<std::string>>>> fetch() override {
    const Result<Sensitive<std::string>> signed_text = assertion();
    CO_RETURN_IF_ERROR(signed_text);
    CredentialService::Question question;
    question.url = url_;
    question.method = "POST";
    question.rules = rules_;
    question.headers.add("Content-Type", "application/x-www-form-urlencoded");
    question.body = query_text({{"grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer"},
                                {"assertion", signed_text->reveal()}});
    auto asking = service_.ask_json(std::move(question));
    const Result<boost::json::object> answer = co_await std::move(asking);
    CO_RETURN_IF_ERROR(answer);
    co_return read_google_token(*answer, url_, service_.clock().wall_now());
  }

 private:
  CredentialService service_;
  std::string account_;
  std::string key_id_;
  Sensitive<std::string> key_;
  std::string url_;
  EndpointRules rules_;
};

}  // namespace

Result<Sensitive<std::string>> signed_assertion(const std::string& account,
                                                const std::string& key_id,
                                                const Sensitive<std::string>& key,
                                                const std::string& audience,
                                                async::WallTime now) {
  const std::int64_t seconds =
      std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count();
  boost::json::object header{{"alg", "RS256"}, {"typ", "JWT"}};
  if (!key_id.empty()) {
    header["kid"] = key_id;
  }
  const boost::json::object claims{{"iss", account},
                                   {"scope", kGcsScope},
                                   {"aud", audience},
                                   {"iat", seconds},
                                   {"exp", seconds + 3600}};
  const std::string text =
      base64url(boost::json::serialize(header)) + "." + base64url(boost::json::serialize(claims));
  const Result<std::string> signature = sign_rs256(key, text);
  RETURN_IF_ERROR(signature);
  return Sensitive<std::string>(text + "." + base64url(*signature));
}

Result<std::unique_ptr<TokenFetcher>> service_account_tokens(boost::asio::io_context& context,
                                                             async::Clock& clock,
                                                             const Target& target,
                                                             const boost::json::object& file) {
  auto tokens = std::make_unique<ServiceAccountTokens>(context, clock, target, file);
  const Result<Sensitive<std::string>> tried = tokens->assertion();
  RETURN_IF_ERROR(tried);
  if (text_member(file, "client_email").empty()) {
    return make_problem(Problem::CredentialsRefused,
                        "credentials.json of the object store has no client_email");
  }
  return std::unique_ptr<TokenFetcher>(std::move(tokens));
}

}  // namespace baokeeper::objectstore
