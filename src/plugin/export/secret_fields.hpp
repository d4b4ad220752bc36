// Finds the secrets that OpenBao shows among settings: a manifest goes into Git. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string_view>

namespace baokeeper::plugin::exported {

/// For a field of a request schema, whose name alone proves nothing: token_ttl is no token.
bool holds_secret(std::string_view name, const kube::json::value& given);

/// For a member of a database's connection_details. OpenBao shows there whatever the plugin was
/// sent, except `password` and `private_key`.
bool is_secret_detail(std::string_view name, const kube::json::value& given);

}  // namespace baokeeper::plugin::exported
