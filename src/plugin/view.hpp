// One OpenBaoCluster as a person wants to know it: how it stands, what goes on, what is wrong, and
// what to do. Made from the object alone, so that a hundred clusters cost no more than one. Pure.
#pragma once

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/diagnosis/diagnosis.hpp"
#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/kube/object.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin {

using kube::Object;

/// On a cluster that `kubectl baokeeper move` has not finished: that command.
inline constexpr std::string_view kOpenMoveAnnotation = "openbao.org/open-move";

/// How far the operator has come. What is wrong, and what to do, is in status.problems.
struct Operation {
  std::string kind;          // "upgrade", "backup", "restore", "restart", "start", "change"
  std::string what;          // "2.6.2 to 2.7.2"
  std::string step;          // "Pods, at vault-1"
  std::string waits_for;     // a sentence
  std::string since;         // RFC 3339: of the waiting, else of the step
  std::string way_back;      // "Open", "Closed", or "" where the question does not arise
  std::string how_back;      // the same as a sentence, with the command
  Reason failure;            // that status records for it
  bool is_progress = false;  // `waits_for` says how far it has come, whether it waits or not
};

/// What an OpenBaoAccess or an OpenBaoConfiguration says of itself.
struct Warning {
  std::string type;  // its kind and name
  Reason reason;
  std::string message;
  std::string since;
};

BOOST_DEFINE_ENUM_CLASS(State,
                        Ready,     // serves, and nothing is to be done
                        Busy,      // serves, and something goes on
                        Starting,  // never served yet
                        Warning,   // serves, and something is wrong
                        NeedsYou,  // serves, and something waits for a person
                        Down,      // does not serve
                        Paused,
                        Deleting,
                        Unknown  // the operator has said nothing yet
)
std::string_view to_string(State state);

struct View {
  std::string name;
  std::string where;  // its namespace
  State state = State::Unknown;
  std::int64_t ready = 0;
  std::int64_t replicas = 0;
  std::string version;  // that runs; "" before the first start
  std::string leader;
  std::vector<Operation> operations;
  std::vector<api::RankedProblem> problems;
  std::string reason;  // what `kubectl get` shows; "" where an earlier operator wrote status
  std::vector<Warning> failing_manifests;  // for whoever has read them to fill in
  std::string certificate_until;           // RFC 3339; "" where it is not known
};

/// `flags`: what a suggested command needs besides the name, such as " -n team", so that it works
/// when it is copied.
View view_of(const Object& cluster, const std::string& flags = {});

/// status.problems, fit for a terminal. Of an operator that keeps no such list, the message of
/// Degraded or Ready, without ways out.
std::vector<api::RankedProblem> problems_of(const Object& cluster);
/// The first problem; null if there is none, or if `kubectl get` does not show it either.
const api::RankedProblem* worst_problem(const View& view);
/// Something does not go on until a person acts.
bool waits_for_person(const api::RankedProblem& problem);

/// "2 of 3 servers ready"
std::string ready_servers(const View& view);

/// What follows "next:": the ways out of the worst problem.
std::string next_step(const Object& cluster, const View& view, const std::string& flags = {});

/// The condition of this type; an empty one where there is none.
api::Condition condition_of(const Object& object, std::string_view type);
/// Its status is "True".
bool holds(const Object& object, std::string_view type);

/// The operator has not taken up the last edit of spec yet.
bool is_status_old(const Object& cluster);

/// The worst that the cluster is Degraded for, leaving out its backups, which hold up no other
/// work.
std::optional<api::RankedProblem> server_trouble(const Object& cluster);
/// When a failed backup is tried again. Nothing if it is not, or if that is long overdue.
std::optional<std::chrono::system_clock::time_point> coming_backup_retry(
    const Object& cluster, std::chrono::system_clock::time_point now);

/// "kubectl baokeeper VERB NAME FLAGS"
std::string command_for(std::string_view verb, std::string_view name, const std::string& flags);

/// The command in kOpenMoveAnnotation; "" without one.
std::string open_move(const Object& cluster);

/// All operations that go on or have failed; one that has failed first.
std::vector<Operation> operations_of(const Object& cluster, const std::string& flags);

}  // namespace baokeeper::plugin
