// Turns OpenBao's answers into items of an OpenBaoConfiguration. The operator compares the fields
// that an item names with the same answer, and refuses those that the request schema lacks. So an
// item has only fields that are in both, with their values unchanged. Pure.
#pragma once

#include "endpoints.hpp"
#include "manifest.hpp"

#include <optional>

namespace baokeeper::plugin::exported {

/// Whether a manifest may name this path.
bool is_declarable(std::string_view path);
/// Stands in the place of one that it may not.
Item undeclarable(std::string_view path);

/// Whether the policy is a person's, and not OpenBao's or the operator's.
bool is_own_policy(std::string_view name);
/// Nothing for a policy `default` that nobody changed.
std::optional<Item> policy_item(const std::string& name, const Object& answer);

struct Mount {
  std::string path;  // "secret", "auth/userpass"
  std::string kind;  // the type in the table of endpoints
  Object listed;

  bool built_in() const;
};

/// From the answers of sys/mounts and sys/auth, by their paths, without those of the operator.
std::vector<Mount> mounts_in(const Object& engines, const Object& methods);
Item mount_item(const Mount& mount);

/// The fields that a POST takes, from the answer to ?help=1; empty where it takes anything.
Object request_fields(const Object& help);

/// Nothing for settings that nobody changed.
std::optional<Item> write_item(const std::string& path,
                               const Endpoint& endpoint,
                               const Object& answer,
                               const Object& request_fields);

}  // namespace baokeeper::plugin::exported
