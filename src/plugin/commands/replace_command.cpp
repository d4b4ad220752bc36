// kubectl baokeeper replace: asks for new volumes through spec.storage.replace, and follows that.
#include "../output/text.hpp"
#include "../run.hpp"
#include "change.hpp"
#include "follow.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/volumes/replacement.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

/// The pod that `word` names, by its name or its number; "" where it names none.
std::string server_named(const api::Cluster& cluster, const std::string& word) {
  for (std::int64_t ordinal = 0; ordinal < cluster.replicas(); ++ordinal) {
    if (std::string name = api::pod_name(cluster, ordinal);
        word == name || word == std::to_string(ordinal)) {
      return name;
    }
  }
  return {};
}

/// The PVC has to go, so its PersistentVolume is what deletionPolicy Retain can keep. The operator
/// has no rights on those. False after a failure, which was told.
bool retain_volume(World& world, const std::string& claim, const std::string& flags) {
  Answer answer = world.kubectl.run(
      {"get", "persistentvolumeclaims", claim, "--ignore-not-found", "--output=json"});
  boost::system::error_code error;
  const auto found = kube::json::parse(answer.out, error);
  const std::string volume(
      found.is_object() ? kube::text_at(found.get_object(), {"spec", "volumeName"}) : "");
  if (answer.ok() && !volume.empty()) {
    answer = world.kubectl.run({"patch",
                                "persistentvolumes",
                                volume,
                                "--type=merge",
                                R"(--patch={"spec":{"persistentVolumeReclaimPolicy":"Retain"}})"});
  }
  if (!answer.ok()) {
    fail(world,
         explain(answer, "retain the volume of " + claim, flags) +
             " spec.deletionPolicy is Retain, so nothing was changed. Add --delete-pvc if the old "
             "volume may go, or leave the server out: then all get new volumes, and the old PVCs "
             "stay.");
    return false;
  }
  if (!volume.empty()) {
    world.out << paragraph("",
                           "PersistentVolume " + printable(volume) +
                               " has reclaim policy Retain now, so it stays when PVC " + claim +
                               " is deleted. Delete it when you no longer need it.",
                           0);
  }
  return true;
}

bool retain_volumes(World& world,
                    const api::Cluster& cluster,
                    const std::string& server,
                    const std::string& flags) {
  const auto audit = api::audit_storage(cluster);
  return retain_volume(world, "data-" + server, flags) &&
         (!audit || !audit->per_server ||
          retain_volume(world, std::string(api::kAuditClaimTemplate) + "-" + server, flags));
}

/// `asked`: the value of the request; "" after a cancellation.
Progress judge_replacement(const kube::Object& object,
                           Time now,
                           const std::string& asked,
                           const std::string& flags) {
  const auto cluster = api::parse_cluster(object);
  const auto status = cluster ? api::blue_green_status(*cluster) : std::nullopt;
  const auto last = status ? status->replacement : std::nullopt;
  const bool answered = last && last->request == asked;
  if (answered && last->result == api::Replacement::Result::Cancelled) {
    return {Progress::End::Badly, "The replacement was cancelled: " + harmless(last->message)};
  }
  Progress progress = judge_settled(object, now, flags);
  const bool is_paused = cluster && cluster->paused();
  if (!asked.empty() && !answered && progress.end != Progress::End::NotYet && !is_paused) {
    // Until the operator has seen the request, status is about the time before it.
    const api::Condition degraded = condition_of(object, "Degraded");
    const bool refused = progress.end == Progress::End::Badly && cluster &&
                         degraded.observed_generation == cluster->generation &&
                         holds(object, "Stalled") && degraded.reason != "ReplacementFailed";
    return refused ? progress : Progress{Progress::End::NotYet, "waits for the operator"};
  }
  if (const api::Condition ready = condition_of(object, "Ready");
      progress.end == Progress::End::Well && holds(object, "Reconciling")) {
    return {Progress::End::NotYet, harmless(ready.message)};
  }
  if (answered && progress.end == Progress::End::Well) {
    progress.words = harmless(last->message) + " " + progress.words;
  }
  return progress;
}

int change_and_follow(World& world,
                      const Request& request,
                      const kube::Object& cluster,
                      const kube::Object& spec,
                      const std::string& done) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  const std::string more =
      request.has("wait") ? "" : "\nFollow it: " + command_for("status", name, flags) + " -w";
  const int code = change_spec(world, request, cluster, spec, done + more);
  if (code != kDone || !request.has("wait")) {
    return code;
  }
  const std::string asked(text_at(spec, schema::kSpec.storage.replace.request));
  return follow(world, request, name, [&](const kube::Object& seen, Time now) {
    return judge_replacement(seen, now, asked, flags);
  });
}

int cancel_replacement(World& world,
                       const Request& request,
                       const kube::Object& object,
                       const api::Cluster& cluster) {
  const auto status = api::blue_green_status(cluster);
  const bool runs = status && api::replaces_volumes(*status);
  if (runs && (status->way_back == api::WayBack::Closed ||
               status->phase > api::BlueGreenPhase::Rejoining)) {
    return fail(world, "The replacement is nearly over, and cannot be cancelled any more.");
  }
  if (api::wanted_volumes(cluster).request.empty() || (runs && !status->replacement->requested)) {
    return fail(world,
                "No request of spec.storage.replace has begun a replacement. To cancel one that an "
                "edit of size or class began, take that edit back.");
  }
  kube::Object spec;
  put_at(spec, schema::kSpec.storage.replace) = nullptr;
  return change_and_follow(world,
                           request,
                           object,
                           spec,
                           !runs ? "The request is withdrawn."
                           : status->phase == api::BlueGreenPhase::Rejoining
                               ? "The temporary server leaves. If the old PVC of " +
                                     printable(status->replacement->server) +
                                     " was deleted already, the server joins with a new one as "
                                     "soon as its pod can start."
                               : std::string("The replacement is rolled back."));
}

}  // namespace

int run_replace(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  const auto object = read_cluster(world, request, name);
  if (!object) {
    return kNotDone;
  }
  const auto cluster = api::parse_cluster(*object);
  if (!cluster) {
    return fail(world, "The cluster " + name + " cannot be read: " + cluster.error().message);
  }
  if (request.has("cancel")) {
    return cancel_replacement(world, request, *object, *cluster);
  }
  const bool names_one = request.names.size() > 1;
  const std::string server = names_one ? server_named(*cluster, request.names[1]) : "";
  if (names_one && api::is_read_replica(*cluster, request.names[1])) {
    return fail(world,
                "No quorum needs a read replica. To give it an empty volume, delete PVC data-" +
                    printable(request.names[1]) + "; the operator does the rest.",
                kMistyped);
  }
  if (names_one && server.empty()) {
    return fail(world,
                name + " has no server " + printable(request.names[1]) +
                    (cluster->replicas() == 1
                         ? ". Its server is "
                         : ". Its servers are " + api::pod_name(*cluster, 0) + " to ") +
                    api::pod_name(*cluster, cluster->replicas() - 1) + ".",
                kMistyped);
  }
  const bool retries = api::is_replacing(*cluster);
  if (retries && !api::blue_green_status(*cluster)->failure) {
    return fail(world,
                "A replacement is under way already. To end it: " +
                    command_for("replace", name, " --cancel" + flags) +
                    "\nFollow it: " + command_for("status", name, flags) + " -w");
  }
  if (api::is_in(api::State::Standby, *cluster)) {
    return fail(world, api::why_no_standby_replaces() + " Nothing was changed.");
  }
  const bool single = names_one && cluster->replicas() > 1;
  // The status of a paused cluster names no leader, whether or not there is one.
  const bool leaderless =
      !cluster->paused() && text_at(cluster->status, schema::kStatus.activeLeader).empty();
  // Such a request would outlast a recovery, after which no server has that name.
  if (single && !retries && leaderless) {
    return fail(
        world,
        "No server leads, and " + server +
            " has to get its data from a leader. Nothing was changed. Try again when one leads. "
            "Only if most servers are gone for good: " +
            command_for("recover", name, flags));
  }
  if (!retries && !may_ask_for(world, api::Action::ReplaceVolumes, *object)) {
    return kNotDone;
  }
  const auto& field = schema::kSpec.storage.replace;
  const bool retains = single && cluster->deletion_policy() == api::DeletionPolicy::Retain;
  kube::Object spec;
  put_at(spec, field.request) = world.token();
  if (single) {
    put_at(spec, field.server) = server;
  } else if (!at(cluster->spec, field.server).is_null()) {
    put_at(spec, field.server) = nullptr;
  }
  if (retains) {
    put_at(spec, field.deletePVC) = true;
  } else if (!at(cluster->spec, field.deletePVC).is_null()) {
    put_at(spec, field.deletePVC) = nullptr;
  }
  const bool edits = keeper_of(*object).empty() || request.has("force");
  if (retains && edits && !retries && !request.has("delete-pvc") &&
      !retain_volumes(world, *cluster, server, flags)) {
    return kNotDone;
  }
  return change_and_follow(
      world,
      request,
      *object,
      spec,
      retries  ? "The replacement is tried again."
      : single ? server + " gets a new volume. A temporary server votes in its place meanwhile."
               : "The servers of " + name + " move to new volumes, and get new names with them.");
}

}  // namespace baokeeper::plugin
