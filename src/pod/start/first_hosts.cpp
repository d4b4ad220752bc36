#include "first_hosts.hpp"

#include "../atomic_file.hpp"
#include "../own_pod.hpp"
#include "../serving/check.hpp"
#include "../serving/measurements.hpp"
#include "../serving/peer_hosts.hpp"
#include "../serving/peers.hpp"

namespace baokeeper::pod {
namespace {

/// A DNS server that is only slow costs one request to the API server.
constexpr Elapsed kTimeForDns{300};
constexpr Elapsed kTimeForPods{1700};
/// Three ticks of the other watchdogs, and the five seconds for which Go keeps /etc/hosts.
constexpr Elapsed kTimeToBeKnown{7000};

}  // namespace

void fill_first_hosts(const SupervisorOptions& options, const std::string& name) {
  const std::string config_file = config_file_of(options.command);
  const std::string hosts_file = hosts_beside(config_file);
  const auto text = read_file(config_file);
  if (!text || !knows_own_pod() || !peers_in_file(hosts_file).empty()) {
    return;
  }
  std::vector<Member> others = members_in(options.data_directory);
  const bool is_member =
      std::erase_if(others, [&](const Member& one) { return one.name == name; }) > 0;
  if (is_member && others.empty()) {
    return;
  }
  const WatchedConfig config = read_watched_config(*text);
  const auto ask_dns = [&] {
    return std::string(address_of_peer(config.domain).empty() ? kFailed : kPassed);
  };
  const std::string answer = Check::within(kTimeForDns, ask_dns);
  if (answer == kPassed) {
    return;
  }
  if (answer == kFailed) {
    others.clear();  // a question that fails at once holds nothing up, and the next may succeed
  }
  const auto write_pods = [&] {
    const auto pods = list_other_pods(config.cluster, "", options.account, Countdown(kTimeForPods));
    const bool done = pods && write_peers(hosts_file, peers_among(*pods, others, config.domain));
    return std::string(done ? kPassed : kFailed);
  };
  Check::within(kTimeForPods, write_pods);
  // The leader calls a new member by its name at once, so the others have to know that before.
  const PeerAddresses peers = peers_in_file(hosts_file);
  if (!is_member && answer.empty() && !peers.empty()) {
    for (const auto& [host, peer] : peers) {
      announce_join(peer.address);
    }
    if (Check::within(kTimeToBeKnown, ask_dns) != kPassed) {
      Check::within(kTimeForPods, write_pods);  // with those that have started meanwhile
    }
  }
}

}  // namespace baokeeper::pod
