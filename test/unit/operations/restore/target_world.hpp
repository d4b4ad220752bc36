// One restore with clusterTemplate as its own model check sees it: the name of the new cluster, who
// has it, requests to make it that are still on their way, the operator's turn with a crash
// possible at each of its steps, and people. What the Job does is reduced to its end;
// restore_world.hpp has all of that. Values only; every event is one function that gives its
// successors.
#pragma once

#include "../../../../src/operations/restore/next_status.hpp"

#include "baokeeper/api/restore_target.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::restore::target_model {

/// Mistakes to put in.
struct Seeds {
  bool takes_any_cluster = false;    // whoever made it
  bool believes_the_cache = false;   // "it is gone" without asking the API server
  bool forgets_requests = false;     // that to make it may still be on its way
  bool forgets_on_deletion = false;  // a restore that is deleted just goes
};

enum class Owner { Nobody, Us, Somebody };

/// What has the name of the new cluster.
struct Slot {
  Owner owner = Owner::Nobody;
  int number = 0;  // of the clusters that ever had it: its UID
  bool deleting = false;
  bool up = false;
  bool restored = false;
  bool hold = false;
  bool lock = false;

  bool operator==(const Slot&) const = default;
};

enum class Job { None, Runs, Well, Refused, Wordless };

/// A turn of the operator after its decision.
struct Turn {
  api::Restore base;
  bool current = true;
  Observation seen;
  Step step;
  bool acted = false;
  api::RestoreStatus next;
};

struct World {
  api::Restore live;
  bool exists = true;
  api::Restore cached;
  bool cache_current = true;
  Slot slot;
  Slot before;         // as a watch that is behind shows it
  int claim_of = 0;    // number of the cluster whose volume is there
  int made = 0;        // clusters, by anybody
  int on_the_way = 0;  // requests to make it without an answer
  bool somebody_came = false;
  Job job = Job::None;
  int minutes = 0;
  std::optional<Turn> turn;
  int troubles = 0;
  std::string broken;  // a rule, at once
};

struct Successor {
  std::string event;
  World world;
  bool trouble = false;
};

World first_world(bool disposable);
std::string key_of(const World& world);
/// At most `troubles` in one story.
std::vector<Successor> successors(const World& world, const Seeds& seeds, int troubles);
/// The rule that this world breaks; "" for none.
std::string broken_rule(const World& world);
/// From here on without faults: "" when it ends well.
std::string bad_end(World world, const Seeds& seeds);

}  // namespace baokeeper::operations::restore::target_model
