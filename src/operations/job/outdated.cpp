#include "outdated.hpp"

#include "baokeeper/api/supported.hpp"

namespace baokeeper::operations {
namespace {

constexpr std::string_view kSpecGenerationAnnotation = "openbao.org/spec-generation";

}  // namespace

resources::Desired with_spec_generation(resources::Desired made, const api::Cluster& cluster) {
  kube::make_at(made.body, {"metadata", "annotations"})[kSpecGenerationAnnotation] =
      std::to_string(cluster.generation);
  return made;
}

bool is_outdated(const kube::Object& made, const api::Cluster& cluster) {
  const std::string_view generation = kube::annotation_of(made, kSpecGenerationAnnotation);
  return !generation.empty() && generation != std::to_string(cluster.generation) &&
         !cluster.deleting && !cluster.paused() && api::validate(cluster).empty();
}

}  // namespace baokeeper::operations
