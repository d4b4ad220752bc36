// `baokeeper pod render|copy|run|probe`: what runs inside OpenBao's pods.
#include "commands.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/pod/copy.hpp"
#include "baokeeper/pod/plugins.hpp"
#include "baokeeper/pod/probe.hpp"
#include "baokeeper/pod/render.hpp"
#include "baokeeper/pod/supervisor.hpp"

#include <memory>

namespace baokeeper::app {
namespace {

/// On the volume for temporary files, which every server's container has.
constexpr const char* kNotesDirectory = "/tmp/baokeeper";

void add_render(CLI::App& pod, Chosen& chosen) {
  auto* command = pod.add_subcommand(
      "render", "Init container: copies this program and renders config.hcl for this pod");
  auto options = std::make_shared<pod::RenderOptions>();
  command->add_option("--copy-to", options->copy_to, "Copy this executable to FILE");
  command->add_option("--template", options->template_file, "config.hcl with placeholders");
  command->add_option("--output", options->output, "The rendered file");
  command->add_option("--self-init", options->self_init, "Appended on server 0 when it exists");
  command->add_option(
      "--data-dir", options->data_directory, "Report whether this directory is empty");
  command->add_option("--members",
                      options->members,
                      "Who may start on an empty data directory: names in this file; others wait");
  command->add_option("--hold-file",
                      options->hold_file,
                      "File that tells the readiness probe when a server that was away "
                      "is back");
  command->add_option("--hosts-copy", options->hosts_copy, "Copy /etc/hosts to FILE");
  command->add_option("--message-file", options->report, "Where the report goes");
  command->callback([&chosen, options] { chosen = [options] { return pod::render(*options); }; });
}

void add_copy(CLI::App& pod, Chosen& chosen) {
  auto* command = pod.add_subcommand(
      "copy", "Init container of a plugin's image: puts the plugin where the server finds it");
  auto options = std::make_shared<pod::CopyOptions>();
  command->add_option("--from", options->from, "FILE in the image")->required();
  command->add_option("--to", options->to, "FILE that everybody may run")->required();
  command->callback([&chosen, options] { chosen = [options] { return pod::copy(*options); }; });
}

void add_run(CLI::App& pod, Chosen& chosen, std::vector<std::string> server) {
  auto* command = pod.add_subcommand(
      "run", "Process 1: runs the server, forwards signals, reloads certificates");
  auto options = std::make_shared<pod::SupervisorOptions>();
  command
      ->add_option("--watch-file",
                   options->watch_files,
                   "Send SIGHUP to the server when this file's content changes")
      ->allow_extra_args(false);  // one file a flag: the "--" after it begins the command
  options->command = std::move(server);
  options->notes_directory = kNotesDirectory;
  command->footer("The server and its arguments follow after --");
  command->callback([&chosen, options] {
    chosen = [options] { return pod::has_plugin_programs() ? pod::supervise(*options) : 1; };
  });
}

void add_probe(CLI::App& pod, Chosen& chosen) {
  auto* command = pod.add_subcommand("probe", "Startup, liveness and readiness probe");
  auto options = std::make_shared<pod::ProbeOptions>();
  auto mode = std::make_shared<std::string>("readiness");
  auto timeout = std::make_shared<std::string>("5s");
  command->add_option("--mode", *mode, "startup, liveness or readiness")
      ->check(CLI::IsMember({"startup", "liveness", "readiness"}));
  command->add_option("--addr", options->address, "https://HOST:PORT or http://HOST:PORT");
  command->add_option("--server-name", options->server_name, "Name in the server's certificate");
  command->add_option("--ca-file", options->ca_file, "Trusted roots in PEM");
  command->add_option("--hold-file", options->hold_file, "As `render` wrote it");
  command->add_option("--timeout", *timeout, "Time for the whole probe, such as 4s");
  command->callback([&chosen, options, mode, timeout] {
    chosen = [options, mode, timeout] {
      options->mode = pod::parse_probe_mode(*mode).value_or(pod::ProbeMode::Readiness);
      const auto parsed = parse_duration(*timeout);
      if (!parsed || parsed.value() <= std::chrono::nanoseconds::zero()) {
        std::fprintf(stderr, "--timeout: %s is not a duration such as 4s\n", timeout->c_str());
        return 2;
      }
      options->timeout = std::chrono::duration_cast<std::chrono::milliseconds>(parsed.value());
      options->notes_directory = kNotesDirectory;
      options->patient = options->mode != pod::ProbeMode::Liveness && pod::server_starts();
      return pod::probe(*options);
    };
  });
}

}  // namespace

void add_pod_commands(CLI::App& root, Chosen& chosen, std::vector<std::string> after_dashes) {
  auto* pod = root.add_subcommand("pod", "Inside OpenBao's pods: their start, probes and tools");
  pod->require_subcommand(1);
  add_render(*pod, chosen);
  add_copy(*pod, chosen);
  add_run(*pod, chosen, after_dashes);
  add_probe(*pod, chosen);
  add_pod_tool_commands(*pod, chosen, std::move(after_dashes));
}

void add_version_command(CLI::App& root, Chosen& chosen) {
  root.add_subcommand("version", "Prints the version")->callback([&chosen] {
    chosen = [] {
      std::printf("baokeeper %s\n", BAOKEEPER_VERSION);
      return 0;
    };
  });
}

}  // namespace baokeeper::app
