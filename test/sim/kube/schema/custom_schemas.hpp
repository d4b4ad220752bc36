// The structural schemas of custom resources: defaults, pruning of unknown fields, validation, and
// how lists merge. Their rules are asked by schema_rules_check.hpp. Reactor thread only.
#pragma once

#include "sim/kube/patch/field_rules.hpp"
#include "sim/kube/request.hpp"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace baokeeper::sim {

class CustomSchemas {
 public:
  /// Reads every *.yaml in `directory` and adds the CustomResourceDefinitions among them. False
  /// when there are none.
  bool load(const std::string& directory);
  /// Adds the versions of a CustomResourceDefinition; a later one replaces an earlier.
  void add(const Object& definition);

  /// Null when the resource has no schema: then everything is kept and nothing is checked.
  const Object* find(const Resource& resource) const;
  /// Its additionalPrinterColumns, or an empty list.
  const boost::json::array& printer_columns(const Resource& resource) const;
  /// Field rules of the resource, or null.
  const FieldRules* rules(const Resource& resource) const;

 private:
  struct Entry;
  /// By "group/version/plural". Servers share what they read from the same directory.
  using Entries = std::map<std::string, std::shared_ptr<const Entry>>;

  static Entries versions_of(const Object& definition);
  static Entries entries_in(const std::string& directory);

  Entries entries_;
};

/// Fills the defaults that `schema` declares, below objects that are there.
void fill_schema_defaults(Object& object, const Object& schema);
/// Removes what `schema` does not know (x-kubernetes-preserve-unknown-fields keeps it). apiVersion,
/// kind and metadata stay.
void prune(Object& object, const Object& schema);
/// Paths of what prune() would remove because the schema does not know it.
std::vector<std::string> unknown_fields(const Object& object, const Object& schema);
/// Every violation of types, enums, patterns, lengths, bounds and required members. Each is "field:
/// sentence".
std::vector<std::string> schema_problems(const Object& object, const Object& schema);

/// A YAML document as JSON (scalars by their core-schema type), and every document of a file.
/// Throws YAML::Exception.
std::vector<boost::json::value> read_yaml(const std::string& text);

}  // namespace baokeeper::sim
