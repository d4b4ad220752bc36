// `baokeeper job restore`: puts one snapshot back. Everything that can be found out without harm
// comes first: the object is downloaded into a scratch file and checked byte by byte, the server
// that leads is found, the versions are compared. Then the Job claims the one submission that its
// OpenBaoRestore will ever have, in that object's own status, and sends the snapshot exactly once.
// Whether it had its effect is seen from outside: a login that was made before must be dead after.
// Lifetime: what it is given outlives it; run() is a task of its owner. Reactor thread only.
//
// A Job that cannot confirm its claim sends nothing, and no other Job can claim after it. Before
// the first byte is sent, the Job's report already says that the outcome is unknown, so a Job that
// dies then is never taken for one that sent nothing.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/base/snapshot_size.hpp"
#include "baokeeper/job/login_inputs.hpp"
#include "baokeeper/job/restore_report.hpp"
#include "baokeeper/job/server_inputs.hpp"
#include "baokeeper/job/store_inputs.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/objectstore/store.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <boost/asio/io_context.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::job {

/// As they stand on the command line.
struct RestoreFlags {
  std::string operation;  // UID of the OpenBaoRestore
  std::string request;    // its name
  ServerFlags servers;
  LoginFlags login;
  StoreFlags store;
  std::string key;  // of the object
  // What the snapshot must be; "" or 0: anything.
  std::string expected_digest;
  std::uint64_t expected_size = 0;
  std::uint64_t largest_size = kUsualSnapshot;  // for which there is room
  std::string expected_cluster_id;
  std::string expected_version;
  bool force = false;    // the server does not look whether its seal fits
  std::string deadline;  // RFC 3339: after it nothing is sent
  std::string pod_name;  // this Job's own
  std::string pod_uid;
  std::string scratch = "/var/lib/openbao-restore";
  std::string timeout = "30m";
  std::string audit{};  // the cluster's devices: snapshot/audit.hpp
  // Instead of `key`: the newest good snapshot of NAMESPACE/CLUSTER, at or before a time.
  std::string select{};
  std::string before{};
  bool for_reader = false;  // into a copy for single secrets: snapshot/graft.hpp
  bool into_empty = false;  // the server was made for this restore, and has no data
  std::string peer{};       // with `select`: NAMESPACE/CLUSTER of the other site
  // For spec.restoreFrom: where the cluster's own snapshots are, and which of them may be lost.
  std::string own{};  // NAMESPACE/CLUSTER of each of its sites, separated by commas
  std::string own_prefix{};
  std::string ignore_newer{};
  std::string expected_since{};   // RFC 3339: the schedule has taken a snapshot since then
  std::string seal_keys{};        // names of the servers' static keys, separated by commas
  std::uint64_t volume_size = 0;  // bytes of a server's data volume; 0: not known
  bool refuses_copies =
      false;  // the cluster is not isolated, and nobody has said that it need not be
};

/// What a snapshot must be, as far as somebody said it.
struct Expected {
  std::string digest;
  std::uint64_t size = 0;
  std::string cluster_id;
  std::string version;
  std::uint64_t largest = kUsualSnapshot;
};

/// Which snapshot to take where no key is given.
struct Selection {
  snapshot::KeyScope scope;
  std::optional<async::WallTime> before;
  std::optional<snapshot::KeyScope> peer{};
  std::string cluster_id{};  // only snapshots of this data count; "": of any
};

/// The snapshots that a restore must not silently fall behind.
struct OwnSnapshots {
  std::vector<snapshot::KeyScope> scopes;  // none: nothing is checked
  std::string ignored;                     // the key of the newest one, if a person gave it up
  std::optional<async::WallTime> expected_since{};  // an older latest one may not be the newest
};

struct RestoreInputs {
  std::string operation;
  ClusterKey request;
  std::string ns;  // of the servers' pods
  std::string cluster;
  Servers servers;
  LoginInputs login;
  std::string key;
  Expected expected;
  bool force = false;
  async::WallTime deadline{};
  std::string pod_name;
  std::string pod_uid;
  std::string scratch;
  async::Duration timeout{};
  std::string audit{};
  std::optional<Selection> select{};
  bool for_reader = false;
  OwnSnapshots own{};
  std::vector<std::string> seal_keys{};
  std::string path_prefix{};
  bool into_empty = false;
  std::uint64_t volume_size = 0;
  bool refuses_copies = false;
};

/// Checks the flags. `ca_pem`: of the servers; null without TLS. The error's message names the
/// flag.
Result<RestoreInputs> make_inputs(const RestoreFlags& flags,
                                  LoginInputs login,
                                  std::shared_ptr<const std::string> ca_pem);

/// The same with token and roots from the files that the flags name.
Result<RestoreInputs> read_inputs(const RestoreFlags& flags);

/// The report for inputs that cannot work.
RestoreReport bad_input(const RestoreFlags& flags, const Error& error);

class Restore {
 public:
  /// Leaves a report where it is found when this process ends at this moment. False: it cannot, and
  /// then nothing is sent.
  using Tell = std::function<bool(const RestoreReport&)>;

  Restore(boost::asio::io_context& context,
          async::Clock& clock,
          bao::Client& client,
          objectstore::Store& store,
          kube::Api& kube,
          RestoreInputs inputs,
          Tell tell);
  ~Restore();

  /// Runs to its end, within the timeout; the scratch file is gone then. Cancelled, it ends with
  /// that exception, and report() tells.
  async::Task<void> run();
  /// REQUIRES: run() has ended
  const RestoreReport& report() const;

 private:
  class Run;
  std::unique_ptr<Run> run_;
};

}  // namespace baokeeper::job
