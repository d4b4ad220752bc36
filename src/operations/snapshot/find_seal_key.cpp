#include "find_seal_key.hpp"

#include "baokeeper/api/restore_from/snapshot_key.hpp"

#include <fmt/format.h>

namespace baokeeper::operations {

async::Task<Result<kube::Object>> find_seal_key(kube::Api& api,
                                                std::shared_ptr<const api::Cluster> cluster,
                                                std::string key_id) {
  const std::vector<std::string> names = api::seal_key_secrets(*cluster);
  for (const std::string& name : names) {
    kube::Ref ref{kube::kSecrets, {cluster->key.namespace_, name}};
    const auto secret = co_await api.get(std::move(ref));
    if (secret.is(ErrorKind::NotFound)) {
      continue;
    }
    CO_RETURN_IF_ERROR(secret);
    if (auto data = api::key_named(*cluster, *secret, key_id)) {
      co_return std::move(*data);
    }
  }
  co_return make_error(
      ErrorKind::NotFound,
      fmt::format(
          "The snapshot was sealed with key {}, and no Secret of {} has a key of that name. "
          "Use a newer snapshot, or bring the key back.",
          key_id,
          cluster->key.name));
}

}  // namespace baokeeper::operations
