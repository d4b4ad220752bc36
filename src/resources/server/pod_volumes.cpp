#include "../config/acme.hpp"
#include "../config/init_values.hpp"
#include "../config/more_listeners.hpp"
#include "../config/seal.hpp"
#include "audit_volumes.hpp"
#include "log_directories.hpp"
#include "plugin_directory.hpp"
#include "pod_extras.hpp"
#include "pod_parts.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"

namespace baokeeper::resources {
namespace {

constexpr int kOwnerAndGroupRead = 0440;
/// OpenBao reads the token again only after the API server has refused it, and labels its pod up to
/// six seconds late then. This exact number is the one that Kubernetes extends to a year, and EKS
/// to 90 days; any other ends after an hour. For older servers the operator sets the label
/// (workload/health/step_active_label.cpp).
constexpr int kPodTokenSeconds = 3607;

Object secret_volume(std::string_view name, const std::string& secret) {
  return {{"name", name},
          {"secret", {{"secretName", secret}, {"defaultMode", kOwnerAndGroupRead}}}};
}

Object empty_volume(std::string_view name) { return {{"name", name}, {"emptyDir", Object{}}}; }

/// What pods are given by default, but readable only for the server: auto-join and service
/// registration use it.
Object api_access() {
  return {
      {"name", "kube-api-access"},
      {"projected",
       {{"defaultMode", kOwnerAndGroupRead},
        {"sources",
         kube::json::array{
             Object{{"serviceAccountToken",
                     {{"path", "token"}, {"expirationSeconds", kPodTokenSeconds}}}},
             Object{
                 {"configMap",
                  {{"name", "kube-root-ca.crt"},
                   {"items", kube::json::array{Object{{"key", "ca.crt"}, {"path", "ca.crt"}}}}}}},
             Object{{"downwardAPI",
                     {{"items",
                       kube::json::array{Object{
                           {"path", "namespace"},
                           {"fieldRef",
                            {{"apiVersion", "v1"}, {"fieldPath", "metadata.namespace"}}}}}}}}}}}}}};
}

}  // namespace

bool initializes_itself(const Inputs& inputs) {
  return inputs.cluster.self_init() && !inputs.read_replicas &&
         (inputs.revision.empty() || inputs.self_init_wanted);
}

kube::json::array pod_volumes(const Inputs& inputs, const std::string& config_hash) {
  const auto& cluster = inputs.cluster;
  const std::string config = inputs.read_replicas ? api::read_config_map_name(cluster)
                                                  : api::config_map_name(cluster, config_hash);
  kube::json::array volumes{
      Object{{"name", "config"}, {"configMap", {{"name", config}}}},
      // Optional: without it the servers that have data start all the same.
      Object{{"name", "members"},
             {"configMap", {{"name", api::members_map_name(cluster)}, {"optional", true}}}},
      empty_volume("config-rendered"),
      empty_volume("tmp"),
      empty_volume("utils"),
      api_access()};
  if (cluster.tls_enabled()) {
    volumes.push_back(secret_volume("tls", api::tls_server_secret_name(cluster)));
  }
  if (const std::string secret = api::public_secret_name(cluster); !secret.empty()) {
    volumes.push_back(secret_volume(kPublicTlsVolume, secret));
  }
  for (auto& volume : acme_volumes(cluster)) {
    volumes.push_back(std::move(volume));
  }
  for (auto& volume : seal_volumes(cluster)) {
    volumes.push_back(std::move(volume));
  }
  if (initializes_itself(inputs)) {
    // Optional and always there: the ConfigMap goes once the cluster exists, and that must not
    // restart anything.
    volumes.push_back(
        Object{{"name", "config-init"},
               {"configMap", {{"name", api::self_init_map_name(cluster)}, {"optional", true}}}});
  }
  for (auto& volume : init_value_volumes(cluster)) {
    volumes.push_back(std::move(volume));
  }
  if (needs_plugin_volume(cluster)) {
    volumes.push_back(empty_volume("plugins"));
  }
  for (auto& volume : audit_volumes(cluster)) {
    volumes.push_back(std::move(volume));
  }
  for (std::size_t index = 0; index < log_directories(cluster).size(); ++index) {
    volumes.push_back(empty_volume(log_volume(index)));
  }
  if (inputs.live_stateful_set != nullptr &&
      api::lacks_audit_claims(cluster, *inputs.live_stateful_set)) {
    volumes.push_back(empty_volume(api::kAuditClaimTemplate));  // or no pod could be created
  }
  for (auto& volume : extra_volumes(cluster)) {
    volumes.push_back(std::move(volume));
  }
  return volumes;
}

}  // namespace baokeeper::resources
