#include "sim/kube/schema/custom_schemas.hpp"

#include "sim/kube/schema/schema_check.hpp"
#include "sim/kube/schema/schema_walk.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace baokeeper::sim {
namespace json = boost::json;

struct CustomSchemas::Entry {
  Object schema;
  json::array printer_columns;
  std::unique_ptr<FieldRules> rules;
};

CustomSchemas::Entries CustomSchemas::versions_of(const Object& definition) {
  const auto group = kube::text_at(definition, {"spec", "group"});
  const auto plural = kube::text_at(definition, {"spec", "names", "plural"});
  Entries entries;
  for (const auto& value : kube::array_at(definition, {"spec", "versions"})) {
    const auto& version = value.as_object();
    auto entry = std::make_shared<Entry>();
    entry->schema = kube::object_at(version, {"schema", "openAPIV3Schema"});
    entry->printer_columns = kube::array_at(version, {"additionalPrinterColumns"});
    entry->rules = schema_rules(entry->schema);
    entries[fmt::format("{}/{}/{}", group, kube::text_at(version, {"name"}), plural)] =
        std::move(entry);
  }
  return entries;
}

CustomSchemas::Entries CustomSchemas::entries_in(const std::string& directory) {
  std::error_code missing;
  std::vector<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::directory_iterator(directory, missing)) {
    if (entry.path().extension() == ".yaml") {
      files.push_back(entry.path());
    }
  }
  std::sort(files.begin(), files.end());
  Entries entries;
  for (const auto& file : files) {
    std::ostringstream text;
    text << std::ifstream(file).rdbuf();
    for (const auto& document : read_yaml(text.str())) {
      if (document.is_object() &&
          kube::text_at(document.get_object(), {"kind"}) == "CustomResourceDefinition") {
        entries.merge(versions_of(document.get_object()));
      }
    }
  }
  return entries;
}

bool CustomSchemas::load(const std::string& directory) {
  // Read once in the life of the process: a test makes thousands of servers.
  static std::map<std::string, Entries> known;
  const auto [place, fresh] = known.try_emplace(directory);
  if (fresh) {
    place->second = entries_in(directory);
  }
  const std::string first(kube::kApiGroups[0]);
  for (const auto& [name, entry] : place->second) {
    // config/crd is written for the first group, and is the same for the one that is served.
    const bool ours = name.starts_with(first + "/");
    entries_[ours ? std::string(kube::kOpenBaoClusters.group) + name.substr(first.size()) : name] =
        entry;
  }
  return !place->second.empty();
}

void CustomSchemas::add(const Object& definition) {
  for (auto& [name, entry] : versions_of(definition)) {
    entries_[name] = entry;
  }
}

const Object* CustomSchemas::find(const Resource& resource) const {
  const auto found =
      entries_.find(fmt::format("{}/{}/{}", resource.group, resource.version, resource.plural));
  return found == entries_.end() ? nullptr : &found->second->schema;
}

const json::array& CustomSchemas::printer_columns(const Resource& resource) const {
  static const json::array none;
  const auto found =
      entries_.find(fmt::format("{}/{}/{}", resource.group, resource.version, resource.plural));
  return found == entries_.end() ? none : found->second->printer_columns;
}

const FieldRules* CustomSchemas::rules(const Resource& resource) const {
  const auto found =
      entries_.find(fmt::format("{}/{}/{}", resource.group, resource.version, resource.plural));
  return found == entries_.end() ? nullptr : found->second->rules.get();
}

namespace {

void fill_defaults(json::value& value, const Object& schema) {
  if (const auto object = value.if_object()) {
    for (const auto& member : kube::object_at(schema, {"properties"})) {
      const auto otherwise = member.value().as_object().if_contains("default");
      if (otherwise && !object->contains(member.key())) {
        (*object)[member.key()] = *otherwise;
      }
    }
    for (auto& member : *object) {
      if (const auto below = schema_of_member(schema, member.key())) {
        fill_defaults(member.value(), *below);
      }
    }
  } else if (const auto array = value.if_array()) {
    if (const auto below = schema_of_items(schema)) {
      for (auto& item : *array) {
        fill_defaults(item, *below);
      }
    }
  }
}

void prune_value(json::value& value, const Object& schema) {
  const bool keep = keeps_unknown(schema);
  if (const auto object = value.if_object()) {
    for (auto it = object->begin(); it != object->end();) {
      const auto below = schema_of_member(schema, it->key());
      const bool nullable = below && kube::flag_at(*below, {"nullable"});
      if ((!below && !keep) || (it->value().is_null() && !nullable && !keep)) {
        it = object->erase(it);
        continue;
      }
      if (below) {
        prune_value(it->value(), *below);
      }
      ++it;
    }
  } else if (const auto array = value.if_array()) {
    if (const auto below = schema_of_items(schema)) {
      for (auto& item : *array) {
        prune_value(item, *below);
      }
    }
  }
}

void find_unknown(const json::value& value,
                  const Object& schema,
                  const std::string& where,
                  std::vector<std::string>& found) {
  const bool keep = keeps_unknown(schema);
  if (const auto object = value.if_object()) {
    for (const auto& member : *object) {
      const auto path = where + "." + std::string(member.key());
      if (const auto below = schema_of_member(schema, member.key())) {
        find_unknown(member.value(), *below, path, found);
      } else if (!keep) {
        found.push_back(path);
      }
    }
  } else if (const auto array = value.if_array()) {
    const auto below = schema_of_items(schema);
    for (std::size_t i = 0; below && i < array->size(); ++i) {
      find_unknown((*array)[i], *below, fmt::format("{}[{}]", where, i), found);
    }
  }
}

}  // namespace

void fill_schema_defaults(Object& object, const Object& schema) {
  json::value whole = std::move(object);
  fill_defaults(whole, schema);
  object = std::move(whole.get_object());
}

void prune(Object& object, const Object& schema) {
  for (auto it = object.begin(); it != object.end();) {
    const auto key = it->key();
    if (key == "apiVersion" || key == "kind" || key == "metadata") {
      ++it;
      continue;
    }
    const auto below = schema_of_member(schema, key);
    if (!below) {
      it = object.erase(it);
      continue;
    }
    prune_value(it->value(), *below);
    ++it;
  }
}

std::vector<std::string> unknown_fields(const Object& object, const Object& schema) {
  std::vector<std::string> found;
  for (const auto& member : object) {
    const std::string key(member.key());
    if (key == "apiVersion" || key == "kind" || key == "metadata") {
      continue;
    }
    if (const auto below = schema_of_member(schema, key)) {
      find_unknown(member.value(), *below, key, found);
    } else {
      found.push_back(key);
    }
  }
  return found;
}

std::vector<std::string> schema_problems(const Object& object, const Object& schema) {
  std::vector<std::string> problems;
  for (const auto& member : object) {
    const auto key = member.key();
    const auto below = schema_of_member(schema, key);
    if (below && key != "apiVersion" && key != "kind" && key != "metadata") {
      check_value(member.value(), *below, std::string(key), problems);
    }
  }
  for (const auto& name : kube::array_at(schema, {"required"})) {
    if (!object.contains(name.as_string())) {
      problems.push_back(std::string(name.as_string()) + ": Required value");
    }
  }
  return problems;
}

}  // namespace baokeeper::sim
