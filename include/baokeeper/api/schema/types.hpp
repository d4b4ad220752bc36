// What config/schema says about the fields of a spec, for code that goes through all of them.
// dev/schema generates the tables (src/api/schema/types.cpp).
#pragma once

#include "baokeeper/api/schema/field.hpp"

#include <span>
#include <string_view>

namespace baokeeper::schema {

enum class Shape {
  Text,
  Flag,
  Integer,
  Texts,    // list of strings
  TextMap,  // string to string
  Tree,     // object with any content
  Trees,    // list of such objects
  Object,   // object whose members have rows of their own
  Objects,  // list of such objects
  Any,
};

struct FieldType {
  const char* path;  // relative to spec; "[]" stands for each element of a list
  Shape shape;
  const char* one_of = "";  // the values of an enum, separated by '|'
};

/// Every field of the spec. The fields below a block directly follow it.
std::span<const FieldType> cluster_spec_types();
std::span<const FieldType> restore_spec_types();

/// The top-level fields of OpenBaoCluster.spec with `$inPodHash: false`: no pod depends on them, or
/// an operation brings them to the pods.
std::span<const std::string_view> fields_outside_pod_hash();

/// Stands for all elements of a list in a table of rules: each(kSpec.audit).type is "audit[].type".
/// Such a path names no single value, so it cannot be read.
template <class Item>
constexpr const Item& each(const ListOf<Item>& list) {
  return list.item_;
}

}  // namespace baokeeper::schema
