#include "old_configuration.hpp"

#include <algorithm>

namespace baokeeper::operations::move_in {

OldConfiguration old_configuration(const kube::Object& sanitized,
                                   const kube::Object& devices,
                                   const std::vector<resources::DeclaredAudit>& wanted) {
  OldConfiguration found;
  // The version does not tell, since both have a 2. OpenBao has never locked its memory.
  found.of_vault =
      sanitized.contains("disable_mlock") && !sanitized.contains("unsafe_allow_api_audit_creation");
  for (const auto& entry : kube::array_at(sanitized, {"audits"})) {
    std::string name(entry.is_object() ? kube::text_at(entry.get_object(), {"path"}) : "");
    name.erase(name.find_last_not_of('/') + 1);
    const kube::Object& old = kube::object_at(devices, {name + "/"});
    if (std::ranges::any_of(wanted, [&](const resources::DeclaredAudit& device) {
          return device.name == name && device.type == kube::text_at(old, {"type"}) &&
                 device.description == kube::text_at(old, {"description"}) &&
                 !kube::flag_at(old, {"local"}) &&
                 kube::same(device.options, kube::object_at(old, {"options"}));
        })) {
      found.same_audit.push_back(name);
    }
    found.declared_audit.push_back(std::move(name));
  }
  return found;
}

}  // namespace baokeeper::operations::move_in
