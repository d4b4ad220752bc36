#include "key_ids.hpp"

#include <algorithm>

namespace baokeeper::inventory {
namespace {

const std::string* fact_in(const Part* part, std::string_view name, std::string_view what) {
  if (part == nullptr || !part->items.contains(name)) {
    return nullptr;
  }
  const Facts& facts = part->items.find(name)->second;
  const auto found = facts.find(what);
  return found == facts.end() ? nullptr : &found->second;
}

/// Also true where that is not known.
bool signs_with(const Inventory& inventory, std::string_view place, const std::string& algorithm) {
  const Part* roles = inventory.find(Kind::OidcRoles, place);
  const Part* keys = inventory.find(Kind::OidcKeys, place);
  return roles == nullptr || !roles->unknown.empty() || roles->below ||
         std::ranges::any_of(roles->items, [&](const auto& role) {
           const std::string* key = fact_in(roles, role.first, fact::kSigningKey);
           const std::string* used =
               key != nullptr ? fact_in(keys, *key, fact::kAlgorithm) : nullptr;
           return used == nullptr || *used == algorithm;
         });
}

}  // namespace

void excuse_key_ids(const Inventory& before, const Inventory& after, std::vector<Excuse>& excuses) {
  for (const Part& ids : before.parts) {
    const Part* later = ids.kind == Kind::OidcKeyIds ? after.find(ids.kind, ids.place) : nullptr;
    if (later == nullptr) {
      continue;
    }
    for (const auto& item : ids.items) {
      const std::string* algorithm = fact_in(&ids, item.first, fact::kAlgorithm);
      if (algorithm == nullptr || later->items.contains(item.first)) {
        continue;
      }
      const auto is_kept_alike = [&](const auto& other) {
        return other.second == item.second && later->items.contains(other.first);
      };
      if (!signs_with(before, ids.place, *algorithm)) {
        excuses.push_back({ids.kind,
                           item.first,
                           "No role signs with " + *algorithm + ", so no ID token needs that.",
                           Difference::Grade::Expected,
                           ids.place});
      } else if (std::ranges::any_of(ids.items, is_kept_alike)) {
        excuses.push_back({ids.kind,
                           item.first,
                           "Other IDs for " + *algorithm +
                               " are still there. OpenBao publishes none that has expired or that "
                               "no role signs with.",
                           Difference::Grade::Changed,
                           ids.place});
      }
    }
  }
}

}  // namespace baokeeper::inventory
