#include "setting.hpp"

namespace baokeeper::resources {

void write_setting(HclWriter& hcl, const kube::Object& wanted, const Setting& setting) {
  const auto& value = at(wanted, setting.field);
  switch (setting.kind) {
    case Setting::Text:
      if (value.is_string() && !value.get_string().empty()) {
        hcl.attribute(setting.key, std::string_view(value.get_string()));
      }
      break;
    case Setting::Integer:
      if (boost::system::error_code error; value.is_number()) {
        hcl.attribute(setting.key, value.to_number<std::int64_t>(error));
      }
      break;
    case Setting::Flag:
      if (value.is_bool()) {
        hcl.attribute(setting.key, value.get_bool());
      }
      break;
    case Setting::FlagIfTrue:
      if (value.is_bool() && value.get_bool()) {
        hcl.attribute(setting.key, true);
      }
      break;
    case Setting::Texts:
      if (value.is_array() && !value.get_array().empty()) {
        hcl.attribute(setting.key, value);
      }
      break;
  }
}

void write_settings(HclWriter& hcl, const kube::Object& wanted, std::span<const Setting> settings) {
  for (const auto& setting : settings) {
    write_setting(hcl, wanted, setting);
  }
}

}  // namespace baokeeper::resources
