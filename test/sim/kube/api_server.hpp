// A Kubernetes API server in memory that tells the truth: resourceVersions, server-side apply with
// field ownership, finalizers, immutable fields, defaults, selectors, pages and watches as
// kube-apiserver 1.34 has them (test/contract/kube compares the two). It answers at once and never
// waits; ApiClient and HttpFront put it behind the reactor. Controllers
// (sim/kube/controllers/controllers.hpp) are separate. Not here: admission webhooks, RBAC (see
// `authorize`), schemas of built-in kinds (unknown fields are kept). Lifetime: outlives its
// clients, watches and controllers. Reactor thread only.
#pragma once

#include "sim/kube/patch/field_rules.hpp"
#include "sim/kube/patch/ownership.hpp"
#include "sim/kube/request.hpp"
#include "sim/kube/resource_table.hpp"
#include "sim/kube/schema/custom_schemas.hpp"
#include "sim/kube/schema/defaults.hpp"
#include "sim/kube/server_watch.hpp"
#include "sim/kube/store.hpp"
#include "sim/kube/token_issuer.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/notify.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::sim {

class ApiServer {
 public:
  /// Namespaces default and kube-system exist from the start.
  ApiServer(boost::asio::io_context& context, async::Clock& clock);
  ApiServer(const ApiServer&) = delete;
  ApiServer& operator=(const ApiServer&) = delete;

  /// Carries out any request but a watch. Reads see the state at `horizon` (kLive: the latest).
  Reply perform(const Request& request, std::uint64_t horizon = kLive);
  /// Starts a watch. Invalid for a selector that cannot be; Gone comes from the watch itself.
  Result<std::unique_ptr<ServerWatch>> watch(const Resource& resource,
                                             const std::string& ns,
                                             const kube::WatchOptions& options,
                                             std::uint64_t horizon = kLive);
  /// Notified at every change; watchers wait for it and poll.
  async::Notify& changed() { return changed_; }

  /// Asked before each request; a Reply refuses it (403 of an authorizer, 429, 500). Empty by
  /// default.
  std::function<std::optional<Reply>(const Request&)> authorize;
  /// Answers SubjectAccessReviews (user, review spec). Default: allowed.
  std::function<bool(const Object& review_spec)> allows;

  /// Off: WatchLists end with 500 in the stream, as those of a kube-apiserver on an etcd
  /// before 3.4.25 do.
  bool serves_watch_lists = true;
  /// Writes into EndpointSlice default/kubernetes where API servers listen ("address:port", all
  /// with the same port), as each real one does for itself.
  void listen_at(const std::vector<std::string>& endpoints);
  /// Whether it has OpenShift's API group.
  bool is_openshift = false;

  /// Managers whose writes leave no trace in managedFields. Tracking is most of what a write costs;
  /// a test that runs thousands of worlds leaves it out for programs that never meet the operator's
  /// fields.
  std::set<std::string> untracked;

  /// Schemas of custom resources, from YAML files of CustomResourceDefinitions in `directory`.
  /// False when there are none.
  bool load_schemas(const std::string& directory);
  /// Makes watches from before `revision` (default: all so far) Gone, and continue tokens of that
  /// age as well.
  void compact(std::uint64_t revision = kLive);

  Store& store() { return store_; }
  const Store& store() const { return store_; }
  TokenIssuer& tokens() { return tokens_; }
  const CustomSchemas& schemas() const { return schemas_; }
  /// What is served by URL; grows by CustomResourceDefinitions.
  const ResourceTable& resources() const { return resources_; }
  /// Changes that are kept for watches and continue tokens, about; older ones are compacted away. 0
  /// = all.
  std::size_t history = 0;
  async::Clock& clock() { return clock_; }
  boost::asio::io_context& context() { return context_; }
  /// Now, as metadata shows it.
  std::string timestamp() const;

  // For tests, controllers and simulated nodes: the same rules, no journal. Each throws
  // std::runtime_error when the server refuses.

  /// The object as stored, or an empty one.
  FoundObject object(const Ref& ref) const;
  /// Creates an object; apiVersion, kind and (where missing) the namespace are filled in from
  /// `ref`.
  Object add(const Ref& ref, Object body, const std::string& manager = "test");
  /// Reads, lets `change` edit, writes back (main resource or "status"). False when the object does
  /// not exist.
  bool edit(const Ref& ref,
            const std::function<void(Object&)>& change,
            const std::string& subresource = {},
            const std::string& manager = "test");
  /// Deletes; finalizers and graceful deletion of pods apply. False when the object does not exist.
  bool remove(const Ref& ref, kube::DeleteOptions options = {});

 private:
  void note(const Change& change);
  struct Write;  // one write in progress

  Reply get(const Request& request, std::uint64_t horizon);
  std::uint64_t at_horizon(std::uint64_t horizon) const;
  Reply list(const Request& request, std::uint64_t horizon);
  Reply create(const Request& request);
  Reply update(const Request& request);
  Reply merge_patch(const Request& request);
  Reply apply(const Request& request);
  Reply remove(const Request& request);
  Reply post(const Request& request);
  Reply get_path(const Request& request);

  std::optional<Reply> namespace_refusal(const Request& request) const;
  std::optional<Reply> precondition_refusal(Verb verb,
                                            const Ref& ref,
                                            const Object& live,
                                            const Object& body) const;
  Reply finish(Write write);
  std::vector<std::string> complete(Write& write);
  std::optional<Reply> growth_refusal(const Write& write) const;
  Reply store(Write write);
  Reply finish_delete(const Request& request, const Object& live);
  Reply mark_deleted(const Request& request, Object live, std::int64_t grace);
  const FieldRules& rules(const Resource& resource);
  Writer writer_of(const Request& request) const;
  std::string new_uid();
  std::string random_suffix();

  boost::asio::io_context& context_;
  async::Clock& clock_;
  async::Notify changed_;
  Store store_;
  std::shared_ptr<Store::Observer> observer_;
  CustomSchemas schemas_;
  ResourceTable resources_;
  TokenIssuer tokens_;
  Allocator allocator_;
  std::uint64_t uids_ = 0;
  std::uint64_t suffixes_ = 0;
  std::uint64_t addresses_ = 10;
  std::int64_t node_ports_ = 30000;
};

}  // namespace baokeeper::sim
