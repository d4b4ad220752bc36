#include "decide_access.hpp"

#include "../configuration/decide_traits.hpp"

#include <algorithm>
#include <set>

namespace baokeeper::management {
namespace {

using Capabilities = std::set<std::string_view>;

constexpr const auto& kAccessFields = schema::kOpenBaoAccess.spec;
constexpr int kTokenSeconds = 3600;
constexpr int kLongestTokenSeconds = 24 * kTokenSeconds;
constexpr std::string_view kKeepsRights =
    "Until then the access keeps the rights that it had, also to paths that have left it.";

/// What a right allows at one of a KV mount's endpoints.
struct Right {
  const schema::List* paths;
  int kv_version;
  std::string_view endpoint;
  Capabilities capabilities;
};

std::vector<Right> kv_rights() {
  // Only push may delete the metadata, and with it all versions: a PushSecret's deletion does.
  return {{&kAccessFields.read, 1, "", {"read", "list"}},
          {&kAccessFields.write, 1, "", {"create", "update", "delete"}},
          {&kAccessFields.read, 2, "data/", {"read"}},
          {&kAccessFields.read, 2, "metadata/", {"read", "list"}},
          {&kAccessFields.write, 2, "data/", {"create", "update", "patch", "delete"}},
          {&kAccessFields.write, 2, "undelete/", {"update"}},
          {&kAccessFields.push, 1, "", {"create", "read", "update", "delete"}},
          {&kAccessFields.push, 2, "data/", {"create", "read", "update", "delete"}},
          {&kAccessFields.push, 2, "metadata/", {"create", "read", "update", "delete"}}};
}

/// A PushSecret only marks a secret as its own. Limits such as max_versions stay the
/// administrator's.
std::string_view allowed_parameters_at(const Grant& grant,
                                       std::string_view path,
                                       const Capabilities& capabilities) {
  const bool marks = grant.kv_version == 2 && capabilities.contains("update") &&
                     path.starts_with(grant.kv_mount + "/metadata/");
  return marks ? R"(, allowed_parameters = { custom_metadata = [] })" : "";
}

bool is_below_prefix(std::string path) {
  if (path.ends_with('*')) {
    path.back() = 'x';  // with a letter in the place of the glob, it has to be a plain path
  }
  return api::is_plain_path(path, "_.@=-") && ("/" + path).find("/..") == std::string::npos;
}

std::string access_policy_text(const kube::Object& access, const Grant& grant) {
  const std::string folder = grant.prefix.substr(grant.kv_mount.size() + 1);
  std::map<std::string, Capabilities> rules;
  for (const Right& right : kv_rights()) {
    for (const auto& path : array_at(access, *right.paths)) {
      if (right.kv_version == grant.kv_version) {
        rules[fmt::format("{}/{}{}{}",
                          grant.kv_mount,
                          right.endpoint,
                          folder,
                          std::string_view(path.get_string()))]
            .insert(right.capabilities.begin(), right.capabilities.end());
      }
    }
  }
  std::string text = fmt::format("# Of OpenBaoAccess {}. The operator undoes changes.\n",
                                 kube::key_of(access).text());
  for (auto [path, capabilities] : rules) {
    // OpenBao applies only the most specific rule, so that one has to repeat the wider ones.
    for (const auto& [wider, more] : rules) {
      if (api::includes_path(wider, path)) {
        capabilities.insert(more.begin(), more.end());
      }
    }
    text += fmt::format("path \"{}\" {{ capabilities = [\"{}\"]{} }}\n",
                        path,
                        fmt::join(capabilities, "\", \""),
                        allowed_parameters_at(grant, path, capabilities));
  }
  return text;
}

/// A policy for such a folder would open every namespace's, should the mount become version 2.
bool is_endpoint_of_version_2(std::string_view folder) {
  return is_one_of(folder.substr(0, folder.find('/')),
                   "config data delete destroy detailed-metadata metadata subkeys undelete");
}

/// People copy secret/data/... from a policy. A namespace that is called data is no such mistake.
std::string hint_on_data_folder(const api::AccessRules& rules, const Grant& grant) {
  const std::string start = grant.kv_mount + "/data/";
  const bool doubled = grant.kv_version == 2 && grant.prefix.starts_with(start) &&
                       rules.prefix_of("other").value_or("").find("/data/") != std::string::npos;
  if (!doubled) {
    return {};
  }
  return fmt::format(
      "The cluster's spec.management.access.prefix means {0}data/{1} in the API, because the "
      "operator adds data/ on KV version 2. For {0}{1}, take data/ out of the prefix.",
      start,
      grant.prefix.substr(start.size()));
}

}  // namespace

std::optional<Outcome> why_invalid(const kube::Object& access, const api::AccessRules& rules) {
  const auto invalid = [](std::string_view what) {
    return told("AccessInvalid", "{} {}", what, kKeepsRights);
  };
  const auto prefix = rules.prefix_of(kube::key_of(access).namespace_);
  if (!prefix) {
    return invalid(
        "The cluster's spec.management.access.prefix cannot be used. Write it like "
        "secret/{namespace}/.");
  }
  const std::string_view account = text_at(access, kAccessFields.serviceAccount);
  if (!api::is_plain_path(account, ".-") || account.find('/') != std::string_view::npos) {
    return invalid("spec.serviceAccount: write the name of a ServiceAccount of this namespace.");
  }
  const std::string first_folder = prefix->substr(0, prefix->find('/') + 1);
  for (const schema::List* list :
       {&kAccessFields.read, &kAccessFields.write, &kAccessFields.push}) {
    std::size_t index = 0;
    for (const auto& element : array_at(access, *list)) {
      const std::string field = fmt::format("{}[{}]", path_of(*list), index++);
      const std::string_view path =
          element.is_string() ? std::string_view(element.get_string()) : "";
      if (!is_below_prefix(std::string(path))) {
        return invalid(
            fmt::format("{}: write a path below {}, such as db or config/*.", field, *prefix));
      }
      if (path.starts_with(first_folder)) {
        return invalid(fmt::format(
            "{}: this would mean {}{}, because paths are below {}. Leave the prefix out.",
            field,
            *prefix,
            path,
            *prefix));
      }
    }
  }
  return std::nullopt;
}

Outcome namespace_not_allowed(const api::Cluster& cluster, std::string_view ns) {
  return told("NamespaceNotAllowed",
              "Cluster {} does not allow namespace {}. Its administrator can add it to "
              "spec.management.access.namespaces.",
              cluster.key.text(),
              ns);
}

std::variant<Grant, Outcome> decide_grant(const kube::Object& access,
                                          const api::AccessRules& rules,
                                          const Mounts& mounts,
                                          std::string_view own_former) {
  if (auto invalid = why_invalid(access, rules)) {
    return std::move(*invalid);
  }
  const ObjectKey key = kube::key_of(access);
  Grant grant;
  grant.prefix = rules.prefix_of(key.namespace_).value_or("");
  const Mount* mount = mounts.serving(grant.prefix);
  if (mount == nullptr || mount->kv_version() == 0 || api::reserved_for_operator(grant.prefix)) {
    return told("MountMissing",
                "No KV mount serves {}. The cluster's administrator can declare one in an "
                "OpenBaoConfiguration. {}",
                grant.prefix,
                kKeepsRights);
  }
  grant.kv_mount = mount->path;
  grant.kv_version = mount->kv_version();
  if (grant.kv_version == 1 &&
      is_endpoint_of_version_2(grant.prefix.substr(mount->path.size() + 1))) {
    return told("AccessInvalid",
                "{} is an endpoint of KV version 2, so it cannot be given out on a mount of "
                "version 1. Use another namespace. {}",
                grant.prefix,
                kKeepsRights);
  }
  grant.role_name = api::access_role(key);
  grant.policy_name = access_policy(access);
  const bool keeps_former = former_name(grant.policy_name) == own_former;
  // Applications of an earlier release may have found their secrets in that folder.
  grant.hint = hint_on_data_folder(rules, grant);
  if (!grant.hint.empty() && !keeps_former) {
    return told("AccessInvalid", "{} {}", grant.hint, kKeepsRights);
  }
  grant.service_account = text_at(access, kAccessFields.serviceAccount);
  grant.audience = rules.audience;
  grant.policy = access_policy_text(access, grant);
  if (keeps_former) {
    grant.policy_name = own_former;
    grant.former_policy = grant.policy;
    grant.policy.insert(0, owner_line(kube::uid_of(access)));
  }
  grant.role = {{"role_type", "jwt"},
                {"user_claim", "sub"},
                {"bound_audiences", kube::json::array{kube::json::value(grant.audience)}},
                {"bound_subject",
                 fmt::format("system:serviceaccount:{}:{}", key.namespace_, grant.service_account)},
                {"token_policies", kube::json::array{kube::json::value(grant.policy_name)}},
                {"token_ttl", kTokenSeconds},
                {"token_max_ttl", kLongestTokenSeconds}};
  return grant;
}

bool is_foreign_token(const kube::Object& token, const kube::Object& role) {
  const auto given = words_of(kube::at(role, {"token_policies"}));
  const auto is_given = [&given](const auto& one) {
    return one == "default" || std::ranges::count(given, one) > 0;
  };
  return !role.empty() &&
         kube::text_at(token, {"path"}).starts_with(fmt::format("auth/{}/", api::kAccessMount)) &&
         (!kube::text_at(token, {"display_name"})
               .ends_with(kube::text_at(role, {"bound_subject"})) ||
          kube::number_at(token, {"creation_ttl"}) > kTokenSeconds ||
          kube::number_at(token, {"ttl"}) > kLongestTokenSeconds ||
          !std::ranges::all_of(words_of(kube::at(token, {"policies"})), is_given));
}

}  // namespace baokeeper::management
