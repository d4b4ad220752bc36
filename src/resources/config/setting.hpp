// One member of spec and the key it becomes in the server's configuration. A new plain setting is a
// row in a table of these.
#pragma once

#include "baokeeper/kube/object.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <array>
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
  std::array<std::string_view, 2> path;  // the second is empty for a direct member
  std::string_view key;
  Kind kind;
};

void write_setting(HclWriter& hcl, const kube::Object& wanted, const Setting& setting);
void write_settings(HclWriter& hcl, const kube::Object& wanted, std::span<const Setting> settings);

}  // namespace baokeeper::resources
