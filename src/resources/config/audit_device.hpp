// An audit device's options as the server takes them: strings only, also in self-initialisation.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::resources {

inline constexpr std::string_view kHeaderFile = "value";

/// An entry of httpOptions.headersFrom. The server reads it from kHeaderFile in `directory`, which
/// depends on neither the Secret nor its content, so that the device stays the same one.
struct SecretHeader {
  std::string name;
  std::string secret;
  std::string key;
  std::string directory;
};

std::vector<SecretHeader> secret_headers(const kube::Object& device);

/// The structured options of the device's type; where they yield nothing, its raw `options`. Values
/// that are not strings become JSON text.
kube::Object audit_options(const kube::Object& device);

/// The files without which a device with these options cannot be opened, as far as the operator
/// provides them: its log, and the headers that come from Secrets.
std::vector<std::string> files_of_audit_device(std::string_view type, const kube::Object& options);

}  // namespace baokeeper::resources
