// From the command line of `baokeeper job step-down` to what it works with.
#include "../common/input_text.hpp"

#include "baokeeper/job/server_inputs.hpp"
#include "baokeeper/job/step_down.hpp"

#include <utility>

namespace baokeeper::job {
namespace {

std::optional<Error> missing(const StepDownFlags& flags) {
  const std::pair<const char*, const std::string&> required[] = {{"--operation", flags.operation},
                                                                 {"--pod", flags.pod},
                                                                 {"--role", flags.role},
                                                                 {"--mount", flags.mount}};
  for (const auto& [flag, value] : required) {
    if (value.empty()) {
      return bad_input(std::string(flag) + " is missing");
    }
  }
  return std::nullopt;
}

}  // namespace

Result<StepDownInputs> make_inputs(const StepDownFlags& flags,
                                   Sensitive<std::string> jwt,
                                   std::shared_ptr<const std::string> ca_pem) {
  if (const auto error = missing(flags)) {
    return *error;
  }
  auto servers = make_servers({.ns = flags.ns,
                               .cluster = flags.cluster,
                               .stateful_set = flags.stateful_set,
                               .servers = flags.servers,
                               .server_name = flags.server_name,
                               .tls = flags.tls},
                              ca_pem);
  RETURN_IF_ERROR(servers);
  const auto timeout = parse_timeout(flags.timeout);
  RETURN_IF_ERROR(timeout);
  if (!servers->contains(flags.pod)) {
    return bad_input("--pod: " + flags.pod + " is none of the " + std::to_string(flags.servers) +
                     " servers of " +
                     (flags.stateful_set.empty() ? flags.cluster : flags.stateful_set));
  }
  return StepDownInputs{.operation = flags.operation,
                        .pod = flags.pod,
                        .servers = std::move(servers).value(),
                        .mount = flags.mount,
                        .role = flags.role,
                        .jwt = std::move(jwt),
                        .timeout = timeout.value()};
}

Result<StepDownInputs> read_inputs(const StepDownFlags& flags) {
  auto jwt = text_of(flags.token_file, "--token-file");
  RETURN_IF_ERROR(jwt);
  auto roots = read_roots({.ca_file = flags.ca_file, .tls = flags.tls});
  RETURN_IF_ERROR(roots);
  return make_inputs(
      flags, Sensitive<std::string>(std::move(jwt).value()), std::move(roots).value());
}

JobResult bad_input(const StepDownFlags& flags, const Error& error) {
  return {.operation = flags.operation,
          .action = "step-down",
          .outcome = Outcome::Failed,
          .reason = Reason::BadInput,
          .message = error.message};
}

}  // namespace baokeeper::job
