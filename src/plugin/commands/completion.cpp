// Completion: kubectl asks a program kubectl_complete-baokeeper, which is this one under another
// name; the shells' scripts ask it in the same way.
#include "../explain/topics.hpp"
#include "../kubectl/api_group.hpp"
#include "../run.hpp"

#include <algorithm>
#include <ostream>

namespace baokeeper::plugin {
namespace {

// The formatter would take the scripts for C++.
// clang-format off
constexpr std::string_view kHow = R"sh(# For `kubectl baokeeper`, kubectl's own completion asks a program beside the plugin. Make it once:
#   ln -s kubectl-baokeeper "$(dirname "$(command -v kubectl-baokeeper)")/kubectl_complete-baokeeper"
# The rest completes `kubectl-baokeeper` itself. Load it from your shell's start file:
)sh";

constexpr std::string_view kBash = R"sh(#   source <(kubectl baokeeper completion bash)
_kubectl_baokeeper() {
  local IFS=$'\n'
  COMPREPLY=($(kubectl-baokeeper __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null | grep -v '^:' | cut -f1))
}
complete -F _kubectl_baokeeper kubectl-baokeeper
)sh";

constexpr std::string_view kZsh = R"sh(#   source <(kubectl baokeeper completion zsh)
_kubectl_baokeeper() {
  local -a found
  found=(${(f)"$(kubectl-baokeeper __complete "${(@)words[2,CURRENT]}" 2>/dev/null | grep -v '^:' | cut -f1)"})
  compadd -a found
}
compdef _kubectl_baokeeper kubectl-baokeeper
)sh";

constexpr std::string_view kFish = R"sh(#   kubectl baokeeper completion fish | source
complete -c kubectl-baokeeper -f -a '(kubectl-baokeeper __complete (commandline -opc)[2..] (commandline -ct) 2>/dev/null | string match -v ":*")'
)sh";
// clang-format on

std::string names_of_kind(Kubectl& kubectl,
                          const kube::Resource& kind,
                          const std::vector<std::string>& words) {
  std::vector<std::string> call{"get", full_name(kind), "--output=name", "--request-timeout=3s"};
  // Names of the namespace that was typed before.
  for (std::size_t i = 0; i < words.size(); ++i) {
    const bool follows =
        (words[i] == "-n" || words[i] == "--namespace" || words[i] == "--context") &&
        i + 1 < words.size();
    if (follows) {
      call.push_back((words[i] == "-n" ? "--namespace" : words[i]) + "=" + words[i + 1]);
    } else if (words[i].starts_with("--namespace=") || words[i].starts_with("--context=")) {
      call.push_back(words[i]);
    }
  }
  auto answer = kubectl.run(call);
  if (!answer.ok()) {
    call[1] = full_name(kube::in_other_group(kind));
    answer = kubectl.run(std::move(call));
  }
  std::string names;
  std::string_view rest = answer.out;
  while (!rest.empty()) {
    const auto line = rest.substr(0, rest.find('\n'));
    const auto slash = line.find('/');
    names += slash == std::string_view::npos ? "" : std::string(line.substr(slash + 1)) + "\n";
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
  return names;
}

std::string choices(Kubectl& kubectl, const std::vector<std::string>& words) {
  const std::string last = words.empty() ? "" : words.back();
  const Command* command = words.size() < 2 ? nullptr : find_command(words.front());
  std::string text;
  if (words.size() < 2) {
    for (const auto& one : commands()) {
      text += std::string(one.name) + "\t" + std::string(one.summary) + "\n";
    }
  } else if (command == nullptr) {
    return {};
  } else if (last.starts_with("-")) {
    for (const auto& flag : command->flags) {
      text += "--" + std::string(flag.name) + "\t" + std::string(flag.help) + "\n";
    }
  } else if (command->name == "completion") {
    text = "bash\nzsh\nfish\n";
  } else if (command->name == "explain") {
    for (const auto topic : all_topics()) {
      text += std::string(topic) + "\n";
    }
  } else if (command->name == "access") {
    const bool has_verb = std::find(words.begin(), words.end() - 1, "test") != words.end() - 1;
    text = has_verb ? names_of_kind(kubectl, kube::kOpenBaoAccesses, words) : "test\n";
  } else {
    text = command->name == "upgrade" && words.size() == 2 ? "retry\npromote\nrollback\nack\n" : "";
    text += names_of_kind(kubectl, kube::kOpenBaoClusters, words);
  }
  return text;
}

}  // namespace

std::string completions(Kubectl& kubectl, const std::vector<std::string>& words) {
  const std::string last = words.empty() ? "" : words.back();
  const std::string all = choices(kubectl, words);
  std::string fitting;
  std::string_view rest = all;
  while (!rest.empty()) {
    const auto line = rest.substr(0, rest.find('\n'));
    fitting += line.starts_with(last) ? std::string(line) + "\n" : "";
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
  return fitting + ":4\n";  // kubectl's word for: names of files do not fit here
}

int run_completion(World& world, const Request& request) {
  const std::string& shell = request.names.front();
  const std::string_view script = shell == "bash"   ? kBash
                                  : shell == "zsh"  ? kZsh
                                  : shell == "fish" ? kFish
                                                    : "";
  if (script.empty()) {
    return fail(
        world, "There is completion for bash, zsh and fish, and none for " + shell, kMistyped);
  }
  world.out << kHow << script;
  return kDone;
}

}  // namespace baokeeper::plugin
