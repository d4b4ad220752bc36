#include "visit.hpp"

#include "next_status.hpp"

#include "baokeeper/base/server_report.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::operations::warnings {
namespace {

constexpr std::array kChecksAtLeader{api::WarningCheck::Leases,
                                     api::WarningCheck::Space,
                                     api::WarningCheck::Issuers,
                                     api::WarningCheck::CRLs};
constexpr std::string_view kNothingIsChecked =
    "Leases, unused space and PKI mounts are not checked";

/// The leader may belong to any StatefulSet of the cluster, as in a blue-green upgrade.
std::optional<servers::PodView> leader_pod(const Visit& visit) {
  const std::string name(text_at(visit.cluster->status, schema::kStatus.activeLeader));
  const auto* pod = visit.services.store.find(kube::kPods, {visit.cluster->key.namespace_, name});
  if (pod == nullptr) {
    return std::nullopt;
  }
  auto view = servers::view_pod(kube::Store::parse(*pod), name.substr(0, name.rfind('-')));
  return view && servers::may_answer(*view) ? view : std::nullopt;
}

void note_login_failure(const Visit& visit, const Error& error) {
  // The logins of a new or restored cluster follow its first leader by a moment.
  constexpr std::chrono::minutes kLoginFollows{1};
  const async::Duration lasted = visit.memory.login.note(visit.now());
  if (lasted >= kLoginFollows) {
    visit.memory.metrics = {};  // only a new reading takes back what is said here
    visit.memory.pki = {};
  }
  if (error.kind == ErrorKind::NotFound && lasted >= kLoginFollows) {
    visit.set_unchecked(kChecksAtLeader,
                        "InspectionNotPermitted",
                        fmt::format("{}, because the operator has no login. Set "
                                    "spec.warnings.enabled to false, or give it one with an "
                                    "administrator's token in BAO_TOKEN: {}",
                                    kNothingIsChecked,
                                    plugin_command("create-login", visit.cluster->key)));
  } else if (lasted >= kFailureLasts) {
    visit.set_unchecked(kChecksAtLeader,
                        "InspectionFailed",
                        fmt::format("{}, because the operator cannot log in: {}.",
                                    kNothingIsChecked,
                                    without_secrets(error.message)));
  }
}

}  // namespace

async::Duration Failing::note(async::TimePoint now) {
  since = since.value_or(now);
  const async::Duration lasted = now - *since;
  next_try = now + std::clamp<async::Duration>(
                       lasted / 2, std::chrono::seconds{10}, std::chrono::minutes{10});
  return lasted;
}

bool Visit::has_news(const LastRead& last, bool is_warned) const {
  // A login and the end of its token are writes too, and make the workload pass log in. If those
  // counted as news, a cluster that nobody uses would never come to rest.
  constexpr std::uint64_t kOwnWrites = 40;
  if (!last.at || index < last.index) {
    return true;
  }
  const bool is_free = !memory.logs_in || (memory.token && now() < memory.token_until);
  const std::uint64_t writes = index - last.index;
  return writes > 0 && (is_free || is_warned || hurries() || writes >= kOwnWrites ||
                        now() - *last.at >= std::chrono::days{1});
}

void Visit::set_unchecked(std::span<const api::WarningCheck> checks,
                          const Reason& reason,
                          const std::string& message) const {
  for (const api::WarningCheck check : checks) {
    std::optional<api::Warning> why;
    if (!reason.empty() && settings.wants(check)) {
      why = api::Warning{reason, {}, message, services.clock.wall_now()};
    }
    put_unchecked(status, check, std::move(why));
  }
}

std::string Visit::lacks_right(std::string_view what, std::string_view path) const {
  return fmt::format(
      "{}, because the operator's login may not read {}. This brings its policy up to date, with "
      "an administrator's token in BAO_TOKEN: {}",
      what,
      api::shown_name(path),
      plugin_command("create-login", cluster->key));
}

async::Task<bool> meet_leader(Visit& visit) {
  Memory& memory = visit.memory;
  auto pod = leader_pod(visit);
  if (!pod) {
    memory.leader = {};  // other conditions say that
    co_return false;
  }
  // At rest the CA is not read again: that would be a request to the API server for each look.
  if ((!memory.ca_pem || memory.leader.since) && visit.now() >= memory.leader.next_try) {
    co_await servers::read_authority(visit.services, visit.cluster, memory);
  }
  visit.leader = std::move(*pod);
  visit.at = servers::endpoint_of(*visit.cluster, visit.leader, memory.ca_pem);
  const auto answer = co_await async::with_deadline<bao::LeaderStatus>(
      visit.services.clock, visit.now() + servers::kPatience, visit.services.bao.leader(visit.at));
  if (answer && answer->is_self) {
    const auto since = answer->active_since.value_or(Time()).time_since_epoch().count();
    const auto term = std::hash<std::string>()(fmt::format("{} {}", visit.leader.start(), since));
    if (std::exchange(memory.term, term) != term) {
      memory.metrics = {};  // its figures have nothing to do with those of the last leader
    }
    memory.leader = {};
    visit.index = answer->applied_index;
    co_return true;
  }
  if (visit.now() >= memory.leader.next_try && memory.leader.note(visit.now()) >= kFailureLasts) {
    memory.metrics = {};  // only a new reading takes that back
    memory.pki = {};
    visit.set_unchecked(
        kChecksAtLeader,
        "InspectionFailed",
        fmt::format(
            "{}, because {} does not answer as the leader.", kNothingIsChecked, visit.leader.name));
  }
  co_return false;
}

async::Task<std::optional<bao::Token>> token_of(Visit& visit) {
  Memory& memory = visit.memory;
  if (visit.now() < memory.login.next_try) {
    co_return std::nullopt;
  }
  const bool is_new = !memory.token || visit.now() >= memory.token_until;
  auto token =
      co_await visit.in_time(servers::token_for(visit.services, visit.cluster, visit.at, memory));
  if (!token) {
    note_login_failure(visit, token.error());
    co_return std::nullopt;
  }
  if (is_new) {
    memory.logs_in = memory.token_until != async::TimePoint::max();
    // Whoever deletes the root token's Secret expects that nobody goes on using it.
    memory.token_until = std::min(memory.token_until, visit.now() + std::chrono::hours{1});
  }
  // Where the root token is the only login, nobody has tried yet whether it was revoked.
  if (is_new && !memory.logs_in && !visit.cluster->has_login_beside_root()) {
    const auto alive = co_await visit.in_time(visit.services.bao.lookup_self(visit.at, *token));
    if (alive.is(ErrorKind::Forbidden)) {
      memory.token.reset();
      note_login_failure(visit, make_error(ErrorKind::NotFound, "the root token is refused"));
      co_return std::nullopt;
    }
  }
  memory.login = {};
  co_return std::move(token).value();
}

async::Task<bool> drop_ended_token(Visit& visit, bao::Token token) {
  const auto alive =
      co_await visit.in_time(visit.services.bao.lookup_self(visit.at, std::move(token)));
  if (!alive) {
    visit.memory.token.reset();
  }
  co_return !alive;
}

}  // namespace baokeeper::operations::warnings
