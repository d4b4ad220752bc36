// Where a contract test runs: the simulated servers on fake time, or real ones on loopback
// addresses in real time. A test speaks to both through bao::Client and may not know which it has.
// Lifetime: outlives the test's body.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/bao/transport.hpp"

#include <boost/asio/io_context.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace baokeeper::contract {

inline constexpr int kServers = 3;  // a world has servers 0, 1 and 2, unless it is made with more

/// What differs from server to server and from start to start.
struct StartOptions {
  std::string version;                                        // "" = the world's
  bool non_voter = false;                                     // retry_join_as_non_voter
  bool join = true;                                           // retry_join to the others
  std::string more;                                           // appended to the configuration file
  std::string seal_key = "contract-test-seal-key-32-bytes!";  // "" = the file is missing
  std::string seal_key_id = "k1";
  std::string previous_key = {};  // "" = none is configured
  std::string previous_key_id = {};
  bool by_people = false;            // no seal: people open it with their unseal keys
  bool in_pod = false;               // it has an account, and the address of an API server
  bool joins_by_kubernetes = false;  // retry_join with auto_join, as the operator writes it
};

class World {
 public:
  virtual ~World() = default;

  boost::asio::io_context& context() { return context_; }
  virtual async::Clock& clock() = 0;
  virtual bao::Client& client() = 0;
  /// A request that bao::Client has no function for.
  virtual async::Task<Result<bao::Answer>> request(bao::Request request) = 0;
  virtual bao::Endpoint endpoint(int server) = 0;

  virtual void start(int server, StartOptions options) = 0;
  virtual void terminate(int server) = 0;
  virtual void kill(int server) = 0;
  /// SIGHUP.
  virtual void hangup(int server) = 0;
  /// Puts certificates of a new authority in the place of every server's; endpoint() trusts only it
  /// from now on.
  virtual void renew_certificates() = 0;
  /// Empties the data directory. REQUIRES: the server does not run
  virtual void wipe(int server) = 0;
  /// The API server refuses connections from now on.
  virtual void lose_kubernetes() = 0;
  /// Nothing while the server runs.
  virtual std::optional<int> exit_code(int server) = 0;

  /// Runs `body` to its end; false when it did not end within `limit`. Servers are stopped
  /// afterwards.
  virtual bool execute(async::Task<void> body, async::Duration limit) = 0;
  /// The last lines of each server's log, to explain a failure; "" in simulation.
  virtual std::string logs() = 0;

 protected:
  boost::asio::io_context context_{1};
};

/// The configuration file of a server: `address` and `port` with the next port for the cluster, TLS
/// files and data below `directory`.
struct ServerFile {
  std::string directory;
  int port = 0;
  int server = 0;
  int servers = kServers;
  StartOptions options;

  std::string text() const;
};

/// "127.0.1.11" for server 0 and on.
std::string address_of(int server);

std::unique_ptr<World> make_simulated_world(std::string version, int servers);
/// Whether the machine has an OpenBao of this version.
bool has_real_server(const std::string& version);
/// REQUIRES: has_real_server(version)
std::unique_ptr<World> make_real_world(std::string version, int servers);

}  // namespace baokeeper::contract
