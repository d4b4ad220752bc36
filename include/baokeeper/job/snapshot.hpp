// `baokeeper job snapshot`: takes a snapshot from the server that leads, passes it into the object
// store while it is being checked, and keeps it only when there is no doubt: the container is
// right, the same server of the same cluster still leads, the store has as many bytes as were sent.
// Then its manifest is written, which is what makes it count, and what the retention policy lets go
// is removed. Whatever may be left after a doubt is removed again, also after SIGTERM.
// Lifetime: what it is given outlives it; run() is a task of its owner. Reactor thread only.
//
// Old snapshots are removed last, and the backup stays good when that fails. What could not be
// removed after a doubt is reported with the reason OutcomeUnknown.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/job/login_inputs.hpp"
#include "baokeeper/job/server_inputs.hpp"
#include "baokeeper/job/snapshot_report.hpp"
#include "baokeeper/job/store_inputs.hpp"
#include "baokeeper/objectstore/store.hpp"
#include "baokeeper/snapshot/decide_retention.hpp"

#include <boost/asio/io_context.hpp>

#include <memory>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::job {

/// As they stand on the command line.
struct SnapshotFlags {
  std::string operation;  // id, repeated in report and manifest
  std::string type = "scheduled";
  std::string key;  // of the object
  ServerFlags servers;
  LoginFlags login;
  StoreFlags store;
  std::int64_t retention_max_count = 0;  // 0: any number
  std::string retention_max_age;         // "" = any age
  std::vector<std::string> keep;         // keys that retention must not touch
  std::string timeout = "30m";
  std::string audit{};  // the cluster's devices: snapshot/audit.hpp
  // For the manifest.
  std::string origin{};
  std::string peer{};
  std::string copy_of{};
  std::string unfollowed_primary_since{};  // RFC 3339
  std::string recovery_login{};
  // Whose snapshots are whose: snapshot/owner.hpp.
  std::string owner{};
  std::string former_owners{};  // separated by commas
  std::string owner_created{};  // RFC 3339
  std::string owner_since{};    // RFC 3339
  std::string acknowledged{};   // RFC 3339: a person knows of the other data up to then
  bool check = false;           // only try the store, and take no snapshot
};

struct SnapshotInputs {
  std::string operation;
  std::string run;  // of this process: an object that calls itself so is ours
  snapshot::SnapshotType type = snapshot::SnapshotType::Scheduled;
  std::string key;
  snapshot::KeyScope scope;
  Servers servers;
  LoginInputs login;
  snapshot::RetentionPolicy retention;
  std::set<std::string> in_use;
  async::Duration timeout{};
  std::string audit{};
  std::string recovery_login{};
  std::string peer{};
  std::string copy_of{};
  std::optional<std::chrono::sys_seconds> unfollowed_primary_since{};
  std::chrono::sys_seconds acknowledged{};
  std::string store{};  // bucket and endpoint, for people
  bool check = false;
};

/// Checks the flags. `ca_pem`: of the servers; null without TLS. The error's message names the
/// flag.
Result<SnapshotInputs> make_inputs(const SnapshotFlags& flags,
                                   LoginInputs login,
                                   std::shared_ptr<const std::string> ca_pem,
                                   std::string run);

/// The same with token and roots from the files that the flags name, and a run of its own.
Result<SnapshotInputs> read_inputs(const SnapshotFlags& flags);

/// The report for inputs that cannot work.
SnapshotReport bad_input(const SnapshotFlags& flags, const Error& error);

class Snapshot {
 public:
  Snapshot(boost::asio::io_context& context,
           async::Clock& clock,
           bao::Client& client,
           objectstore::Store& store,
           SnapshotInputs inputs);
  ~Snapshot();

  /// Runs to its end, within the timeout and half a minute for cleaning up. Cancelled, it cleans up
  /// within 25 s, ends with that exception, and report() tells.
  async::Task<void> run();
  /// REQUIRES: run() has ended
  const SnapshotReport& report() const;

 private:
  class Run;
  std::unique_ptr<Run> run_;
};

}  // namespace baokeeper::job
