// What a story shows of its world.
#include "scenario/reading.hpp"
#include "scenario/stage.hpp"
#include "scenario/witness.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/diagnosis/diagnosis.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace baokeeper::scenario {

namespace {

std::string ways_out(const api::RankedProblem& problem) {
  std::string text;
  for (const api::WayOut& way : problem.ways) {
    text += fmt::format("  -> {}", enum_name(way.action));
    for (const std::string& part : {way.subject, way.value}) {
      text += part.empty() ? "" : " " + part;
    }
    text += way.when.empty() ? "\n" : " (" + way.when + ")\n";
  }
  return text;
}

}  // namespace

/// show NAME: phase and every condition. Degraded has the ways out of the first problem.
std::string Stage::show(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto object = world_.object(kube::kOpenBaoClusters, name);
  const auto& status = kube::object_at(object, {"status"});
  std::string text = fmt::format("phase {} ready {} leader {} version {}\n",
                                 kube::text_at(status, {"phase"}),
                                 kube::number_at(status, {"readyReplicas"}),
                                 kube::text_at(status, {"activeLeader"}),
                                 kube::text_at(status, {"currentVersion"}));
  for (const auto& condition : api::parse_conditions(kube::at(status, {"conditions"}))) {
    text += fmt::format("{}={} {}: {}\n",
                        condition.type,
                        api::to_string(condition.status),
                        condition.reason,
                        condition.message);
    if (condition.type == api::condition::kDegraded &&
        condition.status == api::ConditionStatus::True) {
      const auto listed = api::ranked_problems(status);
      text += listed.empty() ? "" : ways_out(listed.front());
    }
  }
  return text;
}

/// problems NAME: what `kubectl get` shows, and each entry of status.problems with its ways out.
std::string Stage::problems(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto object = world_.object(kube::kOpenBaoClusters, name);
  const auto& status = kube::object_at(object, {"status"});
  std::string text = fmt::format("reason {}\n", kube::text_at(status, {"reason"}));
  for (const auto& problem : api::ranked_problems(status)) {
    text += fmt::format("{} {}{}: {}\n",
                        enum_name(problem.problem_class),
                        problem.reason,
                        problem.needs_person ? ", needs a person" : "",
                        problem.message);
    text += ways_out(problem);
  }
  return text;
}

/// servers NAME: what each server is, and whether they are one cluster.
std::string Stage::servers(Arguments& arguments) {
  std::string name;
  arguments >> name;
  std::string text;
  std::set<const sim::RaftGroup*> groups;
  for (const auto* server : world_.fleet.servers(std::string(World::kNamespace) + "/" + name)) {
    text += fmt::format("{} {} health {}\n",
                        server->spec.key,
                        server->spec.version,
                        sim::Fleet::health_status(*server));
    if (server->data().group) {
      groups.insert(server->data().group.get());
    }
  }
  text += fmt::format("clusters {}\n", groups.size());
  for (const auto& violation : world_.fleet.monitor().violations()) {
    text += "VIOLATION " + violation + "\n";
  }
  return text;
}

/// audit-devices NAME: those in the data of its leader, and the servers that could not lead.
std::string Stage::audit_devices(Arguments& arguments) {
  std::string name;
  arguments >> name;
  std::string text;
  for (const auto* server : world_.fleet.servers(std::string(World::kNamespace) + "/" + name)) {
    if (sim::Fleet::is_active(*server)) {
      text += server->spec.key + " leads\n";
      const auto& storage = server->data().group->storage();
      const sim::Index index = server->data().applied_index;
      for (const auto& path : storage.list("sys/audit/", index)) {
        const auto device = storage.get("sys/audit/" + path, index).value_or(kube::Object());
        text += fmt::format(
            "  {} {}\n", path, kube::text_at(device.as_object(), {"options", "file_path"}));
      }
    } else if (const auto failure = server->unsealed ? sim::setup_failure(*server) : std::nullopt) {
      text += fmt::format("{} cannot lead: {}\n", server->spec.key, failure->error);
    }
  }
  return text.empty() ? "no leader\n" : text;
}

/// writes: what the operator wrote since the last time, status and Events aside; then forgets it.
std::string Stage::writes(Arguments&) {
  std::string text;
  for (const auto& entry : world_.writes()) {
    if (entry.resource != kube::kEvents && entry.subresource != "status") {
      text += entry.text() + "\n";
    }
  }
  world_.forget_trace();
  return text;
}

/// quiet DURATION: how many requests to the API server, questions to OpenBao servers and no-op
/// writes a settled world costs.
std::string Stage::quiet(Arguments& arguments) {
  std::string duration;
  arguments >> duration;
  const std::size_t before = world_.writes().size();
  const std::size_t requests = world_.life().api.requests();
  const std::size_t questions = world_.life().bao.journal().size();
  const async::TimePoint end = world_.clock.now() + duration_of(duration);
  wait([&] { return world_.clock.now() >= end; }, duration_of(duration));
  if (duration_of(duration) >= std::chrono::minutes{10}) {
    witness_settled(world_);
  }
  const auto now = world_.writes();
  std::string text = fmt::format("writes {}\nrequests {}\nquestions {}\n",
                                 now.size() - before,
                                 world_.life().api.requests() - requests,
                                 world_.life().bao.journal().size() - questions);
  for (std::size_t i = before; i < now.size(); ++i) {
    text += now[i].text() + "\n";
  }
  return text;
}

/// cost: the requests to the API server since the last time, Events aside, and the writes of status
/// among them; then forgets the writes. REQUIRES: the same operator has run since.
std::string Stage::cost(Arguments&) {
  const auto of_status =
      std::ranges::count(world_.writes(), "status", &sim::JournalEntry::subresource);
  const std::size_t all = world_.life().api.requests();
  world_.forget_trace();
  return fmt::format(
      "requests {}, of status {}\n", all - std::exchange(requests_told_, all), of_status);
}

/// objects KIND...: names of what exists in the namespace.
std::string Stage::objects(Arguments& arguments) {
  std::string kind, text;
  while (arguments >> kind) {
    sim::Request request;
    request.verb = sim::Verb::List;
    request.ref = ref(resource_of(kind), "");
    const auto reply = world_.server.perform(request);
    for (const auto& item : kube::array_at(reply.body, {"items"})) {
      text += fmt::format("{} {}\n", kind, kube::key_of(item.get_object()).name);
    }
  }
  return text;
}

/// data KIND NAME: the names of what is in its data.
std::string Stage::data(Arguments& arguments) {
  std::string kind, name, text;
  arguments >> kind >> name;
  for (const auto& member : kube::object_at(world_.object(resource_of(kind), name), {"data"})) {
    text += std::string(member.key()) + "\n";
  }
  return text;
}

/// images POD: of its containers, init containers first.
std::string Stage::images(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  const auto pod = world_.object(kube::kPods, name);
  for (const auto* kind : {"initContainers", "containers"}) {
    for (const auto& container : kube::array_at(pod, {"spec", kind})) {
      text += fmt::format("{}\n", kube::text_at(container.as_object(), {"image"}));
    }
  }
  return text;
}

/// annotation KIND NAME ANNOTATION: a hash, which a key made by chance goes into, by its number.
std::string Stage::annotation(Arguments& arguments) {
  std::string kind, name, annotation;
  arguments >> kind >> name >> annotation;
  const auto object = world_.object(resource_of(kind), name);
  const std::string text(kube::annotation_of(object, annotation));
  if (annotation.ends_with("-hash") && !text.empty()) {
    const auto known = hashes_.try_emplace(text, hashes_.size() + 1).first;
    return fmt::format("hash {}\n", known->second);
  }
  return fmt::format("{}\n", text.empty() ? "(none)" : text);
}

/// field KIND NAME POINTER: what the object has there ("/spec/ports"), as JSON.
std::string Stage::field(Arguments& arguments) {
  std::string kind, name, pointer;
  arguments >> kind >> name >> pointer;
  const kube::Object& found_object = world_.object(resource_of(kind), name);
  const kube::json::value object(found_object);
  boost::system::error_code missing;
  const auto* found = object.find_pointer(pointer, missing);
  return (found == nullptr ? "(none)" : kube::json::serialize(*found)) + "\n";
}

}  // namespace baokeeper::scenario
