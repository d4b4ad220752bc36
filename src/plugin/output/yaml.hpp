// JSON as YAML, which people read and commit. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>

namespace baokeeper::plugin {

/// Two blanks a level; text that a reader of YAML could take for something else is quoted.
std::string yaml_text(const kube::Object& object);

}  // namespace baokeeper::plugin
