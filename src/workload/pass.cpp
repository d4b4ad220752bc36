#include "pass.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/base/members.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/servers/read.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace baokeeper::workload {

void Pass::problem(Reason reason, std::string message, bool needs_person) {
  problems.found({std::move(reason), std::move(message), needs_person});
}

namespace {

bool has_fired(Pass& pass, Debounce::State timer) {
  if (timer.remaining > async::Duration::zero()) {
    pass.requeue_after(timer.remaining);
  }
  return timer.fired;
}

}  // namespace

bool Pass::debounce(const Reason& reason,
                    std::string_view subject,
                    async::Duration delay,
                    std::string_view key) {
  return has_fired(*this,
                   memory.timers.update(key.empty() ? reason.text() : key,
                                        subject,
                                        delay,
                                        services.clock.now(),
                                        problems.is_reported(reason)));
}

bool Pass::timed_out(std::string_view key, std::string_view subject, async::Duration timeout) {
  return has_fired(*this, memory.timers.update(key, subject, timeout, services.clock.now()));
}

async::Task<bool> Pass::remove(kube::Ref ref, kube::DeleteOptions options) {
  const auto gone = co_await services.api.remove(ref, std::move(options));
  if (!gone && !gone.is(ErrorKind::NotFound)) {
    failed(gone.error(), ref.text() + " could not be deleted");
    co_return false;
  }
  co_return true;
}

void Pass::failed(const Error& why, const std::string& what) {
  const bool expected = why.kind == ErrorKind::Conflict || why.kind == ErrorKind::Cancelled ||
                        is_unknown_outcome(why.kind);
  if (!expected) {
    const bool needs_tenant =
        why.kind == ErrorKind::Forbidden && !services.settings.tenant_role.empty();
    problem(why.shown_reason(),
            fmt::format(
                "{}: {}{}",
                what,
                as_sentence(why.message),
                needs_tenant ? " Create an OpenBaoTenant for this namespace if it has none." : ""));
    forbidden = forbidden || why.kind == ErrorKind::Forbidden;
  }
  if (!is_transient(why.kind) && why.kind != ErrorKind::Cancelled) {
    // Trying again at once cannot help; rights and objects in the way change without an event here.
    poll_after(std::chrono::minutes{1});
  } else if (!error) {
    error = why;
    problems.mark_incomplete();
  }
}

void Pass::take(api::Cluster written) {
  if (as_accepted || written.generation != cluster.generation) {
    written.spec = std::move(cluster.spec);
    written.generation = cluster.generation;
  }
  cluster = std::move(written);
}

void Pass::audit(std::string_view type, std::vector<telemetry::Field> fields) const {
  telemetry::audit(type, cluster.key.namespace_, cluster.key.name, std::move(fields));
}

void Pass::event(bool warning, Reason reason, std::string action, std::string note) {
  services.notify(Notice{ref(kube::kOpenBaoClusters, cluster.key.name),
                         cluster.uid,
                         warning,
                         std::move(reason),
                         std::move(action),
                         std::move(note)});
}

namespace {

std::optional<StatefulSetView> set_of(const kube::Store& store,
                                      const kube::Ref& ref,
                                      KnownViews<StatefulSetView>& known) {
  const auto* cached = store.find(ref.resource, ref.key);
  return cached == nullptr || cached->deleting() ? std::nullopt
                                                 : known.of(*cached, servers::view_stateful_set);
}

std::map<int, PodView> pods_of(const kube::Store& store,
                               const ClusterKey& cluster,
                               const std::string& set,
                               KnownViews<PodView>& known) {
  std::map<int, PodView> pods;
  for (const auto* pod : store.of_cluster(cluster, kube::kPods)) {
    const auto& view = known.of(
        *pod, [&set](const kube::Object& object) { return servers::view_pod(object, set); });
    if (view) {
      pods.emplace(view->ordinal, servers::with_claim(store, *view));
    }
  }
  return pods;
}

std::set<std::string> names_in(const std::string& members) {
  std::set<std::string> names;
  std::istringstream words(members);
  for (std::string name; words >> name;) {
    if (!name.ends_with(kNonVoterMark)) {  // those are an upgrade's
      names.insert(std::move(name));
    }
  }
  return names;
}

std::optional<std::set<std::string>> names_of_map(const kube::Object& members) {
  return names_in(std::string(kube::text_at(members, {"data", api::kMembersKey})));
}

/// What is known of the servers that still run as they were asked.
std::map<int, ServerView> answers_of(const std::map<int, ServerMemory>& servers,
                                     const std::map<int, PodView>& pods) {
  std::map<int, ServerView> answers;
  for (const auto& [ordinal, server] : servers) {
    const auto pod = pods.find(ordinal);
    if (pod != pods.end() && server.start == pod->second.start()) {
      answers.emplace(ordinal, server.view);
    }
  }
  return answers;
}

bool has_same_answers(const ServerSet& set, const std::map<int, ServerMemory>& servers) {
  std::size_t current = 0;
  for (const auto& [ordinal, server] : servers) {
    const auto pod = set.pods.find(ordinal);
    if (pod != set.pods.end() && pod->second.has_start(server.start)) {
      const auto answer = set.servers.find(ordinal);
      if (answer == set.servers.end() || answer->second != server.view) {
        return false;
      }
      ++current;
    }
  }
  return current == set.servers.size();
}

bool has_lived_before(const Pass& pass, const Observation& seen) {
  // Who accepted the loss of what was there begins anew among the same volumes. A restore that
  // makes its own cluster has looked that nothing is there, and brings the key of the snapshot.
  const bool begins_anew = pass.workload.initialized || !pass.workload.accepted_loss.empty() ||
                           api::awaits_snapshot(pass.cluster) ||
                           !pass.cluster.annotation(api::kRestoreTargetAnnotation).empty();
  const auto is_of_another = [&pass](const auto& entry) {
    return !pass.cluster.has_uid(entry.second.owner_uid);
  };
  return pass.workload.returning ||
         (!begins_anew &&
          (pass.memory.seal.key_of_another || std::ranges::any_of(seen.claims, is_of_another)));
}

/// Compares everything that Pass::observe takes from memory or from the pass.
bool is_up_to_date(const Derived& derived, const Pass& pass) {
  const Observation& seen = derived.observations.back();
  const Memory& memory = pass.memory;
  return seen.peers == memory.raft.peers && derived.observed_members == memory.objects.members &&
         seen.lived_before == has_lived_before(pass, seen) &&
         has_same_answers(seen, memory.health.servers) &&
         has_same_answers(seen.green, memory.health.green_servers);
}

}  // namespace

const Observation& Pass::observe() const {
  Derived& known = derived();
  if (!known.observations.empty() && is_up_to_date(known, *this)) {
    known.observations.back().now = services.clock.wall_now();
    return known.observations.back();
  }
  known.observed_members = memory.objects.members;
  Observation& seen = known.observations.emplace_back();
  seen.cluster = cluster;
  seen.now = services.clock.wall_now();
  seen.peers = memory.raft.peers;
  const std::string set = api::stateful_set_name(cluster);
  seen.name = set;
  const kube::Store& store = services.store;
  seen.stateful_set = set_of(store, ref(kube::kStatefulSets, set), known_sets);
  seen.pods = pods_of(store, cluster.key, set, known_pods);
  for (const auto* claim : store.of_cluster(cluster.key, kube::kPersistentVolumeClaims)) {
    const auto& view = known_claims.of(
        *claim, [&set](const kube::Object& object) { return servers::view_claim(object, set); });
    if (view) {
      seen.claims.insert(*view);
    }
  }
  const kube::Ref members = ref(kube::kConfigMaps, api::members_map_name(cluster));
  if (memory.objects.members) {
    seen.named = names_in(*memory.objects.members);
  } else if (const auto* map = store.find(members.resource, members.key)) {
    seen.named = known_members.of(*map, names_of_map).value();
  }
  seen.lived_before = has_lived_before(*this, seen);
  seen.servers = answers_of(memory.health.servers, seen.pods);
  if (const auto green = api::green_colour(cluster)) {
    const std::string beside = api::stateful_set_name(cluster, green->revision);
    seen.green.name = beside;
    seen.green.stateful_set = set_of(store, ref(kube::kStatefulSets, beside), known_green_sets);
    seen.green.pods = pods_of(store, cluster.key, beside, known_green_pods);
    seen.green.servers = answers_of(memory.health.green_servers, seen.green.pods);
  }
  return seen;
}

bao::Endpoint Pass::endpoint(const PodView& pod) const {
  return servers::endpoint_of(cluster, pod, memory.tls.certificates.ca_pem);
}

async::Task<bool> persist(Pass& pass) {
  auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kWorkloadManager), status::to_json(pass.workload));
  if (!written) {
    pass.failed(written.error(), "Status could not be written");
    co_return false;
  }
  pass.memory.cluster_is_known = true;
  // What this pass takes for spec stays.
  pass.cluster.resource_version = written->resource_version;
  pass.cluster.status = std::move(written->status);
  co_return true;
}

async::Task<bool> is_spec_current(Pass& pass) {
  const auto live =
      co_await pass.services.api.get(kube::Ref{kube::kOpenBaoClusters, pass.cluster.key});
  const bool same =
      live && !kube::is_deleting(live.value()) && kube::uid_of(live.value()) == pass.cluster.uid &&
      kube::number_at(live.value(), {"metadata", "generation"}, 0) == pass.cluster.generation;
  if (!same) {
    pass.poll_after(std::chrono::seconds{1});
  }
  co_return same;
}

bool is_frozen(const api::Cluster& cluster) {
  const auto status = api::blue_green_colours(cluster);
  return (status && (!status->phase || api::is_active(*status))) || api::are_votes_moving(cluster);
}

bool is_ours(const kube::Object& object, const api::Cluster& cluster) {
  const auto controller = kube::controller_uid_of(object);
  if (!controller.empty()) {
    return cluster.has_uid(controller);
  }
  return kube::label_of(object, api::kClusterLabel) == cluster.key.name ||
         kube::annotation_of(object, api::kClusterLabel) == cluster.key.name;
}

}  // namespace baokeeper::workload
