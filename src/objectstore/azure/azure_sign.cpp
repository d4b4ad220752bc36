#include "azure_sign.hpp"

#include "digest.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <algorithm>
#include <map>

namespace baokeeper::objectstore {
namespace {

std::string canonical_headers(const net::Headers& headers) {
  std::map<std::string, std::string> ours;
  for (const auto& [name, value] : headers) {
    const std::string plain = lower(name);
    if (plain.starts_with("x-ms-")) {
      ours[plain] = value;
    }
  }
  std::string text;
  for (const auto& [name, value] : ours) {
    text += name + ":" + value + "\n";
  }
  return text;
}

std::string canonical_resource(const std::string& account, const Call& call) {
  std::map<std::string, std::string> query;
  for (const auto& [name, value] : call.query) {
    query[lower(name)] = value;
  }
  std::string text = "/" + account + call.path;
  for (const auto& [name, value] : query) {
    text += "\n" + name + ":" + value;
  }
  return text;
}

class AccountKeySign final : public AzureSign {
 public:
  AccountKeySign(std::string account, Sensitive<std::string> key)
      : account_(std::move(account)), key_(std::move(key)) {}
  async::Task<Result<Done>> sign(Call& call, net::Headers& headers) override {
    const std::size_t length = call.body ? call.body->size() : 0;
    const std::string text = shared_key_text(account_, call, headers, length);
    headers.add("Authorization",
                "SharedKey " + account_ + ":" + base64_encode(hmac_sha256(key_.reveal(), text)));
    co_return Done{};
  }
  bool renew() override { return false; }

 private:
  std::string account_;
  Sensitive<std::string> key_;  // raw
};

class SignatureSign final : public AzureSign {
 public:
  explicit SignatureSign(Sensitive<std::string> signature) : signature_(std::move(signature)) {}
  async::Task<Result<Done>> sign(Call& call, net::Headers&) override {
    std::string_view rest = signature_.reveal();
    if (rest.starts_with("?")) {
      rest.remove_prefix(1);
    }
    while (!rest.empty()) {
      const std::string_view part = rest.substr(0, rest.find('&'));
      rest.remove_prefix(std::min(rest.size(), part.size() + 1));
      const std::size_t equals = std::min(part.find('='), part.size());
      call.query.emplace_back(unescape(part.substr(0, equals)),
                              unescape(part.substr(std::min(part.size(), equals + 1))));
    }
    co_return Done{};
  }
  bool renew() override { return false; }

 private:
  Sensitive<std::string> signature_;
};

class TokenSign final : public AzureSign {
 public:
  TokenSign(boost::asio::io_context& context,
            async::Clock& clock,
            std::unique_ptr<Fetcher<Sensitive<std::string>>> tokens)
      : token_(context, clock, std::move(tokens)) {}
  async::Task<Result<Done>> sign(Call&, net::Headers& headers) override {
    const Result<Sensitive<std::string>> token = co_await token_.current();
    CO_RETURN_IF_ERROR(token);
    headers.add("Authorization", "Bearer " + token->reveal());
    co_return Done{};
  }
  bool renew() override {
    token_.drop();
    return true;
  }

 private:
  Renewing<Sensitive<std::string>> token_;
};

class NoSign final : public AzureSign {
 public:
  async::Task<Result<Done>> sign(Call&, net::Headers&) override { co_return Done{}; }
  bool renew() override { return false; }
};

}  // namespace

std::string shared_key_text(const std::string& account,
                            const Call& call,
                            const net::Headers& headers,
                            std::size_t length) {
  std::string text = call.method + "\n";
  for (const char* name : {"Content-Encoding", "Content-Language"}) {
    text += std::string(headers.get(name)) + "\n";
  }
  text += (length == 0 ? std::string() : std::to_string(length)) + "\n";
  for (const char* name : {"Content-MD5",
                           "Content-Type",
                           "Date",
                           "If-Modified-Since",
                           "If-Match",
                           "If-None-Match",
                           "If-Unmodified-Since",
                           "Range"}) {
    text += std::string(headers.get(name)) + "\n";
  }
  return text + canonical_headers(headers) + canonical_resource(account, call);
}

Result<std::unique_ptr<AzureSign>> sign_with_account_key(std::string account,
                                                         const Sensitive<std::string>& key) {
  Result<std::string> raw = base64_decode(key.reveal());
  if (!raw.ok() || raw->empty()) {
    return make_problem(Problem::CredentialsRefused,
                        "the accountKey of the object store is no base64 text");
  }
  return std::unique_ptr<AzureSign>(std::make_unique<AccountKeySign>(
      std::move(account), Sensitive<std::string>(std::move(*raw))));
}

std::unique_ptr<AzureSign> sign_with_signature(Sensitive<std::string> signature) {
  return std::make_unique<SignatureSign>(std::move(signature));
}

std::unique_ptr<AzureSign> sign_with_token(
    boost::asio::io_context& context,
    async::Clock& clock,
    std::unique_ptr<Fetcher<Sensitive<std::string>>> tokens) {
  return std::make_unique<TokenSign>(context, clock, std::move(tokens));
}

std::unique_ptr<AzureSign> sign_nothing() { return std::make_unique<NoSign>(); }

}  // namespace baokeeper::objectstore
