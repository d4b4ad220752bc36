#include "baokeeper/api/mesh.hpp"

namespace baokeeper::api {

void opt_out_of_meshes(kube::Object& metadata) {
  constexpr std::string_view kIstio = "sidecar.istio.io/inject";
  // Istio prefers the label to the older annotation, so ours would overrule a person's.
  if (!kube::object_at(metadata, {"annotations"}).contains(kIstio)) {
    kube::make_at(metadata, {"labels"}).emplace(kIstio, "false");
  }
  kube::make_at(metadata, {"annotations"}).emplace("linkerd.io/inject", "disabled");
}

}  // namespace baokeeper::api
