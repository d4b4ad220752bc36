#include "sim/bao/node/pod_volumes.hpp"

#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;

const kube::Object kNone;

// Where the pod mounts a volume: in the container, else in an init container (the configuration
// reaches the server through one).
std::string mount_path(const kube::Object& pod,
                       std::string_view container,
                       std::string_view volume) {
  for (const auto group : {"containers", "initContainers"}) {
    for (const auto& element : kube::array_at(pod, {"spec", group})) {
      const auto& candidate = element.as_object();
      if (std::string_view(group) == "containers" &&
          kube::text_at(candidate, {"name"}) != container) {
        continue;
      }
      for (const auto& mount : kube::array_at(candidate, {"volumeMounts"})) {
        if (kube::text_at(mount.as_object(), {"name"}) == volume) {
          return std::string(kube::text_at(mount.as_object(), {"mountPath"}));
        }
      }
    }
  }
  return {};
}

void add_files(PodFiles& files,
               const std::string& directory,
               const kube::Object& data,
               bool encoded) {
  for (const auto& entry : data) {
    const auto* text = entry.value().if_string();
    if (!text) {
      continue;
    }
    auto content = encoded ? base64_decode(*text) : Result<std::string>(std::string(*text));
    if (content.ok()) {
      files[directory + "/" + std::string(entry.key())] = std::move(*content);
    }
  }
}

kube::Ref source_of(const std::string& ns, const kube::Object& volume) {
  const std::string config_map(kube::text_at(volume, {"configMap", "name"}));
  const std::string secret(kube::text_at(volume, {"secret", "secretName"}));
  return {config_map.empty() ? kube::kSecrets : kube::kConfigMaps, {ns, config_map + secret}};
}

async::Task<Result<kube::Object>> fetch(kube::Api& api, kube::Ref ref, Unchanging* known) {
  const std::string name = ref.text();
  if (known != nullptr && known->contains(name)) {
    co_return known->at(name);
  }
  auto found = co_await api.get(std::move(ref));
  if (known != nullptr && found.ok() && kube::flag_at(*found, {"immutable"})) {
    known->insert_or_assign(name, *found);
  }
  co_return found;
}

}  // namespace

std::vector<kube::Ref> mounted_by(const kube::Object& pod) {
  std::vector<kube::Ref> refs;
  for (const auto& element : kube::array_at(pod, {"spec", "volumes"})) {
    kube::Ref ref = source_of(kube::key_of(pod).namespace_, element.as_object());
    if (!ref.key.name.empty()) {
      refs.push_back(std::move(ref));
    }
  }
  return refs;
}

const kube::Object& container_of(const kube::Object& pod, std::string_view name) {
  for (const auto& element : kube::array_at(pod, {"spec", "containers"})) {
    if (kube::text_at(element.as_object(), {"name"}) == name) {
      return element.as_object();
    }
  }
  return kNone;
}

async::Task<Result<PodFiles>> read_pod_files(kube::Api& api,
                                             kube::Object pod,
                                             std::string container,
                                             Unchanging* known) {
  PodFiles files;
  const json::array declared = kube::array_at(pod, {"spec", "volumes"});
  for (const auto& element : declared) {
    const auto& volume = element.as_object();
    const auto path = mount_path(pod, container, kube::text_at(volume, {"name"}));
    const kube::Ref ref = source_of(kube::key_of(pod).namespace_, volume);
    if (ref.key.name.empty()) {
      continue;
    }
    const auto found = co_await fetch(api, ref, known);
    const bool optional = kube::flag_at(volume, {"configMap", "optional"}) ||
                          kube::flag_at(volume, {"secret", "optional"});
    if (found.ok()) {
      add_files(files, path, kube::object_at(*found, {"data"}), ref.resource == kube::kSecrets);
    } else if (!found.is(ErrorKind::NotFound) || !optional) {
      co_return found.error();
    }
  }
  co_return files;
}

async::Task<Result<std::string>> find_pod_claim(kube::Api& api, kube::Object pod) {
  const auto ns = kube::key_of(pod).namespace_;
  const json::array declared = kube::array_at(pod, {"spec", "volumes"});
  std::string uid;
  for (const auto& element : declared) {
    const std::string claim(
        kube::text_at(element.as_object(), {"persistentVolumeClaim", "claimName"}));
    if (claim.empty()) {
      continue;
    }
    const kube::Ref ref{kube::kPersistentVolumeClaims, {ns, claim}};
    const auto found = co_await api.get(ref);
    if (!found.ok()) {
      co_return found.error();
    }
    if (kube::is_deleting(*found)) {
      co_return make_error(ErrorKind::Conflict,
                           fmt::format("persistentvolumeclaim \"{}\" is being deleted", claim));
    }
    // The kubelet's watch, which holds a pod back for its data, may not have brought this one yet.
    if (claim.starts_with("audit-log-") && kube::text_at(*found, {"status", "phase"}) != "Bound") {
      co_return make_error(ErrorKind::Conflict, "pod has unbound immediate PersistentVolumeClaims");
    }
    if (uid.empty() || kube::text_at(element.as_object(), {"name"}) == "data") {
      uid = std::string(kube::uid_of(*found));  // not one for audit logs or ACME's cache
    }
  }
  co_return uid;
}

}  // namespace baokeeper::sim
