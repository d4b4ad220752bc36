// Rules about audit devices. A device that cannot be opened keeps the server from ever becoming
// active, so what can be known is refused here.

#include "field_rules.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/base/quantity.hpp"

#include <algorithm>
#include <charconv>
#include <set>

namespace baokeeper::api {
namespace {

using kube::at;
using kube::object_at;
using kube::text_at;

/// The options block of each type and the member without which the device cannot work.
struct AuditType {
  const char* type;
  const schema::Block& block;
  const schema::Text& needed;
  const char* option;  // the server's name of `needed`, for the raw options
};
constexpr AuditType kAuditTypes[] = {
    {"file",
     schema::kAuditDevice.fileOptions,
     schema::kAuditDevice.fileOptions.filePath,
     "file_path"},
    {"http", schema::kAuditDevice.httpOptions, schema::kAuditDevice.httpOptions.uri, "uri"},
    {"socket",
     schema::kAuditDevice.socketOptions,
     schema::kAuditDevice.socketOptions.address,
     "address"},
};

bool is_stream(std::string_view file_path) {
  return file_path == "stdout" || file_path == "/dev/stdout" || file_path == "stderr" ||
         file_path == "discard";
}

/// Whether a volume there would hide something that the server needs, or lie in what it is.
bool is_taken(std::string_view directory) {
  constexpr std::string_view kOthers[] = {"/bao",
                                          "/etc",
                                          "/tmp",
                                          "/bin",
                                          "/usr",
                                          "/lib",
                                          "/dev",
                                          "/proc",
                                          "/sys",
                                          "/var/run",
                                          "/utils"};
  return !directory.starts_with('/') || directory == "/" || directory == "/var" ||
         directory.find("/..") != std::string_view::npos ||
         std::any_of(std::begin(kOthers), std::end(kOthers), [directory](std::string_view other) {
           return directory == other || directory.starts_with(std::string(other) + "/");
         });
}

/// Whether pods can be given a file, or a directory that ends with a slash, for a former device.
bool can_provide(std::string_view file) {
  if (!file.starts_with('/') || file.find("/..") != std::string_view::npos ||
      file.find("//") != std::string_view::npos || !check_lines(kube::json::value(file)).empty()) {
    return false;
  }
  return file.starts_with("/tmp/") || file.starts_with("/bao/data/") ||
         file.starts_with(kAuditHeaders) || !is_taken(file.substr(0, file.rfind('/')));
}

/// The server opens its file again at each election, which takes a mode that lets it write.
bool locks_owner_out(std::string_view mode) {
  constexpr unsigned kOwnerWrites = 0200;
  constexpr int kOctal = 8;
  unsigned bits = 0;
  std::from_chars(mode.data(), mode.data() + mode.size(), bits, kOctal);
  return bits != 0 && (bits & kOwnerWrites) == 0;
}

/// The options by OpenBao's names, which count where the device has no block of its type.
void check_raw_audit_options(const Cluster& cluster,
                             const Object& options,
                             const std::string& path,
                             Problems& problems) {
  if (!text_at(options, {"prefix"}).empty() &&
      !flag_at(cluster.spec, schema::kSpec.configuration.allowAuditLogPrefixing)) {
    invalid(problems,
            path + ".prefix",
            "needs spec.configuration.allowAuditLogPrefixing: true, or no server can lead");
  }
  if (const auto format = text_at(options, {"format"}); !format.empty() && format != "json") {
    invalid(problems, path + ".format", "must be json: the server knows no other format");
  }
  for (const auto* flag : {"log_raw", "hmac_accessor", "elide_list_responses"}) {
    if (!audit_flag(options, flag).has_value()) {
      invalid(problems, path + "." + flag, "must be true or false");
    }
  }
}

void check_audit_headers(const Object& http, const std::string& path, Problems& problems) {
  const auto is_list_of_texts = [](const auto& header) {
    const auto* values = header.value().if_array();
    return header.value().is_null() ||
           (values != nullptr &&
            std::ranges::all_of(*values, [](const auto& value) { return value.is_string(); }));
  };
  if (!std::ranges::all_of(object_at(http, schema::kAuditHttp.headers), is_list_of_texts)) {
    invalid(problems,
            path + ".headers",
            "must give each header a list of texts, such as X-Source: [\"openbao\"]");
  }
  std::set<std::string> names;
  for (const auto& element : array_at(http, schema::kAuditHttp.headersFrom)) {
    const Object entry = element.is_object() ? element.get_object() : Object();
    const auto& from = object_at(entry, schema::kAuditHeader.secretKeyRef);
    if (is_missing(entry, schema::kAuditHeader.name) ||
        is_missing(from, schema::kAuditHeaderSecretKeyRef.name) ||
        is_missing(from, schema::kAuditHeaderSecretKeyRef.key) ||
        !names.emplace(text_at(entry, schema::kAuditHeader.name)).second) {
      invalid(problems,
              path + ".headersFrom",
              "must name each header once, with the name and the key of a Secret");
      return;
    }
  }
}

/// Settings with which the server starts and follows, and fails when it is to lead.
void check_audit_settings(const Cluster& cluster,
                          const Object& device,
                          const std::string& path,
                          Problems& problems) {
  const auto& file = object_at(device, schema::kAuditDevice.fileOptions);
  const auto& http = object_at(device, schema::kAuditDevice.httpOptions);
  check_raw_audit_options(cluster, raw_audit_options(device), path + ".options", problems);
  if (!is_stream(text_at(file, schema::kAuditFile.filePath)) &&
      locks_owner_out(text_at(file, schema::kAuditFile.mode))) {
    invalid(problems,
            path + ".fileOptions.mode",
            "must let the owner write, such as \"0600\", or the server cannot open the file again");
  }
  check_audit_headers(http, path + ".httpOptions", problems);
  const std::string text = kube::canonical_text(device);
  const bool has_others =
      cluster.replicas() > 1 || number_at(cluster.spec, schema::kSpec.readReplicas.replicas) > 0;
  if ((has_others && text.find("${HOSTNAME}") != std::string::npos) ||
      text.find("${POD_IP}") != std::string::npos) {
    invalid(problems,
            path,
            "must be the same on every server, or only one of them can lead: remove ${HOSTNAME} "
            "and ${POD_IP}");
  }
}

}  // namespace

void check_audit_device(const Cluster& cluster,
                        const Object& device,
                        const std::string& path,
                        Problems& problems) {
  const auto shared = audit_storage(cluster);
  const auto type = text_at(device, schema::kAuditDevice.type);
  if (type.empty()) {
    invalid(problems, path + ".type", "must be one of: file, http, socket");
    return;
  }
  for (const auto& row : kAuditTypes) {
    if (type != row.type) {
      if (!object_at(device, row.block).empty()) {
        invalid(problems,
                path + "." + path_of(row.block),
                "belongs to type " + std::string(row.type) + "; remove it or change type");
      }
      continue;
    }
    const Object raw = raw_audit_options(device);
    auto needed = text_at(device, row.needed);
    if (needed.empty()) {
      needed = text_at(raw, {row.option});
    }
    if (needed.empty()) {
      invalid(problems,
              path + "." + path_of(row.needed),
              "is needed by a device of type " + std::string(type));
    } else if (type == "file" && !is_stream(needed) && !(shared && shared->holds(needed))) {
      if (const auto problem = check_writable_path(kube::json::value(needed)); !problem.empty()) {
        invalid(problems, path + ".fileOptions.filePath", problem + "; or use stdout");
      }
    }
  }
}

void check_audit(const Cluster& cluster, Problems& problems) {
  std::set<std::string> paths;
  std::size_t index = 0;
  for (const auto& element : array_at(cluster.spec, schema::kSpec.audit)) {
    const std::string path = "spec.audit[" + std::to_string(index++) + "]";
    const auto* device = element.if_object();
    if (device == nullptr) {
      continue;
    }
    auto mount = text_at(*device, schema::kAuditDevice.path);
    mount = mount.substr(0, mount.find_last_not_of('/') + 1);  // the server adds a slash itself
    if (mount.empty()) {
      invalid(problems, path + ".path", "must say under which path the device is mounted");
    } else if (!paths.insert(std::string(mount)).second) {
      invalid(problems, path + ".path", "is there twice; give each device a path of its own");
    }
    check_audit_device(cluster, *device, path, problems);
    check_audit_settings(cluster, *device, path, problems);
  }
  index = 0;
  for (const auto& file : array_at(cluster.spec, schema::kSpec.formerAuditFiles)) {
    if (file.is_string() && !can_provide(file.get_string())) {
      invalid(problems,
              "spec.formerAuditFiles[" + std::to_string(index) + "]",
              "must be a file such as /vault/audit/audit.log, in a directory that the server does "
              "not use for something else");
    }
    ++index;
  }
  if (const auto own = audit_storage(cluster); own && own->per_server) {
    const auto size = parse_quantity(own->size);
    if (!size.ok() || !(*size > 0)) {
      invalid(problems, "spec.auditFileStorage.size", "is needed with mode PerServer, such as 5Gi");
    }
  }
  if (const auto shared = audit_storage(cluster); shared && is_taken(shared->directory)) {
    invalid(problems,
            "spec.auditFileStorage.mountPath",
            "must be a directory of its own, such as /openbao/audit, and not one that the server "
            "uses");
  }
}

}  // namespace baokeeper::api
