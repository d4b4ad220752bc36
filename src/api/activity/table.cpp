// The table of what waits for what: a row for each state, a column for each action. It does not
// compile while a row or a cell is missing. docs/operations/waiting.md is generated from it. Pure.
#include "baokeeper/api/activity/activity.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace waiting_table {

struct Row {
  template <class... Answers>
  consteval explicit Row(State of, Answers... all) : state(of), answers{all...} {
    static_assert(sizeof...(all) == kAllActions.size(),
                  "this row needs one answer for each Action");
  }

  State state;
  std::array<Answer, kAllActions.size()> answers;
};

constexpr Answer o = Answer::Begins;
constexpr Answer W = Answer::Waits;
constexpr Answer R = Answer::Refused;
constexpr Answer w = Answer::WaitsUnlessForced;
constexpr Answer r = Answer::RefusedUnlessForced;

using enum State;

// Repairs go on in nearly every state, because operations wait for servers that are not Ready.
// Backups go on whenever an operation waits for a person, because that can take days.
// clang-format off
constexpr std::array kRows{
  //                        Restart     StepDown ChangeSeal  RestoreTest Recover     ReplaceVolumes
  //                        |  Repair   |  Grow  |  Upgrade  |  Restore  |  SwitchOver  Rehearse
  //                        |  |  Recreate |  Shrink|  Backup|  |  OneSecret|  Configure|  Inspect
  //                        |  |  |     |  |  |  |  |  |     |  |  |     |  |  |     |  |  |
  Row{Paused,               W, W, W,    W, W, W, W, W, W,    W, W, o,    W, W, W,    W, W, W},
  // A restore that waited here would replace the recovered data.
  Row{Fenced,               W, W, W,    W, W, W, W, W, W,    o, R, R,    o, R, W,    W, W, W},
  Row{Restoring,            W, W, W,    W, W, W, W, W, W,    o, W, R,    W, R, W,    W, W, W},
  // A recovery is the way out when the link fails while both sites vote.
  Row{SwitchingOver,        o, o, o,    o, W, W, W, W, R,    R, R, R,    o, R, W,    W, W, o},
  Row{Standby,              o, o, o,    o, o, o, W, o, R,    R, R, R,    o, o, W,    W, R, W},
  Row{AwaitingSnapshot,     o, o, o,    W, W, W, W, W, W,    o, R, R,    R, R, W,    W, W, W},
  // The old servers of a move are its way back. They share the data and its seal.
  Row{MovingVotes,          W, o, W,    W, o, W, W, W, o,    o, r, o,    o, o, W,    W, W, o},
  Row{MovingIn,             o, o, o,    o, o, o, W, W, o,    o, r, o,    o, o, W,    W, W, o},
  // They may still elect a leader, and a recovery could not stop them.
  Row{OldServersVote,       o, o, o,    o, o, o, o, o, o,    o, o, o,    W, o, o,    o, o, o},
  Row{Returning,            o, o, o,    W, W, W, W, W, W,    o, r, R,    o, R, W,    W, W, W},
  Row{Starting,             o, o, o,    W, W, W, W, W, W,    o, r, R,    R, R, W,    W, W, W},
  // No server leads, so a restore could only hold up the recovery until it has failed.
  Row{Surveying,            o, o, o,    o, o, o, o, o, o,    o, R, o,    o, o, o,    o, o, W},
  // New servers that never come to lead may be recovered from in turn.
  Row{Recovering,           o, o, o,    o, o, o, W, W, o,    o, w, o,    o, R, o,    W, W, o},
  Row{HasStandby,           o, o, o,    o, o, o, W, o, o,    o, o, o,    o, R, o,    o, o, o},
  // The checks wait for room on the leader's volume, so a full leader may still step down.
  Row{RollingChecks,        W, o, W,    o, W, W, W, W, W,    o, r, o,    o, o, o,    W, W, o},
  // An upgrade's snapshot Job deletes old snapshots, and does not know of a test that begins later.
  Row{RollingUpgrade,       W, o, W,    W, W, W, W, W, W,    W, r, o,    o, o, o,    W, W, o},
  // A new server would start with a version whose turn it is not.
  Row{RollingStoppedMidway, W, o, o,    o, W, W, W, W, o,    o, r, o,    o, o, o,    W, W, o},
  // Another number of servers may be what the upgrade needs.
  Row{RollingStopped,       W, o, o,    o, o, o, W, W, o,    o, o, o,    o, o, o,    W, o, o},
  // With these two the cluster is also in one of the next four states, which speak of an upgrade.
  Row{Replacing,            W, o, W,    W, W, W, W, W, W,    o, r, o,    o, o, o,    W, W, o},
  Row{ReplacementStopped,   W, o, W,    W, W, W, W, W, o,    o, o, o,    o, o, o,    W, W, o},
  // Settings that were edited together with the version reach the servers during these checks.
  Row{BlueGreenChecks,      o, o, W,    W, W, W, W, W, W,    o, r, o,    o, o, o,    W, W, o},
  Row{BlueGreen,            W, o, W,    W, W, W, W, W, W,    W, r, o,    o, o, o,    W, W, o},
  Row{BlueGreenWaits,       W, o, W,    W, W, W, W, W, o,    o, r, o,    o, o, o,    W, W, o},
  Row{BlueGreenStopped,     W, o, W,    W, W, W, W, W, o,    o, o, o,    o, o, o,    W, W, o},
  // Both consist of restarts, which a restore would hold up while the servers have different keys.
  Row{ChangingSeal,         o, o, o,    o, o, o, W, W, o,    o, w, R,    o, o, W,    W, W, o},
  Row{RotatingKey,          o, o, o,    o, o, o, W, W, o,    o, w, R,    o, o, o,    W, W, o},
  // A recovery takes the lock from anybody: without a quorum no other operation can end.
  Row{BackingUp,            W, o, W,    o, o, W, W, W, W,    W, W, o,    o, o, o,    W, o, o},
  Row{Reserved,             W, o, W,    o, o, W, W, W, W,    o, W, o,    o, o, o,    W, o, o},
  // These are about an upgrade that has not begun. It holds nothing up, least of all backups.
  Row{TwoServers,           o, o, o,    o, o, o, o, R, o,    o, o, o,    o, o, o,    o, o, o},
  Row{Shrinking,            o, o, o,    o, o, o, o, W, o,    o, o, o,    o, o, o,    W, o, o},
  Row{SealPluginFirst,      o, o, o,    o, o, o, o, W, o,    o, o, o,    o, o, o,    o, o, o},
  Row{RestartFirst,         o, o, o,    o, o, o, o, W, o,    o, o, o,    o, o, o,    o, o, o},
  // An upgrade refuses restores, so it would fail one that was told to wait.
  Row{RestoreFirst,         o, o, o,    o, o, o, o, W, o,    o, o, o,    o, o, o,    W, o, o},
  // Settings that were edited together with the version wait too, so that no pod changes before the
  // result. Nothing here may hold up Rehearse: is_in() asks for that.
  Row{Rehearsing,           W, o, o,    o, o, o, W, W, o,    o, o, o,    o, o, o,    W, o, o},
  Row{RehearsalStopped,     W, o, o,    o, o, o, W, R, o,    o, o, o,    o, o, o,    W, o, o},
  // Settings of the same edit may need new volumes, such as another zone, so no old pod gets them.
  Row{ReplacementDue,       W, o, o,    o, o, o, o, o, o,    o, o, o,    o, o, o,    o, o, o},
};
// clang-format on

static_assert(std::ranges::equal(kRows, kAllStates, {}, &Row::state),
              "the table needs one row for each State, in the order of the enum");

constexpr Answer cell(Action action, State state) {
  return kRows.at(static_cast<std::size_t>(state)).answers.at(static_cast<std::size_t>(action));
}

/// These actions learn of another holder from the lock itself (Circumstances::takes_lock).
consteval bool agrees_with_the_lock() {
  for (const Action action :
       {Action::Upgrade, Action::Backup, Action::Restore, Action::ReplaceVolumes}) {
    for (const State state : {Restoring, BackingUp, Reserved}) {
      if (cell(action, state) != W) {
        return false;
      }
    }
  }
  return true;
}
static_assert(agrees_with_the_lock(), "an action that takes the lock waits for whoever has it");

/// The states of a rehearsal end while it is held up, so something else must hold its upgrade.
consteval bool holds_upgrades_with_rehearsals() {
  return std::ranges::all_of(kAllStates, [](State state) {
    return state == Standby || cell(Action::Rehearse, state) == o ||
           cell(Action::Upgrade, state) != o;
  });
}
static_assert(holds_upgrades_with_rehearsals(), "an upgrade would begin without its rehearsal");

struct Obstacle {
  State state;
  Answer answer;
};

std::optional<Obstacle> find_obstacle(Action action,
                                      const Cluster& cluster,
                                      const Circumstances& known) {
  std::optional<Obstacle> wait;
  for (const State state : kAllStates) {
    const Answer found = cell(action, state);
    const bool refuses = found == R || found == r;
    const bool overridden = known.forced && (found == w || found == r);
    if (found == o || overridden || state == known.own || (wait && !refuses) ||
        !is_in(state, cluster, known)) {
      continue;
    }
    if (refuses) {
      return Obstacle{state, found};
    }
    wait = Obstacle{state, found};
  }
  return wait;
}

}  // namespace waiting_table

Answer answer(Action action, State state) { return waiting_table::cell(action, state); }

bool is_blocked(Action action, const Cluster& cluster, const Circumstances& known) {
  return waiting_table::find_obstacle(action, cluster, known).has_value();
}

std::optional<Blocker> blocker(Action action, const Cluster& cluster, const Circumstances& known) {
  const auto obstacle = waiting_table::find_obstacle(action, cluster, known);
  if (!obstacle) {
    return std::nullopt;
  }
  Blocker found = report_of(obstacle->state, cluster, known);
  found.refused =
      obstacle->answer == Answer::Refused || obstacle->answer == Answer::RefusedUnlessForced;
  if (obstacle->answer == Answer::RefusedUnlessForced) {
    found.advice += found.advice.empty() ? "" : " ";
    found.advice += "Ask again afterwards, or with a new OpenBaoRestore that has spec.force.";
  }
  return found;
}

std::string_view meaning(Action action) {
  switch (action) {
    case Action::Restart:
      return "The servers restart one by one, for a changed setting or because you asked for it.";
    case Action::Repair:
      return "A server that cannot serve is restarted, for example for a stale cache or a volume "
             "that has grown. Restarts of read replicas count as this, too.";
    case Action::Recreate:
      return "A pod that cannot start, or a PVC that was never bound, is created again with your "
             "correction.";
    case Action::StepDown:
      return "A leader whose volume is nearly full hands over to another server.";
    case Action::Grow:
      return "Servers are added for a higher `spec.replicas`.";
    case Action::Shrink:
      return "Servers are removed for a lower `spec.replicas`.";
    case Action::ChangeSeal:
      return "The data moves to another seal, or the static seal gets another key.";
    case Action::Upgrade:
      return "An upgrade begins, for another `spec.version` or `spec.image`.";
    case Action::Backup:
      return "A backup begins, on its schedule or because you asked for it.";
    case Action::RestoreTest:
      return "A restore test begins.";
    case Action::Restore:
      return "An OpenBaoRestore replaces the cluster's data.";
    case Action::OneSecret:
      return "`kubectl baokeeper restore --path` makes a copy, to bring single secrets back.";
    case Action::Recover:
      return "A recovery that you have approved stops the servers. On a standby this promotes it.";
    case Action::SwitchOver:
      return "A standby takes the votes from its primary.";
    case Action::Configure:
      return "OpenBaoAccesses and OpenBaoConfigurations are written to OpenBao.";
    case Action::ReplaceVolumes:
      return "Servers move to new volumes, for an edit of `spec.storage` or because you asked for "
             "it.";
    case Action::Rehearse:
      return "An upgrade is rehearsed on a copy of the data.";
    case Action::Inspect:
      return "The operator reads leases, certificates and disk usage from OpenBao, to warn of "
             "them.";
  }
  return {};
}

}  // namespace baokeeper::api
