// Observations for decision tests: a cluster of three that runs well, to be bent by each test.
#pragma once

#include "baokeeper/workload/observation.hpp"

namespace baokeeper::workload {

inline api::Cluster make_cluster(bool initialized, bool self_init = false) {
  kube::Object object = kube::parse_or_null(R"({
    "metadata": {"namespace": "ns", "name": "c", "uid": "u1", "generation": 1},
    "spec": {"version": "2.6.2", "profile": "Development", "replicas": 3,
             "storage": {"size": "1Gi"}, "tls": {"enabled": true}}})")
                            .get_object();
  if (self_init) {
    kube::make_at(object, {"spec", "selfInit"})["enabled"] = true;
  }
  if (initialized) {
    kube::make_at(object, {"status"})["initialized"] = true;
  }
  return api::parse_cluster(std::move(object)).value();
}

inline PodView make_pod(int ordinal, std::string revision = "r1") {
  PodView pod;
  pod.name = "c-" + std::to_string(ordinal);
  pod.ordinal = ordinal;
  pod.uid = "pod-" + std::to_string(ordinal);
  pod.ip = "10.0.0.1" + std::to_string(ordinal);
  pod.revision = std::move(revision);
  pod.ready = true;
  pod.running = pod.runs_spec_image = true;
  pod.started_at = "2026-11-23T03:00:00Z";
  return pod;
}

inline ServerView make_server(bool active) {
  ServerView server;
  server.answered = true;
  server.initialized = true;
  server.sealed = false;
  server.active = active;
  server.version = "2.6.2";
  server.following = true;
  return server;
}

/// Three servers, server 0 leads, the newest template r1 runs everywhere.
inline Observation healthy() {
  Observation seen;
  seen.cluster = make_cluster(true);
  seen.name = "c";
  StatefulSetView set;
  set.uid = "set";
  set.replicas = 3;
  set.current_revision = set.update_revision = "r1";
  set.status_is_current = true;
  seen.stateful_set = set;
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    seen.pods.emplace(ordinal, make_pod(ordinal));
    seen.servers.emplace(ordinal, make_server(ordinal == 0));
    ClaimView claim;
    claim.name = "data-c-" + std::to_string(ordinal);
    claim.uid = "claim-" + std::to_string(ordinal);
    claim.bound = true;
    claim.owner_uid = "u1";
    seen.claims.emplace(ordinal, claim);
    seen.peers.push_back({"c-" + std::to_string(ordinal), true, ordinal == 0, true});
  }
  return seen;
}

}  // namespace baokeeper::workload
