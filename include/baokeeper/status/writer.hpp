// The only caller of the status subresource: one server-side apply per field owner, and none when
// the fields are already so. Writes of one cluster take turns: each carries the version that the
// one before it left, so that the operator's own owners never conflict with each other. Lifetime:
// outlives every call; the Api and the Store outlive it. Reactor thread only.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/async/notify.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"

#include <boost/asio/io_context.hpp>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::status {

/// The reason of an Error by which the API server finds the cluster with its new status invalid.
inline constexpr Reason kStatusRefused = "StatusRefused";

/// Members of status that the field owner `manager` writes, and nobody else.
const std::vector<std::string_view>& members_of(std::string_view manager);

/// True when `status` already holds exactly `fields` for the field owner `manager`: every member
/// equal, and none of the owner's other members present. Pure.
bool already_so(const kube::Object& status, const kube::Object& fields, std::string_view manager);

class Writer {
 public:
  Writer(boost::asio::io_context& context, kube::Api& api, kube::Store& store);

  /// Applies `fields` (members of status) as `manager` unless they are already so. Gives the
  /// cluster as it is afterwards, which is also in the store. `resource_version`: that the object
  /// must still have, for a decision made on exactly that read; "" = any. Conflict: it has another,
  /// or `cluster` lacks what the workload's owner wrote before this process did.
  /// NotFound: the object is gone, or another of the same name (UID) took its place. Misconfigured
  /// with reason CRDOutdated: the API has no such field. Invalid with kStatusRefused.
  async::Task<Result<api::Cluster>> write(const api::Cluster& cluster,
                                          std::string manager,
                                          kube::Object fields,
                                          std::string resource_version = {});

 private:
  struct Place {
    explicit Place(boost::asio::io_context& context) : free(context) {}
    int users = 0;  // who writes, and who waits to
    bool taken = false;
    async::Notify free;
  };
  class Turn;

  async::Task<Result<api::Cluster>> write_now(const api::Cluster& cluster,
                                              std::string manager,
                                              kube::Object fields,
                                              std::string resource_version);

  boost::asio::io_context& context_;
  kube::Api& api_;
  kube::Store& store_;
  std::map<ClusterKey, Place> places_;  // of clusters that are written just now
};

}  // namespace baokeeper::status
