// The agent beside a container (ECS) or on a node (EKS pod identity).
#include "s3/key_fetchers.hpp"

#include "baokeeper/base/url.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::objectstore {
namespace {

/// Plain HTTP only to the agents' own addresses and to this machine, as the provider's own tools do
/// it: the URL may come from whoever sets the environment.
bool is_agent(const Endpoint& endpoint) {
  static constexpr std::array<std::string_view, 3> kAgents{
      "169.254.170.2", "169.254.170.23", "fd00:ec2::23"};
  boost::system::error_code not_address;
  const auto address = boost::asio::ip::make_address(endpoint.host, not_address);
  return endpoint.tls || endpoint.host == "localhost" || (!not_address && address.is_loopback()) ||
         std::find(kAgents.begin(), kAgents.end(), endpoint.host) != kAgents.end();
}

class ContainerKeys final : public Fetcher<AccessKey> {
 public:
  ContainerKeys(boost::asio::io_context& context,
                async::Clock& clock,
                const Target& target,
                ContainerRole role)
      : service_(context, clock, target), role_(std::move(role)) {}

  async::Task<Result<Lent<AccessKey>>> fetch() override {
    CredentialService::Question question;
    question.url = role_.uri;
    question.rules = kCloudRules;
    const Result<Endpoint> endpoint =
        parse_endpoint(std::string(split_url(role_.uri).origin), kCloudRules);
    CO_RETURN_IF_ERROR(endpoint);
    if (!is_agent(*endpoint)) {
      co_return CredentialService::error(Problem::EndpointRefused, role_.uri);
    }
    Sensitive<std::string> token = role_.constant_token;
    if (!role_.token_file.empty()) {
      Result<Sensitive<std::string>> read = read_token(role_.token_file);
      CO_RETURN_IF_ERROR(read);
      token = std::move(*read);
    }
    if (!token.empty()) {
      question.headers.add("Authorization", token.reveal());
    }
    auto asking = service_.ask_json(std::move(question), "code");
    const Result<boost::json::object> keys = co_await std::move(asking);
    CO_RETURN_IF_ERROR(keys);
    co_return read_json_keys(*keys, role_.uri);
  }

 private:
  CredentialService service_;
  ContainerRole role_;
};

}  // namespace

std::unique_ptr<Fetcher<AccessKey>> container_keys(boost::asio::io_context& context,
                                                   async::Clock& clock,
                                                   const Target& target,
                                                   ContainerRole role) {
  return std::make_unique<ContainerKeys>(context, clock, target, std::move(role));
}

}  // namespace baokeeper::objectstore
