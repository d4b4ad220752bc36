#include "command_line.hpp"

#include "commands.hpp"

#include <algorithm>
#include <string_view>

namespace baokeeper::app {

int run_command(int argc, char** argv) {
  // What follows "--" belongs to the program that `pod run` starts, whatever it looks like.
  char** end = argv + argc;
  char** dashes =
      std::find_if(argv, end, [](const char* arg) { return std::string_view(arg) == "--"; });
  std::vector<std::string> after_dashes(dashes == end ? end : dashes + 1, end);

  CLI::App root{"Baokeeper keeps OpenBao clusters on Kubernetes repaired."};
  root.require_subcommand(1);
  root.set_version_flag("--version", "baokeeper " BAOKEEPER_VERSION);
  Chosen chosen;
  add_operator_command(root, chosen);
  add_pod_commands(root, chosen, std::move(after_dashes));
  add_job_commands(root, chosen);
  add_mover_command(root, chosen);
  add_crds_commands(root, chosen);
  add_version_command(root, chosen);
  CLI11_PARSE(root, static_cast<int>(dashes - argv), argv);
  return chosen ? chosen() : 2;
}

}  // namespace baokeeper::app
