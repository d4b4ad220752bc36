// What the migration runs with /bin/sh in a server's image. Beside the server, the scripts need
// only cat, cp, mkdir, pidof, rm and sleep. Pure.
#pragma once

#include "interim.hpp"

#include <string>
#include <string_view>

namespace baokeeper::plugin::moving::files {

/// Where the waiting pod has the old volume.
inline constexpr const char* kOldPath = "/baokeeper-old";
/// Where it has the file `copy`, which is empty until the old server has stopped.
inline constexpr const char* kSignalPath = "/baokeeper-signal";
/// On the new volume. The server starts once that file is there.
inline constexpr const char* kRaftDirectory = "baokeeper-raft";
inline constexpr const char* kStartFile = "baokeeper-raft.start";

/// With one slash at its end.
std::string as_directory(std::string_view path);

/// Fills in the scripts of `interim`. `root`: the directory at which the data's volume is mounted.
void write_scripts(const Release& release,
                   const std::string& root,
                   const std::string& cluster_address,
                   Interim& interim);

/// The command of the interim server's container: $0 is the start file, and the server's own
/// command follows. Without `migrate` it only waits for that file.
std::string waiting_script(const std::string& migrate);

std::string server_program(const Release& release);
/// Ends the server in its container.
std::string stop_script(const Release& release);
/// Prints the entry with the sealed root key, from file storage at `path`.
std::string stored_keys_script(std::string_view path);

}  // namespace baokeeper::plugin::moving::files
