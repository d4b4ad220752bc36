#include "data_claims.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"

namespace baokeeper::workload {

std::optional<std::string> revision_of_claim(const api::Cluster& cluster, std::string_view name) {
  constexpr std::string_view kPrefix = "data-";
  return name.starts_with(kPrefix) ? api::revision_of_pod(cluster, name.substr(kPrefix.size()))
                                   : std::nullopt;
}

async::Task<std::optional<std::vector<kube::Object>>> list_data_claims(Pass& pass) {
  kube::ListOptions options;
  options.label_selector = api::cluster_selector(pass.cluster.key.name);
  auto page = co_await pass.services.api.list(
      kube::kPersistentVolumeClaims, pass.cluster.key.namespace_, std::move(options));
  if (!page) {
    pass.failed(page.error(), "The PersistentVolumeClaims could not be listed");
    co_return std::nullopt;
  }
  std::vector<kube::Object> claims;
  for (const kube::Object& claim : page->items) {
    if (!kube::is_deleting(claim) && revision_of_claim(pass.cluster, kube::key_of(claim).name)) {
      claims.push_back(claim);
    }
  }
  co_return claims;
}

}  // namespace baokeeper::workload
