#include "member_codec.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::api {

std::string text(const Object& object, const schema::Text& field) {
  return std::string(text_at(object, field));
}

std::int64_t count(const Object& object, const schema::Integer& field) {
  return std::max<std::int64_t>(0, number_at(object, field));
}

void add_conditions(MemberTable& table, const schema::List& key, std::vector<Condition>& list) {
  if (table.is_reading()) {
    list = parse_conditions(table.find(key));
  } else if (auto* place = table.slot(key, Write::IfSet, !list.empty())) {
    *place = to_json(list);
  }
}

}  // namespace baokeeper::api
