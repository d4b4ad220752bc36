// One list of a struct's members that serves both to read it from JSON and to write it:
//
//   void describe(MemberTable& table, Failure& failure) {
//     table.add("reason", failure.reason, Write::Always);
//     table.add("at", failure.at);
//     table.require(!failure.reason.empty());
//   }
//
// A member that is absent or of the wrong type keeps the value that it had. Members are written in
// the order of the list. Numbers are never negative, and times have whole seconds. The list is a
// plain function, so a member costs no template instantiation. Pure; a table lives for one call.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <boost/json/value.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace baokeeper {

class MemberTable {
 public:
  using Json = boost::json::value;
  using Object = boost::json::object;
  using Time = std::chrono::system_clock::time_point;

  enum class Write {
    IfSet,  // not when it is empty, zero or false
    Always,
    Never,
  };

  /// A member's name in JSON: a literal, or any constant for which there is a name_of().
  struct Key {
    Key(const char* literal) : name(literal) {}
    template <class Named>
    Key(const Named& named) : name(name_of(named)) {}

    std::string_view name;
  };

  static MemberTable reader(const Object& from) { return {&from, nullptr}; }
  static MemberTable writer(Object& to) { return {nullptr, &to}; }

  /// Reads what is there, even if the struct's requirements are not met.
  template <class Struct>
  static Struct read(const Object& from) {
    Struct value;
    MemberTable table = reader(from);
    describe(table, value);
    return value;
  }

  /// Nothing unless `from` is an object that meets the struct's requirements.
  template <class Struct>
  static std::optional<Struct> read_optional(const Json& from) {
    if (!from.is_object()) {
      return std::nullopt;
    }
    Struct value;
    MemberTable table = reader(from.get_object());
    describe(table, value);
    return table.complete_ ? std::optional(std::move(value)) : std::nullopt;
  }

  template <class Struct>
  static Object write(const Struct& value) {
    Object to;
    MemberTable table = writer(to);
    describe(table, const_cast<Struct&>(value));  // a writer changes no member
    return to;
  }

  /// describe() may assign to a member only while this is true.
  bool is_reading() const { return from_ != nullptr; }
  /// Unless `met`, the struct reads as absent where it is optional or an element of a list.
  void require(bool met) { complete_ = complete_ && met; }
  /// Makes {} read as absent.
  void require_any_member() { require(!is_reading() || !from_->empty()); }
  /// The value of `member` if a later row finds nothing to read.
  template <class Value>
  void default_to(Value& member, const Value& value) const {
    if (is_reading()) {
      member = value;
    }
  }

  void add(Key key, std::string& member, Write when = Write::IfSet);
  void add(Key key, Reason& member, Write when = Write::IfSet);
  void add(Key key, bool& member, Write when = Write::IfSet);
  void add(Key key, int& member, Write when = Write::IfSet);
  void add(Key key, std::int64_t& member, Write when = Write::IfSet);
  void add(Key key, std::uint64_t& member, Write when = Write::IfSet);
  void add(Key key, std::chrono::seconds& member, Write when = Write::IfSet);
  void add(Key key, Time& member, Write when = Write::IfSet);
  void add(Key key, std::optional<Time>& member, Write when = Write::IfSet);
  void add(Key key, std::vector<int>& member, Write when = Write::IfSet);
  void add(Key key, std::vector<std::string>& member, Write when = Write::IfSet);
  void add(Key key, Object& member, Write when = Write::IfSet);
  void add(Key key, std::optional<Object>& member, Write when = Write::IfSet);

  /// An enum or a flag, optional or not, that is stored as one of `names`: pairs of name and value.
  /// Returns whether a pair matched.
  template <class Value, class Names>
  bool add_named(Key key, Value& member, const Names& names, Write when = Write::IfSet) {
    const auto* text = find(key).if_string();
    for (const auto& [name, value] : names) {
      if (is_reading() ? text != nullptr && *text == name : member == value) {
        default_to<Value>(member, value);
        if (Json* place = slot(key, when, true)) {
          *place = name;
        }
        return true;
      }
    }
    return false;
  }

  template <class Struct>
  void add(Key key, std::optional<Struct>& member, Write when = Write::IfSet) {
    if (is_reading()) {
      member = read_optional<Struct>(find(key));
    } else if (Json* place = slot(key, when, member.has_value()); place != nullptr && member) {
      *place = write(*member);
    }
  }

  template <class Struct>
  void add(Key key, std::vector<Struct>& member, Write when = Write::IfSet) {
    if (const auto* list = find(key).if_array()) {
      for (const Json& element : *list) {
        if (auto value = read_optional<Struct>(element)) {
          member.push_back(std::move(*value));
        }
      }
    } else if (Json* place = slot(key, when, !member.empty())) {
      auto& written = place->emplace_array();
      for (const Struct& value : member) {
        written.emplace_back(write(value));
      }
    }
  }

  /// A nested object whose members `rows` lists. It is set if any of them is written.
  template <class Struct>
  void add_group(Key key,
                 Struct& value,
                 void (*rows)(MemberTable&, std::type_identity_t<Struct>&),
                 Write when = Write::IfSet) {
    Object nested;
    const Object* found = find(key).if_object();
    MemberTable table = is_reading() ? reader(found != nullptr ? *found : nested) : writer(nested);
    rows(table, value);
    if (Json* place = slot(key, when, !nested.empty())) {
      *place = std::move(nested);
    }
  }

  /// For a member with a format of its own: the value to read. It is null while writing.
  const Json& find(Key key) const;
  /// Where to write such a member. Null while reading, and where `when` leaves it out.
  Json* slot(Key key, Write when, bool is_set);

 private:
  MemberTable(const Object* from, Object* to) : from_(from), to_(to) {}

  const Object* from_;
  Object* to_;
  bool complete_ = true;
};

}  // namespace baokeeper
