// What a workload pass works with. References to services that outlive every task.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/api/server_names.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/resources/inputs.hpp"
#include "baokeeper/status/notice.hpp"
#include "baokeeper/status/writer.hpp"
#include "baokeeper/telemetry/metrics.hpp"
#include "baokeeper/workload/api_server_endpoints.hpp"
#include "baokeeper/workload/image_checks.hpp"
#include "baokeeper/workload/oidc_discovery.hpp"

#include <boost/asio/io_context.hpp>

#include <chrono>
#include <functional>
#include <string>
#include <vector>

namespace baokeeper::workload {

struct Settings {
  std::string operator_image;  // for init containers
  std::string operator_namespace;
  std::string operator_service_account;
  std::string openbao_repository = "docker.io/openbao/openbao";  // image = repository:version
  std::string jwt_audience = "openbao-internal";
  /// The ClusterRole that OpenBaoTenants bind to the operator; "" = it has its rights without them.
  std::string tenant_role{};
  /// The ClusterRoleBinding whose subjects may review tokens; "" = the operator has none.
  std::string token_review_binding{};
  std::string cluster_domain{api::kUsualDomain};
  resources::Platform platform = resources::Platform::Kubernetes;
  resources::ApiServer api_server;
  async::Duration safety_pass = std::chrono::minutes{5};  // ± 20 %
  /// From so many clusters on, a start first finds out which of them cannot wait for their pass.
  std::size_t many_clusters = 500;
};

using status::Notice;

struct Services {
  boost::asio::io_context& context;
  async::Clock& clock;
  kube::Api& api;
  bao::Client& bao;
  kube::Store& store;
  status::Writer& status;
  OidcDiscovery& oidc;
  const ApiServerEndpoints& api_endpoints;
  telemetry::Metrics& metrics;
  Settings settings;
  /// Records an Event; never blocks and never fails.
  std::function<void(Notice)> notify;
  /// True while this process may write: it is the leader. Asked before every write.
  std::function<bool()> may_write;
  ImageChecks* images;  // never null
  /// A revocation whose manifest is deleted. An error as long as that is unknown.
  std::function<Result<std::optional<api::Problem>>(const ClusterKey&)> open_revocation;
};

}  // namespace baokeeper::workload
