#include "scenario/commands/worst_day_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

namespace baokeeper::scenario {
namespace worst_day {

using Words = std::istringstream;
constexpr std::chrono::minutes kLongest{10};

std::string next(Words& words) {
  std::string word;
  words >> word;
  return word;
}

api::Cluster read(Stage& stage, const std::string& name) {
  auto cluster = api::parse_cluster(stage.world().object(kube::kOpenBaoClusters, name));
  return cluster ? std::move(cluster).value() : api::Cluster{};
}

api::RecoveryStatus recovery_of(Stage& stage, const std::string& name) {
  return api::recovery_status(read(stage, name)).value_or(api::RecoveryStatus{});
}

std::string annotate(Stage& stage,
                     const std::string& name,
                     std::string_view key,
                     const std::string& value) {
  return stage.perform(fmt::format(R"(edit {} {{"metadata": {{"annotations": {{"{}": {}}}}}}})",
                                   name,
                                   key,
                                   value.empty() ? "null" : "\"" + value + "\""));
}

/// `done` is asked only when an object has changed.
std::string until(Stage& stage, const std::function<bool()>& done, const std::string& what) {
  std::uint64_t looked_at = 0;
  const bool reached = stage.wait(
      [&] {
        const auto revision = stage.world().server.store().revision();
        return std::exchange(looked_at, revision) != revision && done();
      },
      kLongest);
  return stage.take_notices() + (reached ? "" : what + " did not happen in 10m\n");
}

/// recover NAME TOKEN|no: a person asks for a survey, or takes the request back.
std::string recover(Stage& stage, Words& words) {
  const std::string name = next(words);
  const std::string token = next(words);
  return annotate(stage, name, api::kRecoverAnnotation, token == "no" ? "" : token);
}

/// approve NAME [SERVER [NONCE]]: a person chooses that volume, or the proposed one.
std::string approve(Stage& stage, Words& words) {
  const std::string name = next(words);
  const std::string server = next(words);
  const std::string nonce = next(words);
  const api::RecoveryStatus status = recovery_of(stage, name);
  return annotate(
      stage,
      name,
      api::kRecoverFromAnnotation,
      (server.empty() ? status.proposed : server) + ":" + (nonce.empty() ? status.nonce : nonce));
}

/// until-recovery NAME PHASE: until the last request has come to that phase, or further.
std::string until_recovery(Stage& stage, Words& words) {
  const std::string name = next(words);
  const std::string wanted = next(words);
  const auto is_there = [&] {
    const api::Cluster cluster = read(stage, name);
    const auto status = api::recovery_status(cluster);
    if (!status || status->request != cluster.annotation(api::kRecoverAnnotation)) {
      return false;
    }
    for (int phase = 1; phase <= static_cast<int>(status->phase); ++phase) {
      if (api::to_string(static_cast<api::RecoveryPhase>(phase)) == wanted) {
        return true;
      }
    }
    return status->phase == api::RecoveryPhase::Idle;
  };
  return until(stage, is_there, "phase " + wanted);
}

/// recovery NAME: what status.recovery says.
std::string recovery(Stage& stage, Words& words) {
  const api::RecoveryStatus status = recovery_of(stage, next(words));
  std::string text =
      fmt::format("phase {} generation {}\n", api::to_string(status.phase), status.generation);
  for (const api::SurveyedVolume& volume : status.volumes) {
    text += fmt::format("{} {}", volume.server, api::to_string(volume.state));
    text += volume.index > 0 ? fmt::format(" term {} index {}", volume.term, volume.index) : "";
    text += volume.message.empty() ? "" : ": " + volume.message;
    text += fmt::format("{}{}{}\n",
                        volume.set_aside ? ", set aside" : "",
                        volume.server == status.proposed ? ", proposed" : "",
                        volume.server == status.survivor ? ", chosen" : "");
  }
  return text;
}

/// damage-files POD [no]: the files on its volume cannot be read by a survey.
std::string damage(Stage& stage, Words& words) {
  const auto claim = stage.world().object(kube::kPersistentVolumeClaims, "data-" + next(words));
  const auto data = stage.world().kubelet().data_of(std::string(kube::uid_of(claim)));
  if (data) {
    data->damaged = next(words).empty();
  }
  return {};
}

/// write NAME KEY [TIMES]: a client writes at the server of that cluster that leads. Without a
/// quorum the entry is only in that server's log.
std::string write(Stage& stage, Words& words) {
  const std::string name = next(words);
  const std::string key = "kv/" + next(words);
  int times = 0;
  words >> times;
  const sim::Server* leader = stage.world().fleet.active("ns/" + name);
  for (int count = 0; leader != nullptr && count < std::max(times, 1); ++count) {
    leader->data().group->append([&key](sim::Storage& storage, sim::Index index) {
      storage.put(key, kube::Object{}, index);
    });
  }
  return leader == nullptr ? "no server of " + name + " leads\n" : "";
}

/// has NAME KEY...: which of them each unsealed server of that cluster can read.
std::string has(Stage& stage, Words& words) {
  const std::string name = next(words);
  const std::vector<std::string> keys{std::istream_iterator<std::string>(words), {}};
  std::string text;
  for (const sim::Server* server : stage.world().fleet.servers("ns/" + name)) {
    if (!server->participates()) {
      continue;
    }
    const sim::DataDirectory& data = server->data();
    const sim::Member* member = data.group->find(server->node_id());
    text += fmt::format("{} {} {}:",
                        server->node_id(),
                        server->spec.version,
                        member == nullptr ? "outside"
                        : member->voter   ? "voter"
                                          : "non-voter");
    for (const std::string& key : keys) {
      text += data.group->storage().get("kv/" + key, data.applied_index) ? " " + key : "";
    }
    text += "\n";
  }
  return text;
}

void copy_value(Stage& stage, const std::string& from, const char* key, const std::string& to) {
  World& world = stage.world();
  stage.wait([&] { return !world.object(kube::kSecrets, from).empty(); }, kLongest);
  kube::Object secret;
  kube::make_at(secret, {"data"})[key] =
      kube::at(world.object(kube::kSecrets, from), {"data", key});
  world.server.remove(ref(kube::kSecrets, to));
  world.server.add(ref(kube::kSecrets, to), std::move(secret), "somebody");
}

/// standby-of PRIMARY NAME [JSON]: a person follows the manual. JSON is merged into the standby's
/// manifest.
std::string standby_of(Stage& stage, Words& words) {
  const std::string primary = next(words);
  const std::string name = next(words);
  const auto peer = [](const std::string& other) {
    return kube::Object{{"name", other}, {"caSecretRef", {{"name", "ca-of-" + other}}}};
  };
  copy_value(stage, primary + "-tls-ca", "ca.crt", "ca-of-" + primary);
  copy_value(stage, primary + "-root-token", "token", "admin");
  copy_value(stage, primary + "-unseal-key", "key", "key-of-" + primary);
  kube::Object manifest;
  kube::make_at(manifest, {"spec", "standby"})["peer"] = peer(name);
  std::string trace =
      stage.perform(fmt::format("edit {} {}", primary, kube::canonical_text(manifest)));
  kube::Object& spec = kube::make_at(manifest, {"spec"});
  spec["standby"] = {{"peer", peer(primary)}, {"tokenSecretRef", {{"name", "admin"}}}};
  spec["unseal"] = {
      {"credentialsSecretRef", {{"name", "key-of-" + primary}}},
      {"static",
       {{"currentKeyID", kube::at(read(stage, primary).status, {"workload", "sealKeyID"})}}}};
  if (const std::string more = rest_of(words); !more.empty()) {
    merge(manifest, parse_object(more));
  }
  trace += stage.perform(fmt::format("create {} {}", name, kube::canonical_text(manifest)));
  copy_value(stage, name + "-tls-ca", "ca.crt", "ca-of-" + name);
  return trace;
}

/// link cut|back: between the servers and operators of different clusters.
std::string link(Stage& stage, Words& words) {
  stage.world().fleet.cut_link(next(words) == "cut");
  return {};
}

std::string give_nonce(Stage& stage, Words& words, std::string_view annotation) {
  const std::string name = next(words);
  const auto status = api::standby_status(read(stage, name));
  return annotate(stage, name, annotation, status && next(words).empty() ? status->nonce : "");
}

/// switch-over NAME [no], rejoin NAME: a person asks for it, or takes the request back.
std::string switch_over(Stage& stage, Words& words) {
  return give_nonce(stage, words, api::kSwitchOverAnnotation);
}
std::string rejoin(Stage& stage, Words& words) {
  return give_nonce(stage, words, api::kRejoinAnnotation);
}

/// until-role NAME PHASE|REASON: until status.standby has that phase and no trouble, or that
/// reason.
std::string until_role(Stage& stage, Words& words) {
  const std::string name = next(words);
  const std::string wanted = next(words);
  const auto is_there = [&] {
    const auto status = api::standby_status(read(stage, name));
    return status && (status->waiting_reason.empty() ? api::to_string(status->phase)
                                                     : status->waiting_reason.text()) == wanted;
  };
  return until(stage, is_there, wanted);
}

/// until-ready NAME: until condition Ready is True for its spec.
std::string until_ready(Stage& stage, Words& words) {
  const std::string name = next(words);
  const auto is_ready = [&] {
    const api::Cluster cluster = read(stage, name);
    const auto ready = api::read_condition(cluster.status, api::condition::kReady);
    return ready && ready->status == api::ConditionStatus::True &&
           ready->observed_generation == cluster.generation;
  };
  return until(stage, is_ready, "Ready");
}

/// role NAME: what status.standby says.
std::string role(Stage& stage, Words& words) {
  const auto status = api::standby_status(read(stage, next(words)));
  if (!status) {
    return "no peer\n";
  }
  std::string text = fmt::format(
      "phase {}{}", api::to_string(status->phase), status->behind_since ? ", behind" : "");
  for (const api::PeerServer& server : status->peer_servers) {
    text += fmt::format(", {} {}", server.name, server.version);
  }
  return text + "\n";
}

/// selected SERVICE: the pods that it sends clients to, Ready or not.
std::string selected(Stage& stage, Words& words) {
  const auto service = stage.world().object(kube::kServices, next(words));
  std::set<std::string> names;
  for (const auto& pod : stage.world().server.store().list(kube::kPods, World::kNamespace)) {
    if (kube::contains(kube::at(*pod, {"metadata", "labels"}),
                       kube::at(service, {"spec", "selector"}))) {
      names.insert(kube::key_of(*pod).name);
    }
  }
  return fmt::format("{}\n", fmt::join(names, " "));
}

}  // namespace worst_day

std::optional<std::string> perform_worst_day(Stage& stage,
                                             const std::string& name,
                                             std::istringstream& arguments) {
  static const std::map<std::string, std::string (*)(Stage&, std::istringstream&)> commands{
      {"recover", worst_day::recover},
      {"approve", worst_day::approve},
      {"until-recovery", worst_day::until_recovery},
      {"recovery", worst_day::recovery},
      {"damage-files", worst_day::damage},
      {"write", worst_day::write},
      {"has", worst_day::has},
      {"standby-of", worst_day::standby_of},
      {"link", worst_day::link},
      {"switch-over", worst_day::switch_over},
      {"rejoin", worst_day::rejoin},
      {"until-role", worst_day::until_role},
      {"until-ready", worst_day::until_ready},
      {"role", worst_day::role},
      {"selected", worst_day::selected},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional(found->second(stage, arguments));
}

}  // namespace baokeeper::scenario
