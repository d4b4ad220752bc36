// `baokeeper job secrets` and `baokeeper job idle`: the program in a copy's reader. The container
// itself only waits. The plugin runs the other command there through kubectl exec, whose input and
// output reach no container log.
#include "job_flags.hpp"
#include "job_reactor.hpp"

#include "baokeeper/job/one_secret.hpp"

#include <csignal>
#include <iostream>
#include <memory>
#include <pthread.h>

namespace baokeeper::app {
namespace {

async::Task<void> work_on_secrets(JobProcess& process,
                                  job::ReaderFlags flags,
                                  api::SecretRequest request,
                                  api::SecretAnswer& answer) {
  bao::HttpClient& client = process.bao();
  auto inputs = co_await job::find_reader_inputs(
      process.context(), process.clock(), client, std::move(flags));
  if (!inputs.ok()) {
    answer.error = inputs.error().message;
    co_return;
  }
  job::SendRequest send = [&client](bao::Request one) { return client.request(std::move(one)); };
  answer = co_await job::answer_secret_request(
      process.clock(), std::move(send), std::move(inputs).value(), std::move(request));
}

/// A refusal is an answer too, so the exit code is 0 whenever there is one.
int answer_on_stdout(const job::ReaderFlags& flags) {
  std::string line;
  std::getline(std::cin, line);
  auto request = api::parse_secret_request(line);
  api::SecretAnswer answer;
  answer.error = request.ok() ? "The reader was stopped." : request.error().message;
  if (request.ok()) {
    JobProcess process;
    process.run("secrets", work_on_secrets(process, flags, std::move(request).value(), answer));
  }
  std::cout << api::to_text(answer).reveal() << std::flush;
  return std::cout.good() ? 0 : 1;
}

/// Process 1 of a container gets no signal that it does not ask for.
int wait_for_sigterm() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  int received = 0;
  return sigwait(&signals, &received);
}

}  // namespace

void add_reader_flags(CLI::App& command, job::ReaderFlags& flags) {
  add_server_flags(command, flags.live);
  command.get_option("--server-name")->envname("TLS_SERVER_NAME");
  command.add_option("--copy", flags.copy, "Name of the copy")->envname("COPY_NAME");
  command.add_option("--copy-server-name", flags.copy_server_name, "Name in its certificate")
      ->envname("COPY_SERVER_NAME");
}

void add_secrets(CLI::App& job, Chosen& chosen) {
  job.add_subcommand("idle", "Keeps the pod for `job secrets` running")->callback([&chosen] {
    chosen = wait_for_sigterm;
  });
  auto* command = job.add_subcommand(
      "secrets", "Answers one request of `kubectl baokeeper restore --path` from standard input");
  auto flags = std::make_shared<job::ReaderFlags>();
  add_reader_flags(*command, *flags);
  command->callback([&chosen, flags] {
    // The reader of a cluster without TLS has no name to verify.
    flags->live.tls = flags->live.tls && !flags->live.server_name.empty();
    chosen = [flags] { return answer_on_stdout(*flags); };
  });
}

}  // namespace baokeeper::app
