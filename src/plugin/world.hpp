// What a command works with: kubectl, the terminal, the clock. Tests bring their own.
#pragma once

#include "command_line.hpp"
#include "kubectl/kubectl.hpp"
#include "output/text.hpp"

#include "baokeeper/base/text.hpp"
#include "baokeeper/kube/object.hpp"

#include <functional>
#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::plugin {

/// Exit codes, as docs/plugin.md has them.
enum Exit : int { kDone = 0, kNotDone = 1, kMistyped = 2, kTimedOut = 3 };

struct World {
  Kubectl& kubectl;
  std::ostream& out;
  std::ostream& err;
  std::istream& in;
  Style style;
  bool terminal = false;  // a person sees `out` at once, and can answer
  std::function<Time()> now;
  std::function<void(std::chrono::milliseconds)> wait;
  /// Eight hex digits that were never given before.
  std::function<std::string()> token;
  /// A variable of the environment, or "".
  std::function<std::string(std::string_view)> variable;
};

/// Flags that lead to the same API server as the same person, quoted for a shell. Without a token.
std::vector<std::string> connection_flags(const Request& request);

/// What a suggested command has to repeat, so that it reaches the same cluster: " -n team".
std::string repeated_flags(const Request& request);

/// Why kubectl did not do it, in a sentence with the way out; `what` is what it was to do, such as
/// "read the cluster vault".
std::string explain(const Answer& answer, std::string_view what, const std::string& flags);

/// The right that the person lacks, as kubectl's refusal names it, such as "list pods"; "" where it
/// is about something else.
std::string missing_right(const Answer& answer);

/// Asks for `what` and reads one line, which a terminal does not show. "" at the end of the input.
std::string read_hidden(World& world, std::string_view what);

/// Says `words` on standard error, wrapped, and gives the exit code.
int fail(World& world, std::string_view words, Exit code = kNotDone);

/// The cluster, with managedFields; nothing after a failure, which was told.
std::optional<kube::Object> read_cluster(World& world,
                                         const Request& request,
                                         const std::string& name);

}  // namespace baokeeper::plugin
