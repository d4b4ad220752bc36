// A login that a manifest protects with MFA must not work without it in the meantime. So a write
// that opens a new way in waits for the manifest's enforcements. Pure.
#include "../decide_values.hpp"
#include "decide_write.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

/// An AppRole role lets nobody in without a secret ID, and an enforcement may need its ID.
bool opens_login(const WriteView& view) {
  return view.mount.starts_with("auth/") && view.mount != "auth/token" &&
         (view.mount_type != "approle" || view.traits.makes != Makes::Other);
}

bool is_enforcement(const Item& item) {
  return item.kind == Kind::Write && item.name.starts_with("identity/mfa/login-enforcement/");
}

bool names_identities(const Item& item) {
  const kube::Object& data = object_at(item.written, schema::kDeclaredWrite.data);
  return is_enforcement(item) && (!is_zero(kube::at(data, {"identity_group_ids"})) ||
                                  !is_zero(kube::at(data, {"identity_entity_ids"})));
}

}  // namespace

std::vector<Item> protections_among(const std::vector<Item>& items) {
  const bool by_identity = std::ranges::any_of(items, names_identities);
  std::vector<Item> protections;
  std::ranges::copy_if(items, std::back_inserter(protections), [by_identity](const Item& item) {
    return is_enforcement(item) ||
           (by_identity && item.kind == Kind::Write &&
            (item.name.starts_with("identity/group") || item.name.starts_with("identity/entity")));
  });
  return protections;
}

std::optional<Outcome> why_login_waits(const WriteView& view,
                                       const std::vector<Item>& protections,
                                       const std::vector<Line>& lines) {
  // An edit of what is there may take a right away, and so never waits. The LDAP login shows
  // settings before it has any.
  const bool is_new =
      !view.live || (view.line.applied.empty() && view.item.name == view.mount + "/config");
  if (!is_new || !opens_login(view)) {
    return std::nullopt;
  }
  for (const Item& needed : protections) {
    const Line line = line_of(needed, lines);
    if (!line.outcome.good() || line.applied != needed.digest) {
      return told("EnforcementMissing",
                  "It is sent once {} is in sync, so that nobody logs in without MFA before that.",
                  needed.name);
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::management
