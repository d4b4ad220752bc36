#include "baokeeper/bao/fenced_client.hpp"

namespace baokeeper::bao {
namespace {

Error not_leading() {
  return make_error(
      ErrorKind::Cancelled, "this process does not lead, so it changes nothing", "NotLeading");
}

}  // namespace

// What changes something is a coroutine of its own: the gate is asked when the call starts, not
// when its Task is made.

async::Task<Result<Health>> FencedClient::health(Endpoint at) {
  return inner_.health(std::move(at));
}

async::Task<Result<LeaderStatus>> FencedClient::leader(Endpoint at) {
  return inner_.leader(std::move(at));
}

async::Task<Result<InitResponse>> FencedClient::initialize(Endpoint at, InitRequest request) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.initialize(std::move(at), request);
}

async::Task<Result<RaftConfiguration>> FencedClient::raft_configuration(Endpoint at, Token token) {
  return inner_.raft_configuration(std::move(at), std::move(token));
}

async::Task<Result<AutopilotState>> FencedClient::autopilot_state(Endpoint at, Token token) {
  return inner_.autopilot_state(std::move(at), std::move(token));
}

async::Task<Result<AutopilotConfiguration>> FencedClient::autopilot_configuration(Endpoint at,
                                                                                  Token token) {
  return inner_.autopilot_configuration(std::move(at), std::move(token));
}

async::Task<Result<Done>> FencedClient::configure_autopilot(Endpoint at,
                                                            Token token,
                                                            AutopilotConfiguration wanted) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.configure_autopilot(std::move(at), std::move(token), std::move(wanted));
}

async::Task<Result<Login>> FencedClient::login_jwt(Endpoint at,
                                                   std::string mount,
                                                   std::string role,
                                                   Sensitive<std::string> jwt) {
  return inner_.login_jwt(std::move(at), std::move(mount), std::move(role), std::move(jwt));
}

async::Task<Result<Done>> FencedClient::configure_jwt(Endpoint at,
                                                      Token token,
                                                      std::string mount,
                                                      JwtIssuer wanted) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.configure_jwt(
      std::move(at), std::move(token), std::move(mount), std::move(wanted));
}

async::Task<Result<Done>> FencedClient::write_policy(Endpoint at,
                                                     Token token,
                                                     std::string name,
                                                     std::string policy) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.write_policy(
      std::move(at), std::move(token), std::move(name), std::move(policy));
}

async::Task<Result<Done>> FencedClient::lookup_self(Endpoint at, Token token) {
  return inner_.lookup_self(std::move(at), std::move(token));
}

async::Task<Result<Done>> FencedClient::read_padding(Endpoint at,
                                                     Token token,
                                                     std::size_t padding) {
  return inner_.read_padding(std::move(at), std::move(token), padding);
}

async::Task<Result<Done>> FencedClient::serves(Endpoint at) { return inner_.serves(std::move(at)); }

async::Task<Result<Done>> FencedClient::test_seal(Endpoint at) {
  return inner_.test_seal(std::move(at));
}

async::Task<Result<std::int64_t>> FencedClient::count_leases(Endpoint at, Token token) {
  return inner_.count_leases(std::move(at), std::move(token));
}

async::Task<Result<Measurements>> FencedClient::measurements(Endpoint at, Token token) {
  return inner_.measurements(std::move(at), std::move(token));
}

async::Task<Result<bool>> FencedClient::lacks_setup(Endpoint at) {
  return inner_.lacks_setup(std::move(at));
}

async::Task<Result<std::vector<FileSystem>>> FencedClient::file_systems(Endpoint at, Token token) {
  return inner_.file_systems(std::move(at), std::move(token));
}

async::Task<Result<VersionHistory>> FencedClient::version_history(Endpoint at, Token token) {
  return inner_.version_history(std::move(at), std::move(token));
}

async::Task<Result<Done>> FencedClient::join(Endpoint at, JoinRequest request) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.join(std::move(at), std::move(request));
}

async::Task<Result<Done>> FencedClient::step_down(Endpoint at, Token token) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.step_down(std::move(at), std::move(token));
}

async::Task<Result<Done>> FencedClient::remove_peer(Endpoint at, Token token, std::string node_id) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.remove_peer(std::move(at), std::move(token), std::move(node_id));
}

async::Task<Result<Done>> FencedClient::promote(Endpoint at, Token token, std::string node_id) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.promote(std::move(at), std::move(token), std::move(node_id));
}

async::Task<Result<Done>> FencedClient::demote(Endpoint at, Token token, std::string node_id) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.demote(std::move(at), std::move(token), std::move(node_id));
}

async::Task<Result<std::unique_ptr<Stream>>> FencedClient::snapshot(Endpoint at, Token token) {
  return inner_.snapshot(std::move(at), std::move(token));
}

async::Task<Result<Done>> FencedClient::restore(
    Endpoint at, Token token, Stream& snapshot, std::uint64_t size, bool force) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.restore(std::move(at), std::move(token), snapshot, size, force);
}

async::Task<Result<std::vector<Mount>>> FencedClient::secret_mounts(Endpoint at,
                                                                    Token token,
                                                                    std::string ns) {
  return inner_.secret_mounts(std::move(at), std::move(token), std::move(ns));
}

async::Task<Result<std::vector<Mount>>> FencedClient::auth_mounts(Endpoint at,
                                                                  Token token,
                                                                  std::string ns) {
  return inner_.auth_mounts(std::move(at), std::move(token), std::move(ns));
}

async::Task<Result<std::vector<std::string>>> FencedClient::namespaces(Endpoint at, Token token) {
  return inner_.namespaces(std::move(at), std::move(token));
}

async::Task<Result<PluginRegistration>> FencedClient::plugin_registration(Endpoint at,
                                                                          Token token,
                                                                          CatalogEntry entry) {
  return inner_.plugin_registration(std::move(at), std::move(token), std::move(entry));
}

async::Task<Result<PluginCatalog>> FencedClient::plugin_catalog(Endpoint at, Token token) {
  return inner_.plugin_catalog(std::move(at), std::move(token));
}

async::Task<Result<SealStatus>> FencedClient::seal_status(Endpoint at) {
  return inner_.seal_status(std::move(at));
}

async::Task<Result<SealStatus>> FencedClient::unseal(Endpoint at,
                                                     Sensitive<std::string> key,
                                                     bool migrate) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.unseal(std::move(at), std::move(key), migrate);
}

async::Task<Result<std::vector<AuditDevice>>> FencedClient::audit_devices(Endpoint at,
                                                                          Token token) {
  return inner_.audit_devices(std::move(at), std::move(token));
}

async::Task<Result<std::vector<Capabilities>>> FencedClient::capabilities(
    Endpoint at, Token token, std::vector<std::string> paths) {
  return inner_.capabilities(std::move(at), std::move(token), std::move(paths));
}

async::Task<Result<boost::json::object>> FencedClient::read_at(Endpoint at,
                                                               Token token,
                                                               std::string path,
                                                               std::string ns) {
  return inner_.read_at(std::move(at), std::move(token), std::move(path), std::move(ns));
}

async::Task<Result<Done>> FencedClient::list_at(Endpoint at,
                                                Token token,
                                                std::string path,
                                                KeySink sink) {
  return inner_.list_at(std::move(at), std::move(token), std::move(path), std::move(sink));
}

async::Task<Result<Done>> FencedClient::delete_at(Endpoint at, Token token, std::string path) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.delete_at(std::move(at), std::move(token), std::move(path));
}

async::Task<Result<boost::json::object>> FencedClient::schema_at(Endpoint at,
                                                                 Token token,
                                                                 std::string path) {
  co_return co_await inner_.schema_at(std::move(at), std::move(token), std::move(path));
}

async::Task<Result<boost::json::object>> FencedClient::ask_at(Endpoint at,
                                                              Token token,
                                                              std::string path,
                                                              boost::json::object body) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.ask_at(
      std::move(at), std::move(token), std::move(path), std::move(body));
}

async::Task<Result<Done>> FencedClient::write_at(Endpoint at,
                                                 Token token,
                                                 std::string path,
                                                 boost::json::object body) {
  if (!may_write_()) {
    co_return not_leading();
  }
  co_return co_await inner_.write_at(
      std::move(at), std::move(token), std::move(path), std::move(body));
}

}  // namespace baokeeper::bao
