// Which tokens and leases a duty is about, where OpenBao keeps them, and what status says of it.
#include "../access/decide_access.hpp"
#include "../configuration/decide_traits.hpp"
#include "../configuration/names/names.hpp"
#include "duty.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

bool is_kind(const Duty& duty, std::string_view patterns) {
  return is_one_of(std::string_view(duty.role).substr(duty.mount.size() + 1), patterns);
}

bool is_token_role(const Duty& duty) { return duty.mount == "auth/token"; }

/// Such an entry only adds its policies to a login, and no token names it.
bool only_adds_policies(const Duty& duty) { return is_kind(duty, "groups/* map/* config"); }

bool lists(const kube::Object& role, std::string_view field, std::string_view text) {
  return std::ranges::any_of(words_of(kube::at(role, {field})),
                             [text](const std::string& glob) { return fits_glob(glob, text); });
}

bool token_role_refuses(const kube::Object& role, const std::string& policy) {
  const bool allows_all = is_zero(kube::at(role, {"allowed_policies"})) &&
                          is_zero(kube::at(role, {"allowed_policies_glob"}));
  return lists(role, "disallowed_policies", policy) ||
         lists(role, "disallowed_policies_glob", policy) ||
         (!allows_all && policy != "default" && !lists(role, "allowed_policies", policy) &&
          !lists(role, "allowed_policies_glob", policy));
}

bool has_refused_value(const Duty& duty, const Loss& loss, const kube::Object& token) {
  if (is_token_role(duty)) {
    return !loss.shown_fields.empty() &&
           std::ranges::any_of(words_of(kube::at(token, {"policies"})),
                               [&](const auto& one) { return token_role_refuses(loss.now, one); });
  }
  return std::ranges::any_of(loss.shown_fields, [&](const std::string& field) {
    const auto* key =
        field.ends_with("_names") ? "service_account_name" : "service_account_namespace";
    return !lists(loss.now, field, kube::text_at(token, {"meta", key}));
  });
}

bool has_policy(const kube::Object& token, const auto& policies) {
  return std::ranges::any_of(words_of(kube::at(token, {"policies"})), [&](const std::string& one) {
    return std::ranges::count(policies, one, folded) > 0;
  });
}

/// The access may get its role again at once, with a policy of another name.
bool is_of_former_access(const Duty& duty, const kube::Object& token) {
  const auto is_foreign = [](const std::string& one) {
    return one != "default" && !access_of_policy(one);
  };
  return has_policy(token, words_of(kube::at(duty.before, {"token_policies"}))) ||
         std::ranges::any_of(words_of(kube::at(token, {"policies"})), is_foreign);
}

/// A templated name is no policy that a token has.
bool has_lost_policy(const Duty& duty, const Loss& loss, const kube::Object& token) {
  const bool is_templated = std::ranges::any_of(
      loss.policies, [](const std::string& one) { return one.find("{{") != std::string::npos; });
  if (is_templated || has_policy(token, loss.policies)) {
    return true;
  }
  // Where a role is all that gives policies, that also finds those of an earlier change by hand.
  const auto given = words_of(kube::at(loss.now, {"token_policies"}));
  const auto is_given = [&given](const std::string& one) {
    return one == "default" || std::ranges::count(given, one, folded) > 0;
  };
  return is_one_of(duty.mount_type, "approle kubernetes cert") &&
         !std::ranges::all_of(words_of(kube::at(token, {"policies"})), is_given);
}

}  // namespace

bool has_issued(const Duty& duty, const kube::Object& token) {
  if (duty.mount == "identity") {
    return std::ranges::count(kube::array_at(duty.before, {"entities"}),
                              kube::at(token, {"entity_id"})) > 0;
  }
  const std::string_view path = kube::text_at(token, {"path"});
  if (!path.starts_with(duty.mount) || !path.substr(duty.mount.size()).starts_with('/')) {
    return false;
  }
  if (is_token_role(duty)) {
    return kube::text_at(token, {"role"}) == duty.name();
  }
  // The token of a CEL role has only what its program gives it.
  if (is_kind(duty, "cel/*") || path.ends_with("/cel/login")) {
    return is_kind(duty, "cel/*") && path.ends_with("/cel/login");
  }
  const kube::Object& meta = kube::object_at(token, {"meta"});
  const auto* key = is_kind(duty, "users/+")                                 ? "username"
                    : is_kind(duty, "certs/+")                               ? "cert_name"
                    : duty.mount_type == "approle" || !meta.contains("role") ? "role_name"
                                                                             : "role";
  // A plugin may name no role. Each of its tokens may then be of this one.
  return only_adds_policies(duty) || !meta.contains(key) ||
         folded(kube::text_at(meta, {key})) == folded(duty.name());
}

std::string origin_of(const kube::Object& token) {
  std::string origin =
      fmt::format("{}\n{}", kube::text_at(token, {"path"}), kube::text_at(token, {"role"}));
  for (const std::string_view key : {"username", "cert_name", "role_name", "role"}) {
    origin.append("\n").append(kube::canonical_text(kube::at(token, {"meta", key})));
  }
  return origin;
}

bool is_too_wide(const Duty& duty, const Loss& loss, const kube::Object& issued) {
  const std::int64_t own_limit = kube::number_at(issued, {"explicit_max_ttl"});
  const bool lasts_too_long =
      (loss.longest > 0 && kube::number_at(issued, {"ttl"}) > loss.longest) ||
      (loss.hard_limit > 0 && (own_limit == 0 || own_limit > loss.hard_limit));
  if (!issued.contains("policies")) {  // a lease shows nothing else
    return loss.of_all || !loss.policies.empty() || lasts_too_long;
  }
  if (!has_issued(duty, issued)) {
    return false;
  }
  if (!duty.secret_id.empty()) {
    const std::string_view tag = kube::text_at(issued, {"meta", kSecretIdTag});
    return tag == duty.secret_id || (tag.empty() && duty.takes_untagged);
  }
  if (duty.mount == fmt::format("auth/{}", api::kAccessMount)) {
    return duty.deleted || loss.now.empty() ? is_of_former_access(duty, issued)
                                            : is_foreign_token(issued, loss.now);
  }
  if (only_adds_policies(duty)) {
    const auto all =
        words_of(kube::at(duty.before, {is_kind(duty, "map/*") ? "value" : "policies"}));
    return loss.of_all ? has_policy(issued, all) : has_policy(issued, loss.policies);
  }
  const std::string_view path = kube::text_at(issued, {"path"});
  return loss.of_all || lasts_too_long || has_lost_policy(duty, loss, issued) ||
         has_refused_value(duty, loss, issued) ||
         std::ranges::any_of(loss.mounts,
                             [path](const auto& one) { return path.starts_with(one); });
}

std::optional<api::WallTime> issue_time_of(const kube::Object& issued) {
  if (const auto time = parse_rfc3339(kube::text_at(issued, {"issue_time"}))) {
    return *time;
  }
  const std::int64_t second = kube::number_at(issued, {"creation_time"});
  return second > 0 ? std::optional(api::WallTime(std::chrono::seconds{second})) : std::nullopt;
}

std::vector<std::string> lease_folders(const Duty& duty, const Loss& loss) {
  if (is_one_of(duty.mount_type, "userpass ldap") && is_kind(duty, "users/+")) {
    return {duty.mount + "/login/"};
  }
  if (is_token_role(duty) && loss.now.empty()) {
    return {fmt::format("auth/token/create/{}/", duty.name())};
  }
  if (duty.is_of_logins()) {
    return {};
  }
  std::vector<std::string> folders{fmt::format("{}/creds/{}/", duty.mount, duty.name())};
  if (duty.mount_type == "aws") {
    folders.push_back(fmt::format("{}/sts/{}/", duty.mount, duty.name()));
  }
  return folders;
}

bool is_folder_of_user(const Duty& duty, std::string_view folder) {
  return folder.ends_with('/') &&
         folded(trimmed_view(folder.substr(0, folder.size() - 1))) == folded(duty.name());
}

std::string_view what_cannot_be_revoked(const Duty& duty, const kube::Object& tune) {
  if (duty.mount_type == "pki" ||
      (duty.mount_type == "ssh" && kube::at(duty.before, {"key_type"}) == "ca")) {
    return "Certificates";
  }
  const std::string_view of_role = kube::text_at(duty.before, {"token_type"});
  const std::string_view of_mount = is_token_role(duty) ? "" : kube::text_at(tune, {"token_type"});
  const bool is_batch = of_mount == "batch" ||
                        (of_mount != "service" && of_role.ends_with("batch")) ||
                        (of_mount == "default-batch" && of_role != "service");
  return is_batch && duty.mount.starts_with("auth/") ? "Batch tokens" : "";
}

std::chrono::seconds longest_life(const Duty& duty, const kube::Object& tune) {
  std::chrono::seconds life = seconds_in(kube::at(tune, {"max_lease_ttl"}));
  life = life.count() > 0 ? life : kLongestLease;
  const auto limit = [&life](const kube::json::value& shown) {
    life = is_zero(shown) ? life : std::min(life, seconds_in(shown));
  };
  for (const std::string_view field : {"max_ttl", "token_max_ttl", "token_explicit_max_ttl"}) {
    limit(kube::at(duty.before, {field}));
  }
  // A batch token cannot be renewed, and whoever logs in cannot choose its lifetime.
  if (duty.is_of_logins() && !is_token_role(duty)) {
    const auto& own = kube::at(duty.before, {"token_ttl"});
    limit(is_zero(own) ? kube::at(tune, {"default_lease_ttl"}) : own);
  }
  return life;
}

Outcome outcome_of(const Duty& duty, std::string_view problem) {
  if (!duty.lasts_until.empty()) {
    return told("NotRevocable",
                "{} that it may have issued with its former rights cannot be revoked{}. The last "
                "one ends at {}.",
                duty.is_of_logins() ? "Batch tokens" : "Certificates",
                duty.is_of_logins() ? "" : " by their role",
                duty.lasts_until);
  }
  const std::string_view what = duty.is_of_logins() ? "tokens" : "leases";
  return problem.empty()
             ? told("Revoking", "The operator revokes the {} that have its former rights.", what)
             : told("RevocationFailed",
                    "Its {} may still have its former rights. {} The operator tries again.",
                    what,
                    problem);
}

}  // namespace baokeeper::management
