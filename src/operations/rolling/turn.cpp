#include "turn.hpp"

#include "../known_cluster.hpp"
#include "../phased/progress.hpp"
#include "../upgrade/memory.hpp"
#include "../upgrade/observe.hpp"
#include "../upgrade/turns.hpp"
#include "decide.hpp"
#include "next_status.hpp"
#include "perform.hpp"
#include "tell.hpp"

namespace baokeeper::operations::upgrade {
namespace {

/// For so long a restart may rely on the commit that was made for it.
constexpr std::chrono::seconds kProofLasts{10};

/// Whether `next` may stay unwritten, because all that it adds is a wait that has only begun.
bool is_passing(const Step& step,
                const Record& record,
                Record& next,
                bool in_vain,
                Memory& memory,
                WallTime now) {
  if (step.kind != Step::Kind::Wait && !in_vain) {
    memory.waits_for.clear();
    return false;
  }
  const std::string words = in_vain ? next.upgrade->waiting_for : step.message;
  return is_passing_wait(words, record.upgrade, next.upgrade, memory, now);
}

/// An act that did not succeed and that nothing but its words came of: done again at once it would
/// only be refused again.
bool is_in_vain(const Step& step, const Outcome& outcome, const Record& record, Record next) {
  if (step.kind != Step::Kind::Act || outcome.kind == Outcome::Kind::Done) {
    return false;
  }
  if (next.upgrade && record.upgrade) {
    phased::copy_wait(*record.upgrade, *next.upgrade);
  }
  return next == record;
}

/// Waits, test commits and the refresh of the cache come between an action and its timeout, so they
/// keep the error.
void remember_failed_action(const Step& step,
                            const Outcome& outcome,
                            bool in_vain,
                            Memory& memory) {
  const bool only_looks = step.act == Act::LookAgain || (step.act == Act::MakeCommit && !in_vain);
  if (step.kind == Step::Kind::Wait || (step.kind == Step::Kind::Act && only_looks)) {
    return;
  }
  memory.failed_action =
      in_vain ? std::optional(FailedAction{action_key(step), outcome.message}) : std::nullopt;
}

/// Who leads is learned at the first look and can be learned again: it waits for the next write.
bool says_only_who_leads(const Record& record, Record next) {
  if (!record.upgrade || !next.upgrade || !record.upgrade->leader.empty()) {
    return false;
  }
  next.upgrade->leader.clear();
  return next == record;
}

/// Whether an operator that starts anew comes to the same by itself, from what status says and what
/// the servers are. Each write of status costs the API server more than the step did.
bool is_found_again(const Step& step) {
  switch (step.kind) {
    case Step::Kind::Advance:
      return step.phase == api::UpgradePhase::AcceptTemplate ||
             step.phase == api::UpgradePhase::Pods;
    case Step::Kind::Act:
      return step.act == Act::MakeCommit || step.act == Act::DeletePullPods;
    case Step::Kind::Note:
      return step.note == Note::CompletePod;
    default:
      return false;
  }
}

/// Whether `next` may wait for the next write of status. That the way back is closed may not.
bool may_wait(const Step& step, const Record& written, const Record& next) {
  return is_found_again(step) && written.upgrade && next.upgrade && !next.upgrade->failure &&
         next.upgrade->phase != api::UpgradePhase::Converge &&
         next.upgrade->way_back == written.upgrade->way_back;
}

/// Neither stopped nor paused: there is always something to do or to wait for.
bool is_under_way(const Record& record) {
  return record.upgrade && !record.upgrade->failure && !record.upgrade->paused_at;
}

class UpgradeTurn final : public TurnOfUpgrade<Memory, Answers, Observation, Step> {
 public:
  UpgradeTurn(const Services& services, std::shared_ptr<const api::Cluster> cluster, Memory& memory)
      : TurnOfUpgrade(services, std::move(cluster), memory) {
    UpgradeTurn::read_record();
  }

  void announce() override { upgrade::announce(teller(), step_.announce); }
  bool acts() const override { return step_.kind == Step::Kind::Act; }
  async::Task<Outcome> perform() override {
    return step_.act == Act::AcquireLock
               ? take_lock(claim_of(record_, seen_), seen_.lock_holder, seen_.now)
               : upgrade::perform(services_, cluster_, record_, step_, seen_, servers_, memory_);
  }
  bool conclude(const Outcome& outcome) override;
  async::Task<Result<Done>> store(bool exclusive) override;
  void tell(bool stored) override;
  Rest rest() override;

 private:
  bool has_nothing_to_do() override;
  async::Task<Answers> ask_servers() override;
  void reconsider() override;
  void read_record() override;
  SnapshotGate gate() const override { return gate_of(*record_.upgrade); }

  Endpoints servers_;
  Record written_;        // as status has it; record_ may be ahead of it
  bool drafted_ = false;  // next_ waits for the next write
};

void UpgradeTurn::read_record() {
  written_ = record_of(*cluster_);
  if (memory_.draft && memory_.draft->written != written_) {
    memory_.draft.reset();
  }
  record_ = memory_.draft ? memory_.draft->now : written_;
}

bool UpgradeTurn::has_nothing_to_do() {
  const WallTime now = services_.clock.wall_now();
  const auto& repository = services_.openbao_repository;
  quiet_ = !record_.upgrade &&
           decide(record_, glance(*cluster_, repository, now)).kind == Step::Kind::Idle;
  if (quiet_ || is_under_way(record_)) {
    return quiet_;
  }
  return decide(record_, observed({})).kind == Step::Kind::Idle;
}

async::Task<Answers> UpgradeTurn::ask_servers() {
  servers_ = endpoints_of(services_.store, *cluster_, memory_);
  return ask(
      services_, cluster_, record_, servers_, revisions_of(services_.store, *cluster_), memory_);
}

/// A server that followed at the last commit may have been cut off since, and nothing but another
/// commit shows that. So the gate judges once more, by a commit that is made for this step.
void UpgradeTurn::reconsider() {
  const auto pod = seen_.pods.find(step_.ordinal);
  const bool is_vote_at_stake = step_.permit &&
                                step_.permit->change() == servers::Change::Restart &&
                                step_.permit->ground() == servers::Ground::Safe &&
                                pod != seen_.pods.end() && pod->second.running && leader_of(seen_);
  if (!is_vote_at_stake || (memory_.measured_for == action_key(step_) &&
                            seen_.now - memory_.measured_at < kProofLasts)) {
    return;
  }
  memory_.measured_for = action_key(step_);
  memory_.measured_at = seen_.now;
  memory_.commits.clear();
  step_ = act(Act::MakeCommit);
}

bool UpgradeTurn::conclude(const Outcome& outcome) {
  next_ = next_status(record_, step_, outcome, seen_);
  in_vain_ = is_in_vain(step_, outcome, record_, next_);
  remember_failed_action(step_, outcome, in_vain_, memory_);
  const bool passing =
      is_passing(step_, record_, next_, in_vain_ && next_.upgrade.has_value(), memory_, seen_.now);
  const bool lasts = memory_.draft && seen_.now - memory_.draft->since >= kWaitThatLasts;
  drafted_ = next_ != record_ && !lasts && may_wait(step_, written_, next_);
  if (drafted_) {
    const WallTime since = memory_.draft ? memory_.draft->since : seen_.now;
    memory_.draft = Memory::Draft{written_, next_, since};
    return false;
  }
  const bool is_news = next_ != record_ && !passing;
  return next_ != written_ && (is_news || lasts) && !says_only_who_leads(written_, next_);
}

async::Task<Result<Done>> UpgradeTurn::store(bool exclusive) {
  const auto stored = co_await ClusterTurn::store(exclusive);
  if (stored) {
    memory_.draft.reset();
  }
  co_return stored;
}

void UpgradeTurn::tell(bool stored) {
  if (!asked_ && !memory_.measured) {
    return;  // nothing was ever said of it
  }
  memory_.measured = true;
  if (stored || drafted_) {
    upgrade::tell(teller(), step_, record_, next_, seen_);
  }
  tell_if_blocked(teller(), step_.reason, step_.message, memory_.last_blocked);
  measure(teller(), next_, step_.kind == Step::Kind::Done);
}

Rest UpgradeTurn::rest() {
  if (in_vain_) {
    return {kAfterFailure};
  }
  if (step_.kind == Step::Kind::Idle) {
    return {kNever, quiet_};
  }
  if (step_.kind != Step::Kind::Wait) {
    memory_.waits = 0;
    return {};
  }
  const bool measures = seen_.now - memory_.measured_at < kProofLasts;
  const async::Duration question =
      is_under_way(next_) || measures ? next_question(memory_.waits++) : async::Duration(kRarely);
  return {std::min(question, time_until(step_.until, services_.clock.wall_now()))};
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories) {
  return begin_upgrade<UpgradeTurn>(services, key, memories);
}

}  // namespace baokeeper::operations::upgrade
