#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {

Object ingress(const api::Cluster& cluster) {
  const Object& wanted = object_at(cluster.spec, schema::kSpec.ingress);
  const auto text = [&](const schema::Text& field, const std::string& otherwise) {
    const auto found = text_at(wanted, field);
    return found.empty() ? otherwise : std::string(found);
  };
  Object object = new_object(kube::kIngresses, cluster, api::ingress_name(cluster));
  const Object& annotations = object_at(wanted, schema::kIngress.annotations);
  if (!annotations.empty()) {
    kube::make_at(object, {"metadata"})["annotations"] = annotations;
  }
  const std::string host = text(schema::kIngress.host, "");
  const Object service{{"name", api::public_service_name(cluster)},
                       {"port", {{"number", api::service_port(cluster)}}}};
  const Object path{{"path", text(schema::kIngress.path, "/")},
                    {"pathType", text(schema::kIngress.pathType, "Prefix")},
                    {"backend", {{"service", service}}}};
  Object spec{
      {"rules",
       kube::json::array{Object{{"host", host}, {"http", {{"paths", kube::json::array{path}}}}}}}};
  const std::string certificate = text(schema::kIngress.certificate, "Secret");
  Object tls{{"hosts", kube::json::array{host}}};
  if (certificate == "Secret") {
    const std::string of_public_ca = api::public_secret_name(cluster);
    tls["secretName"] =
        text(schema::kIngress.tlsSecretName,
             of_public_ca.empty() ? api::tls_server_secret_name(cluster) : of_public_ca);
  }
  if (certificate != "None") {
    spec["tls"].emplace_array().push_back(std::move(tls));
  }
  add_labels(object, object_at(wanted, schema::kIngress.labels));
  if (const std::string name = text(schema::kIngress.className, ""); !name.empty()) {
    spec["ingressClassName"] = name;
  }
  object["spec"] = std::move(spec);
  return object;
}

}  // namespace baokeeper::resources
