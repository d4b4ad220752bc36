#include "fault/life/victims.hpp"

#include "fault/outage.hpp"

#include <algorithm>
#include <sstream>

namespace baokeeper::fault {
namespace {

const sim::Server* server_of(const Desk& desk, const std::string& pod) {
  return desk.world().fleet.find(std::string(scenario::World::kNamespace) + "/" + pod);
}

}  // namespace

std::string Victims::pod_called(const std::string& word) const {
  if (word == "JOB") {
    for (const auto& pod : unfinished_pods(desk_)) {
      if (!is_of_stateful_set(*pod)) {
        return kube::key_of(*pod).name;
      }
    }
    return pod_called("LEADER");
  }
  auto servers = servers_with_pods(desk_);
  if (word == "NEWEST") {
    std::ranges::sort(servers, {}, &sim::Server::started_at);
  } else {
    std::erase_if(servers, [&word](const sim::Server* server) {
      return sim::Fleet::is_active(*server) != (word == "LEADER");
    });
  }
  return servers.empty() ? "" : (word == "FIRST" ? servers.front() : servers.back())->node_id();
}

std::string Victims::node_of(const std::string& pod) const {
  return std::string(kube::text_at(desk_.world().object(kube::kPods, pod), {"spec", "nodeName"}));
}

std::optional<std::string> Victims::name_in(std::string line) const {
  for (const std::string word : {"LEADER", "FIRST", "LAST", "NEWEST", "JOB"}) {
    for (const std::string& whole : {"NODE-OF-" + word, word}) {
      for (auto at = line.find(whole); at != std::string::npos; at = line.find(whole)) {
        const std::string name = whole == word ? pod_called(word) : node_of(pod_called(word));
        if (name.empty()) {
          return std::nullopt;
        }
        line.replace(at, whole.size(), name);
      }
    }
  }
  return line;
}

bool Victims::has_copy_outside(const std::string& node) const {
  return std::ranges::any_of(servers_with_pods(desk_), [&](const sim::Server* server) {
    const auto& group = server->data().group;
    const sim::Member* member = group ? group->find(server->node_id()) : nullptr;
    return member != nullptr && member->voter && node_of(server->node_id()) != node &&
           server->data().last_index >= group->committed();
  });
}

bool Victims::may_suffer(const std::string& command) {
  std::istringstream words(command);
  std::string name, target, what;
  words >> name >> target >> what;
  const sim::Server* server = server_of(desk_, target);
  if (name == "wipe") {
    return !has_lost_a_node_ && !is_last_copy(desk_, *server);
  }
  if (name == "vote") {
    const auto& group = server->data().group;
    const sim::Member* member = group ? group->find(target) : nullptr;
    return member != nullptr && member->voter && group->has_quorum() &&
           !is_vote_needed(desk_, *group, *member);
  }
  if (name == "node" && what == "replaced" &&
      desk_.world().nodes().volume_label == sim::Nodes::kHostLabel) {
    return has_copy_outside(target) && !std::exchange(has_lost_a_node_, true);
  }
  return true;
}

std::shared_ptr<sim::DataDirectory> Victims::filled_by(const std::string& command) const {
  std::istringstream words(command);
  std::string name, pod;
  words >> name >> pod;
  return name == "fill" ? server_of(desk_, pod)->spec.data : nullptr;
}

}  // namespace baokeeper::fault
