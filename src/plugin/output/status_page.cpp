#include "status_page.hpp"

#include "cluster_status.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/sentences.hpp"

#include <algorithm>
#include <span>

namespace baokeeper::plugin {
namespace {

constexpr std::size_t kIndent = 13;

std::string coloured(State state, const Style& style) {
  const auto word = state == State::NeedsYou ? "Needs you" : to_string(state);
  switch (state) {
    case State::Ready:
      return style.good(word);
    case State::Down:
    case State::NeedsYou:
      return style.bad(word);
    default:
      return style.warn(word);
  }
}

/// "QuorumLost, ", or "" where nothing is wrong.
std::string worst_in_words(const View& view) {
  const api::RankedProblem* worst = worst_problem(view);
  if (worst != nullptr && worst->reason != to_string(view.state)) {
    return worst->reason + ", ";
  }
  const auto failing = std::ssize(view.failing_manifests);
  return failing == 0 ? "" : counted(failing, "manifest") + " not Ready, ";
}

std::string heading(const Seen& seen, const View& view, const Style& style) {
  std::string line = style.strong(view.name) + " in " + view.where + ": " +
                     coloured(view.state, style) + ", " + worst_in_words(view) +
                     ready_servers(view);
  const auto wanted = text_at(seen.cluster, schema::kOpenBaoCluster.spec.version);
  if (view.version.empty()) {
    return line + ", version " + std::string(wanted) + " not started yet\n";
  }
  return line + ", version " + view.version + "\n";
}

std::string servers_table(const std::vector<Server>& servers) {
  std::vector<std::vector<std::string>> rows{{"SERVER", "ROLE", "VERSION", "BEHIND", "STATE"}};
  for (const auto& server : servers) {
    const std::string behind = !server.behind        ? "-"
                               : *server.behind == 0 ? "0"
                               : *server.behind == 1 ? "1 entry"
                                                     : std::to_string(*server.behind) + " entries";
    rows.push_back({server.name, server.role, server.version, behind, printable(server.state)});
  }
  return table(rows, std::string::npos);
}

/// Whether one of the problems above says this already.
bool is_told(const View& view, std::string_view words) {
  words = words.substr(0, words.find_last_not_of('.') + 1);
  return !words.empty() && std::ranges::any_of(view.problems, [&](const api::RankedProblem& one) {
    return one.message.contains(words);
  });
}

bool has_problem(const View& view, const Reason& reason) {
  return std::ranges::count(view.problems, reason, &api::RankedProblem::reason) > 0;
}

std::string entry_text(const std::string& title,
                       std::string_view began,
                       std::string_view message,
                       Time now) {
  const auto age = since(began, now);
  return "\n" + title + (age.empty() ? "" : ", for " + age) + ":\n" + paragraph("  ", message, 2);
}

constexpr std::size_t kMostManifests = 5;

std::string problems_text(const Seen& seen, const View& view, const Style& style) {
  std::string text;
  for (const api::RankedProblem& one : view.problems) {
    const bool is_grave = one.problem_class <= api::ProblemClass::StoppedOperation;
    text += entry_text(is_grave ? style.bad(one.reason) : style.warn(one.reason),
                       time_text(one.since),
                       one.message,
                       seen.now);
  }
  for (const auto* some : {&seen.manifests.failing, &seen.manifests.lasting}) {
    for (const Warning& one : std::span(*some).first(std::min(some->size(), kMostManifests))) {
      text +=
          entry_text(style.warn(one.type) + ", " + one.reason, one.since, one.message, seen.now);
    }
    if (some->size() > kMostManifests) {
      text += "\n" + paragraph("",
                               std::to_string(some->size() - kMostManifests) +
                                   " more of this kind: kubectl get "
                                   "openbaoconfigurations,openbaoaccesses --all-namespaces",
                               0);
    }
  }
  return text;
}

std::string stopped_text(const Operation& operation, Time now, const Style& style) {
  const auto age = since(operation.since, now);
  const std::string head = operation.what + (operation.what.empty() ? "" : " ") +
                           style.bad("stopped") + (age.empty() ? "" : " " + age + " ago") + ": " +
                           operation.failure;
  return paragraph(operation.kind, head, kIndent) +
         (operation.step.empty() ? "" : paragraph("", "at step " + operation.step, kIndent));
}

std::string running_text(const Operation& operation, Time now) {
  const auto age = since(operation.since, now);
  std::string head = operation.what +
                     (operation.what.empty() || operation.step.empty() ? "" : ", ") +
                     operation.step;
  if (operation.waits_for.empty()) {
    return paragraph(operation.kind, head + (age.empty() ? "" : ", for " + age), kIndent);
  }
  const std::string label = operation.is_progress
                                ? (age.empty() ? "" : "began " + age + " ago: ")
                                : (age.empty() ? "waits: " : "waits " + age + ": ");
  const std::string waits = label + operation.waits_for;
  return head.empty() ? paragraph(operation.kind, waits, kIndent)
                      : paragraph(operation.kind, head, kIndent) + paragraph("", waits, kIndent);
}

std::string operation_text(Operation operation, const View& view, Time now, const Style& style) {
  if (is_told(view, operation.waits_for)) {
    operation.waits_for = "see above";
  }
  return (operation.failure.empty() ? running_text(operation, now)
                                    : stopped_text(operation, now, style)) +
         (operation.how_back.empty() ? "" : paragraph("", operation.how_back, kIndent));
}

std::string backup_text(const Object& cluster, const View& view, Time now) {
  const api::BackupStatus backup = read_status(cluster).backup;
  const auto last = since(time_text(backup.last_backup), now);
  std::string words = last.empty() ? "none yet" : last + " ago";
  if (const auto size = backup.last_backup_size; size > 0 && !last.empty()) {
    words += " (" + bytes(size) + ")";
  }
  if (!at(cluster, schema::kOpenBaoCluster.spec.backup).is_object()) {
    return last.empty() ? "none: spec.backup is not set"
                        : words + "; spec.backup is not set any more";
  }
  if (const auto next = backup.next_scheduled) {
    words += *next > now ? ", next in " + span(*next - now) : ", one is due";
  }
  if (const auto failures = backup.consecutive_failures; failures > 0) {
    words += "\n" +
             (failures == 1 ? "the last one failed"
                            : "the last " + std::to_string(failures) + " failed") +
             ": " + printable(backup.last_failure_reason);
    if (!has_problem(view, "BackupFailed") && !is_told(view, backup.last_failure_message)) {
      words += ": " + as_sentence(harmless(backup.last_failure_message));
    }
    if (const auto retry = coming_backup_retry(cluster, now); retry && *retry > now) {
      words += "\nit is tried again in " + span(*retry - now);
    }
  }
  if (backup.blocked && !has_problem(view, "BackupBlocked") &&
      !is_told(view, backup.blocked->message)) {
    words += "\nwaits: " + as_sentence(harmless(backup.blocked->message));
  }
  return words;
}

std::string site_text(const api::StandbyStatus& role, Time now) {
  const std::string peer = role.peer ? printable(role.peer->name) : "its peer";
  if (role.phase == api::StandbyPhase::Leading) {
    const bool follows = role.waiting_reason.empty() && !role.peer_servers.empty();
    return "primary; " + peer +
           (follows ? " follows with " + counted(std::ssize(role.peer_servers), "server")
                    : " is not known to follow it");
  }
  if (role.has_diverged()) {
    return "standby of " + peer + ", but does not follow it";
  }
  return "standby of " + peer +
         (role.behind_since  ? ", " + span(now - *role.behind_since) + " behind"
          : role.measured_at ? ", at most " + std::to_string(role.lag_milliseconds) + " ms behind"
                             : "");
}

std::string copy_text(const api::Cluster& cluster) {
  return "of " + printable(cluster.annotation(api::kCopyOfAnnotation)) +
         ", so its servers reach only their seal. Log in as at the original, with its root token "
         "or its logins: " +
         manual_page("docs/operations/drills.md#a-copy-that-is-kept");
}

std::string certificate_text(const Object& cluster, const View& view, Time now) {
  const auto end = parse_rfc3339(view.certificate_until);
  if (view.state == State::Paused) {
    return "not looked at while the cluster is paused";
  }
  if (!end) {
    const auto message = harmless(condition_of(cluster, "TLSReady").message);
    if (message.empty()) {
      return flag_at(cluster, schema::kOpenBaoCluster.spec.tls.enabled, true) ? "not known yet"
                                                                              : "none: TLS is off";
    }
    return is_told(view, message) ? "see above" : message;
  }
  return *end > now ? span(*end - now) + " left" : "ended " + span(now - *end) + " ago";
}

Object operation_json(const Operation& operation, const View& view) {
  const auto problem =
      std::ranges::find(view.problems, operation.failure, &api::RankedProblem::reason);
  return {{"kind", operation.kind},
          {"what", operation.what},
          {"step", operation.step},
          {"waitsFor", operation.waits_for},
          {"since", operation.since},
          {"wayBack", operation.way_back},
          {"stopped", !operation.failure.empty()},
          {"reason", operation.failure},
          {"message", problem == view.problems.end() ? "" : problem->message}};
}

Object warning_json(const Warning& warning) {
  return {{"type", warning.type},
          {"reason", warning.reason},
          {"message", warning.message},
          {"since", warning.since}};
}

Object view_json(const Object& cluster, const View& view, const std::string& flags) {
  const api::BackupStatus backup = read_status(cluster).backup;
  kube::json::array operations;
  for (const auto& operation : view.operations) {
    operations.emplace_back(operation_json(operation, view));
  }
  kube::json::array warnings;
  for (const api::RankedProblem& one : view.problems) {
    warnings.emplace_back(warning_json({std::string(enum_name(one.problem_class)),
                                        one.reason,
                                        one.message,
                                        time_text(one.since)}));
  }
  return {{"name", view.name},
          {"namespace", view.where},
          {"state", to_string(view.state)},
          {"ready", view.ready},
          {"replicas", view.replicas},
          {"version", view.version},
          {"leader", view.leader},
          {"operations", std::move(operations)},
          {"problems", api::to_json(view.problems)},
          {"warnings", std::move(warnings)},
          {"lastBackup", time_text(backup.last_backup)},
          {"nextBackup", time_text(backup.next_scheduled)},
          {"certificateUntil", view.certificate_until},
          {"next", next_step(cluster, view, flags)}};
}

/// Why status cannot be believed. It is some seconds behind an outage, and up to a minute in a
/// pause.
Absence doubt_of(const Seen& seen) {
  const View view = view_of(seen.cluster, seen.flags);
  const auto silent = std::ranges::count(seen.servers, true, &Server::is_silent);
  const bool is_led = std::ranges::count(seen.servers, "leader", &Server::role) > 0;
  const bool knows_of_it = view.ready < view.replicas || view.state == State::Down;
  if (!seen.absence.empty() || knows_of_it || is_led || 2 * silent <= std::ssize(seen.servers)) {
    return seen.absence;
  }
  return {"Most servers did not answer just now, and status does not say so yet.",
          "wait until the operator reports the cause: " +
              command_for("status", view.name, seen.flags) + " -w"};
}

View view_with_manifests(const Seen& seen, const Absence& doubt) {
  View view = view_of(seen.cluster, seen.flags);
  view.failing_manifests = seen.manifests.failing;
  if (!view.failing_manifests.empty() && view.state == State::Ready) {
    view.state = State::Warning;  // an application may be locked out
  }
  view.state = doubt.empty() ? view.state : State::Unknown;
  return view;
}

}  // namespace

std::string status_page(const Seen& seen, const Style& style) {
  const Absence doubt = doubt_of(seen);
  const View view = view_with_manifests(seen, doubt);
  std::string text = heading(seen, view, style);
  if (!doubt.empty()) {
    text += paragraph("", doubt.words, 0);
  }
  text += problems_text(seen, view, style);
  if (!seen.servers.empty()) {
    text += "\n" + servers_table(seen.servers);
  }
  text += "\n";
  for (const auto& operation : view.operations) {
    text += operation_text(operation, view, seen.now, style);
  }
  if (const auto role = read_status(seen.cluster).standby) {
    text += paragraph("site", site_text(*role, seen.now), kIndent);
  }
  if (const auto cluster = api::parse_cluster(seen.cluster);
      cluster && api::is_kept_copy(*cluster)) {
    text += paragraph("copy", copy_text(*cluster), kIndent);
  }
  const bool backs_up = std::ranges::count(view.operations, "backup", &Operation::kind) > 0;
  text += paragraph(
      backs_up ? "last backup" : "backup", backup_text(seen.cluster, view, seen.now), kIndent);
  text += paragraph("certificate", certificate_text(seen.cluster, view, seen.now), kIndent);
  if (const std::string summary = seen.manifests.summary(); !summary.empty()) {
    text += paragraph("manifests", summary, kIndent);
  }
  for (const auto& note : seen.notes) {
    text += "\n" + paragraph("", note, 0);
  }
  return text + "\n" +
         paragraph(style.strong("next:"),
                   doubt.empty() ? next_step(seen.cluster, view, seen.flags) : doubt.advice,
                   0);
}

Object status_json(const Seen& seen) {
  const Absence doubt = doubt_of(seen);
  Object made = view_json(seen.cluster, view_with_manifests(seen, doubt), seen.flags);
  if (const Manifests& all = seen.manifests; !all.summary().empty()) {
    made["manifests"] = {{"ready", all.ready},
                         {"waiting", all.waiting},
                         {"notReady", all.failing.size()},
                         {"notAllowed", all.turned_away}};
  }
  for (const auto* some : {&seen.manifests.failing, &seen.manifests.lasting}) {
    std::ranges::transform(*some, std::back_inserter(made["warnings"].as_array()), warning_json);
  }
  kube::json::array servers;
  for (const auto& server : seen.servers) {
    Object one{{"name", server.name},
               {"role", server.role},
               {"version", server.version},
               {"state", server.state}};
    one["behind"] = server.behind ? kube::json::value(*server.behind) : kube::json::value(nullptr);
    servers.emplace_back(std::move(one));
  }
  made["servers"] = std::move(servers);
  kube::json::array notes(seen.notes.begin(), seen.notes.end());
  if (!doubt.empty()) {
    notes.emplace_back(doubt.words);
    made["next"] = doubt.advice;
  }
  made["notes"] = std::move(notes);
  return made;
}

Object status_list_json(const kube::json::array& clusters) {
  kube::json::array made;
  for (const auto& item : clusters) {
    if (item.is_object()) {
      made.emplace_back(view_json(item.get_object(), view_of(item.get_object()), {}));
    }
  }
  Object list;
  list["clusters"] = std::move(made);
  return list;
}

}  // namespace baokeeper::plugin
