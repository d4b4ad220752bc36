#include "baokeeper/servers/edited_volumes.hpp"

#include "baokeeper/base/quantity.hpp"

#include <algorithm>

namespace baokeeper::servers {
namespace {

bool asks_for_other_class(const api::WantedVolumes& wanted,
                          const StatefulSetView& made_by,
                          const ClaimView& claim) {
  return wanted.storage_class != made_by.claim_class && wanted.storage_class != claim.storage_class;
}

/// A size that the volume has not reached yet is taken back instead.
bool asks_for_less(const api::WantedVolumes& wanted,
                   const StatefulSetView& made_by,
                   const ClaimView& claim) {
  const auto size = parse_quantity(wanted.size);
  const auto is_above = [&size](const std::string& text, double margin) {
    const auto other = parse_quantity(text);
    return size && other && *other > *size + margin;
  };
  // A request that was taken back is one byte above the size.
  return is_above(claim.asked_size.empty() ? made_by.claim_size : claim.asked_size, 0) &&
         is_above(claim.request, 1) &&
         is_above(claim.capacity.empty() ? claim.request : claim.capacity, 0);
}

}  // namespace

bool is_outdated_by_edit(const api::WantedVolumes& wanted,
                         const StatefulSetView& made_by,
                         const ClaimView& claim) {
  return !claim.never_bound && !claim.deleting &&
         (asks_for_other_class(wanted, made_by, claim) || asks_for_less(wanted, made_by, claim));
}

bool has_edited_volumes(const api::WantedVolumes& wanted, const ServerSet& set) {
  return set.stateful_set && std::ranges::any_of(set.claims, [&](const auto& entry) {
           return entry.first < set.stateful_set->replicas &&
                  is_outdated_by_edit(wanted, *set.stateful_set, entry.second);
         });
}

}  // namespace baokeeper::servers
