#include "measurements.hpp"

#include "../atomic_file.hpp"

#include "baokeeper/base/json.hpp"
#include "baokeeper/base/server_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <fcntl.h>
#include <sstream>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <tuple>

namespace baokeeper::pod {
namespace {

constexpr std::chrono::seconds kRoleTimeout{2};
constexpr std::chrono::seconds kSealTimeout{10};
constexpr std::chrono::milliseconds kBetweenPipeLooks{200};

/// It has no name, so that nothing is left of it, and a volume never seems to have data.
Descriptor nameless_file(const std::string& directory) {
  Descriptor file(::open(directory.c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600));
  if (!file && (errno == EOPNOTSUPP || errno == EISDIR)) {  // NFS, for example
    const std::string path = directory + "/.baokeeper-check";
    file = Descriptor(::open(path.c_str(), O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
    if (file) {
      ::unlink(path.c_str());
    }
  }
  return file;
}

/// The error number, or 0.
int write_and_sync(const std::string& directory) {
  const Descriptor file = nameless_file(directory);
  const std::array<char, 4096> page{};
  return file && ::write(file.get(), page.data(), page.size()) > 0 && ::fdatasync(file.get()) == 0
             ? 0
             : errno;
}

/// The error number, or 0. A standby that forwards reads opens its audit file only when it leads.
int append_nothing(const std::string& path) {
  const Descriptor file(::open(path.c_str(), O_WRONLY | O_APPEND | O_NONBLOCK | O_CLOEXEC));
  return (file && ::write(file.get(), "", 0) == 0) || errno == ENOENT ? 0 : errno;
}

std::string result_on_device(const std::string& directory, int error) {
  struct stat found{};
  ::stat(directory.c_str(), &found);
  return fmt::format("{}\n{} {}\n",
                     error != 0 ? std::string(kFailed) + std::generic_category().message(error)
                                : std::string(kPassed),
                     major(found.st_dev),
                     minor(found.st_dev));
}

std::string disk_result(const std::string& directory, int error) {
  const bool broken = error == EIO || error == EROFS || error == ESTALE || error == ENOTCONN ||
                      error == ENOSPC || error == EDQUOT;
  // A directory that may not be written to is none of the disk's fault.
  return result_on_device(directory, broken ? error : 0);
}

/// Changes whenever a pipe is read or written.
auto state_of_pipe(int pipe) {
  struct stat found{};
  int unread = 0;
  ::fstat(pipe, &found);
  ::ioctl(pipe, FIONREAD, &unread);
  return std::tuple(unread, found.st_mtim.tv_sec, found.st_mtim.tv_nsec);
}

void await_room(int pipe) {
  const auto before = state_of_pipe(pipe);
  while (!Countdown(kBetweenPipeLooks).wait(pipe, POLLOUT) && state_of_pipe(pipe) == before) {
  }
}

void await_reader(const std::string& fifo) {
  for (;;) {
    const Descriptor pipe(::open(fifo.c_str(), O_WRONLY | O_NONBLOCK | O_CLOEXEC));
    if (pipe) {
      await_room(pipe.get());
    }
    if (pipe || errno != ENXIO) {
      return;
    }
    Countdown(kBetweenPipeLooks).wait(-1, 0);
  }
}

bool has_status(const Result<std::string>& answer, int status) {
  return answer && status_of(*answer) == status;
}

std::string error_in(std::string_view answer) {
  const boost::json::object body = body_of(answer);
  const auto& errors = json_members::array_at(body, {"errors"});
  return !errors.empty() && errors.front().is_string() ? std::string(errors.front().get_string())
                                                       : std::string();
}

Result<std::string> audited_request(const Target& server, std::chrono::milliseconds timeout) {
  return get_text(server, "/v1/" + std::string(kAuditedPath), Countdown(timeout));
}

}  // namespace

std::string measure_disk(const std::string& directory) {
  return disk_result(directory, write_and_sync(directory));
}

/// The server may write meanwhile, which the reader allows for.
std::vector<Member> members_in(const std::string& directory) {
  const Descriptor file(::open((directory + "/vault.db").c_str(), O_RDONLY | O_CLOEXEC));
  struct stat found{};
  if (!file || ::fstat(file.get(), &found) != 0) {
    return {};
  }
  const auto size = static_cast<std::size_t>(found.st_size);
  void* bytes = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, file.get(), 0);
  if (bytes == MAP_FAILED) {
    return {};
  }
  std::vector<Member> members = read_members({static_cast<const char*>(bytes), size});
  ::munmap(bytes, size);
  return members;
}

std::string list_members(const std::string& directory) {
  std::string result;
  for (const Member& member : members_in(directory)) {
    result += fmt::format("{:d} {} {}\n", member.votes, member.name, member.host);
  }
  return result;
}

std::string measure_audit_file(const std::string& file, bool was_on_disk) {
  struct stat found{};
  if (file == "stdout" || file == "/dev/stdout") {
    await_room(STDOUT_FILENO);
  } else if (::stat(file.c_str(), &found) == 0 && S_ISFIFO(found.st_mode)) {
    if (!was_on_disk) {
      await_reader(file);
    }
  } else if (!file.starts_with("/dev/")) {
    const std::string directory = file.substr(0, file.rfind('/') + 1);
    const int error = append_nothing(file);
    return error == 0 ? measure_disk(directory) : result_on_device(directory, error);
  }
  return std::string(kPassed);
}

std::string measure_collectors(const std::vector<Target>& collectors) {
  const bool reached = std::ranges::any_of(collectors, [](const Target& collector) {
    return connect(collector, Countdown(kRoleTimeout)).ok();
  });
  return std::string(reached ? kPassed : kFailed);
}

std::string measure_request(const Target& server, std::chrono::milliseconds timeout) {
  const auto answer = audited_request(server, timeout);
  if (!answer) {
    return {};
  }
  // A standby without a leader answers with status 500 and other words.
  const bool fails =
      has_status(answer, 500) && error_in(*answer).find("internal error") != std::string::npos;
  return std::string(fails ? kFailed : kPassed);
}

bool reaches_leader(const Target& server, std::chrono::milliseconds timeout) {
  const auto answer = audited_request(server, timeout);
  const auto status = answer ? status_of(*answer) : 0;
  return status == 200 || (status >= 400 && status < 500);
}

std::string measure_seal(const Target& server) {
  const Request challenge{.method = "PUT",
                          .path = "/v1/sys/storage/raft/bootstrap/challenge",
                          .body = fmt::format(R"({{"server_id":"{}"}})", kSealCheckId)};
  const auto answer = get_text(server, challenge, Countdown(kSealTimeout));
  if (has_status(answer, 200)) {
    return std::string(kPassed);
  }
  // The challenge passes the audit devices, too, and they may be what fails.
  if (!(answer.is(ErrorKind::Timeout) || has_status(answer, 500)) ||
      !has_status(audited_request(server, kRoleTimeout), 200)) {
    return {};
  }
  return std::string(kFailed) + (answer ? without_secrets(error_in(*answer)) : "no answer in time");
}

std::string measure_role(const Target& server) {
  const auto answer = get_text(server, "/v1/sys/leader", Countdown(kRoleTimeout));
  if (!has_status(answer, 200)) {
    return has_status(answer, 503) ? "sealed" : has_status(answer, 429) ? "throttled" : "";
  }
  const boost::json::object body = body_of(*answer);
  return fmt::format("{} {}",
                     json_members::flag_at(body, {"is_self"}) ? "leader" : "standby",
                     json_members::number_at(body, {"raft_applied_index"}));
}

/// The path is outside the API, so it takes no lock, no quota and no audit entry.
bool server_answers(Target server, std::string address, std::chrono::milliseconds timeout) {
  server.host = std::move(address);
  const auto status = get_status(server, "/baokeeper", Countdown(timeout));
  // A mesh's proxy answers with 503 for a server that it cannot reach. Malformed: the other server
  // has other TLS settings.
  return status ? *status < 500 : status.is(ErrorKind::Malformed);
}

std::string completed_writes(std::string_view device) {
  const auto table = read_file("/proc/diskstats");
  for (const std::string_view line : lines_of(table ? std::string_view(*table) : "")) {
    // Major, minor, name, four numbers about reads, and the writes.
    std::array<std::string, 8> columns;
    std::istringstream words{std::string(line)};
    for (std::string& column : columns) {
      words >> column;
    }
    if (columns[0] + " " + columns[1] == device) {
      return columns.back();
    }
  }
  return {};
}

}  // namespace baokeeper::pod
