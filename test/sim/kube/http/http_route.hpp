// An HTTP request of the Kubernetes API as a Request of the in-memory server. Pure.
// Source: kubernetes.io/docs/reference/using-api/api-concepts and apiserver/pkg/endpoints.
#pragma once

#include "sim/kube/request.hpp"
#include "sim/kube/resource_table.hpp"

#include "baokeeper/net/http_message.hpp"

#include <map>
#include <string>
#include <variant>

namespace baokeeper::sim {

struct Route {
  Request request;  // verb Watch: see `watch`
  kube::WatchOptions watch;
  bool allow_bookmarks = false;
  bool as_table = false;       // kubectl asks for rows to print
  bool core_events = false;    // of the core group, which stores none
  bool whole_objects = false;  // in each row, to sort them by
};

/// What `request` asks for, or the answer that refuses it (404, 405, 400, 415).
std::variant<Route, Reply> route_of(const net::HttpRequest& request,
                                    const ResourceTable& resources);

/// Path and decoded query parameters of a request target.
struct Target {
  std::string path;
  std::map<std::string, std::string> query;
};
Target parse_target(std::string_view text);

}  // namespace baokeeper::sim
