// The faces of the binary as subcommands of one command line. Each `add_…` declares its flags and,
// when chosen, leaves what to run in `chosen`; main runs it, so that nothing happens while
// arguments are still being read.
#pragma once

#include <CLI/CLI.hpp>

#include <functional>
#include <string>
#include <vector>

namespace baokeeper::app {

/// Gives the exit code.
using Chosen = std::function<int()>;

/// `baokeeper operator`
void add_operator_command(CLI::App& root, Chosen& chosen);
/// `baokeeper pod render|run|probe`. `after_dashes`: the arguments after "--", which are another
/// program's.
void add_pod_commands(CLI::App& root, Chosen& chosen, std::vector<std::string> after_dashes);
/// Adds to the command `pod`.
void add_pod_tool_commands(CLI::App& pod, Chosen& chosen, std::vector<std::string> after_dashes);
/// `baokeeper job ACTION`
void add_job_commands(CLI::App& root, Chosen& chosen);
/// `baokeeper mover STEP`
void add_mover_command(CLI::App& root, Chosen& chosen);
/// `baokeeper crds apply|print`
void add_crds_commands(CLI::App& root, Chosen& chosen);
/// `baokeeper version`
void add_version_command(CLI::App& root, Chosen& chosen);

}  // namespace baokeeper::app
