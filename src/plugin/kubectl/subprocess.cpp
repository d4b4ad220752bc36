#include "subprocess.hpp"

#include "../clock.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <iterator>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

extern char** environ;  // NOLINT: POSIX says that a program declares it

namespace baokeeper::plugin {
namespace {

constexpr int kNotFound = 127;
/// Each kubectl takes some 50 MB.
constexpr std::ptrdiff_t kAtOnce = 12;

struct Pipe {
  int read = -1;
  int write = -1;
};

void close_end(int& end) {
  if (end >= 0) {
    ::close(end);
    end = -1;
  }
}

/// No other child inherits its ends: a pipe that stays open somewhere never ends.
Pipe make_pipe() {
  int ends[2] = {-1, -1};
  if (::pipe(ends) == 0) {
    ::fcntl(ends[0], F_SETFD, FD_CLOEXEC);
    ::fcntl(ends[1], F_SETFD, FD_CLOEXEC);
  }
  return {ends[0], ends[1]};
}

/// Starts a program; -1 with `problem` set where that did not work. Ends that are -1 are inherited.
pid_t start(const std::vector<std::string>& line, int input, int output, int errors, int& problem) {
  std::vector<char*> words;
  for (const auto& word : line) {
    words.push_back(const_cast<char*>(word.c_str()));  // NOLINT: posix_spawn does not write there
  }
  words.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  const int ends[] = {input, output, errors};
  for (int i = 0; i < 3; ++i) {
    if (ends[i] >= 0) {
      ::posix_spawn_file_actions_adddup2(&actions, ends[i], i);
    }
  }
  pid_t child = -1;
  problem = ::posix_spawnp(&child, words.front(), &actions, nullptr, words.data(), environ);
  ::posix_spawn_file_actions_destroy(&actions);
  return problem == 0 ? child : -1;
}

int exit_code(pid_t child) {
  int status = 0;
  while (::waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) {
      return kNotFound;
    }
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

std::string cannot_start(const std::string& program, int problem) {
  return program + " cannot be started: " + std::strerror(problem) +  // NOLINT: there is one thread
         ". Install kubectl, or name it in the environment variable KUBECTL";
}

/// One running call, with what it has said so far.
struct Child {
  pid_t pid = -1;
  int input = -1;
  int output = -1;
  int errors = -1;
  std::size_t written = 0;
  std::size_t shown = 0;

  bool open() const { return output >= 0 || errors >= 0; }
};

/// False at the end.
bool read_some(int from, std::string& into) {
  char buffer[65536];
  const auto count = ::read(from, buffer, sizeof buffer);
  if (count > 0) {
    into.append(buffer, static_cast<std::size_t>(count));
  }
  return count > 0 || (count < 0 && errno == EINTR);
}

void write_some(Child& child, const std::string& input) {
  const auto count =
      ::write(child.input, input.data() + child.written, input.size() - child.written);
  child.written += count > 0 ? static_cast<std::size_t>(count) : 0;
  if (child.written == input.size() || (count < 0 && errno != EINTR && errno != EAGAIN)) {
    close_end(child.input);
  }
}

/// A login may ask the person to open a page in the browser: what kubectl says must not wait until
/// it has ended.
void show_errors(Child& child, const Answer& answer) {
  if (child.shown < answer.err.size() && ::isatty(STDERR_FILENO) != 0) {
    const auto fresh = answer.err.substr(child.shown);
    if (::write(STDERR_FILENO, fresh.data(), fresh.size()) >= 0) {
      child.shown = answer.err.size();
    }
  }
}

/// Waits until one of them has something to say, and takes it.
void attend(std::vector<Child>& children,
            const std::vector<Call>& calls,
            std::vector<Answer>& answers) {
  std::vector<pollfd> watched;
  for (const auto& child : children) {
    watched.push_back({child.input, POLLOUT, 0});  // poll() passes over ends that are -1
    watched.push_back({child.output, POLLIN, 0});
    watched.push_back({child.errors, POLLIN, 0});
  }
  if (::poll(watched.data(), static_cast<nfds_t>(watched.size()), 250) <= 0) {
    return;
  }
  for (std::size_t i = 0; i < children.size(); ++i) {
    if (watched[3 * i].revents != 0) {
      write_some(children[i], calls[i].input);
    }
    if (watched[3 * i + 1].revents != 0 && !read_some(children[i].output, answers[i].out)) {
      close_end(children[i].output);
    }
    if (watched[3 * i + 2].revents != 0 && !read_some(children[i].errors, answers[i].err)) {
      close_end(children[i].errors);
    }
  }
}

bool has_ended(pid_t child) {
  siginfo_t seen{};
  return ::waitid(P_PID, static_cast<id_t>(child), &seen, WEXITED | WNOHANG | WNOWAIT) != 0 ||
         seen.si_pid == child;
}

/// Copies what the person types or pipes to a child, until one of them ends.
void pump(pid_t child, int to, const std::string& first) {
  bool open = ::write(to, first.data(), first.size()) == static_cast<ssize_t>(first.size());
  while (open && !has_ended(child)) {
    pollfd watched{STDIN_FILENO, POLLIN, 0};
    if (::poll(&watched, 1, 100) <= 0) {
      continue;
    }
    std::string more;
    open = read_some(STDIN_FILENO, more) &&
           ::write(to, more.data(), more.size()) == static_cast<ssize_t>(more.size());
  }
}

}  // namespace

Subprocess::Subprocess(std::vector<std::string> flags)
    : program_("kubectl"), flags_(std::move(flags)) {
  const char* named = std::getenv("KUBECTL");  // NOLINT: there is one thread
  if (named != nullptr && *named != '\0') {
    program_ = named;
  }
  std::signal(SIGPIPE, SIG_IGN);  // a child that reads no input is no reason to die
}

std::vector<std::string> Subprocess::line(const std::vector<std::string>& words) const {
  std::vector<std::string> all{program_};
  all.insert(all.end(), flags_.begin(), flags_.end());
  all.insert(all.end(), words.begin(), words.end());
  return all;
}

std::vector<Answer> Subprocess::run(const std::vector<Call>& calls) {
  if (static_cast<std::ptrdiff_t>(calls.size()) > kAtOnce) {
    const auto middle = calls.begin() + kAtOnce;
    auto answers = run(std::vector<Call>(calls.begin(), middle));
    auto others = run(std::vector<Call>(middle, calls.end()));
    std::move(others.begin(), others.end(), std::back_inserter(answers));
    return answers;
  }
  const auto begun = moment();
  std::vector<Answer> answers(calls.size());
  std::vector<Child> children(calls.size());
  for (std::size_t i = 0; i < calls.size(); ++i) {
    Pipe input = calls[i].input.empty() ? Pipe{} : make_pipe();
    Pipe output = make_pipe();
    Pipe errors = make_pipe();
    int problem = 0;
    children[i].pid = start(line(calls[i].words), input.read, output.write, errors.write, problem);
    for (int* end : {&input.read, &output.write, &errors.write}) {
      close_end(*end);
    }
    if (children[i].pid < 0) {
      answers[i] = {kNotFound, {}, cannot_start(program_, problem)};
      for (int* end : {&input.write, &output.read, &errors.read}) {
        close_end(*end);
      }
      continue;
    }
    children[i].input = input.write;
    children[i].output = output.read;
    children[i].errors = errors.read;
    if (input.write >= 0) {
      ::fcntl(input.write, F_SETFL, O_NONBLOCK);
    }
  }
  while (std::any_of(
      children.begin(), children.end(), [](const Child& child) { return child.open(); })) {
    attend(children, calls, answers);
    const auto taken = moment() - begun;
    for (std::size_t i = 0; i < calls.size(); ++i) {
      if (taken > std::chrono::seconds(2) && calls[i].limit.count() == 0) {
        show_errors(children[i], answers[i]);
      }
      if (calls[i].limit.count() > 0 && taken > calls[i].limit && children[i].open()) {
        ::kill(children[i].pid, SIGKILL);
        close_end(children[i].output);
        close_end(children[i].errors);
        answers[i].err += "no answer within " + std::to_string(calls[i].limit.count()) + " s";
      }
    }
  }
  for (std::size_t i = 0; i < calls.size(); ++i) {
    close_end(children[i].input);
    if (children[i].pid > 0) {
      answers[i].code = exit_code(children[i].pid);
    }
  }
  return answers;
}

int Subprocess::hand_over(const std::vector<std::string>& words, const std::string& first_input) {
  Pipe input = first_input.empty() ? Pipe{} : make_pipe();
  int problem = 0;
  const pid_t child = start(line(words), input.read, -1, -1, problem);
  close_end(input.read);
  if (child < 0) {
    const auto message = cannot_start(program_, problem) + "\n";
    (void)!::write(STDERR_FILENO, message.data(), message.size());
    close_end(input.write);
    return kNotFound;
  }
  if (input.write >= 0) {
    pump(child, input.write, first_input);
    close_end(input.write);
  }
  return exit_code(child);
}

}  // namespace baokeeper::plugin
