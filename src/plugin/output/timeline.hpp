// What happened to a cluster, in the order in which it did: Events, changes of conditions, and
// lines of the operator's log. Pure.
#pragma once

#include "text.hpp"

#include "baokeeper/kube/object.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin {

struct Moment {
  std::string at;      // RFC 3339, whole seconds
  std::string source;  // "event", "condition", "operator"
  std::string about;   // "Pod vault-0"
  std::string reason;
  std::string words;
  bool warning = false;
};

/// `events`: as `kubectl get events` lists them, only those of this cluster. `log`: lines that
/// `kubectl logs` printed of the operator.
std::vector<Moment> timeline(const kube::Object& cluster,
                             const kube::json::array& events,
                             std::string_view log);

/// The lines of the operator's log that are about this cluster, or about none.
std::string lines_about(std::string_view log, std::string_view where, std::string_view name);

/// One page that needs nothing else: no script from elsewhere, no font, no picture.
std::string timeline_page(std::string_view title,
                          std::string_view status,
                          const std::vector<Moment>& moments);

}  // namespace baokeeper::plugin
