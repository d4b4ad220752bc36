// The process around one executor's action: a reactor, a client of OpenBao, and SIGTERM, which
// cancels the action and lets it end in order. Lifetime: a local of the command.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/bao/http_client.hpp"
#include "baokeeper/net/http_client.hpp"
#include "baokeeper/runtime/shutdown.hpp"

#include <boost/asio/io_context.hpp>

#include <string>
#include <utility>

namespace baokeeper::app {

class JobProcess {
 public:
  explicit JobProcess(const net::HttpClientLimits& limits = bao::http_limits())
      : http_(context_, clock_, limits) {}

  boost::asio::io_context& context() { return context_; }
  async::Clock& clock() { return clock_; }
  bao::HttpClient& bao() { return bao_; }

  /// Runs `task` to its end.
  void run(std::string name, async::Task<void> task) {
    runtime::Shutdown shutdown(context_, [this] { group_.cancel(); });
    group_.spawn(std::move(name), work(shutdown, std::move(task)));
    context_.run();
  }

 private:
  static async::Task<void> work(runtime::Shutdown& shutdown, async::Task<void> task) {
    std::exception_ptr thrown;
    try {
      co_await std::move(task);
    } catch (...) {
      thrown = std::current_exception();
    }
    shutdown.disarm();
    if (thrown) {
      std::rethrow_exception(thrown);
    }
  }

  boost::asio::io_context context_{1};
  async::RealClock clock_{context_};
  net::HttpClient http_;
  bao::HttpClient bao_{http_, clock_};
  async::TaskGroup group_{context_};
};

}  // namespace baokeeper::app
