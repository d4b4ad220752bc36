// `baokeeper operator`: the process around app::Operator. Real clients, leader election, endpoints,
// Events, and a stop that joins every task: first what writes, then the Lease is given back, then
// the rest.
#include "../endpoints/endpoints.hpp"
#include "../endpoints/metrics_certificate.hpp"
#include "../operator_flags.hpp"
#include "commands.hpp"

#include "baokeeper/app/operators.hpp"
#include "baokeeper/bao/http_client.hpp"
#include "baokeeper/kube/event_recorder.hpp"
#include "baokeeper/kube/http_api.hpp"
#include "baokeeper/runtime/fenced_api.hpp"
#include "baokeeper/runtime/leader_election.hpp"
#include "baokeeper/runtime/reactor_lag.hpp"
#include "baokeeper/runtime/shutdown.hpp"
#include "baokeeper/runtime/spare_memory.hpp"
#include "baokeeper/runtime/start_again.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <random>
#include <unistd.h>

namespace baokeeper::app {
namespace {

int fail(const Error& error) {
  telemetry::log(telemetry::Level::Error,
                 "The operator cannot start",
                 {{"reason", error.shown_reason()}, {"error", error.message}});
  return 1;
}

/// Everything that lives as long as the process, in the order in which it may be destroyed
/// backwards.
class Process {
 public:
  Process(OperatorFlags flags, OperatorOptions options)
      : flags_(std::move(flags)), options_(std::move(options)), seed_(std::random_device{}()) {}

  int run() {
    const auto assembled = assemble();
    if (!assembled) {
      return fail(assembled.error());
    }
    runtime::Shutdown shutdown(context_, [this] { begin_stop(); });
    shutdown_ = &shutdown;
    work_.on_failure(
        [&shutdown](const std::string& name) { shutdown.request("task " + name + " failed"); });
    boost::asio::post(context_, [this] { start(); });
    context_.run();
    telemetry::log(telemetry::Level::Info, "Stopped");
    return lost_ || work_.failure() ? 1 : 0;
  }

  /// It ended only because another process may lead now: it can stand for election again.
  bool only_lost_the_lease() const { return lost_ && !work_.failure(); }

 private:
  Result<Done> assemble() {
    auto config =
        kube::load_config({flags_.kubeconfig, flags_.context}, kube::process_environment());
    RETURN_IF_ERROR(config);
    kube::HttpApiOptions api_options;
    api_options.seed = seed_;
    auto api = kube::HttpApi::open(clock_, api_http_, config.value(), api_options);
    RETURN_IF_ERROR(api);
    api_ = std::move(api).value();
    auto lease_api = kube::HttpApi::open(clock_, lease_http_, config.value(), api_options);
    RETURN_IF_ERROR(lease_api);
    lease_api_ = std::move(lease_api).value();
    metrics_access_ = std::make_unique<MetricsAccess>(*api_, clock_);
    options_.seed = seed_;
    std::string identity =
        flags_.pod_name.empty() ? "baokeeper-" + std::to_string(::getpid()) : flags_.pod_name;
    runtime::ElectionOptions election;
    election.lease = {flags_.operator_namespace, flags_.leader_lease};
    election.identity = identity;
    election.seed = seed_;
    election_ = std::make_unique<runtime::LeaderElection>(*lease_api_, clock_, metrics_, election);
    fenced_ = std::make_unique<runtime::FencedApi>(*api_, [this] { return leads(); });
    events_ = std::make_unique<kube::EventRecorder>(context_, *fenced_, clock_, identity);
    registries_ = registry::make_checker(context_, clock_, options_.registries);
    program_ = std::make_unique<Operators>(
        Dependencies{context_,
                     clock_,
                     *api_,
                     bao_,
                     metrics_,
                     [this](workload::Notice notice) { record(std::move(notice)); },
                     [this] { return leads(); },
                     registries_.get(),
                     [this](const kube::Ref& cluster) { events_->forget(cluster); }},
        options_);
    return open_endpoints();
  }

  Result<Done> open_endpoints() {
    auto health = listen_options(flags_.health_bind_address);
    RETURN_IF_ERROR(health);
    if (health->port != 0) {
      HealthAnswers answers{[this] { return program_->synced(); }};
      health_server_ = std::make_unique<net::HttpServer>(
          context_, clock_, std::move(*health), health_handler(std::move(answers)));
      const auto bound = health_server_->listen();
      RETURN_IF_ERROR(bound);
    }
    auto metrics = listen_options(flags_.metrics_bind_address);
    RETURN_IF_ERROR(metrics);
    if (metrics->port != 0) {
      if (flags_.metrics_secure) {
        auto certificate = MetricsCertificate::open(clock_, certificate_files());
        RETURN_IF_ERROR(certificate);
        metrics_certificate_ = std::move(certificate).value();
        metrics->tls = metrics_certificate_->current();
      }
      metrics_server_ = std::make_unique<net::HttpServer>(
          context_,
          clock_,
          std::move(*metrics),
          metrics_handler(metrics_, flags_.metrics_secure ? metrics_access_.get() : nullptr));
      const auto bound = metrics_server_->listen();
      RETURN_IF_ERROR(bound);
    }
    return Done{};
  }

  CertificateFiles certificate_files() const {
    if (flags_.metrics_cert_path.empty()) {
      return {};
    }
    return {flags_.metrics_cert_path + "/" + flags_.metrics_cert_name,
            flags_.metrics_cert_path + "/" + flags_.metrics_cert_key};
  }

  void start() {
    for (const auto& name : flags_.without_effect) {
      telemetry::log(telemetry::Level::Warning,
                     "This flag is accepted and has no effect; remove it",
                     {{"flag", name}});
    }
    telemetry::log(telemetry::Level::Info,
                   "Starting",
                   {{"version", BAOKEEPER_VERSION},
                    {"watch_namespace", flags_.watch_namespace},
                    {"watch_label_selector", flags_.watch_selector},
                    {"leader_elect", flags_.leader_elect ? "true" : "false"}});
    support_.spawn("api files", api_->run());
    support_.spawn("lease files", lease_api_->run());
    support_.spawn("api connections", api_http_.run());
    support_.spawn("lease connections", lease_http_.run());
    support_.spawn("bao connections", bao_http_.run());
    support_.spawn("reactor lag", runtime::measure_reactor_lag(clock_, metrics_));
    support_.spawn("spare memory",
                   runtime::return_spare_memory(clock_, [this] { return program_->passes(); }));
    if (health_server_) {
      support_.spawn("health endpoint", health_server_->run());
    }
    if (metrics_server_) {
      support_.spawn("metrics endpoint", metrics_server_->run());
    }
    if (metrics_certificate_) {
      support_.spawn("metrics certificate", metrics_certificate_->run(*metrics_server_));
    }
    work_.spawn("events", events_->run());
    program_->start(work_);
    if (flags_.leader_elect) {
      election_->on_gain([this] { program_->wake(); });
      election_->on_loss([this] {
        program_->stop();
        lost_ = !shutdown_->requested();
        shutdown_->request("leadership was lost");
      });
      work_.spawn("leader election", election_->run());
    } else {
      program_->wake();
    }
  }

  bool leads() const { return !stopping_ && (!flags_.leader_elect || election_->is_leader()); }

  void record(workload::Notice notice) {
    telemetry::log(notice.warning ? telemetry::Level::Warning : telemetry::Level::Info,
                   notice.note,
                   {{"reason", notice.reason}, {"object", notice.regarding.text()}});
    events_->record(kube::EventNote{std::move(notice.regarding),
                                    std::move(notice.regarding_uid),
                                    notice.warning,
                                    std::move(notice.reason),
                                    std::move(notice.action),
                                    std::move(notice.note)});
  }

  void begin_stop() {
    if (stop_begun_) {
      return;
    }
    stop_begun_ = true;
    program_->stop();
    last_.spawn("stop", stop());
  }

  /// Joins what writes, then gives the Lease back, then ends what only serves.
  async::Task<void> stop() {
    co_await events_->close();
    work_.cancel();
    co_await work_.join();
    if (flags_.leader_elect) {
      co_await election_->release();
    }
    stopping_ = true;
    support_.cancel();
    co_await support_.join();
    shutdown_->disarm();
  }

  OperatorFlags flags_;
  OperatorOptions options_;
  std::uint64_t seed_;
  boost::asio::io_context context_{1};
  async::RealClock clock_{context_};
  telemetry::Metrics metrics_;
  net::HttpClient api_http_{
      context_, clock_, kube::api_server_limits(), kube::count_requests(metrics_)};
  // Renewals never wait behind the work of a thousand clusters.
  net::HttpClient lease_http_{
      context_, clock_, kube::api_server_limits(), kube::count_requests(metrics_)};
  net::HttpClient bao_http_{context_, clock_, bao::http_limits()};
  bao::HttpClient bao_{bao_http_, clock_};
  std::unique_ptr<kube::HttpApi> api_;
  std::unique_ptr<kube::HttpApi> lease_api_;
  std::unique_ptr<MetricsAccess> metrics_access_;
  std::unique_ptr<runtime::LeaderElection> election_;
  std::unique_ptr<runtime::FencedApi> fenced_;
  std::unique_ptr<kube::EventRecorder> events_;
  std::unique_ptr<registry::Checker> registries_;
  std::unique_ptr<Operators> program_;
  std::unique_ptr<net::HttpServer> health_server_;
  std::unique_ptr<MetricsCertificate> metrics_certificate_;
  std::unique_ptr<net::HttpServer> metrics_server_;
  async::TaskGroup support_{context_};
  async::TaskGroup work_{context_};
  async::TaskGroup last_{context_};
  runtime::Shutdown* shutdown_ = nullptr;
  bool stop_begun_ = false;
  bool stopping_ = false;
  bool lost_ = false;  // the Lease, while nobody had asked us to stop
};

int run_operator(const OperatorFlags& flags) {
  runtime::keep_large_blocks_apart();
  static const std::map<std::string, telemetry::Level> levels = {
      {"debug", telemetry::Level::Debug},
      {"info", telemetry::Level::Info},
      {"warning", telemetry::Level::Warning},
      {"error", telemetry::Level::Error}};
  telemetry::set_level(levels.at(flags.log_level));
  const auto options = to_options(flags);
  if (!options) {
    return fail(options.error());
  }
  int code = 0;
  bool again = false;
  {
    Process process(flags, options.value());
    code = process.run();
    again = process.only_lost_the_lease();
  }
  if (again) {
    runtime::start_again();
  }
  return code;
}

}  // namespace

void add_operator_command(CLI::App& root, Chosen& chosen) {
  auto* command = root.add_subcommand("operator", "Runs the operator (in the cluster)");
  const auto flags = declare(*command);
  command->callback([&chosen, flags] { chosen = [flags] { return run_operator(*flags); }; });
}

}  // namespace baokeeper::app
