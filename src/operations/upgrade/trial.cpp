#include "trial.hpp"

#include "../rehearsal/needs.hpp"
#include "commit.hpp"
#include "observe.hpp"
#include "turns.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::upgrade {
namespace {

/// A server that has just started needs a moment to follow; an answer should not say no for that.
constexpr std::chrono::seconds kPatience{5};
constexpr std::chrono::milliseconds kBetweenLooks{500};

/// The cluster as it would be, were spec.version the one that is asked about.
api::Cluster with_version(const api::Cluster& cluster, const std::string& version) {
  api::Cluster asked = cluster;
  put_at(asked.spec, schema::kSpec.version) = version;
  erase_at(asked.spec, schema::kSpec.upgrade.rehearsal);  // it has a check, and is not in the way
  return asked;
}

/// The record of an upgrade to `wanted` that has just begun.
Record as_if_begun(Record record, const api::Cluster& asked, const api::Release& wanted) {
  api::UpgradeStatus upgrade;
  upgrade.from_version = record.release->version;
  upgrade.from_image = record.release->image;
  upgrade.target_version = wanted.version;
  upgrade.target_image = wanted.image;
  upgrade.replicas = static_cast<int>(asked.replicas());
  upgrade.phase = api::UpgradePhase::Preflight;
  record.upgrade = std::move(upgrade);
  return record;
}

/// What would stand in the way of the edit that makes `asked`.
std::optional<api::Blocker> blocker_of_edit(const kube::Store& store, const api::Cluster& asked) {
  api::Circumstances known =
      circumstances(store, asked, servers::read_set(store, asked, api::serving_revision(asked)));
  // The edit takes the place of an upgrade that stopped before it changed a server. And the
  // operator gives the servers the seal's plugin as soon as the version is edited.
  const bool rolling = text_at(asked.spec, schema::kSpec.upgrade.strategy) != "BlueGreen";
  known.own = rolling && api::is_in(api::State::RollingStopped, asked)
                  ? api::State::RollingStopped
                  : api::State::SealPluginFirst;
  return api::blocker(api::Action::Upgrade, asked, known);
}

/// A standby's servers only restart, and the one rule is that of operations/standby.
api::UpgradeCheck check_standby(const api::StandbyStatus& status, const std::string& version) {
  for (const api::PeerServer& server : status.peer_servers) {
    if (!parse_version(version) || is_newer(server.version, version)) {
      return {"NoDowngrade",
              api::CheckVerdict::Refused,
              fmt::format("{} of the primary runs {}, and a standby with an earlier version can "
                          "never lead.",
                          server.name,
                          server.version)};
    }
  }
  return {"NoDowngrade",
          api::CheckVerdict::Passed,
          "This is a standby, so its servers restart one by one without further checks. Ask the "
          "primary for those."};
}

api::UpgradeCheck check_blue_green(const api::Cluster& cluster) {
  if (api::executor_role(cluster).empty()) {
    return {"BlueGreen",
            api::CheckVerdict::Refused,
            "The upgrade's Jobs have no JWT role to log in with: run kubectl baokeeper "
            "create-login, or set spec.upgrade.jwtAuthRole."};
  }
  return {"BlueGreen",
          api::CheckVerdict::Passed,
          "Whether a second set of servers has room and can join is checked only when the upgrade "
          "begins, before anything changes."};
}

api::UpgradeCheck check_rehearsal(const api::Cluster& cluster, const api::Release& wanted) {
  const std::string name(api::kRehearsalCheck);
  if (const auto need = rehearsal::unmet_need(cluster, wanted)) {
    return {name,
            api::overrides_rehearsal(cluster) ? api::CheckVerdict::Overridden
                                              : api::CheckVerdict::Refused,
            need->message};
  }
  return {name,
          api::CheckVerdict::Passed,
          "The upgrade is first rehearsed on a copy of the data, which needs room for one more "
          "server. These checks make no copy."};
}

/// Fills `endpoints`, which outlives the call.
async::Task<Observation> observe_as_if(const Services& services,
                                       std::shared_ptr<const api::Cluster> cluster,
                                       std::shared_ptr<const api::Cluster> asked,
                                       Record as_if,
                                       Endpoints& endpoints,
                                       Memory& memory) {
  co_await servers::read_authority(services, cluster, memory);
  endpoints = endpoints_of(services.store, *cluster, memory);
  const Answers answers = co_await ask(
      services, asked, as_if, endpoints, revisions_of(services.store, *cluster), memory);
  Observation seen = observe(services.store,
                             *asked,
                             as_if,
                             answers,
                             memory,
                             services.openbao_repository,
                             services.clock.wall_now());
  seen.wish.step_down_jobs = seen.wish.step_down_jobs || !seen.wish.rolling;  // it needs none
  co_return seen;
}

/// Something did not pass that may pass in a moment.
bool may_pass_soon(const PreflightResult& result) {
  return std::any_of(result.checks.begin(), result.checks.end(), [](const api::UpgradeCheck& one) {
    const auto rows = checks();
    const auto row = std::find_if(
        rows.begin(), rows.end(), [&one](const CheckRow& row) { return row.name == one.name; });
    return row != rows.end() && row->transient && one.verdict != api::CheckVerdict::Passed &&
           one.verdict != api::CheckVerdict::Overridden;
  });
}

enum class TrialStep { Idle, MakeCommit, Wait };

class TrialTurn final : public ClusterTurn {
 public:
  TrialTurn(const Services& services,
            std::shared_ptr<const api::Cluster> cluster,
            TrialMemory& memory)
      : ClusterTurn(services, std::move(cluster)), memory_(memory) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return step_ == TrialStep::MakeCommit; }
  async::Task<Outcome> perform() override {
    return make_commit(services_, cluster_, seen_, servers_, memory_);
  }
  bool conclude(const Outcome& outcome) override;
  void tell(bool) override {}
  Rest rest() override;

 private:
  void answer(std::vector<api::UpgradeCheck> checks);
  TrialStep next_step(const PreflightResult& result) const;

  TrialMemory& memory_;
  std::string request_;
  std::string version_;
  Record as_if_;
  Observation seen_;
  Endpoints servers_;
  TrialStep step_ = TrialStep::Idle;
  std::optional<api::UpgradeTrial> answer_;
};

void TrialTurn::answer(std::vector<api::UpgradeCheck> checks) {
  answer_ = api::UpgradeTrial{request_,
                              version_,
                              std::chrono::floor<std::chrono::seconds>(services_.clock.wall_now()),
                              std::move(checks)};
}

/// A commit to measure with, a little patience, or nothing: then `result` is the answer.
TrialStep TrialTurn::next_step(const PreflightResult& result) const {
  const bool in_time = services_.clock.wall_now() - memory_.began < kPatience;
  const bool can_commit = in_time && leader_of(seen_) && seen_.login && seen_.login->ok;
  for (int ordinal = 0; can_commit && ordinal < as_if_.upgrade->replicas; ++ordinal) {
    if (lacks_commit(seen_, ordinal)) {
      return TrialStep::MakeCommit;
    }
  }
  return in_time && may_pass_soon(result) ? TrialStep::Wait : TrialStep::Idle;
}

async::Task<Result<Done>> TrialTurn::look() {
  request_ = std::string(cluster_->annotation(api::kCheckUpgradeAnnotation));
  const auto stored = record_.read<api::UpgradeTrial>(schema::kStatus.upgradeCheck);
  const bool answered = stored && stored->request == request_;
  if (request_.empty() || answered) {
    co_return Done{};
  }
  if (memory_.request != request_) {
    memory_.request = request_;
    memory_.began = services_.clock.wall_now();
  }
  version_ = request_.substr(0, request_.find(' '));
  const auto asked = std::make_shared<const api::Cluster>(with_version(*cluster_, version_));
  if (const auto blocker = blocker_of_edit(services_.store, *asked)) {
    const char* then = blocker->refused ? "" : " Check the upgrade again afterwards.";
    answer({{blocker->refused ? "UpgradePossible" : "NothingElseUnderWay",
             api::CheckVerdict::Refused,
             blocker->message() + then}});
    co_return Done{};
  }
  if (record_.standby && api::follows_peer(*cluster_)) {
    answer({check_standby(*record_.standby, version_)});
    co_return Done{};
  }
  if (!record_.release) {
    co_return Done{};  // the workload pass is about to record it
  }
  const api::Release wanted = api::wanted_release(*asked, services_.openbao_repository);
  as_if_ = as_if_begun(record_, *asked, wanted);
  seen_ = co_await observe_as_if(services_, cluster_, asked, as_if_, servers_, memory_);
  PreflightResult result = preflight(as_if_, seen_);
  step_ = next_step(result);
  if (step_ == TrialStep::Idle) {
    if (!seen_.wish.rolling) {
      result.checks.push_back(check_blue_green(*asked));
    }
    if (api::rehearses_upgrades(*cluster_)) {
      result.checks.push_back(check_rehearsal(*cluster_, wanted));
    }
    answer(std::move(result.checks));
  }
  co_return Done{};
}

bool TrialTurn::conclude(const Outcome&) {
  next_ = record_;
  // Without a request the person has read the answer, and it goes.
  if (answer_ || request_.empty()) {
    next_.write(schema::kStatus.upgradeCheck, answer_);
  }
  return next_ != record_;
}

Rest TrialTurn::rest() {
  return step_ == TrialStep::Wait         ? Rest{kBetweenLooks}
         : step_ == TrialStep::MakeCommit ? Rest{}
                                          : Rest{kNever, true};
}

}  // namespace

async::Task<PreflightResult> check_as_if(const Services& services,
                                         std::shared_ptr<const api::Cluster> cluster,
                                         std::shared_ptr<const api::Cluster> asked,
                                         Record record,
                                         Memory& memory) {
  const Record as_if = as_if_begun(
      std::move(record), *asked, api::wanted_release(*asked, services.openbao_repository));
  Endpoints endpoints;
  const Observation seen = co_await observe_as_if(
      services, std::move(cluster), std::move(asked), as_if, endpoints, memory);
  co_return preflight(as_if, seen);
}

std::unique_ptr<Turn> begin_trial(const Services& services,
                                  const ClusterKey& key,
                                  Memories<TrialMemory>& memories) {
  TrialMemory& memory = memory_of(services, key, memories);
  auto cluster = known_in(services, key, memory);
  return cluster ? std::make_unique<TrialTurn>(services, std::move(cluster), memory) : nullptr;
}

}  // namespace baokeeper::operations::upgrade
