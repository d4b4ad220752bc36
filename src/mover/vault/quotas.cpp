#include "quotas.hpp"

#include "vault_steps.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::mover {
namespace {

constexpr std::string_view kRateLimits = "sys/quotas/rate-limit";
constexpr std::string_view kOwnQuota = "baokeeper-move";
constexpr int kUnlimited = 100'000;

/// The most specific quota counts, so these paths stay open: for the move, for probes, and for a
/// person who takes the freeze back by hand.
constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kOpenPaths{{
    {"quotas", "sys/quotas/*"},
    {"snapshot", "sys/storage/raft/snapshot"},
    {"leader", "sys/leader"},
    {"seal-status", "sys/seal-status"},
    {"unseal", "sys/unseal"},
    {"health", "sys/health"},
}};

std::string quota_path(std::string_view name) {
  return std::string(kRateLimits) + "/" + percent_encoded(name);
}

std::string open_quota(std::string_view suffix) {
  return std::string(kOwnQuota) + "-" + std::string(suffix);
}

bool limits_path(const json::object& quotas, std::string_view path) {
  return std::ranges::any_of(quotas, [&](const json::key_value_pair& quota) {
    return text_at(quotas, {quota.key(), "path"}) == path &&
           text_at(quotas, {quota.key(), "role"}).empty();
  });
}

bool is_open_path(std::string_view path) {
  return std::ranges::count(kOpenPaths, path, &decltype(kOpenPaths)::value_type::second) > 0;
}

using QuotaWrites = std::vector<std::pair<std::string, json::object>>;

/// Two quotas cannot have the same path, so those that exist are changed. The open paths come
/// first.
QuotaWrites freezing_writes(const json::object& quotas) {
  QuotaWrites writes;
  for (const auto& [suffix, path] : kOpenPaths) {
    if (!limits_path(quotas, path)) {
      writes.emplace_back(open_quota(suffix), json::object{{"path", path}, {"rate", kUnlimited}});
    }
  }
  json::object closed = quotas;
  if (!limits_path(quotas, "")) {
    closed[kOwnQuota] = json::object();
  }
  for (const auto& quota : closed) {
    json::object body = object_at(closed, {quota.key()});
    const bool open = is_open_path(text_at(body, {"path"}));
    body["rate"] = open ? kUnlimited : 1;
    body["interval"] = open ? "1s" : "24h";
    writes.emplace_back(quota.key(), std::move(body));
  }
  return writes;
}

Error quota_error(std::string_view name, const Reply& reply) {
  return make_error(
      reply.status == 403 || reply.status == 400 ? ErrorKind::Forbidden : ErrorKind::Unreachable,
      "The rate limit quota " + std::string(name) + " failed: " + reply.error);
}

async::Task<Result<std::vector<std::string>>> quota_names(Server server) {
  const Reply listed = co_await server.list(std::string(kRateLimits));
  if (!listed.ok() && listed.status != 404) {
    co_return quota_error("list", listed);
  }
  co_return texts_in(array_at(listed.data(), {"keys"}));
}

}  // namespace

async::Task<Result<Done>> turn_clients_away(Server leader, json::object quotas) {
  const QuotaWrites writes = freezing_writes(quotas);
  for (const auto& write : writes) {
    const Reply reply = co_await leader.put(quota_path(write.first), write.second);
    if (!reply.ok()) {
      co_return quota_error(write.first, reply);
    }
  }
  co_return Done{};
}

async::Task<Result<Done>> let_clients_in(Server leader, json::object quotas) {
  for (const auto& quota : quotas) {
    const std::string name(quota.key());
    const Reply reply = co_await leader.put(quota_path(name), object_at(quotas, {name}));
    if (!reply.ok()) {
      co_return quota_error(name, reply);
    }
  }
  auto names = co_await quota_names(leader);
  CO_RETURN_IF_ERROR(names);
  std::ranges::sort(*names);  // the closed one first, while the path of quotas is still open
  for (const std::string& name : *names) {
    if (name.starts_with(kOwnQuota)) {
      const Reply reply = co_await leader.remove(quota_path(name));
      if (!reply.ok()) {
        co_return quota_error(name, reply);
      }
    }
  }
  co_return Done{};
}

StepResult read_quotas(Tools& tools, json::object order) {
  const auto leader = co_await leader_among(servers_of(tools, order));
  CO_RETURN_IF_ERROR(leader);
  const auto names = co_await quota_names(*leader);
  CO_RETURN_IF_ERROR(names);
  json::object quotas;
  for (const std::string& name : *names) {
    if (name.starts_with(kOwnQuota)) {
      continue;
    }
    const Reply reply = co_await leader->get(quota_path(name));
    if (!reply.ok()) {
      co_return quota_error(name, reply);
    }
    json::object& kept = json_members::make_at(quotas, {name});
    for (const char* member : {"path", "role", "rate", "interval", "block_interval"}) {
      if (const auto* value = reply.data().if_contains(member)) {
        kept[member] = *value;
      }
    }
  }
  json::object answer;
  answer["quotas"] = std::move(quotas);
  co_return answer;
}

StepResult thaw_server(Tools& tools, json::object order) {
  const auto leader = co_await leader_among(servers_of(tools, order));
  Result<Done> opened = leader ? Result<Done>(Done{}) : leader.error();
  if (leader) {
    opened = co_await let_clients_in(*leader, object_at(order, {"quotas"}));
  }
  if (opened.is(ErrorKind::Forbidden)) {
    co_return opened.error();
  }
  json::object answer;
  answer["waiting"] = opened ? "" : opened.error().message;
  co_return answer;
}

}  // namespace baokeeper::mover
