// Tokens of Entra ID for storage: for a pod's projected token, and for the machine's own identity.
#include "azure/azure_sign.hpp"
#include "credential_service.hpp"

#include "baokeeper/base/bounded_seconds.hpp"

namespace baokeeper::objectstore {
namespace {

using Token = Sensitive<std::string>;

Result<Lent<Token>> read_answer(const boost::json::object& answer,
                                const std::string& url,
                                async::WallTime now) {
  const std::string token = text_member(answer, "access_token");
  const auto seconds = number_member(answer, "expires_in");
  if (token.empty() || !seconds) {
    return CredentialService::error(Problem::AnswerMalformed, url);
  }
  return Lent<Token>{Token(token), now + bounded_seconds(*seconds)};
}

async::Task<Result<Lent<Token>>> ask(CredentialService& service,
                                     CredentialService::Question question) {
  const std::string url = question.url;
  auto asking = service.ask_json(std::move(question), "error");
  const Result<boost::json::object> answer = co_await std::move(asking);
  CO_RETURN_IF_ERROR(answer);
  co_return read_answer(*answer, url, service.clock().wall_now());
}

/// Where Entra ID is for the cloud that the endpoint belongs to.
std::string authority_of(const std::string& endpoint) {
  return endpoint.find(".chinacloudapi.cn") != std::string::npos ? "https://login.chinacloudapi.cn"
         : endpoint.find(".usgovcloudapi.net") != std::string::npos
             ? "https://login.microsoftonline.us"
             : "https://login.microsoftonline.com";
}

/// An application of Entra ID, which proves who it is in one of two ways.
class ApplicationTokens : public Fetcher<Token> {
 public:
  ApplicationTokens(boost::asio::io_context& context,
                    async::Clock& clock,
                    const Target& target,
                    const std::string& authority,
                    const std::string& tenant,
                    std::string client)
      : service_(context, clock, target),
        url_(authority.empty() ? authority_of(target.endpoint) : authority),
        client_(std::move(client)),
        rules_(target.rules) {
    while (url_.ends_with("/")) {
      url_.pop_back();
    }
    url_ += "/" + percent_encoded(tenant) + "/oauth2/v2.0/token";
  }

  async::Task<Result<Lent<Token>>> fetch() override {
    const Result<Query> proven = proof();
    CO_RETURN_IF_ERROR(proven);
    Query query{{"client_id", client_},
                {"scope", "https://storage.azure.com/.default"},
                {"grant_type", "client_credentials"}};
    query.insert(query.end(), proven->begin(), proven->end());
    CredentialService::Question question;
    question.url = url_;
    question.method = "POST";
    question.rules = rules_;
    question.headers.add("Content-Type", "application/x-www-form-urlencoded");
    question.body = query_text(query);
    auto asking = ask(service_, std::move(question));
    Result<Lent<Token>> token = co_await std::move(asking);
    co_return token;
  }

 private:
  virtual Result<Query> proof() const = 0;

  CredentialService service_;
  std::string url_;
  std::string client_;
  EndpointRules rules_;
};

class WorkloadTokens final : public ApplicationTokens {
 public:
  WorkloadTokens(boost::asio::io_context& context,
                 async::Clock& clock,
                 const Target& target,
                 const AzureWorkloadIdentity& identity)
      : ApplicationTokens(
            context, clock, target, identity.authority, identity.tenant, identity.client),
        token_file_(identity.token_file) {}

 private:
  Result<Query> proof() const override {
    const Result<Token> assertion = read_token(token_file_);
    RETURN_IF_ERROR(assertion);
    return Query{
        {"client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"},
        {"client_assertion", assertion->reveal()}};
  }

  std::string token_file_;
};

class ClientTokens final : public ApplicationTokens {
 public:
  ClientTokens(boost::asio::io_context& context,
               async::Clock& clock,
               const Target& target,
               const AzureClientSecret& client)
      : ApplicationTokens(context, clock, target, client.authority, client.tenant, client.client),
        secret_(client.secret) {}

 private:
  Result<Query> proof() const override { return Query{{"client_secret", secret_.reveal()}}; }

  Sensitive<std::string> secret_;
};

/// What Azure's clients ask again for: 404 until the identity has reached the machine, 410 while
/// the service is being updated.
bool away_for_a_while(const net::HttpResponse& answer) {
  return answer.status == 404 || answer.status == 410;
}

class ManagedTokens final : public Fetcher<Token> {
 public:
  ManagedTokens(boost::asio::io_context& context,
                async::Clock& clock,
                const Target& target,
                AzureManagedIdentity identity)
      : service_(context, clock, target), identity_(std::move(identity)) {
    if (identity_.endpoint.empty()) {
      identity_.endpoint = "http://169.254.169.254";
    }
  }

  async::Task<Result<Lent<Token>>> fetch() override {
    Query query{{"api-version", "2018-02-01"}, {"resource", "https://storage.azure.com/"}};
    if (!identity_.client.empty()) {
      query.emplace_back("client_id", identity_.client);
    }
    CredentialService::Question question;
    question.url = identity_.endpoint + "/metadata/identity/oauth2/token?" + query_text(query);
    question.rules = kCloudRules;
    question.headers.add("Metadata", "true");
    question.passes = away_for_a_while;
    auto asking = ask(service_, std::move(question));
    Result<Lent<Token>> token = co_await std::move(asking);
    co_return token;
  }

 private:
  CredentialService service_;
  AzureManagedIdentity identity_;
};

}  // namespace

std::unique_ptr<Fetcher<Token>> workload_tokens(boost::asio::io_context& context,
                                                async::Clock& clock,
                                                const Target& target,
                                                const AzureWorkloadIdentity& identity) {
  return std::make_unique<WorkloadTokens>(context, clock, target, identity);
}

std::unique_ptr<Fetcher<Token>> client_tokens(boost::asio::io_context& context,
                                              async::Clock& clock,
                                              const Target& target,
                                              const AzureClientSecret& client) {
  return std::make_unique<ClientTokens>(context, clock, target, client);
}

std::unique_ptr<Fetcher<Token>> managed_tokens(boost::asio::io_context& context,
                                               async::Clock& clock,
                                               const Target& target,
                                               AzureManagedIdentity identity) {
  return std::make_unique<ManagedTokens>(context, clock, target, std::move(identity));
}

}  // namespace baokeeper::objectstore
