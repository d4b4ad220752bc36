#include "pass.hpp"

#include "decide_wait.hpp"
#include "report.hpp"
#include "session.hpp"

#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

namespace baokeeper::management {
namespace {

Error not_sent() { return make_error(ErrorKind::Cancelled, "the request was not sent"); }

}  // namespace

Pass::Pass(const Services& services, Memory& memory, api::Cluster cluster)
    : services(services),
      memory(memory),
      cluster(std::make_shared<const api::Cluster>(std::move(cluster))),
      checked_digest_(cluster_digest()) {}

void Pass::event(bool warning, Reason reason, std::string message) const {
  services.notify({{kube::kOpenBaoClusters, cluster->key},
                   cluster->uid,
                   warning,
                   std::move(reason),
                   "Configure",
                   std::move(message)});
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
  if (health && health->active() && kind != ErrorKind::Cancelled) {
    alive = co_await services.bao.lookup_self(leader_, token_);
  }
  if (alive || stopped) {
    co_return;
  }
  if (alive.is(ErrorKind::Forbidden)) {
    memory.login.token.reset();
  }
  stopped = no_leader(*cluster);
  requeue_at(now() + std::chrono::seconds{1});
}

template <class T>
async::Task<Result<T>> Pass::diagnosed(async::Task<Result<T>> request) {
  Result<T> result = co_await std::move(request);
  if (!result) {
    co_await diagnose(result.error().kind);
  }
  co_return result;
}

async::Task<Result<kube::Object>> Pass::read(std::string path) {
  const bool connected = co_await connect();
  if (!connected) {
    co_return not_sent();
  }
  co_return co_await diagnosed(services.bao.read_at(leader_, token_, std::move(path), {}));
}

async::Task<Result<kube::Object>> Pass::schema(std::string path) {
  const bool connected = co_await connect();
  if (!connected) {
    co_return not_sent();
  }
  co_return co_await diagnosed(services.bao.schema_at(leader_, token_, std::move(path)));
}

async::Task<Result<std::vector<std::string>>> Pass::list(std::string path) {
  const auto listed = co_await read(std::move(path) + "?list=true");
  std::vector<std::string> keys;
  if (listed.is(ErrorKind::NotFound)) {
    co_return keys;
  }
  CO_RETURN_IF_ERROR(listed);
  for (const auto& key : kube::array_at(*listed, {"keys"})) {
    if (key.is_string()) {
      keys.emplace_back(key.get_string());
    }
  }
  co_return keys;
}

async::Task<Result<Done>> Pass::write(std::string path, kube::Object body) {
  const bool allowed = co_await may_change();
  if (!allowed) {
    co_return not_sent();
  }
  ++writes;
  co_return co_await diagnosed(
      services.bao.write_at(leader_, token_, std::move(path), std::move(body)));
}

async::Task<Result<Done>> Pass::remove(std::string path) {
  const bool allowed = co_await may_change();
  if (!allowed) {
    co_return not_sent();
  }
  co_return co_await diagnosed(services.bao.delete_at(leader_, token_, std::move(path)));
}

async::Task<Result<Mounts>> Pass::mounts(std::string ns) {
  const auto secrets = co_await read(ns + "sys/mounts");
  CO_RETURN_IF_ERROR(secrets);
  const auto auth = co_await read(ns + "sys/auth");
  CO_RETURN_IF_ERROR(auth);
  co_return Mounts(*secrets, *auth);
}

Outcome refused_by_openbao(std::string_view what, const Error& error) {
  return {
      "RefusedByOpenBao",
      as_sentence(fmt::format("The operator could not {}: {}", what, trimmed_view(error.message)))};
}

}  // namespace baokeeper::management
