#include "sim/kube/http/http_front.hpp"

#include "sim/kube/core_events.hpp"
#include "sim/kube/http/discovery.hpp"
#include "sim/kube/http/table.hpp"
#include "sim/kube/log_body.hpp"
#include "sim/kube/schema/openapi.hpp"
#include "sim/kube/watch_body.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace baokeeper::sim {
namespace json = boost::json;

net::HttpReply http_reply(const Reply& reply) {
  net::HttpReply http;
  http.status = reply.status;
  http.headers.add("Content-Type", "application/json");
  if (reply.retry_after > 0) {
    http.headers.add("Retry-After", std::to_string(reply.retry_after));
  }
  http.body = json::serialize(reply.body);
  return http;
}

HttpFront::HttpFront(ApiServer& server, HttpFrontOptions options)
    : server_(server),
      options_(std::move(options)),
      http_(server.context(), server.clock(), options_.http, [this](net::HttpRequest request) {
        return answer(std::move(request));
      }) {}

async::Task<net::HttpReply> HttpFront::answer(net::HttpRequest request) {
  if (auto reply = sandbox_reply(request)) {
    co_return std::move(*reply);
  }
  if (options_.latency > async::Duration::zero()) {
    co_await server_.clock().sleep_for(options_.latency);
  }
  std::string user;
  if (const auto refusal = authenticate(request, user)) {
    co_return http_reply(*refusal);
  }
  const bool core_events = redirect_core_events(request);
  auto routed = route_of(request, server_.resources());
  if (const auto refusal = std::get_if<Reply>(&routed)) {
    co_return http_reply(*refusal);
  }
  auto& route = std::get<Route>(routed);
  route.request.user = user;
  route.core_events = core_events;
  ++counts_[user]
           [fmt::format("{} {}", to_string(route.request.verb), route.request.ref.resource.plural)];
  if (route.request.verb == Verb::Watch) {
    co_return watch_reply(route);
  }
  if (route.request.verb == Verb::GetPath) {
    co_return http_reply(path_reply(route));
  }
  if (route.request.verb == Verb::Get && route.request.subresource == "log") {
    co_return log_reply(route, request.target);
  }
  auto reply = server_.perform(route.request);
  const bool reads = route.request.verb == Verb::Get || route.request.verb == Verb::List;
  if (reads && reply.ok() && (route.as_table || route.core_events)) {
    reply.body = shown(route, reply.body);
  }
  co_return http_reply(reply);
}

Object HttpFront::shown(const Route& route, const Object& found) const {
  Object object = route.core_events ? as_core_events(found) : found;
  if (!route.as_table) {
    return object;
  }
  const auto& resource = route.request.ref.resource;
  const auto columns = columns_of(resource, server_.schemas().printer_columns(resource));
  return table_of(object, columns, server_.clock().wall_now(), route.whole_objects);
}

std::optional<Reply> HttpFront::authenticate(const net::HttpRequest& request,
                                             std::string& user) const {
  constexpr std::string_view scheme = "Bearer ";
  const auto header = request.headers.get("Authorization");
  if (header.starts_with(scheme)) {
    const std::string token(header.substr(scheme.size()));
    const auto known = server_.tokens().user_of(token, server_.clock().wall_now());
    if (known) {
      user = *known;
      return std::nullopt;
    }
  } else if (!options_.anonymous.empty() && header.empty()) {
    user = options_.anonymous;
    return std::nullopt;
  }
  return failure(401, "Unauthorized", "Unauthorized");
}

net::HttpReply HttpFront::watch_reply(const Route& route) {
  if (server_.authorize) {
    if (const auto refusal = server_.authorize(route.request)) {
      return http_reply(*refusal);
    }
  }
  auto watch =
      server_.watch(route.request.ref.resource, route.request.ref.key.namespace_, route.watch);
  if (!watch.ok()) {
    return http_reply(failure(400, "BadRequest", watch.error().message));
  }
  net::HttpReply http;
  http.headers.add("Content-Type", "application/json");
  auto body = std::make_unique<WatchBody>(
      server_, std::move(*watch), route.watch.timeout, route.allow_bookmarks);
  if (route.as_table || route.core_events) {
    body->show_as([this, route](const Object& object) { return shown(route, object); });
  }
  http.source = std::move(body);
  return http;
}

Reply HttpFront::path_reply(const Route& route) {
  const auto& path = route.request.path;
  if (path == "/healthz" || path == "/readyz" || path == "/livez") {
    return {.body = {{"status", "ok"}}};
  }
  if (auto document = discovery(server_.resources(), path)) {
    return {.body = std::move(*document)};
  }
  if (auto document = openapi(server_.resources(), server_.schemas(), path)) {
    return {.body = std::move(*document)};
  }
  return server_.perform(route.request);
}

net::HttpReply HttpFront::log_reply(const Route& route, const std::string& target) {
  const auto pod = server_.object({kube::kPods, route.request.ref.key});
  if (pod.empty()) {
    return http_reply(not_found(route.request.ref));
  }
  auto query = parse_target(target).query;
  std::string container = query["container"];
  if (container.empty()) {
    const auto& containers = kube::array_at(pod, {"spec", "containers"});
    container = containers.empty() ? "" : kube::text_at(containers[0].as_object(), {"name"});
  }
  const auto& key = route.request.ref.key;
  const auto name = fmt::format("{}_{}_{}.log", key.namespace_, key.name, container);
  const auto path = std::filesystem::path(options_.logs) / name;
  net::HttpReply http;
  http.headers.add("Content-Type", "text/plain");
  if (query["follow"] == "true") {
    http.source = std::make_unique<LogBody>(server_, route.request.ref, path);
    return http;
  }
  std::ifstream file(path);
  http.body.assign(std::istreambuf_iterator<char>(file), {});
  return http;
}

std::optional<net::HttpReply> HttpFront::sandbox_reply(const net::HttpRequest& request) {
  if (request.target == "/sandbox/latency") {
    options_.latency = std::chrono::milliseconds{std::atoi(request.body.c_str())};
    return http_reply({});
  }
  if (request.target == "/sandbox/another-kubernetes") {
    server_.tokens().become_another();
    return http_reply({});
  }
  if (request.target != "/sandbox/requests") {
    return std::nullopt;
  }
  if (request.method == "DELETE") {
    counts_.clear();
  }
  return http_reply({.body = json::value_from(counts_).as_object()});
}

}  // namespace baokeeper::sim
