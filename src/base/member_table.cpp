#include "baokeeper/base/member_table.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/json.hpp"

#include <algorithm>
#include <limits>

namespace baokeeper {
namespace {

std::optional<std::int64_t> count_in(const boost::json::value& value) {
  if (!value.is_number()) {
    return std::nullopt;
  }
  boost::system::error_code error;
  const auto number = value.to_number<std::int64_t>(error);
  return error || number < 0 ? std::nullopt : std::optional(number);
}

std::optional<MemberTable::Time> time_in(const boost::json::value& value) {
  if (value.is_string()) {
    if (const auto parsed = parse_rfc3339(value.get_string())) {
      return std::chrono::floor<std::chrono::seconds>(*parsed);
    }
  }
  return std::nullopt;
}

}  // namespace

const MemberTable::Json& MemberTable::find(Key key) const {
  static const Json* const null = new Json();  // leaked, so that it is still there at exit
  return is_reading() ? json_members::at(*from_, {key.name}) : *null;
}

MemberTable::Json* MemberTable::slot(Key key, Write when, bool is_set) {
  const bool wanted = when == Write::Always || (when == Write::IfSet && is_set);
  return wanted && !is_reading() ? &(*to_)[key.name] : nullptr;
}

void MemberTable::add(Key key, std::string& member, Write when) {
  if (const auto* text = find(key).if_string()) {
    member.assign(text->data(), text->size());
  } else if (Json* place = slot(key, when, !member.empty())) {
    *place = member;
  }
}

void MemberTable::add(Key key, Reason& member, Write when) {
  if (const auto* text = find(key).if_string()) {
    member = Reason::from_text(*text);
  } else if (Json* place = slot(key, when, !member.empty())) {
    *place = member.text();
  }
}

void MemberTable::add(Key key, bool& member, Write when) {
  if (const bool* flag = find(key).if_bool()) {
    member = *flag;
  } else if (Json* place = slot(key, when, member)) {
    *place = member;
  }
}

void MemberTable::add(Key key, int& member, Write when) {
  if (const auto count = count_in(find(key))) {
    member = static_cast<int>(std::min<std::int64_t>(*count, std::numeric_limits<int>::max()));
  } else if (Json* place = slot(key, when, member != 0)) {
    *place = member;
  }
}

void MemberTable::add(Key key, std::int64_t& member, Write when) {
  if (const auto count = count_in(find(key))) {
    member = *count;
  } else if (Json* place = slot(key, when, member != 0)) {
    *place = member;
  }
}

void MemberTable::add(Key key, std::uint64_t& member, Write when) {
  if (const auto count = count_in(find(key))) {
    member = static_cast<std::uint64_t>(*count);
  } else if (Json* place = slot(key, when, member != 0)) {
    *place = static_cast<std::int64_t>(member);
  }
}

void MemberTable::add(Key key, std::chrono::seconds& member, Write when) {
  if (const auto count = count_in(find(key))) {
    member = std::chrono::seconds(*count);
  } else if (Json* place = slot(key, when, member.count() != 0)) {
    *place = member.count();
  }
}

void MemberTable::add(Key key, Time& member, Write when) {
  if (const auto time = time_in(find(key))) {
    member = *time;
  } else if (Json* place = slot(key, when, member != Time{})) {
    *place = format_rfc3339(member);
  }
}

void MemberTable::add(Key key, std::optional<Time>& member, Write when) {
  if (const auto time = time_in(find(key))) {
    member = time;
  } else if (Json* place = slot(key, when, member.value_or(Time{}) != Time{})) {
    *place = format_rfc3339(member.value_or(Time{}));
  }
}

void MemberTable::add(Key key, std::vector<int>& member, Write when) {
  if (const auto* list = find(key).if_array()) {
    for (const Json& element : *list) {
      if (const auto* number = element.if_int64(); number != nullptr && *number >= 0) {
        member.push_back(static_cast<int>(*number));
      }
    }
  } else if (Json* place = slot(key, when, !member.empty())) {
    *place = boost::json::array(member.begin(), member.end());
  }
}

void MemberTable::add(Key key, std::vector<std::string>& member, Write when) {
  if (const auto* list = find(key).if_array()) {
    for (const Json& element : *list) {
      if (const auto* text = element.if_string()) {
        member.emplace_back(text->data(), text->size());
      }
    }
  } else if (Json* place = slot(key, when, !member.empty())) {
    *place = boost::json::array(member.begin(), member.end());
  }
}

void MemberTable::add(Key key, Object& member, Write when) {
  if (const Object* object = find(key).if_object()) {
    member = *object;
  } else if (Json* place = slot(key, when, !member.empty())) {
    *place = member;
  }
}

void MemberTable::add(Key key, std::optional<Object>& member, Write when) {
  if (const Object* object = find(key).if_object(); object != nullptr && !object->empty()) {
    member = *object;
  } else if (Json* place = slot(key, when, member.has_value())) {
    *place = member.value_or(Object{});
  }
}

}  // namespace baokeeper
