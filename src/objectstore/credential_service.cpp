#include "credential_service.hpp"

#include "digest.hpp"
#include "wording.hpp"

#include "baokeeper/async/backoff.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/net/text_file.hpp"
#include "baokeeper/net/tls_context.hpp"
#include "baokeeper/objectstore/proxies.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

#include <charconv>

namespace baokeeper::objectstore {
namespace {

constexpr std::chrono::seconds kTime{15};  // for one try

net::HttpClientLimits limits() {
  net::HttpClientLimits limits;
  limits.connections = 4;
  limits.body = 1u << 20;
  limits.dial_timeout = std::chrono::seconds{3};
  return limits;
}

std::string host_of(const std::string& url) {
  const Url parts = split_url(url);
  return parts.has_scheme ? std::string(parts.authority) : "?";
}

/// What counts for these services too: not the store's credentials.
Target trusted_part(const Target& target) {
  Target part;
  part.ca_pem = target.ca_pem;
  part.patience = target.patience;
  part.https_proxy = target.https_proxy;
  part.no_proxy = target.no_proxy;
  return part;
}

bool may_pass(const CredentialService::Question& question, const net::HttpResponse& answer) {
  return answer.status >= 500 || answer.status == 429 || answer.status == 408 ||
         (question.passes != nullptr && question.passes(answer));
}

/// {"error": "invalid_grant"}, or {"error": {"status": "PERMISSION_DENIED"}} of Google's APIs.
std::string code_in(const boost::json::object& answer, const std::string& name) {
  const boost::json::value* member = answer.if_contains(name);
  const boost::json::object* inner = member == nullptr ? nullptr : member->if_object();
  return inner == nullptr ? text_member(answer, name) : text_member(*inner, "status");
}

Problem problem_of_refusal(int status, std::string_view code) {
  if (code == "ExpiredTokenException" || code == "ExpiredToken") {
    return Problem::CredentialsExpired;
  }
  if (status == 404) {
    return Problem::CredentialsMissing;
  }
  if (code == "AccessDenied" || code == "unauthorized_client" || code == "PERMISSION_DENIED") {
    return Problem::AccessDenied;
  }
  if (status == 429) {
    return Problem::Throttled;
  }
  return status >= 500 ? Problem::StoreFailing : Problem::CredentialsRefused;
}

}  // namespace

CredentialService::CredentialService(boost::asio::io_context& context,
                                     async::Clock& clock,
                                     const Target& target)
    : clock_(clock), http_(context, clock, limits()), target_(trusted_part(target)) {}

Error CredentialService::error(Problem problem, const std::string& url, std::string_view detail) {
  return describe_sign_in(problem, host_of(url), 0, {}, detail);
}

Error CredentialService::refusal(const std::string& url,
                                 int status,
                                 std::string_view code,
                                 std::string_view right) {
  const Problem problem = problem_of_refusal(status, code);
  const bool forbidden = problem == Problem::AccessDenied && !right.empty();
  return describe_sign_in(problem,
                          host_of(url),
                          status,
                          code,
                          forbidden ? "needed: " + std::string(right) : std::string());
}

Result<net::Origin> CredentialService::origin(const Question& question, std::string& path) const {
  // The path may be escaped and have a query, which endpoints may not.
  const Url url = split_url(question.url);
  const Result<Endpoint> endpoint = parse_endpoint(std::string(url.origin), question.rules);
  RETURN_IF_ERROR(endpoint);
  path = url.target.empty() ? "/" : std::string(url.target);
  net::Origin origin;
  origin.address = endpoint->host;
  origin.port = endpoint->port;
  origin.permits = [rules = question.rules](const boost::asio::ip::address& address) {
    return may_reach(address, rules);
  };
  auto tunnel = tunnel_for(target_, *endpoint);
  RETURN_IF_ERROR(tunnel);
  origin.tunnel = std::move(*tunnel);
  if (endpoint->tls) {
    net::TlsMaterial material;
    material.ca = target_.ca_pem;
    material.system_roots = true;
    Result<net::TlsContextPtr> tls = net::make_client_tls(material);
    if (!tls.ok()) {
      return error(Problem::CertificateRefused, question.url, tls.error().message);
    }
    origin.tls = std::move(*tls);
  }
  return origin;
}

async::Task<Result<net::HttpResponse>> CredentialService::ask(Question question) {
  net::HttpRequest request;
  request.method = question.method;
  request.headers = question.headers;
  request.body = question.body;
  const Result<net::Origin> origin = this->origin(question, request.target);
  CO_RETURN_IF_ERROR(origin);
  async::BackoffPolicy policy;
  const Patience& patience = target_.patience;
  policy.first = patience.first_pause;
  policy.limit = patience.longest_pause;
  async::Backoff backoff(policy, std::hash<std::string>{}(random_name()));
  const async::TimePoint end = clock_.now() + patience.identity;
  for (;;) {
    net::SendOptions options;
    options.deadline = clock_.now() + kTime;
    options.idempotent = true;
    Result<net::HttpResponse> answer = co_await http_.send(*origin, request, options);
    if (answer.ok() && !may_pass(question, *answer)) {
      co_return answer;
    }
    const bool trusted = answer.ok() || (answer.error().reason != "CertificateRefused" &&
                                         answer.error().reason != "AddressRefused");
    const async::Duration pause = backoff.next(clock_.now());
    const bool late = clock_.now() + pause >= end;
    if (answer.ok() && late) {
      co_return answer;  // its words say what is wrong
    }
    if (late || !trusted) {
      co_return error(problem_of_connection(answer.error()),
                      question.url,
                      way_out(question.url, answer.error().message));
    }
    co_await clock_.sleep_for(pause);
  }
}

async::Task<Result<boost::json::object>> CredentialService::ask_json(Question question,
                                                                     std::string code) {
  const std::string url = question.url;
  const std::string_view right = question.right;
  auto asking = ask(std::move(question));
  Result<net::HttpResponse> answer = co_await std::move(asking);
  CO_RETURN_IF_ERROR(answer);
  boost::system::error_code error_code;
  boost::json::value value = boost::json::parse(answer->body, error_code);
  boost::json::object* object = error_code ? nullptr : value.if_object();
  if (answer->status / 100 != 2) {
    co_return refusal(
        url, answer->status, object == nullptr ? std::string() : code_in(*object, code), right);
  }
  if (object == nullptr) {
    co_return error(Problem::AnswerMalformed, url);
  }
  co_return std::move(*object);
}

std::string way_out(const std::string& url, std::string why) {
  const bool is_metadata =
      url.starts_with("http://169.254.") || url.starts_with("http://[fd00:ec2:");
  return is_metadata ? why + "; if neither pod nor node has an identity, set credentialsSecretRef"
                     : why;
}

Result<Sensitive<std::string>> read_token(const std::string& path) {
  Result<std::string> text = net::read_text_file(path, 64u << 10);
  if (text.ok()) {
    while (!text->empty() &&
           (text->back() == '\n' || text->back() == '\r' || text->back() == ' ')) {
      text->pop_back();
    }
  }
  if (!text.ok() || text->empty()) {
    return make_problem(
        Problem::CredentialsMissing,
        "the token file " + path +
            " for the object store cannot be read; check that the pod's token is mounted there");
  }
  return Sensitive<std::string>(std::move(*text));
}

std::string text_member(const boost::json::object& object, std::string_view name) {
  return std::string(json_members::text_at(object, {name}));
}

std::optional<std::int64_t> number_member(const boost::json::object& object,
                                          std::string_view name) {
  const boost::json::value* value = object.if_contains({name.data(), name.size()});
  if (value == nullptr) {
    return std::nullopt;
  }
  if (const std::int64_t* number = value->if_int64()) {
    return *number;
  }
  const std::string text = text_member(object, name);
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (text.empty() || error != std::errc{} || end != text.data() + text.size()) {
    return std::nullopt;
  }
  return number;
}

}  // namespace baokeeper::objectstore
