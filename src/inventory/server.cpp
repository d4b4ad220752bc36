#include "baokeeper/inventory/server.hpp"

#include "baokeeper/base/json.hpp"

#include <utility>

namespace baokeeper::inventory {
namespace {

/// Listing every token of a large installation takes a while.
constexpr std::chrono::seconds kRequestTimeout{60};

Reply reply_of(const Result<bao::Answer>& answer) {
  if (!answer) {
    return {.error = answer.error().message};
  }
  Reply reply{.status = answer->status};
  boost::system::error_code malformed;
  auto parsed = json::parse(answer->body.reveal(), malformed);
  if (auto* object = parsed.if_object()) {
    reply.body = std::move(*object);
  }
  if (reply.body.empty() && (reply.status == 200 || reply.status == 404)) {
    return {.error = "the answer is not the server's own; a proxy may have given it"};
  }
  for (const auto& error : json_members::array_at(reply.body, {"errors"})) {
    if (const auto* words = error.if_string()) {
      reply.error += (reply.error.empty() ? "" : "; ") + std::string(*words);
    }
  }
  if (reply.error.empty() && !reply.ok()) {
    reply.error = "HTTP status " + std::to_string(reply.status);
  }
  return reply;
}

}  // namespace

const json::object& Reply::data() const { return json_members::object_at(body, {"data"}); }

Server::Server(Send send, bao::Endpoint at, bao::Token token)
    : send_(std::move(send)), at_(std::move(at)), token_(std::move(token)) {}

async::Task<Reply> Server::get(std::string path) const { return ask("GET", std::move(path), {}); }

async::Task<Reply> Server::list(std::string path) const {
  return ask("GET", std::move(path) + "?list=true", {});
}

async::Task<Reply> Server::put(std::string path, json::object body) const {
  return ask("PUT", std::move(path), json::serialize(json::value(std::move(body))));
}

async::Task<Reply> Server::remove(std::string path) const {
  return ask("DELETE", std::move(path), {});
}

async::Task<Reply> Server::ask(std::string verb, std::string path, std::string body) const {
  bao::Request request;
  request.at = at_;
  request.mutating = verb != "GET";
  request.verb = std::move(verb);
  request.path = std::move(path);
  request.token = token_;
  request.body = Sensitive<std::string>(std::move(body));
  request.timeout = kRequestTimeout;
  auto sending = send_(std::move(request));
  const auto answer = co_await std::move(sending);
  co_return reply_of(answer);
}

}  // namespace baokeeper::inventory
