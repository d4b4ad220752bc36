#include "unseal_keys.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::move_in {
namespace {

using Keys = std::vector<Sensitive<std::string>>;

constexpr std::chrono::milliseconds kBetweenLooks{500};
/// One that has its keys opens within seconds, once it has the first data.
constexpr int kLooks = 10;

std::string without_blanks(std::string value) {
  std::erase_if(value, [](char c) { return c == '\n' || c == '\r' || c == ' ' || c == '\t'; });
  return value;
}

Keys keys_in(const kube::Object& secret) {
  Keys keys;
  for (const auto& entry : kube::object_at(secret, {"data"})) {
    auto value = entry.value().is_string() ? base64_decode(entry.value().get_string())
                                           : Result<std::string>(std::string());
    std::string key = value ? without_blanks(std::move(value).value()) : std::string();
    const bool known = std::ranges::any_of(keys, [&](const auto& k) { return k.reveal() == key; });
    if (!key.empty() && !known) {
      keys.emplace_back(std::move(key));
    }
  }
  return keys;
}

/// Whether it serves by now; given some time, because its data arrives after its keys.
async::Task<ServerView> look_until_open(const Services& services, bao::Endpoint at) {
  ServerView view;
  for (int look = 0; look < kLooks; ++look) {
    view = co_await servers::ask_server(services.clock, services.bao, at);
    if (view.answered && !view.sealed) {
      break;
    }
    co_await services.clock.sleep_for(kBetweenLooks);
  }
  co_return view;
}

/// `unsure`: the last time it did not answer a key.
async::Task<KeysTaken> open_server(const Services& services,
                                   bao::Endpoint at,
                                   const Keys& keys,
                                   bool unsure) {
  const auto seal = co_await services.bao.seal_status(at);
  if (!seal || seal->threshold == 0) {
    co_return KeysTaken::NotAsked;  // it has not reached the old servers yet
  }
  std::optional<ErrorKind> error;
  for (const auto& key : keys) {
    const auto answer = co_await services.bao.unseal(at, key, seal->migration);
    if (!answer) {
      error = answer.error().kind;  // also where it was the right one: see servers/ask.cpp
    }
    if (!answer || !answer->sealed || answer->progress == 0) {
      break;  // that was the last one
    }
  }
  const ServerView view = co_await look_until_open(services, at);
  if (view.answered && !view.sealed) {
    co_return KeysTaken::Yes;
  }
  if (error && is_unknown_outcome(*error)) {
    // Wrong keys are never answered. So is a request that the network has lost, but only once, and
    // the server answers other questions then.
    const auto after = co_await services.bao.seal_status(at);
    co_return after && !unsure ? KeysTaken::Unsure : KeysTaken::Stuck;
  }
  // A proxy or a quota that answers in the server's place says nothing about the keys.
  if (error && *error != ErrorKind::Invalid && *error != ErrorKind::ServerError) {
    co_return KeysTaken::NotAsked;
  }
  // One that has just joined opens as soon as it has received enough of the data.
  if (!error && !seal->migration) {
    co_return KeysTaken::Yes;
  }
  // A server whose pod has ended meanwhile says nothing about the keys.
  co_return view.answered ? KeysTaken::Refused : KeysTaken::NotAsked;
}

}  // namespace

async::Task<KeysView> look_at_keys(const Services& services, std::string ns, std::string secret) {
  KeysView view;
  const auto found = co_await services.api.get({kube::kSecrets, {std::move(ns), secret}});
  if (found) {
    view.count = static_cast<int>(keys_in(*found).size());
    view.version = kube::text_at(*found, {"metadata", "resourceVersion"});
    co_return view;
  }
  view.trouble =
      found.is(ErrorKind::NotFound)
          ? fmt::format(
                "spec.moveFrom names Secret {}, which is not there. Create it "
                "with as many unseal keys as it takes to open an old server, "
                "one under each key.",
                secret)
          : fmt::format("Secret {} could not be read: {}", secret, found.error().message);
  co_return view;
}

async::Task<Outcome> open_servers(const Services& services,
                                  std::shared_ptr<const api::Cluster> cluster,
                                  Observation seen,
                                  servers::Endpoints ours,
                                  Memory& memory) {
  const std::string name = seen.from ? seen.from->keys_secret : std::string();
  const auto secret = co_await services.api.get({kube::kSecrets, {cluster->key.namespace_, name}});
  if (!secret) {
    co_return failed(fmt::format("Secret {} could not be read", name));
  }
  const Keys keys = keys_in(*secret);
  for (const int ordinal : sealed_of_ours(seen)) {
    const auto at = ours.find(ordinal);
    const auto pod = seen.ours.pods.find(ordinal);
    if (at == ours.end() || pod == seen.ours.pods.end()) {
      continue;
    }
    const auto before = seen.keys_taken.find(ordinal);
    const bool unsure = before != seen.keys_taken.end() && before->second == KeysTaken::Unsure;
    const KeysTaken taken = co_await open_server(services, at->second, keys, unsure);
    if (taken == KeysTaken::NotAsked) {
      co_return failed(fmt::format("{} does not answer, or has not reached the old servers yet",
                                   pod->second.name));
    }
    memory.keys_taken[pod->second.start()] = taken;
    if (taken == KeysTaken::Unsure) {
      co_return failed(fmt::format("{} did not answer when it got a key", pod->second.name));
    }
    if (taken != KeysTaken::Yes) {
      memory.refused_keys = kube::text_at(*secret, {"metadata", "resourceVersion"});
      co_return refused(fmt::format("{} did not open", pod->second.name), "UnsealKeysRefused");
    }
  }
  co_return Outcome{};
}

}  // namespace baokeeper::operations::move_in
