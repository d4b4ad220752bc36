#include "pass.hpp"

#include "decide_values.hpp"
#include "outcome.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/text.hpp"

namespace baokeeper::management {
namespace {

Error not_sent() { return make_error(ErrorKind::Cancelled, "the request was not sent"); }

constexpr std::chrono::milliseconds kFirstPause{250};
constexpr std::chrono::milliseconds kLongestPause{4000};
constexpr std::chrono::minutes kLongestWait{1};
constexpr std::chrono::minutes kLongestList{5};
constexpr std::string_view kListQuery = "?list=true";

/// Names may have spaces and any letters. No name has a question mark.
std::string escaped(std::string_view path) {
  const std::size_t end = std::min(path.find('?'), path.size());
  return percent_encoded(path.substr(0, end), "/@=+:") + std::string(path.substr(end));
}

}  // namespace

Pass::Pass(const Services& services, Memory& memory, api::Cluster cluster)
    : services(services),
      memory(memory),
      cluster(std::make_shared<const api::Cluster>(std::move(cluster))),
      checked_digest_(cluster_digest()) {}

void Pass::event(Outcome what) const {
  const kube::Ref ref{kube::kOpenBaoClusters, cluster->key};
  services.notify({ref, cluster->uid, what.warns(), what.reason, "Configure", what.message});
}

std::uint64_t Pass::cluster_digest() const {
  const kube::Cached* cached = services.store.find(kube::kOpenBaoClusters, cluster->key);
  return cached == nullptr ? 0 : cached->digest();
}

async::Task<bool> Pass::connect() {
  if (!stopped && token_.empty()) {
    auto session = co_await open_session(*this);
    if (session) {
      leader_ = std::move(session->leader);
      token_ = std::move(session->token);
    }
  }
  co_return !stopped;
}

/// A restore can begin in the middle of a long pass.
async::Task<bool> Pass::may_change() {
  const bool connected = co_await connect();
  if (Declared* declared = connected ? std::exchange(unconfirmed, nullptr) : nullptr) {
    const auto current = co_await patch_declared(services, *declared, {}, "status");
    if (!current) {
      stopped = Outcome{"ClusterBusy", "The operator reads the manifest again."};
      requeue_at(now() + std::chrono::seconds{1});
    }
  }
  if (connected && std::exchange(checked_digest_, cluster_digest()) != cluster_digest()) {
    const kube::Cached* cached = services.store.find(kube::kOpenBaoClusters, cluster->key);
    const auto live =
        api::parse_cluster(cached == nullptr ? kube::Object() : kube::Store::parse(*cached));
    if (!live || live->uid != cluster->uid || why_unmanaged(*live) || why_busy(*live)) {
      stopped = no_leader(*cluster);
      memory.epoch = 0;
      requeue_at(now());
    }
  }
  co_return !stopped;
}

/// An error is one item's as long as the leader and the token work: a database that does not answer
/// must not keep the other items waiting.
async::Task<void> Pass::diagnose(ErrorKind kind) {
  if (stopped || kind == ErrorKind::Invalid || kind == ErrorKind::NotFound) {
    co_return;
  }
  const auto health = co_await services.bao.health(leader_);
  Result<Done> alive = not_sent();
  if (health.is(ErrorKind::Throttled) ||
      (health && health->active() && kind != ErrorKind::Cancelled)) {
    alive = co_await services.bao.lookup_self(leader_, token_);
  }
  if (alive || alive.is(ErrorKind::Throttled) || stopped) {
    co_return;
  }
  if (alive.is(ErrorKind::Forbidden)) {
    memory.login.token.reset();
  }
  stopped = no_leader(*cluster);
  requeue_at(now() + std::chrono::seconds{1});
}

Answer Pass::send_once(Verb verb, std::string path, kube::Object body, bao::KeySink sink) {
  bao::Client& bao = services.bao;
  if (verb == Verb::Stream) {
    auto listing = bao.list_at(leader_, token_, std::move(path), std::move(sink));
    const auto listed =
        co_await async::with_deadline(services.clock, now() + kLongestList, std::move(listing));
    CO_RETURN_IF_ERROR(listed);
    co_return kube::Object();
  }
  if (verb == Verb::Read) {
    co_return co_await bao.read_at(leader_, token_, std::move(path), {});
  }
  if (verb == Verb::Schema) {
    co_return co_await bao.schema_at(leader_, token_, std::move(path));
  }
  if (verb == Verb::Ask || verb == Verb::LookUp) {
    co_return co_await bao.ask_at(leader_, token_, std::move(path), std::move(body));
  }
  auto request = verb == Verb::Delete
                     ? bao.delete_at(leader_, token_, std::move(path))
                     : bao.write_at(leader_, token_, std::move(path), std::move(body));
  const auto done = co_await std::move(request);
  CO_RETURN_IF_ERROR(done);
  co_return kube::Object();
}

/// The edit may be the one that raises the quota, so it must not wait for a slow comparison.
bool Pass::manifests_were_edited() {
  std::uint64_t specs = 0;
  for (const auto* cached :
       services.declarations.of_cluster(cluster->key, kube::kOpenBaoConfigurations)) {
    specs += spec_version(kube::Store::parse(*cached));
  }
  return std::exchange(specs_, specs).value_or(specs) != specs;
}

/// OpenBao's refusal does not say which quota it is. A quota of all paths also refuses this list,
/// so it is asked for again after a request has passed.
async::Task<void> Pass::name_quotas() {
  if (quotas_named_) {
    co_return;
  }
  const auto list =
      co_await send_once(Verb::Read, fmt::format("sys/quotas/rate-limit{}", kListQuery), {});
  quotas_named_ = !list.is(ErrorKind::Throttled);
  if (list) {
    const auto names = words_of(kube::at(*list, {"keys"}));
    memory.quotas = {names.begin(), names.end()};
  }
}

/// A quota refuses a request before it has any effect, so each one can be sent again.
Answer Pass::send(Verb verb, std::string path, kube::Object body, bao::KeySink sink) {
  const bool changes = verb == Verb::Write || verb == Verb::Ask || verb == Verb::Delete;
  const async::TimePoint deadline = now() + kLongestWait;
  for (auto pause = kFirstPause;; pause = std::min(2 * pause, kLongestPause)) {
    auto checking = changes ? may_change() : connect();
    const bool allowed = co_await std::move(checking);
    if (!allowed) {
      co_return not_sent();
    }
    auto answer = co_await send_once(verb, escaped(path), body, sink);
    if (!answer.is(ErrorKind::Throttled)) {
      writes += changes ? 1 : 0;
      if (answer && !changes && pause != kFirstPause) {
        co_await name_quotas();
      } else if (!answer) {
        co_await diagnose(answer.error().kind);
      }
      co_return answer;
    }
    memory.has_met_quota = true;
    if (now() >= deadline) {
      co_await name_quotas();
    }
    // A write is never given up for an edit: its record may already say that it is on its way.
    if (const bool edited = !changes && manifests_were_edited(); edited || now() >= deadline) {
      stopped = edited ? Outcome{"ClusterBusy",
                                 "The operator waits for a rate limit quota, and begins with the "
                                 "newest edit."}
                       : rate_limited(memory);
      stopped_by_quota = true;
      requeue_at(now() + kFirstPause);
      co_return answer;
    }
    co_await services.clock.sleep_for(pause);
  }
}

Answer Pass::find(std::string path) {
  auto shown = co_await read(std::move(path));
  co_return shown.is(ErrorKind::NotFound) ? kube::Object() : shown;
}

Answer Pass::list_details(std::string path) {
  return find(std::move(path) + std::string(kListQuery));
}

async::Task<Result<std::vector<std::string>>> Pass::list(std::string path) {
  const auto listed = co_await list_details(std::move(path));
  CO_RETURN_IF_ERROR(listed);
  std::vector<std::string> keys;
  read_into(keys, kube::at(*listed, {"keys"}));
  co_return keys;
}

Effect Pass::each_key(std::string path, bao::KeySink sink) {
  const auto listed =
      co_await send(Verb::Stream, std::move(path) + std::string(kListQuery), {}, std::move(sink));
  co_return listed.is(ErrorKind::NotFound) ? Result<Done>(Done{}) : done_or_error(listed);
}

async::Task<Result<api::WallTime>> Pass::leader_time() {
  const bool connected = co_await connect();
  if (!connected) {
    co_return not_sent();
  }
  const auto health = co_await services.bao.health(leader_);
  if (!health) {
    co_await diagnose(health.error().kind);
    co_return health.error();
  }
  if (health->server_time == std::chrono::sys_seconds()) {
    co_return make_error(ErrorKind::Malformed, "the leader does not say what time it is");
  }
  co_return health->server_time;
}

Effect Pass::write(std::string path, kube::Object body) {
  const auto answer = co_await send(Verb::Write, std::move(path), std::move(body));
  co_return done_or_error(answer);
}

Effect Pass::remove(std::string path) {
  const auto answer = co_await send(Verb::Delete, std::move(path), {});
  co_return done_or_error(answer);
}

async::Task<Result<Mounts>> Pass::mounts(std::string ns) {
  const auto secrets = co_await read(ns + "sys/mounts");
  CO_RETURN_IF_ERROR(secrets);
  const auto auth = co_await read(ns + "sys/auth");
  CO_RETURN_IF_ERROR(auth);
  co_return Mounts(*secrets, *auth);
}

std::uint64_t spec_version(const kube::Object& declared) {
  return fnv1a(fmt::format(
      "{} {}", kube::uid_of(declared), kube::number_at(declared, {"metadata", "generation"})));
}

Outcome rate_limited(const Memory& memory) {
  return told(
      "RateLimited",
      "A rate limit quota of OpenBao{} refuses the operator's requests. It goes on where it was "
      "once they pass. Raise the rate at sys/quotas/rate-limit, or shorten the block_interval.",
      memory.quotas.empty() ? "" : fmt::format(" ({})", fmt::join(memory.quotas, " or ")));
}

Outcome refused_by_openbao(std::string_view what, const Error& error) {
  const auto says = [&error](std::string_view words) {
    return error.message.find(words) != std::string::npos;
  };
  return told(
      "RefusedByOpenBao",
      "{}{}",
      as_sentence(fmt::format("The operator could not {}: {}", what, trimmed_view(error.message))),
      says("plugin not found")
          ? " A type that this OpenBao does not have built in needs the cluster's spec.plugins."
      : says("invalid member group ID") ? " A group takes members only from its own namespace."
                                        : "");
}

}  // namespace baokeeper::management
