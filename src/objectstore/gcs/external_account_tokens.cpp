// Workload identity federation: a token of another identity provider, from a file, exchanged at
// Google's STS (RFC 8693), and then, where the file says so, for one of a service account.
#include "gcs/google_tokens.hpp"
#include "times.hpp"
#include "uri.hpp"

#include "baokeeper/net/text_file.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

namespace baokeeper::objectstore {
namespace {

using Token = Sensitive<std::string>;

Error unusable(const char* what) {
  return make_problem(Problem::CredentialsRefused,
                      std::string("credentials.json of the object store: ") + what);
}

class ExternalAccountTokens final : public TokenFetcher {
 public:
  ExternalAccountTokens(boost::asio::io_context& context,
                        async::Clock& clock,
                        const Target& target,
                        const boost::json::object& file,
                        std::string token_file,
                        std::string token_member)
      : service_(context, clock, target),
        audience_(text_member(file, "audience")),
        token_type_(text_member(file, "subject_token_type")),
        url_(text_member(file, "token_url")),
        account_url_(text_member(file, "service_account_impersonation_url")),
        token_file_(std::move(token_file)),
        token_member_(std::move(token_member)),
        rules_(target.rules) {}

  async::Task<Result<Lent<Token>>> fetch() override {
    const Result<Token> subject = subject_token();
    CO_RETURN_IF_ERROR(subject);
    const char* scope =
        account_url_.empty() ? kGcsScope : "https://www.googleapis.com/auth/cloud-platform";
    CredentialService::Question question;
    question.url = url_;
    question.method = "POST";
    question.rules = rules_;
    question.headers.add("Content-Type", "application/x-www-form-urlencoded");
    question.body =
        query_text({{"grant_type", "urn:ietf:params:oauth:grant-type:token-exchange"},
                    {"audience", audience_},
                    {"scope", scope},
                    {"requested_token_type", "urn:ietf:params:oauth:token-type:access_token"},
                    {"subject_token_type", token_type_},
                    {"subject_token", subject->reveal()}});
    auto asking = service_.ask_json(std::move(question));
    const Result<boost::json::object> answer = co_await std::move(asking);
    CO_RETURN_IF_ERROR(answer);
    Result<Lent<Token>> token = read_google_token(*answer, url_, service_.clock().wall_now());
    if (!token.ok() || account_url_.empty()) {
      co_return token;
    }
    auto becoming = become_account(std::move(token->value));
    Result<Lent<Token>> of_account = co_await std::move(becoming);
    co_return of_account;
  }

 private:
  Result<Token> subject_token() const {
    Result<Token> text = read_token(token_file_);
    if (!text.ok() || token_member_.empty()) {
      return text;
    }
    boost::system::error_code error;
    const boost::json::value value = boost::json::parse(text->reveal(), error);
    const std::string token =
        error || !value.is_object() ? "" : text_member(value.get_object(), token_member_);
    if (token.empty()) {
      return unusable("its token file does not have the member that it names");
    }
    return Token(token);
  }

  async::Task<Result<Lent<Token>>> become_account(Token token) {
    CredentialService::Question question;
    question.url = account_url_;
    question.method = "POST";
    question.rules = rules_;
    question.headers.add("Content-Type", "application/json");
    question.headers.add("Authorization", "Bearer " + token.reveal());
    question.right = "roles/iam.workloadIdentityUser on the service account";
    boost::json::array scopes{kGcsScope};
    boost::json::object wanted{{"lifetime", "3600s"}};
    wanted["scope"] = std::move(scopes);
    question.body = boost::json::serialize(wanted);
    auto asking = service_.ask_json(std::move(question));
    const Result<boost::json::object> answer = co_await std::move(asking);
    CO_RETURN_IF_ERROR(answer);
    const auto expires = parse_iso_date(text_member(*answer, "expireTime"));
    const std::string of_account = text_member(*answer, "accessToken");
    if (!expires || of_account.empty()) {
      co_return CredentialService::error(Problem::AnswerMalformed, account_url_);
    }
    co_return Lent<Token>{Token(of_account), *expires};
  }

  CredentialService service_;
  std::string audience_;
  std::string token_type_;
  std::string url_;
  std::string account_url_;
  std::string token_file_;
  std::string token_member_;
  EndpointRules rules_;
};

}  // namespace

Result<std::unique_ptr<TokenFetcher>> external_account_tokens(boost::asio::io_context& context,
                                                              async::Clock& clock,
                                                              const Target& target,
                                                              const boost::json::object& file) {
  const boost::json::value* source = file.if_contains("credential_source");
  if (source == nullptr || !source->is_object() ||
      text_member(source->get_object(), "file").empty()) {
    return unusable("only tokens from a file can be exchanged (credential_source.file)");
  }
  if (text_member(file, "audience").empty() || text_member(file, "token_url").empty() ||
      text_member(file, "subject_token_type").empty()) {
    return unusable("audience, subject_token_type or token_url is missing");
  }
  std::string member;
  const boost::json::value* format = source->get_object().if_contains("format");
  if (format != nullptr && format->is_object() &&
      text_member(format->get_object(), "type") == "json") {
    member = text_member(format->get_object(), "subject_token_field_name");
  }
  return std::unique_ptr<TokenFetcher>(std::make_unique<ExternalAccountTokens>(
      context, clock, target, file, text_member(source->get_object(), "file"), std::move(member)));
}

}  // namespace baokeeper::objectstore
