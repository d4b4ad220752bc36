// Loads the objects in test/takeover as the operator that made them wrote them: under its field
// manager, so that taking fields over is part of every story.
#include "scenario/commands/taken_over_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/members.hpp"
#include "baokeeper/pki/issue.hpp"

#include <fmt/format.h>

#include <fstream>
#include <stdexcept>

namespace baokeeper::scenario {
namespace {

constexpr std::string_view kTheirManager = "openbao-operator";
constexpr std::string_view kTheirStatusManager = "openbao-status-controller";

/// The file's objects, with the stories' namespace instead of their own.
std::vector<kube::json::value> objects_of(const std::string& file) {
  std::ostringstream read;
  read << std::ifstream("test/takeover/" + file + ".yaml").rdbuf();
  std::string text = read.str();
  if (text.empty()) {
    throw std::runtime_error("no such file in test/takeover: " + file);
  }
  const std::string ns = World::kNamespace;
  const std::pair<std::string, std::string> places[] = {{"namespace: demo", "namespace: " + ns},
                                                        {"namespace=demo", "namespace=" + ns},
                                                        {".demo.svc", "." + ns + ".svc"},
                                                        {":demo:", ":" + ns + ":"}};
  for (const auto& [theirs, ours] : places) {
    for (auto at = text.find(theirs); at != std::string::npos; at = text.find(theirs, at)) {
      text.replace(at, theirs.size(), ours);
      at += ours.size();
    }
  }
  return sim::read_yaml(text);
}

/// What its releases with read replicas (0.6, by their source) do otherwise: servers carry a
/// component and a pool, and the pool is in the selector, which nobody can change.
void put_into_pool(kube::Object& set, std::string_view pool) {
  kube::make_at(set, {"spec", "selector", "matchLabels"})[api::kPoolLabel] = pool;
  kube::Object& labels = kube::make_at(set, {"spec", "template", "metadata", "labels"});
  labels[api::kPoolLabel] = pool;
  labels[api::kComponentLabel] = api::kServerComponent;
}

/// Their StatefulSet, from that of the voters.
kube::Object read_replicas_beside(kube::Object set, const kube::Object& cluster) {
  const std::string name = kube::key_of(cluster).name;
  kube::make_at(set, {"metadata"})["name"] = name + "-read";
  kube::make_at(set, {"spec"})["replicas"] =
      kube::at(cluster, {"spec", "readReplicas", "replicas"});
  put_into_pool(set, api::kReadPool);
  for (auto& volume : kube::make_at(set, {"spec", "template", "spec"})["volumes"].as_array()) {
    if (kube::text_at(volume.as_object(), {"name"}) == "config") {
      kube::make_at(volume.as_object(), {"configMap"})["name"] = name + "-config-read";
    }
  }
  return set;
}

/// `object` as those releases write it, and what they put beside it.
std::vector<kube::Object> with_pools(kube::Object object, const kube::Object& cluster) {
  const auto kind = kube::text_at(object, {"kind"});
  const bool reads = kube::number_at(cluster, {"spec", "readReplicas", "replicas"}) > 0;
  std::vector<kube::Object> objects{object};
  if (kind == "StatefulSet") {
    put_into_pool(objects.front(), "voter");
    if (reads) {
      objects.push_back(read_replicas_beside(object, cluster));
    }
  } else if (reads && kube::key_of(object).name == kube::key_of(cluster).name + "-config") {
    kube::Object& map = objects.emplace_back(object);
    kube::make_at(map, {"metadata"})["name"] = kube::key_of(object).name + "-read";
    kube::make_at(map, {"data"})["config.hcl"] =
        joining_without_vote(std::string(kube::text_at(object, {"data", "config.hcl"})));
  }
  return objects;
}

void put(kube::Object& secret, const std::string& key, const std::string& value) {
  kube::make_at(secret, {"data"})[key] = base64_encode(value);
}

/// Real ones instead of the words in the file.
void fill_secret(kube::Object& secret,
                 const std::string& cluster,
                 const pki::KeyPair& authority,
                 pki::Time now) {
  const std::string name = kube::key_of(secret).name;
  if (name == cluster + "-tls-ca") {
    put(secret, "ca.crt", authority.certificate_pem);
    put(secret, "ca.key", authority.key_pem.reveal());
  } else if (name == cluster + "-tls-server") {
    const auto ns = fmt::format("{}.{}.svc", cluster, World::kNamespace);
    const pki::SubjectNames names{
        {"localhost", ns, "*." + ns, fmt::format("openbao-cluster-{}.local", cluster)},
        {"127.0.0.1", "::1"}};
    const auto server = pki::issue_server_certificate(authority, names, ns, now).value();
    put(secret, "ca.crt", authority.certificate_pem);
    put(secret, "tls.crt", server.certificate_pem);
    put(secret, "tls.key", server.key_pem.reveal());
  } else if (name == cluster + "-unseal-key") {
    put(secret, "key", std::string(32, 'k'));
  }
}

/// Its owner has another UID here.
void own_by(kube::Object& object, const kube::Object& cluster) {
  auto* owners = kube::make_at(object, {"metadata"}).if_contains("ownerReferences");
  if (owners != nullptr) {
    for (auto& owner : owners->as_array()) {
      owner.as_object()["uid"] = kube::uid_of(cluster);
    }
  }
}

/// The others it created.
bool is_applied(const kube::Resource& resource) {
  return resource != kube::kSecrets && resource != kube::kPersistentVolumeClaims;
}

void apply(World& world, const kube::Ref& ref, kube::Object object) {
  sim::Request request;
  request.verb = sim::Verb::Apply;
  request.ref = ref;
  request.body = std::move(object);
  request.write.field_manager = kTheirManager;
  request.write.force = true;
  const auto reply = world.server.perform(request);
  if (!reply.ok()) {
    throw std::runtime_error(ref.text() + ": " + error_of(reply).message);
  }
}

/// By name: its UID and how often its container restarted.
std::map<std::string, std::string> lives(World& world) {
  std::map<std::string, std::string> found;
  for (const auto& pod : world.server.store().list(kube::kPods, World::kNamespace)) {
    std::string life(kube::uid_of(*pod));
    for (const auto& status : kube::array_at(*pod, {"status", "containerStatuses"})) {
      life += fmt::format(" {}", kube::number_at(status.as_object(), {"restartCount"}));
    }
    found.emplace(kube::key_of(*pod).name, std::move(life));
  }
  return found;
}

std::int64_t count_ready(World& world, const std::string& cluster) {
  std::int64_t ready = 0;
  for (const auto& set : world.server.store().list(kube::kStatefulSets, World::kNamespace)) {
    if (kube::label_of(*set, api::kClusterLabel) == cluster) {
      ready += kube::number_at(*set, {"status", "readyReplicas"});
    }
  }
  return ready;
}

}  // namespace

std::optional<std::string> TakenOverCommands::perform(const std::string& name,
                                                      std::istringstream& arguments) {
  using Command = std::string (TakenOverCommands::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"made-by-another", &TakenOverCommands::load},
      {"half-upgraded", &TakenOverCommands::upgrade},
      {"another-ran-again", &TakenOverCommands::run_again},
      {"restarts", &TakenOverCommands::restarts},
      {"owners", &TakenOverCommands::owners},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional((this->*found->second)(arguments));
}

/// made-by-another FILE [JSON]: no operator runs, and the cluster of test/takeover/FILE.yaml does;
/// members of the JSON are in its spec, too. FILE+pools: as a release with read replicas makes it.
std::string TakenOverCommands::load(Arguments& arguments) {
  std::string file;
  arguments >> file;
  const bool pools = file.ends_with("+pools");
  file = file.substr(0, file.find('+'));
  const std::string more = rest_of(arguments);
  World& world = stage_.world();
  if (world.operator_runs()) {
    world.crash_operator();
  }
  const pki::Time now = world.clock.wall_now();
  kube::Object cluster, token;
  std::optional<pki::KeyPair> authority;
  for (auto& document : objects_of(file)) {
    kube::Object& object = document.as_object();
    const kube::Ref ref{resource_of(std::string(kube::text_at(object, {"kind"}))),
                        kube::key_of(object)};
    if (ref.resource == kube::kOpenBaoClusters) {
      authority = pki::generate_ca(ref.key.name, now).value();
      kube::make_at(object, {"metadata"}).erase("uid");
      for (const auto& member : more.empty() ? kube::Object() : parse_object(more)) {
        kube::make_at(object, {"spec"})[member.key()] = member.value();
      }
      const kube::Object status = kube::object_at(object, {"status"});
      cluster = world.server.add(ref, std::move(object), "kubectl-create");
      const auto tell = [&status](kube::Object& made) { made["status"] = status; };
      world.server.edit(ref, tell, "status", std::string(kTheirStatusManager));
      continue;
    }
    own_by(object, cluster);
    if (ref.resource == kube::kSecrets) {
      fill_secret(object, kube::key_of(cluster).name, *authority, now);
    }
    if (ref.key.name == kube::key_of(cluster).name + "-root-token") {
      token = std::move(object);  // there is none yet
    } else if (is_applied(ref.resource) && pools) {
      for (auto& written : with_pools(std::move(object), cluster)) {
        const kube::Ref where{ref.resource, kube::key_of(written)};
        apply(world, where, std::move(written));
      }
    } else if (is_applied(ref.resource)) {
      apply(world, ref, std::move(object));
    } else {
      world.server.add(ref, std::move(object), std::string(kTheirManager));
    }
  }
  return start_servers(cluster, std::move(token));
}

/// Until all are Ready. What the other operator did first: it initialised the first one.
std::string TakenOverCommands::start_servers(const kube::Object& cluster, kube::Object token) {
  World& world = stage_.world();
  const std::string name = kube::key_of(cluster).name;
  if (!token.empty()) {
    const std::string key = fmt::format("{}/{}-0", World::kNamespace, name);
    const auto serves = [&] {
      const auto* server = world.fleet.find(key);
      return server != nullptr && server->serving();
    };
    if (!stage_.wait(serves, std::chrono::minutes{10})) {
      return key + " did not answer in 10m\n";
    }
    auto& server = *world.fleet.find(key);
    const auto group = world.fleet.initialize(server);
    put(token, "token", world.fleet.root_token(*group, server.data().last_index));
    const kube::Ref ref{kube::kSecrets, kube::key_of(token)};
    world.server.add(ref, std::move(token), std::string(kTheirManager));
  }
  const auto wanted = kube::number_at(cluster, {"spec", "replicas"}) +
                      kube::number_at(cluster, {"spec", "readReplicas", "replicas"});
  const auto ready = [&] { return count_ready(world, name) == wanted; };
  if (!stage_.wait(ready, std::chrono::minutes{20})) {
    return fmt::format("{} of {} servers are Ready after 20m\n", count_ready(world, name), wanted);
  }
  pods_ = lives(world);
  return {};
}

/// half-upgraded NAME VERSION PARTITION: how far the other operator came with an upgrade that a
/// person asked it for. Pods from PARTITION up have the version.
std::string TakenOverCommands::upgrade(Arguments& arguments) {
  std::string name, version;
  int partition = 0;
  arguments >> name >> version >> partition;
  World& world = stage_.world();
  const std::string image = "openbao/openbao:" + version;
  const kube::Ref cluster = ref(kube::kOpenBaoClusters, name);
  std::string before;
  const auto ask = [&](kube::Object& object) {
    kube::Object& spec = kube::make_at(object, {"spec"});
    before = kube::text_at(spec, {"version"});
    spec["version"] = version;
    spec["image"] = image;
  };
  world.server.edit(cluster, ask, {}, "user");
  const auto tell = [&](kube::Object& object) {
    kube::make_at(object, {"status"})["upgrade"] = {{"fromVersion", before},
                                                    {"targetVersion", version},
                                                    {"currentPartition", partition},
                                                    {"startedAt", world.server.timestamp()}};
  };
  world.server.edit(cluster, tell, "status", std::string(kTheirStatusManager));
  const auto set = world.object(kube::kStatefulSets, name);
  kube::json::array containers = kube::array_at(set, {"spec", "template", "spec", "containers"});
  containers.at(0).as_object()["image"] = image;
  kube::Object patch;
  kube::make_at(patch, {"spec", "updateStrategy", "rollingUpdate"})["partition"] = partition;
  kube::make_at(patch, {"spec", "template", "spec"})["containers"] = std::move(containers);
  stage_.perform("tamper StatefulSet " + name + " " + kube::json::serialize(patch));
  return stage_.perform("run 2m");
}

/// another-ran-again FILE: somebody started the other operator, and it applied its StatefulSet.
std::string TakenOverCommands::run_again(Arguments& arguments) {
  std::string file;
  arguments >> file;
  World& world = stage_.world();
  world.crash_operator();
  for (auto& document : objects_of(file)) {
    kube::Object& object = document.as_object();
    if (kube::text_at(object, {"kind"}) == "StatefulSet") {
      const kube::Ref set{kube::kStatefulSets, kube::key_of(object)};
      own_by(object, world.object(kube::kOpenBaoClusters, set.key.name));
      apply(world, set, std::move(object));
    }
  }
  return {};
}

/// restarts: which pods are not as they were under the other operator.
std::string TakenOverCommands::restarts(Arguments&) {
  std::string text;
  for (const auto& [pod, life] : lives(stage_.world())) {
    const auto before = pods_.find(pod);
    text += before == pods_.end() ? pod + " is new\n" : "";
    text += before != pods_.end() && before->second != life ? pod + " has restarted\n" : "";
  }
  return text.empty() ? "none has restarted\n" : text;
}

/// owners KIND NAME: the field managers that applied something to it.
std::string TakenOverCommands::owners(Arguments& arguments) {
  std::string kind, name, text;
  arguments >> kind >> name;
  const auto object = stage_.world().object(resource_of(kind), name);
  for (const auto& entry : kube::array_at(object, {"metadata", "managedFields"})) {
    if (kube::text_at(entry.as_object(), {"operation"}) == "Apply") {
      text += std::string(kube::text_at(entry.as_object(), {"manager"})) + "\n";
    }
  }
  return text;
}

}  // namespace baokeeper::scenario
