#include "startup_secrets.hpp"

#include "../health/decide_trouble.hpp"
#include "../read_replicas/read_replica_facts.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace baokeeper::workload {
namespace {

/// 19 bytes and more, in base64: as long as the tokens and keys that machines make.
constexpr std::size_t kUnguessableLength = 28;
constexpr std::size_t kStartupDigestLength = 16;

/// The operator reads Secrets only now and then. Servers that restarted between the change and that
/// read have the new data, so the time of the change itself counts.
std::string data_written_at(const kube::Object& secret) {
  std::string_view latest;  // stays empty where somebody has cleared managedFields
  for (const auto& entry : kube::array_at(secret, {"metadata", "managedFields"})) {
    if (const auto* writer = entry.if_object()) {
      const auto& fields = kube::object_at(*writer, {"fieldsV1"});
      if (fields.contains("f:data") || fields.contains("f:stringData")) {
        latest = std::max(latest, kube::text_at(*writer, {"time"}));  // all in UTC, to the second
      }
    }
  }
  return std::string(latest);
}

/// By name of each Secret that spec gives the servers: what follows while they have its old data.
std::map<std::string, std::string_view> startup_secrets_of(const api::Cluster& cluster) {
  std::map<std::string, std::string_view> secrets;
  if (const auto acme = api::acme(cluster)) {
    secrets[acme->ca_secret] = "Until then they trust the old CA of the ACME directory.";
  }
  const auto previous =
      text_at(cluster.spec, schema::kSpec.unseal.static_.previousKeySecretRef.name);
  secrets[std::string(previous)] = "Until then they cannot restore a snapshot that needs its key.";
  secrets[api::seal_secret_name(cluster)] = "Keep the old credentials valid until then.";
  secrets.erase("");
  return secrets;
}

void add_started_before(const std::map<int, PodView>& pods,
                        WallTime change,
                        std::vector<std::string>& names) {
  for (const auto& [ordinal, pod] : pods) {
    const auto started = parse_rfc3339(pod.started_at);
    if (pod.running && !pod.deleting && started && *started < change) {
      names.push_back(pod.name);
    }
  }
}

}  // namespace

status::StartupSecret describe_startup_secret(const kube::Object& secret) {
  const auto& data = kube::object_at(secret, {"data"});
  const bool guessable = std::ranges::any_of(data, [](const auto& entry) {
    return !entry.value().is_string() || entry.value().get_string().size() < kUnguessableLength;
  });
  const std::string name(kube::text_at(secret, {"metadata", "name"}));
  // The UID is the better salt, but makes a Secret that was only created again look changed.
  const std::string salt = guessable ? std::string(kube::uid_of(secret)) : name;
  return {name,
          sha256_hex(salt + "\n" + kube::canonical_text(data)).substr(0, kStartupDigestLength),
          data_written_at(secret)};
}

void note_startup_secret(Pass& pass, status::StartupSecret found) {
  auto& known = pass.workload.startup_secrets;
  const auto before = std::ranges::find(known, found.name, &status::StartupSecret::name);
  if (before == known.end()) {
    found.changed_at.clear();
    known.push_back(std::move(found));
  } else if (before->digest != found.digest) {
    if (found.changed_at.empty() || found.changed_at < before->changed_at) {
      found.changed_at = format_rfc3339(pass.services.clock.wall_now());
    }
    *before = std::move(found);
  }
}

async::Task<Next> step_startup_secrets(Pass& pass) {
  auto& known = pass.workload.startup_secrets;
  if (known.empty()) {
    co_return Next::Continue;
  }
  const auto secrets = startup_secrets_of(pass.cluster);
  std::erase_if(known, [&secrets](const auto& secret) { return !secrets.contains(secret.name); });
  const Observation& seen = pass.observe();
  const bool restarting = rollout_pending(seen) || !pass.facts.read_replicas.work.empty() ||
                          (seen.stateful_set && !seen.stateful_set->status_is_current);
  if (!pass.workload.initialized || restarting) {
    co_return Next::Continue;
  }
  for (const status::StartupSecret& secret : known) {
    const auto change = parse_rfc3339(secret.changed_at);
    if (!change) {
      continue;
    }
    std::vector<std::string> older;
    add_started_before(seen.pods, *change, older);
    add_started_before(seen.green.pods, *change, older);
    if (has_read_replicas(pass)) {
      add_started_before(see_read_replicas(pass).pods, *change, older);
    }
    if (!older.empty()) {
      pass.problem(degrading("SecretChanged",
                             fmt::format("Secret {} has changed, so {} must restart. {}",
                                         secret.name,
                                         some_of(older),
                                         secrets.at(secret.name)),
                             {way::restart()},
                             older));
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
