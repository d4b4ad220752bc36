// The servers of a cluster, from their pods and from what each says of itself. Pure.
#pragma once

#include "view.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::plugin {

struct Server {
  std::string name;
  std::string role;     // "leader", "standby", "new", "leaving"; "-" while it does not serve
  std::string version;  // "-" while it does not say
  std::string state;    // "ready", or what is in the way
  std::optional<std::int64_t> behind;  // Raft entries that the leader has and it has not
  bool is_silent = false;              // other servers have answered, and this one has not
};

/// Pods of Jobs carry the cluster's label, too.
bool is_server(const Object& pod);

/// `answers`: what `bao status -format=json` said in each pod that was asked; pods may be missing.
std::vector<Server> servers_of(const Object& cluster,
                               const kube::json::array& pods,
                               const std::map<std::string, Object>& answers);

}  // namespace baokeeper::plugin
