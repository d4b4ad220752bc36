#include "turn.hpp"

#include "../upgrade/turns.hpp"
#include "ask.hpp"
#include "decide.hpp"
#include "next_status.hpp"
#include "perform.hpp"
#include "tell.hpp"

namespace baokeeper::operations::move_in {
namespace {

/// While a person has the word, or has to put something right that no watch tells of.
constexpr async::Duration kForPerson = std::chrono::seconds{10};

bool is_begun(const Record& record) { return record.move_in && api::is_active(*record.move_in); }

class MoveTurn final : public ClusterTurn {
 public:
  MoveTurn(const Services& services, std::shared_ptr<const api::Cluster> cluster, Memory& memory)
      : ClusterTurn(services, std::move(cluster)), memory_(memory) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override {
    return step_.kind == Step::Kind::Act && step_.act != Act::ReleaseLock;
  }
  async::Task<Outcome> perform() override {
    return step_.act == Act::AcquireLock
               ? take_lock(claim_of(record_, seen_), seen_.lock_holder, seen_.now)
               : move_in::perform(services_, cluster_, record_, step_, seen_, servers_, memory_);
  }
  bool conclude(const Outcome& outcome) override;
  void tell(bool stored) override {
    const Teller teller{services_, *cluster_, api::kMoveOperation};
    if (stored) {
      move_in::tell(teller, step_, record_, next_);
    }
    if (next_.move_in) {
      measure(teller, next_);
    }
  }
  Rest rest() override;

 private:
  Memory& memory_;
  Endpoints servers_;
  Observation seen_;
  Step step_;
  bool in_vain_ = false;  // an effect that was refused
};

async::Task<Result<Done>> MoveTurn::look() {
  seen_ = glance(services_, *cluster_, memory_);
  if (!is_begun(record_)) {
    step_ = decide(record_, seen_);
    co_return Done{};
  }
  co_await servers::read_authority(services_, cluster_, memory_);
  co_await read_secrets(services_, *cluster_, memory_);
  servers_ = endpoints_of(services_, *cluster_, memory_);
  seen_ = co_await observe(services_, cluster_, record_, servers_, memory_);
  const async::TimePoint now = services_.clock.now();
  auto known = std::exchange(memory_.first_seen, {});
  for (const auto& [ordinal, pod] : seen_.ours.pods) {
    const auto since = memory_.first_seen[pod.uid] = known.try_emplace(pod.uid, now).first->second;
    seen_.seen_for[ordinal] = std::chrono::floor<std::chrono::seconds>(now - since);
  }
  // Spec may have changed while the servers were asked.
  auto now_known = known_in(services_, cluster_->key, memory_);
  if (!now_known || now_known->resource_version != cluster_->resource_version) {
    step_ = {};
    in_vain_ = true;  // looked at again in a moment
    co_return Done{};
  }
  step_ = decide(record_, seen_);
  co_return Done{};
}

bool MoveTurn::conclude(const Outcome& outcome) {
  if (in_vain_) {
    next_ = record_;
    return false;
  }
  next_ = next_status(record_, step_, outcome, seen_);
  in_vain_ = step_.kind == Step::Kind::Act && !outcome.done();
  const bool waits = step_.kind == Step::Kind::Wait || in_vain_;
  if (!waits) {
    memory_.waits_for.clear();
  }
  const std::string words = in_vain_ && next_.move_in ? next_.move_in->waiting_for : step_.message;
  const bool passing =
      waits && !waits_for_person(step_) && is_begun(record_) &&
      upgrade::is_passing_wait(words, record_.move_in, next_.move_in, memory_, seen_.now);
  return next_ != record_ && !passing;
}

Rest MoveTurn::rest() {
  if (in_vain_) {
    return {std::chrono::seconds{1}};
  }
  if (step_.kind == Step::Kind::Idle) {
    return {kNever, true};
  }
  if (step_.kind != Step::Kind::Wait) {
    memory_.waits = 0;
    return {};
  }
  const bool checks = record_.move_in && record_.move_in->phase == api::BlueGreenPhase::Preflight;
  const bool slow = waits_for_person(step_) || checks || !is_begun(record_) || seen_.paused;
  return {slow ? kForPerson : next_question(memory_.waits++)};
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories) {
  Memory& memory = memory_of(services, key, memories);
  auto cluster = known_in(services, key, memory);
  return cluster ? std::make_unique<MoveTurn>(services, std::move(cluster), memory) : nullptr;
}

}  // namespace baokeeper::operations::move_in
