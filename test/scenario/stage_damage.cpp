// What happens to servers, volumes and what lies around them.
#include "scenario/reading.hpp"
#include "scenario/stage.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/volume_room.hpp"

#include <fmt/format.h>

#include <fstream>
#include <stdexcept>

namespace baokeeper::scenario {

/// kill-server POD: SIGKILL of the server's process.
std::string Stage::kill_server(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  world_.kubelet().kill_server({World::kNamespace, pod});
  return {};
}

/// tear-seal-move POD: of the next move to another seal, its volume gets only the first write.
std::string Stage::tear_seal_move(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  world_.fleet.find(fmt::format("{}/{}", World::kNamespace, pod))->data().tears_in_move = true;
  return {};
}

/// busy NAME TIMES KIND OBJECT: a tenant changes its cluster's configuration every 10 ms; in the
/// middle somebody deletes an object of a neighbour: how long that is away.
std::string Stage::busy(Arguments& arguments) {
  std::string name, kind, object;
  int times = 0;
  arguments >> name >> times >> kind >> object;
  constexpr std::chrono::milliseconds kPause{10};
  std::chrono::milliseconds away{-1};
  for (int count = 0; count < times; ++count) {
    perform(fmt::format(R"(edit {} {{"spec": {{"configuration": {{"logLevel": "{}"}}}}}})",
                        name,
                        count % 2 == 0 ? "debug" : "info"));
    if (count == times / 2) {
      perform("delete " + kind + " " + object);
      away = kPause * 0;
    }
    perform("run 10ms");
    const bool gone = away.count() >= 0 && world_.object(resource_of(kind), object).empty();
    away += gone ? kPause : kPause * 0;
  }
  return fmt::format("{} {} was away for at most {} ms\n", kind, object, (away + kPause).count());
}

/// annotate NAME BYTES: as much as the API server takes, or more.
std::string Stage::annotate(Arguments& arguments) {
  std::string name;
  std::size_t size = 0;
  arguments >> name >> size;
  return perform(
      fmt::format(R"(edit {} {{"metadata": {{"annotations": {{"example.org/notes": "{}"}}}}}})",
                  name,
                  std::string(size, 'x')));
}

/// status-by-others NAME JSON: what somebody else, an earlier operator for example, wrote there.
/// The JSON is merged into status; lists are replaced.
std::string Stage::status_by_others(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const kube::Object patch = parse_object(rest_of(arguments));
  edit_status(name, [&patch](kube::Object& status) { merge(status, patch); });
  return {};
}

/// accepted-earlier NAME: a release with fewer rules has looked at today's spec, and found it good.
std::string Stage::accepted_earlier(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto generation =
      kube::number_at(world_.object(kube::kOpenBaoClusters, name), {"metadata", "generation"});
  edit_status(name, [generation](kube::Object& status) {
    status["observedGeneration"] = generation;
    for (auto& condition : status["conditions"].as_array()) {
      condition.as_object()["observedGeneration"] = generation;
    }
  });
  return {};
}

/// seal POD: somebody seals the server; it stays so until it is started again.
std::string Stage::seal(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  world_.fleet.seal(std::string(World::kNamespace) + "/" + pod);
  return {};
}

/// refuse-keys [no]: the seal of a new cluster takes no keys, because the PIN is wrong for example.
std::string Stage::refuse_keys(Arguments& arguments) {
  std::string no;
  arguments >> no;
  world_.fleet.refuse_keys(no.empty());
  return {};
}

/// give-recovery-key POD: somebody opens a server that was started with two seals.
std::string Stage::give_recovery_key(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  world_.fleet.open_with_keys(*world_.fleet.find(std::string(World::kNamespace) + "/" + pod));
  return {};
}

/// remove-peer POD: somebody removes a running server from Raft.
std::string Stage::remove_peer(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  auto* server = world_.fleet.find(std::string(World::kNamespace) + "/" + pod);
  if (server == nullptr || !server->data().group) {
    return "not there\n";
  }
  if (server->data().group->leader() == nullptr) {
    return "nobody leads\n";
  }
  server->data().group->remove(pod);
  return {};
}

/// raft-names NAME NAMESPACE: the servers' names in the data become those of this namespace: it was
/// copied from there, or a person gave Raft new names.
std::string Stage::raft_names(Arguments& arguments) {
  std::string name, ns;
  arguments >> name >> ns;
  for (const auto* server : world_.fleet.servers(std::string(World::kNamespace) + "/" + name)) {
    if (server->data().group) {
      server->data().group->readdress([&](const sim::Member& member) {
        const auto host = member.address.substr(0, member.address.find('.'));
        return fmt::format("{}.{}.{}.svc:8201", host, name, ns);
      });
      return {};
    }
  }
  return "no data\n";
}

/// full-nodes [POD...]: no node takes these pods any more; without a name, every pod again.
std::string Stage::full_nodes(Arguments& arguments) {
  std::string pod;
  world_.kubelet().unschedulable.clear();
  while (arguments >> pod) {
    world_.kubelet().unschedulable.insert(pod);
  }
  return {};
}

/// one-node: all pods from now on share a node, and so what its kubelet knows of their Secrets.
std::string Stage::one_node(Arguments&) {
  world_.kubelet().keep_one_node();
  return {};
}

/// earlier-pods: those that are made from now on are of a release whose pods do not tell how full
/// their volumes are.
std::string Stage::earlier_pods(Arguments&) {
  world_.kubelet().earlier_release = true;
  return {};
}

/// fill POD PERCENT: so much is left free on its data volume. `pod run` tells by an annotation of
/// the pod when that is little.
std::string Stage::fill(Arguments& arguments) {
  const Invariants::ByHand pod_itself(invariants_);
  std::string pod;
  std::uint64_t percent = 0;
  arguments >> pod >> percent;
  auto* server = world_.fleet.find(std::string(World::kNamespace) + "/" + pod);
  if (server == nullptr) {
    return "not there\n";
  }
  server->data().free_percent = static_cast<int>(percent);
  if (!world_.kubelet().earlier_release) {
    const std::string word(to_string(volume_room(1000, percent * 10)));
    const auto tell = [&word, percent](kube::Object& object) {
      auto& annotations = kube::make_at(object, {"metadata", "annotations"});
      annotations[kVolumeFreeAnnotation] = std::to_string(percent * 10'000'000);  // of a gigabyte
      word.empty() ? static_cast<void>(annotations.erase(kVolumeRoomAnnotation))
                   : static_cast<void>(annotations[kVolumeRoomAnnotation] = word);
    };
    world_.server.edit(ref(kube::kPods, pod), tell, {}, "server");
  }
  return {};
}

/// room-for POD MEMORY: no node has more left for it. POD may end with "*".
std::string Stage::room_for(Arguments& arguments) {
  std::string pod, memory;
  arguments >> pod >> memory;
  world_.kubelet().room[pod] = memory;
  return {};
}

/// sign-image IMAGE KEY CONTENT: as cosign does, with the key whose public part has this word. The
/// image's digest is 64 times the character CONTENT.
std::string Stage::sign_image(Arguments& arguments) {
  std::string image, key;
  char content = '0';
  arguments >> image >> key >> content;
  world_.registries.sign(image, key, content);
  return {};
}

/// registries away|back|asked: none answers, all do, or how often they were asked.
std::string Stage::registries(Arguments& arguments) {
  std::string what;
  arguments >> what;
  if (what == "asked") {
    return fmt::format("asked {}\n", world_.registries.asked);
  }
  world_.registries.answer(what == "back");
  return {};
}

/// needs-memory POD [MEMORY [to-lead]]: so much, from its next look on, or only while it leads;
/// without it, any limit is enough.
std::string Stage::needs_memory(Arguments& arguments) {
  std::string pod, memory, when;
  arguments >> pod >> memory >> when;
  auto& kubelet = world_.kubelet();
  kubelet.needed.erase(pod);
  kubelet.needed_to_lead.erase(pod);
  if (!memory.empty()) {
    (when == "to-lead" ? kubelet.needed_to_lead : kubelet.needed)[pod] = memory;
  }
  return {};
}

/// interrupt-join POD: SIGKILL of its server in the first moment of its join, after the leader has
/// listed it and before the stored keys have reached it.
std::string Stage::interrupt_join(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  const std::string key = std::string(World::kNamespace) + "/" + pod;
  const bool joining = wait(
      [&] {
        const auto* server = world_.fleet.find(key);
        return server && server->serving() && server->data().group && !server->data().has_keys;
      },
      std::chrono::minutes{10});
  if (!joining) {
    return pod + " did not join in 10m\n";
  }
  world_.kubelet().kill_server({World::kNamespace, pod});
  return {};
}

/// wipe POD: its claim and pod are deleted; the volume that comes back is empty.
std::string Stage::wipe(Arguments& arguments) {
  const Invariants::ByHand person(invariants_);
  std::string pod;
  arguments >> pod;
  world_.server.remove(ref(kube::kPersistentVolumeClaims, "data-" + pod));
  kube::DeleteOptions options;
  options.grace_seconds = 0;
  world_.server.remove(ref(kube::kPods, pod), options);
  return {};
}

/// accept-loss NAME: a person gives the word that status asks for. It is random, so no story can
/// name it.
std::string Stage::accept_loss(Arguments& arguments) {
  const Invariants::ByHand person(invariants_);
  std::string name;
  arguments >> name;
  const auto object = world_.object(kube::kOpenBaoClusters, name);
  const std::string word(kube::text_at(object, {"status", "workload", "dataLoss", "nonce"}));
  world_.server.edit(
      ref(kube::kOpenBaoClusters, name),
      [&](kube::Object& cluster) {
        kube::make_at(cluster, {"metadata", "annotations"})[api::kAcknowledgeLossAnnotation] = word;
      },
      {},
      "user");
  return word.empty() ? "status asks for no word\n" : "";
}

/// initialize POD: a person does, as soon as its server answers, and keeps the token.
std::string Stage::initialize(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  const std::string key = std::string(World::kNamespace) + "/" + pod;
  const auto serves = [&] {
    const auto* server = world_.fleet.find(key);
    return server != nullptr && server->serving() && !server->data().group;
  };
  if (!wait(serves, std::chrono::minutes{10})) {
    return pod + " did not answer in 10m\n";
  }
  world_.fleet.initialize(*world_.fleet.find(key));
  return {};
}

/// spoil init-answer | init-hangs | unseal-answer | term-at-init | self-init PATH | image IMAGE |
/// secret [NAME]: what goes wrong at the servers and nodes, or while they are asked. The Secret's
/// name is said to be taken, though nothing is there, until `spoil secret` names none.
std::string Stage::spoil(Arguments& arguments) {
  std::string what, argument;
  arguments >> what >> argument;
  if (what == "init-answer") {
    lose_answer_of_ = "sys/init";  // of the next one, whichever life of the operator sends it
  } else if (what == "init-hangs") {
    hangs_at_init_ = true;
  } else if (what == "unseal-answer") {
    lose_answer_of_ = "sys/unseal";
  } else if (what == "secret") {
    taken_ = argument;
  } else if (what == "term-at-init") {
    term_at_init_ = true;
  } else if (what == "self-init") {
    world_.fleet.fail_self_init(argument);
  } else if (what == "image") {
    world_.kubelet().images().break_image(argument);
  } else {
    throw std::runtime_error("spoil what? " + what);
  }
  return {};
}

/// secret NAME JSON: a Secret that is not ours.
std::string Stage::secret(Arguments& arguments) {
  std::string name;
  arguments >> name;
  world_.server.add(ref(kube::kSecrets, name), parse_object(rest_of(arguments)), "somebody");
  return {};
}

/// schema [FIELD]: the API's definition of clusters lacks a field of status, as
/// "workload/initialization"; without one it is ours again.
std::string Stage::schema(Arguments& arguments) {
  std::string field;
  arguments >> field;
  std::ostringstream text;
  text << std::ifstream("config/crd/openbaoclusters.yaml").rdbuf();
  kube::json::value definition = sim::read_yaml(text.str()).front();
  std::string pointer = "/spec/versions/0/schema/openAPIV3Schema/properties/status";
  std::istringstream path(field);
  for (std::string name; std::getline(path, name, '/'); pointer += "/" + name) {
    pointer += "/properties";
    auto& properties = definition.at_pointer(pointer).as_object();
    if (path.eof() && properties.erase(name) == 0) {
      throw std::runtime_error("no such field of status: " + field);
    }
  }
  const kube::Ref crds{kube::kCustomResourceDefinitions, {"", "openbaoclusters.openbao.org"}};
  world_.server.remove(crds);
  world_.server.add(crds, std::move(definition.as_object()), "somebody");
  return {};
}

/// account NAME: a ServiceAccount that somebody made.
std::string Stage::account(Arguments& arguments) {
  std::string name;
  arguments >> name;
  world_.server.add(ref(kube::kServiceAccounts, name), kube::Object{}, "somebody");
  return {};
}

/// claim NAME CLUSTER: the StatefulSet controller makes a volume, late.
std::string Stage::claim(Arguments& arguments) {
  std::string name, cluster;
  arguments >> name >> cluster;
  kube::Object body;
  kube::make_at(body, {"metadata"})["labels"] = api::base_labels(cluster);
  kube::Object& spec = kube::make_at(body, {"spec"});
  spec["accessModes"] = kube::json::array{"ReadWriteOnce"};
  kube::make_at(spec, {"resources", "requests"})["storage"] = "1Gi";
  world_.server.add(ref(kube::kPersistentVolumeClaims, name), std::move(body), "somebody");
  return {};
}

/// signing-key published | signs | done: how far the API server's change of its signing key is.
std::string Stage::signing_key(Arguments& arguments) {
  using enum sim::TokenIssuer::KeyChange;
  static const std::map<std::string, sim::TokenIssuer::KeyChange> steps = {
      {"published", Published}, {"signs", Signs}, {"done", Done}};
  std::string step;
  arguments >> step;
  world_.server.tokens().key_change = steps.at(step);
  return {};
}

/// another-kubernetes [ACCOUNT]: tokens have another issuer and signing key from now on. The
/// operator is a new one, with this ServiceAccount if one is named.
std::string Stage::another_kubernetes(Arguments& arguments) {
  world_.server.tokens().become_another();
  world_.fleet.give_up_volumes();
  if (std::string account; arguments >> account) {
    world_.options.settings.operator_service_account = account;
    world_.server.add(
        {kube::kServiceAccounts, {world_.options.settings.operator_namespace, account}},
        kube::Object{},
        "somebody");
  }
  return perform("restart-operator");
}

}  // namespace baokeeper::scenario
