#include "sim/kube/schema/openapi.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

constexpr std::string_view kRoot = "/openapi/v3";
constexpr std::string_view kGroupVersionKind = "x-kubernetes-group-version-kind";

/// "api/v1", "apis/GROUP/VERSION".
std::string place_of(const Resource& resource) {
  return (resource.group.empty() ? "api/" : "apis/") + resource.api_version();
}

json::object group_version_kind(const Resource& resource) {
  return {{"group", resource.group}, {"version", resource.version}, {"kind", resource.kind}};
}

json::object parameter(std::string_view name) {
  return {{"name", name}, {"in", "query"}, {"schema", json::object{{"type", "string"}}}};
}

json::object operation(const Resource& resource, std::string_view action) {
  return {
      {kGroupVersionKind, group_version_kind(resource)},
      {"x-kubernetes-action", action},
      {"parameters",
       json::array{parameter("dryRun"), parameter("fieldManager"), parameter("fieldValidation")}},
      {"responses", json::object{{"200", json::object{{"description", "OK"}}}}}};
}

Object document(const ResourceTable& resources,
                const CustomSchemas& schemas,
                std::string_view place) {
  json::object paths;
  json::object components;
  for (const auto& resource : resources.all()) {
    if (place_of(resource) != place) {
      continue;
    }
    const std::string_view space = resource.namespaced ? "namespaces/{namespace}/" : "";
    const auto path = fmt::format("/{}/{}{}", place, space, resource.plural);
    paths[path] =
        json::object{{"get", operation(resource, "list")}, {"post", operation(resource, "post")}};
    paths[path + "/{name}"] = json::object{{"get", operation(resource, "get")},
                                           {"put", operation(resource, "put")},
                                           {"patch", operation(resource, "patch")}};
    const auto* known = schemas.find(resource);
    json::object schema = known != nullptr ? *known : json::object{{"type", "object"}};
    schema[kGroupVersionKind] = json::array{group_version_kind(resource)};
    components[fmt::format("{}.{}.{}", resource.group, resource.version, resource.kind)] =
        std::move(schema);
  }
  return {{"openapi", "3.0.0"},
          {"info", json::object{{"title", "Kubernetes in memory"}, {"version", "v1"}}},
          {"paths", std::move(paths)},
          {"components", json::object{{"schemas", std::move(components)}}}};
}

}  // namespace

std::optional<Object> openapi(const ResourceTable& resources,
                              const CustomSchemas& schemas,
                              const std::string& path) {
  if (path == kRoot) {
    json::object places;
    for (const auto& resource : resources.all()) {
      places[place_of(resource)] =
          json::object{{"serverRelativeURL", fmt::format("{}/{}", kRoot, place_of(resource))}};
    }
    return Object{{"paths", std::move(places)}};
  }
  for (const auto& resource : resources.all()) {
    const auto place = place_of(resource);
    if (path == fmt::format("{}/{}", kRoot, place)) {
      return document(resources, schemas, place);
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::sim
