#include "turn.hpp"

#include "../known_cluster.hpp"
#include "../phased/progress.hpp"
#include "../upgrade/turns.hpp"
#include "capacity/ask_room.hpp"
#include "decisions/decide.hpp"
#include "decisions/decide_requests.hpp"
#include "decisions/preflight.hpp"
#include "memory.hpp"
#include "next_status.hpp"
#include "observe.hpp"
#include "orders.hpp"
#include "perform.hpp"
#include "questions.hpp"
#include "tell.hpp"

namespace baokeeper::operations::blue_green {
namespace {

using upgrade::kRarely;

/// While a person has the word, who is told by the cluster's own object: should its event be lost.
constexpr async::Duration kForPerson = std::chrono::minutes{5};

bool is_begun(const Record& record) {
  return record.blue_green && (!record.blue_green->phase || is_active(*record.blue_green));
}

/// Neither stopped nor paused, and no person is waited for: there is always something to do or to
/// ask.
bool is_under_way(const Record& record) {
  return is_begun(record) && record.blue_green->phase && !record.blue_green->failure &&
         !record.blue_green->paused_at && !(record.break_glass && record.break_glass->active);
}

bool is_in(const Step& step, Act act) { return step.kind == Step::Kind::Act && step.act == act; }
bool is_in(const Step& step, Note note) {
  return step.kind == Step::Kind::Note && step.note == note;
}

/// What another operation that holds the cluster reads and writes is not stored beside it.
bool is_anothers(const Record& record) { return record.lock && !upgrade_has_lock(record); }

/// An act that did not succeed and that nothing but its words came of: done again at once it would
/// only be refused again.
bool is_in_vain(const Step& step, const Outcome& outcome, const Record& record, Record next) {
  if (step.kind != Step::Kind::Act || outcome.kind == Outcome::Kind::Done) {
    return false;
  }
  if (next.blue_green && record.blue_green) {
    phased::copy_wait(*record.blue_green, *next.blue_green);
  }
  return next == record;
}

bool waits_for_person(const Step& step, const Record& next) {
  return step.reason == "AwaitingPromotion" || step.reason == "BreakGlassRequired" ||
         (is_begun(next) && next.blue_green->failure &&
          next.blue_green->way_back == api::WayBack::Open);
}

/// Whether `next` may stay unwritten, because all that it adds is a wait that has only begun.
bool is_passing(const Step& step,
                bool in_vain,
                const Record& record,
                Record& next,
                Memory& memory,
                WallTime now) {
  // A wait for a person does not pass, and the next reconcile may be minutes away.
  if ((step.kind != Step::Kind::Wait && !in_vain) || waits_for_person(step, next)) {
    memory.waits_for.clear();
    return false;
  }
  const std::string words =
      in_vain && next.blue_green ? next.blue_green->waiting_for : step.message;
  return is_begun(record) &&
         upgrade::is_passing_wait(words, record.blue_green, next.blue_green, memory, now);
}

/// When volumes of a retired revision are due. Those that are due and still there are looked after
/// now and then: something keeps them.
async::Duration until_volumes_due(const Record& record, WallTime now) {
  async::Duration after = kNever;
  if (!record.blue_green || is_begun(record)) {
    return after;
  }
  for (const auto& retired : record.blue_green->retired) {
    if (retired.delete_after) {
      after = std::min(
          after, *retired.delete_after > now ? time_until(retired.delete_after, now) : kRarely);
    }
  }
  return after;
}

/// There is nothing to do and nothing to wait for but a change of the cluster's own object.
bool has_nothing(const Record& record,
                 const api::Cluster& cluster,
                 std::string_view repository,
                 WallTime now) {
  return !is_begun(record) && (!record.blue_green || record.blue_green->retired.empty()) &&
         decide(record, glance(cluster, repository, now)).kind == Step::Kind::Idle;
}

class BlueGreenTurn final : public upgrade::TurnOfUpgrade<Memory, Answers, Observation, Step> {
 public:
  using TurnOfUpgrade::TurnOfUpgrade;

  void announce() override {
    if (!is_held_back()) {
      upgrade::announce(teller(), step_.announce);
    }
  }
  bool acts() const override { return step_.kind == Step::Kind::Act && !is_held_back(); }
  async::Task<Outcome> perform() override {
    return step_.act == Act::AcquireLock
               ? take_lock(claim_of(record_, seen_), seen_.lock_holder, seen_.now)
               : blue_green::perform(services_, cluster_, record_, step_, seen_, servers_, memory_);
  }
  bool conclude(const Outcome& outcome) override;
  async::Task<Result<Done>> store(bool exclusive) override;
  void tell(bool stored) override;
  Rest rest() override;

 private:
  bool has_nothing_to_do() override;
  async::Task<Answers> ask_servers() override;
  SnapshotGate gate() const override { return gate_of(*record_.blue_green); }
  /// Another operation has the cluster: nothing happens that could not be stored beside it.
  bool is_held_back() const { return is_anothers(record_) && !is_in(step_, Act::AcquireLock); }

  Endpoints servers_;
};

bool BlueGreenTurn::has_nothing_to_do() {
  const WallTime now = services_.clock.wall_now();
  const auto& repository = services_.openbao_repository;
  quiet_ = has_nothing(record_, *cluster_, repository, now);
  if (quiet_ || is_begun(record_) || until_volumes_due(record_, now) <= kRarely) {
    return quiet_;
  }
  return decide(record_, observed({})).kind == Step::Kind::Idle;
}

async::Task<Answers> BlueGreenTurn::ask_servers() {
  servers_ = endpoints_of(services_.store, *cluster_, record_, memory_);
  Answers answers = co_await ask(services_, cluster_, record_, servers_, memory_);
  answers.room =
      co_await ask_room_in_preflight(services_.api,
                                     services_.clock,
                                     services_.store,
                                     cluster_,
                                     record_,
                                     RoomSettings{services_.operator_image, services_.platform},
                                     memory_);
  co_return answers;
}

bool BlueGreenTurn::conclude(const Outcome& outcome) {
  if (is_held_back()) {
    next_ = record_;
    return false;
  }
  if (is_in(step_, Act::DeletePod) && step_.permanent && outcome.done()) {
    teller().warn("PodAbandoned", step_.message);
  }
  next_ = next_status(record_, step_, outcome, seen_);
  in_vain_ = is_in_vain(step_, outcome, record_, next_);
  const bool passing = is_passing(step_, in_vain_, record_, next_, memory_, seen_.now);
  return next_ != record_ && !passing;
}

async::Task<Result<Done>> BlueGreenTurn::store(bool exclusive) {
  const auto stored = co_await ClusterTurn::store(exclusive);
  if (stored && is_in(step_, Note::CommitHook)) {
    memory_.hook_unsent = next_.blue_green->hook->job;
  }
  if (stored && is_in(step_, Note::BeginJob)) {
    memory_.job_unsent = executor_name(*cluster_, *next_.blue_green);
  }
  co_return stored;
}

void BlueGreenTurn::tell(bool stored) {
  if ((!asked_ && !memory_.measured) || (is_held_back() && step_.kind != Step::Kind::Wait)) {
    return;
  }
  memory_.measured = true;
  if (stored) {
    blue_green::tell(teller(), step_, record_, next_, seen_);
  }
  upgrade::tell_if_blocked(teller(), step_.reason, step_.message, memory_.last_blocked);
  const bool upgraded = step_.kind == Step::Kind::Done && !replaces_volumes(*record_.blue_green);
  measure(teller(), next_, seen_, upgraded);
}

Rest BlueGreenTurn::rest() {
  const WallTime now = services_.clock.wall_now();
  const async::Duration volumes = until_volumes_due(next_, now);
  if (in_vain_) {
    return {kAfterFailure};
  }
  if (step_.kind == Step::Kind::Idle) {
    return {volumes, quiet_};
  }
  if (step_.kind != Step::Kind::Wait && !is_held_back()) {
    memory_.waits = 0;
    return {};
  }
  async::Duration question = kNever;
  if (waits_for_person(step_, next_)) {
    question = kForPerson;
  } else if (is_under_way(next_) && !is_held_back()) {
    question = next_question(memory_.waits++);
  } else if (is_begun(next_) || step_.reason == "OperationLockBlocked" || is_held_back() ||
             step_.replaces) {
    question = kRarely;
  }
  return {std::min({question, time_until(step_.until, now), volumes})};
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories) {
  return upgrade::begin_upgrade<BlueGreenTurn>(services, key, memories);
}

}  // namespace baokeeper::operations::blue_green
