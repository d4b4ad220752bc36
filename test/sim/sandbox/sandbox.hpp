// A Kubernetes API server and its controllers in one process, for benchmarks and for looking at the
// operator without root. Objects live in memory; pods are held Pending, or called Running and Ready
// at once. Reactor thread only.
#pragma once

#include "sim/bao/node/kubelet.hpp"
#include "sim/kube/api_client.hpp"
#include "sim/kube/controllers/controllers.hpp"
#include "sim/kube/controllers/instant_node.hpp"
#include "sim/kube/http/http_front.hpp"
#include "sim/sandbox/bao_front.hpp"

#include <boost/asio/io_context.hpp>

#include <string>

namespace baokeeper::sim {

struct SandboxOptions {
  std::string listen = "127.0.0.1:8001";
  std::string kubeconfig;  // written there; "" = nowhere
  std::string schemas = "config/crd";
  enum class Pods { Held, Instant, OpenBao, Elsewhere };
  Pods pods = Pods::OpenBao;
  std::chrono::milliseconds latency{0};   // of each request
  std::chrono::milliseconds reaction{5};  // of each controller
  std::string token = "sandbox";          // of the user admin
  // What programs in real pods need. They ask over TLS only.
  std::string secure;   // ADDRESS:PORT, "" = none
  std::string ca_file;  // the authority of its certificate, written there
  std::string logs;     // as HttpFrontOptions::logs
};

class Sandbox {
 public:
  Sandbox(boost::asio::io_context& context, async::Clock& clock, SandboxOptions options);

  /// Loads schemas, binds, writes the kubeconfig. Misconfigured when one of them does not work.
  Result<Done> open();
  /// Serves until cancelled.
  async::Task<void> run();
  /// Stops servers and controllers. REQUIRED between a successful open() and the destructor.
  async::Task<void> close();

  std::string url() const;
  /// What this is and how to use it, for people.
  std::string text() const;
  ApiServer& server() { return server_; }
  Controllers& controllers() { return controllers_; }

 private:
  void start_nodes();
  Result<Done> write_kubeconfig() const;
  Result<Done> open_secure();
  async::Task<void> serve_until_cancelled();

  SandboxOptions options_;
  ApiServer server_;
  Controllers controllers_;
  async::TaskGroup nodes_;
  std::unique_ptr<InstantNode> instant_node_;  // unless pods run OpenBao
  ApiClient node_api_;
  std::unique_ptr<Fleet> fleet_;  // these three only when pods run OpenBao, and once open
  std::unique_ptr<Kubelet> kubelet_;
  std::unique_ptr<BaoFront> bao_front_;
  std::unique_ptr<HttpFront> front_;
  std::unique_ptr<HttpFront> secure_front_;  // null: none was asked for
};

}  // namespace baokeeper::sim
