// The simulated servers: sim::Fleet on a FakeClock.
#include "sim/bao/client.hpp"
#include "sim/bao/fleet.hpp"
#include "world.hpp"

#include "baokeeper/async/task_group.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <fmt/format.h>

#include <csignal>
#include <vector>

namespace baokeeper::contract {
namespace {

constexpr int kPort = 8200;

class SimulatedWorld final : public World {
 public:
  SimulatedWorld(std::string version, int servers)
      : version_(std::move(version)), data_(static_cast<std::size_t>(servers)) {
    for (auto& directory : data_) {
      directory = std::make_shared<sim::DataDirectory>();
    }
  }

  async::Clock& clock() override { return clock_; }
  bao::Client& client() override { return client_; }
  async::Task<Result<bao::Answer>> request(bao::Request request) override {
    return client_.request(std::move(request));
  }
  bao::Endpoint endpoint(int server) override {
    return {.address = address_of(server), .port = kPort, .ca_pem = ca_pem_, .cluster = "contract"};
  }

  void start(int server, StartOptions options) override {
    const ServerFile file{.directory = "/d",
                          .port = kPort,
                          .server = server,
                          .servers = static_cast<int>(data_.size()),
                          .options = options};
    sim::ServerSpec spec{.key = key(server), .cluster = "a/contract"};
    spec.address = address_of(server);
    spec.version = options.version.empty() ? version_ : options.version;
    spec.data = data_[static_cast<std::size_t>(server)];
    spec.config = file.text();
    spec.seal_key = options.seal_key;
    spec.previous_key = options.previous_key;
    spec.ca_pem = *ca_pem_;
    fleet_.start(std::move(spec));
  }
  void terminate(int server) override { fleet_.terminate(key(server)); }
  void kill(int server) override { fleet_.kill(key(server)); }
  void hangup(int server) override { fleet_.find(key(server))->spec.ca_pem = *ca_pem_; }
  void renew_certificates() override {
    ca_pem_ = std::make_shared<const std::string>(*ca_pem_ + ", renewed");
  }
  void lose_kubernetes() override { fleet_.lose_kubernetes(true); }
  void wipe(int server) override { *data_[static_cast<std::size_t>(server)] = {}; }
  std::optional<int> exit_code(int server) override {
    const auto* found = fleet_.find(key(server));
    const bool ended = found && found->process == sim::Server::Process::Exited;
    return ended ? std::optional(found->exit_code) : std::nullopt;
  }

  bool execute(async::Task<void> body, async::Duration limit) override {
    bool finished = false;
    boost::asio::post(context_, [&] { group_.spawn("test", run(std::move(body), finished)); });
    return async::run_until(
        context_, clock_, [&] { return finished && group_.size() == 0; }, limit);
  }
  std::string logs() override { return {}; }

 private:
  static std::string key(int server) { return fmt::format("a/c-{}", server); }

  async::Task<void> run(async::Task<void> body, bool& finished) {
    std::exception_ptr thrown;
    try {
      co_await std::move(body);
    } catch (...) {
      thrown = std::current_exception();
    }
    co_await fleet_.stop();
    finished = !thrown;
    if (thrown) {
      std::rethrow_exception(thrown);
    }
  }

  std::string version_;
  std::shared_ptr<const std::string> ca_pem_ = std::make_shared<const std::string>("authority");
  async::FakeClock clock_{context_};
  sim::Fleet fleet_{context_, clock_};
  sim::BaoClient client_{fleet_};
  std::vector<std::shared_ptr<sim::DataDirectory>> data_;
  async::TaskGroup group_{context_};
};

}  // namespace

std::unique_ptr<World> make_simulated_world(std::string version, int servers) {
  return std::make_unique<SimulatedWorld>(std::move(version), servers);
}

}  // namespace baokeeper::contract
