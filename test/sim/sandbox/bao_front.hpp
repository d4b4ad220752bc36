// The simulated OpenBao servers on real sockets: each listens on its pod's address, port 8200, with
// the certificate that its pod mounts, as long as its process serves. So an operator in another
// process meets them as it meets real ones. Lifetime: fleet and API outlive it; run() is cancelled
// and joined before the destructor. Reactor thread only.
#pragma once

#include "sim/bao/fleet.hpp"
#include "sim/bao/server_api.hpp"

#include "baokeeper/kube/api.hpp"
#include "baokeeper/net/http_server.hpp"

#include <set>
#include <string>

namespace baokeeper::sim {

class BaoFront {
 public:
  BaoFront(boost::asio::io_context& context, async::Clock& clock, kube::Api& api, Fleet& fleet);

  /// Opens and closes listeners until cancelled.
  async::Task<void> run();

 private:
  async::Task<void> follow();
  async::Task<void> follow_one(std::string key);
  /// Listens as long as this life of the server serves. Ends early when it cannot.
  async::Task<Result<Done>> serve(std::string key, unsigned incarnation);
  async::Task<void> until_gone(std::string key, unsigned incarnation);
  async::Task<Result<net::TlsContextPtr>> certificate_of(std::string key);
  async::Task<net::HttpReply> answer(std::string key, net::HttpRequest request);
  bool serves(const std::string& key, unsigned incarnation);

  boost::asio::io_context& context_;
  async::Clock& clock_;
  kube::Api& api_;
  Fleet& fleet_;
  ServerApi answers_;
  async::Notify changed_;
  std::set<std::string> changed_keys_;  // of servers that follow() has to look at
  std::set<std::string> followed_;      // of servers that follow_one() runs for
  async::TaskGroup group_;
};

}  // namespace baokeeper::sim
