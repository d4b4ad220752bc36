// kubectl baokeeper recover: asks for a survey of the volumes, shows it, and lets the person choose
// the survivor by its nonce. The operator does the rest, so the command may be left at any time.
#include "../cluster_status.hpp"
#include "../commands/change.hpp"
#include "../commands/follow.hpp"
#include "../run.hpp"

#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/raft/recovery.hpp"

#include <istream>
#include <ostream>

namespace baokeeper::plugin {
namespace {

using api::RecoveryPhase;
using api::RecoveryStatus;

std::string volumes_table(const RecoveryStatus& status) {
  std::vector<std::vector<std::string>> rows{{"VOLUME OF", "TERM", "INDEX", "LAST WRITE", ""}};
  for (const api::SurveyedVolume& volume : status.volumes) {
    const bool has_data = volume.state == api::VolumeState::Data;
    const auto number = [has_data](std::uint64_t value) {
      return has_data ? std::to_string(value) : "-";
    };
    const std::string note = volume.state == api::VolumeState::Empty ? "empty"
                             : !has_data                             ? "not read"
                             : volume.server == status.proposed      ? "proposed"
                             : volume.set_aside                      ? "set aside earlier"
                                                                     : "";
    rows.push_back({printable(volume.server),
                    number(volume.term),
                    number(volume.index),
                    volume.last_write ? time_text(volume.last_write) : "-",
                    note});
  }
  std::string text = table(rows);
  for (const api::SurveyedVolume& volume : status.volumes) {
    if (!volume.message.empty()) {
      text += paragraph(
          "",
          printable(volume.server +
                    (volume.set_aside ? " was set aside earlier" : " may have newer data") +
                    ", and was not read: " + volume.message + "."),
          0);
    }
  }
  return text;
}

std::string consequences(const RecoveryStatus& status, const api::SurveyedVolume& chosen) {
  std::string words = "All servers stop, and new ones start on a copy of the data of " +
                      printable(chosen.server) + ". No old volume is changed or deleted. ";
  words += chosen.last_write ? "Writes that were acknowledged after " +
                                   time_text(chosen.last_write) + " may be lost."
                             : "Nothing says from when writes may be lost.";
  if (status.highest_index > chosen.index) {
    words +=
        " The operator has seen index " + std::to_string(status.highest_index) + ", so some are.";
  }
  if (chosen.server != status.proposed) {
    words += " " + printable(status.proposed) + " has newer data.";
  }
  return words +
         " If the other servers can come back, bring them back instead: that loses nothing.";
}

Progress judge_survey(const RecoveryStatus& status, std::string_view asked) {
  if (status.request != asked) {
    return {Progress::End::NotYet, "waits for the operator"};
  }
  if (status.phase == RecoveryPhase::Idle) {
    return {Progress::End::Badly, harmless(status.message), "see: kubectl baokeeper status"};
  }
  if (status.phase == RecoveryPhase::Survey && status.waiting_reason == "RecoveryBlocked") {
    return {Progress::End::Badly,
            harmless(status.waiting_for),
            "remove the cause, and run the command again.",
            {"RecoveryBlocked"}};
  }
  if (status.phase != RecoveryPhase::Survey) {
    return {Progress::End::Well, ""};
  }
  return {Progress::End::NotYet, "Survey: " + harmless(status.waiting_for)};
}

/// `approved`: the nonce that was given, or "".
Progress judge_recovery(const RecoveryStatus& status,
                        std::string_view approved,
                        const std::string& again) {
  if (status.waiting_reason == "RecoveryBlocked") {
    return {Progress::End::Badly,
            harmless(status.waiting_for),
            "remove the cause; the recovery then goes on by itself. To follow it: " + again,
            {"RecoveryBlocked"}};
  }
  if (status.phase == RecoveryPhase::Idle) {
    return {status.completed_at ? Progress::End::Well : Progress::End::Badly,
            harmless(status.message),
            "to begin anew: " + again};
  }
  if (status.phase < RecoveryPhase::Fencing && (approved.empty() || status.nonce != approved)) {
    return {
        Progress::End::Badly, "The volumes have changed, so the approval no longer counts.", again};
  }
  const bool serves = status.phase == RecoveryPhase::Regrowing;
  return {Progress::End::NotYet,
          status.phase == RecoveryPhase::AwaitingApproval
              ? "waits for the operator"
              : std::string(api::to_string(status.phase)) +
                    (serves ? ": clients are served again" : "")};
}

int see_recovery_through(World& world, const Request& request, const std::string& approved) {
  const std::string& name = request.names.front();
  const std::string again = command_for("recover", name, repeated_flags(request));
  return follow(world, request, name, [&](const kube::Object& now, Time) {
    return judge_recovery(read_status(now).recovery, approved, again);
  });
}

int cancel_recovery(World& world, const Request& request, const RecoveryStatus& status) {
  const std::string& name = request.names.front();
  if (status.phase == RecoveryPhase::Idle || status.phase >= RecoveryPhase::Recovering) {
    return fail(world,
                status.phase == RecoveryPhase::Idle
                    ? "No recovery of " + name + " is under way"
                    : "The new servers have started, so the recovery can no longer be cancelled");
  }
  const auto answer = annotate(world, name, api::kRecoverAnnotation, "");
  if (!answer.ok()) {
    return fail(world, explain(answer, "cancel the recovery", repeated_flags(request)));
  }
  world.out << "The recovery is cancelled, unless the new servers are starting just now.\n";
  return kDone;
}

/// `standby`: api::standby_advice() of the cluster.
int choose_survivor(World& world,
                    const Request& request,
                    const RecoveryStatus& status,
                    const std::string& standby) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  const std::string server = request.has("from") ? request.flag("from") : status.proposed;
  world.out << volumes_table(status) << "\n";
  const api::SurveyedVolume* chosen = status.volume(server);
  if (chosen == nullptr || chosen->state != api::VolumeState::Data) {
    return fail(
        world,
        "--from must name a server whose volume has data, such as " + printable(status.proposed),
        kMistyped);
  }
  if (!standby.empty()) {
    world.out << paragraph("", printable(standby), 0) << "\n";
  }
  world.out << paragraph("", consequences(status, *chosen), 0);
  std::string word = request.flag("nonce");
  if (word.empty()) {
    world.out << "\nNonce: " << printable(status.nonce) << "\n";
    if (!world.terminal) {
      return fail(world,
                  "To go on: " + command_for("recover", name, flags) + " --from " +
                      printable(server) + " --nonce " + printable(status.nonce),
                  kMistyped);
    }
    world.out << "To go on, type the nonce: " << std::flush;
    std::getline(world.in, word);
  }
  if (word != status.nonce) {
    return fail(world,
                "That is not the nonce of this survey, so nothing changes. To end the recovery: " +
                    command_for("recover", name, flags) + " --cancel");
  }
  const auto answer = annotate(world, name, api::kRecoverFromAnnotation, server + ":" + word);
  return answer.ok() ? see_recovery_through(world, request, word)
                     : fail(world, explain(answer, "approve the recovery", flags));
}

}  // namespace

int run_recover(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return kNotDone;
  }
  if (flag_at(*cluster, schema::kOpenBaoCluster.spec.paused)) {
    return fail(world,
                name + " is paused, so the operator would do nothing. First: " +
                    command_for("resume", name, flags));
  }
  const RecoveryStatus status = read_status(*cluster).recovery;
  const auto parsed = api::parse_cluster(*cluster);
  const std::string standby = parsed ? api::standby_advice(*parsed) : "";
  if (request.has("cancel")) {
    return cancel_recovery(world, request, status);
  }
  if (status.phase >= RecoveryPhase::Fencing && !request.has("again")) {
    return see_recovery_through(world, request, "");
  }
  if (status.phase == RecoveryPhase::AwaitingApproval && !request.has("again")) {
    return choose_survivor(world, request, status, standby);
  }
  // A second request would start the survey over, and the outage would last that much longer.
  const bool surveys = status.phase == RecoveryPhase::Survey && status.waiting_reason.empty() &&
                       !request.has("again");
  const std::string asked = surveys ? status.request : world.token();
  if (!surveys) {
    if (!may_ask_for(world, api::Action::Recover, *cluster)) {
      return kNotDone;
    }
    if (const auto answer = annotate(world, name, api::kRecoverAnnotation, asked); !answer.ok()) {
      return fail(world, explain(answer, "ask for a survey", flags));
    }
  }
  RecoveryStatus surveyed;
  const int code = follow(world, request, name, [&](const kube::Object& now, Time) {
    surveyed = read_status(now).recovery;
    return judge_survey(surveyed, asked);
  });
  return code == kDone ? choose_survivor(world, request, surveyed, standby) : code;
}

}  // namespace baokeeper::plugin
