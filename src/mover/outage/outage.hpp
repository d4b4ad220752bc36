// The time in which a move serves nobody. One process of the mover pod carries it through, to the
// new servers or back to the old ones, whether or not the plugin is still there. It has the keys
// and a token of Kubernetes only in its memory, and gives up its rights when it ends.
//
// Its order has, besides the servers and `keys`:
//   task        "vault", "files" or "back"
//   run         tells a repeated order from a new one
//   kubernetes  `token`, `group` of the API, and the `bindings` that give the token its rights
//   old         `namespace`, `statefulSet` and `pods` (none at an address), and the merge patches
//               `hold` (no new pod starts), `stop` and `start`; `gated` is in a pod that is held
//   quotas      only where a freeze is made or has to be taken back
// Lifetime: an Outage is a local of the step. Reactor thread only.
#pragma once

#include "decide.hpp"

#include "baokeeper/kube/api.hpp"

namespace baokeeper::mover {

struct Outage {
  Tools& tools;
  kube::Api& api;
  json::object order;
  /// What the plugin reads: `run`, `task`, `stage` (api/restore_from/move_outage.hpp), the `words`
  /// to show, and after a failure `why`.
  json::object state{};
};

/// Does the task of `order`, and leaves the outcome in the state. It outlives the plugin.
StepResult drive_outage(Tools& tools, json::object order);
/// Answers with the state, and with whether the process is `running`. Before that it passes on the
/// person's `answer`, if the order has one.
StepResult describe_outage(Tools& tools, json::object order);

// The tasks

/// The order also has those of a snapshot, `cluster`, `services`, and `reader` or `sure`.
async::Task<Result<Done>> switch_from_vault(Outage& outage);
/// The order also has `interim`.
async::Task<Result<Done>> switch_to_interim(Outage& outage);
/// Starts and unseals the old servers side by side, until a majority lets clients in.
async::Task<Result<Done>> revive_old_servers(Outage& outage);

// What they share (old_servers.cpp)

void report(Outage& outage, std::string_view stage, std::string_view words = {});
/// Tells `why`. From here on, the person's call to go back changes nothing.
void turn_back(Outage& outage, const Error& why);
bool has_answered(const Outage& outage, std::string_view answer);
/// Between two looks. Cancelled: the person goes back. Timeout with `overdue`: `end` has passed.
async::Task<Result<Done>> pause_until(Outage& outage, async::TimePoint end, std::string overdue);
async::TimePoint in_seconds(const Outage& outage, std::int64_t seconds);

kube::Ref old_object(const Outage& outage, const kube::Resource& resource, std::string_view name);
kube::Ref old_set(const Outage& outage);
std::vector<std::string> old_pods(const Outage& outage);

/// These ask again for a while where the API server is away. What is gone is an empty object, and
/// needs no change.
async::Task<Result<json::object>> read_object(Outage& outage, kube::Ref ref);
async::Task<Result<Done>> patch_object(Outage& outage,
                                       kube::Ref ref,
                                       json::object patch,
                                       bool dry_run = false);
async::Task<Result<Done>> remove_object(Outage& outage,
                                        kube::Ref ref,
                                        kube::DeleteOptions how = {});

/// Without the chart's pause for other servers to take the clients over: there are none.
async::Task<Result<Done>> end_pods(Outage& outage, std::vector<std::string> pods);
async::Task<Result<Done>> await_ended(Outage& outage, std::vector<std::string> pods);
/// By the pod's IP, because DNS may remember for half a minute that a name led elsewhere. `place`:
/// of the address whose scheme, port and name it has.
std::optional<Server> server_in(Outage& outage, const json::object& pod, std::size_t place);

}  // namespace baokeeper::mover
