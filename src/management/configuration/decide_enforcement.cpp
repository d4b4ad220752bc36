#include "decide_enforcement.hpp"

#include "../decide_values.hpp"
#include "names/decide_references.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::management {
namespace {

/// An AppRole role lets nobody in without a secret ID, and an enforcement may need its ID.
bool opens_login(const WriteView& view) {
  return view.mount.starts_with("auth/") && view.mount != "auth/token" &&
         (view.mount_type != "approle" || view.traits.makes != Makes::Other);
}

bool may_protect(const Item& enforcement, const WriteView& view) {
  const kube::Object& data = object_at(enforcement.written, schema::kDeclaredWrite.data);
  const kube::json::value& accessors = kube::at(data, {"auth_method_accessors"});
  const std::set<Reference> mounts = references_in(accessors);
  const auto types = words_of(kube::at(data, {"auth_method_types"}));
  // A member of a group, or an entity, may log in at any mount. A plain accessor may be any too.
  const bool may_be_any = !is_zero(kube::at(data, {"identity_group_ids"})) ||
                          !is_zero(kube::at(data, {"identity_entity_ids"})) ||
                          words_of(accessors).size() > mounts.size() ||
                          (mounts.empty() && types.empty());
  return may_be_any || std::ranges::count(types, view.mount_type) > 0 ||
         std::ranges::any_of(mounts, [&view](const Reference& one) {
           return one.path == (one.from_root ? view.item.root() : "") + view.mount;
         });
}

}  // namespace

std::optional<Outcome> why_login_waits(const WriteView& view,
                                       const std::vector<Item>& enforcements,
                                       const std::vector<Line>& lines) {
  // An edit of what is there may take a right away, and so never waits. The LDAP login shows
  // settings before it has any.
  const bool is_new =
      !view.live || (view.line.applied.empty() && view.item.name == view.mount + "/config");
  if (!is_new || !opens_login(view)) {
    return std::nullopt;
  }
  for (const Item& enforcement : enforcements) {
    const Line line = line_of(enforcement, lines);
    if (!(line.outcome.good() && line.applied == enforcement.digest) &&
        may_protect(enforcement, view)) {
      return Outcome{
          "EnforcementMissing",
          fmt::format("It is sent once {} is in sync, so that nobody logs in without MFA "
                      "before that.",
                      enforcement.name)};
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::management
