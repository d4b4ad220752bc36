// What one iteration of a recovery sees, and what it decides. Values only.
#pragma once

#include "../record.hpp"

#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/volume_report.hpp"
#include "baokeeper/kube/resource.hpp"
#include "baokeeper/resources/volume_pods.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::recovery {

using api::WallTime;

/// Exactly one object, and not another that gets its name later.
struct Target {
  kube::Ref ref;
  std::string uid;
};

/// The pod that reads or copies a volume in the present phase.
struct VolumePod {
  Target pod;
  WallTime created_at{};
  std::string node;
  bool ended = false;
  std::optional<VolumeReport> report;  // where it ended well
  std::string trouble;                 // else why not, or why it does not start
};

/// A data PVC of the cluster, of any revision, and its server.
struct Volume {
  std::string server;
  servers::ClaimView claim;
  bool set_aside = false;
  bool known_empty = false;     // no pod has to look
  bool placed_blindly = false;  // a provisioner made it, and perhaps without asking the scheduler
  std::string node;
  std::optional<WallTime> running_since;
  std::optional<VolumePod> reader;
};

struct Observation {
  std::string cluster;
  std::string namespace_;
  std::string cluster_uid;
  WallTime now{};
  bool deleting = false;
  bool paused = false;
  std::string refusal;  // sentences: why there is nothing to recover, such as no data yet
  std::string request;  // the two annotations
  std::string approval;
  std::string leader;          // a server that leads, here or at the primary of a standby
  std::string obstacle;        // a sentence: why no server may be stopped or started now
  std::string standby_advice;  // a sentence and a blank, where this site has a standby
  api::WantedVolumes wanted_volumes;
  std::uint64_t highest_index = 0;
  int free_generation = 1;  // the next one whose names no volume has
  std::vector<Volume> volumes;
  std::optional<Target> copy;       // the next generation's first PVC, where this recovery made it
  std::vector<Target> spent_pods;   // of volumes, from other phases or recoveries
  std::vector<Target> old_servers;  // StatefulSets, then pods, that must not run
  servers::ServerSet servers;       // of the present generation
  int replicas = 0;
  std::optional<int> voters;  // in the leader's configuration; nothing without a login

  const Volume* volume(std::string_view server) const;
};

enum class Act {
  None,
  TakeLock,
  Delete,      // `targets`
  CreateCopy,  // the next generation's first PVC
  CreatePods,  // `tasks`
};

struct Step {
  Record next;  // what status says once the effect has succeeded
  Act act = Act::None;
  std::vector<Target> targets;
  std::vector<resources::VolumeTask> tasks;
  Reason event;  // reported with `message` when the step has succeeded
  std::string message;
};

}  // namespace baokeeper::operations::recovery
