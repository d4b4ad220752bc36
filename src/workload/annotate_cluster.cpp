#include "annotate_cluster.hpp"

namespace baokeeper::workload {

async::Task<bool> annotate_cluster(Pass& pass, std::string name, std::string value) {
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = pass.cluster.uid;
  metadata["resourceVersion"] = pass.cluster.resource_version;
  kube::make_at(metadata, {"annotations"})[name] = value;
  const auto written = co_await pass.patch(pass.ref(kube::kOpenBaoClusters, pass.cluster.key.name),
                                           std::move(patch));
  if (!written) {
    pass.failed(written.error(), "The annotation " + name + " could not be set");
    co_return false;
  }
  pass.services.store.write_through(kube::kOpenBaoClusters, written.value(), 0);
  pass.cluster.resource_version = kube::resource_version_of(written.value());
  pass.cluster.annotations[name] = std::move(value);
  co_return true;
}

}  // namespace baokeeper::workload
