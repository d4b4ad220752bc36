#include "google_tokens.hpp"

#include "baokeeper/base/bounded_seconds.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

namespace baokeeper::objectstore {
namespace {

class MetadataTokens final : public TokenFetcher {
 public:
  MetadataTokens(boost::asio::io_context& context,
                 async::Clock& clock,
                 const Target& target,
                 const GoogleMetadata& metadata)
      : service_(context, clock, target),
        endpoint_(metadata.endpoint.empty() ? "http://169.254.169.254" : metadata.endpoint) {}

  async::Task<Result<Lent<Sensitive<std::string>>>> fetch() override {
    CredentialService::Question question;
    question.url = endpoint_ + "/computeMetadata/v1/instance/service-accounts/default/token";
    question.rules = kCloudRules;
    question.headers.add("Metadata-Flavor", "Google");
    const std::string url = question.url;
    auto asking = service_.ask_json(std::move(question));
    const Result<boost::json::object> answer = co_await std::move(asking);
    CO_RETURN_IF_ERROR(answer);
    co_return read_google_token(*answer, url, service_.clock().wall_now());
  }

 private:
  CredentialService service_;
  std::string endpoint_;
};

}  // namespace

Result<Lent<Sensitive<std::string>>> read_google_token(const boost::json::object& answer,
                                                       const std::string& url,
                                                       async::WallTime now) {
  const std::string token = text_member(answer, "access_token");
  const auto seconds = number_member(answer, "expires_in");
  if (token.empty() || !seconds) {
    return CredentialService::error(Problem::AnswerMalformed, url);
  }
  return Lent<Sensitive<std::string>>{Sensitive<std::string>(token),
                                      now + bounded_seconds(*seconds)};
}

Result<std::unique_ptr<TokenFetcher>> google_file_tokens(boost::asio::io_context& context,
                                                         async::Clock& clock,
                                                         const Target& target,
                                                         const GoogleCredentialsFile& file) {
  boost::system::error_code error;
  const boost::json::value value = boost::json::parse(file.json.reveal(), error);
  const boost::json::object* object = error ? nullptr : value.if_object();
  const std::string type = object == nullptr ? "" : text_member(*object, "type");
  if (type == "service_account") {
    return service_account_tokens(context, clock, target, *object);
  }
  if (type == "external_account") {
    return external_account_tokens(context, clock, target, *object);
  }
  return make_problem(
      Problem::CredentialsRefused,
      "credentials.json of the object store is neither the key of a service account "
      "nor that of an external account");
}

std::unique_ptr<TokenFetcher> google_metadata_tokens(boost::asio::io_context& context,
                                                     async::Clock& clock,
                                                     const Target& target,
                                                     const GoogleMetadata& metadata) {
  return std::make_unique<MetadataTokens>(context, clock, target, metadata);
}

}  // namespace baokeeper::objectstore
