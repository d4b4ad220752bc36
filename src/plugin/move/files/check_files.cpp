// Whether a server with file or PebbleDB storage can be stopped, migrated, and started again.
#include "../outage.hpp"
#include "old_server.hpp"
#include "scripts.hpp"

namespace baokeeper::plugin::moving {
namespace files {
namespace {

using enum Finding::Grade;

constexpr const char* kMigrationCheck = "StorageMigrates";

Finding check_plan(Move& move, const Release& release) {
  if (kube::number_at(release.stateful_set, {"spec", "replicas"}, 1) != 1 || release.pod.empty()) {
    return {Blocks,
            kMigrationCheck,
            "StatefulSet " + move.old.stateful_set + " must run exactly one server, because each " +
                "has " + move.old.storage + " storage of its own."};
  }
  const auto interim = plan_interim(release, move.manifest);
  if (!interim) {
    return {Blocks, kMigrationCheck, interim.error().message};
  }
  for (const char* kind : {"statefulset", "persistentvolumeclaim", "configmap", "secret"}) {
    const auto found = read_object(move, move.old.namespace_, kind, interim->name);
    if (!found || !found->empty()) {
      return {Blocks,
              kMigrationCheck,
              found ? std::string("The migration needs the name of ") + kind + " " + interim->name +
                          ". Delete that object if nobody needs it."
                    : found.error().message};
    }
  }
  return {Warning,
          kMigrationCheck,
          "The server is stopped while its " + move.old.storage +
              " storage is copied into Raft on a new volume, so clients are not served for " +
              (interim->fits_beside ? "some seconds, or longer with much data"
                                    : "as long as that and the start of a pod take") +
              ". The old volume stays as it is. Clients that name pod " + move.old.stateful_set +
              "-0 instead of a Service are not served again until they use one."};
}

/// The chart updates no pod by itself, so a StatefulSet may hold an upgrade that never ran.
Findings check_current(const Release& release) {
  const auto wanted = kube::text_at(release.stateful_set, {"status", "updateRevision"});
  if (release.pod.empty() || wanted.empty() ||
      wanted == kube::label_of(release.pod, "controller-revision-hash")) {
    return {};
  }
  return {{Blocks,
           "OldServerCurrent",
           "StatefulSet " + release.old.stateful_set +
               " has changed since its pod started, so neither the migration nor the way back "
               "would run the server that runs now. Take that change back, or restart the pod. "
               "OpenBao 2.7 does not start with file storage.",
           {},
           "OldServerCurrent"}};
}

Finding check_stored_keys(Move& move, const Release& release) {
  if (move.keys.empty()) {
    return {Warning, kKeysCheck, "No keys were given, so they are not checked."};
  }
  if (move.old.storage != "file") {
    return {Warning,
            kKeysCheck,
            "Only a copy of the data shows whether the unseal keys are right. The move makes one, "
            "and verifies them before it stops the server."};
  }
  return judge_keys(move,
                    move.old.stateful_set + "-0",
                    server_container(release),
                    stored_keys_script(move.old.storage_path));
}

Findings check_issuers(Move& move) {
  const auto read = read_issuers(move);
  if (!read) {
    return {{Blocks, "OidcIssuerKept", read.error().message}};
  }
  if (const std::string why = why_namespaces_break(move, *read); !why.empty()) {
    return {{Blocks, "NoNamespaces", why}};
  }
  Findings findings;
  for (const auto& name : kube::array_at(*read, {"unread"})) {
    findings.push_back(
        {Warning,
         "OidcIssuerKept",
         "The migration drops identity/oidc/config, and that of namespace " +
             json::serialize(name) +
             " could not be read. If it names an issuer, write it again afterwards."});
  }
  return findings;
}

}  // namespace
}  // namespace files

Findings check_files(Move& move) {
  using namespace files;
  if (!is_migrated(move)) {
    return {};
  }
  const auto release = read_release(move);
  if (!release) {
    return {{Finding::Grade::Blocks, kMigrationCheck, release.error().message}};
  }
  Findings findings{check_plan(move, *release)};
  for (const Findings& more : {check_current(*release),
                               check_issuers(move),
                               move.old.vault ? Findings() : check_outage_rights(move)}) {
    findings.insert(findings.end(), more.begin(), more.end());
  }
  if (move.old.shamir) {
    findings.push_back(check_stored_keys(move, *release));
  }
  return findings;
}

}  // namespace baokeeper::plugin::moving
