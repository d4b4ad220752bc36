// What is checked before anything is touched: a row each, with a sentence that says what it
// protects. Pure. A check that could not run has not passed.
#pragma once

#include "../phased/preflight.hpp"
#include "../record.hpp"
#include "observation.hpp"

#include "baokeeper/base/reason.hpp"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::operations::upgrade {

/// The upgrade, of either kind, and the servers that are to be upgraded.
struct Checked : servers::LedSet, BeforeStart {
  std::string cluster;  // name
  std::string from_version;
  std::string target_version;
  std::string target_image;
  int replicas = 3;
  bool midway = false;  // a template of the target was accepted before: a server may be down
  bool rolling = true;
  bool snapshot_first = false;
  bool step_down_jobs = true;  // there is a role that a Job could log in with
  std::vector<std::string> skip_checks;
};

using phased::Finding;
using phased::PreflightResult;

Finding finding_of(const servers::PluginVerdict& verdict);

struct CheckRow {
  std::string_view name;
  std::string_view sentence;
  Reason reason;       // of the failure
  bool transient;      // waited for until the deadline of the phase
  bool overridable;    // spec.upgrade.skipChecks may name it
  bool at_start_only;  // not asked once a template was accepted: a server may be down then
  Finding (*check)(const Checked&);
};

std::span<const CheckRow> checks();

/// Runs every row that applies. Refused: something only a person can change, and no override.
/// `shown_in`: where a person finds what every check says.
PreflightResult preflight(const Checked& seen, std::string_view shown_in);
/// Of a rolling upgrade.
PreflightResult preflight(const Record& record, const Observation& seen);

/// Why an upgrade that has stopped with `reason` and the results `checks` begins again by itself:
/// the check that it waits for (api::awaited_check) passes now. Nothing: it stays stopped.
std::optional<std::string> why_begin_again(const Reason& reason,
                                           const std::vector<api::UpgradeCheck>& checks,
                                           const servers::LedSet& set,
                                           const BeforeStart& asked,
                                           int replicas);

/// True once the template of another version or image than at the start was accepted, or a later
/// version has led.
bool is_midway(const Record& record);

}  // namespace baokeeper::operations::upgrade
