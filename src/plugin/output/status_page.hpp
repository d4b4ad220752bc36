// How clusters stand, as text for a terminal and as JSON for scripts. Pure.
#pragma once

#include "../access/manifests.hpp"
#include "../servers.hpp"
#include "../view.hpp"
#include "../watched.hpp"
#include "text.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin {

/// Everything that a page about one cluster is made from.
struct Seen {
  Object cluster;
  std::vector<Server> servers;
  std::vector<std::string> notes;  // what could not be asked, and which right is missing
  Time now;
  std::string flags;  // as view_of() takes them
  Manifests manifests;
  Absence absence{};
};

/// One line for each cluster of a list; with their namespaces where `everywhere`.
std::string status_list(const kube::json::array& clusters,
                        const std::string& flags,
                        bool everywhere,
                        Time now,
                        const Style& style);

/// The page about one cluster. Its last paragraph begins with "next:".
std::string status_page(const Seen& seen, const Style& style);

Object status_json(const Seen& seen);
Object status_list_json(const kube::json::array& clusters);

}  // namespace baokeeper::plugin
