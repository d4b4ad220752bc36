// What putting one secret back would change, in names of keys and never in values. Pure.
#pragma once

#include "kv_reading.hpp"

#include "baokeeper/api/one_secret/exchange.hpp"

namespace baokeeper::job {

inline constexpr const char* kReadNeedsApproval =
    "A policy lets your token read it only with another person's approval (control_group), which "
    "this command cannot wait for. Use a token that needs none.";

/// `old`: of the copy; `now`: of the live cluster. Nothing of `old` shows where `now` is Denied.
api::SecretOutcome compare_secret(std::string path, const KvReading& old, const KvReading& now);

}  // namespace baokeeper::job
