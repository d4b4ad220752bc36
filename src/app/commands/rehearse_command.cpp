// `baokeeper job rehearse STAGE`: a container of a rehearsal's examiner. Its report goes to the
// termination message. The exit code is 0 where the stage did its work, whatever it has found.
#include "job_flags.hpp"
#include "job_reactor.hpp"

#include "baokeeper/inventory/take.hpp"
#include "baokeeper/job/rehearsal.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fstream>
#include <functional>
#include <memory>

namespace baokeeper::app {
namespace {

async::Task<void> examine(const job::Examiner& examiner,
                          job::RehearsalFlags flags,
                          job::RehearsalReport& report) {
  report = co_await job::rehearse(examiner, std::move(flags));
}

int run_stage(job::RehearsalFlags flags, const std::string& message_file) {
  // A cluster without TLS has no name to verify.
  flags.reader.live.tls = !flags.reader.live.server_name.empty();
  net::HttpClientLimits limits = bao::http_limits();
  limits.body = inventory::kLargestAnswer;
  JobProcess process(limits);
  const job::Examiner examiner{process.context(),
                               process.clock(),
                               process.bao(),
                               std::bind_front(&bao::HttpClient::request, &process.bao())};
  job::RehearsalReport report;
  report.failure = "The examiner's pod was stopped.";
  process.run("rehearse", examine(examiner, flags, report));
  std::ofstream(message_file) << job::to_termination_message(report);
  const bool worked = report.failure.empty();
  telemetry::log(worked ? telemetry::Level::Info : telemetry::Level::Error,
                 worked ? "the stage has ended" : report.failure,
                 {{"stage", flags.stage}});
  return worked ? 0 : 2;
}

}  // namespace

void add_rehearse(CLI::App& job, Chosen& chosen) {
  auto* command = job.add_subcommand("rehearse", "One stage of the rehearsal of an upgrade");
  auto flags = std::make_shared<job::RehearsalFlags>();
  auto message = std::make_shared<std::string>("/dev/termination-log");
  command->add_option("stage", flags->stage, "load, before or after")->required();
  add_reader_flags(*command, flags->reader);
  add_login_flags(*command, flags->login);
  command->add_option("--scratch", flags->scratch, "Directory that the stages share");
  command->add_flag("--without-leases", flags->without_leases, "The copy gets no leases");
  command->add_option("--message-file", *message, "Where the report goes");
  command->callback([&chosen, flags, message] {
    chosen = [flags, message] { return run_stage(*flags, *message); };
  });
}

}  // namespace baokeeper::app
