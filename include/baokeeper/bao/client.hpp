// Interface. The OpenBao API as the operator uses it. Implementations: HttpClient (the real one)
// and sim::BaoClient (tests). Answers are those measured in the contract suite. Nothing here
// follows a redirect: 307 means "no leader here" (ErrorKind::NoLeader). Writes whose answer was
// lost give ErrorKind::Unknown. Tokens and keys live in Secret<> values and reach no log. Reactor
// thread only.
#pragma once

#include "baokeeper/async/task.hpp"
#include "baokeeper/bao/stream.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <boost/json.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::bao {

/// Where one server answers. Dialled by address, verified by server_name.
struct Endpoint {
  std::string address;  // IP literal or host name
  std::uint16_t port = 8200;
  bool tls = true;
  std::string server_name;                    // SNI and the name to verify; "" = address
  std::shared_ptr<const std::string> ca_pem;  // the only trusted roots; null = system roots
  std::string cluster;                        // "ns/name": connections are pooled and limited by it

  /// "https://10.0.0.7:8200 (c-0)" for messages.
  std::string text() const;
};

/// GET sys/health, whatever the status code. Source: contract suite, "health".
struct Health {
  bool initialized = false;
  bool sealed = true;
  bool standby = true;
  std::string version;
  std::string cluster_id;  // "" while sealed
  std::string cluster_name;
  int http_status = 0;                     // 200 active, 429 standby, 501 uninitialized, 503 sealed
  std::chrono::sys_seconds server_time{};  // by its own clock

  bool active() const { return http_status == 200 && !standby && !sealed; }
  bool unsealed() const { return initialized && !sealed; }
};

/// GET sys/leader. On a standby is_self is false; leader_address may be stale (a dead leader's)
/// until the next election ends.
struct LeaderStatus {
  bool is_self = false;
  std::string leader_address;
  std::uint64_t committed_index = 0;
  std::uint64_t applied_index = 0;  // the server's own
  /// Since when it leads, by its own clock. Nothing on a standby.
  std::optional<std::chrono::system_clock::time_point> active_since;
  std::string cluster_address{};  // the leader's, on which Raft reaches it
};

struct InitRequest {
  int recovery_shares = 1;
  int recovery_threshold = 1;
};

struct InitResponse {
  Sensitive<std::string> root_token;
  std::vector<Sensitive<std::string>> recovery_keys;  // base64
};

/// PUT sys/storage/raft/join. The server trusts `leader_ca` alone ("" = the system's roots) and
/// verifies the host of the address.
struct JoinRequest {
  std::string leader_address;  // "https://host:8200"
  std::string leader_ca;       // PEM
  bool non_voter = false;
};

struct RaftServer {
  std::string node_id;
  std::string address;  // "host:8201"
  bool leader = false;
  bool voter = false;
};

/// GET sys/storage/raft/configuration. Trust it only when one server has leader=true: without
/// quorum it is a local copy.
struct RaftConfiguration {
  std::vector<RaftServer> servers;
  const RaftServer* leader() const;
  const RaftServer* find(std::string_view node_id) const;
};

struct AutopilotServer {
  std::string id;
  bool healthy = false;
  std::string status;  // "leader", "voter", "non-voter"
  std::string wanted;  // "voter", "non-voter": what autopilot will make of it at a tick
  std::uint64_t last_index = 0;
};

struct AutopilotState {
  bool healthy = false;
  int failure_tolerance = 0;
  std::string leader;
  std::vector<std::string> voters;
  std::vector<AutopilotServer> servers;
};

/// Only members that are set are sent. Durations are Go text ("10s"). Source: contract suite,
/// "autopilot configuration".
struct AutopilotConfiguration {
  std::optional<bool> cleanup_dead_servers;
  std::optional<std::string> dead_server_last_contact_threshold;
  std::optional<std::string> last_contact_threshold;
  std::optional<std::int64_t> max_trailing_logs;
  std::optional<std::int64_t> min_quorum;
  std::optional<std::string> server_stabilization_time;
  bool operator==(const AutopilotConfiguration&) const = default;
};

/// Whose tokens a JWT mount believes.
struct JwtIssuer {
  std::string issuer;             // what the tokens must name
  std::vector<std::string> keys;  // public keys, PEM
};

/// LIST sys/version-history. A version is listed once it has been leader: then no earlier minor
/// version can become active any more.
struct VersionHistory {
  std::vector<std::string> versions;  // oldest first, as the server lists them
};

/// One mount of GET sys/mounts or sys/auth. A built-in plugin runs as "v<server>+builtin.bao" and
/// has no version of its own; "" as running version: the server knows no such plugin (any more),
/// and the mount answers nothing.
struct Mount {
  std::string path;  // "kv/", within its namespace
  std::string type;
  std::string plugin_version;  // of an external plugin
  std::string running_plugin_version;
};

/// GET sys/plugins/catalog: what this server can mount, built in or registered.
struct CatalogEntry {
  std::string name;
  std::string type;     // "auth", "secret", "database"
  std::string version;  // "" of an external plugin registered without one
  bool builtin = false;
};
struct PluginCatalog {
  std::vector<CatalogEntry> entries;
  bool has(std::string_view type, std::string_view name) const;
};

/// GET sys/plugins/catalog/TYPE/NAME, which takes sudo. The list does not have these.
struct PluginRegistration {
  std::string command = {};  // file in the plugin directory
  bool declarative = false;  // a leader registered it from its configuration; else a person did
  bool oci = false;          // the file is a download
};

/// GET sys/seal-status, whatever the state.
struct SealStatus {
  std::string type;  // "static", "shamir", "awskms", ...
  bool initialized = false;
  bool sealed = true;
  std::string version;
  /// It was started with two seals, and opens with recovery keys alone.
  bool migration = false;
  int threshold = 0;  // how many keys it takes
  int progress = 0;   // of them given so far
};

/// One device of GET sys/audit.
struct AuditDevice {
  std::string path;  // "file/"
  std::string type;
  std::string file_path;  // of type file
};

/// What a token may do at a path: "read", "update", "sudo", ..., or "root".
struct Capabilities {
  std::string path;
  std::vector<std::string> granted;

  bool has(std::string_view capability) const;
};

using KeySink = std::function<void(std::string_view)>;

/// A file system that a server sees.
struct FileSystem {
  std::string path;             // where it is mounted
  std::uint64_t total = 0;      // bytes that the server could ever use
  std::uint64_t available = 0;  // of those
};

/// One gauge or counter of GET sys/metrics.
struct Measurement {
  std::string name;  // begins with the server's prefix, and may have its host name
  double value = 0;  // of a counter: the sum within the interval
  boost::json::object labels{};
};

/// What a server measured in its last complete interval of ten seconds.
struct Measurements {
  std::string interval;  // when that began; equal for two answers about the same one
  std::vector<Measurement> gauges;
  std::vector<Measurement> counters;
};

using Token = Sensitive<std::string>;

struct Login {
  Token token;
  std::chrono::seconds lease{0};
  std::vector<std::string> policies;
  std::string type;       // "service": the server has it in its data; "batch": it has not
  std::int64_t uses = 0;  // it is dead after so many requests; 0: any number
};

class Client {
 public:
  virtual ~Client() = default;

  virtual async::Task<Result<Health>> health(Endpoint at) = 0;
  virtual async::Task<Result<LeaderStatus>> leader(Endpoint at) = 0;
  /// PUT sys/init; takes up to 10 s. Invalid when already initialized. Unknown when the answer was
  /// lost.
  virtual async::Task<Result<InitResponse>> initialize(Endpoint at, InitRequest request) = 0;
  virtual async::Task<Result<RaftConfiguration>> raft_configuration(Endpoint at, Token token) = 0;
  virtual async::Task<Result<AutopilotState>> autopilot_state(Endpoint at, Token token) = 0;
  virtual async::Task<Result<AutopilotConfiguration>> autopilot_configuration(Endpoint at,
                                                                              Token token) = 0;
  /// POST; a commit in the Raft log even when nothing changes.
  virtual async::Task<Result<Done>> configure_autopilot(Endpoint at,
                                                        Token token,
                                                        AutopilotConfiguration wanted) = 0;
  /// POST auth/<mount>/login. Invalid (400) when role, audience, subject or signature do not fit;
  /// Forbidden when the mount is unknown.
  virtual async::Task<Result<Login>> login_jwt(Endpoint at,
                                               std::string mount,
                                               std::string role,
                                               Sensitive<std::string> jwt) = 0;
  /// POST auth/<mount>/config; what is not given here falls back to its default.
  virtual async::Task<Result<Done>> configure_jwt(Endpoint at,
                                                  Token token,
                                                  std::string mount,
                                                  JwtIssuer wanted) = 0;
  /// POST sys/policies/acl/<name>: the whole policy, in HCL. Forbidden where the token may not.
  virtual async::Task<Result<Done>> write_policy(Endpoint at,
                                                 Token token,
                                                 std::string name,
                                                 std::string policy) = 0;
  /// GET auth/token/lookup-self. Forbidden when the token is dead.
  virtual async::Task<Result<Done>> lookup_self(Endpoint at, Token token) = 0;
  /// POST sys/capabilities-self with `padding` spaces in its body, which the server reads and
  /// ignores: how long that takes tells how fast a body reaches it.
  virtual async::Task<Result<Done>> read_padding(Endpoint at, Token token, std::size_t padding) = 0;
  /// Whether a server that says that it is healthy serves clients, too: a question that needs no
  /// token and goes the way of theirs. ServerError: it does not, as when it can write no audit log.
  virtual async::Task<Result<Done>> serves(Endpoint at) = 0;
  /// Whether the leader can encrypt with its seal: it does so for a join challenge, which needs no
  /// token and is not stored. ServerError: it cannot, or it can write no audit log.
  virtual async::Task<Result<Done>> test_seal(Endpoint at) = 0;
  /// GET sys/metrics at the leader: its gauge of leases, tokens among them. NotFound in its first
  /// seconds, and where a filter hides the gauge.
  virtual async::Task<Result<std::int64_t>> count_leases(Endpoint at, Token token) = 0;
  /// GET sys/metrics, whole. It needs no telemetry in the configuration.
  virtual async::Task<Result<Measurements>> measurements(Endpoint at, Token token) = 0;
  /// Whether an unsealed server of 2.6 or later has not completed its setup after unsealing: it
  /// then answers no request itself. Needs no token and no leader, and is not audited.
  virtual async::Task<Result<bool>> lacks_setup(Endpoint at) = 0;
  /// GET sys/host-info: the file systems on devices, of this very server. One of the network or in
  /// memory is not among them.
  virtual async::Task<Result<std::vector<FileSystem>>> file_systems(Endpoint at, Token token) = 0;
  /// LIST sys/version-history.
  virtual async::Task<Result<VersionHistory>> version_history(Endpoint at, Token token) = 0;
  /// PUT sys/storage/raft/join at the server that is to join, with retries of its own: Done only
  /// means that it goes on trying. A server that has data already answers Done and does nothing.
  virtual async::Task<Result<Done>> join(Endpoint at, JoinRequest request) = 0;
  /// PUT sys/step-down. Never send it to a server that was not read as active in the same step: a
  /// standby forwards it.
  virtual async::Task<Result<Done>> step_down(Endpoint at, Token token) = 0;
  /// POST sys/storage/raft/remove-peer. 204 even for an unknown id: read the configuration back.
  virtual async::Task<Result<Done>> remove_peer(Endpoint at, Token token, std::string node_id) = 0;
  virtual async::Task<Result<Done>> promote(Endpoint at, Token token, std::string node_id) = 0;
  virtual async::Task<Result<Done>> demote(Endpoint at, Token token, std::string node_id) = 0;
  /// GET sys/storage/raft/snapshot, once its first bytes are on their way. Any unsealed server
  /// answers, from its own data. Nothing in the answer says that it is whole: see
  /// snapshot::ContainerCheck.
  virtual async::Task<Result<std::unique_ptr<Stream>>> snapshot(Endpoint at, Token token) = 0;

  /// POST sys/storage/raft/snapshot, or with `force` snapshot-force, which does not look whether
  /// the seal fits. Never sent to a server that was not read as active just before: a standby
  /// answers Done, restores nothing and seals itself for good. Done only means that the server has
  /// begun. `snapshot` gives exactly `size` bytes and outlives the call. Sent once at most:
  /// Unreachable: not a byte has left; Unknown: some may have.
  virtual async::Task<Result<Done>> restore(
      Endpoint at, Token token, Stream& snapshot, std::uint64_t size, bool force) = 0;

  // What a version may have removed. `ns` is a namespace's path ("team/sub"), "" the root; NotFound
  // when there is no such namespace.

  /// GET sys/mounts: secret engines, the server's own among them.
  virtual async::Task<Result<std::vector<Mount>>> secret_mounts(Endpoint at,
                                                                Token token,
                                                                std::string ns) = 0;
  /// GET sys/auth.
  virtual async::Task<Result<std::vector<Mount>>> auth_mounts(Endpoint at,
                                                              Token token,
                                                              std::string ns) = 0;
  /// SCAN sys/namespaces: the paths of all namespaces below the root, without the slash at the end,
  /// sorted.
  virtual async::Task<Result<std::vector<std::string>>> namespaces(Endpoint at, Token token) = 0;
  virtual async::Task<Result<PluginCatalog>> plugin_catalog(Endpoint at, Token token) = 0;
  virtual async::Task<Result<SealStatus>> seal_status(Endpoint at) = 0;
  /// PUT sys/unseal: one unseal key, or one recovery key of a server with two seals. `migrate`: as
  /// its status says; with the wrong word it refuses the key. A server that joins others answers
  /// the last key once it is in; with wrong keys it never does, and answers nothing any more.
  virtual async::Task<Result<SealStatus>> unseal(Endpoint at,
                                                 Sensitive<std::string> key,
                                                 bool migrate) = 0;
  /// GET sys/audit.
  virtual async::Task<Result<std::vector<AuditDevice>>> audit_devices(Endpoint at, Token token) = 0;
  /// POST sys/capabilities-self; changes nothing.
  virtual async::Task<Result<std::vector<Capabilities>>> capabilities(
      Endpoint at, Token token, std::vector<std::string> paths) = 0;
  /// POST of `body` to any path below /v1/: for what is written once, as the operator's own login.
  virtual async::Task<Result<Done>> write_at(Endpoint at,
                                             Token token,
                                             std::string path,
                                             boost::json::object body) = 0;
  /// The same, for whoever needs the answer: gives its whole body, which may have secrets.
  virtual async::Task<Result<boost::json::object>> ask_at(Endpoint at,
                                                          Token token,
                                                          std::string path,
                                                          boost::json::object body) = 0;
  /// A list of any length: `sink` gets each key as it arrives. `path` ends with its query. Once the
  /// answer has begun it has no deadline of its own.
  virtual async::Task<Result<Done>> list_at(Endpoint at,
                                            Token token,
                                            std::string path,
                                            KeySink sink) = 0;
  /// DELETE of any path below /v1/. What is not there counts as deleted.
  virtual async::Task<Result<Done>> delete_at(Endpoint at, Token token, std::string path) = 0;
  /// The server's OpenAPI document of that one path. NotFound where nothing serves it.
  virtual async::Task<Result<boost::json::object>> schema_at(Endpoint at,
                                                             Token token,
                                                             std::string path) = 0;
  /// GET of any path below /v1/ in namespace `ns`; gives the answer's `data`. For the settings of
  /// mounts, and for what a manifest declares.
  virtual async::Task<Result<boost::json::object>> read_at(Endpoint at,
                                                           Token token,
                                                           std::string path,
                                                           std::string ns) = 0;
  virtual async::Task<Result<PluginRegistration>> plugin_registration(Endpoint at,
                                                                      Token token,
                                                                      CatalogEntry entry) = 0;
};

}  // namespace baokeeper::bao
