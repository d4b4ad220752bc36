// `operator migrate` drops the entry of identity/oidc/config, whose storage key ends with a slash.
// Without its issuer, no ID token that was given out before is valid. Each namespace has one.
#include "join_steps.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::mover {
namespace {

async::Task<bool> may_write_issuer(Server server, std::string path) {
  json::object question;
  question["paths"].emplace_array().emplace_back(path);
  const Reply reply = co_await server.put("sys/capabilities-self", std::move(question));
  const auto rights = texts_in(array_at(reply.data(), {path}));
  co_return std::ranges::count(rights, "root") + std::ranges::count(rights, "update") > 0;
}

}  // namespace

StepResult read_issuers(Tools& tools, json::object order) {
  const auto server = co_await leader_among(servers_of(tools, order));
  CO_RETURN_IF_ERROR(server);
  json::object issuers;
  json::array unread;
  json::array found;
  std::vector<std::string> namespaces{""};
  while (!namespaces.empty()) {
    const std::string here = namespaces.back();
    namespaces.pop_back();
    const std::string path = here + "identity/oidc/config";
    const Reply config = co_await server->get(path);
    if (!config.ok() && here.empty()) {
      co_return make_error(ErrorKind::Forbidden,
                           "The token cannot read " + path + ": " + trimmed(config.error) +
                               ". Use that of an administrator.");
    }
    if (!config.ok()) {
      unread.emplace_back(here);
      continue;
    }
    if (const std::string issuer(text_at(config.data(), {"issuer"})); !issuer.empty()) {
      const bool may_write = co_await may_write_issuer(*server, path);
      if (!may_write) {
        co_return make_error(ErrorKind::Forbidden,
                             "The migration drops " + path +
                                 ", and the token may not write it again. Use that of an "
                                 "administrator.");
      }
      issuers[here] = issuer;
    }
    const Reply below = co_await server->list(here + "sys/namespaces");
    if (!below.ok() && below.status != 404) {
      unread.emplace_back(here + "*");
    }
    for (const std::string& name : texts_in(array_at(below.data(), {"keys"}))) {
      namespaces.push_back(here + percent_encoded(name, "/"));
      found.emplace_back(namespaces.back());
    }
  }
  json::object answer;
  answer["issuers"] = std::move(issuers);
  answer["namespaces"] = std::move(found);
  answer["unread"] = std::move(unread);
  co_return answer;
}

}  // namespace baokeeper::mover
