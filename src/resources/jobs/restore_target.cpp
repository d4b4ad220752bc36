#include "baokeeper/resources/restore_target.hpp"

#include "baokeeper/api/restore_target.hpp"

namespace baokeeper::resources {

Desired restore_target(const api::Restore& restore) {
  const auto cluster = api::restore_target(restore);
  kube::json::array finalizers;
  for (const auto& finalizer : cluster.finalizers) {
    finalizers.emplace_back(finalizer);
  }
  Object annotations;
  for (const auto& [name, value] : cluster.annotations) {
    annotations[name] = value;
  }
  Object metadata{{"name", cluster.key.name},
                  {"namespace", cluster.key.namespace_},
                  {"annotations", std::move(annotations)},
                  {"finalizers", std::move(finalizers)}};
  Object object{{"apiVersion", kube::kOpenBaoClusters.api_version()},
                {"kind", kube::kOpenBaoClusters.kind},
                {"metadata", std::move(metadata)},
                {"spec", cluster.spec}};
  kube::Ref ref{kube::kOpenBaoClusters, cluster.key};
  return {std::move(ref), std::move(object), 0};
}

}  // namespace baokeeper::resources
