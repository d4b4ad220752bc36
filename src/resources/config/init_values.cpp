#include "init_values.hpp"

#include "baokeeper/api/init_values.hpp"

namespace baokeeper::resources {
namespace {

constexpr int kInitValueMode = 0440;

/// A Secret may have a longer name than a volume.
std::string volume_name(std::size_t index) { return "init-values-" + std::to_string(index); }

}  // namespace

kube::json::array init_value_volumes(const api::Cluster& cluster) {
  kube::json::array volumes;
  for (const auto& [secret, keys] : api::init_value_secrets(cluster)) {
    // Optional: the pod starts again without the Secret, which is of no use any more then.
    volumes.push_back(kube::Object{
        {"name", volume_name(volumes.size())},
        {"secret", {{"secretName", secret}, {"defaultMode", kInitValueMode}, {"optional", true}}}});
  }
  return volumes;
}

kube::json::array init_value_mounts(const api::Cluster& cluster) {
  kube::json::array mounts;
  for (const auto& [secret, keys] : api::init_value_secrets(cluster)) {
    mounts.push_back(kube::Object{{"name", volume_name(mounts.size())},
                                  {"mountPath", api::init_value_directory(secret)},
                                  {"readOnly", true}});
  }
  return mounts;
}

}  // namespace baokeeper::resources
