#include "run.hpp"

#include "kubectl/api_group.hpp"
#include "output/pasted.hpp"

#include <algorithm>
#include <ostream>

namespace baokeeper::plugin {
namespace {

using Runner = int (*)(World&, const Request&);

int ask_kubernetes(World& world, const Request& request, Runner runner) {
  if (!take_named_group(world, request)) {
    return kMistyped;
  }
  const auto repeated = repeated_by(request, world.variable(kube::kApiGroupVariable));
  GroupFinder kubectl(world.kubectl, !repeated.group.empty());
  // What other programs read stays as it is.
  const bool data = request.command == "convert" || request.command == "import" ||
                    request.command == "export" || request.flag("output") == "json";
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
    return runner(inner, request);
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
  const bool always_waits =
      request->has("path") ||
      (command != nullptr && std::ranges::count(command->flags, "wait", &Flag::name) == 0);
  if (const auto limit = request->flag("timeout");
      !limit.empty() && !request->has("wait") && !always_waits) {
    return fail(world, "--timeout limits --wait: add that, or leave both out", kMistyped);
  }
  constexpr std::pair<std::string_view, Runner> kRunners[] = {{"status", run_status},
                                                              {"doctor", run_doctor},
                                                              {"upgrade", run_upgrade},
                                                              {"backup", run_backup},
                                                              {"restore", run_restore},
                                                              {"recover", run_recover},
                                                              {"switch-over", run_switch_over},
                                                              {"rejoin", run_rejoin},
                                                              {"backups", run_backups},
                                                              {"recovery-kit", run_recovery_kit},
                                                              {"report", run_report},
                                                              {"pause", run_pause},
                                                              {"resume", run_resume},
                                                              {"restart", run_restart},
                                                              {"exec", run_exec},
                                                              {"create-login", run_create_login},
                                                              {"generate-root", run_generate_root},
                                                              {"access", run_access},
                                                              {"export", run_export},
                                                              {"takeover", run_takeover},
                                                              {"import", run_import},
                                                              {"convert", run_convert},
                                                              {"completion", run_completion}};
  for (const auto& [name, runner] : kRunners) {
    if (name == request->command) {
      return name == "completion" ? runner(world, *request)
                                  : ask_kubernetes(world, *request, runner);
    }
  }
  return kMistyped;  // the table of commands has no others
}

}  // namespace baokeeper::plugin
