#include "baokeeper/pod/render.hpp"

#include "atomic_file.hpp"
#include "audit_files.hpp"
#include "health_request.hpp"
#include "program_copy.hpp"
#include "start_permission.hpp"

#include "baokeeper/base/audit/audit_files.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/render_report.hpp"

#include <arpa/inet.h>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <sys/stat.h>
#include <thread>

namespace baokeeper::pod {
namespace {

constexpr int kAddressTries = 10;
constexpr std::chrono::milliseconds kAddressPause{500};

Error misconfigured(std::string message) {
  return make_error(ErrorKind::Misconfigured, std::move(message));
}

std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

bool is_pod_name(const std::string& text) {
  return !text.empty() &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") == std::string::npos;
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  for (std::size_t at = text.find(from); at != std::string::npos;
       at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
}

/// Replaces one placeholder in both spellings; `sound` says whether `value` may stand in a
/// configuration.
Result<Done> substitute(std::string& text,
                        const std::string& name,
                        const std::string& value,
                        bool (*sound)(const std::string&)) {
  const std::string placeholder = "${" + name + "}";
  if (text.find(placeholder) == std::string::npos) {
    return Done{};
  }
  if (value.empty()) {
    return misconfigured("the template uses " + placeholder + ", but " + name + " is not set");
  }
  if (!sound(value)) {
    return misconfigured(name + " is \"" + value + "\", which cannot stand for " + placeholder);
  }
  replace_all(text, "$" + placeholder, value);
  replace_all(text, placeholder, value);
  return Done{};
}

Result<Done> refuse_parent_directories(const std::string& path) {
  for (const auto& part : std::filesystem::path(path)) {
    if (part == "..") {
      return misconfigured("the path " + path + " contains \"..\"");
    }
  }
  return Done{};
}

/// The address beside `hostname` in a hosts file, or "".
std::string address_in_hosts(const std::string& hosts_file, const std::string& hostname) {
  const auto content = read_file(hosts_file);
  std::istringstream lines(content ? *content : "");
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    std::string address;
    words >> address;
    for (std::string name; words >> name;) {
      if (name == hostname && address.substr(0, 4) != "127.") {
        return address;
      }
    }
  }
  return {};
}

/// POD_IP, or what the kubelet has written into the hosts file; it may come a moment after the
/// container.
std::string pod_address(const RenderOptions& options, const std::string& hostname) {
  std::string address = environment("POD_IP");
  for (int i = 0; address.empty() && i < kAddressTries; ++i) {
    address = address_in_hosts(options.hosts_file, hostname);
    if (address.empty()) {
      std::this_thread::sleep_for(kAddressPause);
    }
  }
  return address;
}

Result<Done> write_output(const std::string& path, const std::string& text, mode_t mode = 0640) {
  const auto directory = std::filesystem::path(path).parent_path();
  std::error_code failed;
  // The mount itself may belong to root; only a directory that is made here gets its permissions
  // here.
  if (!directory.empty() && std::filesystem::create_directories(directory, failed)) {
    ::chmod(directory.c_str(), 0750);
  }
  if (failed) {
    return misconfigured("cannot make " + directory.string() + ": " + failed.message());
  }
  auto file = AtomicFile::create(path, mode);
  if (!file) {
    return file.error();
  }
  const auto written = file->write(text);
  return written ? file->commit() : written;
}

/// Where the kubelet reads termination messages: a device-like file that cannot be replaced.
void write_report(const RenderOptions& options, const std::string& config_hash) {
  if (!options.data_directory.empty()) {
    std::ofstream(options.report)
        << RenderReport{is_empty(options.data_directory), false, config_hash}.text();
  }
}

Result<Done> render_all(const RenderOptions& options) {
  for (const auto& path :
       {options.copy_to, options.template_file, options.output, options.self_init}) {
    const auto allowed = refuse_parent_directories(path);
    if (!allowed) {
      return allowed;
    }
  }
  if (!options.copy_to.empty()) {
    const auto copied = copy_program("/proc/self/exe", options.copy_to);
    if (!copied) {
      return copied;
    }
  }
  if (const std::string volume = environment(kAuditVolumeVariable); !volume.empty()) {
    // Not fatal: the kubelet then makes it, and the server says whether it can write there.
    if (const auto made = make_pod_directory(volume, environment("HOSTNAME")); !made) {
      std::fprintf(stderr, "baokeeper pod render: %s\n", made.error().message.c_str());
    }
  }
  await_own_namespace(options.namespace_file, environment("POD_NAMESPACE"));
  const auto permitted = await_permission(options, environment("HOSTNAME"));
  if (!permitted) {
    return permitted;
  }
  if (options.template_file.empty()) {
    write_report(options, {});
    return Done{};
  }
  if (options.output.empty()) {
    return misconfigured("a template needs an output");
  }
  auto text = read_file(options.template_file);
  if (!text) {
    return text.error();
  }
  std::optional<std::string> self_init;
  if (!options.self_init.empty()) {
    auto content = read_file(options.self_init);
    if (content) {
      self_init = std::move(*content);
    } else if (!content.is(ErrorKind::NotFound)) {
      return content.error();
    }
  }
  write_report(options, sha256_hex(*text));
  const std::string name = environment("HOSTNAME");
  if (!options.members.empty() && naming_in(options.members, name) == Naming::NonVoter) {
    const auto join = read_file(std::filesystem::path(options.members).replace_filename("join"));
    text = joining_without_vote(std::move(*text), join ? *join : std::string());
  }
  PodFacts facts{name, {}};
  if (text->find("${POD_IP}") != std::string::npos) {
    facts.address = pod_address(options, facts.hostname);
  }
  const auto rendered = render_configuration(std::move(*text), self_init, facts);
  RETURN_IF_ERROR(rendered);
  const auto written = write_output(options.output, *rendered);
  if (!written || options.hosts_copy.empty()) {
    return written;
  }
  const auto hosts = read_file(options.hosts_file);
  return write_output(options.hosts_copy, hosts ? *hosts : "127.0.0.1 localhost\n", 0664);
}

}  // namespace

Result<std::string> render_configuration(std::string template_text,
                                         const std::optional<std::string>& self_init,
                                         const PodFacts& facts) {
  std::string text = std::move(template_text);
  auto done = substitute(text, "HOSTNAME", facts.hostname, is_pod_name);
  if (done) {
    done = substitute(text, "POD_IP", facts.address, is_address);
  }
  if (!done) {
    return done.error();
  }
  if (self_init && facts.hostname.ends_with("-0")) {
    if (!text.empty() && text.back() != '\n') {
      text += '\n';
    }
    text += *self_init;
  }
  return text;
}

int render(const RenderOptions& options) {
  // Process 1 gets no signal that it does not ask for, and a pod that waits is to go when told to.
  std::signal(SIGTERM, [](int) { ::_exit(128 + SIGTERM); });
  const auto done = render_all(options);
  if (!done) {
    std::fprintf(stderr, "baokeeper pod render: %s\n", done.error().message.c_str());
    return 1;
  }
  return 0;
}

}  // namespace baokeeper::pod
