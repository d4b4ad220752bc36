#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {

Object ingress(const api::Cluster& cluster) {
  const Object& wanted = kube::object_at(cluster.spec, {"ingress"});
  const auto text = [&](std::string_view member, const std::string& otherwise) {
    const auto found = kube::text_at(wanted, {member});
    return found.empty() ? otherwise : std::string(found);
  };
  Object object = new_object(kube::kIngresses, cluster, api::ingress_name(cluster));
  const Object& annotations = kube::object_at(wanted, {"annotations"});
  if (!annotations.empty()) {
    kube::make_at(object, {"metadata"})["annotations"] = annotations;
  }
  const std::string host = text("host", "");
  const Object service{{"name", api::public_service_name(cluster)},
                       {"port", {{"number", api::kApiPort}}}};
  const Object path{{"path", text("path", "/")},
                    {"pathType", text("pathType", "Prefix")},
                    {"backend", {{"service", service}}}};
  Object spec{
      {"rules",
       kube::json::array{Object{{"host", host}, {"http", {{"paths", kube::json::array{path}}}}}}},
      {"tls",
       kube::json::array{
           Object{{"hosts", kube::json::array{host}},
                  {"secretName", text("tlsSecretName", api::tls_server_secret_name(cluster))}}}}};
  if (const std::string name = text("className", ""); !name.empty()) {
    spec["ingressClassName"] = name;
  }
  object["spec"] = std::move(spec);
  return object;
}

}  // namespace baokeeper::resources
