#include "baokeeper/job/restore.hpp"

#include "restore_steps.hpp"

#include "baokeeper/async/cancellation.hpp"
#include "baokeeper/async/deadline.hpp"

#include <utility>

namespace baokeeper::job {
namespace {

constexpr const char* kStopped = "the Job was told to stop";
constexpr const char* kLate = "the time ran out";

}  // namespace

class Restore::Run {
 public:
  Run(boost::asio::io_context& context,
      async::Clock& clock,
      bao::Client& client,
      objectstore::Store& store,
      kube::Api& kube,
      RestoreInputs inputs,
      Tell tell)
      : clock_(clock),
        inputs_(std::move(inputs)),
        tell_(std::move(tell)),
        steps_(context, clock, client, store, kube, inputs_, tell_),
        report_(steps_.report(steps_.cut_off("Interrupted", kStopped))) {}

  async::Task<void> run();
  const RestoreReport& report() const { return report_; }

 private:
  async::Task<Result<Done>> work();

  async::Clock& clock_;
  RestoreInputs inputs_;
  Tell tell_;
  RestoreSteps steps_;
  RestoreReport report_;
};

// Nothing is taken back: what was sent cannot be, and all else goes by itself.
async::Task<void> Restore::Run::run() {
  std::exception_ptr thrown;
  try {
    auto working = work();
    const auto deadline = clock_.now() + inputs_.timeout;
    const auto done = co_await async::with_deadline(clock_, deadline, std::move(working));
    if (!done.ok()) {
      report_ = steps_.report(steps_.cut_off("Timeout", kLate));
    }
  } catch (...) {
    thrown = std::current_exception();
    const bool stopped = async::is_cancellation(thrown);
    report_ = steps_.report(
        steps_.cut_off(stopped ? baokeeper::Reason("Interrupted") : baokeeper::Reason("Internal"),
                       stopped ? kStopped : "the program failed"));
  }
  if (thrown) {
    std::rethrow_exception(thrown);
  }
}

async::Task<Result<Done>> Restore::Run::work() {
  auto running = steps_.run();
  const auto trouble = co_await std::move(running);
  report_ = steps_.report(trouble);
  co_return Done{};
}

Restore::Restore(boost::asio::io_context& context,
                 async::Clock& clock,
                 bao::Client& client,
                 objectstore::Store& store,
                 kube::Api& kube,
                 RestoreInputs inputs,
                 Tell tell)
    : run_(std::make_unique<Run>(
          context, clock, client, store, kube, std::move(inputs), std::move(tell))) {}

Restore::~Restore() = default;

async::Task<void> Restore::run() { return run_->run(); }

const RestoreReport& Restore::report() const { return run_->report(); }

}  // namespace baokeeper::job
