#include "baokeeper/snapshot/audit.hpp"

#include <boost/json.hpp>

#include <algorithm>

namespace baokeeper::snapshot {
namespace {

const boost::json::value& member_or_null(const boost::json::value& object, std::string_view name) {
  static const boost::json::value kNull;
  const auto* found = object.is_object() ? object.get_object().if_contains(name) : nullptr;
  return found == nullptr ? kNull : *found;
}

std::vector<std::string> strings_in(const boost::json::value& list) {
  std::vector<std::string> strings;
  if (const auto* elements = list.if_array()) {
    for (const auto& element : *elements) {
      if (element.is_string()) {
        strings.emplace_back(element.get_string());
      }
    }
  }
  return strings;
}

std::string_view directory_part(std::string_view file) {
  return file.substr(0, file.rfind('/') + 1);
}

bool can_open(const AuditSummary& cluster, const std::string& file) {
  const std::string_view directory = directory_part(file);
  return directory == "/tmp/" || directory == "/bao/data/" ||
         std::ranges::any_of(cluster.files, [&](const std::string& known) {
           return known.ends_with('/') ? file.starts_with(known)
                                       : directory_part(known) == directory;
         });
}

}  // namespace

AuditSummary parse_audit_summary(std::string_view text) {
  boost::system::error_code failed;
  const auto value = boost::json::parse(text, failed);
  return {audit_devices_from(member_or_null(value, "devices")),
          strings_in(member_or_null(value, "files"))};
}

std::vector<AuditDevice> audit_devices_from(const boost::json::value& list) {
  std::vector<AuditDevice> devices;
  if (const auto* elements = list.if_array()) {
    for (const auto& element : *elements) {
      const auto* path = member_or_null(element, "path").if_string();
      const auto* fingerprint = member_or_null(element, "fingerprint").if_string();
      if (path != nullptr && fingerprint != nullptr) {
        devices.push_back({std::string(*path),
                           std::string(*fingerprint),
                           strings_in(member_or_null(element, "files"))});
      }
    }
  }
  return devices;
}

boost::json::array to_json(const std::vector<AuditDevice>& devices) {
  boost::json::array list;
  for (const AuditDevice& device : devices) {
    list.push_back(boost::json::object{
        {"path", device.path},
        {"fingerprint", device.fingerprint},
        {"files", boost::json::array(device.files.begin(), device.files.end())}});
  }
  return list;
}

std::optional<std::string> conflicting_audit_path(const std::vector<AuditDevice>& stored,
                                                  const AuditSummary& cluster) {
  for (const AuditDevice& declared : cluster.devices) {
    const bool conflicts = std::ranges::any_of(stored, [&declared](const AuditDevice& other) {
      return other.path == declared.path ? other.fingerprint != declared.fingerprint
                                         : other.path.starts_with(declared.path + "/") ||
                                               declared.path.starts_with(other.path + "/");
    });
    if (conflicts) {
      return declared.path;
    }
  }
  return std::nullopt;
}

std::vector<std::string> missing_audit_files(const std::vector<AuditDevice>& stored,
                                             const AuditSummary& cluster) {
  std::vector<std::string> missing;
  for (const AuditDevice& device : stored) {
    const std::size_t before = missing.size();
    for (const std::string& file : device.files) {
      if (!can_open(cluster, file)) {
        missing.push_back(file);
      }
    }
    if (missing.size() == before) {
      return {};  // one is enough for a server to lead
    }
  }
  return missing;
}

}  // namespace baokeeper::snapshot
