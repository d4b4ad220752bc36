#include "sim/sandbox/bao_front.hpp"

#include "sim/bao/node/pod_volumes.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <utility>

namespace baokeeper::sim {

namespace {

constexpr std::uint16_t kPort = 8200;
constexpr auto kCertificate = "/etc/bao/tls/tls.crt";
constexpr auto kKey = "/etc/bao/tls/tls.key";

ServerApi::Call call_of(std::string key, const net::HttpRequest& request) {
  constexpr std::string_view prefix = "/v1/";
  ServerApi::Call call;
  call.key = std::move(key);
  call.verb = request.method;
  call.path = request.target.starts_with(prefix) ? request.target.substr(prefix.size()) : "";
  if (const auto question = call.path.find('?'); question != std::string::npos) {
    const bool lists = call.path.find("list=true", question) != std::string::npos;
    call.verb = lists ? "LIST" : call.verb;
    call.path.resize(question);
  }
  call.token = request.headers.get("X-Vault-Token");
  const auto body = kube::parse_or_null(request.body);
  if (body.is_object()) {
    call.body = body.get_object();
  }
  return call;
}

}  // namespace

BaoFront::BaoFront(boost::asio::io_context& context,
                   async::Clock& clock,
                   kube::Api& api,
                   Fleet& fleet)
    : context_(context),
      clock_(clock),
      api_(api),
      fleet_(fleet),
      answers_(fleet),
      changed_(context),
      group_(context) {
  const auto note = [this](Server& server) {
    changed_keys_.insert(server.spec.key);
    changed_.notify_all();
  };
  fleet_.on_change(note);
  fleet_.on_exit(note);
}

async::Task<void> BaoFront::run() { return group_.close_after(follow()); }

async::Task<void> BaoFront::follow() {
  while (true) {
    for (const auto& key : std::exchange(changed_keys_, {})) {
      if (followed_.insert(key).second) {
        group_.spawn("listener of " + key, follow_one(key));
      }
    }
    co_await changed_.wait();
  }
}

bool BaoFront::serves(const std::string& key, unsigned incarnation) {
  const auto server = fleet_.find(key);
  return server && server->process == Server::Process::Serving &&
         server->incarnation == incarnation;
}

async::Task<void> BaoFront::follow_one(std::string key) {
  while (true) {
    const auto server = fleet_.find(key);
    const auto incarnation = server ? server->incarnation : 0;
    if (!serves(key, incarnation)) {
      // Every change wakes all who wait. If those of ended servers stayed, each change would cost
      // more than the one before.
      followed_.erase(key);
      co_return;
    }
    auto serving = serve(key, incarnation);
    const auto served = co_await std::move(serving);
    if (!served.ok()) {
      telemetry::log(telemetry::Level::Warning,
                     "cannot listen for an OpenBao server",
                     {{"server", key}, {"error", served.error().message}});
      co_await clock_.sleep_for(std::chrono::seconds{1});
    }
  }
}

async::Task<Result<Done>> BaoFront::serve(std::string key, unsigned incarnation) {
  net::HttpServerOptions options;
  options.address = fleet_.find(key)->spec.address;
  options.port = kPort;
  if (fleet_.find(key)->config.tls) {
    auto reading = certificate_of(key);
    auto tls = co_await std::move(reading);
    if (!tls.ok()) {
      co_return tls.error();
    }
    options.tls = std::move(*tls);
  }
  net::HttpServer server(context_, clock_, options, [this, key](net::HttpRequest request) {
    return answer(key, std::move(request));
  });
  const auto bound = server.listen();
  if (!bound.ok()) {
    co_return bound.error();
  }
  async::TaskGroup connections(context_);
  connections.spawn("openbao " + key, server.run());
  auto life = until_gone(key, incarnation);
  co_await connections.close_after(std::move(life));
  co_return Done{};
}

async::Task<void> BaoFront::until_gone(std::string key, unsigned incarnation) {
  while (serves(key, incarnation)) {
    co_await changed_.wait();
  }
}

async::Task<Result<net::TlsContextPtr>> BaoFront::certificate_of(std::string key) {
  const auto slash = key.find('/');
  const kube::Ref ref{kube::kPods, {key.substr(0, slash), key.substr(slash + 1)}};
  auto pod = co_await api_.get(ref);
  if (!pod.ok()) {
    co_return pod.error();
  }
  auto reading = read_pod_files(api_, std::move(*pod), "openbao");
  auto files = co_await std::move(reading);
  if (!files.ok()) {
    co_return files.error();
  }
  net::TlsMaterial material;
  material.certificate = (*files)[kCertificate];
  material.key = Sensitive<std::string>((*files)[kKey]);
  co_return net::make_server_tls(material);
}

async::Task<net::HttpReply> BaoFront::answer(std::string key, net::HttpRequest request) {
  const auto server = fleet_.find(key);
  if (!server || server->process != Server::Process::Serving) {
    co_return net::HttpReply{.status = 503};
  }
  while (server->hung) {
    co_await changed_.wait();  // until the client gives up
  }
  auto asked = answers_.answer(call_of(key, request));
  const auto answered = co_await std::move(asked);
  net::HttpReply reply{.status = answered.status};
  reply.headers.add("Content-Type", "application/json");
  reply.body = answered.body.reveal();
  co_return reply;
}

}  // namespace baokeeper::sim
