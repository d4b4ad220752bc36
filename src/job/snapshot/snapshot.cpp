#include "baokeeper/job/snapshot.hpp"

#include "retention.hpp"
#include "snapshot_steps.hpp"

#include "baokeeper/async/cancellation.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/grace.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/this_coro.hpp>

#include <utility>

namespace baokeeper::job {
namespace {

using std::chrono::seconds;

constexpr seconds kCleaning{30};
// A pod has 30 s from SIGTERM on, and an upload may take 15 of them to be taken back.
constexpr seconds kCleaningInterrupted{10};
constexpr seconds kGrace{25};

constexpr const char* kStopped = "the Job was told to stop";
constexpr const char* kLate = "the time ran out";

RetentionInputs retention_inputs(const SnapshotInputs& inputs, snapshot::Owner owner) {
  RetentionInputs made{inputs.scope, inputs.retention, inputs.in_use};
  made.policy.owner = std::move(owner);
  made.in_use.insert(inputs.key);  // also when a late window makes it the oldest
  return made;
}

}  // namespace

class Snapshot::Run {
 public:
  Run(boost::asio::io_context& context,
      async::Clock& clock,
      bao::Client& client,
      objectstore::Store& store,
      SnapshotInputs inputs)
      : context_(context),
        clock_(clock),
        inputs_(std::move(inputs)),
        steps_(context, clock, client, store, inputs_),
        retention_(store, clock) {
    cut_off("Interrupted", kStopped);  // what is told of a run that never began
    conclude();
  }

  async::Task<void> run();
  const SnapshotReport& report() const { return report_; }

 private:
  async::Task<Result<Done>> work();
  async::Task<void> make_room();
  async::Task<void> clean_up(async::Duration within);
  void keep();
  void cut_off(const baokeeper::Reason& reason, const char* why);
  void conclude();

  boost::asio::io_context& context_;
  async::Clock& clock_;
  SnapshotInputs inputs_;
  SnapshotSteps steps_;
  Retention retention_;
  async::TimePoint started_{};
  bool kept_ = false;  // from here on it is a success
  std::optional<Trouble> trouble_;
  std::optional<Error> left_;  // why something may be left in the store
  SnapshotReport report_;
};

async::Task<void> Snapshot::Run::run() {
  std::exception_ptr thrown;
  trouble_.reset();
  started_ = clock_.now();
  try {
    auto working = work();
    const auto deadline = started_ + inputs_.timeout;
    const auto done = co_await async::with_deadline(clock_, deadline, std::move(working));
    if (!done.ok()) {
      cut_off("Timeout", kLate);
    }
  } catch (...) {
    thrown = std::current_exception();
    const bool stopped = async::is_cancellation(thrown);
    cut_off(stopped ? baokeeper::Reason("Interrupted") : baokeeper::Reason("Internal"),
            stopped ? kStopped : "the program failed");
  }
  if (!kept_ && steps_.leftovers().any()) {
    try {
      // A cancelled task could not send anything any more: its cancellation is noted in `thrown`.
      co_await boost::asio::this_coro::reset_cancellation_state(
          boost::asio::enable_terminal_cancellation());
      auto cleaning = clean_up(thrown ? kCleaningInterrupted : kCleaning);
      co_await async::with_grace(context_, clock_, kGrace, std::move(cleaning));
    } catch (...) {
      thrown = std::current_exception();
    }
  }
  conclude();
  if (thrown) {
    std::rethrow_exception(thrown);
  }
}

async::Task<Result<Done>> Snapshot::Run::work() {
  auto running = steps_.run();
  trouble_ = co_await std::move(running);
  if (inputs_.check) {
    report_.cluster_id = steps_.owner().cluster_id;
    co_return Done{};
  }
  if (trouble_) {
    auto making = make_room();
    co_await std::move(making);
    co_return Done{};
  }
  keep();
  auto removing = retention_.run(retention_inputs(inputs_, steps_.owner()));
  const auto removed = co_await std::move(removing);
  if (!removed.ok()) {
    report_.retention_problem = removed.error().message;
  }
  co_return Done{};
}

// If retention waited for a good backup, a full store would never take one again.
async::Task<void> Snapshot::Run::make_room() {
  const Trouble trouble = trouble_.value_or(Trouble{});
  RetentionInputs inputs = retention_inputs(inputs_, steps_.owner());
  const bool is_full = trouble.reason == "StoreFull";
  if (!is_full) {
    // Some stores just deny a write over their quota. While nothing new arrives, age alone would
    // leave a single snapshot, so then only what is too many goes.
    inputs.policy.max_age.reset();
  }
  if ((!is_full && trouble.reason != "AccessDenied") || inputs.policy.owner.cluster_id.empty()) {
    co_return;
  }
  auto removing = retention_.run(std::move(inputs));
  const auto removed = co_await std::move(removing);
  const std::size_t count = retention_.deleted().size();
  std::string result;
  if (count > 0) {
    result = ". To make room, retention has deleted old snapshots: " + std::to_string(count);
  } else if (!removed.ok() && is_full) {
    result = ". Retention has failed too: " + removed.error().message;
  } else if (is_full && inputs_.type == snapshot::SnapshotType::PreRestore) {
    result = ". Nothing is deleted before a restore: give the store room";
  } else if (is_full) {
    result = ". Retention may delete nothing: give the store room, or lower spec.backup.retention";
  }
  std::string message = trouble.message;
  if (!result.empty() && message.ends_with('.')) {
    message.pop_back();
  }
  trouble_ = Trouble{trouble.failure, trouble.reason, message + result};
}

async::Task<void> Snapshot::Run::clean_up(async::Duration within) {
  auto removing = steps_.leftovers().remove(clock_.now() + within);
  const auto removed = co_await std::move(removing);
  if (!removed.ok()) {
    left_ = removed.error();
  }
}

void Snapshot::Run::keep() {
  kept_ = true;
  const auto& manifest = steps_.manifest();
  report_.key = manifest.key;
  report_.cluster_id = manifest.cluster_id;
  report_.version = manifest.version;
  report_.size = manifest.size;
  report_.digest = manifest.digest;
  report_.index = manifest.index;
  report_.seal_key_id = manifest.seal_key_id;
  report_.store = inputs_.store;
  report_.message =
      steps_.stored_before() ? "it was stored by an earlier run of this operation" : "";
  if (!steps_.stored_before()) {
    report_.duration =
        std::chrono::duration_cast<std::chrono::milliseconds>(clock_.now() - started_);
  }
  telemetry::log(
      telemetry::Level::Info,
      "the snapshot is stored and verified",
      {{"key", report_.key}, {"size", std::to_string(report_.size)}, {"digest", report_.digest}});
}

void Snapshot::Run::cut_off(const baokeeper::Reason& reason, const char* why) {
  if (kept_) {
    report_.retention_problem = std::string(why) + " while old snapshots were being removed";
  } else if (!trouble_) {
    trouble_ = steps_.cut_off(reason, why);
  }
}

void Snapshot::Run::conclude() {
  report_.operation = inputs_.operation;
  report_.check = inputs_.check;
  report_.surveyed = steps_.surveyed();
  report_.other_data = steps_.other_data();
  report_.deleted = retention_.deleted();
  report_.deleted_count = report_.deleted.size();
  report_.failure = trouble_ ? trouble_->failure : SnapshotFailure::None;
  report_.reason = trouble_ ? trouble_->reason : "";
  if (!trouble_) {
    return;
  }
  report_.message = trouble_->message;
  if (steps_.leftovers().any()) {
    report_.reason = "OutcomeUnknown";
    report_.message = trouble_->message + "; an unverified object may be left in the store";
    if (left_) {  // mostly the same cause again, which would only hide the first
      telemetry::log(telemetry::Level::Warning,
                     "an unverified object could not be removed",
                     {{"error", left_->message}});
    }
  }
}

Snapshot::Snapshot(boost::asio::io_context& context,
                   async::Clock& clock,
                   bao::Client& client,
                   objectstore::Store& store,
                   SnapshotInputs inputs)
    : run_(std::make_unique<Run>(context, clock, client, store, std::move(inputs))) {}

Snapshot::~Snapshot() = default;

async::Task<void> Snapshot::run() { return run_->run(); }

const SnapshotReport& Snapshot::report() const { return run_->report(); }

}  // namespace baokeeper::job
