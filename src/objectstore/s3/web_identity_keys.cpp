// STS AssumeRoleWithWebIdentity: the pod's projected token against keys of a role.
#include "s3/aws_places.hpp"
#include "s3/key_fetchers.hpp"
#include "times.hpp"
#include "uri.hpp"
#include "xml.hpp"

#include "baokeeper/base/url.hpp"

namespace baokeeper::objectstore {
namespace {

/// AWS's own for AWS's stores and for roles of an AWS account, whose number has 12 digits. MinIO,
/// Ceph and others answer to STS where they answer to S3.
std::string usual_endpoint(const Target& target, const std::string& role) {
  const std::string host(split_url(target.endpoint, ":/").authority);
  const bool is_aws = target.endpoint.empty() || is_aws_host(host);
  return is_aws || names_aws_account(role)
             ? "https://sts." + target.region + "." + aws_domain(target.region)
             : target.endpoint;
}

class WebIdentityKeys final : public Fetcher<AccessKey> {
 public:
  WebIdentityKeys(boost::asio::io_context& context,
                  async::Clock& clock,
                  const Target& target,
                  WebIdentity identity)
      : service_(context, clock, target), identity_(std::move(identity)), rules_(target.rules) {
    if (identity_.sts_endpoint.empty()) {
      identity_.sts_endpoint = usual_endpoint(target, identity_.role_arn);
    }
    if (identity_.session_name.empty()) {
      identity_.session_name = "baokeeper";
    }
  }

  async::Task<Result<Lent<AccessKey>>> fetch() override {
    const Result<Sensitive<std::string>> token = read_token(identity_.token_file);
    CO_RETURN_IF_ERROR(token);
    CredentialService::Question question;
    question.url = identity_.sts_endpoint + (identity_.sts_endpoint.ends_with("/") ? "" : "/");
    question.method = "POST";
    question.rules = rules_;
    question.headers.add("Content-Type", "application/x-www-form-urlencoded");
    question.headers.add("Accept", "text/xml");
    question.body = query_text({{"Action", "AssumeRoleWithWebIdentity"},
                                {"Version", "2011-06-15"},
                                {"RoleArn", identity_.role_arn},
                                {"RoleSessionName", identity_.session_name},
                                {"WebIdentityToken", token->reveal()}});
    question.passes = issuer_is_away;
    const std::string url = question.url;
    auto asking = service_.ask(std::move(question));
    const Result<net::HttpResponse> answer = co_await std::move(asking);
    CO_RETURN_IF_ERROR(answer);
    co_return read(*answer, url);
  }

 private:
  static std::string code_of(const net::HttpResponse& answer) {
    const Result<XmlElement> root = parse_xml(answer.body);
    const XmlElement* error = root.ok() ? root->child("Error") : nullptr;
    return error == nullptr ? std::string() : std::string(error->child_text("Code"));
  }

  /// STS could not ask the issuer of the token just now; AWS's clients ask again.
  static bool issuer_is_away(const net::HttpResponse& answer) {
    return answer.status == 400 && code_of(answer) == "IDPCommunicationError";
  }

  static Result<Lent<AccessKey>> read(const net::HttpResponse& answer, const std::string& url) {
    if (answer.status != 200) {
      return CredentialService::refusal(
          url,
          answer.status,
          code_of(answer),
          "a trust policy of the role that names this ServiceAccount");
    }
    const Result<XmlElement> root = parse_xml(answer.body);
    const XmlElement* result = root.ok() ? root->child("AssumeRoleWithWebIdentityResult") : nullptr;
    const XmlElement* keys = result == nullptr ? nullptr : result->child("Credentials");
    const auto expires =
        keys == nullptr ? std::nullopt : parse_iso_date(keys->child_text("Expiration"));
    if (!expires || keys->child_text("SecretAccessKey").empty()) {
      return CredentialService::error(Problem::AnswerMalformed, url);
    }
    Lent<AccessKey> lent;
    lent.value.id = keys->child_text("AccessKeyId");
    lent.value.secret = Sensitive<std::string>(std::string(keys->child_text("SecretAccessKey")));
    lent.value.session_token =
        Sensitive<std::string>(std::string(keys->child_text("SessionToken")));
    lent.expires = *expires;
    return lent;
  }

  CredentialService service_;
  WebIdentity identity_;
  EndpointRules rules_;
};

}  // namespace

std::unique_ptr<Fetcher<AccessKey>> web_identity_keys(boost::asio::io_context& context,
                                                      async::Clock& clock,
                                                      const Target& target,
                                                      WebIdentity identity) {
  return std::make_unique<WebIdentityKeys>(context, clock, target, std::move(identity));
}

}  // namespace baokeeper::objectstore
