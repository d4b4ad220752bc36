// Finds out whether a store has other data under a cluster's name, from its snapshots, the newest
// first. Each manifest records the answer of its time, so as a rule the newest one ends the search,
// and the answer does not depend on any status. Pure.
#pragma once

#include "baokeeper/snapshot/decide_retention.hpp"

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::snapshot {

class StoreSurvey {
 public:
  /// `acknowledged`: a person knows of all snapshots that were taken up to then.
  StoreSurvey(KeyScope scope, Owner owner, std::chrono::sys_seconds acknowledged);

  /// Takes the next older snapshot. False: the rest cannot change the result.
  bool see(const StoredObject& object);
  std::optional<OtherData> result() const;
  /// Whether see() has to be given StoredObject::mark, which costs a request.
  bool needs_mark(const StoredObject& object) const;

 private:
  struct Found {
    OtherData data;
    bool first_comer = false;  // it had not found other data itself
  };

  bool is_unverified_stranger(const StoredObject& object) const;
  bool is_other(const Manifest& manifest) const;
  void note(Found found);

  KeyScope scope_;
  Owner owner_;
  std::chrono::sys_seconds acknowledged_;
  std::vector<Found> found_;  // one for each cluster id, with its newest snapshot
  std::map<std::string, std::string>
      replaced_;  // newest key of data that a restore replaced, by id
  bool own_was_first_ = false;
  std::size_t seen_ = 0;
  std::size_t most_seen_;
};

}  // namespace baokeeper::snapshot
