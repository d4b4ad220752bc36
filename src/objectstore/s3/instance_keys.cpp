// The machine's metadata service, version 2: a session first, then the role, then its keys.
#include "s3/key_fetchers.hpp"
#include "uri.hpp"

namespace baokeeper::objectstore {
namespace {

constexpr const char* kRoles = "/latest/meta-data/iam/security-credentials/";

class InstanceKeys final : public Fetcher<AccessKey> {
 public:
  InstanceKeys(boost::asio::io_context& context,
               async::Clock& clock,
               const Target& target,
               InstanceRole role)
      : service_(context, clock, target),
        endpoint_(role.endpoint.empty() ? "http://169.254.169.254" : role.endpoint) {}

  async::Task<Result<Lent<AccessKey>>> fetch() override {
    CredentialService::Question question = about("/latest/api/token");
    question.method = "PUT";
    question.headers.add("X-aws-ec2-metadata-token-ttl-seconds", "600");
    const Result<std::string> session = co_await text(std::move(question));
    CO_RETURN_IF_ERROR(session);
    question = about(kRoles);
    question.headers.add("X-aws-ec2-metadata-token", *session);
    const Result<std::string> roles = co_await text(std::move(question));
    CO_RETURN_IF_ERROR(roles);
    question = about(kRoles + percent_encoded(roles->substr(0, roles->find('\n'))));
    question.headers.add("X-aws-ec2-metadata-token", *session);
    const std::string url = question.url;
    auto asking = service_.ask_json(std::move(question), "Code");
    const Result<boost::json::object> keys = co_await std::move(asking);
    CO_RETURN_IF_ERROR(keys);
    co_return read_json_keys(*keys, url);
  }

 private:
  CredentialService::Question about(const std::string& path) const {
    CredentialService::Question question;
    question.url = endpoint_ + path;
    question.rules = kCloudRules;
    return question;
  }

  async::Task<Result<std::string>> text(CredentialService::Question question) {
    const std::string url = question.url;
    auto asking = service_.ask(std::move(question));
    Result<net::HttpResponse> answer = co_await std::move(asking);
    CO_RETURN_IF_ERROR(answer);
    if (answer->status != 200) {
      co_return CredentialService::refusal(url, answer->status, {});
    }
    if (answer->body.empty()) {
      co_return CredentialService::error(Problem::CredentialsMissing, url);
    }
    co_return std::move(answer->body);
  }

  CredentialService service_;
  std::string endpoint_;
};

}  // namespace

std::unique_ptr<Fetcher<AccessKey>> instance_keys(boost::asio::io_context& context,
                                                  async::Clock& clock,
                                                  const Target& target,
                                                  InstanceRole role) {
  return std::make_unique<InstanceKeys>(context, clock, target, std::move(role));
}

}  // namespace baokeeper::objectstore
