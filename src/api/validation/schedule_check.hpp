// What a schedule in five cron fields must be like, for whatever it starts. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>

namespace baokeeper::api {

/// "" or the end of a sentence; see Check in fields.hpp. `two`: "two backups".
std::string check_cron(const kube::json::value& value, std::string_view two);

}  // namespace baokeeper::api
