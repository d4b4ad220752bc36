#include "baokeeper/bao/api_client.hpp"

#include "codec.hpp"
#include "list_keys.hpp"

#include "baokeeper/base/server_report.hpp"

#include <algorithm>

namespace baokeeper::bao {
namespace {

// PUT sys/init takes 1 to 9 s on an idle machine, depending on performance_multiplier.
constexpr std::chrono::seconds kInitTimeout{30};
constexpr std::chrono::seconds kUnsealTimeout{20};
// A server begins to send within a second, also with 200 MB of data; a busy one gets its time.
constexpr std::chrono::seconds kSnapshotTimeout{60};
// The server takes the bytes as fast as it can write them, and checks all of them before it
// answers. It stops by itself after an hour.
constexpr std::chrono::minutes kRestoreTimeout{65};
constexpr std::chrono::seconds kPaddingTimeout{30};
// A large RSA key takes many seconds, and an answer that comes too late is lost.
constexpr std::chrono::seconds kGenerateTimeout{60};
// The server reads every token before it lists the first, and gives up after 90 s by default.
constexpr std::chrono::minutes kListTimeout{4};
constexpr std::size_t kLongestRefusal = 64u << 10;

/// A short body as a whole, cut where it is longer.
async::Task<Result<Answer>> whole(StreamedAnswer answer) {
  std::string text;
  while (text.size() < kLongestRefusal) {
    const Result<std::string> piece = co_await answer.body->next();
    CO_RETURN_IF_ERROR(piece);
    if (piece->empty()) {
      break;
    }
    text += *piece;
  }
  co_return Answer{answer.status, Sensitive<std::string>(std::move(text))};
}

Request read(Endpoint at, std::string path, Token token = {}) {
  return {.at = std::move(at), .verb = "GET", .path = std::move(path), .token = std::move(token)};
}

Request write(Endpoint at, std::string verb, std::string path, Token token, std::string body) {
  return {.at = std::move(at),
          .verb = std::move(verb),
          .path = std::move(path),
          .token = std::move(token),
          .body = Sensitive<std::string>(std::move(body)),
          .mutating = true};
}

template <class T>
async::Task<Result<T>> ask(Transport& via, Request request, Result<T> (*decode)(const Answer&)) {
  const auto answer = co_await via.send(std::move(request));
  CO_RETURN_IF_ERROR(answer);
  co_return decode(*answer);
}

}  // namespace

async::Task<Result<Health>> ApiClient::health(Endpoint at) {
  return ask(transport_, read(std::move(at), "sys/health"), decode_health);
}

async::Task<Result<LeaderStatus>> ApiClient::leader(Endpoint at) {
  return ask(transport_, read(std::move(at), "sys/leader"), decode_leader);
}

async::Task<Result<InitResponse>> ApiClient::initialize(Endpoint at, InitRequest wanted) {
  auto request = write(std::move(at), "PUT", "sys/init", {}, encode(wanted));
  request.timeout = kInitTimeout;
  return ask(transport_, std::move(request), decode_init);
}

async::Task<Result<RaftConfiguration>> ApiClient::raft_configuration(Endpoint at, Token token) {
  auto request = read(std::move(at), "sys/storage/raft/configuration", std::move(token));
  return ask(transport_, std::move(request), decode_raft_configuration);
}

async::Task<Result<AutopilotState>> ApiClient::autopilot_state(Endpoint at, Token token) {
  auto request = read(std::move(at), "sys/storage/raft/autopilot/state", std::move(token));
  return ask(transport_, std::move(request), decode_autopilot_state);
}

async::Task<Result<AutopilotConfiguration>> ApiClient::autopilot_configuration(Endpoint at,
                                                                               Token token) {
  auto request = read(std::move(at), "sys/storage/raft/autopilot/configuration", std::move(token));
  return ask(transport_, std::move(request), decode_autopilot_configuration);
}

async::Task<Result<Done>> ApiClient::configure_autopilot(Endpoint at,
                                                         Token token,
                                                         AutopilotConfiguration wanted) {
  auto request = write(std::move(at),
                       "POST",
                       "sys/storage/raft/autopilot/configuration",
                       std::move(token),
                       encode(wanted));
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<Login>> ApiClient::login_jwt(Endpoint at,
                                                std::string mount,
                                                std::string role,
                                                Sensitive<std::string> jwt) {
  auto request =
      write(std::move(at), "POST", "auth/" + mount + "/login", {}, encode_login(role, jwt));
  return ask(transport_, std::move(request), decode_login);
}

async::Task<Result<Done>> ApiClient::configure_jwt(Endpoint at,
                                                   Token token,
                                                   std::string mount,
                                                   JwtIssuer wanted) {
  auto request =
      write(std::move(at), "POST", "auth/" + mount + "/config", std::move(token), encode(wanted));
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<Done>> ApiClient::write_policy(Endpoint at,
                                                  Token token,
                                                  std::string name,
                                                  std::string policy) {
  auto request = write(std::move(at),
                       "POST",
                       "sys/policies/acl/" + name,
                       std::move(token),
                       boost::json::serialize(boost::json::object{{"policy", policy}}));
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<Done>> ApiClient::lookup_self(Endpoint at, Token token) {
  auto request = read(std::move(at), "auth/token/lookup-self", std::move(token));
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<Done>> ApiClient::read_padding(Endpoint at, Token token, std::size_t padding) {
  std::string body = R"({"paths":["sys/storage/raft/snapshot"])";
  body.append(padding, ' ').append("}");
  auto request =
      write(std::move(at), "POST", "sys/capabilities-self", std::move(token), std::move(body));
  request.mutating = false;
  request.timeout = kPaddingTimeout;
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<Done>> ApiClient::serves(Endpoint at) {
  return ask(transport_, read(std::move(at), std::string(kAuditedPath)), decode_done);
}

async::Task<Result<Done>> ApiClient::test_seal(Endpoint at) {
  auto request = write(std::move(at),
                       "PUT",
                       "sys/storage/raft/bootstrap/challenge",
                       {},
                       encode_server_id(kSealCheckId));
  request.mutating = false;
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<std::int64_t>> ApiClient::count_leases(Endpoint at, Token token) {
  return ask(transport_, read(std::move(at), "sys/metrics", std::move(token)), decode_lease_count);
}

async::Task<Result<Measurements>> ApiClient::measurements(Endpoint at, Token token) {
  return ask(transport_, read(std::move(at), "sys/metrics", std::move(token)), decode_measurements);
}

async::Task<Result<bool>> ApiClient::lacks_setup(Endpoint at) {
  auto request = read(std::move(at), "sys/host-info");
  request.ns = kUnknownNamespace;
  const auto answer = co_await transport_.send(std::move(request));
  CO_RETURN_IF_ERROR(answer);
  if (answer->status == 429) {
    co_return error_from_answer(*answer);  // a quota has answered
  }
  // Any other answer counts for the server: a version that answers differently must not stop every
  // restart, and the pod of one that forwards reads reports its trial start.
  co_return answer->status == 400 &&
      answer->body.reveal().find("cannot forward local-only request") != std::string::npos;
}

async::Task<Result<std::vector<FileSystem>>> ApiClient::file_systems(Endpoint at, Token token) {
  auto request = read(std::move(at), "sys/host-info", std::move(token));
  return ask(transport_, std::move(request), decode_file_systems);
}

async::Task<Result<VersionHistory>> ApiClient::version_history(Endpoint at, Token token) {
  auto request = read(std::move(at), "sys/version-history?list=true", std::move(token));
  return ask(transport_, std::move(request), decode_version_history);
}

async::Task<Result<Done>> ApiClient::join(Endpoint at, JoinRequest wanted) {
  auto request = write(std::move(at), "PUT", "sys/storage/raft/join", {}, encode(wanted));
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<Done>> ApiClient::step_down(Endpoint at, Token token) {
  auto request = write(std::move(at), "PUT", "sys/step-down", std::move(token), {});
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<Done>> ApiClient::remove_peer(Endpoint at, Token token, std::string node_id) {
  return post_server_id(
      std::move(at), std::move(token), "sys/storage/raft/remove-peer", std::move(node_id));
}

async::Task<Result<Done>> ApiClient::promote(Endpoint at, Token token, std::string node_id) {
  return post_server_id(
      std::move(at), std::move(token), "sys/storage/raft/promote", std::move(node_id));
}

async::Task<Result<Done>> ApiClient::demote(Endpoint at, Token token, std::string node_id) {
  return post_server_id(
      std::move(at), std::move(token), "sys/storage/raft/demote", std::move(node_id));
}

async::Task<Result<std::vector<Mount>>> ApiClient::secret_mounts(Endpoint at,
                                                                 Token token,
                                                                 std::string ns) {
  return mounts(std::move(at), std::move(token), "sys/mounts", std::move(ns));
}

async::Task<Result<std::vector<Mount>>> ApiClient::auth_mounts(Endpoint at,
                                                               Token token,
                                                               std::string ns) {
  return mounts(std::move(at), std::move(token), "sys/auth", std::move(ns));
}

async::Task<Result<std::vector<Mount>>> ApiClient::mounts(Endpoint at,
                                                          Token token,
                                                          std::string path,
                                                          std::string ns) {
  auto request = read(std::move(at), std::move(path), std::move(token));
  request.ns = std::move(ns);
  return ask(transport_, std::move(request), decode_mounts);
}

async::Task<Result<std::vector<std::string>>> ApiClient::namespaces(Endpoint at, Token token) {
  auto scanned =
      co_await ask(transport_, read(at, "sys/namespaces?scan=true", token), decode_namespaces);
  if (!scanned.is(ErrorKind::Forbidden)) {
    co_return scanned;
  }
  // The usual policy of an administrator is older than scan, so this asks level by level.
  std::vector<std::string> found;
  for (std::vector<std::string> waiting(1); !waiting.empty();) {
    auto request = read(at, "sys/namespaces?list=true", token);
    request.ns = std::move(waiting.back());
    waiting.pop_back();
    const std::string parent = request.ns.empty() ? "" : request.ns + "/";
    const auto listed = co_await ask(transport_, std::move(request), decode_namespaces);
    CO_RETURN_IF_ERROR(listed);
    for (const std::string& name : *listed) {
      found.push_back(parent + name);
      waiting.push_back(found.back());
    }
  }
  std::ranges::sort(found);
  co_return found;
}

async::Task<Result<PluginCatalog>> ApiClient::plugin_catalog(Endpoint at, Token token) {
  auto request = read(std::move(at), "sys/plugins/catalog", std::move(token));
  return ask(transport_, std::move(request), decode_plugin_catalog);
}

async::Task<Result<PluginRegistration>> ApiClient::plugin_registration(Endpoint at,
                                                                       Token token,
                                                                       CatalogEntry entry) {
  auto request = read(std::move(at), plugin_path(entry), std::move(token));
  return ask(transport_, std::move(request), decode_plugin_registration);
}

async::Task<Result<SealStatus>> ApiClient::seal_status(Endpoint at) {
  return ask(transport_, read(std::move(at), "sys/seal-status"), decode_seal_status);
}

async::Task<Result<SealStatus>> ApiClient::unseal(Endpoint at,
                                                  Sensitive<std::string> key,
                                                  bool migrate) {
  auto request = write(std::move(at), "PUT", "sys/unseal", {}, encode_recovery_key(key, migrate));
  request.timeout = kUnsealTimeout;
  return ask(transport_, std::move(request), decode_seal_status);
}

async::Task<Result<std::vector<AuditDevice>>> ApiClient::audit_devices(Endpoint at, Token token) {
  return ask(transport_, read(std::move(at), "sys/audit", std::move(token)), decode_audit_devices);
}

async::Task<Result<std::vector<Capabilities>>> ApiClient::capabilities(
    Endpoint at, Token token, std::vector<std::string> paths) {
  std::string body =
      boost::json::serialize(boost::json::object{{"paths", boost::json::value_from(paths)}});
  auto request =
      write(std::move(at), "POST", "sys/capabilities-self", std::move(token), std::move(body));
  request.mutating = false;
  const auto answer = co_await transport_.send(std::move(request));
  CO_RETURN_IF_ERROR(answer);
  co_return decode_capabilities(*answer, paths);
}

async::Task<Result<boost::json::object>> ApiClient::read_at(Endpoint at,
                                                            Token token,
                                                            std::string path,
                                                            std::string ns) {
  auto request = read(std::move(at), std::move(path), std::move(token));
  request.ns = std::move(ns);
  return ask(transport_, std::move(request), decode_data);
}

async::Task<Result<Done>> ApiClient::write_at(Endpoint at,
                                              Token token,
                                              std::string path,
                                              boost::json::object body) {
  auto request =
      write(std::move(at), "POST", std::move(path), std::move(token), boost::json::serialize(body));
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<boost::json::object>> ApiClient::ask_at(Endpoint at,
                                                           Token token,
                                                           std::string path,
                                                           boost::json::object body) {
  auto request =
      write(std::move(at), "POST", std::move(path), std::move(token), boost::json::serialize(body));
  request.timeout = kGenerateTimeout;
  const auto answer = co_await transport_.send(std::move(request));
  CO_RETURN_IF_ERROR(answer);
  const Result<Done> done = decode_done(*answer);
  CO_RETURN_IF_ERROR(done);
  // The write has had its effect, also where the answer is empty or no JSON.
  boost::system::error_code failed;
  boost::json::value whole = boost::json::parse(answer->body.reveal(), failed);
  co_return whole.is_object() ? std::move(whole.get_object()) : boost::json::object();
}

async::Task<Result<Done>> ApiClient::list_at(Endpoint at,
                                             Token token,
                                             std::string path,
                                             KeySink sink) {
  auto request = read(std::move(at), std::move(path), std::move(token));
  request.timeout = kListTimeout;
  auto opened = co_await transport_.open(std::move(request));
  CO_RETURN_IF_ERROR(opened);
  if (opened->status == 200) {
    co_return co_await read_keys(*opened->body, std::move(sink));
  }
  const auto refusal = co_await whole(std::move(*opened));
  co_return refusal.ok() ? error_from_answer(*refusal) : refusal.error();
}

async::Task<Result<Done>> ApiClient::delete_at(Endpoint at, Token token, std::string path) {
  auto request = write(std::move(at), "DELETE", std::move(path), std::move(token), {});
  return ask(transport_, std::move(request), decode_done);
}

async::Task<Result<boost::json::object>> ApiClient::schema_at(Endpoint at,
                                                              Token token,
                                                              std::string path) {
  auto request = read(std::move(at), std::move(path) + "?help=1", std::move(token));
  return ask(transport_, std::move(request), decode_schema);
}

async::Task<Result<std::unique_ptr<Stream>>> ApiClient::snapshot(Endpoint at, Token token) {
  auto request = read(std::move(at), "sys/storage/raft/snapshot", std::move(token));
  request.timeout = kSnapshotTimeout;
  auto opened = co_await transport_.open(std::move(request));
  CO_RETURN_IF_ERROR(opened);
  if (opened->status == 200) {
    co_return std::move(opened->body);
  }
  auto reading = whole(std::move(*opened));
  const auto refusal = co_await std::move(reading);
  co_return refusal.ok() ? error_from_answer(*refusal) : refusal.error();
}

async::Task<Result<Done>> ApiClient::restore(
    Endpoint at, Token token, Stream& snapshot, std::uint64_t size, bool force) {
  auto request = write(std::move(at),
                       "POST",
                       force ? "sys/storage/raft/snapshot-force" : "sys/storage/raft/snapshot",
                       std::move(token),
                       {});
  request.timeout = kRestoreTimeout;
  const auto answer = co_await transport_.upload(std::move(request), snapshot, size);
  CO_RETURN_IF_ERROR(answer);
  co_return decode_done(*answer);
}

async::Task<Result<Done>> ApiClient::post_server_id(Endpoint at,
                                                    Token token,
                                                    std::string path,
                                                    std::string node_id) {
  auto request =
      write(std::move(at), "POST", std::move(path), std::move(token), encode_server_id(node_id));
  return ask(transport_, std::move(request), decode_done);
}

}  // namespace baokeeper::bao
