// The login of spec.management: how it is used, created, kept working and given up. Only the leader
// is asked, because a standby may show what was there a moment ago. Reactor thread only.
#include "configuration/decide_drift.hpp"
#include "decide_values.hpp"
#include "revocation/revocation.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/resources/management.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::management {
namespace {

constexpr std::string_view kPacked = "packed";

bool is_refusal(const Error& error) {
  return error.kind == ErrorKind::Invalid || error.kind == ErrorKind::Forbidden ||
         error.kind == ErrorKind::NotFound;
}

api::ManagementLogin login_of(const api::Cluster& cluster) {
  return api::management_login(cluster, api::login_mount(cluster));
}

async::Task<std::optional<bao::Endpoint>> find_leader(Pass& pass) {
  const Services& services = pass.services;
  Memory& memory = pass.memory;
  const api::Cluster& cluster = *pass.cluster;
  co_await servers::read_authority(services, pass.cluster, memory.login);
  if (cluster.tls_enabled() && !memory.login.ca_pem) {
    co_return std::nullopt;
  }
  std::vector<std::string> revisions{api::serving_revision(cluster)};
  if (const auto green = api::green_colour(cluster)) {
    revisions.push_back(green->revision);
  }
  std::vector<bao::Endpoint> candidates;
  for (const std::string& revision : revisions) {
    for (const auto& [ordinal, pod] : servers::read_set(services.store, cluster, revision).pods) {
      if (servers::may_answer(pod)) {
        // The label is only a hint, which spares the other servers a question.
        candidates.insert(pod.labelled_active ? candidates.begin() : candidates.end(),
                          servers::endpoint_of(cluster, pod, memory.login.ca_pem));
      }
    }
  }
  for (const bao::Endpoint& at : candidates) {
    const auto view = co_await servers::ask_server(services.clock, services.bao, at);
    if (view.active) {
      co_return at;
    }
  }
  co_return std::nullopt;
}

async::Task<Result<bao::Token>> log_in(Pass& pass, bao::Endpoint leader) {
  servers::Access& kept = pass.memory.login;
  if (kept.token && pass.now() < kept.token_until) {
    co_return *kept.token;
  }
  const api::ManagementLogin login = login_of(*pass.cluster);
  const auto jwt =
      co_await servers::own_jwt(pass.services.api, login.audience, pass.services.identity);
  CO_RETURN_IF_ERROR(jwt);
  const std::string role(api::kManagementRole);
  auto answer = co_await pass.services.bao.login_jwt(leader, login.mount, role, *jwt);
  if (!answer && is_refusal(answer.error())) {
    auto second =
        co_await pass.services.bao.login_jwt(leader, std::string(api::kDiscoveryMount), role, *jwt);
    if (second || !is_refusal(second.error())) {
      answer = std::move(second);
    }
  }
  CO_RETURN_IF_ERROR(answer);
  // A role outlives its policy.
  const auto allowed = co_await pass.services.bao.read_at(leader, answer->token, "sys/auth", {});
  if (!allowed && !allowed.is(ErrorKind::Throttled)) {
    co_return allowed.error();
  }
  kept.token = answer->token;
  kept.token_until = pass.now() + answer->lease * 3 / 4;
  co_return answer->token;
}

Effect create_with_root_token(Pass& pass, bao::Endpoint leader) {
  const Services& services = pass.services;
  const auto root = co_await servers::root_login(services.api, *pass.cluster);
  CO_RETURN_IF_ERROR(root);
  auto keys = co_await services.signing_keys();
  CO_RETURN_IF_ERROR(keys);
  auto requests = resources::management_login_requests(
      {.cluster = *pass.cluster,
       .oidc = std::move(keys).value(),
       .operator_namespace = services.identity.ns,
       .operator_service_account = services.identity.service_account,
       .login_mount = api::login_mount(*pass.cluster)});
  for (const resources::LoginRequest& request : requests) {
    const auto written =
        co_await services.bao.write_at(leader, root->token, request.path, request.data);
    if (!written && !resources::is_harmless(request, written.error())) {
      co_return written;
    }
  }
  pass.event({"ManagementLoginCreated",
              "The operator created the login of spec.management with the root token. It equals an "
              "administrator's."});
  co_return Done{};
}

Outcome refused_login(const api::Cluster& cluster) {
  return told(
      "ManagementLoginRefused",
      "Cluster {0} refuses the login of spec.management, so nothing is changed. Run kubectl "
      "baokeeper create-login {1} -n {2} with an administrator's token in BAO_TOKEN.",
      cluster.key.text(),
      cluster.key.name,
      cluster.key.namespace_);
}

}  // namespace

Outcome no_leader(const api::Cluster& cluster) {
  return told("ClusterBusy",
              "No leader of cluster {} answers. The operator goes on once one does.",
              cluster.key.text());
}

async::Task<std::optional<Session>> open_session(Pass& pass) {
  Memory& memory = pass.memory;
  if (memory.was_refused && pass.now() < memory.session_retry.at) {
    pass.stopped = refused_login(*pass.cluster);
    pass.requeue_at(memory.session_retry.at);
    co_return std::nullopt;
  }
  auto leader = co_await find_leader(pass);
  Result<bao::Token> token = make_error(ErrorKind::NoLeader, "nobody leads");
  if (leader) {
    token = co_await log_in(pass, *leader);
  }
  if (leader && !token && is_refusal(token.error())) {
    const auto created = co_await create_with_root_token(pass, *leader);
    if (created) {
      token = co_await log_in(pass, *leader);
    } else if (!is_refusal(created.error())) {
      token = created.error();
    }
  }
  if (leader && token) {
    memory.session_retry = {};
    memory.was_refused = false;
    co_return Session{std::move(*leader), std::move(token).value()};
  }
  const bool refused = is_refusal(token.error());
  pass.stopped = refused ? refused_login(*pass.cluster) : no_leader(*pass.cluster);
  // The other controllers share the quota, so a single refusal says little.
  if (token.is(ErrorKind::Throttled)) {
    pass.stopped_by_quota = true;
    pass.stopped = memory.session_retry.pause >= std::chrono::seconds{30}
                       ? rate_limited(memory)
                       : Outcome{"ClusterBusy", "The operator waits for a rate limit quota."};
  }
  if (refused && !std::exchange(memory.was_refused, true)) {
    pass.event(told(
        pass.stopped->reason, "{} {}", pass.stopped->message, trimmed_view(token.error().message)));
  }
  memory.session_retry.later(pass.now());
  pass.requeue_at(memory.session_retry.at);
  co_return std::nullopt;
}

Effect write_and_read(Pass& pass, std::string path, kube::Object body, kube::Object wanted) {
  const auto written = co_await pass.write(path, std::move(body));
  CO_RETURN_IF_ERROR(written);
  const auto after = co_await pass.find(path);
  if (after && !shows_all(wanted, *after)) {
    co_return make_error(ErrorKind::Invalid, "OpenBao accepted " + path + ", and shows another");
  }
  co_return done_or_error(after);
}

Effect keep_as_wanted(
    Pass& pass, std::string path, kube::Object wanted, Endpoint whole, std::optional<Duty> duty) {
  const auto shown = co_await pass.find(path);
  CO_RETURN_IF_ERROR(shown);
  const kube::Object body = with_resets(wanted, std::move(whole), *shown);
  if (!shown->empty() && shows_all(body, *shown)) {
    co_return Done{};
  }
  co_return co_await with_duty(
      pass, shown->empty() ? std::nullopt : duty, write_and_read(pass, path, body, wanted));
}

Answer read_entry(Pass& pass, std::string path) {
  const auto stored = co_await pass.find(std::move(path));
  if (!stored || !stored->contains(kPacked)) {
    co_return stored;
  }
  const kube::json::value entry = kube::parse_or_null(kube::text_at(*stored, {kPacked}));
  co_return entry.is_object() ? Result<kube::Object>(entry.get_object())
                              : make_error(ErrorKind::Malformed, "its entry is no JSON");
}

/// By default OpenBao refuses a request with more than 1,000 strings, so a large entry is sent as
/// one.
Effect write_entry(Pass& pass, std::string path, kube::Object entry) {
  constexpr std::ptrdiff_t kMostQuotes = 400;
  if (const std::string text = kube::json::serialize(entry);
      std::ranges::count(text, '"') > kMostQuotes) {
    entry.clear();
    entry[kPacked] = text;
  }
  return pass.write(std::move(path), std::move(entry));
}

Effect follow_keys(Pass& pass, std::string mount, Endpoint whole) {
  const auto keys = co_await pass.services.signing_keys();
  CO_RETURN_IF_ERROR(keys);
  co_return co_await keep_as_wanted(pass,
                                    fmt::format("auth/{}/config", mount),
                                    resources::jwt_configuration(*pass.cluster, *keys),
                                    std::move(whole));
}

async::Task<void> give_up_login(Pass& pass) {
  if (pass.memory.login_given_up) {
    co_return;
  }
  const auto leader = co_await find_leader(pass);
  Result<bao::Token> token = make_error(ErrorKind::NoLeader, "nobody leads");
  if (leader) {
    token = co_await log_in(pass, *leader);
  }
  Result<Done> deleted = token ? Result<Done>(Done{}) : token.error();
  // Either role lets the operator in again, should it end between the two.
  const std::vector<std::string> mounts{std::string(api::kDiscoveryMount),
                                        login_of(*pass.cluster).mount};
  for (const std::string& mount : mounts) {
    if (leader && token && (deleted || is_refusal(deleted.error()))) {
      deleted = co_await pass.services.bao.delete_at(
          *leader, *token, fmt::format("auth/{}/role/{}", mount, api::kManagementRole));
    }
  }
  pass.memory.login.token.reset();
  pass.memory.login_given_up = deleted || (!token && is_refusal(token.error()));
  if (deleted) {
    pass.event({"ManagementLoginDeleted",
                "The login of spec.management is deleted. Policies, mounts and accesses stay as "
                "they are."});
  } else if (!pass.memory.login_given_up) {
    pass.memory.session_retry.later(pass.now());
    pass.requeue_at(pass.memory.session_retry.at);
  }
}

}  // namespace baokeeper::management
