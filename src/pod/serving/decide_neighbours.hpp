// Which servers clients should be sent to, judged from one pod by what it hears of the others. A
// server leaves the Services only in favour of one that does better, so that a fault which all have
// at once takes none of them out. Pure.
#pragma once

#include "decide_serving.hpp"

#include <string>
#include <vector>

namespace baokeeper::pod {

/// A server that has answered nothing for so long is unreachable. Raft has given it up by then.
inline constexpr std::chrono::seconds kTimeToLose{3};

/// Another member of Raft at this site.
struct Neighbour {
  std::string name;
  bool votes = true;
  Elapsed unreachable{};  // since its watchdog or its server answered
  Elapsed silent{};       // since its watchdog answered
  bool passes = false;    // its own checks, as it said then
  bool refuses = false;   // its address lives, and no watchdog listens there
  bool leads = false;
};

struct Neighbourhood {
  std::string name;  // of this pod
  bool votes = true;
  bool leads = false;
  std::vector<Neighbour> others{};
  bool dns_answers = false;  // asked only while somebody is silent
};

/// Of the site's voters, or of its servers where none votes, as at a standby.
bool reaches_majority(const Neighbourhood& site);

/// Whether this pod takes that one out of the Services.
bool gives_up(const Neighbourhood& site, const Neighbour& other);

/// Whether this pod's server finds that one at its last address (peer_hosts.hpp), and not by DNS.
bool keeps_address(const Neighbourhood& site, const Neighbour& other);

/// Whether this server, which has that fault, stops being Ready.
bool leaves_services(const Neighbourhood& site, const Fault& fault);

/// The names for kSilentPeersAnnotation, with a blank between two.
std::string silent_neighbours(const Neighbourhood& site);

}  // namespace baokeeper::pod
