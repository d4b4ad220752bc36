// Initialises the cluster exactly once. The intent is persisted before the request is sent, with
// the volume that it is for, and the root token is kept before anything else happens, also while
// the program is asked to stop. Where the answer was lost all the same, nobody can ever have used
// that volume: server 0 gets an empty one and is asked again.
//
// The Secret of the root token is created even when this process has lost leadership meanwhile:
// nobody else has that token, and a create overwrites nothing.
#include "../raft/replace_volume.hpp"
#include "../restore_from/own_restore.hpp"
#include "../return/step_return.hpp"
#include "../seal/seal_key_copy.hpp"
#include "../seal/seal_refusal.hpp"
#include "../secrets.hpp"
#include "../standby/peer_site.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "complete_initialization.hpp"
#include "decide_initialization.hpp"
#include "old_servers.hpp"
#include "self_init_change.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/async/backoff.hpp"
#include "baokeeper/async/grace.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <utility>

namespace baokeeper::workload {
namespace {

using InitializationDecisionKind = InitializationDecision::Kind;

void audit(const Pass& pass, std::string_view event, std::vector<telemetry::Field> fields) {
  pass.audit(event, std::move(fields));
}

async::Task<void> complete(Pass& pass, bool self) {
  if (api::awaits_snapshot(pass.cluster)) {
    co_await note_empty_server(pass);
    co_return;
  }
  co_await complete_initialization(pass, self ? Completion::BySelf : Completion::ByOperator);
}

/// Somebody else initialised server 0, and may have stored something since: from here on its volume
/// counts as one with data.
void note_life(Pass& pass) {
  const auto server = pass.memory.health.servers.find(0);
  const bool lives = server != pass.memory.health.servers.end() && server->second.view.initialized;
  if (lives && pass.workload.initialization_started_at.empty()) {
    pass.workload.initialization_started_at = format_rfc3339(pass.services.clock.wall_now());
    remember_seal_key(pass);
  }
}

/// For the audit: once in this process's life, and again only after a restart in the middle of it.
void tell_start(Pass& pass, bool self) {
  if (!pass.memory.bootstrap.start_told) {
    pass.memory.bootstrap.start_told = true;
    audit(pass, "Init", {{"self_init_enabled", self ? "true" : "false"}});
  }
}

/// For the audit, once: status remembers the reason that was told.
void tell_loss(const Pass& pass, const Reason& reason) {
  const auto& before = pass.workload.last_error;
  if (reason == "RootTokenLost" && (!before || before->reason != reason)) {
    audit(pass, "InitFailed", {{"error", reason}});
  }
}

/// Nothing waits for it, so not with every slow pass: each request counts.
constexpr std::chrono::hours kTokenLook{1};

void token_seen(Pass& pass, bool there) {
  pass.bootstrap.root_token_known = true;
  pass.memory.bootstrap.root_token_gone = !there;
  pass.memory.bootstrap.next_token_look = pass.services.clock.now() + kTokenLook;
}

/// The UID of the volume that server 0 is initialised on.
std::string volume_of_first(const Pass& pass) {
  const Observation& seen = pass.observe();
  const auto claim = seen.claims.find(0);
  return claim == seen.claims.end() ? std::string() : claim->second.uid;
}

/// The Secret belongs to a volume of this very cluster that was given up since.
bool is_stale_token(const Pass& pass, const kube::Object& secret) {
  const auto made_for = kube::annotation_of(secret, api::kVolumeUidAnnotation);
  return pass.cluster.has_uid(kube::annotation_of(secret, api::kOwnerUidAnnotation)) &&
         !made_for.empty() && made_for != volume_of_first(pass);
}

/// The name is taken: by our own create, whose answer was lost, or by a token that fits nothing any
/// more, which goes.
async::Task<bool> holds_token(Pass& pass, Sensitive<std::string> token) {
  auto read = co_await read_secret(pass, api::root_token_name(pass.cluster));
  if (read.state != SecretRead::State::Ours) {
    co_return false;
  }
  const auto kept = secret_value(read.object, "token");
  if (kept && kept->reveal() == token.reveal()) {
    co_return true;
  }
  if (is_stale_token(pass, read.object)) {
    kube::Object stale = std::move(read.object);
    co_await drop_secret(pass, std::move(stale), "InitAnswerLost");
  }
  co_return false;
}

/// Keeps the token. It exists nowhere else, so this goes on for two minutes before it gives up.
async::Task<bool> keep_token(Pass& pass, bao::InitResponse answer) {
  const std::string volume = volume_of_first(pass);
  Sensitive<std::string> recovery;
  if (!answer.recovery_keys.empty()) {
    recovery = answer.recovery_keys.front();
  }
  async::Clock& clock = pass.services.clock;
  const async::TimePoint deadline = clock.now() + std::chrono::minutes{2};
  async::Backoff backoff({std::chrono::milliseconds{100}, std::chrono::seconds{10}, 1.7, 0.2});
  std::string last;
  while (true) {
    resources::Desired desired =
        resources::root_token_secret(pass.cluster, answer.root_token, recovery, volume);
    kube::WriteOptions options{std::string(status::kWorkloadManager), {}, false, false};
    options.unfenced = true;  // whoever leads now cannot have this token
    const auto made =
        co_await pass.services.api.create(desired.ref, std::move(desired.body), std::move(options));
    if (made) {
      co_return true;
    }
    if (made.is(ErrorKind::AlreadyExists)) {
      const bool kept = co_await holds_token(pass, answer.root_token);
      if (kept) {
        co_return true;
      }
    }
    last = made.error().message;
    const async::TimePoint next = clock.now() + backoff.next(clock.now());
    if (next > deadline) {
      break;
    }
    co_await clock.sleep_until(next);
  }
  tell_loss(pass, "RootTokenLost");
  pass.problem(stalling(
      "RootTokenLost",
      fmt::format("The only root token is lost, because Secret {} could not be created: {}",
                  api::root_token_name(pass.cluster),
                  excerpt(last)),
      {way::wipe(
          api::pod_name(pass.cluster, 0),
          "Once the operator may create that Secret, to start over; the server holds no data")}));
  co_return false;
}

/// Done: the root token's Secret could be created now, and so is not there yet.
async::Task<Result<Done>> try_token_secret(Pass& pass) {
  resources::Desired desired = resources::root_token_secret(
      pass.cluster, Sensitive<std::string>(std::string("dry-run")), {}, {});
  const auto tried = co_await pass.services.api.create(
      desired.ref,
      std::move(desired.body),
      kube::WriteOptions{std::string(status::kWorkloadManager), {}, false, true});
  if (!tried && !tried.is(ErrorKind::AlreadyExists)) {
    pass.failed(tried.error(), "The Secret for the root token could not be created (dry run)");
  }
  co_return tried ? Result<Done>(Done{}) : tried.error();
}

/// What that Secret says, which goes to `token`; nullopt when that cannot be known now.
async::Task<std::optional<TokenSecret>> look_for_token(Pass& pass, kube::Object& token) {
  const auto server = pass.memory.health.servers.find(0);
  const bool is_new =
      server != pass.memory.health.servers.end() && !server->second.view.initialized;
  if (is_new) {
    const auto tried = co_await try_token_secret(pass);
    if (!tried.is(ErrorKind::AlreadyExists)) {
      co_return tried ? std::optional(TokenSecret::Missing) : std::nullopt;
    }
  }
  auto read = co_await read_secret(pass, api::root_token_name(pass.cluster));
  if (read.state == SecretRead::State::Failed) {
    co_return std::nullopt;
  }
  token = std::move(read.object);
  co_return read.state == SecretRead::State::Missing ? TokenSecret::Missing
  : read.state != SecretRead::State::Ours            ? TokenSecret::Foreign
  : is_stale_token(pass, token)                      ? TokenSecret::Stale
                                                     : TokenSecret::Ours;
}

/// How long a program that is asked to stop goes on with this: within the time that Kubernetes
/// gives it, with some left to give the Lease back.
constexpr std::chrono::seconds kGrace{11};

/// The request, and the token into its Secret. True: it is kept.
async::Task<void> initialize(Pass& pass, PodView pod, bool& kept) {
  forget_seal_refusal(pass);
  auto answer = co_await pass.services.bao.initialize(pass.endpoint(pod), bao::InitRequest{1, 1});
  if (!answer) {
    audit(pass, "InitFailed", {{"error", answer.error().shown_reason()}});
    if (is_seal_refusal(answer.error())) {
      co_await note_seal_refusal(pass, std::move(pod.uid), answer.error().message);
    } else if (!is_transient(answer.error().kind)) {
      // Whoever initialised it has the token: that volume is never given up for ours.
      pass.workload.initialization_volume.clear();
      pass.problem(
          degrading("InitializationFailed",
                    "OpenBao refuses to be initialized: " + excerpt(answer.error().message, 180),
                    {way::read_log(pod.name)}));
    }
    // Whatever became of the request, the server's next answer tells.
    pass.requeue_after(std::chrono::seconds{2});
    co_return;
  }
  bao::InitResponse keys = std::move(answer).value();
  Sensitive<std::string> token = keys.root_token;
  kept = co_await keep_token(pass, std::move(keys));
  if (kept) {
    pass.memory.bootstrap.new_root_token = std::move(token);
  }
}

/// REQUIRES: the Secret for the token could be created a moment ago.
async::Task<void> send(Pass& pass, PodView pod) {
  if (!pass.may_write()) {
    co_return;
  }
  tell_start(pass, false);
  bool kept = false;
  auto work = initialize(pass, std::move(pod), kept);
  co_await async::with_grace(pass.services.context, pass.services.clock, kGrace, std::move(work));
  if (kept) {
    token_seen(pass, true);
    co_await complete(pass, false);
  }
}

/// Whether its Secret is still there, for who has to revoke it, and whether it has the owner that
/// older versions gave it.
async::Task<void> look_at_kept_token(Pass& pass) {
  const bool hour_over = pass.services.clock.now() >= pass.memory.bootstrap.next_token_look;
  const bool due = pass.full && (pass.asked || hour_over);
  if (pass.bootstrap.root_token_known || pass.workload.self_initialized || !due) {
    co_return;
  }
  auto read = co_await read_secret(pass, api::root_token_name(pass.cluster));
  if (read.state == SecretRead::State::Failed) {
    co_return;
  }
  // Whoever revokes the token takes it out, and may leave a recovery key there.
  const bool ours = read.state == SecretRead::State::Ours;
  token_seen(pass, ours && secret_value(read.object, "token").has_value());
  if (ours) {
    const bool released = co_await keep_secret(pass, std::move(read.object));
    if (!released) {
      pass.memory.bootstrap.next_token_look = {};
    }
  }
}

/// An operator that led before may still be keeping the token.
constexpr async::Duration kKeepingPatience = std::chrono::seconds{20};

/// Server 0 begins anew, on an empty volume.
async::Task<void> start_over(Pass& pass, InitializationDecision why) {
  pass.facts.progress = why.message + " It starts over on an empty volume.";
  const bool refused = !pass.workload.seal_refusal.empty();  // then nobody keeps a token
  if (!refused && !pass.timed_out(why.reason, "lost", kKeepingPatience)) {
    co_return;
  }
  pass.memory.timers.reset(why.reason);
  if (refused) {
    co_await end_seal_refusal(pass);
  }
  MembershipDecision decision{MembershipDecision::Kind::ReplaceVolume,
                              0,
                              std::move(why.reason),
                              std::move(why.message),
                              {}};
  co_await replace_unused_volume(pass, std::move(decision));
}

/// A cluster of this name lived before: whoever may read its keys has them. Without its root token
/// it works all the same.
async::Task<void> accept_return(Pass& pass) {
  const bool ended = co_await end_return(pass);
  if (!ended) {
    co_return;
  }
  const bool self = pass.workload.self_initialized || pass.cluster.self_init();
  pass.memory.bootstrap.returned = true;
  if (!self && !pass.workload.self_init_applied && api::move_from(pass.cluster)) {
    // No record says how the operator logs in. Data that was moved in has no root token.
    const auto token = co_await read_secret(pass, api::root_token_name(pass.cluster));
    if (token.state == SecretRead::State::Missing) {
      co_await complete_initialization(pass, Completion::Brought);
    }
    if (token.state == SecretRead::State::Missing || token.state == SecretRead::State::Failed) {
      co_return;
    }
  }
  co_await complete(pass, self);
}

async::Task<void> verify_token(Pass& pass, PodView pod, kube::Object secret) {
  auto token = secret_value(secret, "token");
  if (!token) {
    pass.problem(stalling("RootTokenInvalid",
                          fmt::format("Secret {} has no key \"token\". Put the root token there.",
                                      api::root_token_name(pass.cluster)),
                          {way::repair("secret/" + api::root_token_name(pass.cluster))}));
    co_return;
  }
  const auto alive = co_await pass.services.bao.lookup_self(pass.endpoint(pod), std::move(*token));
  if (alive.is(ErrorKind::Forbidden)) {
    const std::string name = api::root_token_name(pass.cluster);
    pass.problem(stalling("RootTokenInvalid",
                          fmt::format("OpenBao does not know the token in Secret {}, which is from "
                                      "an earlier cluster. Put the right one there.",
                                      name),
                          {way::repair("secret/" + name),
                           way::wipe(api::pod_name(pass.cluster, 0),
                                     "Only if it holds nothing that you need, to start over")}));
    co_return;
  }
  const bool released = co_await keep_secret(pass, std::move(secret));
  if (!released) {
    co_return;
  }
  // A cluster of several servers that comes back with one cannot answer this before the others are
  // there; its key opened the volume, which is what counts.
  token_seen(pass, true);
  co_await complete(pass, false);
}

}  // namespace

async::Task<Next> step_initialization(Pass& pass) {
  const bool had_data = pass.workload.initialized || pass.workload.returning;
  if (had_data && api::are_servers_removed(pass.cluster)) {
    co_await forget_data(pass);
    co_return Next::Continue;
  }
  if (pass.workload.initialized) {
    if (pass.memory.bootstrap.completion_untold) {
      tell_completion(pass);
    }
    note_self_init_change(pass);
    co_await look_at_kept_token(pass);
    co_return Next::Continue;
  }
  if (api::follows_peer(pass.cluster)) {
    const bool joined = co_await has_joined_peer(pass);
    if (joined && pass.workload.returning && pass.workload.self_init_applied) {
      co_await accept_return(pass);
    } else if (joined) {
      co_await complete_initialization(pass, Completion::Brought);
    }
    co_return Next::Continue;
  }
  if (api::awaits_snapshot(pass.cluster) && !pass.workload.restore_from.origin.empty()) {
    co_return Next::Continue;
  }
  if (api::awaits_data(pass.cluster)) {
    co_await receive_data(pass);
    co_return Next::Continue;
  }
  TokenSecret secret = TokenSecret::Unread;
  kube::Object token;
  for (int round = 0; round < 5; ++round) {
    const Observation& seen = pass.observe();
    const InitializationDecision decision = decide_initialization(seen, secret);
    if (decision.kind == InitializationDecisionKind::ReadSecret) {
      const auto found = co_await look_for_token(pass, token);
      if (!found) {
        co_return Next::Continue;
      }
      secret = *found;
      continue;
    }
    if (decision.kind == InitializationDecisionKind::DropToken) {
      const bool dropped = co_await drop_secret(pass, std::exchange(token, {}), "InitAnswerLost");
      if (!dropped) {
        co_return Next::Continue;
      }
      secret = TokenSecret::Unread;
      continue;
    }
    if (decision.kind == InitializationDecisionKind::PersistIntent) {
      pass.workload.initialization_volume = volume_of_first(pass);
      pass.workload.initialization_started_at = format_rfc3339(pass.services.clock.wall_now());
      remember_seal_key(pass);
      const bool persisted = co_await persist(pass);
      if (!persisted) {
        pass.poll = std::chrono::seconds{1};  // not as often as a starting server is asked
        co_return Next::Continue;
      }
      if (api::has_static_seal(pass.cluster)) {
        co_await keep_seal_key_copy(pass);
      }
      continue;
    }
    if (decision.kind == InitializationDecisionKind::AskPerson) {
      tell_loss(pass, decision.reason);
      note_life(pass);
      pass.problem(stalling(decision.reason, decision.message, decision.ways));
      pass.poll_after(std::chrono::seconds{15});
    } else if (decision.kind == InitializationDecisionKind::Wait) {
      const bool soon = decision.reason == "SelfInitRunning";
      pass.poll_after(std::chrono::seconds{soon ? 2 : 15});
      pass.facts.progress = decision.message;
      if (soon) {
        tell_start(pass, true);
      }
      await_leader(pass);
    } else if (decision.kind == InitializationDecisionKind::StartOver) {
      const bool refused = co_await is_still_refused(pass, seen.pods.at(0).uid);
      if (!refused) {
        co_await start_over(pass, decision);
      }
    } else if (decision.kind == InitializationDecisionKind::AcceptReturn) {
      co_await accept_return(pass);
    } else if (decision.kind == InitializationDecisionKind::AcceptSelf) {
      tell_start(pass, true);
      co_await complete(pass, true);
    } else if (decision.kind == InitializationDecisionKind::Send ||
               decision.kind == InitializationDecisionKind::VerifyToken) {
      PodView pod = seen.pods.at(0);
      if (decision.kind == InitializationDecisionKind::Send) {
        co_await send(pass, std::move(pod));
      } else {
        co_await verify_token(pass, std::move(pod), std::move(token));
      }
    }
    co_return Next::Continue;
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
