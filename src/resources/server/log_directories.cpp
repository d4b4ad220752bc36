#include "log_directories.hpp"

#include "../config/audit_device.hpp"
#include "audit_volumes.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/resources/audit_history.hpp"

#include <optional>
#include <set>
#include <string_view>

namespace baokeeper::resources {
namespace {

constexpr std::string_view kLogs = "/var/log/";

using Shared = std::optional<api::AuditStorage>;

void add(std::set<std::string>& found, const Shared& shared, std::string_view file) {
  if (file.starts_with(kLogs) && !(shared && shared->holds(file))) {
    found.emplace(file.substr(0, file.rfind('/')));
  }
}

void add_device(std::set<std::string>& found,
                const Shared& shared,
                const kube::json::value& device) {
  if (device.is_object()) {
    add(found, shared, kube::text_at(audit_options(device.get_object()), {"file_path"}));
  }
}

/// Devices that spec no longer has may write anywhere that a volume once was.
void add_audit_file(std::set<std::string>& found, const Shared& shared, std::string_view file) {
  const bool has_volume = file.starts_with("/tmp/") || file.starts_with("/bao/data/") ||
                          (shared && shared->holds(file));
  if (const auto end = file.rfind('/'); !has_volume && file.starts_with('/') && end > 0) {
    found.emplace(file.substr(0, end));
  }
}

}  // namespace

std::vector<std::string> log_directories(const api::Cluster& cluster) {
  std::set<std::string> found;
  const Shared shared = api::audit_storage(cluster);
  for (const auto* file :
       {&schema::kSpec.configuration.logging.file, &schema::kSpec.configuration.logging.pidFile}) {
    add(found, shared, text_at(cluster.spec, *file));
  }
  for (const std::string& file : audit_files(cluster)) {
    add_audit_file(found, shared, file);
  }
  for (const std::string& mounted : audit_header_directories(cluster)) {
    found.erase(mounted);
  }
  for (const auto& request : array_at(cluster.spec, schema::kSpec.selfInit.requests)) {
    if (request.is_object()) {
      add_device(found, shared, at(request.get_object(), schema::kInitRequest.auditDevice));
    }
  }
  return {found.begin(), found.end()};
}

std::string log_volume(std::size_t index) {
  return index == 0 ? "logs" : "logs-" + std::to_string(index + 1);
}

}  // namespace baokeeper::resources
