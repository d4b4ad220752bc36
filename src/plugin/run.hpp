// The commands: each does what was asked for, and gives the exit code.
#pragma once

#include "world.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin {

int run_status(World& world, const Request& request);
int run_doctor(World& world, const Request& request);
int run_explain(World& world, const Request& request);
int run_upgrade(World& world, const Request& request);
int run_backup(World& world, const Request& request);
int run_restore(World& world, const Request& request);
int run_backups(World& world, const Request& request);
int run_recovery_kit(World& world, const Request& request);
int run_report(World& world, const Request& request);
int run_pause(World& world, const Request& request);
int run_resume(World& world, const Request& request);
int run_replace(World& world, const Request& request);
int run_restart(World& world, const Request& request);
int run_exec(World& world, const Request& request);
int run_recover(World& world, const Request& request);
int run_switch_over(World& world, const Request& request);
int run_rejoin(World& world, const Request& request);
int run_create_login(World& world, const Request& request);
int run_generate_root(World& world, const Request& request);
int run_access(World& world, const Request& request);
int run_leases(World& world, const Request& request);
int run_export(World& world, const Request& request);
int run_takeover(World& world, const Request& request);
int run_import(World& world, const Request& request);
int run_move(World& world, const Request& request);
int run_convert(World& world, const Request& request);
int run_completion(World& world, const Request& request);

/// Runs the command's row of commands/commands.cpp. Wrong words are told with the way out.
int run(World& world, const Result<Request>& request);

/// What a shell may put in the place of the last word, one a line, as kubectl asks its plugins for.
std::string completions(Kubectl& kubectl, const std::vector<std::string>& words);

}  // namespace baokeeper::plugin
