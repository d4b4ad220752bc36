// What the operator found when it was asked to check an upgrade without making it: the annotation
// openbao.org/check-upgrade and its answer in status.upgradeCheck. Pure.
#pragma once

#include "../output/text.hpp"

#include "baokeeper/api/operation.hpp"
#include "baokeeper/kube/object.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin {

/// Its value is "VERSION TOKEN"; the token makes each request a new one.
inline constexpr std::string_view kCheckUpgradeAnnotation = "openbao.org/check-upgrade";

struct CheckReport {
  std::string text;
  bool passed = false;  // every check
};

/// A line for each: verdict, name and message.
std::string check_rows(const std::vector<api::UpgradeCheck>& checks, const Style& style);

/// Nothing while the answer to this very request is not there.
std::optional<CheckReport> check_report(const kube::Object& cluster,
                                        std::string_view request,
                                        const Style& style);

}  // namespace baokeeper::plugin
