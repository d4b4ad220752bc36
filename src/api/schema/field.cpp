#include "baokeeper/api/schema/field.hpp"

namespace baokeeper::schema {
namespace {

using kube::Object;

/// The object at `block`, or an empty one. The start of a path is `object` itself.
const Object& find_block(const Object& object, const Field* block) {
  if (block == nullptr || parent_of(*block) == nullptr) {
    return object;
  }
  const Object& parent = find_block(object, parent_of(*block));
  const bool is_absent = parent.empty();  // as most blocks are
  return is_absent ? parent : kube::object_at(parent, {name_of(*block)});
}

Object& make_block(Object& object, const Field* block) {
  if (block == nullptr || parent_of(*block) == nullptr) {
    return object;
  }
  return kube::make_at(make_block(object, parent_of(*block)), {name_of(*block)});
}

}  // namespace

std::string_view name_of(const Field& field) { return field.name_; }

const Field* parent_of(const Field& field) { return field.parent_; }

std::string path_of(const Field& field) {
  std::string path = parent_of(field) == nullptr ? "" : path_of(*parent_of(field));
  if (!path.empty() && name_of(field) != "[]") {
    path += '.';
  }
  path += name_of(field);
  return path;
}

const kube::json::value& at(const Object& object, const Field& field) {
  return kube::at(find_block(object, parent_of(field)), {name_of(field)});
}

std::string_view text_at(const Object& object, const Text& field) {
  return kube::text_at(find_block(object, parent_of(field)), {name_of(field)});
}

std::int64_t number_at(const Object& object, const Integer& field, std::int64_t otherwise) {
  return kube::number_at(find_block(object, parent_of(field)), {name_of(field)}, otherwise);
}

bool flag_at(const Object& object, const Flag& field, bool otherwise) {
  return kube::flag_at(find_block(object, parent_of(field)), {name_of(field)}, otherwise);
}

const Object& object_at(const Object& object, const Block& field) {
  return find_block(object, &field);
}

const kube::json::array& array_at(const Object& object, const List& field) {
  return kube::array_at(find_block(object, parent_of(field)), {name_of(field)});
}

Object& make_at(Object& object, const Block& field) { return make_block(object, &field); }

kube::json::value& put_at(Object& object, const Field& field) {
  return make_block(object, parent_of(field))[name_of(field)];
}

void erase_at(Object& object, const Field& field) {
  if (find_block(object, parent_of(field)).contains(name_of(field))) {
    make_block(object, parent_of(field)).erase(name_of(field));
  }
}

}  // namespace baokeeper::schema
