// Reads YAML as Helm does (YAML 1.1: yes and off are flags, 0440 is octal, the last of two equal
// keys wins). It is our own because the plugin is cross-compiled without libraries, and because
// values files hold ${VARIABLES} and {{ expressions }} where a strict reader gives up. Pure.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <string_view>

namespace baokeeper::plugin::chart {

namespace json = kube::json;
using kube::Object;

/// How deep YAML, HCL and templates may nest.
inline constexpr int kDeepest = 64;

/// One value for each document. A number with a fraction stays text, so that 2.10 is not 2.1.
/// Malformed: the message names the line and never quotes it, because it may hold a secret.
Result<json::array> read_yaml(std::string_view text);

}  // namespace baokeeper::plugin::chart
