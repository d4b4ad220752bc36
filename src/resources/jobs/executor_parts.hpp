// What executor Jobs and pull pods have in common: labels, annotations and how little they may do.
#pragma once

#include "baokeeper/resources/executor.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::resources {

/// The base labels and the component "upgrade". The servers' NetworkPolicy covers it (egress to
/// DNS and to the servers); no Service and no disruption budget selects it.
Object upgrade_labels(const api::Cluster& cluster);
/// What the operation checks before it believes the object.
Object upgrade_annotations(const api::Cluster& cluster,
                           std::string_view action,
                           const Attempt& attempt);

/// A Job that runs `baokeeper job ...`: with the projected token, the servers' roots and nothing
/// else.
struct ExecutorJob {
  std::string name;
  std::string_view action;
  Object annotations;                  // beside those of upgrade_annotations()
  std::vector<std::string> arguments;  // after the action, before what all of them have
  int timeout_seconds = 60;            // of the action itself
};
Desired executor_job(const Inputs& inputs, const Attempt& attempt, ExecutorJob job);

/// Adds the auth mount that a Job logs in at, unless it is the usual one.
void add_mount_argument(std::vector<std::string>& arguments, const api::Cluster& cluster);

/// Of the pod: Pod Security Standard "restricted". `user`: left to the platform where it chooses.
Object restricted_pod(const Inputs& inputs, int user);
/// Of the container: the same, and a root file system that cannot be written.
Object restricted_container();
/// Small fixed requests and limits, so that quotas that ask for them are met.
Object small_resources();
/// Labels and annotations of a short-lived pod whose own container is `container`: `labels` and
/// `annotations`, then spec.jobPodMetadata, then the defaults that keep out the sidecars of Istio
/// and Linkerd and keep node autoscalers from evicting it. The first to name a key wins.
Object short_lived_metadata(const api::Cluster& cluster,
                            std::string_view container,
                            Object labels,
                            Object annotations);

/// Of a container of a Job or a pull pod: `usual`, with each amount of spec.jobResources in its
/// place. A usual amount gives way where a request would be above its limit.
Object job_resources(const api::Cluster& cluster, Object usual);

}  // namespace baokeeper::resources
