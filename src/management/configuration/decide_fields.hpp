// What the fields of a write say: its own data, the policies that it names, and its passwords,
// which must neither replace a newer one nor reach a message. Pure.
#pragma once

#include "decide_write.hpp"

namespace baokeeper::management {

/// The item's data; of a KV secret its own fields, also where they are written below `data`.
kube::Object written_fields(const WriteView& view);
/// Takes out a field that only repeats the name in the path, as scripts and Terraform have it.
void drop_names_of_path(WriteView& view);

/// OpenBao takes the name of an issuer or a key in some fields, and shows its ID. This makes
/// references of such names.
void refer_to_issuers(WriteView& view, const Mount& mount);

bool may_be_rotated(const WriteView& view, std::string_view field);
/// Whether this password was set before the manifest named it, and may have been changed since.
bool is_kept(const WriteView& view, const std::string& field);
/// Takes the passwords that OpenBao has already out of the body, or says why it cannot be sent.
std::optional<Outcome> withhold_passwords(const WriteView& view, WriteStep& step);
/// An auth method's config is replaced as a whole. Some say that they have a secret.
std::optional<Outcome> why_it_would_erase(const WriteView& view, const kube::Object& body);

/// The policies that a role, user or group is given, and does not have yet.
std::vector<std::string> added_policies(const WriteView& view);

/// `message` without the values that came from Secrets: OpenBao's errors may repeat them.
std::string without_secrets(std::string_view message, const WriteView& view);

/// ItemDeclaredTwice where the item at `whole`, of which this is a part, has another value of a
/// field.
std::optional<Outcome> why_part_contradicts(const WriteView& view, std::string_view whole);

}  // namespace baokeeper::management
