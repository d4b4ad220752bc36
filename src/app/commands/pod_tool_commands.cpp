// The commands of `baokeeper pod` beside a server's start: tools for images without a shell, and
// both ends of the check that a restored copy is isolated, and what a recovery runs on a volume.
#include "commands.hpp"

#include "baokeeper/pod/isolation.hpp"
#include "baokeeper/pod/survivor.hpp"
#include "baokeeper/pod/tools.hpp"

#include <memory>

namespace baokeeper::app {
namespace {

void add_env(CLI::App& pod, Chosen& chosen, std::vector<std::string> after_dashes) {
  auto* command = pod.add_subcommand("env", "Runs a command with more environment variables");
  auto options = std::make_shared<pod::EnvOptions>();
  command->add_option("variables", options->variables, "NAME=VALUE");
  command->add_option(
      "--from-stdin", options->from_input, "Set this variable to the first line of the input");
  command->add_option("--output", options->output, "Write the command's output to FILE");
  options->command = std::move(after_dashes);
  command->footer("The command and its arguments follow after --");
  command->callback(
      [&chosen, options] { chosen = [options] { return pod::run_with_environment(*options); }; });
}

void add_file_tools(CLI::App& pod, Chosen& chosen) {
  auto path = std::make_shared<std::string>();
  auto* cat = pod.add_subcommand("cat", "Prints a file");
  cat->add_option("file", *path, "FILE")->required();
  cat->callback([&chosen, path] { chosen = [path] { return pod::print_file(*path); }; });
  auto* rotate =
      pod.add_subcommand("rotate-log", "Renames FILE to FILE.1 and makes the server open it anew");
  rotate->add_option("file", *path, "FILE")->required();
  // Process 1 of the container is `pod run`, which forwards the signal.
  rotate->callback([&chosen, path] { chosen = [path] { return pod::rotate_log(*path, 1); }; });
}

void add_isolation(CLI::App& pod, Chosen& chosen) {
  auto options = std::make_shared<pod::IsolationOptions>();
  auto* canary = pod.add_subcommand("canary", "Listens for the isolation check of a restored copy");
  canary->callback(
      [&chosen, options] { chosen = [options] { return pod::serve_canary(*options); }; });
  auto* check = pod.add_subcommand(
      "check-isolation", "Init container of a restored copy: are forbidden connections blocked?");
  check->add_option("--canary", options->canary, "ADDRESS of the canary's pod")->required();
  check->callback(
      [&chosen, options] { chosen = [options] { return pod::check_isolation(*options); }; });
}

void add_survivor(CLI::App& pod, Chosen& chosen) {
  auto options = std::make_shared<pod::SaveOptions>();
  auto* survey = pod.add_subcommand("survey", "Prints term, index and last write of a data volume");
  auto* save = pod.add_subcommand("save", "Copies a data volume for a server that leads alone");
  for (auto* command : {survey, save}) {
    command->add_option("--data-dir", options->source.data_directory, "It is only read")
        ->required();
    command->add_option("--message-file", options->source.report, "Where the report goes");
  }
  survey->add_flag("--stopped", options->source.stopped, "Wait until its server has ended");
  survey->callback(
      [&chosen, options] { chosen = [options] { return pod::survey(options->source); }; });
  save->add_option("--to", options->target, "The new server's empty data directory")->required();
  save->add_option("--server", options->server, "Its id in Raft")->required();
  save->add_option("--address", options->address, "Its HOST:PORT in Raft")->required();
  save->add_option("--request", options->request, "Names this recovery on the copy")->required();
  save->callback([&chosen, options] { chosen = [options] { return pod::save(*options); }; });
}

}  // namespace

void add_pod_tool_commands(CLI::App& pod, Chosen& chosen, std::vector<std::string> after_dashes) {
  add_env(pod, chosen, std::move(after_dashes));
  add_file_tools(pod, chosen);
  add_isolation(pod, chosen);
  add_survivor(pod, chosen);
}

}  // namespace baokeeper::app
