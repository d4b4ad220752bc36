// Who declares each item of a cluster: the oldest configuration that names it, in any spelling.
// Two that both wrote it would undo each other every minute. Pure.
#pragma once

#include "../../decide_mounts.hpp"
#include "../decide_items.hpp"

#include <map>

namespace baokeeper::management {

struct Claim {
  Place place;
  std::string configuration;
  std::size_t index = 0;  // among the items of that configuration

  bool operator==(const Claim&) const = default;
};

class Owners {
 public:
  /// REQUIRES: older configurations were added before.
  void add(const kube::Object& configuration);

  bool declares(const Place& place) const;
  bool is_declared_by(const Place& place, std::string_view configuration) const;
  bool has_other_spelling(const Place& place) const;
  /// A write that needs this mount; null where there is none.
  const Claim* write_below(const Place& mount) const;
  /// For a part, as whole_of() has it, the declared fields of its whole; else those of its parts.
  kube::Object data_of_relatives(const Mount& mount, const Place& place) const;
  /// A write that grants this policy; null where there is none.
  const Claim* user_of_policy(const Place& policy) const;
  /// ItemDeclaredTwice unless `claim` is the first to the item and to each of its aliases.
  std::optional<Outcome> why_declared_twice(const Item& item,
                                            const Claim& claim,
                                            bool ignores_case) const;

 private:
  /// By their place in lower case, the oldest first.
  std::map<Place, std::vector<Claim>> items_;
  std::map<std::string, Claim> aliases_;
  std::map<Place, kube::Object> data_;
};

}  // namespace baokeeper::management
