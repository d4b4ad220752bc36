#include "sim/bao/audit.hpp"

#include "sim/bao/raft_group.hpp"
#include "sim/bao/server.hpp"

#include "baokeeper/base/version.hpp"
#include "baokeeper/kube/object.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace baokeeper::sim {
namespace {

constexpr std::string_view kAuditTable = "sys/audit/";
constexpr std::string_view kDirectoriesAttribute = "simulated_directories";

/// By path, without a slash at the end. Those of a configuration have "declared": true.
using AuditTable = std::map<std::string, kube::Object>;

bool declares_audit(const Server& server) {
  return server.spec.config.find("audit \"") != std::string::npos;
}

HclBody configuration_of(const Server& server) {
  auto parsed = parse_hcl(server.spec.config);
  return parsed.ok() ? std::move(parsed).value() : HclBody{};
}

AuditTable declared_devices(const HclBody& config) {
  AuditTable table;
  for (const HclBlock& block : config.blocks) {
    if (block.type == "audit" && block.labels.size() == 2) {
      const HclBlock* options = block.body.block("options");
      const std::string& path = block.labels[1];
      table[path.substr(0, path.find_last_not_of('/') + 1)] = {
          {"type", block.labels[0]},
          {"description", block.body.text("description")},
          {"options",
           options != nullptr ? options->body.attributes
                              : kube::object_at(block.body.attributes, {"options"})},
          {"declared", true}};
    }
  }
  return table;
}

AuditTable stored_devices(const Storage& storage, Index index) {
  AuditTable table;
  for (const std::string& path : storage.list(kAuditTable, index)) {
    const auto device = storage.get(std::string(kAuditTable) + path, index);
    if (device && device->is_object()) {
      table[path] = device->get_object();
    }
  }
  return table;
}

/// The log of a file device, or the first header that an http device reads from a file; else "".
std::string_view file_needed_by(const kube::Object& device) {
  constexpr std::string_view kScheme = "file://";
  const auto headers = kube::text_at(device, {"options", "headers"});
  if (const auto at = headers.find(kScheme); at != std::string_view::npos) {
    return headers.substr(at + kScheme.size(), headers.find('"', at) - at - kScheme.size());
  }
  const auto log = kube::text_at(device, {"options", "file_path"});
  return log == "stdout" || log == "discard" ? "" : log;
}

bool device_opens(const kube::Object& device, const HclBody& config) {
  const std::string_view file = file_needed_by(device);
  return file.empty() || !config.attributes.contains(kDirectoriesAttribute) ||
         std::ranges::any_of(kube::array_at(config.attributes, {kDirectoriesAttribute}),
                             [file](const boost::json::value& directory) {
                               return file.starts_with(std::string(directory.as_string()) + "/");
                             });
}

/// Why the leader cannot add a device that the data does not have yet; "" when it can.
std::string why_not_added(const std::string& path,
                          const kube::Object& device,
                          const AuditTable& stored,
                          const HclBody& config) {
  if (std::ranges::any_of(stored, [&path](const auto& other) {
        return other.first.starts_with(path + "/") || path.starts_with(other.first + "/");
      })) {
    return "path already in use";
  }
  return device_opens(device, config)
             ? ""
             : fmt::format(R"(sanity check failed; unable to open "{}" for writing)",
                           file_needed_by(device));
}

}  // namespace

std::string directories_line(const boost::json::object& container) {
  boost::json::array directories;
  for (const auto& element : kube::array_at(container, {"volumeMounts"})) {
    const auto& mount = element.as_object();
    const auto path = kube::text_at(mount, {"mountPath"});
    if (!kube::flag_at(mount, {"readOnly"}) || path.starts_with("/etc/bao/audit/")) {
      directories.emplace_back(path);
    }
  }
  return fmt::format("\n{} = {}\n", kDirectoriesAttribute, boost::json::serialize(directories));
}

std::optional<SetupFailure> audit_failure(const Server& server) {
  const auto& group = server.data().group;
  // Who is elected has applied all that was committed, and a leader also what it has just written.
  const AuditTable stored =
      group
          ? stored_devices(group->storage(), std::max(group->committed(), server.data().last_index))
          : AuditTable{};
  if (stored.empty() && !declares_audit(server)) {
    return std::nullopt;
  }
  const HclBody config = configuration_of(server);
  if (!stored.empty() && std::ranges::none_of(stored, [&config](const auto& entry) {
        return device_opens(entry.second, config);
      })) {
    return SetupFailure{"failed to setup audit table"};
  }
  std::optional<SetupFailure> as_leader;
  for (const auto& [path, device] : declared_devices(config)) {
    const auto found = stored.find(path);
    if (found != stored.end() && found->second != device) {
      return SetupFailure{fmt::format(
          "failed to validate audit device config {}/: modifications to audit devices are not "
          "allowed",
          path)};
    }
    const std::string why =
        found == stored.end() ? why_not_added(path, device, stored, config) : "";
    if (!why.empty() && !as_leader) {
      as_leader = {fmt::format("failed to create new audit device {}/: {}", path, why), true};
    }
  }
  return as_leader;
}

void store_declared_audit(const Server& leader, Storage& storage, Index index) {
  const AuditTable stored = stored_devices(storage, index);
  const AuditTable declared =
      declares_audit(leader) ? declared_devices(configuration_of(leader)) : AuditTable{};
  for (const auto& [path, device] : declared) {
    if (!stored.contains(path)) {
      storage.put(std::string(kAuditTable) + path, device, index);
    }
  }
  for (const auto& [path, device] : stored) {
    // Before 2.6 the leader only stops using it.
    if (kube::flag_at(device, {"declared"}) && !declared.contains(path) &&
        !is_newer("2.6.0", leader.spec.version)) {
      storage.put(std::string(kAuditTable) + path, nullptr, index);
    }
  }
}

}  // namespace baokeeper::sim
