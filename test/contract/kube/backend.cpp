#include "contract/kube/backend.hpp"

#include "contract/kube/custom_resources.hpp"
#include "contract/kube/real_server.hpp"
#include "sim/kube/api_client.hpp"
#include "sim/kube/http/http_front.hpp"
#include "sim/kube/schema/before_1_33.hpp"

#include "baokeeper/kube/http_api.hpp"

#include <boost/asio.hpp>
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>

namespace baokeeper::contract {

namespace asio = boost::asio;
using namespace std::chrono_literals;

namespace {

std::string next_namespace() {
  static int number = 0;
  return fmt::format("contract-{}-{}", ::getpid(), ++number);
}

async::Task<void> make_namespace(kube::Api& api, std::string ns) {
  const kube::Ref ref{kube::kNamespaces, {"", ns}};
  kube::Object body;
  const auto made = co_await api.create(ref, std::move(body), {});
  EXPECT_TRUE(made.ok()) << made.error().message;
}

async::Task<void> in_world(World& world, Body body, bool& done) {
  co_await make_namespace(world.api, world.ns);
  try {
    co_await body(world);
  } catch (const std::exception& exception) {
    ADD_FAILURE() << "the test threw: " << exception.what();
  }
  kube::DeleteOptions options;
  const auto removed = co_await world.api.remove({kube::kNamespaces, {"", world.ns}}, options);
  EXPECT_TRUE(removed.ok()) << removed.error().message;
  done = true;
}

void follow_chosen_version(sim::ApiServer& server) {
  if (kubernetes_version() < "1.33") {
    sim::run_all_rules_for_status(server);
  }
}

class MemoryBackend final : public Backend {
 public:
  MemoryBackend() {
    follow_chosen_version(server_);
    run([](World& world) { return install_custom_resources(world.api, world.clock); });
  }
  void run(Body body) override {
    async::TaskGroup group(context_);
    World world{client_, clock_, group, next_namespace()};
    bool done = false;
    async::TaskGroup main(context_);
    main.spawn("test", in_world(world, std::move(body), done));
    EXPECT_TRUE(async::run_until(context_, clock_, [&done] { return done; }, 1h)) << "never ends";
    asio::post(context_, [&] {
      main.cancel();
      group.cancel();
    });
    async::run_until(
        context_, clock_, [&] { return group.cancelled() && group.size() + main.size() == 0; });
  }
  bool compact() override {
    server_.compact();
    return true;
  }
  std::set<std::string> calls() const override {
    std::set<std::string> made;
    for (const auto& entry : client_.journal().entries()) {
      made.insert(entry.call());
    }
    return made;
  }

 private:
  asio::io_context context_{1};
  async::FakeClock clock_{context_};
  sim::ApiServer server_{context_, clock_};
  sim::ApiClient client_{server_};
};

/// Runs a body on a reactor with real time. The HTTP client's tasks live in `services`.
class RealTimeBackend : public Backend {
 public:
  ~RealTimeBackend() override {
    asio::post(context_, [this] { services_.cancel(); });
    drive([this] { return services_.cancelled() && services_.size() == 0; }, 5s);
  }
  void run(Body body) override {
    async::TaskGroup group(context_);
    World world{*api_, clock_, group, next_namespace()};
    bool done = false;
    async::TaskGroup main(context_);
    main.spawn("test", in_world(world, std::move(body), done));
    drive([&done] { return done; }, 60s);
    EXPECT_TRUE(done) << "not done after a minute";
    asio::post(context_, [&] {
      main.cancel();
      group.cancel();
    });
    drive([&] { return group.cancelled() && group.size() + main.size() == 0; }, 5s);
  }

 protected:
  void connect(const std::string& kubeconfig) {
    auto config = kube::load_kubeconfig({kubeconfig}, "");
    if (!config.ok()) {
      throw std::runtime_error(config.error().message);
    }
    connect(std::move(*config));
  }
  void connect(kube::Config config) {
    auto opened = kube::HttpApi::open(clock_, http_, std::move(config));
    if (!opened.ok()) {
      throw std::runtime_error(opened.error().message);
    }
    api_ = std::move(*opened);
    run([](World& world) { return install_custom_resources(world.api, world.clock); });
  }
  void drive(const std::function<bool()>& done, async::Duration limit) {
    const auto end = clock_.now() + limit;
    context_.restart();
    while (!done() && clock_.now() < end) {
      context_.run_one_for(100ms);
      context_.restart();
    }
  }

  asio::io_context context_{1};
  async::RealClock clock_{context_};
  net::HttpClient http_{context_, clock_};
  async::TaskGroup services_{context_};
  std::unique_ptr<kube::HttpApi> api_;
};

class HttpBackend final : public RealTimeBackend {
 public:
  HttpBackend() {
    follow_chosen_version(server_);
    server_.tokens().add_static("token", "admin");
    const auto bound = front_.listen();
    if (!bound.ok()) {
      throw std::runtime_error(bound.error().message);
    }
    services_.spawn("front", front_.run());
    kube::Config config;
    config.address = "127.0.0.1";
    config.port = front_.port();
    config.tls = false;
    config.token = Sensitive<std::string>("token");
    connect(std::move(config));
  }
  ~HttpBackend() override {
    asio::post(context_, [this] { services_.cancel(); });
    drive([this] { return services_.cancelled() && services_.size() == 0; }, 5s);
  }
  bool compact() override {
    server_.compact();
    return true;
  }

 private:
  sim::ApiServer server_{context_, clock_};
  sim::HttpFront front_{server_, {}};
};

class RealBackend final : public RealTimeBackend {
 public:
  explicit RealBackend(const std::string& kubeconfig) {
    if (kubeconfig.empty()) {
      server_ = std::make_unique<RealServer>();
      connect(server_->kubeconfig());
    } else {
      connect(kubeconfig);
    }
  }
  bool compact() override {
    if (!server_) {
      return false;
    }
    bool compacted = false;
    run([this, &compacted](World& world) { return compact_etcd(world.clock, compacted); });
    server_->restart();  // its watch cache remembers more than etcd
    return compacted;
  }

 private:
  /// etcd's own HTTP gateway: the current revision, then everything before it.
  async::Task<void> compact_etcd(async::Clock& clock, bool& compacted) {
    net::HttpRequest range;
    range.method = "POST";
    range.target = "/v3/kv/range";
    range.body = R"({"key":"AA=="})";
    const auto found = co_await ask_etcd(clock, std::move(range));
    if (!found.ok()) {
      co_return;
    }
    const auto answer = kube::parse_or_null(found->body);
    net::HttpRequest compaction;
    compaction.method = "POST";
    compaction.target = "/v3/kv/compaction";
    compaction.body = fmt::format(R"({{"revision":"{}","physical":true}})",
                                  kube::text_at(answer.as_object(), {"header", "revision"}));
    const auto done = co_await ask_etcd(clock, std::move(compaction));
    compacted = done.ok() && done->status == 200;
  }
  async::Task<Result<net::HttpResponse>> ask_etcd(async::Clock& clock, net::HttpRequest request) {
    net::Origin origin;
    origin.address = "127.0.0.1";
    origin.port = static_cast<std::uint16_t>(server_->etcd_port());
    net::SendOptions options{clock.now() + 10s, true};
    return http_.send(std::move(origin), std::move(request), options);
  }

  std::unique_ptr<RealServer> server_;
};

struct Made {
  std::unique_ptr<Backend> backend;
  std::string why;
};

Made make(const std::string& name) {
  if (name == "Memory") {
    return {std::make_unique<MemoryBackend>(), {}};
  }
  if (name == "Http") {
    return {std::make_unique<HttpBackend>(), {}};
  }
  const auto given = std::getenv("BAOKEEPER_CONTRACT_KUBECONFIG");
  if (given && *given) {
    return {std::make_unique<RealBackend>(given), {}};
  }
  auto missing = RealServer::missing();
  if (!missing.empty()) {
    return {nullptr, "BAOKEEPER_CONTRACT_KUBECONFIG names no server, and " + missing};
  }
  return {std::make_unique<RealBackend>(""), {}};
}

std::map<std::string, Made>& all() {
  static std::map<std::string, Made> backends;
  return backends;
}

}  // namespace

Backend* backend(const std::string& name, std::string& why) {
  auto found = all().find(name);
  if (found == all().end()) {
    found = all().emplace(name, make(name)).first;
  }
  why = found->second.why;
  return found->second.backend.get();
}

void close_backends() { all().clear(); }

}  // namespace baokeeper::contract
