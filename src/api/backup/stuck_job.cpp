#include "baokeeper/api/backup/stuck_job.hpp"

namespace baokeeper::api {
namespace {

bool job_lacks_node(const Reason& reason) {
  return reason == "BackupJobNotScheduled" || reason == "RestoreJobNotScheduled";
}

bool job_lacks_image(const Reason& reason) {
  return reason == "BackupImageUnavailable" || reason == "RestoreImageUnavailable";
}

}  // namespace

bool is_stuck_job(const Reason& reason) {
  return job_lacks_node(reason) || job_lacks_image(reason) || reason == "BackupJobCannotStart" ||
         reason == "RestoreJobCannotStart";
}

std::vector<WayOut> ways_to_start_job(const Reason& reason, std::string_view job) {
  using enum Remedy;
  const std::string object = job.empty() ? "" : "job/" + std::string(job);
  if (job_lacks_node(reason)) {
    return {{EditSpec, "spec.jobResources", "", "To ask for less, if no node has room"},
            {EditSpec, "spec.scheduling", "", "If it keeps the pod from the nodes that have room"},
            {Repair, object, "", "To make room, or to add a node"}};
  }
  if (job_lacks_image(reason)) {
    return {{Repair, object, "", "To make the image available to the nodes"},
            {EditSpec, "spec.backup.image", "", "If the name of the image is wrong"},
            {EditSpec, "spec.imagePullSecrets", "", "If the registry wants credentials"}};
  }
  return {{Repair, object},
          {EditSpec, "spec.jobResources", "", "If a quota or a LimitRange refuses the pod"}};
}

}  // namespace baokeeper::api
