// Whose a policy of OpenBao is. A token names its policies, so a policy that comes back under the
// same name gives old tokens their rights again. The name therefore has a hash of the access's UID.
// Earlier releases left that out: such a "former" policy stays for the tokens that are out, as long
// as something proves that it was written for this very object. Pure.
#include "decide_access.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

namespace baokeeper::management {
namespace {

constexpr std::string_view kOwnerLineStart = "# For the object with UID ";
constexpr std::size_t kDigitsOfAccount = 12;
constexpr std::size_t kDigitsOfUid = 16;

std::string_view uid_part(std::string_view policy) {
  return policy.substr(former_name(policy).size());
}

}  // namespace

std::string access_policy(const kube::Object& access) {
  return fmt::format("{}{}.{}-{}",
                     api::kAccessPolicyPrefix,
                     api::access_role(kube::key_of(access)),
                     sha256_hex(text_at(access, schema::kOpenBaoAccess.spec.serviceAccount))
                         .substr(0, kDigitsOfAccount),
                     sha256_hex(kube::uid_of(access)).substr(0, kDigitsOfUid));
}

std::string_view former_name(std::string_view policy) {
  return policy.substr(0, policy.find('-', policy.rfind('.')));
}

bool is_of_same_object(std::string_view policy, std::string_view other) {
  return !uid_part(policy).empty() && uid_part(policy) == uid_part(other);
}

std::optional<ObjectKey> access_of_role(std::string_view role) {
  const auto dot = role.find('.');
  if (dot == std::string_view::npos) {
    return std::nullopt;
  }
  return ObjectKey{std::string(role.substr(0, dot)), std::string(role.substr(dot + 1))};
}

std::optional<ObjectKey> access_of_policy(std::string_view policy) {
  if (!policy.starts_with(api::kAccessPolicyPrefix)) {
    return std::nullopt;
  }
  policy.remove_prefix(api::kAccessPolicyPrefix.size());
  return access_of_role(policy.substr(0, policy.rfind('.')));
}

std::string owner_line(std::string_view uid) {
  return fmt::format("{}{}.\n", kOwnerLineStart, uid);
}

std::optional<bool> is_own_by_policy(const kube::Object& shown,
                                     std::string_view uid,
                                     std::string_view created) {
  const std::string_view text = kube::text_at(shown, {"policy"});
  if (text.starts_with(kOwnerLineStart)) {
    return text.starts_with(owner_line(uid));
  }
  // Without that line it is from before the upgrade, so no object that came since can be older.
  // The other order proves nothing: two clocks are compared, and an earlier release wrote no policy
  // that it found as it should be.
  const auto written = parse_rfc3339(kube::text_at(shown, {"modified"}));
  const auto since = parse_rfc3339(created);
  return written && since && *written >= *since ? std::optional(true) : std::nullopt;
}

bool is_own_by_map(const kube::Object& map, std::string_view uid) {
  return kube::controller_uid_of(map) == uid && kube::annotation_of(map, kPolicyAnnotation).empty();
}

}  // namespace baokeeper::management
