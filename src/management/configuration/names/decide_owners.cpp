// Who declares each item of a cluster: the oldest configuration that names it, in any spelling.
// Two that both wrote it would undo each other every minute. Pure.
#include "../../decide_values.hpp"
#include "../decide_traits.hpp"
#include "names.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

Place in_lower_case(Place place) {
  place.name = folded(place.name);
  return place;
}

/// Groups and entities have separate aliases.
std::string alias_key(const Item& item, const Alias& alias) {
  return fmt::format("{}\n{}\n{}\n{}",
                     item.ns,
                     item.name.starts_with("identity/group/"),
                     alias.mount,
                     folded(alias.name));
}

Outcome declared_twice(const Claim& first, const Claim& own, std::string_view what) {
  const std::string where =
      first.place == own.place ? "" : fmt::format(", as {}", first.place.name + first.place.label);
  return {
      "ItemDeclaredTwice",
      first.configuration == own.configuration
          ? fmt::format("The manifest declares {} twice{}. Remove one of the two.", what, where)
          : fmt::format(
                "OpenBaoConfiguration {} declares {} too{}, and is older. Remove one of the two.",
                first.configuration,
                what,
                where)};
}

}  // namespace

void Owners::add(const kube::Object& configuration) {
  std::size_t index = 0;
  const auto lines =
      read_lines(array_at(configuration, schema::kOpenBaoConfiguration.status.items));
  lines_.insert(lines_.end(), lines.begin(), lines.end());
  for (const Item& item : read_items(configuration)) {
    const Claim claim{item, kube::key_of(configuration).name, index++};
    items_[in_lower_case(item)].push_back(claim);
    for (const Alias& alias : declared_aliases(item).value_or(std::vector<Alias>())) {
      aliases_.try_emplace(alias_key(item, alias), claim);
    }
    if (item.kind == Kind::Write) {
      kube::Object data = object_at(item.written, schema::kDeclaredWrite.data);
      const kube::Object& sources = object_at(item.written, schema::kDeclaredWrite.dataFrom);
      data.insert(sources.begin(), sources.end());
      data_.try_emplace(item, std::move(data));
    }
    if (const auto listed = listed_item(item.name); listed && listed->name_field == "name") {
      alias_items_.insert({folded(listed->name), line_of(item, lines).uuid});
    }
  }
}

kube::Object Owners::data_of_relatives(const Mount& mount, const Place& place) const {
  if (const std::string whole = whole_of(mount, place.name); !whole.empty()) {
    const auto found = data_.find({Kind::Write, place.ns, whole});
    return found == data_.end() ? kube::Object() : found->second;
  }
  kube::Object fields;
  const Place below{Kind::Write, place.ns, place.name + "/"};
  for (auto one = data_.lower_bound(below);
       one != data_.end() && one->first.ns == place.ns && one->first.name.starts_with(below.name);
       ++one) {
    if (whole_of(mount, one->first.name) == place.name) {
      fields.insert(one->second.begin(), one->second.end());
    }
  }
  return fields;
}

const Claim* Owners::user_of_policy(const Place& policy) const {
  for (const auto& [place, data] : data_) {
    for (const std::string_view field : {"token_policies", "policies"}) {
      if (policy.kind == Kind::Policy && place.ns == policy.ns &&
          std::ranges::count(words_of(kube::at(data, {field})), policy.name, folded) > 0) {
        return &items_.at(in_lower_case(place)).front();
      }
    }
  }
  return nullptr;
}

bool Owners::declares(const Place& place) const {
  const auto found = items_.find(in_lower_case(place));
  return found != items_.end() && std::ranges::count(found->second, place, &Claim::place) > 0;
}

bool Owners::is_declared_by(const Place& place, std::string_view configuration) const {
  const auto found = items_.find(in_lower_case(place));
  return found != items_.end() &&
         std::ranges::count(found->second, configuration, &Claim::configuration) > 0;
}

bool Owners::has_other_spelling(const Place& place) const {
  const auto found = items_.find(in_lower_case(place));
  return found != items_.end() &&
         std::ranges::any_of(found->second, [&](const Claim& one) { return one.place != place; });
}

const Claim* Owners::write_below(const Place& mount) const {
  for (const auto& [place, data] : data_) {
    if (is_within(place, mount)) {
      return &items_.at(in_lower_case(place)).front();
    }
  }
  return nullptr;
}

std::optional<Outcome> Owners::why_declared_twice(const Item& item,
                                                  const Claim& claim,
                                                  bool ignores_case) const {
  if (const auto found = items_.find(in_lower_case(item)); found != items_.end()) {
    const auto first = std::ranges::find_if(
        found->second, [&](const Claim& one) { return ignores_case || one.place == claim.place; });
    if (first != found->second.end() && *first != claim) {
      return declared_twice(*first, claim, "this");
    }
  }
  for (const Alias& alias : declared_aliases(item).value_or(std::vector<Alias>())) {
    if (const auto first = aliases_.find(alias_key(item, alias));
        first != aliases_.end() && first->second != claim) {
      return declared_twice(first->second, claim, "the alias " + alias.name);
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::management
