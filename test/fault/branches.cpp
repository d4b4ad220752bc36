#include "fault/branches.hpp"

#include <array>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <iostream>
#include <stdexcept>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace baokeeper::fault {
namespace {

std::string read_all(int file) {
  std::string all;
  std::array<char, 4096> piece{};
  for (ssize_t count = 0; (count = ::read(file, piece.data(), piece.size())) > 0;) {
    all.append(piece.data(), static_cast<std::size_t>(count));
  }
  return all;
}

/// A restore keeps its snapshot in an open file without a name. Both processes would write to it.
void copy_nameless_files() {
  std::vector<int> files;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
    files.push_back(std::stoi(entry.path().filename()));
  }
  for (const int file : files) {
    struct stat facts{};
    if (file <= STDERR_FILENO || ::fstat(file, &facts) != 0 || !S_ISREG(facts.st_mode) ||
        facts.st_nlink != 0) {
      continue;
    }
    const int copy = ::memfd_create("copy", 0);
    off_t from = 0;
    if (::sendfile(copy, file, &from, static_cast<std::size_t>(facts.st_size)) != facts.st_size) {
      ::_exit(1);
    }
    ::dup2(copy, file);
    ::close(copy);
  }
}

// A point takes less than a second. An operator that never comes to rest must not hold up the rest.
constexpr unsigned kSecondsOfAPoint = 300;

}  // namespace

bool Branches::begin(const Spoil& spoil) {
  ++points_;
  if (!sample_.has(story_, spoil)) {
    return false;
  }
  std::array<int, 2> pipe{};
  if (::pipe(pipe.data()) != 0) {
    throw std::runtime_error("no pipe for the process of a point");
  }
  std::cout.flush();
  std::fflush(nullptr);
  const pid_t child = ::fork();
  if (child == -1) {
    throw std::runtime_error("no process for a point");
  }
  if (child == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    ::close(pipe[0]);
    report_ = pipe[1];
    // A busy machine must not make a point fail, so only its own time on a processor counts.
    const ::rlimit limit{kSecondsOfAPoint, kSecondsOfAPoint};
    ::setrlimit(RLIMIT_CPU, &limit);
    copy_nameless_files();
    return true;
  }
  ::close(pipe[1]);
  Visit& visit = visits_.emplace_back(spoil, 0, read_all(pipe[0]));
  ::close(pipe[0]);
  ::waitpid(child, &visit.status, 0);
  return false;
}

void Branches::end(const std::string& report) const {
  std::string_view rest = report;
  while (!rest.empty()) {
    const ssize_t count = ::write(report_, rest.data(), rest.size());
    if (count <= 0) {
      ::_exit(1);
    }
    rest.remove_prefix(static_cast<std::size_t>(count));
  }
  ::_exit(0);
}

}  // namespace baokeeper::fault
