#include "server_start.hpp"

#include "baokeeper/base/result.hpp"

#include <array>
#include <cstdio>
#include <fcntl.h>
#include <sys/signalfd.h>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

/// What is handed on. A process 1 without a handler of its own never gets these otherwise.
constexpr std::array kForwarded{SIGTERM, SIGINT, SIGHUP, SIGQUIT, SIGUSR1, SIGUSR2};

constexpr int kNotFound = 127;

/// Runs the command in the forked child. Tells the parent through `failure` why it could not.
[[noreturn]] void become(std::vector<std::string> command, int failure) {
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (std::string& argument : command) {
    arguments.push_back(argument.data());
  }
  arguments.push_back(nullptr);
  ::execvp(arguments[0], arguments.data());
  const int number = errno;
  [[maybe_unused]] const auto told = ::write(failure, &number, sizeof number);
  ::_exit(number == ENOENT ? kNotFound : kNotRunnable);
}

}  // namespace

void say(const std::string& sentence) {
  std::fprintf(stderr, "baokeeper pod run: %s\n", sentence.c_str());
}

Signals::Signals() {
  sigset_t blocked;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGCHLD);
  for (const int signal : kForwarded) {
    sigaddset(&blocked, signal);
  }
  ::sigprocmask(SIG_BLOCK, &blocked, &before_);
  descriptor_ = Descriptor(::signalfd(-1, &blocked, SFD_CLOEXEC | SFD_NONBLOCK));
  ::signal(SIGPIPE, SIG_IGN);  // a reader of the log that goes away must not end us
}

int Signals::next() const {
  signalfd_siginfo signal{};
  while (::read(descriptor_.get(), &signal, sizeof signal) == sizeof signal) {
    if (signal.ssi_signo != SIGCHLD) {
      return static_cast<int>(signal.ssi_signo);
    }
  }
  return 0;
}

void Signals::restore() const {
  ::sigprocmask(SIG_SETMASK, &before_, nullptr);
  ::signal(SIGPIPE, SIG_DFL);
  for (const int signal : kForwarded) {
    ::signal(signal, SIG_DFL);  // whoever started us may ignore some, such as a shell's "&" SIGINT
  }
}

EndAtTerm::EndAtTerm() : handler_(std::signal(SIGTERM, [](int) { ::_exit(0); })) {
  sigset_t term;
  sigemptyset(&term);
  sigaddset(&term, SIGTERM);
  ::sigprocmask(SIG_UNBLOCK, &term, &blocked_);
}

EndAtTerm::~EndAtTerm() {
  ::sigprocmask(SIG_SETMASK, &blocked_, nullptr);
  std::signal(SIGTERM, handler_);
}

pid_t start_server(const std::vector<std::string>& command,
                   const Signals& signals,
                   ServerWatch& watch,
                   const std::string& message_file,
                   bool own_group) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    say(system_error("cannot make a pipe").message);
    return -1;
  }
  const Descriptor told(ends[0]);
  Descriptor tells(ends[1]);
  const pid_t server = ::fork();
  if (server == 0) {
    if (own_group) {
      ::setpgid(0, 0);
    }
    watch.connect();
    signals.restore();
    become(command, tells.get());
  }
  if (server < 0) {
    say(system_error("cannot fork").message);
    return server;
  }
  tells = Descriptor();
  watch.started();
  int number = 0;
  if (::read(told.get(), &number, sizeof number) == sizeof number) {
    say(system_error("cannot run " + command[0], number).message);
  } else {
    watch.runs(message_file);
  }
  return server;
}

}  // namespace baokeeper::pod
