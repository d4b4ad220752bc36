#include "world.hpp"

#include "kubectl/api_group.hpp"

#include <algorithm>
#include <istream>
#include <ostream>
#include <termios.h>
#include <unistd.h>

namespace baokeeper::plugin {
namespace {

bool says(std::string_view text, std::string_view words) {
  return text.find(words) != std::string_view::npos;
}

/// kubectl's last line is its verdict; client-go's complaints stand before it.
std::string verdict(std::string_view text) {
  while (!text.empty() && (text.back() == '\n' || text.back() == ' ')) {
    text.remove_suffix(1);
  }
  const auto line = text.rfind('\n');
  text.remove_prefix(line == std::string_view::npos ? 0 : line + 1);
  for (const std::string_view start : {"error: ", "Error: ", "Error from server: "}) {
    text.remove_prefix(text.starts_with(start) ? start.size() : 0);
  }
  return std::string(text);
}

std::string between(std::string_view text, std::string_view begin, std::string_view end) {
  const auto from = text.find(begin);
  if (from == std::string_view::npos) {
    return {};
  }
  const auto start = from + begin.size();
  const auto to = text.find(end, start);
  return to == std::string_view::npos ? "" : std::string(text.substr(start, to - start));
}

}  // namespace

std::string read_hidden(World& world, std::string_view what) {
  termios before{};
  const bool typed = ::tcgetattr(STDIN_FILENO, &before) == 0;
  if (typed) {
    termios hidden = before;
    hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    ::tcsetattr(STDIN_FILENO, TCSANOW, &hidden);
  }
  world.err << what << ": " << std::flush;
  std::string line;
  std::getline(world.in, line);
  world.err << "\n";
  if (typed) {
    ::tcsetattr(STDIN_FILENO, TCSANOW, &before);
  }
  return std::string(trimmed_view(line));
}

std::vector<std::string> connection_flags(const Request& request) {
  std::vector<std::string> flags;
  for (const auto& flag : request.kubectl) {
    const auto name = flag.substr(0, flag.find('='));
    if (name != "--namespace" && name != "--token" && name != "--request-timeout") {
      flags.push_back(shell_word(flag));
    }
  }
  return flags;
}

std::string repeated_flags(const Request& request) {
  std::string text;
  for (const std::string_view flag : request.kubectl) {
    constexpr std::string_view kNamespace = "--namespace=";
    if (flag.starts_with(kNamespace)) {
      text += " -n " + std::string(flag.substr(kNamespace.size()));
    }
  }
  for (const auto& flag : connection_flags(request)) {
    text += " " + flag;
  }
  return text;
}

std::string missing_right(const Answer& answer) {
  if (!says(answer.err, "orbidden")) {
    return {};
  }
  const auto verb = between(answer.err, " cannot ", " resource ");
  const auto resource = between(answer.err, " resource \"", "\"");
  const auto group = between(answer.err, " in API group \"", "\"");
  return verb.empty() ? "" : verb + " " + resource + (group.empty() ? "" : "." + group);
}

std::string explain(const Answer& answer, std::string_view what, const std::string& flags) {
  const std::string& text = answer.err;
  const auto last = verdict(text);
  const std::string failed = "Could not " + std::string(what) + ": ";
  if (const auto right = missing_right(answer); !right.empty()) {
    return failed + "you may not " + right +
           ". Ask who manages this Kubernetes cluster for that right. What you may do: kubectl "
           "auth can-i --list" +
           flags;
  }
  if (says(text, "doesn't have a resource type \"openbao") ||
      says(text, "no matches for kind \"OpenBao")) {
    return failed +
           "this Kubernetes cluster does not know OpenBaoClusters, so Baokeeper is not installed "
           "here. "
           "Install it with its Helm chart, or choose another cluster with --context";
  }
  if (says(text, "(NotFound)") && says(text, full_name(kube::kOpenBaoClusters) + " \"")) {
    return failed +
           "there is no such cluster here. All that there are: kubectl baokeeper status -A" +
           (says(flags, " -n ") ? "" : "\nIs it in another namespace? Name that with -n");
  }
  if (says(last, "onnection") || says(last, "Unable to connect") || says(last, "i/o timeout")) {
    return failed + "kubectl does not reach the API server. " + last +
           "\nLook at the network, and at: kubectl config get-contexts";
  }
  return failed + (last.empty() ? "kubectl ended with code " + std::to_string(answer.code) : last);
}

int fail(World& world, std::string_view words, Exit code) {
  world.err << paragraph("", words, 0);
  return code;
}

std::optional<kube::Object> read_cluster(World& world,
                                         const Request& request,
                                         const std::string& name) {
  const auto answer = world.kubectl.run(
      {"get", full_name(kube::kOpenBaoClusters), name, "--show-managed-fields", "--output=json"});
  if (!answer.ok()) {
    fail(world, explain(answer, "read the cluster " + name, repeated_flags(request)));
    return std::nullopt;
  }
  auto parsed = kube::parse_or_null(answer.out);
  if (!parsed.is_object()) {
    fail(world,
         "kubectl answered with something that is no JSON. Look at what it says: kubectl get "
         "openbaocluster " +
             name + " -o json" + repeated_flags(request));
    return std::nullopt;
  }
  return std::move(parsed.get_object());
}

}  // namespace baokeeper::plugin
