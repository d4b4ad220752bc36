// `baokeeper pod run`: process 1 of the server's container. It starts the server when its turn has
// come, hands signals on, reaps orphans, tells the server when its certificate has changed and the
// operator when the data volume gets full, and ends when the server does (but see
// start/own_restart.hpp). The server of a pod that is deleted serves on for a moment, until no node
// sends clients there. It kills only a server that does not serve (serving/watchdog.hpp). A trial
// start comes first (start/trial_start.hpp). Uses signals and waits for any child, so it is for a
// process of its own.
#pragma once

#include "baokeeper/base/members.hpp"
#include "baokeeper/base/volume_room.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::pod {

struct SupervisorOptions {
  std::vector<std::string> command;      // found by PATH
  std::vector<std::string> watch_files;  // a change of their content gives SIGHUP to the server
  unsigned check_seconds = 10;  // how often content is compared even when no change was announced,
                                // and the data volume looked at
  std::string data_directory{kDataDirectory};  // not looked at where there is none
  /// The server starts when this file does not name it for later (base/members.hpp).
  std::string members{kMembersFile};
  unsigned turn_seconds = 180;  // between two servers, where SIGHUP may end one
  /// How long the server of a deleted or active pod serves on. Another signal ends it at once.
  std::chrono::milliseconds leaving_time{1500};
  /// With the pod's token, and the roots of the API server's certificate.
  std::string account{"/var/run/secrets/kubernetes.io/serviceaccount"};
  /// Where a failed setup and an installed snapshot are noted for the probe; "" = nowhere.
  std::string notes_directory{};
  /// With notes, the end of the server's stderr goes there, if the file exists.
  std::string message_file{"/dev/termination-log"};
};

/// Sets the umask (octal) of environment UMASK, runs the command, and gives its exit code, or 128 +
/// the signal that ended it; 127 when it cannot be found, 126 when it cannot be run, 2 when the
/// options make no sense. stdin, stdout and stderr are the command's; with notes, stderr is read
/// on its way.
int supervise(const SupervisorOptions& options);

}  // namespace baokeeper::pod
