// kubectl-baokeeper: kubectl runs it as `kubectl baokeeper`.
#include "clock.hpp"
#include "kubectl/subprocess.hpp"
#include "run.hpp"

#include "baokeeper/base/manual.hpp"

#include <cstdlib>
#include <iostream>
#include <random>
#include <unistd.h>

namespace {

using namespace baokeeper::plugin;

std::string variable(std::string_view name) {
  const char* value = std::getenv(std::string(name).c_str());  // NOLINT: there is one thread
  return value == nullptr ? "" : value;
}

std::string token() {
  std::random_device chance;
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  for (int i = 0; i < 8; ++i) {
    text += kDigits[chance() % kDigits.size()];
  }
  return text;
}

}  // namespace

int main(int argc, char** argv) {
  baokeeper::publish_manual_at(BAOKEEPER_MANUAL);
  std::vector<std::string> words(argv + 1, argv + argc);
  const std::string_view self = argc > 0 ? argv[0] : "";
  const bool asked_by_kubectl = self.ends_with("kubectl_complete-baokeeper");
  if (asked_by_kubectl || (!words.empty() && words.front() == "__complete")) {
    if (!asked_by_kubectl) {
      words.erase(words.begin());
    }
    Subprocess kubectl({});
    std::cout << completions(kubectl, words);
    return 0;
  }
  const auto request = parse_command_line(words);
  Subprocess kubectl(request ? request->kubectl : std::vector<std::string>());
  const bool terminal = ::isatty(STDOUT_FILENO) != 0;
  World world{.kubectl = kubectl,
              .out = std::cout,
              .err = std::cerr,
              .in = std::cin,
              .style = {terminal && variable("NO_COLOR").empty() && variable("TERM") != "dumb"},
              .terminal = terminal && ::isatty(STDIN_FILENO) != 0,
              .now = time_now,
              .wait = wait_for,
              .token = token,
              .variable = variable};
  return run(world, request);
}
