#include "start_permission.hpp"

#include "atomic_file.hpp"
#include "hold.hpp"

#include "baokeeper/base/render_report.hpp"

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <thread>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

constexpr std::chrono::milliseconds kLook{200};

/// Beside the hold file, on a volume that lives as long as the pod: it was told once. It has
/// words until the next run begins to wait, so a run after that one tells again: a node that has
/// rebooted no longer shows how earlier runs ended.
std::string told_file(const RenderOptions& options) { return options.hold_file + ".told"; }

void tell(const RenderOptions& options) {
  RenderReport waiting;
  waiting.waits_for_name = true;
  std::ofstream(options.report) << waiting.text();
}

}  // namespace

bool is_empty(const std::string& directory) {
  std::error_code error;
  bool empty = true;
  for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
    empty = empty && entry.path().filename() == "lost+found";
  }
  return empty && !error;
}

Naming naming_in(const std::string& members_file, const std::string& name) {
  const auto text = read_file(members_file);
  return naming_of(text ? *text : "", name);
}

void await_own_namespace(const std::string& file, const std::string& own) {
  const auto is_copied = [&] {
    const auto written_for = read_file(file);
    return written_for && *written_for != own;
  };
  if (own.empty() || !is_copied()) {
    return;
  }
  std::fputs(
      "baokeeper pod render: this pod was copied from another namespace, so its server waits for "
      "the operator. See the status of the OpenBaoCluster in this namespace.\n",
      stderr);
  while (is_copied()) {
    std::this_thread::sleep_for(kLook);
  }
}

Result<Done> await_permission(const RenderOptions& options, const std::string& name) {
  if (options.hold_file.empty()) {
    return Done{};
  }
  const bool empty = is_empty(options.data_directory);
  const bool told = std::filesystem::exists(told_file(options));
  const auto waits = [&] {
    return naming_in(options.members, name) == Naming::None && is_empty(options.data_directory);
  };
  if (empty && !options.members.empty() && waits()) {
    const auto words = read_file(told_file(options));
    const bool just_told = words && !words->empty();
    std::ofstream(told_file(options)).flush();
    tell(options);
    const auto until = uptime() + options.report_again_after;
    while (just_told && waits() && uptime() < until) {
      std::this_thread::sleep_for(kLook);
    }
    if (!just_told || waits()) {
      std::ofstream(told_file(options)) << name;
      return make_error(ErrorKind::Conflict,
                        "the volume of " + name +
                            " is empty, and the operator has not said yet that the server may "
                            "start on it; it waits");
    }
  }
  if (empty && !told) {
    std::error_code none;
    std::filesystem::remove(options.hold_file, none);
    return Done{};
  }
  return hold(options.hold_file);
}

void await_turn(const std::string& members_file,
                const std::string& data_directory,
                const std::string& name) {
  constexpr std::chrono::milliseconds kOften{50};
  while (naming_in(members_file, name) == Naming::Later && is_empty(data_directory)) {
    std::this_thread::sleep_for(kOften);
  }
}

}  // namespace baokeeper::pod
