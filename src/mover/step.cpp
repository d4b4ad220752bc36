#include "step.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/url.hpp"

#include <fstream>
#include <functional>
#include <iterator>
#include <utility>

namespace baokeeper::mover {

namespace {

async::Task<Result<Reply>> get_as_result(Server server, std::string path) {
  co_return co_await server.get(std::move(path));
}

async::Task<Result<Reply>> give_keys(Server server, std::vector<std::string> keys) {
  json::object body;
  body["reset"] = true;  // keys of an interrupted attempt would count
  Reply reply = co_await server.put("sys/unseal", body);
  for (const std::string& key : keys) {
    if (reply.ok() && flag_at(reply.body, {"sealed"})) {
      body.clear();
      body["key"] = key;
      reply = co_await server.put("sys/unseal", body);
    }
  }
  if (reply.status == 400 || reply.error.find("authentication failed") != std::string::npos) {
    co_return make_error(ErrorKind::Invalid,
                         server.endpoint().cluster + " refuses the unseal keys: " + reply.error);
  }
  co_return reply;
}

}  // namespace

std::vector<std::string> texts_in(const json::array& list) {
  std::vector<std::string> texts;
  for (const auto& item : list) {
    if (const auto* text = item.if_string()) {
      texts.emplace_back(*text);
    }
  }
  return texts;
}

Server server_at(Tools& tools, const json::object& order, std::string_view address) {
  const Url url = split_url(address);
  const HostAndPort place = split_host_and_port(url.authority);
  bao::Endpoint at;
  at.address = place.host;
  at.tls = url.scheme != "http";
  at.port = static_cast<std::uint16_t>(place.port.value_or(at.tls ? 443 : 80));
  at.server_name = text_at(order, {"serverName"});
  at.cluster = address;  // so that a server that hangs delays no other
  std::string roots(text_at(order, {"ca"}));
  if (const auto path = text_at(order, {"caFile"}); !path.empty()) {
    std::ifstream file{std::string(path)};
    roots.assign(std::istreambuf_iterator<char>(file), {});
  }
  if (!roots.empty()) {
    at.ca_pem = std::make_shared<const std::string>(roots);
  }
  return {std::bind_front(&bao::HttpClient::request, &tools.bao),
          std::move(at),
          bao::Token(std::string(text_at(order, {"token"})))};
}

std::vector<Server> servers_of(Tools& tools, const json::object& order) {
  std::vector<Server> servers;
  for (const std::string& address : texts_in(array_at(order, {"addresses"}))) {
    servers.push_back(server_at(tools, order, address));
  }
  return servers;
}

async::Task<Result<Server>> leader_among(std::vector<Server> servers) {
  std::string answers;
  for (const Server& server : servers) {
    const Reply health = co_await server.get("sys/health");
    if (health.ok() && !flag_at(health.body, {"standby"}, true)) {
      co_return server;
    }
    const bool answered = health.body.contains("sealed");
    answers += " " + server.endpoint().cluster;
    if (!answered) {
      answers += " does not answer: " + health.error + ".";
    } else {
      answers += flag_at(health.body, {"sealed"}) ? " is sealed." : " is a standby.";
    }
  }
  co_return make_error(ErrorKind::NoLeader, "No server leads." + answers);
}

async::Task<Reply> ask_briefly(Tools& tools, Server server, std::string path) {
  const auto deadline = tools.clock.now() + std::chrono::seconds(1);
  auto reply = co_await async::with_deadline(
      tools.clock, deadline, get_as_result(std::move(server), std::move(path)));
  co_return reply ? std::move(*reply) : Reply{.error = kNoAnswer};
}

json::array to_json(const std::vector<Finding>& findings) {
  json::array list;
  for (const Finding& finding : findings) {
    const bool warns = finding.grade == Finding::Grade::Warning;
    const char* other = finding.grade == Finding::Grade::Passed ? "Passed" : "Blocks";
    list.push_back(json::object{{"grade", warns ? "Warning" : other},
                                {"check", finding.check},
                                {"words", finding.words},
                                {"command", finding.command},
                                {"skip", finding.skip}});
  }
  return list;
}

StepResult send_request(Tools& tools, json::object order) {
  std::vector<Server> servers = servers_of(tools, order);
  if (servers.empty()) {
    co_return make_error(ErrorKind::Invalid, "The order names no server.");
  }
  Result<Server> server = servers.front();
  if (flag_at(order, {"leader"})) {
    server = co_await leader_among(std::move(servers));
  }
  CO_RETURN_IF_ERROR(server);
  const std::string_view method = text_at(order, {"method"});
  const std::string path(text_at(order, {"path"}));
  Reply reply;
  if (method == "PUT") {
    reply = co_await server->put(path, object_at(order, {"body"}));
  } else if (method == "DELETE") {
    reply = co_await server->remove(path);
  } else {
    reply = co_await server->get(path);
  }
  json::object answer;
  answer["address"] = server->endpoint().cluster;
  answer["status"] = reply.status;
  answer["body"] = std::move(reply.body);
  answer["error"] = reply.error;
  co_return answer;
}

StepResult unseal_with(Tools& tools, Server server, std::vector<std::string> keys) {
  Result<Reply> status = co_await ask_briefly(tools, server, "sys/seal-status");
  const bool takes_keys = flag_at(status->body, {"sealed"}) &&
                          flag_at(status->body, {"initialized"}) &&
                          text_at(status->body, {"type"}) == "shamir";
  if (takes_keys) {
    status = co_await give_keys(server, std::move(keys));
  }
  CO_RETURN_IF_ERROR(status);
  const std::string& address = server.endpoint().cluster;
  json::object answer;
  answer["opened"] = takes_keys && !flag_at(status->body, {"sealed"}, true);
  answer["sealed"] = flag_at(status->body, {"sealed"});
  if (!status->body.contains("sealed")) {
    answer["waiting"] = as_sentence(address + " is not reached yet: " + status->error);
  } else {
    answer["waiting"] = flag_at(status->body, {"sealed"}) ? address + " is still sealed." : "";
  }
  co_return answer;
}

StepResult unseal_server(Tools& tools, json::object order) {
  const std::vector<Server> servers = servers_of(tools, order);
  if (servers.empty()) {
    co_return make_error(ErrorKind::Invalid, "The order names no server.");
  }
  co_return co_await unseal_with(tools, servers.front(), texts_in(array_at(order, {"keys"})));
}

}  // namespace baokeeper::mover
