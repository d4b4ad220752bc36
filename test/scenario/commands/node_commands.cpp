#include "scenario/commands/node_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <stdexcept>

namespace baokeeper::scenario {
namespace {

/// A story that names no workers has three, in three zones.
sim::Nodes& workers_of(Stage& stage) {
  sim::Nodes& nodes = stage.world().nodes();
  if (nodes.empty()) {
    for (const auto* zone : {"a", "b", "c"}) {
      nodes.add(zone);
    }
  }
  return nodes;
}

/// workers ZONE...: one more worker in each of these zones. They are called node-0, node-1 and on.
std::string add_workers(Stage& stage, std::istringstream& arguments) {
  for (std::string zone; arguments >> zone;) {
    stage.world().nodes().add(zone);
  }
  return {};
}

/// volumes-bound zone|host|nowhere: where a volume can be mounted after its first use.
std::string volumes_bound(Stage& stage, std::istringstream& arguments) {
  static const std::map<std::string, std::string> labels = {
      {"zone", sim::Nodes::kZoneLabel}, {"host", sim::Nodes::kHostLabel}, {"nowhere", ""}};
  workers_of(stage).volume_label = labels.at(rest_of(arguments));
  return {};
}

/// jobs-go-to NODE: the scheduler prefers it for every pod that has no volume.
std::string jobs_go_to(Stage& stage, std::istringstream& arguments) {
  arguments >> workers_of(stage).favourite;
  return {};
}

/// autopilot-admission: as on GKE Autopilot, a StatefulSet with a required anti-affinity is
/// refused.
std::string autopilot_admission(Stage& stage, std::istringstream& /*arguments*/) {
  stage.world().server.authorize = [](const sim::Request& request) -> std::optional<sim::Reply> {
    const auto& apart =
        kube::object_at(request.body, {"spec", "template", "spec", "affinity", "podAntiAffinity"});
    if (!apart.contains("requiredDuringSchedulingIgnoredDuringExecution")) {
      return std::nullopt;
    }
    return sim::failure(
        400,
        "BadRequest",
        "denied by autogke-pod-limit-constraints: cpu requests '100m' is lower than "
        "the Autopilot minimum required of '500m' for using pod anti affinity");
  };
  return {};
}

/// node NODE dies | cut-off | pods-cut-off | unheard | cordoned | drained [LIMIT] | back | deleted
/// | replaced | reserved. A drain is waited for, by default for five minutes, and goes on until the
/// node is back. A node that is replaced is deleted, and a new one comes in its zone. A reserved
/// one is a control plane. Of an unheard one only the kubelet is cut off.
std::string node_event(Stage& stage, std::istringstream& arguments) {
  sim::Nodes& nodes = workers_of(stage);
  std::string node, what, limit = "5m";
  arguments >> node >> what >> limit;
  if (!nodes.has(node)) {
    throw std::runtime_error("no such node: " + node);
  }
  if (what == "dies") {
    nodes.power_off(node);
  } else if (what == "cut-off") {
    nodes.cut_off(node);
  } else if (what == "pods-cut-off") {
    nodes.cut_pods_off(node);
  } else if (what == "unheard") {
    nodes.go_unheard(node);
  } else if (what == "cordoned") {
    nodes.cordon(node);
  } else if (what == "reserved") {
    nodes.reserve(node);
  } else if (what == "back") {
    nodes.bring_back(node);
  } else if (what == "deleted") {
    nodes.remove(node);
  } else if (what == "replaced") {
    nodes.remove(node);
    nodes.add(nodes.zone_of(node));
  } else if (what == "drained") {
    nodes.drain(node);
    if (duration_of(limit) > async::Duration::zero() &&
        !stage.wait([&] { return nodes.undrained(node).empty(); }, duration_of(limit))) {
      return fmt::format("the drain waits for {}\n", fmt::join(nodes.undrained(node), " "));
    }
  } else {
    throw std::runtime_error("what happens to the node? " + what);
  }
  return {};
}

/// servers-reach-kubernetes no|yes: whether their pods get answers from the API server.
std::string servers_reach_kubernetes(Stage& stage, std::istringstream& arguments) {
  stage.world().fleet.lose_kubernetes(rest_of(arguments) == "no");
  return {};
}

/// placement: the node of each server's pod, and what Kubernetes knows of that pod.
std::string show_placement(Stage& stage, std::istringstream& /*arguments*/) {
  std::string text;
  for (const auto& pod : stage.world().server.store().list(kube::kPods, World::kNamespace)) {
    if (sim::controlling(kube::kStatefulSets, *pod).key.name.empty()) {
      continue;
    }
    const bool ready = std::ranges::any_of(
        kube::array_at(*pod, {"status", "conditions"}),
        [](const auto& one) { return one.at("type") == "Ready" && one.at("status") == "True"; });
    const auto node = kube::text_at(*pod, {"spec", "nodeName"});
    text += fmt::format("{} on {}: {}{}{}\n",
                        kube::key_of(*pod).name,
                        node.empty() ? "no node" : node,
                        ready ? "Ready" : "not Ready",
                        kube::label_of(*pod, "openbao-active") == "true" ? ", active" : "",
                        kube::is_deleting(*pod) ? ", Terminating" : "");
  }
  return text;
}

}  // namespace

std::optional<std::string> perform_node_command(Stage& stage,
                                                const std::string& name,
                                                std::istringstream& arguments) {
  using Command = std::string (*)(Stage&, std::istringstream&);
  static const std::map<std::string, Command> commands = {
      {"workers", add_workers},
      {"volumes-bound", volumes_bound},
      {"jobs-go-to", jobs_go_to},
      {"autopilot-admission", autopilot_admission},
      {"node", node_event},
      {"servers-reach-kubernetes", servers_reach_kubernetes},
      {"placement", show_placement}};
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional(found->second(stage, arguments));
}

}  // namespace baokeeper::scenario
