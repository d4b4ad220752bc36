#include "baokeeper/api/init_values.hpp"

#include "baokeeper/api/returning.hpp"

namespace baokeeper::api {

std::string init_value_directory(std::string_view secret) {
  return "/etc/bao/init-values/" + std::string(secret);
}

std::map<std::string, std::set<std::string>> init_value_secrets(const Cluster& cluster) {
  std::map<std::string, std::set<std::string>> secrets;
  if (cluster.initialized() || is_returning(cluster) || !cluster.self_init()) {
    return secrets;
  }
  for (const auto& element : array_at(cluster.spec, schema::kSpec.selfInit.requests)) {
    const Object none;
    const Object& request = element.is_object() ? element.get_object() : none;
    for (const auto& value : object_at(request, schema::kInitRequest.dataFrom)) {
      if (const auto* from = value.value().if_object()) {
        secrets[std::string(text_at(*from, schema::kInitValue.secretKeyRef.name))].emplace(
            text_at(*from, schema::kInitValue.secretKeyRef.key));
      }
    }
  }
  return secrets;
}

}  // namespace baokeeper::api
