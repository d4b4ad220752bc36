#include "endpoints.hpp"

#include "baokeeper/telemetry/resource_usage.hpp"

#include <charconv>

namespace baokeeper::app {
namespace {

net::HttpReply plain(int status, std::string body) {
  net::HttpReply reply;
  reply.status = status;
  reply.headers.set("Content-Type", "text/plain; charset=utf-8");
  reply.body = std::move(body);
  return reply;
}

async::Task<net::HttpReply> answer_health(net::HttpRequest request, HealthAnswers answers) {
  if (request.target == "/healthz") {
    co_return plain(200, "ok\n");
  }
  if (request.target == "/readyz") {
    co_return answers.ready() ? plain(200, "ok\n")
                              : plain(503, "the operator has not read all objects yet\n");
  }
  co_return plain(404, "not found\n");
}

/// Piece by piece: clusters are repaired in between, and the whole is never in memory.
class Exposition final : public net::BodySource {
 public:
  static constexpr std::size_t kPiece = 1U << 20U;  // a busy operator sends ten pieces a second

  explicit Exposition(const telemetry::Metrics& metrics) : metrics_(metrics) {}
  std::string next() { return metrics_.text(cursor_, kPiece); }
  async::Task<std::string> next_chunk() override { co_return next(); }

 private:
  const telemetry::Metrics& metrics_;
  telemetry::Metrics::Cursor cursor_;
};

async::Task<net::HttpReply> answer_metrics(net::HttpRequest request,
                                           telemetry::Metrics& metrics,
                                           MetricsAccess* access) {
  if (request.target != "/metrics") {
    co_return plain(404, "not found\n");
  }
  if (access != nullptr) {
    Sensitive<std::string> authorization(std::string(request.headers.get("Authorization")));
    const auto verdict = co_await access->check(std::move(authorization));
    switch (verdict) {
      case MetricsAccess::Verdict::Unauthenticated:
        co_return plain(401, "a bearer token that the API server knows is needed\n");
      case MetricsAccess::Verdict::Forbidden:
        co_return plain(403, "this user may not get /metrics (bind the metrics-reader role)\n");
      case MetricsAccess::Verdict::Unavailable:
        co_return plain(503, "the API server could not be asked\n");
      case MetricsAccess::Verdict::Allowed:
        break;
    }
  }
  telemetry::measure_resource_usage(metrics);
  auto exposition = std::make_unique<Exposition>(metrics);
  net::HttpReply reply = plain(200, exposition->next());
  if (reply.body.size() >= Exposition::kPiece) {
    reply.source = std::move(exposition);
  }
  reply.headers.set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
  co_return reply;
}

}  // namespace

net::HttpHandler health_handler(HealthAnswers answers) {
  return [answers = std::move(answers)](net::HttpRequest request) {
    return answer_health(std::move(request), answers);
  };
}

net::HttpHandler metrics_handler(telemetry::Metrics& metrics, MetricsAccess* access) {
  return [&metrics, access](net::HttpRequest request) {
    return answer_metrics(std::move(request), metrics, access);
  };
}

Result<net::HttpServerOptions> listen_options(const std::string& bind_address) {
  const auto colon = bind_address.rfind(':');
  net::HttpServerOptions options;
  options.connections = 64;
  const auto bad = [&] {
    return make_error(ErrorKind::Misconfigured,
                      "\"" + bind_address + "\" is not an address such as :8080 or 127.0.0.1:8080");
  };
  if (bind_address == "0") {
    options.port = 0;
    return options;
  }
  if (colon == std::string::npos) {
    return bad();
  }
  options.address = colon == 0 ? "::" : bind_address.substr(0, colon);
  if (options.address.starts_with('[') && options.address.ends_with(']')) {
    options.address = options.address.substr(1, options.address.size() - 2);
  }
  const char* end = bind_address.data() + bind_address.size();
  const auto parsed = std::from_chars(bind_address.data() + colon + 1, end, options.port);
  if (parsed.ec != std::errc{} || parsed.ptr != end) {
    return bad();
  }
  return options;
}

}  // namespace baokeeper::app
