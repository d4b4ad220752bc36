#include "peer_site.hpp"

#include "../health/active_server.hpp"
#include "../login/create_login.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/resources/old_servers.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// No watch reports Secrets.
constexpr std::chrono::seconds kSiteSecretPoll{10};

/// Nothing where the Secret or the key is missing, or the request failed, which is noted.
async::Task<std::optional<Sensitive<std::string>>> read_site_secret(Pass& pass,
                                                                    std::string name,
                                                                    std::string key) {
  const auto found = co_await pass.services.api.get(pass.ref(kube::kSecrets, name));
  if (!found && !found.is(ErrorKind::NotFound)) {
    pass.failed(found.error(), fmt::format("Secret {} could not be read", name));
  }
  auto value = found ? secret_value(*found, key) : std::nullopt;
  if (!value) {
    pass.poll_after(kSiteSecretPoll);
  }
  co_return value;
}

/// An error is a sentence for people, unless it is transient.
async::Task<Result<Done>> create_site_login(Pass& pass, bao::Endpoint leader, std::string secret) {
  const auto given = co_await read_site_secret(pass, secret, "token");
  if (!given) {
    co_return make_error(
        ErrorKind::NotFound,
        fmt::format(
            "Create Secret {} of spec.standby.tokenSecretRef, with an administrator's token "
            "under the key token.",
            secret));
  }
  std::string token = given->reveal();
  token.erase(token.find_last_not_of("\r\n") + 1);  // as an editor leaves it
  const std::string before =
      std::exchange(pass.workload.login_mount, api::site_login_mount(pass.cluster));
  const auto keys = co_await create_login(pass, std::move(leader), bao::Token(std::move(token)));
  if (!keys) {
    const std::string mount = std::exchange(pass.workload.login_mount, before);
    if (keys.error().message.find("is tainted") != std::string::npos) {
      co_return make_error(
          keys.error().kind,
          fmt::format("The removal of auth/{0} was interrupted, so the operator cannot create its "
                      "logins there. Run bao auth disable {0} on the primary again.",
                      mount));
    }
    co_return make_error(
        keys.error().kind,
        fmt::format("The operator cannot create its logins with the token in Secret {}: {}. Put an "
                    "administrator's token there.",
                    secret,
                    keys.error().message));
  }
  pass.workload.login_keys = *keys;
  pass.event(false,
             "LoginCreated",
             "Reconcile",
             fmt::format("The operator and its Jobs log in at auth/{}. Delete Secret {} now.",
                         pass.workload.login_mount,
                         secret));
  co_return Done{};
}

}  // namespace

async::Task<bool> name_peer_site(Pass& pass, resources::Inputs& inputs) {
  const auto peer = api::peer_site(pass.cluster);
  auto& authority = pass.memory.bootstrap.peer_authority;
  if (!peer || !api::follows_peer(pass.cluster)) {
    authority.reset();
    co_return true;
  }
  const bool tls = pass.cluster.tls_enabled();
  // A server reads whom to join only once, so the first ones wait until the operator has reached
  // the primary with the same name and CA.
  const bool is_first = api::awaits_peer(pass.cluster) && pass.observe().named.empty();
  const auto status = api::standby_status(pass.cluster);
  const bool reached = status && status->peer == peer && !status->peer_leader.empty();
  if (tls && (!authority || pass.full || (is_first && reached))) {
    const auto read = co_await read_site_secret(pass, peer->ca_secret, "ca.crt");
    if (read) {
      authority = std::make_shared<const std::string>(read->reveal());
    }
  }
  if ((authority || !tls) && (reached || !is_first)) {
    inputs.join = resources::join_blocks(*peer, authority ? *authority : std::string());
  } else {
    inputs.members.clear();
  }
  co_return !pass.error;
}

std::optional<bao::Endpoint> leader_endpoint(const Pass& pass) {
  if (const auto active = active_pod(pass.observe())) {
    return pass.endpoint(*active);
  }
  const auto peer = api::peer_site(pass.cluster);
  const auto status = api::standby_status(pass.cluster);
  const auto& authority = pass.memory.bootstrap.peer_authority;
  if (!peer || !status || status->peer_leader.empty() || !api::follows_peer(pass.cluster) ||
      (pass.cluster.tls_enabled() && !authority)) {
    return std::nullopt;
  }
  return servers::endpoint_of(pass.cluster, *peer, status->peer_leader, authority);
}

async::Task<bool> has_joined_peer(Pass& pass) {
  pass.facts.progress = "The cluster gets its data from the primary that spec.standby.peer names.";
  const bool has_data = std::ranges::any_of(pass.observe().servers, [](const auto& entry) {
    return entry.second.answered && !entry.second.sealed;
  });
  if (has_data && pass.workload.self_init_applied) {
    co_return true;  // the record on its volumes says how it logs in
  }
  auto leader = leader_endpoint(pass);
  const auto spec = api::standby_spec(pass.cluster);
  if (!has_data || !leader || !spec || spec->token_secret.empty()) {
    pass.poll_after(std::chrono::seconds{1});
    co_return has_data&& pass.workload.returning.has_value();
  }
  const auto made = co_await create_site_login(pass, std::move(*leader), spec->token_secret);
  if (!made) {
    pass.poll_after(std::chrono::seconds{2});
    if (!is_transient(made.error().kind)) {
      constexpr std::size_t kLongestRefusal = 280;
      pass.problem({.reason = "StandbyLoginRefused",
                    .message = abridged(made.error().message, kLongestRefusal),
                    .needs_person = true,
                    .ways = {{api::Remedy::Repair,
                              "secret/" + spec->token_secret,
                              "",
                              "It needs an administrator's token under the key token"}}});
    }
  }
  co_return made.ok();
}

/// The data may lack the login after a restore, or where the peer had other data. The operation
/// reports that; a token in the Secret mends it.
async::Task<Next> step_site_login(Pass& pass) {
  const auto spec = api::standby_spec(pass.cluster);
  if (!spec || spec->token_secret.empty() || !pass.workload.self_init_applied) {
    co_return Next::Continue;
  }
  const auto status = api::standby_status(pass.cluster);
  const bool refused = status && status->waiting_reason == "StandbyLoginRefused";
  auto leader = refused ? leader_endpoint(pass) : std::nullopt;
  if (pass.timed_out("SiteLogin", leader ? "refused" : "", kSiteSecretPoll) && leader) {
    pass.memory.timers.reset("SiteLogin");
    const auto made = co_await create_site_login(pass, std::move(*leader), spec->token_secret);
    pass.workload.self_init_applied->oidc = pass.workload.self_init_applied->oidc || made.ok();
    pass.requeue_after(kSiteSecretPoll);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
