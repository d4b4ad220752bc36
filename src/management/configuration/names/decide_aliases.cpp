// The aliases of a group or an entity. The manifest's list is all of them, as its policies are,
// because one alias more lets one more person in. Pure.
#include "../../decide_values.hpp"
#include "names.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

bool is_group(const Item& item) { return item.name.starts_with("identity/group/"); }

bool is_same_alias(const Alias& wanted, const kube::Object& shown) {
  return wanted.accessor == kube::text_at(shown, {"mount_accessor"}) &&
         folded(wanted.name) == folded(kube::text_at(shown, {"name"}));
}

}  // namespace

std::optional<std::vector<Alias>> declared_aliases(const Item& item) {
  const auto& field = schema::kDeclaredAlias;
  if (item.kind != Kind::Write || !at(item.written, schema::kDeclaredWrite.aliases).is_array()) {
    return std::nullopt;
  }
  std::vector<Alias> aliases;
  for (const auto& element : array_at(item.written, schema::kDeclaredWrite.aliases)) {
    if (const auto* one = element.if_object()) {
      aliases.push_back({.mount = plain_name(text_at(*one, field.mount)),
                         .name = std::string(text_at(*one, field.name)),
                         .metadata = at(*one, field.customMetadata)});
    }
  }
  return aliases;
}

std::optional<Outcome> complete_aliases(const Item& item,
                                        const Mounts& mounts,
                                        std::vector<Alias>& aliases) {
  if (!is_group(item) && !item.name.starts_with("identity/entity/")) {
    return Outcome{
        "ItemInvalid",
        "aliases: only identity/group/name/NAME and identity/entity/name/NAME have them."};
  }
  if (is_group(item) &&
      (aliases.size() > 1 || (!aliases.empty() && !aliases.front().metadata.is_null()))) {
    return Outcome{"ItemInvalid",
                   "aliases: a group has one alias, without customMetadata. Declare a group for "
                   "each, and make them member_group_ids of an internal group."};
  }
  for (Alias& alias : aliases) {
    const Mount* mount = mounts.at(alias.mount);
    if (mount == nullptr || !alias.mount.starts_with("auth/")) {
      return told("MountMissing",
                  "aliases: OpenBao has no auth method at {}. Declare it in spec.mounts, or write "
                  "its path with auth/ in front.",
                  alias.mount);
    }
    alias.accessor = kube::text_at(mount->entry, {"accessor"});
    if (std::ranges::count(aliases, alias.accessor, &Alias::accessor) > 1) {
      return told(
          "ItemInvalid", "aliases: an entity has one alias at {}. Remove the other.", alias.mount);
    }
  }
  return std::nullopt;
}

std::vector<kube::Object> shown_aliases(const kube::Object& live) {
  std::vector<kube::Object> all;
  if (const kube::Object& only = kube::object_at(live, {"alias"}); only.contains("id")) {
    all.push_back(only);
  }
  for (const auto& one : kube::array_at(live, {"aliases"})) {
    if (one.is_object()) {
      all.push_back(one.get_object());
    }
  }
  return all;
}

kube::Object shown_alias(const kube::Object& live, const Alias& alias) {
  const std::vector<kube::Object> all = shown_aliases(live);
  const auto found =
      std::ranges::find_if(all, [&](const auto& one) { return is_same_alias(alias, one); });
  return found == all.end() ? kube::Object() : *found;
}

kube::json::array aliases_besides(const std::set<std::string>& declared, const kube::Object& live) {
  kube::json::array others;
  for (const kube::Object& one : shown_aliases(live)) {
    const std::string name = folded(kube::text_at(one, {"name"}));
    if (!declared.contains(name) && !declared.contains(std::string(kube::text_at(one, {"id"})))) {
      others.emplace_back(fmt::format("{} {}", kube::text_at(one, {"mount_accessor"}), name));
    }
  }
  return others;
}

std::vector<AliasRequest> decide_aliases(const Item& item,
                                         const kube::Object& live,
                                         const std::vector<Alias>& wanted) {
  const std::string collection =
      item.root() + (is_group(item) ? "identity/group-alias" : "identity/entity-alias");
  const auto path_of = [&collection](std::string_view id) {
    return id.empty() ? collection : fmt::format("{}/id/{}", collection, id);
  };
  std::vector<AliasRequest> requests;
  for (const kube::Object& one : shown_aliases(live)) {
    if (std::ranges::none_of(wanted,
                             [&](const Alias& alias) { return is_same_alias(alias, one); })) {
      requests.push_back({path_of(kube::text_at(one, {"id"})), std::nullopt});
    }
  }
  for (const Alias& alias : wanted) {
    const kube::Object found = shown_alias(live, alias);
    if (kube::text_at(found, {"name"}) == alias.name &&
        (alias.metadata.is_null() ||
         means_same(alias.metadata, kube::at(found, {"custom_metadata"})))) {
      continue;
    }
    kube::Object body{{"name", alias.name},
                      {"mount_accessor", alias.accessor},
                      {"canonical_id", kube::text_at(live, {"id"})}};
    if (!alias.metadata.is_null()) {
      body["custom_metadata"] = alias.metadata;
    }
    requests.push_back(
        {path_of(found.empty() ? alias.id : kube::text_at(found, {"id"})), std::move(body)});
  }
  return requests;
}

}  // namespace baokeeper::management
