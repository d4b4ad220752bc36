#include "session.hpp"

#include "challenge.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/objectstore/proxies.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

namespace baokeeper::registry {
namespace {

constexpr int kRedirects = 4;

/// Docker Hub answers under another name than the one that images have.
std::string server_of(const std::string& registry) {
  return registry == "docker.io" ? "registry-1.docker.io" : registry;
}

bool leads_elsewhere(int status) {
  return status == 301 || status == 302 || status == 303 || status == 307 || status == 308;
}

Error broken(const std::string& registry, const std::string& why) {
  return make_error(ErrorKind::Unreachable,
                    fmt::format("registry {} could not be asked: {}", registry, why));
}

/// Without what the server says: the answer of a stranger is shown to nobody.
Error refusal(const std::string& registry, int status) {
  // The last three: it lacks this part of the API.
  const bool absent = status == 404 || status == 400 || status == 405 || status == 501;
  const auto kind = status == 401 || status == 403 ? ErrorKind::Unauthorized
                    : absent                       ? ErrorKind::NotFound
                    : status == 429                ? ErrorKind::Throttled
                                                   : ErrorKind::ServerError;
  Error error = make_error(kind, fmt::format("registry {} answers {}", registry, status));
  error.http_status = status;
  return error;
}

Sensitive<std::string> token_in(const std::string& body) {
  boost::system::error_code error;
  const auto parsed = boost::json::parse(body, error);
  const auto* object = error ? nullptr : parsed.if_object();
  for (const auto* name : {"token", "access_token"}) {
    const auto* value = object == nullptr ? nullptr : object->if_contains(name);
    if (value != nullptr && value->is_string()) {
      return Sensitive<std::string>("Bearer " + std::string(value->get_string()));
    }
  }
  return {};
}

}  // namespace

Session::Session(net::HttpClient& http,
                 const CheckerOptions& options,
                 std::string ca_pem,
                 ImageName image,
                 Login login,
                 async::TimePoint deadline)
    : http_(http),
      options_(options),
      ca_pem_(std::move(ca_pem)),
      image_(std::move(image)),
      login_(std::move(login)),
      deadline_(deadline) {}

/// Where a URL leads. A registry, and whoever it sends us to, is named by people who may not know
/// this network: only https, and no address of this machine.
Result<net::Origin> Session::origin_of(std::string_view url, std::string& target) const {
  const Url parts = split_url(url);
  const objectstore::EndpointRules rules{false, options_.local_address};
  const auto endpoint = objectstore::parse_endpoint(std::string(parts.origin), rules);
  if (!endpoint || !endpoint->tls) {
    return broken(image_.registry, "it leads to an address that the operator does not ask");
  }
  target = parts.target.empty() ? "/" : std::string(parts.target);
  objectstore::Target proxies;
  proxies.https_proxy = options_.https_proxy;
  proxies.no_proxy = options_.no_proxy;
  auto tunnel = objectstore::tunnel_for(proxies, *endpoint);
  if (!tunnel) {
    return broken(image_.registry, "HTTPS_PROXY of the operator is not http://host:port");
  }
  net::TlsMaterial material;
  material.ca = ca_pem_;
  material.system_roots = true;
  auto tls = net::make_client_tls(material);
  if (!tls) {
    return make_error(ErrorKind::Misconfigured,
                      "the CA certificate for the registry cannot be read: " + tls.error().message);
  }
  net::Origin origin;
  origin.address = endpoint->host;
  origin.port = endpoint->port;
  origin.tls = std::move(tls).value();
  origin.tunnel = std::move(tunnel).value();
  origin.permits = [rules](const boost::asio::ip::address& address) {
    return objectstore::may_reach(address, rules);
  };
  return origin;
}

async::Task<Result<net::HttpResponse>> Session::get(std::string url, net::Headers headers) {
  net::HttpRequest request;
  request.headers = std::move(headers);
  auto origin = origin_of(url, request.target);
  CO_RETURN_IF_ERROR(origin);
  net::SendOptions options;
  options.deadline = deadline_;
  options.idempotent = true;
  auto answer = co_await http_.send(std::move(origin).value(), std::move(request), options);
  if (!answer) {
    co_return broken(image_.registry, answer.error().message);
  }
  co_return answer;
}

async::Task<Result<net::HttpResponse>> Session::follow(std::string url, net::Headers headers) {
  if (!authorization_.empty()) {
    headers.set("Authorization", authorization_.reveal());
  }
  for (int hop = 0; hop < kRedirects; ++hop) {
    auto answer = co_await get(url, headers);
    if (!answer || !leads_elsewhere(answer->status)) {
      co_return answer;
    }
    const std::string to(answer->headers.get("Location"));
    const bool same_host = to.starts_with('/') && !to.starts_with("//");
    url = same_host ? std::string(split_url(url, "/").origin) + to : to;
    if (!same_host) {
      headers = {};  // the login is the registry's alone
    }
  }
  co_return broken(image_.registry, "it sends the operator from one address to another");
}

async::Task<Result<Done>> Session::sign_in(std::string header) {
  const Challenge challenge = parse_challenge(header);
  const Sensitive<std::string> basic(login_.empty() ? std::string()
                                                    : "Basic " + base64_encode(login_.reveal()));
  if (challenge.basic && !basic.empty()) {
    authorization_ = basic;
    co_return Done{};
  }
  if (challenge.realm.empty()) {
    co_return refusal(image_.registry, 401);
  }
  net::Headers headers;
  if (!basic.empty()) {
    headers.set("Authorization", basic.reveal());
  }
  auto answer = co_await get(challenge.url(), std::move(headers));
  CO_RETURN_IF_ERROR(answer);
  authorization_ = answer->status == 200 ? token_in(answer->body) : Sensitive<std::string>();
  if (authorization_.empty()) {
    co_return refusal(image_.registry, answer->status == 200 ? 401 : answer->status);
  }
  co_return Done{};
}

async::Task<Result<std::string>> Session::read(std::string path, std::string accept) {
  const std::string url =
      fmt::format("https://{}/v2/{}/{}", server_of(image_.registry), image_.repository, path);
  const net::Headers headers{{"Accept", std::move(accept)}};
  auto answer = co_await follow(url, headers);
  if (answer && answer->status == 401 && authorization_.empty()) {
    std::string challenge(answer->headers.get("WWW-Authenticate"));
    const auto signed_in = co_await sign_in(std::move(challenge));
    CO_RETURN_IF_ERROR(signed_in);
    answer = co_await follow(url, headers);
  }
  CO_RETURN_IF_ERROR(answer);
  if (answer->status != 200) {
    co_return refusal(image_.registry, answer->status);
  }
  co_return std::move(answer->body);
}

async::Task<Result<std::string>> Session::blob(std::string digest) {
  std::string path = "blobs/" + digest;
  auto content = co_await read(std::move(path), "*/*");
  if (content && "sha256:" + sha256_hex(*content) != digest) {
    co_return broken(image_.registry, "it gives another content than was asked for");
  }
  co_return content;
}

}  // namespace baokeeper::registry
