// `baokeeper pod probe`: the kubelet's three questions to a server, asked from inside its
// container. Started every few seconds in every pod, so it is quick: blocking sockets, no reactor.
// TLS is always verified.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/base/volume_room.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::pod {

enum class ProbeMode {
  Startup,    // does anything listen? Only pods of earlier operators ask this
  Liveness,   // does the server answer, sealed and uninitialised included? A listening port is
              // enough when it does not
  Readiness,  // is the server unsealed, and active or long enough a standby? Has the watchdog
              // taken it out? Are its caches as new as its data?
};

std::optional<ProbeMode> parse_probe_mode(std::string_view text);

struct ProbeOptions {
  ProbeMode mode = ProbeMode::Readiness;
  std::string address = "https://127.0.0.1:8200";  // http:// is asked without TLS
  std::string server_name = "localhost";           // in the server's certificate
  std::string ca_file;                             // "" = the image's own roots
  std::chrono::milliseconds timeout{5000};         // of the whole probe
  /// A server that starts is asked again and again until shortly before the kubelet's next probe:
  /// it would be Ready up to two seconds late otherwise, with every restart of an upgrade.
  bool patient = false;
  std::string hold_file;          // written by `baokeeper pod render`; "" = none
  std::string notes_directory{};  // as in SupervisorOptions
  /// With the pod's token, for reporting what the notes say.
  std::string account{"/var/run/secrets/kubernetes.io/serviceaccount"};
};

/// Good, or why not, in a sentence.
Result<Done> ask(const ProbeOptions& options);

/// Whether the container's process 1, and so its server, started within the last minute.
bool server_starts();

/// The whole command: exit code 0 or 1, the reason on stdout, where the kubelet reads it.
int probe(const ProbeOptions& options);

}  // namespace baokeeper::pod
