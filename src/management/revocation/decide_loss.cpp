// Which items grant access, and what a change takes from a role. A revocation also ends the leases
// of running applications, so a field counts only if a token can owe something to it. A field that
// is unknown here may restrict who logs in, and counts.
#include "../configuration/decide_write.hpp"
#include "../configuration/names/names.hpp"
#include "duty.hpp"

#include "baokeeper/base/hash.hpp"

#include <boost/describe/class.hpp>

#include <algorithm>

namespace baokeeper::management {

// These names are those of the stored form.
BOOST_DESCRIBE_STRUCT(Duty,
                      (),
                      (ns,
                       role,
                       mount,
                       mount_type,
                       before,
                       deleted,
                       secret_id,
                       takes_untagged,
                       until,
                       item,
                       configuration,
                       access,
                       unhurried,
                       lasts_until))

namespace {

using kube::json::value;
using Words = std::set<std::string>;

/// OpenBao applies them at each renewal, or they give no right.
constexpr std::string_view kHarmlessFields =
    "ttl default_ttl token_ttl period token_period token_type lease renewable orphan path_suffix "
    "name display_name description alias_name_source allowed_redirect_uris callback_mode "
    "poll_interval oidc_scopes oidc_disable_confirmation verbose_oidc_logging claim_mappings "
    "oauth2_metadata clock_skew_leeway expiration_leeway not_before_leeway max_age ocsp_* "
    "revocation_statements rollback_statements renew_statements credential_config deletion_ldif "
    "rollback_ldif username_template name_template extra_annotations extra_labels "
    "token_default_ttl local_secret_ids message";
constexpr std::string_view kPolicyFields = "policies token_policies";
constexpr std::string_view kLifeLimits =
    "max_ttl token_max_ttl explicit_max_ttl token_explicit_max_ttl";

bool is_role(const Mount& mount, std::string_view path) {
  if (mount.path.starts_with("auth/")) {
    return is_at(mount, path, "*", "role/+ roles/+ cel/role/+ users/+ groups/* certs/+ map/+/+");
  }
  return mount.kv_version() == 0 && !is_at(mount, path, "system identity cubbyhole", "*") &&
         is_at(mount, path, "*", "role/+ roles/+ cel/roles/+");
}

Words policies_of(const kube::Object& role) {
  Words policies;
  for (const std::string_view field : {"policies", "token_policies", "value"}) {
    for (const std::string& name : words_of(kube::at(role, {field}))) {
      policies.insert(folded(name));
    }
  }
  if (!kube::flag_at(role, {"token_no_default_policy"})) {
    policies.insert("default");
  }
  return policies;
}

void compare_roles(const Duty& duty, Loss& loss) {
  std::ranges::set_difference(policies_of(duty.before),
                              policies_of(loss.now),
                              std::inserter(loss.policies, loss.policies.end()));
  if (duty.role == duty.mount + "/config") {
    return;  // its other fields say how a directory is reached
  }
  kube::Object fields = duty.before;
  fields.insert(loss.now.begin(), loss.now.end());  // OpenBao leaves out some that are empty
  for (const auto& one : fields) {
    const std::string_view field = one.key();
    const value& was = kube::at(duty.before, {field});
    const value& is = kube::at(loss.now, {field});
    if (meaning_of(was) == meaning_of(is) || (is_zero(was) && is_zero(is)) ||
        is_one_of(field, kHarmlessFields) || is_one_of(field, kPolicyFields) ||
        is_one_of(field, "value token_no_default_policy")) {
      continue;
    }
    if (is_one_of(field, kLifeLimits)) {
      const std::int64_t limit = seconds_in(is).count();
      const bool is_lower = limit > 0 && (is_zero(was) || limit < seconds_in(was).count());
      std::int64_t& lowered = field.contains("explicit") ? loss.hard_limit : loss.longest;
      lowered = is_lower && !is_one_of(duty.mount_type, "pki ssh") ? limit : lowered;
    } else if (!takes_something(duty, field, loss.now)) {
      continue;
    } else if (is_one_of(field, "secret_id_ttl secret_id_num_uses")) {
      loss.of_secret_ids = true;
    } else if (is_one_of(field,
                         "bound_service_account_names bound_service_account_namespaces "
                         "allowed_policies allowed_policies_glob disallowed_policies "
                         "disallowed_policies_glob")) {
      loss.shown_fields.emplace(field);
    } else {
      loss.of_all = true;
    }
  }
}

void compare_aliases(const Duty& duty, Loss& loss) {
  for (const auto& [mount, name] : kube::object_at(duty.before, {"aliases"})) {
    if (kube::at(loss.now, {"aliases", mount}) != name) {
      loss.mounts.emplace(mount);
    }
  }
  // The members of a group may have their tokens from any mount.
  if (duty.role.starts_with("identity/group/") && !std::exchange(loss.mounts, {}).empty()) {
    loss.of_all = !kube::array_at(duty.before, {"entities"}).empty();
  }
}

}  // namespace

Duty Duty::from_json(const kube::Object& stored) {
  Duty duty;
  boost::mp11::mp_for_each<boost::describe::describe_members<Duty, boost::describe::mod_public>>(
      [&](auto member) { read_into(duty.*member.pointer, kube::at(stored, {member.name})); });
  return duty;
}

kube::Object Duty::to_json() const { return kube::json::value_from(*this).as_object(); }

bool grants_access(const Mount& mount, std::string_view path) {
  const PathTraits traits = traits_of(mount, path);
  return (is_role(mount, path) && !traits.holds_data) || is_credential(traits) ||
         is_at(mount, path, "approle userpass", "role/+/policies users/+/policies") ||
         is_at(mount,
               path,
               "identity",
               "group/name/* group/id/+ entity/name/* entity/id/+ group-alias/* entity-alias/* "
               "oidc/assignment/+ oidc/client/+ oidc/role/+");
}

std::optional<Duty> duty_for(const Place& item, const Mount& mount, const kube::Object& shown) {
  const std::string whole = whole_of(mount, item.name);
  Duty duty{.ns = item.ns,
            .role = whole.empty() ? item.name : whole,
            .mount = mount.path,
            .mount_type = std::string(mount.type()),
            .item = item.name + item.label};
  for (const std::string_view kind : {"group", "entity"}) {
    const bool is_alias = is_at(mount, item.name, "identity", fmt::format("{}-alias/*", kind));
    const std::string_view id = kube::text_at(shown, {is_alias ? "canonical_id" : "id"});
    if (!id.empty() &&
        (is_alias || is_at(mount, item.name, "identity", fmt::format("{}/*", kind)))) {
      duty.role = fmt::format("identity/{}/id/{}", kind, id);
      return duty;
    }
  }
  // The config of an LDAP or RADIUS login gives policies to all who log in.
  const bool gives_policies = item.name == mount.path + "/config" &&
                              mount.path.starts_with("auth/") &&
                              !is_zero(kube::at(shown, {"token_policies"}));
  return gives_policies || is_role(mount, duty.role) ? std::optional(duty) : std::nullopt;
}

kube::Object rights_in(const Duty& duty, const kube::Object& shown) {
  kube::Object rights;
  if (duty.mount != "identity") {
    for (const auto& [field, is] : shown) {
      if (!may_be_secret(field) || !is.is_string()) {
        rights[field] = is;
      }
    }
  } else if (!shown.empty()) {
    const bool is_group = duty.role.starts_with("identity/group/");
    rights["entities"] = is_group ? kube::array_at(shown, {"member_entity_ids"})
                                  : kube::json::array{value(duty.name())};
    for (const kube::Object& alias : shown_aliases(shown)) {
      kube::make_at(rights, {"aliases"})[kube::text_at(alias, {"mount_path"})] =
          folded(kube::text_at(alias, {"name"}));
    }
  }
  return rights;
}

Loss decide_loss(const Duty& duty, kube::Object now) {
  Loss loss{.now = std::move(now)};
  if (duty.deleted || loss.now.empty() || !duty.until.empty()) {
    loss.of_all = true;
  } else if (duty.mount == "identity") {
    compare_aliases(duty, loss);
  } else if (duty.mount == fmt::format("auth/{}", api::kAccessMount)) {
    loss.of_all = !kube::same(duty.before, loss.now);  // is_too_wide() knows what it should give
  } else {
    compare_roles(duty, loss);
  }
  return loss;
}

std::string tag_of(const Place& secret_id) {
  constexpr std::size_t kDigits = 16;
  return sha256_hex(folded(secret_id.key())).substr(0, kDigits);
}

}  // namespace baokeeper::management
