#include "run.hpp"

#include "at_work.hpp"
#include "kubectl/api_group.hpp"
#include "output/pasted.hpp"

#include <algorithm>
#include <ostream>

namespace baokeeper::plugin {
namespace {

/// World::wait for any command: once it has waited for a while, it says if no operator is at work.
/// Lifetime: `world` and `request` outlive it.
class WatchfulWait {
 public:
  WatchfulWait(World& world, const Request& request) : world_(world), request_(request) {}

  void operator()(std::chrono::milliseconds length) {
    constexpr std::chrono::seconds kBetweenChecks{10};
    world_.wait(length);
    waited_ += length;
    if (waited_ < kBetweenChecks) {
      return;
    }
    waited_ = {};
    if (where_.empty()) {
      where_ = find_namespace();
    }
    Absence absence =
        operator_absence(world_.kubectl.run(with_operator_calls({})), {where_}, request_);
    if (!absence.empty() && absence.words != told_) {
      world_.err << paragraph("", absence.text(), 0) << std::flush;
      told_ = std::move(absence.words);
    }
  }

 private:
  /// In which the command waits for the operator; "" if that is not known.
  std::string find_namespace() const {
    constexpr std::string_view kFlag = "--namespace=";
    std::string named;
    for (const std::string& flag : request_.kubectl) {
      named = flag.starts_with(kFlag) ? flag.substr(kFlag.size()) : named;
    }
    if (request_.has("into") || !named.empty()) {
      return request_.has("into") ? request_.flag("into") : named;
    }
    const Answer context =
        world_.kubectl.run({"config", "view", "--minify", "--output=jsonpath={..namespace}"});
    return !context.ok() ? "" : context.out.empty() ? "default" : trimmed(context.out);
  }

  World& world_;
  const Request& request_;
  std::string where_;
  std::string told_;
  std::chrono::milliseconds waited_{};
};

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
  if (!request.has("watch")) {  // its page says so itself
    inner.wait = WatchfulWait(world, request);
  }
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
