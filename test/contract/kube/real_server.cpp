#include "contract/kube/real_server.hpp"

#include "sim/kube/test_keys.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/net/http_client.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

namespace baokeeper::contract {

namespace fs = std::filesystem;
using namespace std::chrono_literals;

namespace {

constexpr auto kEtcd = "/usr/bin/etcd";
constexpr auto kDefaultVersion = "1.34";

std::string api_server_program() {
  const auto cache = std::getenv("CLUSTER_CACHE");
  const auto home = std::getenv("HOME");
  const auto all = cache ? std::string(cache) : std::string(home ? home : "") + "/.cache/cluster";
  const auto version = kubernetes_version();
  return all + (version == kDefaultVersion ? "" : "/kube-" + version) + "/kube-apiserver";
}

std::string end_of(const std::string& file) {
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  const auto all = text.str();
  return all.size() > 2000 ? all.substr(all.size() - 2000) : all;
}

/// Asks for /readyz until it says 200, `both_run` says no, or 90 seconds are over.
async::Task<void> ask_until_ready(async::Clock& clock,
                                  net::HttpClient& http,
                                  net::Origin origin,
                                  std::function<bool()> both_run,
                                  bool& ready) {
  const auto end = clock.now() + 90s;
  while (!ready && both_run() && clock.now() < end) {
    net::HttpRequest request;
    request.target = "/readyz";
    request.headers.add("Authorization", "Bearer admin-token");
    net::SendOptions options{clock.now() + 5s, true};
    const auto answer = co_await http.send(origin, std::move(request), options);
    ready = answer.ok() && answer->status == 200;
    if (!ready) {
      co_await clock.sleep_for(200ms);
    }
  }
}

}  // namespace

std::string kubernetes_version() {
  const auto* chosen = std::getenv("CLUSTER_KUBERNETES");
  return chosen != nullptr && *chosen != '\0' ? chosen : kDefaultVersion;
}

std::string RealServer::missing() {
  for (const auto& program : {api_server_program(), std::string(kEtcd)}) {
    if (!fs::exists(program)) {
      return program +
             " is not there (dev/cluster/build makes the one, dev/setup installs the other)";
    }
  }
  return {};
}

RealServer::RealServer() {
  auto pattern = (fs::temp_directory_path() / "baokeeper-contract-XXXXXX").string();
  if (!::mkdtemp(pattern.data())) {
    throw std::runtime_error("no temporary directory");
  }
  directory_ = pattern;
  start_etcd();
  port_ = free_port();
  start_apiserver();
}

void RealServer::restart() {
  apiserver_.stop();
  start_apiserver();
}

RealServer::~RealServer() {
  std::error_code ignored;
  fs::remove_all(directory_, ignored);
}

void RealServer::write(const std::string& name, const std::string& text) const {
  std::ofstream(directory_ + "/" + name) << text;
}

void RealServer::start_etcd() {
  etcd_port_ = free_port();
  const auto peer_port = free_port();
  const auto etcd_url = fmt::format("http://127.0.0.1:{}", etcd_port_);
  etcd_.start({kEtcd,
               "--data-dir=etcd",
               "--unsafe-no-fsync",
               "--listen-client-urls=" + etcd_url,
               "--advertise-client-urls=" + etcd_url,
               fmt::format("--listen-peer-urls=http://127.0.0.1:{}", peer_port)},
              directory_,
              directory_ + "/etcd.log");
}

void RealServer::start_apiserver() {
  const auto etcd_url = fmt::format("http://127.0.0.1:{}", etcd_port_);
  write("sa.key", sim::kTestRsaKey);
  write("tokens.csv", "admin-token,admin,admin,system:masters\n");
  apiserver_.start({api_server_program(),
                    "--etcd-servers=" + etcd_url,
                    "--bind-address=127.0.0.1",
                    fmt::format("--secure-port={}", port_),
                    "--cert-dir=pki",
                    "--token-auth-file=tokens.csv",
                    "--authorization-mode=RBAC",
                    "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                    "--service-account-key-file=sa.key",
                    "--service-account-signing-key-file=sa.key",
                    "--service-cluster-ip-range=10.96.0.0/16",
                    "--disable-admission-plugins=ServiceAccount"},
                   directory_,
                   directory_ + "/apiserver.log");
  if (!becomes_ready()) {
    throw std::runtime_error("kube-apiserver is not ready:\n" +
                             end_of(directory_ + "/apiserver.log"));
  }
  kubeconfig_ = directory_ + "/kubeconfig";
  write("kubeconfig",
        fmt::format(R"(apiVersion: v1
kind: Config
clusters: [{{name: c, cluster: {{server: "https://127.0.0.1:{}", certificate-authority: {}/pki/apiserver.crt}}}}]
users: [{{name: u, user: {{token: admin-token}}}}]
contexts: [{{name: x, context: {{cluster: c, user: u}}}}]
current-context: x
)",
                    port_,
                    directory_));
}

bool RealServer::becomes_ready() {
  boost::asio::io_context context{1};
  async::RealClock clock{context};
  net::HttpClient http{context, clock};
  async::TaskGroup group(context);
  net::Origin origin;
  origin.address = "127.0.0.1";
  origin.port = static_cast<std::uint16_t>(port_);
  origin.tls = *net::make_client_tls({.verify = false});  // its certificate is made as it starts
  bool ready = false;
  auto both_run = [this] { return apiserver_.runs() && etcd_.runs(); };
  group.spawn("ready", ask_until_ready(clock, http, std::move(origin), both_run, ready));
  while (group.size() != 0) {
    context.run_one_for(100ms);
    context.restart();
  }
  return ready;
}

}  // namespace baokeeper::contract
