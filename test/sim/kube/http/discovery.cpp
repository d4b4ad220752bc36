#include "sim/kube/http/discovery.hpp"

#include "sim/kube/kinds.hpp"

#include <fmt/format.h>

#include <map>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

json::object version_entry(const Resource& resource) {
  return {{"groupVersion", resource.api_version()}, {"version", resource.version}};
}

Object groups(const ResourceTable& resources) {
  std::map<std::string_view, json::array> versions;
  for (const auto& resource : resources.all()) {
    if (resource.group.empty()) {
      continue;
    }
    auto& list = versions[resource.group];
    const json::value entry = version_entry(resource);
    if (std::find(list.begin(), list.end(), entry) == list.end()) {
      list.push_back(entry);
    }
  }
  json::array found;
  for (const auto& [group, list] : versions) {
    found.push_back(
        json::object{{"name", group}, {"versions", list}, {"preferredVersion", list.front()}});
  }
  return {{"kind", "APIGroupList"}, {"apiVersion", "v1"}, {"groups", std::move(found)}};
}

std::string singular(const Resource& resource) {
  std::string text(resource.kind);
  std::transform(
      text.begin(), text.end(), text.begin(), [](unsigned char c) { return tolower(c); });
  return text;
}

/// The document at /apis/GROUP.
std::optional<Object> group(const ResourceTable& resources, const std::string& path) {
  for (const auto& resource : resources.all()) {
    if (!resource.group.empty() && path == fmt::format("/apis/{}", resource.group)) {
      const json::object version{{"groupVersion", resource.api_version()},
                                 {"version", resource.version}};
      return Object{{"kind", "APIGroup"},
                    {"apiVersion", "v1"},
                    {"name", resource.group},
                    {"versions", json::array{version}},
                    {"preferredVersion", version}};
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<Object> discovery(const ResourceTable& resources, const std::string& path) {
  if (path == "/api") {
    return Object{{"kind", "APIVersions"}, {"versions", json::array{"v1"}}};
  }
  if (path == "/apis") {
    return groups(resources);
  }
  json::array list;
  std::string group_version;
  for (const auto& resource : resources.all()) {
    const auto at = (resource.group.empty() ? "/api/" : "/apis/") + resource.api_version();
    if (at != path) {
      continue;
    }
    group_version = resource.api_version();
    json::object entry{
        {"name", resource.plural},
        {"singularName", singular(resource)},
        {"namespaced", resource.namespaced},
        {"kind", resource.kind},
        {"shortNames", json::value_from(resources.short_names(resource))},
        {"verbs", json::array{"create", "delete", "get", "list", "patch", "update", "watch"}}};
    list.push_back(entry);
    if (has_status(resource)) {
      entry["name"] = fmt::format("{}/status", resource.plural);
      entry["verbs"] = json::array{"get", "patch", "update"};
      entry.erase("shortNames");
      list.push_back(std::move(entry));
    }
  }
  if (group_version.empty()) {
    return group(resources, path);
  }
  if (path == "/api/v1") {
    list.push_back(json::object{{"name", "events"},
                                {"singularName", "event"},
                                {"namespaced", true},
                                {"kind", "Event"},
                                {"shortNames", json::array{"ev"}},
                                {"verbs", json::array{"get", "list", "watch"}}});
  }
  return Object{{"kind", "APIResourceList"},
                {"apiVersion", "v1"},
                {"groupVersion", group_version},
                {"resources", std::move(list)}};
}

}  // namespace baokeeper::sim
