// What Helm remembers of a release: a Secret with the manifest that `helm uninstall` deletes. From
// 4.3 on Helm leaves out what another release owns; before, it looks at the manifest alone, and
// keeps only objects that carry the annotation helm.sh/resource-policy there. Pure.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>

namespace baokeeper::takeover {

/// `manifest`, in which that object carries `helm.sh/resource-policy: keep`. The same text where it
/// does already, or is not part of it.
std::string keeping(std::string_view manifest, std::string_view kind, std::string_view name);

/// The member `release` of such a Secret's data, changed in the same way; "" where nothing changes.
/// Malformed: no record that this can read.
Result<std::string> record_keeping(std::string_view release,
                                   std::string_view kind,
                                   std::string_view name);

}  // namespace baokeeper::takeover
