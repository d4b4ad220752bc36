#include "baokeeper/pod/tools.hpp"

#include "descriptor.hpp"

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

constexpr int kToolMisused = 2;
constexpr int kNoSuchProgram = 127;

int tool_failed(const char* tool, const std::string& message, int code = 1) {
  std::fprintf(stderr, "baokeeper pod %s: %s\n", tool, message.c_str());
  return code;
}

/// Byte by byte: what follows the line belongs to the command.
std::string first_input_line() {
  std::string line;
  for (char byte = 0; ::read(STDIN_FILENO, &byte, 1) == 1 && byte != '\n';) {
    line += byte;
  }
  return line;
}

}  // namespace

int run_with_environment(const EnvOptions& options) {
  if (options.command.empty()) {
    return tool_failed("env", "name the command after --", kToolMisused);
  }
  for (const auto& variable : options.variables) {
    const auto equals = variable.find('=');
    if (equals == 0 || equals == std::string::npos) {
      // Not quoted: it may be a token.
      return tool_failed("env", "each argument before -- must be NAME=VALUE", kToolMisused);
    }
    ::setenv(variable.substr(0, equals).c_str(), variable.substr(equals + 1).c_str(), 1);
  }
  if (!options.from_input.empty()) {
    ::setenv(options.from_input.c_str(), first_input_line().c_str(), 1);
  }
  if (!options.output.empty()) {
    const Descriptor file(
        ::open(options.output.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (!file || ::dup2(file.get(), STDOUT_FILENO) < 0) {
      return tool_failed("env", system_error("cannot write " + options.output).message);
    }
  }
  std::vector<std::string> words = options.command;
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (auto& word : words) {
    arguments.push_back(word.data());
  }
  arguments.push_back(nullptr);
  ::execvp(arguments.front(), arguments.data());
  const int number = errno;
  return tool_failed(
      "env", system_error("cannot run " + words.front(), number).message, kNoSuchProgram);
}

int print_file(const std::string& path) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  std::array<char, 65536> buffer{};
  while (file) {
    const ssize_t count = ::read(file.get(), buffer.data(), buffer.size());
    if (count < 0) {
      break;
    }
    const auto size = static_cast<std::size_t>(count);
    if (std::fwrite(buffer.data(), 1, size, stdout) != size || std::fflush(stdout) != 0) {
      return tool_failed("cat", system_error("cannot write").message);
    }
    if (size == 0) {
      return 0;
    }
  }
  return tool_failed("cat", system_error("cannot read " + path).message);
}

int rotate_log(const std::string& path, pid_t server) {
  if (std::rename(path.c_str(), (path + ".1").c_str()) != 0) {
    return tool_failed("rotate-log", system_error("cannot rename " + path).message);
  }
  return ::kill(server, SIGHUP) == 0
             ? 0
             : tool_failed("rotate-log", system_error("cannot signal the server").message);
}

}  // namespace baokeeper::pod
