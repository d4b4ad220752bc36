// The commands of stories about upgrades, beside those of the Stage: what a person asks for, what
// an upgrade says of itself, and what goes wrong around it. Lifetime: a member of the Stage.
#pragma once

#include "scenario/world.hpp"

#include "baokeeper/kube/object.hpp"

#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

class UpgradeCommands {
 public:
  explicit UpgradeCommands(Stage& stage) : stage_(stage) {}

  /// Performs `name`, or gives nothing where it is no command of these.
  std::optional<std::string> perform(const std::string& name, std::istringstream& arguments);

  /// until NAME upgrade PHASE|Failed|over|begun [SERVERS [LIMIT]]: until the upgrade is in that
  /// phase (or later in it: SERVERS are updated), has stopped, or is over.
  std::string until(const std::string& name, std::istringstream& arguments);

  /// What a request of the operator meets; nothing: it goes through.
  std::optional<sim::Fault> fault_of(const sim::Call& call) const;
  sim::BaoFault fault_of(const sim::BaoCall& call) const;

 private:
  using Arguments = std::istringstream;

  std::string cluster(Arguments& arguments);
  std::string version(Arguments& arguments);
  std::string retry(Arguments& arguments);
  std::string ask_about(Arguments& arguments);
  std::string upgrade(Arguments& arguments);
  std::string at_each_phase(Arguments& arguments);
  std::string pause(Arguments& arguments);
  std::string lead(Arguments& arguments);
  std::string claims_to_lead(Arguments& arguments);
  std::string cannot_lead(Arguments& arguments);
  std::string silent(Arguments& arguments);
  std::string seal_for_good(Arguments& arguments);
  std::string cut_off(Arguments& arguments);
  std::string conditions(Arguments& arguments);
  std::string mount(Arguments& arguments);
  std::string catalog(Arguments& arguments);
  std::string lock_namespace(Arguments& arguments);
  std::string image(Arguments& arguments);
  std::string refuse(Arguments& arguments);
  std::string stateful_sets(Arguments& arguments);
  std::string lock(Arguments& arguments);
  std::string unlock(Arguments& arguments);
  std::string pods(Arguments& arguments);
  std::string metrics(Arguments& arguments);
  World& world();
  kube::Object status_of(const std::string& name);
  std::string snapshot_of(const kube::Object& snapshot);
  std::string phase_of(const std::string& name);
  std::string compare_pods(const std::string& name);

  struct Refusal {
    std::string verb, kind, name, reason;
    int status = 0;
  };

  Stage& stage_;
  std::set<std::string> silent_;  // pods, and prefixes of paths
  std::optional<Refusal> refusal_;
  std::map<std::string, std::string> uids_;  // of pods, as last told
};

}  // namespace baokeeper::scenario
