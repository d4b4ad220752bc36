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

}  // namespace

void fill_first_hosts(const SupervisorOptions& options) {
  const std::string config_file = config_file_of(options.command);
  const std::string hosts_file = hosts_beside(config_file);
  const auto text = read_file(config_file);
  if (!text || !knows_own_pod() || !peers_in_file(hosts_file).empty() ||
      members_in(options.data_directory).size() == 1) {
    return;
  }
  const WatchedConfig config = read_watched_config(*text);
  if (!Check::within(kTimeForDns, [&] { return address_of_peer(config.domain); }).empty()) {
    return;
  }
  Check::within(kTimeForPods, [&] {
    const auto pods = list_other_pods(
        "openbao.org/cluster%3D" + config.cluster, options.account, Countdown(kTimeForPods));
    const bool done = pods && write_peers(hosts_file, peers_among(*pods, config.domain));
    return std::string(done ? kPassed : kFailed);
  });
}

}  // namespace baokeeper::pod
