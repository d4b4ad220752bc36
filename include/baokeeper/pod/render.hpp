// `baokeeper pod render`: what the init container does before the server starts. Copies this
// executable to where the server's container finds it, waits until the server may start on the
// volume it has, and makes its config.hcl from its template and the facts of this pod.
#pragma once

#include "baokeeper/base/result.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace baokeeper::pod {

struct RenderOptions {
  std::string copy_to;         // where this executable is copied to, mode 0755; "" = nowhere
  std::string template_file;   // "" = nothing is rendered
  std::string output;          // mode 0640, its directory 0750
  std::string self_init;       // appended on server 0 when the file exists; "" = none
  std::string data_directory;  // whose emptiness is reported; "" = no report
  std::string members;         // who may start on an empty data directory; "" = everybody
  std::string hold_file;  // until when the readiness probe says "not yet"; REQUIRED with members
  std::string report = "/dev/termination-log";  // see base/render_report.hpp
  /// Names the namespace that the pod was made for (base/members.hpp).
  std::string namespace_file = "/etc/bao/members/namespace";
  std::string hosts_file =
      "/etc/hosts";  // where the kubelet writes the pod's address, should POD_IP be empty
  /// A copy of hosts_file goes there, to be mounted as the server's own; "" = nowhere.
  std::string hosts_copy;
  /// After so long, a container that waits for its name ends and reports again. The kubelet may
  /// have forgotten its last end, and restarts it without a pause once it has run for ten minutes.
  std::chrono::milliseconds report_again_after = std::chrono::minutes{11};
};

struct PodFacts {
  std::string hostname;  // environment HOSTNAME, the pod's name
  std::string address;   // environment POD_IP
};

/// The configuration: `${HOSTNAME}` and `${POD_IP}`, each also with the `$$` of escaped HCL,
/// replaced in `template_text`, then `self_init` appended as it is if the pod's name ends in "-0".
/// Misconfigured: a placeholder without a fact, or a fact that is not what it should be.
Result<std::string> render_configuration(std::string template_text,
                                         const std::optional<std::string>& self_init,
                                         const PodFacts& facts);

/// The whole command; environment HOSTNAME, POD_NAMESPACE and POD_IP. Gives the exit code; what
/// went wrong is said on stderr.
int render(const RenderOptions& options);

}  // namespace baokeeper::pod
