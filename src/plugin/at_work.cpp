#include "at_work.hpp"

#include "world.hpp"

#include "baokeeper/base/duration.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

constexpr std::string_view kUsualLease = "openbao-controller-leader.openbao.org";

bool uses_lease(const kube::Object& deployment, const kube::Object& lease) {
  const std::string name = operator_setting(deployment, "--leader-lease", "LEADER_LEASE");
  return elects_leader(deployment) &&
         kube::key_of(lease).namespace_ == kube::key_of(deployment).namespace_ &&
         kube::key_of(lease).name == (name.empty() ? kUsualLease : std::string_view(name));
}

/// Nothing unless it is a list of objects.
std::optional<kube::json::array> whole_list(const Answer& answer) {
  const auto parsed = kube::parse_or_null(answer.out);
  const auto* items = answer.ok() && parsed.is_object()
                          ? kube::at(parsed.get_object(), {"items"}).if_array()
                          : nullptr;
  if (items == nullptr || !std::ranges::all_of(*items, &kube::json::value::is_object)) {
    return std::nullopt;
  }
  return *items;
}

/// A sentence if no operator that looks after namespace `where` ("" = any) is at work.
std::string nobody_at_work(std::span<const Answer> answers, std::string_view where) {
  const auto ours = answers.last<3>();
  const auto deployments = whole_list(ours[0]);
  const auto all_leases = whole_list(ours[1]);
  const auto now = server_time(ours[2]);
  if (!deployments || !all_leases || !now) {
    return {};
  }
  kube::json::array responsible;
  for (const auto& item : *deployments) {
    const kube::Object& deployment = item.get_object();
    if (!may_watch(deployment, where)) {
      continue;
    }
    if (!elects_leader(deployment) &&
        kube::number_at(deployment, {"status", "availableReplicas"}) > 0) {
      return {};
    }
    responsible.push_back(item);
  }
  const kube::json::array leases = leases_in_use(responsible, *all_leases);
  if (responsible.empty() && leases.empty()) {
    return {};  // it may run outside of Kubernetes
  }
  std::optional<Time> last;
  for (const auto& lease : leases) {
    if (is_lease_alive(lease.get_object(), *now)) {
      return {};
    }
    if (const auto renewed =
            parse_rfc3339(kube::text_at(lease.get_object(), {"spec", "renewTime"}))) {
      last = std::max<Time>(last.value_or(*renewed), *renewed);
    }
  }
  return (last ? "No operator has been at work since " + format_rfc3339(*last)
               : "No operator is at work") +
         ", so status may be old, and nothing is repaired or begun.";
}

}  // namespace

Call list_operator_deployments() {
  return {{"get",
           "deployments.apps",
           "--output=json",
           "--all-namespaces",
           "--selector=app.kubernetes.io/name=openbao-operator,app.kubernetes.io/"
           "component=controller"}};
}

Call list_operator_leases() {
  return {{"get",
           "leases.coordination.k8s.io",
           "--output=json",
           "--all-namespaces",
           "--field-selector=metadata.namespace!=kube-node-lease"}};
}

Call ask_server_time() { return {{"auth", "whoami", "--output=json"}}; }

std::optional<Time> server_time(const Answer& answer) {
  const auto parsed = kube::parse_or_null(answer.out);
  const auto time = parse_rfc3339(
      parsed.is_object() ? kube::text_at(parsed.get_object(), {"metadata", "creationTimestamp"})
                         : "");
  return time ? std::optional<Time>(*time) : std::nullopt;
}

bool elects_leader(const kube::Object& deployment) {
  bool elects = false;
  for (const auto& entry : of_operator_container(deployment, "args")) {
    const std::string_view word = entry.is_string() ? entry.get_string().subview() : "";
    const std::string_view flag = word.substr(0, word.find('='));
    if (flag == "--leader-elect" || flag == "--no-leader-elect") {
      elects = word == "--leader-elect" || word == "--leader-elect=true";
    }
  }
  return elects;
}

kube::json::array leases_in_use(const kube::json::array& deployments,
                                const kube::json::array& leases) {
  kube::json::array used;
  for (const auto& lease : leases) {
    const auto uses = [&lease](const auto& one) {
      return uses_lease(one.get_object(), lease.get_object());
    };
    if (deployments.empty() ? kube::key_of(lease.get_object()).name == kUsualLease
                            : std::ranges::any_of(deployments, uses)) {
      used.push_back(lease);
    }
  }
  return used;
}

bool is_lease_alive(const kube::Object& lease, Time now) {
  constexpr std::chrono::seconds kTimeToTakeOver{5};
  const auto renewed = parse_rfc3339(kube::text_at(lease, {"spec", "renewTime"}));
  const std::chrono::seconds length{kube::number_at(lease, {"spec", "leaseDurationSeconds"}, 15)};
  return renewed && now - *renewed <= length + kTimeToTakeOver;
}

std::vector<Call> with_operator_calls(std::vector<Call> calls) {
  // They must not hold up what the person has asked for, nor make the Lease look older.
  constexpr std::chrono::seconds kPatience{5};
  for (Call call : {list_operator_deployments(), list_operator_leases(), ask_server_time()}) {
    call.limit = kPatience;
    calls.push_back(std::move(call));
  }
  return calls;
}

kube::json::array operator_deployments(std::span<const Answer> answers) {
  return whole_list(answers.last<3>()[0]).value_or(kube::json::array());
}

Absence operator_absence(std::span<const Answer> answers,
                         const Namespaces& where,
                         const Request& request) {
  if (Absence found = unwatched_clusters(operator_deployments(answers), where, request);
      !found.empty()) {
    return found;
  }
  return {nobody_at_work(answers, where.size() == 1 ? *where.begin() : std::string()),
          "bring the operator back: kubectl baokeeper doctor" + repeated_flags(request)};
}

}  // namespace baokeeper::plugin
