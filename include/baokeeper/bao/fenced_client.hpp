// The OpenBao API with a gate before every request that changes something: once we lead no more,
// none leaves, whatever coroutine is still about to make one. Reads and logins pass. Lifetime:
// `inner` outlives it. Reactor thread only.
#pragma once

#include "baokeeper/bao/client.hpp"

#include <functional>

namespace baokeeper::bao {

class FencedClient final : public Client {
 public:
  /// `may_write` is asked right before each such request is handed on. A refused one gives
  /// ErrorKind::Cancelled and had no effect.
  FencedClient(Client& inner, std::function<bool()> may_write)
      : inner_(inner), may_write_(std::move(may_write)) {}

  async::Task<Result<Health>> health(Endpoint at) override;
  async::Task<Result<LeaderStatus>> leader(Endpoint at) override;
  async::Task<Result<InitResponse>> initialize(Endpoint at, InitRequest request) override;
  async::Task<Result<RaftConfiguration>> raft_configuration(Endpoint at, Token token) override;
  async::Task<Result<AutopilotState>> autopilot_state(Endpoint at, Token token) override;
  async::Task<Result<AutopilotConfiguration>> autopilot_configuration(Endpoint at,
                                                                      Token token) override;
  async::Task<Result<Done>> configure_autopilot(Endpoint at,
                                                Token token,
                                                AutopilotConfiguration wanted) override;
  async::Task<Result<Login>> login_jwt(Endpoint at,
                                       std::string mount,
                                       std::string role,
                                       Sensitive<std::string> jwt) override;
  async::Task<Result<Done>> configure_jwt(Endpoint at,
                                          Token token,
                                          std::string mount,
                                          JwtIssuer wanted) override;
  async::Task<Result<Done>> write_policy(Endpoint at,
                                         Token token,
                                         std::string name,
                                         std::string policy) override;
  async::Task<Result<Done>> lookup_self(Endpoint at, Token token) override;
  async::Task<Result<Done>> read_padding(Endpoint at, Token token, std::size_t padding) override;
  async::Task<Result<Done>> serves(Endpoint at) override;
  async::Task<Result<Done>> test_seal(Endpoint at) override;
  async::Task<Result<std::int64_t>> count_leases(Endpoint at, Token token) override;
  async::Task<Result<Measurements>> measurements(Endpoint at, Token token) override;
  async::Task<Result<bool>> lacks_setup(Endpoint at) override;
  async::Task<Result<std::vector<FileSystem>>> file_systems(Endpoint at, Token token) override;
  async::Task<Result<VersionHistory>> version_history(Endpoint at, Token token) override;
  async::Task<Result<Done>> join(Endpoint at, JoinRequest request) override;
  async::Task<Result<Done>> step_down(Endpoint at, Token token) override;
  async::Task<Result<Done>> remove_peer(Endpoint at, Token token, std::string node_id) override;
  async::Task<Result<Done>> promote(Endpoint at, Token token, std::string node_id) override;
  async::Task<Result<Done>> demote(Endpoint at, Token token, std::string node_id) override;
  async::Task<Result<std::unique_ptr<Stream>>> snapshot(Endpoint at, Token token) override;
  async::Task<Result<Done>> restore(
      Endpoint at, Token token, Stream& snapshot, std::uint64_t size, bool force) override;
  async::Task<Result<std::vector<Mount>>> secret_mounts(Endpoint at,
                                                        Token token,
                                                        std::string ns) override;
  async::Task<Result<std::vector<Mount>>> auth_mounts(Endpoint at,
                                                      Token token,
                                                      std::string ns) override;
  async::Task<Result<std::vector<std::string>>> namespaces(Endpoint at, Token token) override;
  async::Task<Result<PluginCatalog>> plugin_catalog(Endpoint at, Token token) override;
  async::Task<Result<PluginRegistration>> plugin_registration(Endpoint at,
                                                              Token token,
                                                              CatalogEntry entry) override;
  async::Task<Result<SealStatus>> seal_status(Endpoint at) override;
  async::Task<Result<SealStatus>> unseal(Endpoint at,
                                         Sensitive<std::string> key,
                                         bool migrate) override;
  async::Task<Result<std::vector<AuditDevice>>> audit_devices(Endpoint at, Token token) override;
  async::Task<Result<std::vector<Capabilities>>> capabilities(
      Endpoint at, Token token, std::vector<std::string> paths) override;
  async::Task<Result<boost::json::object>> read_at(Endpoint at,
                                                   Token token,
                                                   std::string path,
                                                   std::string ns) override;
  async::Task<Result<Done>> list_at(Endpoint at,
                                    Token token,
                                    std::string path,
                                    KeySink sink) override;
  async::Task<Result<Done>> delete_at(Endpoint at, Token token, std::string path) override;
  async::Task<Result<boost::json::object>> schema_at(Endpoint at,
                                                     Token token,
                                                     std::string path) override;
  async::Task<Result<boost::json::object>> ask_at(Endpoint at,
                                                  Token token,
                                                  std::string path,
                                                  boost::json::object body) override;
  async::Task<Result<Done>> write_at(Endpoint at,
                                     Token token,
                                     std::string path,
                                     boost::json::object body) override;

 private:
  Client& inner_;
  std::function<bool()> may_write_;
};

}  // namespace baokeeper::bao
