#include "check_logins.hpp"

#include "../ways.hpp"
#include "audience.hpp"
#include "decide_trust.hpp"
#include "recovery_login.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/resources/self_init.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// spec.management passes new keys on at its own resync, which may miss one change of them.
constexpr std::chrono::minutes kTimeToFollowKeys{11};
/// After a start from the bucket it tries at once.
constexpr std::chrono::seconds kTimeToReplaceKeys{30};

/// Nothing tells the operator that a person has disabled a mount, so it looks.
constexpr std::chrono::minutes kBetweenChecksOfStrangers{5};

struct ReadMounts {
  std::vector<MountTrust> shown;
  std::vector<std::string> unread;
};

/// What the result depends on besides OpenBao's data.
std::string basis_of_check(const Pass& pass) {
  const auto peer = api::peer_site(pass.cluster);
  return fmt::format(
      "{} {}", peer ? peer->name : "", api::management(pass.cluster) == api::Management::On);
}

async::Task<Result<ReadMounts>> read_own_mounts(Pass& pass,
                                                bao::Endpoint leader,
                                                bao::Token token) {
  const std::string own = operator_mount(pass);
  const auto listed = co_await pass.services.bao.auth_mounts(leader, token, {});
  ReadMounts read;
  if (!listed && is_transient(listed.error().kind)) {
    co_return listed.error();
  }
  if (!listed) {
    read.unread.push_back(own);
    co_return read;
  }
  std::vector<std::string> names;
  for (const bao::Mount& mount : *listed) {
    if (mount.type == "jwt" && mount.path.ends_with('/')) {
      names.push_back(mount.path.substr(0, mount.path.size() - 1));
    }
  }
  std::ranges::sort(names);
  const std::vector<std::string> ours = mounts_to_compare(pass.cluster, own, names);
  for (const std::string& mount : ours) {
    const auto config =
        co_await pass.services.bao.read_at(leader, token, fmt::format("auth/{}/config", mount), {});
    if (config) {
      read.shown.push_back(parse_mount_trust(mount, *config));
    } else if (config.is(ErrorKind::Forbidden)) {
      read.unread.push_back(mount);
    } else if (is_transient(config.error().kind) && !config.is(ErrorKind::ServerError)) {
      co_return config.error();
    }
  }
  co_return read;
}

std::string why_keys_are_unknown(const Pass& pass) {
  return fmt::format(
      "The operator may not read whose tokens auth/{} trusts. To let it, run this with an "
      "administrator's token in BAO_TOKEN: kubectl baokeeper create-login {} -n {}",
      fmt::join(pass.workload.unchecked_logins, ", auth/"),
      pass.cluster.key.name,
      pass.cluster.key.namespace_);
}

void record_unread(Pass& pass, std::vector<std::string> unread) {
  const bool is_new = !unread.empty() && unread != pass.workload.unchecked_logins;
  pass.workload.unchecked_logins = std::move(unread);
  if (is_new) {
    pass.event(false, "LoginKeysUnknown", "Reconcile", why_keys_are_unknown(pass));
  }
}

/// A mount that spec.management corrects counts only once it has had the time for that.
void record_strangers(Pass& pass, const std::vector<Stranger>& found) {
  LoginMemory& memory = pass.memory.login;
  const async::TimePoint now = pass.services.clock.now();
  const bool is_reported = !memory.strangers && pass.problems.is_reported("LoginTrustsStranger");
  std::map<std::string, async::TimePoint> counts_from;
  std::vector<api::Problem> problems;
  for (const Stranger& stranger : found) {
    async::TimePoint from = now;
    if (const auto known = memory.counts_from.find(stranger.mount);
        known != memory.counts_from.end()) {
      from = known->second;
    } else if (stranger.is_managed && !is_reported) {
      from += stranger.also_trusts_us ? async::Duration(kTimeToFollowKeys) : kTimeToReplaceKeys;
    }
    counts_from[stranger.mount] = from;
    if (from <= now) {
      problems.push_back(degrading("LoginTrustsStranger",
                                   "Somebody else can log in to OpenBao: " + stranger.message,
                                   {stranger.way_out}));
    } else {
      memory.check_at = std::min(memory.check_at.value_or(from), from);
    }
  }
  if (!problems.empty()) {
    const async::TimePoint again = now + kBetweenChecksOfStrangers;
    memory.check_at = std::min(memory.check_at.value_or(again), again);
  }
  memory.counts_from = std::move(counts_from);
  memory.strangers = std::move(problems);
}

/// Has step_login_keys send the keys again where the recovery login is not as it should be.
async::Task<Result<Done>> check_recovery_login(Pass& pass,
                                               bao::Endpoint leader,
                                               bao::Token token,
                                               bool lacks_key) {
  const auto recorded = api::parse_recovery_login(pass.workload.recovery_login);
  if (!recorded) {
    co_return Done{};
  }
  const auto salt = co_await possible_salt(pass, std::move(leader), std::move(token));
  CO_RETURN_IF_ERROR(salt);
  if (lacks_key || (*salt == Salt::Random) != recorded->salt.empty()) {
    pass.workload.login_keys.clear();
    pass.requeue_after(std::chrono::milliseconds{100});
  }
  co_return Done{};
}

async::Task<Result<Done>> compare_logins(Pass& pass,
                                         bao::Endpoint leader,
                                         servers::OperatorLogin login) {
  const auto bound = co_await bind_audience(pass, leader, login.token, login.own_audience_only);
  CO_RETURN_IF_ERROR(bound);
  auto read = co_await read_own_mounts(pass, leader, login.token);
  CO_RETURN_IF_ERROR(read);
  const auto facts = co_await pass.services.oidc.facts();
  CO_RETURN_IF_ERROR(facts);
  const kube::Object wanted = resources::jwt_configuration(pass.cluster, {.issuer = facts->issuer});
  KnownSigners known{
      operator_mount(pass), std::string(kube::text_at(wanted, {"bound_issuer"})), facts->jwks_pems};
  if (pass.workload.login_keys != keys_hash(pass, *facts, pass.workload.recovery_login)) {
    // step_login_keys replaces these keys, or reports why it cannot.
    std::erase_if(read->shown, [&known](const auto& one) { return one.mount == known.own_mount; });
  }
  const auto own = std::ranges::find(read->shown, known.own_mount, &MountTrust::mount);
  if (own != read->shown.end()) {
    auto key = co_await recovery_key_among(pass, own->keys);
    CO_RETURN_IF_ERROR(key);
    known.recovery_key = std::move(key).value();
  }
  const std::vector<Stranger> strangers = find_strangers(pass.cluster, known, read->shown);
  const bool is_unread = std::ranges::count(read->unread, known.own_mount) > 0;
  // A stranger's key stays until a person has seen it.
  if ((is_unread || own != read->shown.end()) &&
      std::ranges::count(strangers, known.own_mount, &Stranger::mount) == 0) {
    const bool lacks_key = !is_unread && known.recovery_key.empty();
    const auto checked =
        co_await check_recovery_login(pass, std::move(leader), std::move(login.token), lacks_key);
    CO_RETURN_IF_ERROR(checked);
  }
  record_strangers(pass, strangers);
  record_unread(pass, std::move(read->unread));
  co_return Done{};
}

api::Problem risk_of_shared_audience(const Pass& pass) {
  return degrading("OperatorAudienceShared",
                   fmt::format("The operator's role accepts the shared audience {}, so a server of "
                               "another cluster could log in here with the operator's token.",
                               pass.workload.login_audience),
                   {way::create_login()});
}

void add_risk_of_recovery_login(Pass& pass) {
  const auto login = api::parse_recovery_login(pass.workload.recovery_login);
  if (!login) {
    return;
  }
  const api::Cluster& cluster = pass.cluster;
  const std::string secret = recovery_secret_name(cluster);
  const api::WayOut switch_off = way::annotate(api::kRecoveryLoginAnnotation,
                                               "false",
                                               "To switch the recovery login off; a start from the "
                                               "bucket then needs an administrator's token");
  if (!login->salt.empty()) {
    pass.facts.login_risks.push_back(degrading(
        "RecoveryLoginSaltPublic",
        fmt::format("Secret {} alone lets somebody log in as the operator, because backup Jobs "
                    "cannot read a random salt for the recovery login.",
                    secret),
        {way::create_login("Once backups use the operator's own login and image"), switch_off}));
  } else if (cluster.profile() == api::Profile::Hardened &&
             cluster.annotation(api::kRecoveryLoginAnnotation) != "true") {
    pass.facts.login_risks.push_back(degrading(
        "RecoveryLoginEnabled",
        fmt::format("Whoever has Secret {} and a recent snapshot's manifest can log in as the "
                    "operator, and download or replace all data.",
                    secret),
        {switch_off, way::annotate(api::kRecoveryLoginAnnotation, "true", "To keep it")}));
  }
}

}  // namespace

bool is_login_check_due(const Pass& pass) {
  const LoginMemory& memory = pass.memory.login;
  return (memory.check_at && pass.services.clock.now() >= *memory.check_at) ||
         (memory.strangers && memory.checked_with != basis_of_check(pass));
}

async::Task<bool> check_logins(Pass& pass,
                               bao::Endpoint leader,
                               Result<servers::OperatorLogin> login) {
  LoginMemory& memory = pass.memory.login;
  memory.check_at.reset();
  memory.checked_with = basis_of_check(pass);
  if (!has_own_logins(pass) || awaits_rebinding(pass)) {
    memory.strangers.emplace();
    pass.workload.unchecked_logins.clear();
    co_return true;
  }
  Result<Done> compared = Done{};
  if (login) {
    compared = co_await compare_logins(pass, std::move(leader), std::move(login).value());
  } else {
    compared = login.error();
  }
  if (compared) {
    co_return true;
  }
  // An answer that cannot be read is no refusal, so the next resync asks again.
  if (is_transient(compared.error().kind) || compared.is(ErrorKind::Malformed)) {
    co_return false;
  }
  record_unread(pass, {operator_mount(pass)});
  co_return true;
}

void report_strangers(Pass& pass) {
  const LoginMemory& memory = pass.memory.login;
  if (!memory.strangers) {
    pass.problems.unchanged("LoginTrustsStranger");
  } else {
    for (const api::Problem& stranger : *memory.strangers) {
      pass.problem(stranger);
    }
  }
  if (memory.check_at) {
    const async::Duration left = *memory.check_at - pass.services.clock.now();
    if (left > async::Duration::zero()) {
      pass.requeue_after(left);
    }
  }
}

void note_login_risks(Pass& pass) {
  pass.facts.login_risks.clear();
  pass.facts.logins_unknown.clear();
  if (!has_own_logins(pass)) {
    return;
  }
  if (keeps_shared_audience(pass)) {
    pass.facts.login_risks.push_back(risk_of_shared_audience(pass));
  }
  add_risk_of_recovery_login(pass);
  if (!pass.workload.unchecked_logins.empty() && !api::follows_peer(pass.cluster)) {
    pass.facts.logins_unknown = why_keys_are_unknown(pass);
  }
}

}  // namespace baokeeper::workload
