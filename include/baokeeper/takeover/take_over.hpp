// Takes the clusters of the Go operator over, and gives them back: scales its Deployments, frees
// its Lease, takes its admission policies out of force, and sees to the ServiceAccount that the
// clusters admit. Every run looks first and does what is left to do, so one that was interrupted is
// run again. What is changed stands in a ConfigMap before it is changed. Lifetime: api and clock
// outlive it. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/takeover/decide_take_over.hpp"

#include <functional>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::takeover {

class TakeOver {
 public:
  /// `patience`: for a busy API server, rights that were just granted, and pods that end.
  TakeOver(kube::Api& api, async::Clock& clock, TakeOverRelease release, async::Duration patience);

  /// Called once for each thing that was done or found, with a sentence.
  void on_step(std::function<void(const std::string&)> callback) { on_step_ = std::move(callback); }
  /// The same about a Deployment of the other operator, for an Event.
  void on_deployment(std::function<void(const kube::Object&, const std::string&)> callback) {
    on_deployment_ = std::move(callback);
  }

  async::Task<Result<Done>> take();
  async::Task<Result<Done>> give_back();

 private:
  using Step = async::Task<Result<Done>> (TakeOver::*)();
  async::Task<Result<Done>> repeat(Step step);

  async::Task<Result<Done>> take_once();
  async::Task<Result<Done>> check_group();
  async::Task<Result<Done>> write_note(TakeOverNote before, TakeOverNote after);
  async::Task<Result<Done>> scale(kube::Object deployment, std::int64_t replicas);
  async::Task<Result<Done>> await_end(std::vector<kube::Object> deployments);
  async::Task<Result<Done>> unbind(std::vector<kube::Object> bindings);
  async::Task<Result<Done>> free_tenants();
  async::Task<Result<Done>> free_tenants_of(kube::Resource kind);
  async::Task<Result<Done>> free_lease(std::vector<kube::Object> deployments);
  async::Task<Result<Done>> own_account(kube::Object account);
  async::Task<Result<Done>> release_account_fields(kube::Object account);
  async::Task<Result<Done>> keep_account();

  async::Task<Result<Done>> give_back_once();
  async::Task<Result<Done>> await_own_end();
  async::Task<Result<Done>> return_clusters();
  async::Task<Result<Done>> return_cluster(ObjectKey key);
  async::Task<Result<Done>> return_servers(ObjectKey cluster);
  async::Task<Result<Done>> bind_again(kube::Object bindings);
  async::Task<Result<Done>> return_account(kube::Object account);

  async::Task<Result<std::vector<kube::Object>>> all(kube::Resource resource,
                                                     std::string ns,
                                                     std::string selector);
  async::Task<Result<TakeOverNote>> read_note();
  void say(const std::string& sentence);

  kube::Api& api_;
  async::Clock& clock_;
  const TakeOverRelease release_;
  const async::Duration patience_;
  std::function<void(const std::string&)> on_step_;
  std::function<void(const kube::Object&, const std::string&)> on_deployment_;
  std::set<std::string> said_;
  std::set<std::string> stopped_;  // Deployments that this run has scaled to 0
};

}  // namespace baokeeper::takeover
