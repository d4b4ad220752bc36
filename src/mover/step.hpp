// What the steps share. An order names servers with the members `addresses`, `ca` (PEM) or
// `caFile`, `serverName` and `token`.
#pragma once

#include "baokeeper/base/json.hpp"
#include "baokeeper/inventory/server.hpp"
#include "baokeeper/mover/steps.hpp"

#include <string_view>
#include <vector>

namespace baokeeper::mover {

using inventory::Reply;
using inventory::Server;
using json_members::array_at;
using json_members::flag_at;
using json_members::number_at;
using json_members::object_at;
using json_members::text_at;

/// The strings of a JSON list.
std::vector<std::string> texts_in(const json::array& list);

Server server_at(Tools& tools, const json::object& order, std::string_view address);
/// One for each address, in their order.
std::vector<Server> servers_of(Tools& tools, const json::object& order);
/// The one of them that leads. NoLeader: none does; the message says what each answered.
async::Task<Result<Server>> leader_among(std::vector<Server> servers);

inline constexpr const char* kNoAnswer = "it does not answer";
/// A GET that waits for one second, and then has that error: a server that is gone may swallow what
/// is sent to it.
async::Task<Reply> ask_briefly(Tools& tools, Server server, std::string path);

/// One line of a check. The answer of a step that checks has them as `findings`.
struct Finding {
  enum class Grade { Passed, Warning, Blocks };

  Grade grade = Grade::Passed;
  std::string check;      // CamelCase
  std::string words;      // whole sentences
  std::string command{};  // that mends it
  std::string skip{};     // what follows --skip to accept it; "" where it cannot be accepted

  bool operator==(const Finding&) const = default;
};

json::array to_json(const std::vector<Finding>& findings);

/// Sends `method`, `path` and `body` to the first address, or to the one that leads where `leader`
/// is true. Answers with its `address`, and `status`, `body` and `error`.
StepResult send_request(Tools& tools, json::object order);

/// Gives it `keys`, if it is sealed and takes keys. The answer's `waiting` says why it is not
/// unsealed yet, or is "".
StepResult unseal_with(Tools& tools, Server server, std::vector<std::string> keys);
/// The same for the first address and the order's `keys`.
StepResult unseal_server(Tools& tools, json::object order);

}  // namespace baokeeper::mover
