#include "bao_process.hpp"

#include <algorithm>
#include <csignal>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace baokeeper::contract {
namespace {

int code_of(int status) {
  return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

}  // namespace

void BaoProcess::start(std::vector<std::string> command, const std::string& log) {
  stop();
  exit_code_.reset();
  std::vector<char*> arguments(command.size() + 1);
  std::ranges::transform(command, arguments.begin(), [](std::string& word) { return word.data(); });
  const int output = ::open(log.c_str(), O_CREAT | O_WRONLY | O_APPEND | O_CLOEXEC, 0600);
  pid_ = ::fork();
  if (pid_ == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    ::dup2(output, STDOUT_FILENO);
    ::dup2(output, STDERR_FILENO);
    ::execvp(arguments.front(), arguments.data());
    ::_exit(127);
  }
  ::close(output);
}

void BaoProcess::signal(int number) {
  if (pid_ > 0 && !exit_code()) {
    ::kill(pid_, number);
  }
}

std::optional<int> BaoProcess::exit_code() {
  int status = 0;
  if (pid_ > 0 && ::waitpid(pid_, &status, WNOHANG) == pid_) {
    pid_ = 0;
    exit_code_ = code_of(status);
  }
  return exit_code_;
}

void BaoProcess::stop() {
  int status = 0;
  if (pid_ > 0 && !exit_code() && ::kill(pid_, SIGKILL) == 0 &&
      ::waitpid(pid_, &status, 0) == pid_) {
    exit_code_ = code_of(status);
  }
  pid_ = 0;
}

}  // namespace baokeeper::contract
