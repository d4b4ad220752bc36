// Whether an operator is at work. Without one, status stays as it was last written, however the
// servers fare. Its Deployments say which Leases count, and the API server's clock how old those
// are. If any of the three cannot be read, nothing is claimed.
#pragma once

#include "kubectl/kubectl.hpp"
#include "output/text.hpp"
#include "watched.hpp"

#include "baokeeper/kube/object.hpp"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace baokeeper::plugin {

Call list_operator_deployments();
Call list_operator_leases();
Call ask_server_time();
std::optional<Time> server_time(const Answer& answer);

/// Whether the pods of this Deployment work only while they hold a Lease.
bool elects_leader(const kube::Object& deployment);
/// Those of `leases` that the operators use. Without a Deployment, those with the usual name.
kube::json::array leases_in_use(const kube::json::array& deployments,
                                const kube::json::array& leases);
/// Whether it was renewed so recently that its holder works, or a standby is about to.
bool is_lease_alive(const kube::Object& lease, Time now);

/// `calls`, followed by those that operator_absence() needs.
std::vector<Call> with_operator_calls(std::vector<Call> calls);
/// Empty if they could not be read. REQUIRES: `answers` are those to with_operator_calls()
kube::json::array operator_deployments(std::span<const Answer> answers);
/// Why no operator looks after the clusters in `where` (none = anywhere); empty in doubt.
/// REQUIRES: `answers` are those to with_operator_calls()
Absence operator_absence(std::span<const Answer> answers,
                         const Namespaces& where,
                         const Request& request);

}  // namespace baokeeper::plugin
