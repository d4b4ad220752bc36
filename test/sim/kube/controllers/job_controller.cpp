#include "sim/kube/controllers/job_controller.hpp"

#include "sim/kube/controllers/sidecar.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

using namespace std::chrono_literals;

bool has_condition(const Object& object, std::string_view type) {
  const auto& conditions = kube::array_at(object, {"status", "conditions"});
  return std::any_of(conditions.begin(), conditions.end(), [type](const json::value& condition) {
    return kube::text_at(condition.as_object(), {"type"}) == type &&
           kube::text_at(condition.as_object(), {"status"}) == "True";
  });
}

/// When the last container ended; the pod's creation where nobody noted it.
async::WallTime end_of(const Object& pod) {
  auto created = parse_rfc3339(kube::text_at(pod, {"metadata", "creationTimestamp"}));
  auto end = created.ok() ? *created : async::WallTime{};
  for (const auto& container : kube::array_at(pod, {"status", "containerStatuses"})) {
    const auto at =
        parse_rfc3339(kube::text_at(container.as_object(), {"state", "terminated", "finishedAt"}));
    end = at.ok() ? std::max(end, *at) : end;
  }
  return end;
}

bool is_finished(const Object& job) {
  return has_condition(job, "Complete") || has_condition(job, "Failed");
}

void set_count(Object& status, std::string_view member, std::int64_t count) {
  if (count > 0) {
    status[member] = count;
  } else {
    status.erase(member);
  }
}

}  // namespace

struct JobController::Count {
  std::int64_t active = 0;
  std::int64_t succeeded = 0;
  std::int64_t failed = 0;
  std::optional<async::WallTime> last_failure;
};

JobController::JobController(ApiServer& server, async::TaskGroup& group, ReactionTime delay)
    : Controller("job controller", server, group, delay), players_(group) {
  notice_existing();
}

void JobController::notice(const Change& change) {
  if (change.ref.resource == kube::kJobs) {
    enqueue(change.ref);
  } else if (change.ref.resource == kube::kPods) {
    const auto owner = controlling(kube::kJobs, *change.object);
    if (!owner.key.name.empty()) {
      const Object& pod = *change.object;
      if (counts_deleted_pods && kube::text_at(pod, {"status", "phase"}) != "Succeeded" &&
          (change.type == Change::Type::Deleted || kube::is_deleting(pod))) {
        deleted_pods_[std::string(kube::controller_uid_of(pod))].emplace(kube::uid_of(pod));
      }
      enqueue(owner);
    }
  }
}

void JobController::reconcile(const Ref& ref) {
  const auto job = server_.object(ref);
  if (job.empty() || kube::is_deleting(job) || kube::flag_at(job, {"spec", "suspend"})) {
    return;
  }
  if (is_finished(job)) {
    expire(ref, job);
    return;
  }
  const auto count = count_pods(job);
  const auto limit = kube::number_at(job, {"spec", "backoffLimit"}, 6);
  const auto wanted = kube::number_at(job, {"spec", "completions"}, 1);
  const auto started = parse_rfc3339(kube::text_at(job, {"status", "startTime"}));
  const auto now = server_.clock().wall_now();
  const auto deadline = kube::at(job, {"spec", "activeDeadlineSeconds"});
  if (deadline.is_number() && started.ok()) {
    const auto at = *started + std::chrono::seconds(deadline.to_number<std::int64_t>());
    if (now >= at) {
      finish(ref, "Failed", "DeadlineExceeded", count);
      return;
    }
    enqueue_after(ref, at - now);
  }
  if (count.succeeded >= wanted) {
    finish(ref, "Complete", "CompletionsReached", count);
    return;
  }
  if (count.failed > limit) {
    finish(ref, "Failed", "BackoffLimitExceeded", count);
    return;
  }
  if (count.active > 0) {
    set_counts(ref, count);
    return;
  }
  if (count.last_failure) {
    const auto pause =
        std::min<async::Duration>(10s * (1LL << std::min<std::int64_t>(count.failed - 1, 6)), 6min);
    const auto at = *count.last_failure + std::chrono::duration_cast<std::chrono::seconds>(pause);
    if (now < at) {
      set_counts(ref, count);
      enqueue_after(ref, at - now);
      return;
    }
  }
  // As the real one: the first status already counts the pod, unless it was refused.
  start_pod(job, static_cast<int>(count.failed) + 1);
  set_counts(ref, count_pods(job));
}

JobController::Count JobController::count_pods(const Object& job) const {
  Count count;
  const auto found = deleted_pods_.find(std::string(kube::uid_of(job)));
  const auto deleted = found == deleted_pods_.end() ? std::set<std::string>() : found->second;
  count.failed = std::ssize(deleted);
  const std::string ns(kube::text_at(job, {"metadata", "namespace"}));
  for (const auto& pod : server_.store().list(kube::kPods, ns)) {
    if (kube::controller_uid_of(*pod) != kube::uid_of(job) ||
        deleted.contains(std::string(kube::uid_of(*pod)))) {
      continue;
    }
    const auto phase = kube::text_at(*pod, {"status", "phase"});
    count.succeeded += phase == "Succeeded" ? 1 : 0;
    if (phase == "Failed") {
      ++count.failed;
      const auto at = end_of(*pod);
      count.last_failure = count.last_failure ? std::max(*count.last_failure, at) : at;
    } else if (phase != "Succeeded" && !kube::is_deleting(*pod)) {
      ++count.active;
    }
  }
  return count;
}

void JobController::start_pod(const Object& job, int attempt) {
  const std::string name(kube::text_at(job, {"metadata", "name"}));
  const std::string ns(kube::text_at(job, {"metadata", "namespace"}));
  Object pod{{"metadata", kube::object_at(job, {"spec", "template", "metadata"})},
             {"spec", kube::object_at(job, {"spec", "template", "spec"})}};
  const auto suffix = fnv1a(fmt::format("{}/{}", kube::uid_of(job), attempt)) % 100000;
  const Ref ref{kube::kPods, {ns, fmt::format("{}-{:05}", bounded_name(name, 57), suffix)}};
  auto& metadata = kube::make_at(pod, {"metadata"});
  metadata["name"] = ref.key.name;
  metadata["namespace"] = ns;
  metadata["ownerReferences"] = json::array{controller_reference(job)};
  const auto ends = outcome && (!has_room || has_room(pod)) ? outcome(job, attempt) : std::nullopt;
  if (ends) {
    kube::make_at(metadata, {"annotations"})[kPlayedAnnotation] = "";
  }
  const auto made = perform({.verb = Verb::Create, .ref = ref, .body = std::move(pod)});
  if (!made.ok()) {
    return;
  }
  if (ends) {
    if (ends->begins) {
      ends->begins(std::string(kube::uid_of(server_.object(ref))));
    }
    players_.spawn("job pod", play_pod(ref, *ends));
  }
}

async::Task<void> JobController::play_pod(Ref pod, JobOutcome ends) {
  co_await server_.clock().sleep_for(ends.after);
  const auto text_of_pod = [&](std::string_view part, std::string_view member) {
    const auto object = server_.object(pod);
    return std::string(kube::text_at(object, {part, member}));
  };
  while (is_silent && is_silent(text_of_pod("spec", "nodeName"))) {
    co_await server_.clock().sleep_for(5s);
    if (text_of_pod("status", "phase") == "Failed") {
      co_return;  // its node has restarted
    }
  }
  const json::object terminated{{"exitCode", ends.succeeded ? 0 : ends.exit_code},
                                {"reason", ends.succeeded ? "Completed" : "Error"},
                                {"message", ends.message},
                                {"finishedAt", server_.timestamp()}};
  server_.edit(
      pod,
      [&ends, &terminated](Object& object) {
        json::array containers;
        for (const auto& container : kube::array_at(object, {"spec", "containers"})) {
          containers.push_back(json::object{{"name", kube::at(container.as_object(), {"name"})},
                                            {"ready", false},
                                            {"restartCount", 0},
                                            {"state", json::object{{"terminated", terminated}}}});
        }
        auto& status = kube::make_at(object, {"status"});
        status["phase"] = ends.succeeded ? "Succeeded" : "Failed";
        status["containerStatuses"] = std::move(containers);
        add_sidecar_status(object, status);
      },
      "status",
      "kubelet");
}

void JobController::finish(const Ref& ref,
                           std::string type,
                           std::string reason,
                           const Count& count) {
  const auto now = server_.timestamp();
  const bool complete = type == "Complete";
  bool terminating = false;
  if (!complete) {
    const std::string uid(kube::uid_of(server_.object(ref)));
    for (const auto& pod : server_.store().list(kube::kPods, ref.key.namespace_)) {
      const auto phase = kube::text_at(*pod, {"status", "phase"});
      if (kube::controller_uid_of(*pod) == uid && phase != "Succeeded" && phase != "Failed") {
        server_.remove({kube::kPods, kube::key_of(*pod)});
        terminating = counts_deleted_pods;
      }
    }
  }
  server_.edit(
      ref,
      [&](Object& job) {
        auto& status = kube::make_at(job, {"status"});
        json::array conditions;
        for (const auto& name :
             {std::string(complete ? "SuccessCriteriaMet" : "FailureTarget"), type}) {
          conditions.push_back(json::object{{"type", name},
                                            {"status", "True"},
                                            {"reason", reason},
                                            {"message", ""},
                                            {"lastProbeTime", now},
                                            {"lastTransitionTime", now}});
        }
        if (terminating) {
          conditions.pop_back();
        }
        status["conditions"] = std::move(conditions);
        if (complete) {
          status["completionTime"] = now;
        }
        set_count(status, "active", 0);
        set_count(status, "ready", 0);
        set_count(status, "succeeded", count.succeeded);
        set_count(
            status, "failed", count.failed + (reason == "DeadlineExceeded" ? count.active : 0));
      },
      "status",
      "kube-controller-manager");
}

void JobController::set_counts(const Ref& ref, const Count& count) {
  const auto now = server_.timestamp();
  server_.edit(
      ref,
      [&](Object& job) {
        auto& status = kube::make_at(job, {"status"});
        if (!status.contains("startTime")) {
          status["startTime"] = now;
        }
        set_count(status, "active", count.active);
        set_count(status, "succeeded", count.succeeded);
        set_count(status, "failed", count.failed);
        status["terminating"] = 0;
      },
      "status",
      "kube-controller-manager");
}

void JobController::expire(const Ref& ref, const Object& job) {
  const auto ttl = kube::at(job, {"spec", "ttlSecondsAfterFinished"});
  if (!ttl.is_number()) {
    return;
  }
  const auto& conditions = kube::array_at(job, {"status", "conditions"});
  const auto ended =
      parse_rfc3339(kube::text_at(conditions.back().as_object(), {"lastTransitionTime"}));
  const auto at = (ended.ok() ? *ended : server_.clock().wall_now()) +
                  std::chrono::seconds(ttl.to_number<std::int64_t>());
  const auto now = server_.clock().wall_now();
  if (now < at) {
    enqueue_after(ref, at - now);
    return;
  }
  server_.remove(ref, {.uid = std::string(kube::uid_of(job)), .propagation = "Background"});
}

}  // namespace baokeeper::sim
