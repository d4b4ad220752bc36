// Prepares the namespaces of OpenBaoTenants, and tells each tenant how it stands. Every round looks
// at all of them and removes what no tenant asks for. So a tenant needs no finalizer, and can be
// deleted while no operator runs. Lifetime: api and clock outlive it. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/tenants/decide_tenants.hpp"
#include "baokeeper/workload/services.hpp"

#include <functional>
#include <map>
#include <set>
#include <string>

namespace baokeeper::tenants {

struct TenantOptions {
  TenantWork tenants = TenantWork::None;
  std::string watch_namespace;  // "" = all namespaces
  std::chrono::seconds watch_length{};
  workload::Settings settings;
};

class Tenants {
 public:
  Tenants(kube::Api& api,
          async::Clock& clock,
          TenantOptions options,
          std::function<void(workload::Notice)> notify,
          std::function<bool()> may_write);

  /// Until it is cancelled.
  async::Task<void> run();

 private:
  /// What one round knows of the namespaces.
  struct Found {
    std::map<kube::Ref, kube::Object> parts;
    std::set<std::string> restricted;
  };

  async::Task<Result<Done>> work_and_watch();
  async::Task<Result<Done>> round(std::vector<kube::Object> tenants);
  async::Task<Result<Done>> look();
  async::Task<Result<TenantVerdict>> prepare(kube::Object tenant, TenantVerdict verdict);
  async::Task<Result<Done>> write_part(kube::Ref ref, kube::Object wanted);
  async::Task<void> remove_left_parts(std::set<std::string> prepared);
  async::Task<void> end_deletion(kube::Object tenant);
  async::Task<void> tell(kube::Object tenant, TenantVerdict verdict);

  kube::Api& api_;
  async::Clock& clock_;
  TenantOptions options_;
  std::function<void(workload::Notice)> notify_;
  std::function<bool()> may_write_;
  Found found_;
  /// The API server rewrites amounts ("0.5" becomes "500m"), so what is wanted cannot be compared
  /// with what is there. This holds a digest of the two as they were after the last write.
  std::map<kube::Ref, std::string> written_;
  bool unfinished_ = false;  // the last round left something to try again
};

}  // namespace baokeeper::tenants
