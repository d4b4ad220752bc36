// A real kube-apiserver with its etcd, on free loopback ports, in a temporary directory that goes
// with it. Without controllers: what a test sees is the API server alone.
#pragma once

#include "contract/kube/server_process.hpp"

#include <memory>
#include <optional>
#include <string>

namespace baokeeper::contract {

/// What CLUSTER_KUBERNETES chooses, as for dev/cluster: "1.30", "1.34" or "1.37".
std::string kubernetes_version();

class RealServer {
 public:
  /// Where the programs are, or why not: "" when `kube` and etcd are there.
  static std::string missing();
  /// Starts both and waits until the API server is ready. Throws std::runtime_error with the end of
  /// its log.
  RealServer();
  ~RealServer();

  /// Starts the API server again: what it remembered beyond etcd is gone.
  void restart();

  /// A kubeconfig file of a cluster administrator.
  const std::string& kubeconfig() const { return kubeconfig_; }
  int etcd_port() const { return etcd_port_; }
  const std::string& directory() const { return directory_; }

 private:
  void start_etcd();
  void start_apiserver();
  /// Waits for it.
  bool becomes_ready();
  void write(const std::string& name, const std::string& text) const;

  std::string directory_;
  std::string kubeconfig_;
  int etcd_port_ = 0;
  int port_ = 0;
  ServerProcess etcd_;
  ServerProcess apiserver_;
};

}  // namespace baokeeper::contract
