// Names, labels and required fields. Source: apimachinery/pkg/util/validation,
// pkg/apis/*/validation.
#include "sim/kube/kinds.hpp"
#include "sim/kube/selector.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

using Problems = std::vector<std::string>;

bool is_lower_alnum(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); }
bool is_alnum(char c) { return is_lower_alnum(c) || (c >= 'A' && c <= 'Z'); }

bool is_dns_label(std::string_view text) {
  return !text.empty() && text.size() <= 63 && is_lower_alnum(text.front()) &&
         is_lower_alnum(text.back()) && std::all_of(text.begin(), text.end(), [](char c) {
           return is_lower_alnum(c) || c == '-';
         });
}

/// DNS-1123 subdomain: labels joined by dots; only the whole is limited in length.
bool is_dns_subdomain(std::string_view text) {
  if (text.empty() || text.size() > 253) {
    return false;
  }
  while (true) {
    const auto dot = text.find('.');
    const auto part = text.substr(0, dot);
    if (part.empty() || !is_lower_alnum(part.front()) || !is_lower_alnum(part.back()) ||
        !std::all_of(
            part.begin(), part.end(), [](char c) { return is_lower_alnum(c) || c == '-'; })) {
      return false;
    }
    if (dot == std::string_view::npos) {
      return true;
    }
    text.remove_prefix(dot + 1);
  }
}

bool is_qualified_part(std::string_view text) {
  return !text.empty() && text.size() <= 63 && is_alnum(text.front()) && is_alnum(text.back()) &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return is_alnum(c) || c == '-' || c == '_' || c == '.';
         });
}

bool is_qualified_name(std::string_view text) {
  const auto slash = text.find('/');
  if (slash == std::string_view::npos) {
    return is_qualified_part(text);
  }
  return is_dns_subdomain(text.substr(0, slash)) && is_qualified_part(text.substr(slash + 1));
}

bool is_label_value(std::string_view text) { return text.empty() || is_qualified_part(text); }

bool is_path_segment(std::string_view text) {
  return !text.empty() && text != "." && text != ".." &&
         text.find_first_of("/%") == std::string_view::npos;
}

bool is_good_name(const Resource& resource, std::string_view name) {
  if (resource.group == "rbac.authorization.k8s.io") {
    return is_path_segment(name);
  }
  if (resource.plural == "services") {
    return is_dns_label(name) && !(name.front() >= '0' && name.front() <= '9');
  }
  if (resource.plural == "namespaces" || resource.plural == "jobs") {
    return is_dns_label(name);
  }
  return is_dns_subdomain(name);
}

void check_labels(const Object& labels, const std::string& where, Problems& problems) {
  for (const auto& member : labels) {
    const std::string key(member.key());
    if (!is_qualified_name(key)) {
      problems.push_back(
          fmt::format("{}: Invalid value: \"{}\": not a qualified name", where, key));
    }
    if (!member.value().is_string()) {
      problems.push_back(fmt::format("{}: Invalid value: \"{}\": must be a string", where, key));
    } else if (!is_label_value(std::string_view(member.value().get_string()))) {
      problems.push_back(
          fmt::format("{}: Invalid value: \"{}\": must be no more than 63 characters "
                      "and consist of alphanumeric characters, '-', '_' or '.'",
                      where,
                      std::string_view(member.value().get_string())));
    }
  }
}

void check_annotations(const Object& annotations, Problems& problems) {
  std::size_t size = 0;
  for (const auto& member : annotations) {
    size += member.key().size();
    size += member.value().is_string() ? member.value().get_string().size() : 0;
    std::string key(member.key());
    std::transform(key.begin(), key.end(), key.begin(), [](unsigned char c) { return tolower(c); });
    if (!is_qualified_name(key)) {
      problems.push_back(
          fmt::format("metadata.annotations: Invalid value: \"{}\": not a qualified name", key));
    }
  }
  if (size > 256 * 1024) {
    problems.emplace_back("metadata.annotations: Too long: may not be more than 262144 bytes");
  }
}

void check_owners(const Object& object, Problems& problems) {
  int controllers = 0;
  for (const auto& value : kube::array_at(object, {"metadata", "ownerReferences"})) {
    const auto& owner = value.as_object();
    for (const auto member : {"apiVersion", "kind", "name", "uid"}) {
      if (kube::text_at(owner, {member}).empty()) {
        problems.push_back(fmt::format(
            "metadata.ownerReferences.{}: Invalid value: \"\": must not be empty", member));
      }
    }
    controllers += kube::flag_at(owner, {"controller"}) ? 1 : 0;
  }
  if (controllers > 1) {
    problems.emplace_back(
        "metadata.ownerReferences: Invalid value: only one reference can have Controller set to "
        "true");
  }
}

void require_text(const Object& object,
                  std::initializer_list<std::string_view> path,
                  Problems& problems) {
  if (kube::text_at(object, path).empty()) {
    std::string where;
    for (const auto part : path) {
      where += (where.empty() ? "" : ".") + std::string(part);
    }
    problems.push_back(where + ": Required value");
  }
}

void check_event(const Object& event, Problems& problems) {
  for (const auto member :
       {"eventTime", "reportingController", "reportingInstance", "action", "reason"}) {
    require_text(event, {member}, problems);
  }
  const auto type = kube::text_at(event, {"type"});
  if (type != "Normal" && type != "Warning") {
    problems.push_back(fmt::format("type: Invalid value: \"{}\"", type));
  }
  if (kube::text_at(event, {"note"}).size() > 1024) {
    problems.emplace_back("note: Too long: may not be more than 1024 bytes");
  }
  for (const auto member : {"action", "reason", "reportingInstance"}) {
    if (kube::text_at(event, {member}).size() > 128) {
      problems.push_back(fmt::format("{}: Too long: may not be more than 128 bytes", member));
    }
  }
  const auto about = kube::text_at(event, {"regarding", "namespace"});
  const auto ns = kube::text_at(event, {"metadata", "namespace"});
  if (about.empty() && ns != "default") {
    problems.emplace_back("regarding.namespace: Invalid value: does not match event.namespace");
  }
}

void check_lease(const Object& lease, Problems& problems) {
  const auto duration = kube::at(lease, {"spec", "leaseDurationSeconds"});
  if (duration.is_int64() && duration.get_int64() <= 0) {
    problems.emplace_back("spec.leaseDurationSeconds: Invalid value: must be greater than 0");
  }
  if (kube::number_at(lease, {"spec", "leaseTransitions"}) < 0) {
    problems.emplace_back(
        "spec.leaseTransitions: Invalid value: must be greater than or equal to 0");
  }
}

void check_pod_spec(const Object& spec, const std::string& where, Problems& problems) {
  const auto& containers = kube::array_at(spec, {"containers"});
  if (containers.empty()) {
    problems.push_back(where + ".containers: Required value");
  }
  std::set<std::string> volumes;
  for (const auto& value : kube::array_at(spec, {"volumes"})) {
    const std::string name(kube::text_at(value.as_object(), {"name"}));
    if (!volumes.insert(name).second) {
      problems.push_back(fmt::format("{}.volumes.name: Duplicate value: \"{}\"", where, name));
    }
  }
  std::set<std::string> names;
  for (const auto list : {"initContainers", "containers"}) {
    for (const auto& value : kube::array_at(spec, {list})) {
      const auto& container = value.as_object();
      const std::string name(kube::text_at(container, {"name"}));
      if (!is_dns_label(name)) {
        problems.push_back(fmt::format("{}.{}.name: Invalid value: \"{}\"", where, list, name));
      }
      if (!names.insert(name).second) {
        problems.push_back(fmt::format("{}.{}.name: Duplicate value: \"{}\"", where, list, name));
      }
      if (kube::text_at(container, {"image"}).empty()) {
        problems.push_back(fmt::format("{}.{}.image: Required value", where, list));
      }
    }
  }
}

/// `claims` of a StatefulSet are volumes as well.
void check_mounts(const Object& spec,
                  const json::array& claims,
                  const std::string& where,
                  Problems& problems) {
  std::set<std::string_view> volumes;
  for (const auto& value : kube::array_at(spec, {"volumes"})) {
    volumes.insert(kube::text_at(value.as_object(), {"name"}));
  }
  for (const auto& value : claims) {
    volumes.insert(kube::text_at(value.as_object(), {"metadata", "name"}));
  }
  for (const auto list : {"initContainers", "containers"}) {
    for (const auto& container : kube::array_at(spec, {list})) {
      for (const auto& mount : kube::array_at(container.as_object(), {"volumeMounts"})) {
        const auto name = kube::text_at(mount.as_object(), {"name"});
        if (!volumes.contains(name)) {
          problems.push_back(
              fmt::format("{}.{}.volumeMounts.name: Not found: \"{}\"", where, list, name));
        }
      }
    }
  }
}

void check_workload(const Resource& resource, const Object& object, Problems& problems) {
  const auto& labels = kube::object_at(object, {"spec", "template", "metadata", "labels"});
  const auto& selector = kube::object_at(object, {"spec", "selector"});
  check_labels(labels, "spec.template.labels", problems);
  if (resource.plural == "statefulsets") {
    if (selector.empty() || !label_selector_matches(selector, labels)) {
      problems.emplace_back(
          "spec.template.metadata.labels: Invalid value: `selector` does not match template "
          "`labels`");
    }
    if (kube::number_at(object, {"spec", "replicas"}) < 0) {
      problems.emplace_back("spec.replicas: Invalid value: must be greater than or equal to 0");
    }
  }
  const auto& spec = kube::object_at(object, {"spec", "template", "spec"});
  const auto& claims = kube::array_at(object, {"spec", "volumeClaimTemplates"});
  check_pod_spec(spec, "spec.template.spec", problems);
  check_mounts(spec, claims, "spec.template.spec", problems);
  const auto restart = kube::text_at(spec, {"restartPolicy"});
  if (resource.plural == "jobs" ? restart == "Always" : restart != "Always") {
    problems.push_back(
        fmt::format("spec.template.spec.restartPolicy: Unsupported value: \"{}\"", restart));
  }
}

}  // namespace

Problems metadata_problems(const Resource& resource, const Object& object) {
  Problems problems;
  const auto name = kube::text_at(object, {"metadata", "name"});
  if (name.empty()) {
    problems.emplace_back("metadata.name: Required value: name or generateName is required");
  } else if (!is_good_name(resource, name)) {
    problems.push_back(
        fmt::format("metadata.name: Invalid value: \"{}\": must be a valid name of "
                    "lower case alphanumeric characters and '-'",
                    name));
  }
  check_labels(kube::object_at(object, {"metadata", "labels"}), "metadata.labels", problems);
  check_annotations(kube::object_at(object, {"metadata", "annotations"}), problems);
  check_owners(object, problems);
  return problems;
}

Problems field_problems(const Resource& resource, const Object& object) {
  Problems problems;
  if (resource == kube::kEvents) {
    check_event(object, problems);
  } else if (resource == kube::kLeases) {
    check_lease(object, problems);
  } else if (resource == kube::kPods) {
    const auto& spec = kube::object_at(object, {"spec"});
    check_pod_spec(spec, "spec", problems);
    check_mounts(spec, {}, "spec", problems);
  } else if (resource == kube::kStatefulSets || resource == kube::kJobs) {
    check_workload(resource, object, problems);
  } else if (resource == kube::kServices) {
    if (kube::array_at(object, {"spec", "ports"}).empty() &&
        kube::text_at(object, {"spec", "clusterIP"}) != "None") {
      problems.emplace_back("spec.ports: Required value");
    }
  } else if (resource == kube::kPersistentVolumeClaims) {
    if (kube::array_at(object, {"spec", "accessModes"}).empty()) {
      problems.emplace_back("spec.accessModes: Required value: at least 1 access mode is required");
    }
    if (kube::at(object, {"spec", "resources", "requests", "storage"}).is_null()) {
      problems.emplace_back("spec.resources[storage]: Required value");
    }
  }
  return problems;
}

}  // namespace baokeeper::sim
