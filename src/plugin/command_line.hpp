// What was typed, as a value: the command, its names and flags, and the flags that belong to
// kubectl. One table has all commands; dispatch, help, errors and completion use it. Pure.
#pragma once

#include "baokeeper/base/result.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin {

struct Flag {
  std::string_view name;   // without dashes
  std::string_view value;  // what stands after it; "" where it stands alone
  std::string_view help;
  char letter = 0;
};

struct Request;
struct World;

/// What sets a command apart. A row of the table combines them with `|`.
enum Trait : unsigned {
  kUsual = 0,
  kPrintsData = 1U << 0U,     // other programs read its output, so nothing is added to it
  kOffline = 1U << 1U,        // it does not talk to Kubernetes
  kAllNamespaces = 1U << 2U,  // it takes -A
  kTakesRest = 1U << 3U,      // it takes words after "--"
  kOnlyJson = 1U << 4U,       // its -o refuses every value but json
};

struct Command {
  std::string_view name;
  int (*run)(World&, const Request&);  // returns the exit code
  unsigned traits;
  std::string_view usage;    // what follows the name
  std::string_view summary;  // one line
  std::string_view help;     // what a person has to know before the first try
  std::string_view example;  // what follows "kubectl baokeeper"
  std::vector<Flag> flags;
  std::size_t least_names = 0;
  std::size_t most_names = 1;

  bool has(Trait trait) const { return (traits & trait) != 0; }
};

/// In the order in which help lists them.
const std::vector<Command>& commands();
/// Null where there is none of this name.
const Command* find_command(std::string_view name);

struct Request {
  std::string command;
  std::vector<std::string> names;            // what stands alone
  std::map<std::string, std::string> flags;  // of the command; "true" for those without a value
  std::vector<std::string> kubectl;          // handed on to kubectl as they are
  std::vector<std::string> rest;             // what follows "--"
  bool everywhere = false;                   // -A

  bool has(std::string_view flag) const { return flags.contains(std::string(flag)); }
  std::string flag(std::string_view name) const;
};

/// Invalid: the sentence names the word that is wrong, and the way out.
Result<Request> parse_command_line(const std::vector<std::string>& words);

/// Of one command; of all where `name` is none.
std::string help_text(std::string_view name);

}  // namespace baokeeper::plugin
