// From the command line of `baokeeper job snapshot` to what it works with.
#include "../common/input_text.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/job/snapshot.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <fmt/format.h>

#include <random>
#include <sstream>
#include <utility>

namespace baokeeper::job {
namespace {

Result<snapshot::RetentionPolicy> make_policy(const SnapshotFlags& flags) {
  snapshot::RetentionPolicy policy{.max_count = flags.retention_max_count, .max_age = {}};
  if (policy.max_count < 0) {
    return bad_input("--max-count must not be negative");
  }
  if (!flags.retention_max_age.empty()) {
    const auto age = parse_duration(flags.retention_max_age);
    if (!age.ok() || age.value() < std::chrono::seconds{1}) {
      return bad_input("--max-age: " + flags.retention_max_age + " is not a duration such as 168h");
    }
    policy.max_age = std::chrono::floor<std::chrono::seconds>(age.value());
  }
  return policy;
}

/// The beginning of time for "".
Result<std::chrono::sys_seconds> time_flag(std::string_view flag, const std::string& text) {
  if (text.empty()) {
    return std::chrono::sys_seconds{};
  }
  const auto time = parse_rfc3339(text);
  if (!time.ok()) {
    return bad_input(std::string(flag) + " must be a time such as 2027-01-15T03:00:00Z");
  }
  return std::chrono::floor<std::chrono::seconds>(*time);
}

Result<snapshot::Owner> make_owner(const SnapshotFlags& flags) {
  const auto created = time_flag("--owner-created", flags.owner_created);
  RETURN_IF_ERROR(created);
  const auto since = time_flag("--owner-since", flags.owner_since);
  RETURN_IF_ERROR(since);
  snapshot::Owner owner{
      .uid = flags.owner, .created = *created, .since = *since, .origin = flags.origin};
  std::istringstream former(flags.former_owners);
  for (std::string uid; std::getline(former, uid, ',');) {
    owner.former_uids.push_back(uid);
  }
  return owner;
}

std::string store_text(const StoreFlags& store) {
  const std::string& where = !store.endpoint.empty()        ? store.endpoint
                             : !store.azure_account.empty() ? store.azure_account
                                                            : store.provider;
  return fmt::format("bucket {} at {}", store.bucket, where);
}

std::string random_run() {
  std::random_device random;
  return fmt::format("{:08x}{:08x}", random(), random());
}

}  // namespace

Result<SnapshotInputs> make_inputs(const SnapshotFlags& flags,
                                   LoginInputs login,
                                   std::shared_ptr<const std::string> ca_pem,
                                   std::string run) {
  if (flags.operation.empty()) {
    return bad_input("--operation is missing");
  }
  const auto type = snapshot::parse_snapshot_type(flags.type);
  if (!type) {
    return bad_input("--type must be scheduled, manual, pre-upgrade or pre-restore");
  }
  auto servers = make_servers(flags.servers, ca_pem);
  RETURN_IF_ERROR(servers);
  snapshot::KeyScope scope{flags.store.path_prefix, flags.servers.ns, flags.servers.cluster};
  if (!flags.check &&
      (!objectstore::is_key(flags.key) || !snapshot::parse_object_key(scope, flags.key))) {
    return bad_input("--key: \"" + flags.key + "\" is not a key of a snapshot below " +
                     snapshot::list_prefix(scope));
  }
  auto policy = make_policy(flags);
  RETURN_IF_ERROR(policy);
  if (*type == snapshot::SnapshotType::PreRestore) {
    *policy = {};  // it could delete the snapshot that is about to be restored
  }
  auto owner = make_owner(flags);
  RETURN_IF_ERROR(owner);
  policy->owner = std::move(owner).value();
  const auto acknowledged = time_flag("--acknowledged", flags.acknowledged);
  RETURN_IF_ERROR(acknowledged);
  const auto timeout = parse_timeout(flags.timeout);
  RETURN_IF_ERROR(timeout);
  std::optional<std::chrono::sys_seconds> since;
  if (!flags.unfollowed_primary_since.empty()) {
    const auto time = time_flag("--unfollowed-primary-since", flags.unfollowed_primary_since);
    RETURN_IF_ERROR(time);
    since = *time;
  }
  return SnapshotInputs{.operation = flags.operation,
                        .run = std::move(run),
                        .type = *type,
                        .key = flags.key,
                        .scope = std::move(scope),
                        .servers = std::move(servers).value(),
                        .login = std::move(login),
                        .retention = *policy,
                        .in_use = {flags.keep.begin(), flags.keep.end()},
                        .timeout = timeout.value(),
                        .audit = flags.audit,
                        .recovery_login = flags.recovery_login,
                        .peer = flags.peer,
                        .copy_of = flags.copy_of,
                        .unfollowed_primary_since = since,
                        .acknowledged = *acknowledged,
                        .store = store_text(flags.store),
                        .check = flags.check};
}

Result<SnapshotInputs> read_inputs(const SnapshotFlags& flags) {
  auto login = flags.check ? Result<LoginInputs>(LoginInputs{}) : read_login(flags.login);
  RETURN_IF_ERROR(login);
  auto roots = read_roots(flags.servers);
  RETURN_IF_ERROR(roots);
  return make_inputs(flags, std::move(login).value(), std::move(roots).value(), random_run());
}

SnapshotReport bad_input(const SnapshotFlags& flags, const Error& error) {
  SnapshotReport report;
  report.operation = flags.operation;
  report.check = flags.check;
  report.failure = SnapshotFailure::Config;
  report.reason = error.shown_reason();
  report.message = error.message;
  return report;
}

}  // namespace baokeeper::job
