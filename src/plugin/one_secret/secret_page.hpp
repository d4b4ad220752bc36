// The reader's answer for people and for scripts. Only old_values() shows a value. Pure.
#pragma once

#include "baokeeper/api/one_secret/exchange.hpp"

#include <string>

namespace baokeeper::plugin {

/// Each secret with what would happen or has happened to it, and what was left out.
std::string secrets_page(const api::SecretAnswer& answer);
/// Only what --print leaves out.
std::string left_out_page(const api::SecretAnswer& answer);
/// One JSON object: each path with its keys and values, as the server gave them.
std::string old_values(const api::SecretAnswer& answer);

}  // namespace baokeeper::plugin
