#include "sim/kube/http/table.hpp"

#include "sim/kube/http/table_cells.hpp"

#include <algorithm>
#include <map>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

/// The value at a path of plain member names.
const json::value* find(const Object& object, std::string_view path) {
  const json::value* value = nullptr;
  const Object* members = &object;
  while (path.starts_with('.')) {
    path.remove_prefix(1);
    const auto end = std::min(path.find('.'), path.size());
    value = members ? members->if_contains(path.substr(0, end)) : nullptr;
    if (!value) {
      return nullptr;
    }
    members = value->if_object();
    path.remove_prefix(end);
  }
  return value;
}

/// The value at a column's path, which may select an element of a list by one of its members:
/// ".status.conditions[?(@.type=='Ready')].reason". The first element that matches counts.
const json::value* find_selected(const Object& object, std::string_view path) {
  constexpr std::string_view kOpen = "[?(@.";
  constexpr std::string_view kEquals = "=='";
  constexpr std::string_view kClose = "')]";
  const auto open = path.find(kOpen);
  const auto equals = path.find(kEquals, open);
  const auto close = path.find(kClose, equals);
  if (close == std::string_view::npos) {
    return find(object, path);
  }
  const auto* list = find(object, path.substr(0, open));
  if (list == nullptr || !list->is_array()) {
    return nullptr;
  }
  const auto member = path.substr(0, equals).substr(open + kOpen.size());
  const auto wanted = path.substr(0, close).substr(equals + kEquals.size());
  for (const auto& element : list->get_array()) {
    if (element.is_object() && kube::text_at(element.get_object(), {member}) == wanted) {
      return find(element.get_object(), path.substr(close + kClose.size()));
    }
  }
  return nullptr;
}

json::value cell(const Object& object,
                 const Column& column,
                 std::chrono::system_clock::time_point now) {
  if (!column.path.starts_with('.')) {
    return json::value(computed(column.path, object, now));
  }
  const auto value = find_selected(object, column.path);
  if (!value || value->is_null()) {
    return column.type == "date" ? json::value("<unknown>") : json::value("");
  }
  if (column.type == "date" && value->is_string()) {
    return json::value(age(std::string_view(value->get_string()), now));
  }
  return value->is_structured() ? json::value(json::serialize(*value)) : *value;
}

json::object row_of(const Object& object,
                    const std::vector<Column>& columns,
                    std::chrono::system_clock::time_point now,
                    bool whole_objects) {
  json::array cells;
  for (const auto& column : columns) {
    cells.push_back(cell(object, column, now));
  }
  const json::object metadata{{"kind", "PartialObjectMetadata"},
                              {"apiVersion", "meta.k8s.io/v1"},
                              {"metadata", kube::at(object, {"metadata"})}};
  return {{"cells", std::move(cells)}, {"object", whole_objects ? object : metadata}};
}

}  // namespace

std::vector<Column> columns_of(const Resource& resource, const json::array& declared) {
  static const std::map<std::string_view, std::vector<Column>> built_in{
      {"pods",
       {{"Ready", "ready of pod"}, {"Status", "status of pod"}, {"Restarts", "restarts of pod"}}},
      {"statefulsets", {{"Ready", "ready of set"}}},
      {"jobs",
       {{"Status", "status of job"},
        {"Completions", "completions of job"},
        {"Duration", "duration of job"}}},
      {"services",
       {{"Type", ".spec.type"},
        {"Cluster-IP", ".spec.clusterIP"},
        {"Port(s)", "ports of service"}}},
      {"persistentvolumeclaims",
       {{"Status", ".status.phase"}, {"Capacity", ".status.capacity.storage"}}},
      {"namespaces", {{"Status", ".status.phase"}}},
      {"leases", {{"Holder", ".spec.holderIdentity"}}}};
  if (resource.plural == "events") {
    return {{"Last Seen", "last seen of event"},
            {"Type", ".type"},
            {"Reason", ".reason"},
            {"Object", "object of event"},
            {"Message", "message of event"}};
  }
  std::vector<Column> columns{{"Name", ".metadata.name"}};
  for (const auto& value : declared) {
    const auto& column = value.as_object();
    const auto* priority = column.if_contains("priority");
    columns.push_back({std::string(kube::text_at(column, {"name"})),
                       std::string(kube::text_at(column, {"jsonPath"})),
                       std::string(kube::text_at(column, {"type"})),
                       priority != nullptr ? priority->to_number<int>() : 0});
  }
  if (!declared.empty()) {
    return columns;
  }
  const auto found = built_in.find(resource.plural);
  if (found != built_in.end()) {
    columns.insert(columns.end(), found->second.begin(), found->second.end());
  }
  columns.push_back({"Age", ".metadata.creationTimestamp", "date"});
  return columns;
}

Object table_of(const Object& object,
                const std::vector<Column>& columns,
                std::chrono::system_clock::time_point now,
                bool whole_objects) {
  json::array definitions;
  for (const auto& column : columns) {
    definitions.push_back(json::object{{"name", column.name},
                                       {"type", column.type == "date" ? "string" : column.type},
                                       {"format", column.name == "Name" ? "name" : ""},
                                       {"description", ""},
                                       {"priority", column.priority}});
  }
  json::array rows;
  const auto items = object.if_contains("items");
  if (items && items->is_array()) {
    for (const auto& item : items->get_array()) {
      rows.push_back(row_of(item.as_object(), columns, now, whole_objects));
    }
  } else {
    rows.push_back(row_of(object, columns, now, whole_objects));
  }
  json::object metadata{{"resourceVersion", kube::at(object, {"metadata", "resourceVersion"})}};
  return {{"kind", "Table"},
          {"apiVersion", "meta.k8s.io/v1"},
          {"metadata", std::move(metadata)},
          {"columnDefinitions", std::move(definitions)},
          {"rows", std::move(rows)}};
}

}  // namespace baokeeper::sim
