// kubectl baokeeper switch-over and rejoin: the two requests to a cluster that has a peer. Each
// hands the nonce of status.standby back, so that it counts once and only for the role that the
// person saw.
#include "../cluster_status.hpp"
#include "../commands/change.hpp"
#include "../commands/follow.hpp"
#include "../run.hpp"

#include "baokeeper/api/raft/standby.hpp"

#include <istream>
#include <ostream>

namespace baokeeper::plugin {
namespace {

using api::StandbyPhase;
using api::StandbyStatus;

/// Nothing after a failure, which was told.
std::optional<StandbyStatus> read_role(World& world, const Request& request, bool to_switch) {
  const std::string& name = request.names.front();
  const auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return std::nullopt;
  }
  auto role = read_status(*cluster).standby;
  if (!role || role->nonce.empty()) {
    fail(world,
         name + " has no peer: spec.standby is not set, or the operator has not seen it yet");
    return std::nullopt;
  }
  if (flag_at(*cluster, schema::kOpenBaoCluster.spec.paused)) {
    fail(world,
         name + " is paused. First: " + command_for("resume", name, repeated_flags(request)));
    return std::nullopt;
  }
  if (to_switch && role->phase == StandbyPhase::Following &&
      !may_ask_for(world, api::Action::SwitchOver, *cluster)) {
    return std::nullopt;
  }
  return role;
}

Progress judge_role(const kube::Object& cluster,
                    std::string_view given,
                    StandbyPhase wanted,
                    const std::string& done) {
  const ClusterStatus status = read_status(cluster);
  const StandbyStatus role = status.standby.value_or(StandbyStatus{});
  const std::string waits = harmless(role.waiting_for);
  if (role.nonce == given || status.recovery.phase != api::RecoveryPhase::Idle) {
    return {Progress::End::NotYet, role.switch_requested_at ? waits : "waits for the operator"};
  }
  if (!role.message.empty()) {
    return {Progress::End::Badly,
            harmless(role.message) + " Nothing has changed.",
            "remove the cause, and ask again."};
  }
  if (role.phase == wanted) {
    return {Progress::End::Well, done};
  }
  if (role.phase == StandbyPhase::Following) {
    return {Progress::End::Badly, "The switch-over was taken back.", "see the cluster's Events."};
  }
  return {Progress::End::NotYet,
          std::string(api::to_string(role.phase)) + (waits.empty() ? "" : ": " + waits)};
}

int ask_for_role(World& world,
                 const Request& request,
                 std::string_view annotation,
                 const std::string& nonce,
                 StandbyPhase wanted,
                 const std::string& done) {
  const std::string& name = request.names.front();
  if (const auto answer = annotate(world, name, annotation, nonce); !answer.ok()) {
    return fail(world, explain(answer, "annotate the cluster " + name, repeated_flags(request)));
  }
  return follow(world, request, name, [&](const kube::Object& now, Time) {
    return judge_role(now, nonce, wanted, done);
  });
}

}  // namespace

int run_switch_over(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const auto role = read_role(world, request, true);
  if (!role) {
    return kNotDone;
  }
  if (role->phase != StandbyPhase::Following) {
    return fail(world,
                role->phase == StandbyPhase::Leading
                    ? name +
                          " is the primary already. Run the command for the standby, in its "
                          "Kubernetes cluster"
                    : name + " is in phase " + std::string(api::to_string(role->phase)) +
                          ", and has to be Following");
  }
  return ask_for_role(world,
                      request,
                      api::kSwitchOverAnnotation,
                      role->nonce,
                      StandbyPhase::Leading,
                      name + " is the primary now, and its peer the standby. Send clients here.");
}

int run_rejoin(World& world, const Request& request) {
  const std::string& name = request.names.front();
  auto role = read_role(world, request, false);
  // The other site may have been promoted a moment ago, and the operator looks every ten seconds.
  const Time patience_ends = world.now() + std::chrono::seconds{25};
  while (role && role->phase == StandbyPhase::Leading && !role->has_diverged() &&
         world.now() < patience_ends) {
    world.wait(std::chrono::seconds{1});
    role = read_role(world, request, false);
  }
  if (!role) {
    return kNotDone;
  }
  if (!role->has_diverged()) {
    return fail(world,
                "The operator of " + name +
                    " sees no peer that leads without it, so there is nothing to rejoin");
  }
  if (role->peer_leader.empty()) {
    return fail(world,
                "No server of the other site answers as leader, so " + name +
                    " has nothing to join now. Bring that site back, and ask again");
  }
  world.out << paragraph("",
                         "The servers of " + name + " stop, and new ones get the data of " +
                             printable(role->peer_leader) + ". Writes that only " + name +
                             " has are no longer served; they stay on its old volumes.",
                         0);
  if (!request.has("yes")) {
    if (!world.terminal) {
      return fail(world, "Nobody can be asked here. Add --yes", kMistyped);
    }
    world.out << "\nType the name of the cluster to go on: " << std::flush;
    std::string word;
    std::getline(world.in, word);
    if (word != name) {
      return fail(world, "That is not its name, so nothing changes");
    }
  }
  return ask_for_role(
      world,
      request,
      api::kRejoinAnnotation,
      role->nonce,
      StandbyPhase::Following,
      name + " is the standby now. Delete its old PVCs when you no longer need them.");
}

}  // namespace baokeeper::plugin
