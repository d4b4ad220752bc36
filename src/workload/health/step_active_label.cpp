// Service <c>-active selects the pod with the label openbao-active=true. A pod writes that label
// only when its server's state changes, so it stays wrong after somebody else has edited it, and
// where the pod is dead or cannot reach the API server. While exactly one server says that it
// leads, the operator puts the labels right.
#include "../steps.hpp"
#include "active_server.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

#include <string>
#include <vector>

namespace baokeeper::workload {
namespace {

/// After an election the servers label their pods themselves, in well under a second.
constexpr std::chrono::seconds kTimeToLabel{2};

/// The leader first, so that the Service never has fewer pods than before. A silent server of an
/// earlier release that gets no clients keeps its label until it starts again.
std::vector<PodView> mislabelled_pods(const Observation& seen, const PodView& leader) {
  std::vector<PodView> wrong;
  if (!leader.labelled_active) {
    wrong.push_back(leader);
  }
  for (const servers::ServerSet* set :
       {static_cast<const servers::ServerSet*>(&seen), &seen.green}) {
    for (const auto& [ordinal, pod] : set->pods) {
      const auto server = set->servers.find(ordinal);
      const bool answered = server != set->servers.end() && server->second.answered;
      const bool matters =
          pod.labels_itself ||
          (!pod.deleting && (answered || pod.in_services || !pod.not_serving.empty()));
      if (pod.labelled_active && matters && pod.name != leader.name) {
        wrong.push_back(pod);
      }
    }
  }
  return wrong;
}

/// It led, and has fallen silent without giving that up. The next leader's pod marks such a pod
/// itself, unless it is of an earlier release.
bool has_vanished(const Observation& seen, const PodView& pod) {
  const ServerSet& set = seen.pod_name(pod.ordinal) == pod.name ? seen : seen.green;
  const auto server = set.servers.find(pod.ordinal);
  return pod.ready && server != set.servers.end() && !server->second.answered;
}

async::Task<void> set_active_label(Pass& pass, PodView pod, std::string leader) {
  const bool leads = pod.name == leader;
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = pod.uid;
  metadata["resourceVersion"] = pod.resource_version;  // what the server wrote since then stays
  kube::make_at(metadata, {"labels"})[api::kActiveLabel] = leads ? "true" : "false";
  const auto written = co_await pass.patch(pass.ref(kube::kPods, pod.name), std::move(patch));
  if (!written) {
    if (!written.is(ErrorKind::NotFound)) {
      pass.failed(written.error(),
                  fmt::format("Label {} of pod {} is wrong and could not be corrected",
                              api::kActiveLabel,
                              pod.name));
    }
    co_return;
  }
  pass.services.store.write_through(kube::kPods, written.value(), 0);
  pass.event(
      true,
      "ActiveLabelCorrected",
      "Repair",
      fmt::format("{} {}, but its label {} said otherwise. The operator corrected it, because "
                  "Services find the leader by that label.",
                  pod.name,
                  leads ? "leads" : "does not lead",
                  api::kActiveLabel));
  if (has_vanished(pass.observe(), pod)) {
    // If this fails, Kubernetes does the same within a minute.
    kube::Object mark = mark_as_lost(written.value(), leader, pass.services.clock.wall_now());
    kube::WriteOptions of_status{std::string(status::kWorkloadManager), "status", false, false};
    [[maybe_unused]] const auto marked = co_await pass.services.api.merge_patch(
        pass.ref(kube::kPods, pod.name), std::move(mark), std::move(of_status));
  }
}

}  // namespace

async::Task<Next> step_active_label(Pass& pass) {
  const Observation& seen = pass.observe();
  const auto leader = pass.facts.servers_known ? active_pod(seen) : std::nullopt;
  const auto wrong =
      leader && !leader->deleting ? mislabelled_pods(seen, *leader) : std::vector<PodView>();
  std::string what;
  for (const PodView& pod : wrong) {
    what += pod.start() + " ";
  }
  const bool lasts = pass.timed_out("ActiveLabel", what, kTimeToLabel);
  if (!lasts || !leader) {
    co_return Next::Continue;
  }
  // What is remembered of a leader can be old: not every server is asked in every pass.
  const auto answer =
      co_await servers::ask_server(pass.services.clock, pass.services.bao, pass.endpoint(*leader));
  if (!answer.active) {
    pass.poll_after(kTimeToLabel);
    co_return Next::Continue;
  }
  for (const PodView& pod : wrong) {
    if (!pass.error) {
      co_await set_active_label(pass, pod, leader->name);
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
