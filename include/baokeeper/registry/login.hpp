// Logins for registries, as Secrets of type kubernetes.io/dockerconfigjson and
// kubernetes.io/dockercfg hold them. Pure.
#pragma once

#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/registry/image_name.hpp"

#include <string_view>
#include <vector>

namespace baokeeper::registry {

/// "user:password".
using Login = Sensitive<std::string>;

/// The logins in `config` that are for this image's registry and path, the most specific first, as
/// the kubelet chooses them. What cannot be read is left out.
std::vector<Login> logins_for(const ImageName& image, const Sensitive<std::string>& config);

}  // namespace baokeeper::registry
