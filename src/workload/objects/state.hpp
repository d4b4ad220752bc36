// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/resources/accepted.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace baokeeper::workload {

/// What was found of the objects that spec names for the pods.
struct ReferencesMemory {
  std::int64_t generation = 0;  // of the spec that named them
  bool as_accepted = false;
  std::string unusable{};  // a sentence about the first that keeps pods from starting
  api::WayOut to_usable{};
  std::string trust_hash{};
  std::optional<std::chrono::system_clock::time_point> certificate_ends{};
  std::chrono::system_clock::duration certificate_notice{};  // how long before that it is reported
};

/// Kept between passes.
struct ObjectsMemory {
  /// What ConfigMap <c>-members was last made to say: an edit by somebody else lets nobody in.
  std::optional<std::string> members;
  /// By revision: templates that pods keep although today's rendering differs.
  std::map<std::string, std::optional<resources::Accepted>> accepted;
  std::map<std::string_view, int> kind_versions;  // by plural: which of a kind's is served
  std::set<std::uint64_t> made;  // hashes of the rendered objects that were there, by kind and name
  std::uint64_t routes = 0;      // hash of the Gateway API's objects that are as wanted
  std::uint64_t monitors = 0;    // the same of the ServiceMonitor
  std::uint64_t cilium_policies = 0;   // and of the CiliumNetworkPolicy
  std::string given_account;           // the service account of spec, where somebody else owns it
  bool refuses_anti_affinity = false;  // see resources::Inputs
  std::unique_ptr<ReferencesMemory> references;  // null: spec names none, or they were not read
};

/// For later steps of the same pass.
struct ObjectsResult {
  bool rendered = false;           // the objects step ran to its end
  bool as_spec_says = false;       // ... and the live template is what today's spec renders
  bool settings_in_place = false;  // ... or at least was rendered from the same settings
  bool traffic_placed = false;     // no client is sent to other servers than those that serve
  bool held_back = false;          // the StatefulSet waits for what its pods mount
  bool holds_template = false;     // pods of today's template could not start, so it stays as it is
  std::string unusable;            // ... because of this reference
};

}  // namespace baokeeper::workload
