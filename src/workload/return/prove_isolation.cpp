#include "prove_isolation.hpp"

#include "../ways.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/kube/list_whole.hpp"
#include "baokeeper/resources/isolation.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

namespace baokeeper::workload {
namespace {

using resources::IsolationFinding;

constexpr Reason kCopyNotIsolated = "CopyNotIsolated";
/// A check that has not passed by then begins again.
constexpr std::chrono::minutes kTimeForProof{5};

void report_not_isolated(Pass& pass, const std::string& original, const std::string& why) {
  pass.problem(
      stalling(kCopyNotIsolated,
               fmt::format("No server starts, because this copy of {} could change the original's "
                           "database passwords. {}",
                           original,
                           why),
               {way::repair(),
                way::annotate(api::kAcceptCopyRiskAnnotation,
                              pass.cluster.key.namespace_,
                              "Only if the original is off for good, or you accept that risk")}));
}

kube::Object stored_proof_pod(const Pass& pass, const std::string& name) {
  const auto* pod = pass.services.store.find(kube::kPods, {pass.cluster.key.namespace_, name});
  return pod == nullptr ? kube::Object() : kube::Store::parse(*pod);
}

bool is_proof_pod_running(const kube::Object& pod) {
  return !kube::is_deleting(pod) && kube::text_at(pod, {"status", "phase"}) == "Running";
}

/// Without `canary` that pod and the policies; with its address, the checker.
async::Task<void> create_proof_objects(Pass& pass, std::string original, std::string canary) {
  resources::Inputs inputs{pass.cluster, {}, pass.services.settings.operator_image};
  inputs.platform = pass.services.settings.platform;
  auto objects = resources::proof_objects(inputs, pass.cluster, canary);
  for (resources::Desired& desired : objects) {
    const auto made = co_await pass.create(desired.ref, std::move(desired.body));
    if (made) {
      pass.services.store.write_through(desired.ref.resource, made.value(), 0);
    } else if (made.is(ErrorKind::Forbidden) || made.is(ErrorKind::Invalid)) {
      report_not_isolated(
          pass, original, "The isolation check was refused: " + excerpt(made.error().message));
      co_return;
    } else if (!made.is(ErrorKind::AlreadyExists)) {
      pass.failed(made.error(), "The isolation check could not be started");
      co_return;
    }
  }
}

/// "" if none does. Nothing: the request failed, which is noted.
async::Task<std::optional<std::string>> policies_that_let_out(Pass& pass) {
  const auto policies = co_await kube::list_whole(
      pass.services.api, kube::kNetworkPolicies, pass.cluster.key.namespace_, std::string());
  if (!policies) {
    pass.failed(policies.error(), "The NetworkPolicies could not be listed");
    co_return std::nullopt;
  }
  co_return fmt::format(
      "{}", fmt::join(resources::other_egress_policies(pass.cluster, policies->items), ", "));
}

}  // namespace

async::Task<bool> prove_isolation(Pass& pass, std::string original) {
  if (const auto field = api::field_with_new_peers(pass.cluster); !field.empty()) {
    pass.problem(stalling(
        kCopyNotIsolated,
        fmt::format(
            "No server starts, because this copy of {} would act on the servers that {} names.",
            original,
            field),
        {way::set(std::string(field), nullptr)}));
    co_return false;
  }
  if (pass.cluster.annotation(api::kAcceptCopyRiskAnnotation) == pass.cluster.key.namespace_) {
    co_return true;
  }
  const std::string canary_name = resources::canary_name(pass.cluster);
  const kube::Object canary = stored_proof_pod(pass, canary_name);
  const kube::Object checker = stored_proof_pod(pass, resources::checker_name(pass.cluster));
  const IsolationFinding finding = is_proof_pod_running(checker)
                                       ? resources::isolation_finding(checker)
                                       : IsolationFinding::None;
  const bool is_over = pass.timed_out(
      "IsolationProof", kube::uid_of(checker.empty() ? canary : checker), kTimeForProof);
  const std::size_t problems = pass.problems.current().size();
  // These come first: they may let the checker out, too, and the network plugin is not to blame.
  const auto others = co_await policies_that_let_out(pass);
  if (!others || (others->empty() && finding == IsolationFinding::Blocked)) {
    co_return others.has_value();
  }
  if (!others->empty()) {
    report_not_isolated(pass,
                        original,
                        fmt::format("NetworkPolicy {} allows their egress: exclude pods with the "
                                    "label openbao.org/cluster there, or delete it.",
                                    *others));
  } else if (finding == IsolationFinding::Open) {
    report_not_isolated(pass,
                        original,
                        "A test pod made a connection that its NetworkPolicy forbids: use a "
                        "network plugin that enforces egress rules.");
  } else if (finding == IsolationFinding::NoCanary || is_over) {
    report_not_isolated(pass,
                        original,
                        fmt::format("The isolation check did not reach pod {}: see whether it "
                                    "runs, and what blocks traffic between pods.",
                                    canary_name));
  } else if (canary.empty()) {
    co_await create_proof_objects(pass, original, std::string());
  } else if (checker.empty() && is_proof_pod_running(canary)) {
    std::string address(kube::text_at(canary, {"status", "podIP"}));
    co_await create_proof_objects(pass, original, std::move(address));
  }
  if (is_over || !others->empty()) {
    co_await remove_proof(pass);
  }
  if (pass.problems.current().size() == problems) {
    pass.problems.unchanged(kCopyNotIsolated);
  }
  pass.facts.progress = fmt::format(
      "The volumes are a copy of {}, so the servers start once their isolation is proven.",
      original);
  pass.poll_after(std::chrono::seconds{5});  // no watch reports the policies of others
  co_return false;
}

async::Task<bool> remove_proof(Pass& pass) {
  std::vector<kube::Ref> refs;
  // Pods first: a checker without its policy would report an open connection.
  for (const kube::Resource& resource : {kube::kPods, kube::kNetworkPolicies}) {
    refs.push_back(pass.ref(resource, resources::checker_name(pass.cluster)));
    refs.push_back(pass.ref(resource, resources::canary_name(pass.cluster)));
  }
  for (const kube::Ref& ref : refs) {
    const auto* stored = pass.services.store.find(ref.resource, ref.key);
    if (stored == nullptr || stored->deleting()) {
      continue;
    }
    const bool gone = co_await pass.remove(ref, kube::DeleteOptions());
    if (!gone) {
      co_return false;
    }
  }
  co_return true;
}

}  // namespace baokeeper::workload
