// One member of spec and the key it becomes in the server's configuration. A new plain setting is a
// row in a table of these.
#pragma once

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <span>
#include <string_view>

namespace baokeeper::resources {

struct Setting {
  enum Kind {
    Text,        // left out when empty
    Integer,     // left out when absent
    Flag,        // left out when absent
    FlagIfTrue,  // left out unless true
    Texts,       // left out when empty
  };

  /// The kind follows from the field's type, unless it is given.
  constexpr Setting(const schema::Text& from, std::string_view to) : Setting(from, to, Text) {}
  constexpr Setting(const schema::Integer& from, std::string_view to)
      : Setting(from, to, Integer) {}
  constexpr Setting(const schema::Flag& from, std::string_view to) : Setting(from, to, Flag) {}
  constexpr Setting(const schema::List& from, std::string_view to) : Setting(from, to, Texts) {}
  constexpr Setting(const schema::Field& from, std::string_view to, Kind as)
      : field(from), key(to), kind(as) {}

  const schema::Field& field;
  std::string_view key;
  Kind kind;
};

void write_setting(HclWriter& hcl, const kube::Object& wanted, const Setting& setting);
void write_settings(HclWriter& hcl, const kube::Object& wanted, std::span<const Setting> settings);

}  // namespace baokeeper::resources
