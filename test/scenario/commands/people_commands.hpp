// The commands of stories in which people take objects away and bring them back, beside those of
// the Stage: from a manifest, or from a backup of Kubernetes objects. Either way status is lost.
// Lifetime: a member of the Stage.
#pragma once

#include "scenario/commands/velero.hpp"
#include "scenario/invariants.hpp"
#include "scenario/world.hpp"

#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace baokeeper::scenario {

class Stage;

/// What a person's file of this object holds: spec, and the labels and annotations that the
/// operator did not write.
kube::Object manifest_of(const kube::Object& object);

class PeopleCommands {
 public:
  PeopleCommands(Stage& stage, World& world, Invariants& invariants);

  /// Performs `name`, or gives nothing where it is no command of these.
  std::optional<std::string> perform(const std::string& name, std::istringstream& arguments);

 private:
  using Arguments = std::istringstream;

  std::string apply_again(Arguments& arguments);
  std::string delete_and_apply(Arguments& arguments);
  std::string back_up(Arguments& arguments);
  std::string lose_namespace(Arguments& arguments);
  std::string restore(Arguments& arguments);
  std::string velero(Arguments& arguments);
  std::string copied_from(Arguments& arguments);

  Stage& stage_;
  World& world_;
  Invariants& invariants_;
  std::map<std::string, sim::StoredObject> deleted_;  // clusters and restores, by "KIND NAME"
  std::vector<BackedUpObject> backup_;
  std::shared_ptr<sim::Store::Observer> observer_;
};

}  // namespace baokeeper::scenario
