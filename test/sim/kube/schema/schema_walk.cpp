#include "sim/kube/schema/schema_walk.hpp"

#include "baokeeper/kube/object.hpp"

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

const json::object* object_in(const json::object& schema, std::string_view name) {
  const auto found = schema.if_contains(name);
  return found ? found->if_object() : nullptr;
}

}  // namespace

const json::object* schema_of_member(const json::object& schema, std::string_view name) {
  const auto properties = object_in(schema, "properties");
  const auto found = properties ? object_in(*properties, name) : nullptr;
  return found ? found : object_in(schema, "additionalProperties");
}

const json::object* schema_of_items(const json::object& schema) {
  return object_in(schema, "items");
}

bool keeps_unknown(const json::object& schema) {
  return kube::flag_at(schema, {"x-kubernetes-preserve-unknown-fields"}) ||
         kube::flag_at(schema, {"additionalProperties"});
}

}  // namespace baokeeper::sim
