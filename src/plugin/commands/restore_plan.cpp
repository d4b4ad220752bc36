#include "restore_plan.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/kube/resource.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

using kube::Object;
using kube::text_at;

/// Keys end as 2027-01-16T03-00-00Z-7ec464ae.snap; "" where this one does not.
std::string time_in_key(std::string_view key) {
  constexpr std::size_t kTime = std::string_view("2027-01-16T03-00-00Z").size();
  for (auto at = key.find("T"); at != std::string_view::npos; at = key.find("T", at + 1)) {
    if (at >= 10 && at - 10 + kTime <= key.size()) {
      std::string time(key.substr(at - 10, kTime));
      time[13] = time[16] = ':';
      if (parse_rfc3339(time)) {
        return time;
      }
    }
  }
  return {};
}

std::string digits_of(Time now) {
  std::string text = format_rfc3339(now);
  std::erase_if(text, [](char letter) { return letter < '0' || letter > '9'; });
  return text;
}

std::string what_is_lost(std::string_view key, Time now) {
  const auto taken = time_in_key(key);
  const auto age = since(taken, now);
  return age.empty() ? "What was written since it was taken is lost."
                     : "What was written since " + taken + " (" + age + " ago) is lost.";
}

}  // namespace

Result<RestorePlan> plan_restore(const Object& cluster, const Request& request, Time now) {
  const std::string name(text_at(cluster, {"metadata", "name"}));
  const auto invalid = [](std::string message) {
    return make_error(ErrorKind::Invalid, std::move(message));
  };
  if (!kube::at(cluster, {"spec", "backup", "target"}).is_object()) {
    return invalid(name +
                   " has no spec.backup.target, so the plugin does not know where snapshots are. "
                   "Write an OpenBaoRestore "
                   "that names the object store: config/samples/restore.yaml");
  }
  const Object& backup = kube::object_at(cluster, {"status", "backup"});
  const std::string newest(text_at(backup, {"lastBackupName"}));
  const std::string key = request.has("key") ? request.flag("key") : newest;
  if (key.empty()) {
    return invalid(
        name + " has no good backup yet. Name a snapshot that is in its object store: --key KEY");
  }
  if (request.has("role") && request.has("token-secret")) {
    return invalid("--role and --token-secret are two ways to sign in. Give one of them");
  }
  RestorePlan plan;
  plan.object["apiVersion"] = kube::kOpenBaoRestores.api_version();
  plan.object["kind"] = "OpenBaoRestore";
  Object& metadata = kube::make_at(plan.object, {"metadata"});
  metadata["name"] = name + "-" + digits_of(now);
  metadata["namespace"] = text_at(cluster, {"metadata", "namespace"});
  Object& spec = kube::make_at(plan.object, {"spec"});
  spec["cluster"] = name;
  Object& source = kube::make_at(spec, {"source"});
  source["target"] = kube::at(cluster, {"spec", "backup", "target"});
  source["key"] = key;
  if (const auto digest = text_at(backup, {"latestSnapshot", "digest"});
      key == newest && !digest.empty()) {
    source["expectedDigest"] = digest;
  }
  if (request.has("role")) {
    spec["jwtAuthRole"] = request.flag("role");
  } else if (request.has("token-secret")) {
    kube::make_at(spec, {"tokenSecretRef"})["name"] = request.flag("token-secret");
  }
  plan.warning = "All data of " + name + " in " +
                 std::string(text_at(cluster, {"metadata", "namespace"})) +
                 " will be replaced: secrets, logins, policies and tokens. " +
                 what_is_lost(key, now) + "\nSnapshot: " + key;
  if (const auto running = text_at(cluster, {"status", "operationLock", "operation"});
      !running.empty()) {
    plan.warning += "\nIt begins when what runs now has ended: " + std::string(running) + ".";
  }
  if (kube::flag_at(cluster, {"spec", "paused"})) {
    plan.warning += "\nThe cluster is paused: the restore waits until you resume it.";
  }
  return plan;
}

}  // namespace baokeeper::plugin
