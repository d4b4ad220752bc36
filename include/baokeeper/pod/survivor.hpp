// `baokeeper pod survey` and `pod save`: what a recovery runs on a data volume. Neither changes the
// volume that it reads, and neither needs the seal key. Each is a whole command: it gives the exit
// code, and writes a base/volume_report.hpp, or else a sentence, to `report`.
#pragma once

#include "baokeeper/base/result.hpp"

#include <chrono>
#include <string>

namespace baokeeper::pod {

struct SurveyOptions {
  std::string data_directory;
  /// Waits until no server has the files open, and keeps one from opening them meanwhile.
  bool stopped = false;
  std::chrono::milliseconds patience{60'000};  // for that
  std::string report = "/dev/termination-log";
};

int survey(const SurveyOptions& options);

struct SaveOptions {
  SurveyOptions source;  // always read as `stopped`
  std::string target;    // the data directory of the new server
  std::string server;    // its id in Raft
  std::string address;   // HOST:PORT
  std::string request;   // names this recovery on the target
};

/// Copies the two databases and adds raft/peers.json, which makes the new server the only voter.
/// A target is written once: a second peers.json would take its server out of the cluster that has
/// grown since. So it refuses one that holds anything but an unfinished copy, and only repeats its
/// report where this request has finished.
int save(const SaveOptions& options);

/// For `pod run`, before the server starts: writes the peers.json of moved_voter.hpp, if there is
/// one and nobody else has written one. True: it did.
Result<bool> rename_moved_voter(const std::string& data_directory,
                                const std::string& server,
                                const std::string& own_namespace);

}  // namespace baokeeper::pod
