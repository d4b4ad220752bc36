// JSON as YAML that a person can read and compare. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>

namespace baokeeper::app {

/// One document, beginning with "---". Every text is quoted, so that none is taken for another
/// type.
std::string yaml_text(const kube::Object& object);

}  // namespace baokeeper::app
