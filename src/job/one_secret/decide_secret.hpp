// What putting one secret back would change, in names of keys and never in values. Pure.
#pragma once

#include "kv_reading.hpp"

#include "baokeeper/api/one_secret/exchange.hpp"

namespace baokeeper::job {

/// `old`: of the copy; `now`: of the live cluster. Nothing of `old` shows where `now` is Denied.
api::SecretOutcome compare_secret(std::string path, const KvReading& old, const KvReading& now);

}  // namespace baokeeper::job
