// The fields of an item that its manifest does not name. Their baseline is what OpenBao showed
// after the operator's write. A later change of one is reported, and no write of the operator makes
// it the new baseline. The record has the baseline; so has status, for an item of an earlier
// release. Pure.
#pragma once

#include "decide_write.hpp"

namespace baokeeper::management {

struct OtherField {
  std::string hash;         // empty while it has its default
  bool is_usual = true;     // a new item may have this value
  bool has_left = false;    // the manifest has named it until now
  kube::json::value reset;  // null where there is none

  OtherField(std::string_view name, const kube::json::value& shown, kube::json::value to_default);
};

using OtherFields = std::map<std::string, OtherField>;

/// Those that a write to the item's path can change. Nothing for what is not watched: a KV secret,
/// whose other keys are its users', and a request that makes something new each time.
std::optional<OtherFields> other_fields(const WriteView& view);

/// `wanted`, and the default of each other field that has something else.
kube::Object with_resets(kube::Object wanted, Endpoint endpoint, const kube::Object& shown);

std::set<std::string> changed_fields(const Hashes& baseline, const OtherFields& now);

/// `before`: nothing where the operator has just created the item. `is_revised`: a person has asked
/// for a reset, and so accepts what OpenBao cannot reset.
Hashes next_baseline(const Hashes& known,
                     const std::optional<OtherFields>& before,
                     const OtherFields& after,
                     bool is_revised);

/// Adds to `outcome` what has changed, and what was there before the manifest.
Outcome with_other_fields(Outcome outcome,
                          const Item& item,
                          const Hashes& baseline,
                          const OtherFields& now);

// decide_policy.cpp
struct PolicyStep {
  std::vector<std::string> differing;  // empty where OpenBao has it as declared
  kube::Object body;
};

std::optional<Outcome> why_settings_are_invalid(const Item& item);

bool has_expired(const Item& item, api::WallTime now);

/// `rules`: with their references replaced. `shown` is empty where OpenBao has no such policy.
PolicyStep decide_policy(const Item& item,
                         const Line& line,
                         const kube::json::value& rules,
                         const kube::Object& shown);

/// A line that has had every setting, so that each is reset.
Line whole_policy();
OtherFields other_settings(const Item& item, const Line& line, const kube::Object& shown);

// decide_mount.cpp
struct MountStep {
  enum class Action { Report, Enable, Tune };
  Action action = Action::Report;
  kube::Object body;
  std::vector<std::string> differing;  // of a Tune: the fields that OpenBao shows otherwise
  Outcome outcome;                     // of a Report
  bool is_partial = false;             // of a Tune: it has only what edited_since_reported() names
};

/// The settings that can be tuned, under the names of the tune endpoint.
kube::Object mount_settings(const Item& item);

/// Their names, and each option as options.NAME: what status remembers, to reset it once it leaves.
std::set<std::string> mount_fields(const Item& item);

OtherFields other_settings(const Item& item, const Line& line, const Mount& mount);
/// The tune that resets what a mount does to tokens; empty where nothing differs.
kube::Object reset_of_mount(const Mount& mount);

MountStep decide_mount(const Item& item, const Line& line, const Mounts& mounts, bool corrects);

}  // namespace baokeeper::management
