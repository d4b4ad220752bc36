// One OpenBaoCluster as a person wants to know it: how it stands, what goes on, what is wrong, and
// what to do. Made from the object alone, so that a hundred clusters cost no more than one. Pure.
#pragma once

#include "baokeeper/api/conditions.hpp"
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

/// What the operator does, or did until it needed a person.
struct Operation {
  std::string kind;       // "upgrade", "backup", "restore", "restart", "start", "change"
  std::string what;       // "2.6.2 to 2.7.2"
  std::string step;       // "Pods, at vault-1"
  std::string waits_for;  // a sentence
  std::string since;      // RFC 3339: of the waiting, else of the step
  std::string way_back;   // "Open", "Closed", or "" where the question does not arise
  std::string how_back;   // the same as a sentence, with the command
  bool stopped = false;   // does not go on before somebody does something
  Reason reason;          // in one word, why it stopped
  std::string problem;    // the same as a sentence
  /// What the person should do, with the command; "" where it goes on by itself.
  std::string next;
  bool is_progress = false;  // `waits_for` says how far it has come, whether it waits or not
  bool can_wait = false;     // a problem of the servers comes before `next`
};

struct Warning {
  std::string type;
  Reason reason;
  std::string message;
  std::string since;
  bool of_manifest = false;  // `type` then has the kind and name of an access or a configuration
};

BOOST_DEFINE_ENUM_CLASS(State,
                        Ready,     // serves, and nothing is to be done
                        Busy,      // serves, and something goes on
                        Starting,  // never served yet
                        Warning,   // serves, and something is wrong
                        NeedsYou,  // an operation waits for a person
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
  std::vector<Operation> operations;  // what needs a person first
  std::vector<Warning> warnings;
  std::string certificate_until;  // RFC 3339; "" where it is not known
};

/// `flags`: what a suggested command needs besides the name, such as " -n team", so that it works
/// when it is copied.
View view_of(const Object& cluster, const std::string& flags = {});

/// The stopped operation that explains the cluster's state, or null. A stopped upgrade does not
/// explain a lost quorum, and the first warning tells of that.
const Operation* stop_to_blame(const View& view);

/// "2 of 3 servers ready"
std::string ready_servers(const View& view);

/// What the person should do, as a sentence with a command; begins with "nothing" where there is
/// nothing to do.
std::string next_step(const Object& cluster, const View& view, const std::string& flags = {});

/// The condition of this type; an empty one where there is none.
api::Condition condition_of(const Object& object, std::string_view type);
/// Its status is "True".
bool holds(const Object& object, std::string_view type);

/// Some servers run an earlier release's program. Condition Restarting names them, and the command.
bool has_older_servers(const Object& cluster);

/// Degraded for more than its backups, which hold up no other work.
bool has_troubled_servers(const Object& cluster);
/// When a failed backup is tried again. Nothing if it is not, or if that is long overdue.
std::optional<std::chrono::system_clock::time_point> coming_backup_retry(
    const Object& cluster, std::chrono::system_clock::time_point now);

/// "kubectl baokeeper VERB NAME FLAGS"
std::string command_for(std::string_view verb, std::string_view name, const std::string& flags);

/// The command in kOpenMoveAnnotation; "" without one.
std::string open_move(const Object& cluster);

/// All operations that go on or stopped; those that need a person first.
std::vector<Operation> operations_of(const Object& cluster, const std::string& flags);

}  // namespace baokeeper::plugin
