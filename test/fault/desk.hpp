// What a person can do with one cluster: read its status, apply a manifest, and wait, while the
// client goes on writing. All of it is logged, for whoever replays a point.
// Lifetime: stage and client outlive it. Reactor thread only.
#pragma once

#include "fault/client.hpp"
#include "scenario/stage.hpp"

#include "baokeeper/api/conditions.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace baokeeper::fault {

class Desk {
 public:
  Desk(scenario::Stage& stage, Client& client, std::string name)
      : stage_(stage), client_(client), name_(std::move(name)) {}

  const std::string& name() const { return name_; }
  scenario::World& world() const { return stage_.world(); }
  Client& client() const { return client_; }
  sim::FoundObject cluster() const { return world().object(kube::kOpenBaoClusters, name_); }
  /// The cluster's condition, or an empty one if it is missing or about an earlier edit.
  api::Condition condition(std::string_view type) const;
  bool is_true(std::string_view type) const;
  /// The OpenBaoRestores that name the cluster.
  std::vector<sim::StoredObject> restores() const;

  /// A command of stories; it gives the trace.
  std::string perform(const std::string& command);
  /// A line for the log.
  void note(const std::string& line) { log_ += line + "\n"; }
  /// Puts what helps to understand a failure into the log.
  void describe();
  /// A merge patch of spec.
  void edit(kube::Object patch);
  /// Replaces spec.
  void apply(const kube::Object& spec);
  /// A value for a request that was never used before.
  std::string new_token() { return "person-" + std::to_string(++tokens_); }
  /// Lets time pass until `done`, which is asked every few seconds. False after `limit`.
  bool wait(const std::function<bool()>& done, async::Duration limit);

  const std::string& log() const { return log_; }

 private:
  scenario::Stage& stage_;
  Client& client_;
  std::string name_;
  std::string log_;
  int tokens_ = 0;
};

/// The merge patch that turns `from` into `to`.
kube::Object patch_between(const kube::Object& from, const kube::Object& to);

}  // namespace baokeeper::fault
