// The CustomResourceDefinitions of this release: those of config/crd, which the program carries.
//
// The build packs them into the program (cmake/definitions.cmake), so an image and its schema
// always fit. `baokeeper crds apply` installs them; the chart runs it as a Job before each `helm
// install` and `helm upgrade`.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string_view>
#include <vector>

namespace baokeeper::crds {

/// Annotation of a definition: the Baokeeper release that brought it.
inline constexpr std::string_view kSchemaVersion = "openbao.org/schema-version";

/// All of them, in the order of their names, annotated with this version, for the API group that
/// this process serves.
std::vector<kube::Object> definitions();

}  // namespace baokeeper::crds
