// Typed paths to the fields of our own API. Objects stay raw JSON, but a field is named by a
// constant from paths.hpp, so a misspelt field or a read as the wrong type does not compile:
//
//   text_at(cluster.spec, schema::kSpec.backup.schedule)
//   text_at(device, schema::kAuditDevice.fileOptions.filePath)  // an element of spec.audit
//   flag_at(object, schema::kOpenBaoCluster.spec.paused)        // the whole object
//
// A path is relative to the constant that it starts with, which must describe the JSON object that
// is passed. The functions behave like those in kube/object.hpp and are found without a namespace.
// The constants are initialized at compile time and live as long as the program.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace baokeeper::schema {

/// A field of any type. It has no public members, because the fields of a block would hide them.
class Field {
 public:
  constexpr Field(const Field* parent, const char* name) : parent_(parent), name_(name) {}
  Field(const Field&) = delete;
  Field& operator=(const Field&) = delete;

 private:
  friend std::string_view name_of(const Field& field);
  friend const Field* parent_of(const Field& field);

  const Field* parent_;
  std::string_view name_;
};

/// A string, which may hold a time or a quantity.
struct Text : Field {
  using Field::Field;
};
struct Flag : Field {
  using Field::Field;
};
struct Integer : Field {
  using Field::Field;
};
/// An object or a map.
struct Block : Field {
  using Field::Field;
};
struct List : Field {
  using Field::Field;
};

/// A list of objects. Read an element with the constant of its type, such as kAuditDevice.
template <class Item>
class ListOf : public List {
 public:
  constexpr ListOf(const Field* parent, const char* name) : List(parent, name), item_(this, "[]") {}

 private:
  template <class Other>
  friend constexpr const Other& each(const ListOf<Other>& list);  // see types.hpp

  Item item_;
};

/// For a loop over fields of different types.
using Fields = std::initializer_list<const Field*>;

/// The last step of the path: "schedule".
std::string_view name_of(const Field& field);
/// The whole path: "backup.schedule", "audit[].type".
std::string path_of(const Field& field);
/// Null for the constant that a path starts with.
const Field* parent_of(const Field& field);

const kube::json::value& at(const kube::Object& object, const Field& field);
std::string_view text_at(const kube::Object& object, const Text& field);
std::int64_t number_at(const kube::Object& object,
                       const Integer& field,
                       std::int64_t otherwise = 0);
bool flag_at(const kube::Object& object, const Flag& field, bool otherwise = false);
const kube::Object& object_at(const kube::Object& object, const Block& field);
const kube::json::array& array_at(const kube::Object& object, const List& field);

/// The block, created with its parents where it is absent or of another type.
kube::Object& make_at(kube::Object& object, const Block& field);
/// The value to assign to, created as null where it is absent.
kube::json::value& put_at(kube::Object& object, const Field& field);
/// Removes the field if it is there. Its parents stay.
void erase_at(kube::Object& object, const Field& field);

}  // namespace baokeeper::schema
