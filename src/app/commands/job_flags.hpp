// Flags that several actions of `baokeeper job` have, with the environment variables that can give
// them.
#pragma once

#include "commands.hpp"

#include "baokeeper/job/login_inputs.hpp"
#include "baokeeper/job/one_secret.hpp"
#include "baokeeper/job/result.hpp"
#include "baokeeper/job/server_inputs.hpp"
#include "baokeeper/job/store_inputs.hpp"

namespace baokeeper::app {

void add_server_flags(CLI::App& command, job::ServerFlags& flags);
void add_login_flags(CLI::App& command, job::LoginFlags& flags);
void add_reader_flags(CLI::App& command, job::ReaderFlags& flags);
void add_store_flags(CLI::App& command, job::StoreFlags& flags);

/// Leaves the result in `message_file` and in the log, and gives the exit code: 0: done, or nothing
/// to do; 2: not.
int report(const job::JobResult& result, const std::string& message_file);

/// `baokeeper job join|wait-synced|promote|demote|remove-peers|repair-consensus`
void add_peer_actions(CLI::App& job, Chosen& chosen);
/// `baokeeper job snapshot`
void add_snapshot(CLI::App& job, Chosen& chosen);
/// `baokeeper job restore`
void add_restore(CLI::App& job, Chosen& chosen);
/// `baokeeper job list`
void add_list(CLI::App& job, Chosen& chosen);
/// `baokeeper job secrets|idle`
void add_secrets(CLI::App& job, Chosen& chosen);
/// `baokeeper job rehearse STAGE`
void add_rehearse(CLI::App& job, Chosen& chosen);
/// `baokeeper job take-over|give-back`
void add_take_over(CLI::App& job, Chosen& chosen);

}  // namespace baokeeper::app
