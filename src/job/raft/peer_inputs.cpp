// From the command line of the actions on the Raft configuration to what they work with.
#include "../common/input_text.hpp"

#include "baokeeper/job/peer_action.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace baokeeper::job {
namespace {

std::optional<Error> missing(const PeerFlags& flags) {
  if (std::ranges::count(kPeerActions, flags.action) == 0) {
    return bad_input(flags.action + " is no action on the Raft configuration");
  }
  const std::pair<const char*, const std::string&> required[] = {{"--operation", flags.operation},
                                                                 {"--role", flags.login.role},
                                                                 {"--mount", flags.login.mount}};
  for (const auto& [flag, value] : required) {
    if (value.empty()) {
      return bad_input(std::string(flag) + " is missing");
    }
  }
  const bool removes = flags.action == "remove-peers";
  if (removes && flags.remove != "blue" && flags.remove != "green") {
    return bad_input("--remove must be blue or green");
  }
  return std::nullopt;
}

/// Both colours have servers, and no server has both.
std::optional<Error> unclear_colours(const PeerFlags& flags) {
  std::set<std::string> names;
  for (const auto* colour : {&flags.blue, &flags.green}) {
    const std::string flag = colour == &flags.blue ? "--blue" : "--green";
    if (colour->empty()) {
      return bad_input(flag + " is missing");
    }
    for (const auto& pod : *colour) {
      if (pod.empty() || !names.insert(pod).second) {
        return bad_input(flag + ": " + (pod.empty() ? "a name is empty" : pod + " is named twice"));
      }
    }
  }
  return std::nullopt;
}

}  // namespace

Result<PeerInputs> make_inputs(const PeerFlags& flags,
                               LoginInputs login,
                               std::shared_ptr<const std::string> ca_pem) {
  if (const auto error = missing(flags)) {
    return *error;
  }
  if (const auto error = unclear_colours(flags)) {
    return *error;
  }
  auto pods = flags.blue;
  pods.insert(pods.end(), flags.green.begin(), flags.green.end());
  auto servers = make_servers(flags.servers, pods, ca_pem);
  RETURN_IF_ERROR(servers);
  const auto timeout = parse_timeout(flags.timeout);
  RETURN_IF_ERROR(timeout);
  return PeerInputs{.action = flags.action,
                    .operation = flags.operation,
                    .servers = std::move(servers).value(),
                    .blue = flags.blue,
                    .green = flags.green,
                    .remove = flags.remove == "blue"    ? flags.blue
                              : flags.remove == "green" ? flags.green
                                                        : std::vector<std::string>(),
                    .login = std::move(login),
                    .ca_pem = ca_pem ? *ca_pem : std::string(),
                    .sync_threshold = flags.sync_threshold,
                    .timeout = timeout.value()};
}

Result<PeerInputs> read_inputs(const PeerFlags& flags) {
  if (flags.login.role.empty()) {
    return bad_input("--role is missing");
  }
  auto login = read_login(flags.login);
  RETURN_IF_ERROR(login);
  auto roots = read_roots(flags.servers);
  RETURN_IF_ERROR(roots);
  return make_inputs(flags, std::move(login).value(), std::move(roots).value());
}

JobResult bad_input(const PeerFlags& flags, const Error& error) {
  return {.operation = flags.operation,
          .action = flags.action,
          .outcome = Outcome::Failed,
          .reason = Reason::BadInput,
          .message = error.message};
}

}  // namespace baokeeper::job
