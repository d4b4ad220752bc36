// One run of `kubectl baokeeper move`, and what its parts share. move_command.cpp has their order.
// Every error's message is whole sentences for the person, with the way out.
#pragma once

#include "../import/convert.hpp"
#include "../world.hpp"

#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/kube/resource.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin::moving {

using kube::Object;
namespace json = kube::json;

/// One line of the check.
struct Finding {
  enum class Grade { Passed, Note, Warning, Blocks };

  Grade grade = Grade::Passed;
  std::string check;      // CamelCase
  std::string words;      // whole sentences
  std::string command{};  // that mends it
  std::string skip{};     // what follows --skip to accept it; "" where it cannot be accepted
};
using Findings = std::vector<Finding>;

struct Move {
  World& world;  // whose kubectl is patient
  const Request& request;

  std::string release{};  // "" where --address names the servers
  /// From the import, or from the record where an earlier run has begun.
  chart::OldServers old{};
  Object manifest{};  // the OpenBaoCluster
  std::vector<chart::SecretNeed> secrets{};
  std::string name{};  // of the new cluster
  std::string namespace_{};

  /// What a later run has to know, without secrets. Each part has a member of its own. save()
  /// stores it in a ConfigMap, with `old`, `manifest` and `secrets`.
  Object progress{};
  std::string run{};   // names this run on that ConfigMap, once it has claimed it
  bool begun = false;  // that ConfigMap exists

  std::string ca{};  // PEM of the CA of the old servers
  Sensitive<std::string> token{};
  std::vector<Sensitive<std::string>> keys{};  // enough to unseal, where people do that

  std::string image{};      // the operator's
  std::string mover_pod{};  // "" until it runs
  std::string mover_namespace{};
  bool only_back = false;    // running it again cannot help
  bool loss_agreed = false;  // to go back, although that loses what was written
  bool keeps_mover = false;  // after a failure, because it has the inventory
};

// What is moved (source.cpp)

/// Fills `old`, `manifest` and `secrets`. The findings are about the manifest.
Result<Findings> find_source(Move& move);

// The person (dialogue.cpp)

/// A line of progress.
void say(Move& move, std::string_view words);
/// Cancelled: the answer was no. Misconfigured: there is no terminal, and no --yes.
Result<Done> confirm(Move& move, std::string_view question);
/// A terminal does not show it; without one it is the next line of standard input. `what` is for
/// example "Unseal key 1 of 3".
Result<Sensitive<std::string>> ask_hidden(Move& move, std::string_view what);
/// Whether --skip names it.
bool is_skipped(const Move& move, std::string_view name);
/// The `findings` of a step's answer.
Findings findings_in(const Object& answer);
/// Prints them, and gives the number of those that block and are not skipped.
std::size_t show_findings(Move& move, const Findings& findings);
/// This command again, with `more` after it.
std::string command_again(const Move& move, std::string_view more = {});

// Kubernetes (objects.cpp)

Error stopped(std::string words);
/// kubectl in that namespace. `what` is what it is to do, such as "stop the old servers".
Result<std::string> kubectl_in(Move& move,
                               const std::string& namespace_,
                               std::vector<std::string> words,
                               std::string_view what,
                               std::string input = {});
Object named_object(const kube::Resource& resource, std::string name, std::string namespace_);
/// An empty object where there is none.
Result<Object> read_object(Move& move,
                           const std::string& namespace_,
                           const std::string& kind,
                           const std::string& name);
/// Server-side apply; the object has its namespace.
Result<Done> apply_object(Move& move, const Object& object);
/// `objects` are like "pod/NAME". It does not wait, and one that is missing is no error.
Result<Done> remove_objects(Move& move,
                            const std::string& namespace_,
                            const std::vector<std::string>& objects);
/// Asks `look` four times a second. That gives "" when the wait is over, and otherwise what it
/// still waits for, which is shown when it takes long. Timeout: --timeout has passed.
Result<Done> await(Move& move, const std::function<Result<std::string>()>& look);

// The record (record.cpp)

std::string record_name(const Move& move);
/// Fills `move` from the ConfigMap of an earlier run, if there is one.
Result<Done> load(Move& move);
/// Makes this run the one that acts. Any other stops before its next change.
Result<Done> claim(Move& move);
/// AlreadyExists: another run has claimed the move since.
Result<Done> check_claim(Move& move);
Result<Done> save(Move& move);
/// Deletes the ConfigMap.
Result<Done> forget(Move& move);

// The pod that reaches the servers (mover_pod.cpp)

/// A container with the operator's program: that of the mover pod, or of a new server.
struct StepPlace {
  std::string pod;
  std::string namespace_;
  std::string container;
  std::string program;
  std::chrono::seconds limit{};  // of a step; 0: as long as the pod lives
};

/// Why a pod does not run, in Kubernetes' words; "" where it does not say.
std::string pod_trouble(const Object& pod);
/// Pure.
Object mover_pod_of(const Move& move, const std::string& name);
/// Of a NetworkPolicy, for such pods. Pure.
Object mover_selector(const Move& move);
/// Makes such a pod, also in place of one that has ended, and waits until it runs.
Result<Done> start_pod(Move& move, const Object& pod);
Result<Done> start_mover(Move& move);
/// Unless it is carrying an outage through.
void stop_mover(Move& move);
/// An order with the old servers' addresses, CA, name and token.
Object order_for_old(const Move& move);
/// Runs `baokeeper mover STEP` there. Unknown: it gave no answer, and may have had its effect.
Result<Object> run_step(Move& move, const std::string& step, const Object& order);
Result<Object> run_step_at(Move& move,
                           const StepPlace& place,
                           const std::string& step,
                           const Object& order);

// The old servers (old_servers.cpp)

/// Fills `ca`, `token` and `keys`.
Result<Done> sign_in(Move& move);
/// Notes a digest of what the keys combine to. A later run that may have to unseal a stopped server
/// knows by that whether its keys will do, before it changes anything.
Result<Done> remember_keys(Move& move);
json::array keys_json(const Move& move);
/// The certificates of a PEM text, without a key that may lie beside them.
std::string certificates_in(std::string_view pem);
/// Gives the keys to the server at `address` until it is unsealed; waits for it to answer first.
/// With auto-unseal it only waits.
Result<Done> unseal(Move& move, const std::string& address);

// Who else changes the release (keepers.cpp)

/// Blocks where Argo CD or Flux would undo what the move does to the release.
Findings check_keepers(Move& move);

// Secrets (secrets.cpp)

/// The value that `source` names in the old namespace; otherwise it asks the person.
Result<Sensitive<std::string>> secret_value(Move& move, const chart::SecretSource& source);
/// Whether the objects that the manifest names can be provided. It changes nothing.
Findings check_secrets(Move& move);
/// Creates them in the new namespace, but for the three Secrets of spec.moveFrom.
Result<Done> provide_secrets(Move& move);

// Quotas (room.cpp)

Findings check_room(Move& move);

// File and PebbleDB storage (files/)

Findings check_files(Move& move);
/// Stops the old server, migrates its data into a new volume, and serves it from there with Raft.
/// Afterwards `move.old` describes that server.
Result<Done> migrate_files(Move& move);
/// Removes that server and its volume, and starts the old one again. Nothing without a migration.
Result<Done> undo_files(Move& move);
/// Removes that server and its volume once the new cluster has the data.
Result<Done> finish_files(Move& move);

// From OpenBao (join/)

Findings check_join(Move& move);
Result<Done> move_by_join(Move& move);
Result<Done> undo_join(Move& move);

// From Vault (vault/)

Findings check_vault(Move& move);
Result<Done> move_from_vault(Move& move);
Result<Done> undo_vault(Move& move);

}  // namespace baokeeper::plugin::moving
