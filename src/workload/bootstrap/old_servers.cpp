#include "old_servers.hpp"

#include "../health/active_server.hpp"
#include "../login/create_login.hpp"
#include "../secrets.hpp"
#include "../standby/peer_site.hpp"
#include "../ways.hpp"
#include "complete_initialization.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/old_servers.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// What a Secret of a person has under `key`, without the line break that an editor leaves.
/// Nothing: noted.
async::Task<std::optional<Sensitive<std::string>>> read_value(Pass& pass,
                                                              std::string name,
                                                              std::string key) {
  const auto found = co_await pass.services.api.get(pass.ref(kube::kSecrets, name));
  if (!found && !found.is(ErrorKind::NotFound)) {
    pass.failed(found.error(), fmt::format("Secret {} could not be read", name));
    co_return std::nullopt;
  }
  auto value = found ? secret_value(*found, key) : std::nullopt;
  if (!value) {
    pass.problem(
        stalling("OldServersSecretMissing",
                 fmt::format("spec.moveFrom needs key \"{}\" of Secret {}, which {}. Create it.",
                             key,
                             name,
                             found ? "has no such key" : "does not exist"),
                 {found ? way::repair("secret/" + name) : way::create_secret(name, key),
                  way::edit("spec.moveFrom", "If it names the wrong Secret")}));
    pass.poll_after(std::chrono::seconds{10});
    co_return std::nullopt;
  }
  std::string text = value->reveal();
  while (text.ends_with('\n') && key == "token") {
    text.pop_back();
  }
  co_return Sensitive<std::string>(std::move(text));
}

}  // namespace

async::Task<bool> name_old_servers(Pass& pass, resources::Inputs& inputs) {
  const auto from = api::move_from(pass.cluster);
  if (!from || !api::awaits_move(pass.cluster) || !api::may_have_servers(pass.cluster)) {
    pass.memory.bootstrap.old_authority.reset();
    co_return true;
  }
  auto& authority = pass.memory.bootstrap.old_authority;
  if ((!authority || pass.full) && !from->ca_secret.empty()) {
    auto read = co_await read_value(pass, from->ca_secret, "ca.crt");
    if (!read) {
      co_return false;
    }
    authority = read->reveal();
  }
  inputs.join =
      resources::join_blocks(*from,
                             authority.value_or(std::string()),
                             text_at(pass.cluster.spec, schema::kSpec.moveFrom.tlsServerName));
  co_return true;
}

async::Task<Result<servers::Leader>> leader_of_move(Pass& pass) {
  const auto from = api::move_from(pass.cluster);
  const auto move = api::move_in_status(pass.cluster).value_or(api::MoveInStatus());
  const auto old = std::ranges::find(move.old_servers, move.leader, &api::OldServer::id);
  const auto& ca = pass.memory.bootstrap.old_authority;
  std::optional<bao::Endpoint> at = leader_endpoint(pass);
  if (!at && old != move.old_servers.end()) {
    at = servers::old_endpoint_of(
        pass.cluster, old->address, ca ? std::make_shared<const std::string>(*ca + "\n") : nullptr);
  }
  std::optional<bao::Token> token;
  if (from && at) {
    token = co_await read_value(pass, from->token_secret, "token");
  }
  if (!token) {
    co_return make_error(ErrorKind::NoLeader, "no server, old or new, is known to lead");
  }
  co_return servers::Leader{move.leader, *at, std::move(*token)};
}

async::Task<void> receive_data(Pass& pass) {
  const auto move = api::move_in_status(pass.cluster);
  pass.facts.progress = "The cluster gets its data from the servers that spec.moveFrom names.";
  if (!move || !move->leading_since || api::are_servers_removed(pass.cluster)) {
    pass.poll_after(std::chrono::seconds{15});
    co_return;
  }
  const auto from = api::move_from(pass.cluster);
  const Observation& seen = pass.observe();
  const auto leader = active_pod(seen);
  if (!leader || !from) {
    pass.poll_after(std::chrono::seconds{1});
    co_return;
  }
  auto token = co_await read_value(pass, from->token_secret, "token");
  if (!token) {
    co_return;
  }
  const auto made = co_await create_login(pass, pass.endpoint(*leader), std::move(*token));
  if (made) {
    co_await complete_initialization(pass, Completion::Brought);
    co_return;
  }
  pass.poll_after(std::chrono::seconds{2});
  if (!is_transient(made.error().kind)) {
    pass.problem(stalling("OldTokenRefused",
                          fmt::format("Put an administrator's token into Secret {}. The operator "
                                      "cannot create its login with the present one: {}",
                                      from->token_secret,
                                      excerpt(made.error().message)),
                          {way::repair("secret/" + from->token_secret)}));
  }
}

async::Task<void> forget_data(Pass& pass) {
  status::WorkloadStatus empty;
  empty.former_uids = pass.workload.former_uids;  // the volumes that go may have been made for one
  empty.last_error = pass.workload.last_error;
  pass.workload = std::move(empty);
  pass.memory.objects.accepted.clear();
  pass.memory.health.servers.clear();
  const bool persisted = co_await persist(pass);
  pass.outdated = persisted;
}

}  // namespace baokeeper::workload
