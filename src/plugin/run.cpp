#include "run.hpp"

#include "kubectl/api_group.hpp"
#include "output/pasted.hpp"

#include <algorithm>
#include <ostream>

namespace baokeeper::plugin {
namespace {

int ask_kubernetes(World& world, const Request& request, const Command& command) {
  if (!take_named_group(world, request)) {
    return kMistyped;
  }
  const auto repeated = repeated_by(request, world.variable(kube::kApiGroupVariable));
  GroupFinder kubectl(world.kubectl, !repeated.group.empty());
  // What other programs read stays as it is.
  const bool data = command.has(kPrintsData) || request.flag("output") == "json";
  PastedText out(world.out, data ? Repeated() : repeated);
  PastedText err(world.err, repeated);
  std::ostream said(&out);
  std::ostream complained(&err);
  World inner{kubectl,
              said,
              complained,
              world.in,
              world.style,
              world.terminal,
              world.now,
              world.wait,
              world.token,
              world.variable};
  try {
    return command.run(inner, request);
  } catch (const BothGroups& undecided) {
    return fail(inner, undecided.words, kMistyped);
  }
}

}  // namespace

int run(World& world, const Result<Request>& request) {
  if (!request) {
    return fail(world, request.error().message, kMistyped);
  }
  if (request->has("version")) {
    world.out << "kubectl-baokeeper " << BAOKEEPER_VERSION << "\n";
    return kDone;
  }
  if (request->has("help") || request->command.empty() || request->command == "help") {
    const bool named = request->command == "help" && !request->names.empty();
    world.out << help_text(named ? request->names.front() : request->command);
    return kDone;
  }
  const Command* command = find_command(request->command);
  if (command == nullptr) {
    return kMistyped;  // parse_command_line() lets no other name through
  }
  const bool always_waits = request->has("path") ||
                            (request->has("rehearse") && request->has("dry-run")) ||
                            std::ranges::count(command->flags, "wait", &Flag::name) == 0;
  if (const auto limit = request->flag("timeout");
      !limit.empty() && !request->has("wait") && !always_waits) {
    return fail(world, "--timeout limits --wait: add that, or leave both out", kMistyped);
  }
  return command->has(kOffline) ? command->run(world, *request)
                                : ask_kubernetes(world, *request, *command);
}

}  // namespace baokeeper::plugin
