#include "redact.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

using kube::Object;
using kube::json::value;

value removed() { return value(kRemoved); }

/// Members whose values go whatever they are called: `data` of a Secret, of a ConfigMap that
/// initialises a cluster, and of a request in spec.selfInit; `config` of a seal's plugin.
bool holds_values(std::string_view name) {
  return name == "data" || name == "stringData" || name == "binaryData" || name == "config";
}

value clean(const value& from, std::string_view name);

bool names_secret_flag(std::string_view word) {
  return word.starts_with("-") && word.find('=') == std::string_view::npos && sounds_secret(word);
}

Object keys_only(const Object& from) {
  Object made;
  for (const auto& member : from) {
    made[member.key()] = removed();
  }
  return made;
}

/// An environment: {name, value} of a container, or "NAME=value" of a plugin.
value clean_environment(const kube::json::array& from) {
  kube::json::array made;
  for (const auto& item : from) {
    if (item.is_string()) {
      const std::string_view text = item.get_string();
      made.emplace_back(std::string(text.substr(0, text.find('='))) + "=" + std::string(kRemoved));
    } else if (item.is_object()) {
      Object variable = item.get_object();
      if (variable.contains("value")) {
        variable["value"] = removed();
      }
      made.emplace_back(std::move(variable));
    }
  }
  return made;
}

/// Annotations may hold whole objects with everything in them. Those of this API, of Kubernetes and
/// of the tools that deploy say how an object came to be, and stay.
Object clean_annotations(const Object& from) {
  Object made;
  for (const auto& member : from) {
    const std::string_view key = member.key();
    const auto domain = key.substr(0, std::min(key.find('/'), key.size()));
    const bool known = domain.ends_with("openbao.org") || domain.ends_with("kubebao.org") ||
                       domain.ends_with("kubernetes.io") || domain.ends_with("k8s.io") ||
                       domain.ends_with("helm.sh") || domain.ends_with("argoproj.io") ||
                       domain.ends_with("fluxcd.io");
    const bool copy = key.find("last-applied") != std::string_view::npos ||
                      !member.value().is_string() ||
                      member.value().get_string().find('{') != std::string_view::npos;
    made[key] = known && !copy ? clean(member.value(), key) : removed();
  }
  return made;
}

Object clean_members(const Object& from) {
  Object made;
  for (const auto& member : from) {
    const std::string_view key = member.key();
    const value& inside = member.value();
    if (key == "managedFields") {
      continue;
    }
    if (key == "annotations" && inside.is_object()) {
      made[key] = clean_annotations(inside.get_object());
    } else if ((key == "env" || key == "environment") && inside.is_array()) {
      made[key] = clean_environment(inside.get_array());
    } else if (holds_values(key) && inside.is_object()) {
      made[key] = keys_only(inside.get_object());
    } else {
      made[key] = clean(inside, key);
    }
  }
  return made;
}

value clean(const value& from, std::string_view name) {
  if (from.is_object()) {
    return clean_members(from.get_object());
  }
  if (from.is_array()) {
    kube::json::array made;
    bool follows = false;  // a flag that wants a secret: "--password", "x"
    for (const auto& item : from.get_array()) {
      made.emplace_back(follows && item.is_string() ? removed() : clean(item, name));
      follows = item.is_string() && names_secret_flag(item.get_string());
    }
    return made;
  }
  if (from.is_string()) {
    return sounds_secret(name) && !from.get_string().empty()
               ? removed()
               : value(redacted_text(from.get_string()));
  }
  return from;
}

}  // namespace

Object redacted_object(const Object& object) { return clean_members(object); }

}  // namespace baokeeper::plugin
