// Moves the data of a running cluster to the seal that spec.unseal names by now. The servers
// restart as for any changed template, twice: what they restart with follows from
// status.workload.sealChange (api/seal_change.hpp), which this step and the end of a pass write. In
// between, a server that was started with both seals is opened with the recovery key that the
// operator keeps, or by people who have one.
#include "../health/active_server.hpp"
#include "../health/decide_trouble.hpp"
#include "../raft/ask_gate.hpp"
#include "../raft/replace_volume.hpp"
#include "../return/decide_return.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "decide_seal_change.hpp"
#include "seal_credentials.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_location.hpp"
#include "baokeeper/resources/accepted.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr std::chrono::seconds kLookAgain{1};
/// A KMS that is away for a moment gives the same refusal as a volume that is half moved.
constexpr std::chrono::seconds kOldSealPatience{30};
constexpr Reason kSealChanged = "SealChanged";

/// spec.unseal as it was when the servers' configuration was made last.
async::Task<bool> read_unseal_before(Pass& pass) {
  if (pass.memory.seal.unseal_before) {
    co_return true;
  }
  const auto map = co_await pass.services.api.get(
      pass.ref(kube::kConfigMaps,
               api::accepted_map_name(pass.cluster, api::serving_revision(pass.cluster))));
  if (!map) {
    pass.failed(map.error(), "The seal that the servers have could not be read");
    co_return false;
  }
  pass.memory.seal.unseal_before = object_at(resources::accepted_spec(*map), schema::kSpec.unseal);
  co_return true;
}

/// The pass goes on with the seal that the servers have; what waits is told when it lasts. `ways`:
/// none where it only waits for the servers.
void go_on_with(Pass& pass,
                const kube::Object& unseal,
                const std::string& message,
                const Ways& ways = {}) {
  const Ways same_key = same_key_ways(pass.cluster, pass.workload.seal_key_location);
  pass.cluster = api::with_seal(pass.cluster, unseal);
  pass.seal_waits = true;
  if (pass.debounce(kSealChanged, message, kTroublePatience)) {
    api::Problem problem = waiting_seal_problem(pass.observe(), message);
    problem.ways = ways.empty() ? joined(problem.ways, same_key) : ways;
    pass.problem(std::move(problem));
  }
  pass.poll_after(kLookAgain);
}

async::Task<void> begin_change(Pass& pass) {
  const kube::Object before = *pass.memory.seal.unseal_before;
  const api::Cluster wanted = pass.cluster;
  const api::Cluster former = api::with_seal(pass.cluster, before);
  // Until status has both seals, the servers keep the one that they have.
  pass.cluster = former;
  pass.poll_after(kLookAgain);
  const auto overwrites = co_await overwrites_credentials(pass, former, wanted);
  if (overwrites == true) {
    go_on_with(pass, before, kNeedsOwnSecret, {way::edit("spec.unseal.credentialsSecretRef")});
  }
  if (overwrites != false) {
    co_return;
  }
  const CredentialsLook next = co_await look_at_credentials(pass, wanted);
  const CredentialsLook now = co_await look_at_credentials(pass, former);
  if (next.unread || now.unread) {
    co_return;
  }
  if (!next.trouble.empty()) {
    pass.problem(unusable_credentials(wanted, next));
    co_return;
  }
  const auto can_open = co_await has_recovery_key(pass);
  if (can_open == false) {
    go_on_with(pass,
               before,
               kNeedsRecoveryKey,
               joined({way::run_bao(kMakeRecoveryKey)},
                      same_key_ways(wanted, pass.workload.seal_key_location)));
  }
  if (can_open != true) {
    co_return;
  }
  const kube::Object& after = object_at(wanted.spec, schema::kSpec.unseal);
  pass.workload.seal_change =
      api::SealChange{true, before, api::without_credentials(after), now.keys};
  const bool persisted = co_await persist(pass);
  if (!persisted) {
    pass.workload.seal_change.reset();
    co_return;
  }
  pass.cluster = api::with_seal(pass.cluster, after);
  pass.memory.seal.unseal_before.reset();
  std::string from = api::seal_name(former);
  std::string to = api::seal_name(pass.cluster);
  if (from == to) {
    from = api::describe_seal(from, api::seal_key_location(former));
    to = api::describe_seal(to, api::seal_key_location(pass.cluster));
  }
  pass.audit("SealChangeBegun", {{"from", from}, {"to", to}});
  pass.event(false,
             "SealChangeBegun",
             "Reconcile",
             fmt::format("The data moves from the seal {} to {}. Every server restarts twice, one "
                         "after the other.",
                         from,
                         to));
}

constexpr const char* kCredentialsWait =
    "The new credentials in spec.unseal are used only after the seal change, because the old seal "
    "still needs its own.";

/// Whether an edit in the first round would replace credentials that only the old seal uses. Where
/// both seals share them, they must stay replaceable: a token may expire. Nothing: a read failed.
async::Task<std::optional<bool>> endangers_old_credentials(Pass& pass) {
  const auto& change = pass.workload.seal_change;
  if (!change || !change->both) {
    co_return false;
  }
  const api::Cluster former = api::with_seal(pass.cluster, change->before);
  const api::Cluster next = api::with_seal(pass.cluster, change->after);
  if (is_same_seal(pass.cluster, former) ||
      api::seal_secret_name(next) == api::seal_secret_name(former)) {
    co_return false;
  }
  co_return co_await overwrites_credentials(pass, former, pass.cluster);
}

/// Servers that return start with the seal that the move now leads to.
async::Task<bool> persist_change(Pass& pass) {
  if (pass.workload.returning) {
    const kube::Object& after = pass.workload.seal_change->after;
    pass.workload.returning->unseal = after.empty() ? kube::Object{{"type", "static"}} : after;
  }
  co_return co_await persist(pass);
}

async::Task<bool> reverse_change(Pass& pass, bool both_seals) {
  api::SealChange& change = *pass.workload.seal_change;
  std::swap(change.before, change.after);
  change.both = both_seals;
  change.taken_back = !both_seals;
  co_return co_await persist_change(pass);
}

/// The move goes on towards what spec names now.
async::Task<bool> correct_change(Pass& pass) {
  pass.workload.seal_change->after =
      api::without_credentials(object_at(pass.cluster.spec, schema::kSpec.unseal));
  co_return co_await persist_change(pass);
}

async::Task<bool> drop_change(Pass& pass) {
  pass.workload.seal_change.reset();
  const bool persisted = co_await persist(pass);
  if (persisted) {
    pass.event(false,
               "SealChangeDropped",
               "Reconcile",
               fmt::format("Annotation {} says that the seal's new address reaches the same key. "
                           "The data does not move, and the servers restart with that address.",
                           api::kSameSealKeyAnnotation));
  }
  co_return persisted;
}

/// A server with both seals starts only while both addresses answer.
void report_failing_address(Pass& pass) {
  const auto& change = pass.workload.seal_change;
  if (!change || !change->both) {
    return;
  }
  const Ways same_key = same_key_ways(pass.cluster, pass.workload.seal_key_location);
  const Observation& seen = pass.observe();
  const bool fails = std::ranges::any_of(seen.pods, [](const auto& entry) {
    return !entry.second.ready && cannot_unseal(entry.second);
  });
  if (fails && !same_key.empty()) {
    pass.problem(degrading(kSealChanged,
                           "The data moves to the seal's new address, and a server starts only "
                           "while both the old and the new address work.",
                           joined({way::repair({}, "Make both addresses work")}, same_key)));
  }
}

void report_dropped_seal(Pass& pass) {
  if (pass.workload.seal_change && needs_dropped_seal(pass.observe(), pass.workload)) {
    const api::Cluster other = api::with_seal(pass.cluster, pass.workload.seal_change->before);
    pass.problem(stalling(
        kSealChanged,
        fmt::format(
            "{}, so the data may have the other seal of the last change. Set spec.unseal to {}",
            pass.workload.returning ? "No server is unsealed" : "A restarted server stays sealed",
            excerpt(api::describe_seal(api::seal_name(other), api::seal_key_location(other)))),
        {way::edit("spec.unseal")}));
  }
}

/// An earlier release recorded only the seal's name. The location is taken from the spec that
/// running servers were rendered from, never from today's, which may have been edited since. False:
/// the API server gave no answer.
async::Task<bool> learn_key_location(Pass& pass) {
  if (!pass.workload.initialized || pass.workload.seal_change ||
      !pass.workload.seal_key_location.empty() || api::seal_key_location(pass.cluster).empty()) {
    co_return true;
  }
  const Observation& seen = pass.observe();
  if (!newest_template_unseals(seen)) {
    co_return true;
  }
  const auto map = co_await pass.services.api.get(
      pass.ref(kube::kConfigMaps,
               api::accepted_map_name(pass.cluster, api::serving_revision(pass.cluster))));
  if (!map && !map.is(ErrorKind::NotFound)) {
    pass.failed(map.error(), "The seal that the servers have could not be read");
    co_return false;
  }
  const auto accepted = map ? resources::parse_accepted(*map) : std::nullopt;
  if (!accepted || resources::template_hash(accepted->pods) != seen.stateful_set->template_hash) {
    co_return true;
  }
  const kube::Object spec = resources::accepted_spec(*map);
  const api::Cluster running = api::with_seal(pass.cluster, object_at(spec, schema::kSpec.unseal));
  if (api::seal_name(running) != seal_of_data(pass.cluster, pass.workload)) {
    co_return true;
  }
  pass.workload.seal_key_location = api::seal_key_location(running);
  co_return true;
}

/// The recovery key of a cluster that the operator initialised; nothing where people have it.
async::Task<std::optional<Sensitive<std::string>>> kept_recovery_key(Pass& pass) {
  const auto read = co_await read_secret(pass, api::root_token_name(pass.cluster));
  co_return read.state == SecretRead::State::Ours ? secret_value(read.object, "recovery-key")
                                                  : std::nullopt;
}

void ask_people(Pass& pass, const PodView& pod, const bao::SealStatus& seal) {
  // Certificates that people bring need not name localhost.
  const bool external = pass.cluster.tls_mode() == api::TlsMode::External;
  const std::string tls =
      pass.cluster.tls_enabled()
          ? " -address=https://127.0.0.1:8200 -ca-cert=/etc/bao/tls/ca.crt -tls-server-name=" +
                (external ? api::tls_server_name(pass.cluster) : std::string("localhost"))
          : " -address=http://127.0.0.1:8200";
  pass.problem(
      stalling("SealKeysAwaited",
               fmt::format("The seal change needs recovery keys to unseal {} ({} of {} given).",
                           pod.name,
                           seal.progress,
                           seal.threshold),
               {{api::Remedy::EnterKeys,
                 "pod/" + pod.name,
                 (seal.migration ? "-migrate" + tls : tls.substr(1))}},
               {pod.name}));
}

/// Whether this start of the server has refused the key for long enough. Any other answer in
/// between starts the wait again.
bool keeps_refusing(Pass& pass, const PodView& pod, bool refuses) {
  return pass.timed_out("SealHalfMoved " + pod.name, refuses ? pod.start() : "", kOldSealPatience);
}

async::Task<void> help_half_moved(Pass& pass, PodView pod) {
  const GateAnswer gate = co_await ask_gate(pass, servers::Change::EmptyVolume, pod, {}, true);
  const std::string cause =
      fmt::format("{} missed a part of the seal change, so no key opens its volume.", pod.name);
  if (gate.permit) {
    MembershipDecision decision{MembershipDecision::Kind::ReplaceVolume,
                                pod.ordinal,
                                "SealHalfMoved",
                                cause + " The other servers have all data.",
                                {}};
    co_await replace_volume(pass, *gate.permit, std::move(decision));
    co_return;
  }
  pass.problem(degrading(
      "SealHalfMoved",
      fmt::format(
          "{} The operator replaces it once that is safe. {}", cause, excerpt(gate.message)),
      {way::bring_back(), way::wipe(pod.name, "Only if the other servers are Ready")},
      {pod.name}));
  pass.poll_after(std::chrono::seconds{5});
}

async::Task<void> open_server(Pass& pass, PodView pod) {
  auto seal = co_await pass.services.bao.seal_status(pass.endpoint(pod));
  if (!seal || !seal->sealed) {
    co_return;
  }
  auto key = co_await kept_recovery_key(pass);
  if (pass.error) {
    co_return;
  }
  // The kept key is a whole one. Where it takes several, people have made new keys, and the old one
  // would spoil the shares that they give.
  if (key && seal->progress == 0 && seal->threshold <= 1) {
    const auto opened =
        co_await pass.services.bao.unseal(pass.endpoint(pod), std::move(*key), seal->migration);
    const bool refuses = !opened && seal->migration &&
                         is_half_moved(pass.observe(), pass.workload, opened.error().message);
    const bool for_long = keeps_refusing(pass, pod, refuses);
    // The answer to the right key can be lost, or be a 500. So one failure calls nobody.
    // Whether a volume is half moved is known only once a server leads.
    const bool unclear =
        !opened && (!opened.is(ErrorKind::Invalid) || seal_cannot_decrypt(opened.error().message));
    const bool stays_unclear =
        pass.timed_out("SealKeysAwaited " + pod.name, unclear ? pod.start() : "", kOldSealPatience);
    if (opened && !opened->sealed) {
      pass.requeue_after(std::chrono::milliseconds{200});
      co_return;
    }
    if (for_long && !pod.deleting) {
      co_await help_half_moved(pass, std::move(pod));
      co_return;
    }
    if (refuses) {
      pass.poll_after(std::chrono::seconds{5});
      co_return;
    }
    if (unclear && !stays_unclear) {
      pass.poll_after(kLookAgain);
      co_return;
    }
  }
  // A server that is joining does not know of any recovery key yet.
  if (seal->threshold == 0) {
    pass.poll_after(kLookAgain);
    co_return;
  }
  ask_people(pass, pod, *seal);
}

}  // namespace

async::Task<std::optional<bool>> has_recovery_key(Pass& pass) {
  const auto leader = active_pod(pass.observe());
  if (!leader) {
    co_return std::nullopt;
  }
  const auto seal = co_await pass.services.bao.seal_status(pass.endpoint(*leader));
  co_return seal ? std::optional(seal->threshold > 0) : std::nullopt;
}

async::Task<Next> step_seal_change(Pass& pass) {
  using Kind = SealDecision::Kind;
  const bool learned = co_await learn_key_location(pass);
  if (!learned) {
    co_return Next::Stop;
  }
  const auto endangers = co_await endangers_old_credentials(pass);
  if (!endangers) {
    co_return Next::Stop;
  }
  if (*endangers) {
    go_on_with(pass,
               pass.workload.seal_change->after,
               kCredentialsWait,
               {way::wait(),
                way::edit("spec.unseal.credentialsSecretRef", "To use them now, from a Secret")});
    co_return Next::Continue;
  }
  const SealDecision decision = decide_seal_change(pass.observe(), pass.workload);
  if (decision.kind == Kind::Keep) {
    if (const auto unseal = unseal_of_return(pass.cluster, pass.workload)) {
      pass.cluster = api::with_seal(pass.cluster, *unseal);
    }
    pass.memory.timers.reset(kSealChanged);
    pass.memory.seal.unseal_before.reset();
    report_failing_address(pass);
    report_dropped_seal(pass);
    co_return Next::Continue;
  }
  if (decision.kind == Kind::TakeBack || decision.kind == Kind::Resume) {
    const bool stored = co_await reverse_change(pass, decision.kind == Kind::Resume);
    co_return continue_if(stored);
  }
  if (decision.kind == Kind::Correct) {
    const bool stored = co_await correct_change(pass);
    co_return continue_if(stored);
  }
  if (decision.kind == Kind::SameKey) {
    const bool stored = co_await drop_change(pass);
    co_return continue_if(stored);
  }
  const auto& change = pass.workload.seal_change;
  if (change &&
      api::seal_name(api::with_seal(pass.cluster, change->after)) != api::seal_name(pass.cluster)) {
    go_on_with(pass, change->after, decision.message);
    co_return Next::Continue;
  }
  const bool known = co_await read_unseal_before(pass);
  if (!known) {
    co_return Next::Stop;
  }
  // The servers have been given this seal already: as a new address of the same key, or by an
  // earlier release, which did not note in status what was corrected during a move.
  if (is_same_seal(api::with_seal(pass.cluster, *pass.memory.seal.unseal_before), pass.cluster)) {
    pass.memory.seal.unseal_before.reset();
    if (change) {
      const bool stored = co_await correct_change(pass);
      co_return continue_if(stored);
    }
    co_return Next::Continue;
  }
  if (decision.kind == Kind::Begin) {
    co_await begin_change(pass);
  } else if (change) {
    pass.memory.seal.unseal_before.reset();  // the move changes it
    go_on_with(pass, change->after, decision.message);
  } else {
    go_on_with(pass, *pass.memory.seal.unseal_before, decision.message);
  }
  co_return Next::Continue;
}

async::Task<Next> step_unseal(Pass& pass) {
  if (!pass.workload.seal_change || !pass.workload.seal_change->both) {
    co_return Next::Continue;
  }
  const Observation& seen = pass.observe();
  for (const auto& [ordinal, server] : seen.servers) {
    const auto pod = seen.pods.find(ordinal);
    if (server.answered && server.initialized && server.sealed && pod != seen.pods.end()) {
      co_await open_server(pass, pod->second);
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
