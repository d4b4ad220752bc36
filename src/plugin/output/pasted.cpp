#include "pasted.hpp"

#include "../world.hpp"

#include <algorithm>
#include <cctype>

namespace baokeeper::plugin {
namespace {

constexpr std::string_view kKubectl = "kubectl ";
constexpr std::string_view kPlugin = "baokeeper ";
/// What follows "kubectl" in a command, and not in a sentence about it.
constexpr std::string_view kVerbs[] = {"annotate",
                                       "apply",
                                       "auth",
                                       "create",
                                       "debug",
                                       "delete",
                                       "describe",
                                       "edit",
                                       "exec",
                                       "get",
                                       "label",
                                       "logs",
                                       "patch",
                                       "rollout",
                                       "scale",
                                       "top",
                                       "wait"};

/// Without what a sentence puts behind it.
std::string_view first_word(std::string_view text) {
  return text.substr(0, text.find_first_not_of("abcdefghijklmnopqrstuvwxyz-"));
}

bool is_part_of_word(char letter) {
  return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '-' || letter == '/';
}

/// Where the next command begins, or npos.
std::size_t next_command(std::string_view line, std::size_t from) {
  for (auto at = line.find(kKubectl, from); at != std::string_view::npos;
       at = line.find(kKubectl, at + 1)) {
    const auto rest = line.substr(at + kKubectl.size());
    const auto word = first_word(rest);
    const bool command =
        rest.starts_with(kPlugin)
            ? find_command(first_word(rest.substr(kPlugin.size()))) != nullptr
            : word.starts_with("-") ||
                  std::find(std::begin(kVerbs), std::end(kVerbs), word) != std::end(kVerbs);
    if (command && (at == 0 || !is_part_of_word(line[at - 1]))) {
      return at;
    }
  }
  return std::string_view::npos;
}

/// kubectl takes the kind with its group, where two groups have one of this name.
void name_group(std::string& command, const std::string& group) {
  for (const std::string kind : {" openbaocluster", " openbaorestore"}) {
    for (auto at = command.find(kind); at != std::string::npos; at = command.find(kind, at + 1)) {
      const auto end = at + kind.size() + (command.compare(at + kind.size(), 1, "s") == 0 ? 1 : 0);
      if (end == command.size() || command[end] == ' ' || command[end] == '/') {
        command.insert(end, "." + group);
      }
    }
  }
}

/// `command` begins with "kubectl", and goes on to the end of the line or the next command.
std::string completed(std::string command, const Repeated& repeated) {
  const std::string_view rest = std::string_view(command).substr(kKubectl.size());
  const bool plugin = rest.starts_with(kPlugin);
  if (rest.starts_with("baokeeper explain")) {  // it reaches no cluster
    return command;
  }
  std::string flags;
  for (const auto& flag : repeated.flags) {
    flags += command.find(flag) == std::string::npos ? " " + flag : "";
  }
  auto place = kKubectl.size() - 1;
  if (plugin) {  // flags may not stand before the plugin's name
    place = kKubectl.size() + kPlugin.size() + first_word(rest.substr(kPlugin.size())).size();
    const bool named = repeated.typed_group.empty() || rest.find("--api-group") != rest.npos;
    flags += named ? "" : " --api-group=" + repeated.typed_group;
  } else if (!repeated.group.empty()) {
    name_group(command, repeated.group);
  }
  return command.insert(place, flags);
}

}  // namespace

Repeated repeated_by(const Request& request, std::string_view group) {
  Repeated made;
  for (const auto& flag : connection_flags(request)) {
    made.flags.push_back(flag);
  }
  made.typed_group = request.flag("api-group");
  made.group = made.typed_group.empty() ? std::string(group) : made.typed_group;
  return made;
}

std::string pasted(std::string_view line, const Repeated& repeated) {
  std::string text;
  auto at = next_command(line, 0);
  text += line.substr(0, at);
  while (at != std::string_view::npos) {
    const auto next = next_command(line, at + 1);
    text += completed(std::string(line.substr(at, next - at)), repeated);
    at = next;
  }
  return text;
}

PastedText::int_type PastedText::overflow(int_type letter) {
  if (letter != traits_type::eof()) {
    line_ += traits_type::to_char_type(letter);
    if (line_.back() == '\n') {
      pass_on();
    }
  }
  return traits_type::not_eof(letter);
}

int PastedText::sync() {
  pass_on();
  to_.flush();
  return 0;
}

void PastedText::pass_on() {
  to_ << pasted(line_, repeated_);
  line_.clear();
}

}  // namespace baokeeper::plugin
