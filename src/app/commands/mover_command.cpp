// `baokeeper mover STEP`: what `kubectl baokeeper move` runs in pods (mover/steps.hpp). The answer
// goes to standard output; after a failure it has the member `failure`, and the exit code is 1.
#include "commands.hpp"
#include "job_reactor.hpp"

#include "baokeeper/mover/steps.hpp"

#include <csignal>
#include <iostream>
#include <iterator>
#include <memory>

namespace baokeeper::app {
namespace {

struct MoverFlags {
  std::string step;
  std::string directory = "/work";
};

async::Task<void> play_mover_step(async::Task<Result<boost::json::object>> step,
                                  Result<boost::json::object>* answer) {
  *answer = co_await std::move(step);
}

int run_mover(const MoverFlags& flags) {
  // A step goes on to its end when the person's connection breaks.
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  const std::string text{std::istreambuf_iterator<char>(std::cin), {}};
  boost::system::error_code malformed;
  auto order = boost::json::parse(text.empty() ? "{}" : text, malformed);
  Result<boost::json::object> answer =
      make_error(ErrorKind::Cancelled,
                 order.is_object() ? "The step was stopped." : "The order did not arrive whole.");
  if (order.is_object() && flags.step == mover::kDriveStep &&
      mover::detach_outage(flags.directory) == mover::Detached::Caller) {
    answer = boost::json::object();
  } else if (order.is_object()) {
    JobProcess process;
    mover::Tools tools{process.context(), process.clock(), process.bao(), flags.directory};
    auto step = mover::run_step(tools, flags.step, std::move(order.get_object()));
    process.run(flags.step, play_mover_step(std::move(step), &answer));
  }
  std::cout << (answer ? *answer : boost::json::object{{"failure", answer.error().message}})
            << "\n";
  return answer ? 0 : 1;
}

}  // namespace

void add_mover_command(CLI::App& root, Chosen& chosen) {
  auto* command = root.add_subcommand("mover", "Inside pods: one step of kubectl baokeeper move");
  auto flags = std::make_shared<MoverFlags>();
  command->add_option("step", flags->step, "Its order is JSON on standard input")->required();
  command->add_option("--directory", flags->directory, "Where snapshots are kept");
  command->callback([&chosen, flags] { chosen = [flags] { return run_mover(*flags); }; });
}

}  // namespace baokeeper::app
