// Real `bao` servers on loopback addresses, with TLS, a static seal and Raft in a temporary
// directory.
#include "bao_process.hpp"
#include "unit/pod/scripted_server.hpp"
#include "world.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/bao/http_client.hpp"
#include "baokeeper/pki/issue.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <fmt/format.h>

#include <csignal>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <fstream>
#include <unistd.h>
#include <vector>

namespace baokeeper::contract {
namespace {

namespace fs = std::filesystem;

fs::path binary_of(const std::string& version) {
  const char* cache = std::getenv("CLUSTER_CACHE");
  const char* home = std::getenv("HOME");
  const fs::path directory =
      cache ? fs::path(cache) : fs::path(home ? home : "/") / ".cache/cluster";
  return directory / ("openbao-" + version) / "bao";
}

void write(const fs::path& path, std::string_view text) {
  std::ofstream file(path, std::ios::binary);
  file << text;
}

std::string tail(const fs::path& path, std::size_t lines) {
  std::ifstream file(path);
  std::deque<std::string> last;
  for (std::string line; std::getline(file, line);) {
    last.push_back(line);
    if (last.size() > lines) {
      last.pop_front();
    }
  }
  std::string text = path.filename().string() + ":\n";
  for (const auto& line : last) {
    text += "  " + line + "\n";
  }
  return text;
}

class RealWorld final : public World {
 public:
  RealWorld(fs::path binary, int servers)
      : binary_(std::move(binary)),
        processes_(static_cast<std::size_t>(servers)),
        port_(20000 + static_cast<int>(::getpid() % 10000) * 2) {
    std::string pattern = (fs::temp_directory_path() / "bao-contract-XXXXXX").string();
    if (!::mkdtemp(pattern.data())) {
      throw std::runtime_error("no temporary directory");
    }
    directory_ = pattern;
    issue_certificates();
  }

  ~RealWorld() override {
    for (auto& process : processes_) {
      process.stop();
    }
    std::error_code ignored;
    fs::remove_all(directory_, ignored);
  }

  async::Clock& clock() override { return clock_; }
  bao::Client& client() override { return client_; }
  async::Task<Result<bao::Answer>> request(bao::Request request) override {
    return client_.request(std::move(request));
  }
  bao::Endpoint endpoint(int server) override {
    return {.address = address_of(server),
            .port = static_cast<std::uint16_t>(port_),
            .server_name = "c.contract.svc",
            .ca_pem = ca_pem_,
            .cluster = "contract"};
  }

  void start(int server, StartOptions options) override {
    const ServerFile file{.directory = directory_.string(),
                          .port = port_,
                          .server = server,
                          .servers = servers(),
                          .options = options};
    const auto config = path("config", server, "hcl");
    write(config, file.text());
    const auto key = path("seal", server, "key");
    options.seal_key.empty() ? static_cast<void>(fs::remove(key)) : write(key, options.seal_key);
    write(path("previous", server, "key"), options.previous_key);
    fs::create_directories(path("data", server, ""));
    const auto binary = options.version.empty() ? binary_ : binary_of(options.version);
    auto command = options.in_pod ? as_in_pod(server) : std::vector<std::string>();
    command.insert(command.end(), {binary.string(), "server", "-config=" + config.string()});
    process(server).start(std::move(command), path("server", server, "log").string());
  }
  void terminate(int server) override { process(server).signal(SIGTERM); }
  void kill(int server) override { process(server).stop(); }
  void hangup(int server) override { process(server).signal(SIGHUP); }
  void renew_certificates() override { issue_certificates(); }
  void lose_kubernetes() override { kubernetes_.reset(); }
  void wipe(int server) override { fs::remove_all(path("data", server, "")); }
  std::optional<int> exit_code(int server) override { return process(server).exit_code(); }

  bool execute(async::Task<void> body, async::Duration limit) override {
    bool finished = false;
    boost::asio::steady_timer timer(context_, limit);
    timer.async_wait([this](boost::system::error_code failed) {
      if (!failed) {
        group_.cancel();
      }
    });
    boost::asio::post(context_,
                      [&] { group_.spawn("test", run(std::move(body), finished, timer)); });
    context_.run();
    return finished;
  }

  std::string logs() override {
    std::string text;
    for (int server = 0; server < servers(); ++server) {
      text +=
          fs::exists(path("server", server, "log")) ? tail(path("server", server, "log"), 12) : "";
    }
    return text;
  }

 private:
  static async::Task<void> run(async::Task<void> body,
                               bool& finished,
                               boost::asio::steady_timer& timer) {
    co_await std::move(body);
    finished = true;
    timer.cancel();
  }

  fs::path path(std::string_view name, int server, std::string_view extension) const {
    return directory_ /
           fmt::format("{}-{}{}{}", name, server, extension.empty() ? "" : ".", extension);
  }
  /// The start of a command. OpenBao reads its account only from where a pod has it.
  std::vector<std::string> as_in_pod(int server) {
    const fs::path account = directory_ / "account";
    if (fs::create_directory(account)) {
      const auto pair =
          pki::self_signed_certificate({{}, {"127.0.0.1"}}, "api", clock_.wall_now()).value();
      write(account / "ca.crt", pair.certificate_pem);
      write(account / "token", "t");
      write(directory_ / "api.key", pair.key_pem.reveal());
      kubernetes_ = std::make_unique<pod::ScriptedServer>(
          std::deque<std::string>{
              "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{\"metadata\":{\"labels\":{}}}"},
          account / "ca.crt",
          directory_ / "api.key");
      kubernetes_port_ = kubernetes_->url().substr(kubernetes_->url().rfind(':') + 1);
    }
    return {"env",
            "KUBERNETES_SERVICE_HOST=127.0.0.1",
            "KUBERNETES_SERVICE_PORT=" + kubernetes_port_,
            "KUBECONFIG=/nonexistent",
            "BAO_K8S_NAMESPACE=a",
            fmt::format("BAO_K8S_POD_NAME=c-{}", server),
            "bwrap",
            "--die-with-parent",
            "--dev-bind",
            "/",
            "/",
            "--tmpfs",
            "/run",
            "--ro-bind",
            account,
            "/run/secrets/kubernetes.io/serviceaccount"};
  }
  int servers() const { return static_cast<int>(processes_.size()); }
  BaoProcess& process(int server) { return processes_[static_cast<std::size_t>(server)]; }

  void issue_certificates() {
    const auto now = std::chrono::system_clock::now();
    auto ca = pki::generate_ca("contract", now);
    pki::SubjectNames names{.dns = {"c.contract.svc"}, .ip_addresses = {}};
    for (int server = 0; server < servers(); ++server) {
      names.ip_addresses.push_back(address_of(server));
    }
    auto issued = pki::issue_server_certificate(ca.value(), names, "c.contract.svc", now);
    write(directory_ / "ca.pem", ca->certificate_pem);
    write(directory_ / "server.pem", issued->certificate_pem);
    write(directory_ / "server.key", issued->key_pem.reveal());
    ca_pem_ = std::make_shared<const std::string>(ca->certificate_pem);
  }

  fs::path binary_;
  std::vector<BaoProcess> processes_;
  int port_;
  fs::path directory_;
  std::unique_ptr<pod::ScriptedServer> kubernetes_;
  std::string kubernetes_port_;
  std::shared_ptr<const std::string> ca_pem_;
  async::RealClock clock_{context_};
  net::HttpClient http_{context_, clock_, bao::http_limits()};
  bao::HttpClient client_{http_, clock_};
  async::TaskGroup group_{context_};
};

}  // namespace

std::unique_ptr<World> make_real_world(std::string version, int servers) {
  return std::make_unique<RealWorld>(binary_of(version), servers);
}

bool has_real_server(const std::string& version) {
  std::error_code ignored;
  return fs::exists(binary_of(version), ignored);
}

}  // namespace baokeeper::contract
