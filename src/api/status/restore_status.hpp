// The two functions by which the parts of an OpenBaoRestore's reader meet.
#pragma once

#include "baokeeper/api/restore.hpp"

namespace baokeeper::api {

RestoreStatus parse_restore_status(const Object& status);
std::optional<Disposition> parse_disposition(std::string_view text);

}  // namespace baokeeper::api
