// What the operator found when it was asked to check an upgrade without making it: the annotation
// openbao.org/check-upgrade and its answer in status.upgradeCheck. Pure.
#pragma once

#include "../output/text.hpp"

#include "baokeeper/kube/object.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::plugin {

/// Its value is "VERSION TOKEN"; the token makes each request a new one.
inline constexpr std::string_view kCheckUpgradeAnnotation = "openbao.org/check-upgrade";

struct CheckReport {
  std::string text;
  bool passed = false;  // every check
};

/// Nothing while the answer to this very request is not there.
std::optional<CheckReport> check_report(const kube::Object& cluster,
                                        std::string_view request,
                                        const Style& style);

}  // namespace baokeeper::plugin
