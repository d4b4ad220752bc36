#include "status_page.hpp"

#include "cluster_status.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/sentences.hpp"

#include <algorithm>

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

std::string heading(const Seen& seen, const View& view, const Style& style) {
  std::string line = style.strong(view.name) + " in " + view.where + ": " +
                     coloured(view.state, style) + ", " + ready_servers(view);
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
  return table(rows);
}

/// A condition tells the same with more words, and with the page to read.
bool told_below(const Operation& operation, const View& view) {
  return std::any_of(view.warnings.begin(), view.warnings.end(), [&](const Warning& warning) {
    return warning.reason == operation.reason || warning.reason == "BreakGlassRequired";
  });
}

std::string stopped_text(const Operation& operation,
                         const View& view,
                         Time now,
                         const Style& style) {
  const auto age = since(operation.since, now);
  std::string head = operation.what + (operation.what.empty() ? "" : " ");
  const bool asks =
      operation.reason == "AwaitingPromotion" || operation.reason == "AwaitingRelease";
  if (asks) {  // nothing is wrong
    head += style.warn("waits for you") + (age.empty() ? "" : ", for " + age);
  } else {
    head +=
        style.bad("stopped") + (age.empty() ? "" : " " + age + " ago") + ": " + operation.reason;
  }
  std::string text = paragraph(operation.kind, head, kIndent);
  if (!operation.step.empty()) {
    text += paragraph("", "at step " + operation.step, kIndent);
  }
  return told_below(operation, view) ? text : text + paragraph("", operation.problem, kIndent);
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

std::string operation_text(const Operation& operation,
                           const View& view,
                           Time now,
                           const Style& style) {
  return (operation.stopped ? stopped_text(operation, view, now, style)
                            : running_text(operation, now)) +
         (operation.how_back.empty() ? "" : paragraph("", operation.how_back, kIndent));
}

std::string backup_text(const Object& cluster, Time now) {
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
             ": " + backup.last_failure_reason + ": " +
             as_sentence(harmless(backup.last_failure_message));
    if (const auto retry = coming_backup_retry(cluster, now); retry && *retry > now) {
      words += "\nit is tried again in " + span(*retry - now);
    }
  }
  if (backup.blocked) {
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
    const auto message = condition_of(cluster, "TLSReady").message;
    return message.empty() ? "not known yet" : std::string(message);
  }
  return *end > now ? span(*end - now) + " left" : "ended " + span(now - *end) + " ago";
}

Object operation_json(const Operation& operation) {
  return {{"kind", operation.kind},
          {"what", operation.what},
          {"step", operation.step},
          {"waitsFor", operation.waits_for},
          {"since", operation.since},
          {"wayBack", operation.way_back},
          {"stopped", operation.stopped},
          {"reason", operation.reason},
          {"message", operation.problem}};
}

Object view_json(const Object& cluster, const View& view, const std::string& flags) {
  const api::BackupStatus backup = read_status(cluster).backup;
  kube::json::array operations;
  for (const auto& operation : view.operations) {
    operations.emplace_back(operation_json(operation));
  }
  kube::json::array warnings;
  for (const auto& warning : view.warnings) {
    warnings.emplace_back(Object{{"type", warning.type},
                                 {"reason", warning.reason},
                                 {"message", warning.message},
                                 {"since", warning.since}});
  }
  return {{"name", view.name},
          {"namespace", view.where},
          {"state", to_string(view.state)},
          {"ready", view.ready},
          {"replicas", view.replicas},
          {"version", view.version},
          {"leader", view.leader},
          {"operations", std::move(operations)},
          {"warnings", std::move(warnings)},
          {"lastBackup", time_text(backup.last_backup)},
          {"nextBackup", time_text(backup.next_scheduled)},
          {"certificateUntil", view.certificate_until},
          {"next", next_step(cluster, view, flags)}};
}

/// Manifests that need a person are warnings, after those of the cluster itself.
View view_with_manifests(const Seen& seen) {
  constexpr std::ptrdiff_t kMostShown = 5;
  View view = view_of(seen.cluster, seen.flags);
  for (const auto* some : {&seen.manifests.failing, &seen.manifests.lasting}) {
    view.warnings.insert(view.warnings.end(),
                         some->begin(),
                         some->begin() + std::min(kMostShown, std::ssize(*some)));
  }
  view.state = seen.absence.empty() ? view.state : State::Unknown;
  return view;
}

}  // namespace

std::string status_page(const Seen& seen, const Style& style) {
  const View view = view_with_manifests(seen);
  std::string text = heading(seen, view, style);
  if (!seen.absence.empty()) {
    text += paragraph("", seen.absence.words, 0);
  }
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
  text += paragraph("backup", backup_text(seen.cluster, seen.now), kIndent);
  text += paragraph("certificate", certificate_text(seen.cluster, view, seen.now), kIndent);
  if (const std::string summary = seen.manifests.summary(); !summary.empty()) {
    text += paragraph("manifests", summary, kIndent);
  }
  for (const auto& warning : view.warnings) {
    const auto age = since(warning.since, seen.now);
    text += "\n" + style.warn(warning.type) + ", " + warning.reason +
            (age.empty() ? "" : ", for " + age) + ":\n" + paragraph("  ", warning.message, 2);
  }
  for (const auto& note : seen.notes) {
    text += "\n" + paragraph("", note, 0);
  }
  return text + "\n" +
         paragraph(
             style.strong("next:"),
             seen.absence.empty() ? next_step(seen.cluster, view, seen.flags) : seen.absence.advice,
             0);
}

Object status_json(const Seen& seen) {
  Object made = view_json(seen.cluster, view_with_manifests(seen), seen.flags);
  if (const Manifests& all = seen.manifests; !all.summary().empty()) {
    made["manifests"] = {{"ready", all.ready},
                         {"waiting", all.waiting},
                         {"notReady", all.failing.size()},
                         {"notAllowed", all.turned_away}};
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
  if (!seen.absence.empty()) {
    notes.emplace_back(seen.absence.words);
    made["next"] = seen.absence.advice;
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
