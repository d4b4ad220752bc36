// What people do to a cluster in the middle of a story (the kinds of Place::Person in spoil.hpp).
// It watches the story for the cluster that was edited last, and for the manifest of before.
// Lifetime: stage and client outlive it. Reactor thread only.
#pragma once

#include "fault/oracle.hpp"
#include "fault/spoil.hpp"
#include "fault/troubles.hpp"

#include <memory>
#include <optional>
#include <span>
#include <string>

namespace baokeeper::fault {

struct Verdict {
  Complaints complaints;
  std::string log;  // what the person did, and the Events that followed
};

/// `kubectl delete`, then `kubectl apply` with `spec`. `restores` are in the same directory of Git.
void delete_and_apply(Desk& desk,
                      Advice& advice,
                      const kube::Object& spec,
                      const std::vector<sim::StoredObject>& restores,
                      Complaints& complaints);

class Person {
 public:
  Person(scenario::Stage& stage, Client& client);
  Person(const Person&) = delete;

  /// The story is about to perform this command.
  void note(const std::string& command) { troubles_.note(command); }
  /// The cluster that the story was last about.
  const std::string& cluster() const { return cluster_; }
  /// Whether there is something to do it to.
  bool can(Spoil::Kind kind) const;
  /// Repairs what the story has broken, does it, and judges what follows. Kind Nothing only repairs
  /// and judges. The story cannot go on afterwards. The number of the point varies details.
  /// `later`: the commands that the story has not performed yet.
  Verdict act(const Spoil& spoil, std::span<const std::string> later);

 private:
  void see(const sim::Change& change);
  void take_back(Desk& desk) const;

  scenario::Stage& stage_;
  Client& client_;
  Troubles troubles_;
  std::string cluster_;
  std::optional<kube::Object> spec_before_;  // the story's last edit
  std::string request_;  // the annotation that began an operation, where no edit of spec did
  std::string restore_;  // that was asked for after that edit
  bool acts_ = false;
  std::shared_ptr<sim::Store::Observer> observer_;
};

}  // namespace baokeeper::fault
