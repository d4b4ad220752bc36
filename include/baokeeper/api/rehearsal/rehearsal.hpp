// spec.upgrade.rehearsal and status.rehearsal: an upgrade is first tried on a copy of the data. The
// upgrade does not begin until the rehearsal of just its target has passed, so it holds no lock and
// has no deadline meanwhile. Pure; reading trusts no schema.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/base/member_table.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// Asks for a rehearsal without an upgrade: "VERSION TOKEN" or "VERSION TOKEN IMAGE", with a token
/// that is new each time.
inline constexpr std::string_view kRehearseAnnotation = "openbao.org/rehearse-upgrade";
/// The name in spec.upgrade.skipChecks that lets an upgrade begin after a failed rehearsal.
inline constexpr std::string_view kRehearsalCheck = "Rehearsal";

BOOST_DEFINE_ENUM_CLASS(
    RehearsalPhase, Checking, Preparing, Restoring, Reading, Upgrading, Passed, Failed)

/// Zero is unknown.
struct RehearsedStart {
  std::chrono::seconds start{0};
  std::int64_t memory = 0;  // bytes

  bool operator==(const RehearsedStart&) const = default;
};

struct RehearsalStatus {
  RehearsalPhase phase = RehearsalPhase::Checking;
  std::string waiting_for;
  std::string operation_id;
  std::string request;  // of the annotation; "" where an upgrade waits for the result
  std::string retry;    // retry_token() when it began
  std::string from_version;
  std::string from_image;
  std::string target_version;
  std::string target_image;
  WallTime start_time{};
  WallTime phase_started_at{};
  std::optional<WallTime> completion_time;
  Reason reason;
  std::string message;
  bool overridden = false;
  std::vector<UpgradeCheck> findings;
  RehearsedStart before;
  RehearsedStart after;

  bool has_ended() const { return phase >= RehearsalPhase::Passed; }
  bool operator==(const RehearsalStatus&) const = default;
};

void describe(MemberTable& table, RehearsalStatus& status);
std::optional<RehearsalStatus> rehearsal_status(const Cluster& cluster);

bool rehearses_upgrades(const Cluster& cluster);
bool overrides_rehearsal(const Cluster& cluster);
/// spec.upgrade.requests.retry, in the form in which status keeps requests.
std::string retry_token(const Cluster& cluster);

enum class RehearsalNeed {
  None,     // no upgrade is asked for, it needs no rehearsal, or it has had one
  Due,      // it waits for a result
  Stopped,  // the result keeps it from beginning
};

/// Whether another version in spec would be rehearsed now. An upgrade that has changed a server is
/// not: a rehearsal would only delay its way out. Nor is a standby, whose servers just restart.
bool may_rehearse(const Cluster& cluster);
/// What the upgrade that spec asks for needs.
RehearsalNeed rehearsal_need(const Cluster& cluster);

}  // namespace baokeeper::api
