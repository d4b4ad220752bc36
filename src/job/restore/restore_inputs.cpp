// From the command line of `baokeeper job restore` to what it works with.
#include "../common/input_text.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/job/restore.hpp"
#include "baokeeper/snapshot/manifest.hpp"

#include <sstream>
#include <utility>

namespace baokeeper::job {
namespace {

std::optional<Error> missing(const RestoreFlags& flags) {
  const std::pair<const char*, const std::string&> needed[] = {
      {"--operation", flags.operation},
      {"--request", flags.request},
      {"--pod-name", flags.pod_name},
      {"--pod-uid", flags.pod_uid},
      {"--scratch", flags.scratch},
      {"--deadline", flags.deadline},
  };
  for (const auto& [flag, value] : needed) {
    if (value.empty()) {
      return bad_input(std::string(flag) + " is missing");
    }
  }
  return std::nullopt;
}

Result<std::optional<Selection>> make_selection(const RestoreFlags& flags) {
  if (flags.select.empty()) {
    if (!objectstore::is_key(flags.key)) {
      return bad_input("--key: \"" + flags.key + "\" is not a key of an object");
    }
    return std::optional<Selection>();
  }
  auto scope = snapshot::scope_of(flags.store.path_prefix, flags.select);
  if (!scope || !flags.key.empty()) {
    return bad_input("--select must be NAMESPACE/CLUSTER, and excludes --key");
  }
  Selection selection{std::move(*scope), std::nullopt};
  selection.peer = snapshot::scope_of(flags.store.path_prefix, flags.peer);
  selection.cluster_id = flags.expected_cluster_id;
  if (!selection.peer && !flags.peer.empty()) {
    return bad_input("--peer must be NAMESPACE/CLUSTER");
  }
  if (!flags.before.empty()) {
    const auto before = parse_rfc3339(flags.before);
    if (!before.ok()) {
      return bad_input("--before: " + flags.before + " is not a time such as 2027-01-15T03:00:00Z");
    }
    selection.before = *before;
  }
  return std::optional(std::move(selection));
}

std::vector<std::string> comma_separated(const std::string& text) {
  std::vector<std::string> items;
  std::istringstream list(text);
  for (std::string item; std::getline(list, item, ',');) {
    items.push_back(item);
  }
  return items;
}

Result<OwnSnapshots> make_own(const RestoreFlags& flags) {
  OwnSnapshots own{{}, flags.ignore_newer};
  for (const std::string& site : comma_separated(flags.own)) {
    auto scope = snapshot::scope_of(flags.own_prefix, site);
    if (!scope) {
      return bad_input("--own must be NAMESPACE/CLUSTER, or several of them with commas");
    }
    own.scopes.push_back(std::move(*scope));
  }
  if (!flags.expected_since.empty()) {
    const auto since = parse_rfc3339(flags.expected_since);
    if (!since.ok()) {
      return bad_input("--expected-since must be a time such as 2027-01-15T03:00:00Z");
    }
    own.expected_since = *since;
  }
  return own;
}

}  // namespace

Result<RestoreInputs> make_inputs(const RestoreFlags& flags,
                                  LoginInputs login,
                                  std::shared_ptr<const std::string> ca_pem) {
  if (const auto error = missing(flags)) {
    return *error;
  }
  auto servers = make_servers(flags.servers, ca_pem);
  RETURN_IF_ERROR(servers);
  auto selection = make_selection(flags);
  RETURN_IF_ERROR(selection);
  auto own = make_own(flags);
  RETURN_IF_ERROR(own);
  if (!flags.expected_digest.empty() && !snapshot::is_digest(flags.expected_digest)) {
    return bad_input("--expected-digest must be \"sha256:\" and 64 hex digits");
  }
  const auto deadline = parse_rfc3339(flags.deadline);
  if (!deadline.ok()) {
    return bad_input("--deadline: " + flags.deadline +
                     " is not a time such as 2027-01-15T03:00:00Z");
  }
  const auto timeout = parse_timeout(flags.timeout);
  RETURN_IF_ERROR(timeout);
  return RestoreInputs{.operation = flags.operation,
                       .request = {flags.servers.ns, flags.request},
                       .ns = flags.servers.ns,
                       .cluster = flags.servers.cluster,
                       .servers = std::move(servers).value(),
                       .login = std::move(login),
                       .key = flags.key,
                       .expected = {flags.expected_digest,
                                    flags.expected_size,
                                    flags.expected_cluster_id,
                                    flags.expected_version,
                                    flags.largest_size},
                       .force = flags.force,
                       .deadline = deadline.value(),
                       .pod_name = flags.pod_name,
                       .pod_uid = flags.pod_uid,
                       .scratch = flags.scratch,
                       .timeout = timeout.value(),
                       .audit = flags.audit,
                       .select = std::move(selection).value(),
                       .for_reader = flags.for_reader,
                       .own = std::move(own).value(),
                       .seal_keys = comma_separated(flags.seal_keys),
                       .path_prefix = flags.store.path_prefix,
                       .into_empty = flags.into_empty,
                       .volume_size = flags.volume_size,
                       .refuses_copies = flags.refuses_copies};
}

Result<RestoreInputs> read_inputs(const RestoreFlags& flags) {
  auto login = read_login(flags.login);
  RETURN_IF_ERROR(login);
  auto roots = read_roots(flags.servers);
  RETURN_IF_ERROR(roots);
  return make_inputs(flags, std::move(login).value(), std::move(roots).value());
}

RestoreReport bad_input(const RestoreFlags& flags, const Error& error) {
  RestoreReport report;
  report.operation = flags.operation;
  report.failure = RestoreFailure::Config;
  report.reason = error.shown_reason();
  report.message = error.message;
  return report;
}

}  // namespace baokeeper::job
