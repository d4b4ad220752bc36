#include "baokeeper/resources/audit_history.hpp"

#include "audit_device.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>
#include <optional>

namespace baokeeper::resources {
namespace {

/// In the place of a fingerprint: no device of spec gets this path.
constexpr std::string_view kPathInDoubt = "unknown";
constexpr std::size_t kFingerprintDigits = 8;

std::string without_last_slashes(std::string_view path) {
  return std::string(path.substr(0, path.find_last_not_of('/') + 1));
}

/// Fills in what follows from type, description and options.
DeclaredAudit completed(DeclaredAudit device) {
  device.name = without_last_slashes(device.path);
  const kube::Object compared{
      {"type", device.type}, {"description", device.description}, {"options", device.options}};
  device.fingerprint = sha256_hex(kube::canonical_text(compared)).substr(0, kFingerprintDigits);
  device.files = files_of_audit_device(device.type, device.options);
  return device;
}

/// With the paths as spec has them.
std::vector<DeclaredAudit> devices_in_spec(const api::Cluster& cluster) {
  std::vector<DeclaredAudit> devices;
  for (const auto& element : array_at(cluster.spec, schema::kSpec.audit)) {
    if (const auto* written = element.if_object()) {
      DeclaredAudit device;
      device.path = text_at(*written, schema::kAuditDevice.path);
      device.type = text_at(*written, schema::kAuditDevice.type);
      device.description = text_at(*written, schema::kAuditDevice.description);
      device.options = audit_options(*written);
      devices.push_back(completed(std::move(device)));
    }
  }
  return devices;
}

/// OpenBao refuses a device whose path lies below or above that of a stored one.
bool is_nested(const AuditHistory& history, const std::string& name) {
  return std::ranges::any_of(history.paths, [&name](const auto& known) {
    return known.first.starts_with(name + "/") || name.starts_with(known.first + "/");
  });
}

/// Whether the data may have devices that no configuration of ours shows: those made over the API,
/// and removed ones, which servers before 2.6 leave in the data.
bool may_hold_other_devices(const api::Cluster& cluster) {
  const auto release = cluster.release();
  return (cluster.initialized() || api::is_returning(cluster)) &&
         (flag_at(cluster.spec, schema::kSpec.configuration.unsafeAllowAPIAuditCreation) ||
          !object_at(cluster.status, schema::kStatus.moveIn).empty() ||
          (release && is_newer("2.6.0", release->version)));
}

void add_texts(std::set<std::string>& set, const kube::json::array& list) {
  for (const auto& element : list) {
    if (element.is_string()) {
      set.emplace(element.get_string());
    }
  }
}

/// Takes the next quoted text from `line`. HCL escapes as JSON does, and placeholders besides.
std::optional<std::string> take_quoted(std::string_view& line) {
  const auto begin = line.find('"');
  if (begin == std::string_view::npos) {
    return std::nullopt;
  }
  auto end = begin + 1;
  while (end < line.size() && line[end] != '"') {
    end += line[end] == '\\' ? 2U : 1U;
  }
  std::string quoted(line.substr(begin, end + 1 - begin));
  line.remove_prefix(std::min(end + 1, line.size()));
  for (auto at = quoted.find("$${"); at != std::string::npos; at = quoted.find("$${", at + 1)) {
    quoted.erase(at, 1);
  }
  boost::system::error_code error;
  const auto value = kube::json::parse(quoted, error);
  return !error && value.is_string() ? std::optional(std::string(value.get_string()))
                                     : std::nullopt;
}

/// One `key = "value"` of an audit block; other lines say nothing.
void read_audit_line(std::string_view line, DeclaredAudit& device) {
  line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
  const std::string key = line.starts_with('"')
                              ? take_quoted(line).value_or("")
                              : std::string(line.substr(0, line.find_first_of(" =")));
  if (auto value = take_quoted(line); value && key == "description") {
    device.description = std::move(*value);
  } else if (value) {
    device.options[key] = *value;
  }
}

}  // namespace

AuditHistory audit_history(const api::Cluster& cluster) {
  const auto& kept = object_at(cluster.status, schema::kStatus.workload.audit);
  AuditHistory history;
  for (const auto& entry : object_at(kept, schema::kWorkloadStatusAudit.paths)) {
    if (entry.value().is_string()) {
      history.paths.emplace(entry.key(), entry.value().get_string());
    }
  }
  add_texts(history.files, array_at(kept, schema::kWorkloadStatusAudit.files));
  history.unknown_origin = flag_at(kept, schema::kWorkloadStatusAudit.unknownOrigin);
  return history;
}

kube::Object to_json(const AuditHistory& history) {
  kube::Object kept;
  for (const auto& [path, fingerprint] : history.paths) {
    kube::make_at(kept, {"paths"})[path] = fingerprint;
  }
  if (!history.files.empty()) {
    kept["files"] = kube::json::array(history.files.begin(), history.files.end());
  }
  if (history.unknown_origin) {
    kept["unknownOrigin"] = true;
  }
  return kept;
}

AuditHistory audit_history_of(std::string_view config) {
  AuditHistory history;
  std::optional<DeclaredAudit> open;
  while (!config.empty()) {
    std::string_view line = config.substr(0, config.find('\n'));
    config.remove_prefix(std::min(line.size() + 1, config.size()));
    if (line.starts_with("audit \"")) {
      open.emplace();
      open->type = take_quoted(line).value_or("");
      open->path = take_quoted(line).value_or("");
    } else if (open && line == "}") {
      const DeclaredAudit device = completed(std::move(*open));
      open.reset();
      history.files.insert(device.files.begin(), device.files.end());
      history.paths.emplace(device.name, device.fingerprint);
      // A name whose device has a fingerprint in its path had other settings once.
      if (const std::string suffix = "-" + device.fingerprint; device.name.ends_with(suffix)) {
        history.paths.emplace(device.name.substr(0, device.name.size() - suffix.size()),
                              kPathInDoubt);
      }
    } else if (open) {
      read_audit_line(line, *open);
    }
  }
  return history;
}

AuditHistory unknown_audit_history() {
  return {.paths = {},
          .files = {"/bao/data/", "/openbao/audit/", "/tmp/", "/var/log/", "/var/log/openbao/"},
          .unknown_origin = true};
}

AuditHistory with_spec(AuditHistory history, const api::Cluster& cluster) {
  for (const DeclaredAudit& device : devices_in_spec(cluster)) {
    const bool in_doubt = history.unknown_origin || is_nested(history, device.name) ||
                          may_hold_other_devices(cluster);
    history.paths.emplace(device.name, in_doubt ? std::string(kPathInDoubt) : device.fingerprint);
    history.files.insert(device.files.begin(), device.files.end());
  }
  add_texts(history.files, array_at(cluster.spec, schema::kSpec.formerAuditFiles));
  if (const auto shared = api::audit_storage(cluster)) {
    history.files.insert(shared->directory + "/");  // devices made over the API may write there
  }
  return history;
}

std::vector<DeclaredAudit> declared_audit(const api::Cluster& cluster) {
  const AuditHistory history = with_spec(audit_history(cluster), cluster);
  std::vector<DeclaredAudit> devices = devices_in_spec(cluster);
  for (DeclaredAudit& device : devices) {
    if (history.paths.at(device.name) != device.fingerprint) {
      device.path = device.name + "-" + device.fingerprint;
      std::ranges::replace(device.path, '/', '-');  // so that it lies below no stored path
    }
  }
  return devices;
}

std::string audit_devices_hash(const api::Cluster& cluster) {
  kube::Object devices;
  for (const DeclaredAudit& device : devices_in_spec(cluster)) {
    devices[device.name] = device.fingerprint;
  }
  return devices.empty() ? std::string()
                         : sha256_hex(kube::canonical_text(devices)).substr(0, kFingerprintDigits);
}

bool audit_restart_pending(const api::Cluster& cluster) {
  return text_at(cluster.status, schema::kStatus.workload.auditDevices) !=
         audit_devices_hash(cluster);
}

std::set<std::string> audit_files(const api::Cluster& cluster) {
  return with_spec(audit_history(cluster), cluster).files;
}

std::string audit_summary(const api::Cluster& cluster) {
  kube::json::array devices;
  for (const DeclaredAudit& device : declared_audit(cluster)) {
    devices.push_back(
        kube::Object{{"path", without_last_slashes(device.path)},
                     {"fingerprint", device.fingerprint},
                     {"files", kube::json::array(device.files.begin(), device.files.end())}});
  }
  const auto files = audit_files(cluster);
  if (devices.empty() && files.empty()) {
    return {};
  }
  return kube::canonical_text(kube::Object{
      {"devices", std::move(devices)}, {"files", kube::json::array(files.begin(), files.end())}});
}

}  // namespace baokeeper::resources
