// Takes out of a policy, in HCL or JSON, what OpenBao does not parse, and keeps every other byte.
// What it takes out grants something that OpenBao does not have, or has no effect in Vault's
// community edition, so the policy allows and denies what it did. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace baokeeper::mover::vault_checks {

struct MendedPolicy {
  std::string text;
  std::set<std::string> removed{};  // capabilities and keys
};

/// Nothing where the text is not understood.
std::optional<MendedPolicy> mend_policy(std::string_view text);

}  // namespace baokeeper::mover::vault_checks
