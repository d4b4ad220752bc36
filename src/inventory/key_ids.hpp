// OIDC key IDs that may be missing without harm. Vault also publishes the keys that it keeps for
// its plugins' identity tokens, and OpenBao only those of roles. No server says which named key an
// ID belongs to, so they are told apart by their algorithms. Pure.
#pragma once

#include "baokeeper/inventory/compare.hpp"

namespace baokeeper::inventory {

void excuse_key_ids(const Inventory& before, const Inventory& after, std::vector<Excuse>& excuses);

}  // namespace baokeeper::inventory
