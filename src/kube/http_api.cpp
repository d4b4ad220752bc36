#include "baokeeper/kube/http_api.hpp"

#include "api_answer.hpp"
#include "api_call.hpp"
#include "watch_stream.hpp"

#include "baokeeper/async/deadline.hpp"

namespace baokeeper::kube {
namespace {

constexpr std::chrono::seconds kIdleMargin{5};
/// A kube-apiserver that starts answers 403 to everybody until it has read the roles.
constexpr std::chrono::seconds kServerStart{30};
constexpr int kThrottleTries = 4;
constexpr std::size_t kStatusLimit = 256u << 10;

Sensitive<std::string> credentials(const net::HttpRequest& request) {
  return Sensitive<std::string>(std::string(request.headers.get("Authorization")));
}

/// The rest of a refused stream's body, which is a Status.
async::Task<Result<net::HttpResponse>> read_refusal(net::HttpStream& stream) {
  net::HttpResponse response{stream.status(), stream.headers(), {}};
  bool more = true;
  while (more && response.body.size() < kStatusLimit) {
    const Result<std::string> chunk = co_await stream.next_chunk();
    more = chunk.ok() && !chunk->empty();
    if (more) {
      response.body += *chunk;
    }
  }
  co_return response;
}

}  // namespace

net::HttpClientLimits api_server_limits() {
  net::HttpClientLimits limits;
  // Watches are not counted. More than the 16 routine looks can hold, so that a repair does not
  // wait behind them at a slow API server; not many more, because each connection holds 70 KiB.
  limits.connections = 24;
  limits.connections_per_group = 24;
  limits.idle_timeout = std::chrono::seconds{10};
  return limits;
}

HttpApi::HttpApi(async::Clock& clock,
                 net::HttpClient& http,
                 Config config,
                 HttpApiOptions options,
                 std::unique_ptr<net::TlsContextStore> certificates)
    : clock_(clock),
      http_(http),
      config_(std::move(config)),
      options_(options),
      certificates_(std::move(certificates)),
      token_(config_.token_file.empty() ? net::TokenFile(config_.token)
                                        : net::TokenFile(config_.token_file)),
      random_(options.seed) {}

Result<std::unique_ptr<HttpApi>> HttpApi::open(async::Clock& clock,
                                               net::HttpClient& http,
                                               Config config,
                                               HttpApiOptions options) {
  std::unique_ptr<net::TlsContextStore> certificates;
  if (config.tls) {
    auto opened = net::TlsContextStore::open(config.certificates);
    RETURN_IF_ERROR(opened);
    certificates = std::move(*opened);
  }
  return std::unique_ptr<HttpApi>(
      new HttpApi(clock, http, std::move(config), options, std::move(certificates)));
}

async::Task<void> HttpApi::run() {
  if (certificates_) {
    co_await certificates_->run(clock_);
  }
}

net::Origin HttpApi::origin() const {
  net::Origin origin;
  origin.address = config_.address;
  origin.port = config_.port;
  origin.server_name = config_.server_name;
  origin.tls = certificates_ ? certificates_->current() : nullptr;
  return origin;
}

Result<net::HttpRequest> HttpApi::request(const ApiCall& call) {
  net::HttpRequest request;
  request.method = call.method;
  request.target = config_.path_prefix + call.target;
  request.headers.add("User-Agent", "baokeeper/" BAOKEEPER_VERSION);
  request.headers.add("Accept", call.accept);
  if (!call.content_type.empty()) {
    request.headers.add("Content-Type", call.content_type);
  }
  const auto token = token_.token(clock_.now());
  RETURN_IF_ERROR(token);
  if (!token->empty()) {
    request.headers.add("Authorization", "Bearer " + token->reveal());
  }
  request.body = call.body;
  return request;
}

/// After a 401: reads the token file anew. True when it holds another token than was `shown`.
bool HttpApi::has_other_token(const ApiCall& call, const Sensitive<std::string>& shown) {
  token_.expire();
  const Result<net::HttpRequest> fresh = request(call);
  return fresh.ok() && credentials(*fresh).reveal() != shown.reveal();
}

void HttpApi::note_silence(const Error& error) {
  if (is_transient(error.kind)) {
    may_start_until_ = clock_.now() + kServerStart;
  }
}

async::Task<Result<net::HttpResponse>> HttpApi::send(ApiCall call) {
  bool renewed = false;
  for (int tries = 1;; ++tries) {
    Result<net::HttpRequest> made = request(call);
    CO_RETURN_IF_ERROR(made);
    const Sensitive<std::string> shown = credentials(*made);
    net::Origin to = origin();
    const net::SendOptions options{call.deadline, call.idempotent};
    Result<net::HttpResponse> response =
        co_await http_.send(std::move(to), std::move(*made), options);
    if (!response.ok()) {
      note_silence(response.error());
      co_return response;
    }
    if (response->status == 403 && clock_.now() < may_start_until_) {
      co_return make_error(
          ErrorKind::ServerError,
          "the API server may still be starting: " + error_from(*response).message);
    }
    if (response->status == 401 && !renewed) {
      renewed = has_other_token(call, shown);
      if (renewed) {
        continue;  // a refused request had no effect, whatever it was
      }
    }
    const auto pause = tries < kThrottleTries ? pause_before_retry(call, *response) : std::nullopt;
    if (!pause || clock_.now() + *pause >= call.deadline) {
      co_return response;
    }
    co_await clock_.sleep_for(*pause);
  }
}

async::Task<Result<Object>> HttpApi::send_for_object(ApiCall call) {
  const bool is_write = call.method != "GET";
  Result<net::HttpResponse> response = co_await send(std::move(call));
  CO_RETURN_IF_ERROR(response);
  co_return object_from(*response, is_write);
}

async::Task<Result<Object>> HttpApi::get(Ref ref) {
  ApiCall call("GET", object_path(ref), clock_.now() + options_.request_timeout);
  return send_for_object(std::move(call));
}

async::Task<Result<Object>> HttpApi::get_path(std::string path) {
  ApiCall call("GET", std::move(path), clock_.now() + options_.request_timeout);
  // Not every such path offers application/json: the key set of /openid/v1/jwks is
  // application/jwk-set+json.
  call.accept = "application/json, */*;q=0.5";
  return send_for_object(std::move(call));
}

async::Task<Result<ListPage>> HttpApi::list(Resource resource,
                                            std::string ns,
                                            ListOptions options) {
  ApiCall call("GET",
               collection_path(resource, ns) + list_query(options),
               clock_.now() + options_.list_timeout);
  Result<net::HttpResponse> response = co_await send(std::move(call));
  CO_RETURN_IF_ERROR(response);
  co_return page_from(*response, resource);
}

async::Task<Result<Object>> HttpApi::create(Ref ref, Object body, WriteOptions options) {
  const std::string path = options.subresource.empty()
                               ? collection_path(ref.resource, ref.key.namespace_)
                               : object_path(ref, options.subresource);
  ApiCall call("POST", path + write_query(options), clock_.now() + options_.request_timeout);
  call.content_type = "application/json";
  call.body = json::serialize(with_identity(std::move(body), ref));
  call.retry_throttled = false;
  return send_for_object(std::move(call));
}

async::Task<Result<Object>> HttpApi::apply(Ref ref, Object body, WriteOptions options) {
  ApiCall call("PATCH",
               object_path(ref, options.subresource) + write_query(options),
               clock_.now() + options_.request_timeout);
  call.content_type = "application/apply-patch+yaml";
  call.body = json::serialize(with_identity(std::move(body), ref));
  call.idempotent = true;
  return send_for_object(std::move(call));
}

async::Task<Result<Object>> HttpApi::merge_patch(Ref ref, Object patch, WriteOptions options) {
  options.force = false;  // is for apply only
  ApiCall call("PATCH",
               object_path(ref, options.subresource) + write_query(options),
               clock_.now() + options_.request_timeout);
  call.content_type = "application/merge-patch+json";
  // With a resourceVersion a second one would be a conflict with the first: better an unknown
  // outcome.
  call.idempotent = resource_version_of(patch).empty();
  call.body = json::serialize(patch);
  return send_for_object(std::move(call));
}

async::Task<Result<Object>> HttpApi::remove(Ref ref, DeleteOptions options) {
  ApiCall call("DELETE", object_path(ref), clock_.now() + options_.request_timeout);
  call.content_type = "application/json";
  call.body = json::serialize(delete_options(options));
  // Without the UID a second one could meet a new object of the same name.
  call.idempotent = !options.uid.empty();
  return send_for_object(std::move(call));
}

async::Task<Result<Object>> HttpApi::post(Ref ref, std::string subresource, Object body) {
  const std::string path = subresource.empty() ? collection_path(ref.resource, ref.key.namespace_)
                                               : object_path(ref, subresource);
  ApiCall call("POST", path, clock_.now() + options_.request_timeout);
  call.content_type = "application/json";
  call.body = json::serialize(body);
  call.retry_throttled = false;
  return send_for_object(std::move(call));
}

std::chrono::seconds HttpApi::spread(std::chrono::seconds timeout) {
  const auto seconds = timeout.count();
  std::uniform_int_distribution<long> around(std::max(1L, seconds * 240 / 270),
                                             std::max(1L, seconds * 290 / 270));
  return std::chrono::seconds(around(random_));
}

async::Task<Result<std::unique_ptr<WatchStream>>> HttpApi::watch(Resource resource,
                                                                 std::string ns,
                                                                 WatchOptions options) {
  const std::chrono::seconds timeout = spread(options.timeout);
  const async::TimePoint silent_after = clock_.now() + timeout + kIdleMargin;
  ApiCall call("GET",
               collection_path(resource, ns) + watch_query(options, timeout),
               clock_.now() + options_.request_timeout);
  bool renewed = false;
  for (int tries = 1;; ++tries) {
    Result<net::HttpRequest> made = request(call);
    CO_RETURN_IF_ERROR(made);
    const Sensitive<std::string> shown = credentials(*made);
    net::Origin to = origin();
    const net::SendOptions send_options{call.deadline, true};
    Result<std::unique_ptr<net::HttpStream>> stream =
        co_await http_.open_stream(std::move(to), std::move(*made), send_options);
    if (!stream.ok()) {
      note_silence(stream.error());
      co_return stream.error();
    }
    if ((*stream)->status() == 200) {
      co_return make_watch_stream(
          clock_, std::move(*stream), silent_after, options.borrows_objects);
    }
    auto reading = read_refusal(**stream);
    const Result<net::HttpResponse> refusal =
        co_await async::with_deadline(clock_, call.deadline, std::move(reading));
    CO_RETURN_IF_ERROR(refusal);
    if (refusal->status == 401 && !renewed) {
      renewed = has_other_token(call, shown);
      if (renewed) {
        continue;
      }
    }
    const auto pause = tries < kThrottleTries ? pause_before_retry(call, *refusal) : std::nullopt;
    if (!pause || clock_.now() + *pause >= call.deadline) {
      co_return error_from(*refusal);
    }
    co_await clock_.sleep_for(*pause);
  }
}

}  // namespace baokeeper::kube
