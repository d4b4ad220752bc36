// What answers mean, by status code and members only. The bodies are those of real servers.
#include "coro.hpp"

#include "baokeeper/bao/api_client.hpp"
#include "baokeeper/bao/fenced_client.hpp"

#include <deque>

namespace baokeeper::bao {
namespace codec_test {

using std::chrono::seconds;

class Bytes final : public Stream {
 public:
  explicit Bytes(std::string bytes) : bytes_(std::move(bytes)) {}
  async::Task<Result<std::string>> next() override {
    auto byte = bytes_.substr(0, 1);
    bytes_.erase(0, 1);
    co_return byte;
  }

 private:
  std::string bytes_;
};

// Answers from a list and remembers what was asked.
class ScriptedTransport final : public Transport {
 public:
  async::Task<Result<Answer>> send(Request request) override {
    requests.push_back(std::move(request));
    auto answer = answers.front();
    answers.pop_front();
    co_return answer;
  }
  async::Task<Result<Answer>> upload(Request request, Stream& body, std::uint64_t) override {
    std::string bytes;
    for (;;) {
      const auto piece = co_await body.next();
      if (!piece.ok()) {
        co_return piece.error();
      }
      if (piece->empty()) {
        break;
      }
      bytes += *piece;
    }
    request.body = Sensitive<std::string>(std::move(bytes));
    auto sending = send(std::move(request));
    auto answer = co_await std::move(sending);
    co_return answer;
  }
  /// The same answer, a byte at a time.
  async::Task<Result<StreamedAnswer>> open(Request request) override {
    auto sending = send(std::move(request));
    const auto answer = co_await std::move(sending);
    if (!answer.ok()) {
      co_return answer.error();
    }
    co_return StreamedAnswer{answer->status, std::make_unique<Bytes>(answer->body.reveal())};
  }
  void answer(int status, std::string body) {
    answers.emplace_back(Answer{status, Sensitive<std::string>(std::move(body))});
  }

  std::deque<Result<Answer>> answers;
  std::vector<Request> requests;
};

struct CodecTest : test::CoroTest {
  ScriptedTransport transport;
  ApiClient client{transport};
  Endpoint at{.address = "10.0.0.7", .server_name = "c-0", .cluster = "ns/c"};
  Token token{std::string("s.secret")};
};

CORO_TEST_F(CodecTest, AQuotaOrAProxySaysNothingAboutHealth) {
  transport.answer(429, R"({"errors":["request path \"sys/health\": rate limit quota exceeded"]})");
  const auto quota = co_await client.health(at);
  EXPECT_TRUE(quota.is(ErrorKind::Throttled));
  for (const int status : {200, 501, 503}) {
    transport.answer(status, R"({"message":"no healthy upstream"})");
    const auto proxy = co_await client.health(at);
    EXPECT_TRUE(proxy.is(ErrorKind::Malformed)) << status;
  }
}

CORO_TEST_F(CodecTest, AForeignSuccessIsNeverFalseOrEmpty) {
  for (const char* body : {"{}", R"({"message":"ok"})"}) {
    for (int question = 0; question < 6; ++question) {
      transport.answer(200, body);
    }
    const auto leader = co_await client.leader(at);
    const auto raft = co_await client.raft_configuration(at, token);
    const auto autopilot = co_await client.autopilot_state(at, token);
    const auto settings = co_await client.autopilot_configuration(at, token);
    const auto history = co_await client.version_history(at, token);
    const auto disks = co_await client.file_systems(at, token);
    EXPECT_FALSE(leader || raft || autopilot || settings || history || disks) << body;
  }
  transport.answer(200, R"({"data":{"config":{"servers":[{"node_id":"c-0"}]}}})");
  const auto without_vote = co_await client.raft_configuration(at, token);
  EXPECT_TRUE(without_vote.is(ErrorKind::Malformed));
  transport.answer(200, "<html>Please sign in</html>");
  const auto demoted = co_await client.demote(at, token, "c-1");
  EXPECT_TRUE(demoted.is(ErrorKind::Unknown));
}

CORO_TEST_F(CodecTest, OnlyOpenBaoCanSayThatSomethingIsAbsentOrForbidden) {
  for (const int status : {403, 404}) {
    transport.answer(status, "RBAC: access denied");
    const auto mesh = co_await client.autopilot_state(at, token);
    EXPECT_TRUE(mesh.is(ErrorKind::Malformed)) << status;
  }
  transport.answer(404, R"({"errors":[]})");
  const auto off = co_await client.autopilot_state(at, token);
  EXPECT_TRUE(off.is(ErrorKind::NotFound));
}

CORO_TEST_F(CodecTest, HealthOfEveryState) {
  transport.answer(501, R"({"initialized":false,"sealed":true,"standby":true,"version":"2.7.2"})");
  transport.answer(503, R"({"initialized":true,"sealed":true,"standby":true,"version":"2.7.2"})");
  transport.answer(
      200,
      R"({"initialized":true,"sealed":false,"standby":false,"version":"2.7.2","cluster_name":"c","cluster_id":"i"})");
  transport.answer(429, R"({"initialized":true,"sealed":false,"standby":true,"version":"2.7.2"})");
  transport.answer(500, R"({"errors":["internal"]})");
  transport.answer(200, "<html>a proxy</html>");
  const auto fresh = co_await client.health(at);
  const auto sealed = co_await client.health(at);
  const auto active = co_await client.health(at);
  const auto standby = co_await client.health(at);
  const auto failed = co_await client.health(at);
  const auto proxy = co_await client.health(at);
  CO_ASSERT_OK(fresh);
  EXPECT_FALSE(fresh->unsealed());
  CO_ASSERT_OK(sealed);
  EXPECT_TRUE(sealed->initialized);
  EXPECT_FALSE(sealed->unsealed());
  CO_ASSERT_OK(active);
  EXPECT_TRUE(active->active());
  EXPECT_EQ(active->cluster_name, "c");
  EXPECT_EQ(active->cluster_id, "i");
  CO_ASSERT_OK(standby);
  EXPECT_TRUE(standby->unsealed());
  EXPECT_FALSE(standby->active());
  EXPECT_TRUE(failed.is(ErrorKind::ServerError));
  EXPECT_TRUE(proxy.is(ErrorKind::Malformed));
}

CORO_TEST_F(CodecTest, StatusCodesAreErrorKinds) {
  const std::pair<int, ErrorKind> rows[] = {{307, ErrorKind::NoLeader},
                                            {400, ErrorKind::Invalid},
                                            {401, ErrorKind::Forbidden},
                                            {403, ErrorKind::Forbidden},
                                            {404, ErrorKind::NotFound},
                                            {429, ErrorKind::Throttled},
                                            {500, ErrorKind::ServerError},
                                            {502, ErrorKind::ServerError},
                                            {503, ErrorKind::Sealed},
                                            {302, ErrorKind::Malformed}};
  for (const auto& row : rows) {
    transport.answer(row.first, R"({"errors":[]})");
    const auto answer = co_await client.step_down(at, token);
    EXPECT_TRUE(answer.is(row.second)) << row.first;
    EXPECT_EQ(answer.error().http_status, row.first);
  }
}

CORO_TEST_F(CodecTest, AnEmpty200ConfirmsNoWrite) {
  transport.answer(200, "");
  const auto answer = co_await client.step_down(at, token);
  EXPECT_TRUE(answer.is(ErrorKind::Unknown));
}

CORO_TEST_F(CodecTest, ARequestThatAwaitsAnApprovalIsNeitherDoneNorRead) {
  for (int count = 0; count < 3; ++count) {
    transport.answer(200, R"({"data":null,"wrap_info":{"token":"s.wrapped","ttl":60}})");
  }
  const auto written = co_await client.step_down(at, token);
  const auto read = co_await client.read_at(at, token, "sys/policies/acl/a", "");
  const auto mounts = co_await client.auth_mounts(at, token, "");
  EXPECT_TRUE(read.is(ErrorKind::Forbidden));
  EXPECT_TRUE(mounts.is(ErrorKind::Forbidden));
  EXPECT_TRUE(written.is(ErrorKind::Forbidden));
  EXPECT_NE(written.error().message.find("approval"), std::string::npos);
  EXPECT_EQ(written.error().message.find("s.wrapped"), std::string::npos);

  transport.answer(200, R"({"data":{"wrap_info":{"is":"a value"}},"wrap_info": null})");
  const auto plain = co_await client.read_at(at, token, "kv/a", "");
  EXPECT_TRUE(plain.ok());
}

CORO_TEST_F(CodecTest, ErrorsCarryOpenBaosTextOnOneLineAndBounded) {
  transport.answer(400, "{\"errors\":[\"1 error occurred:\\n\\t* no\\n\",\"second\"]}");
  const auto two = co_await client.promote(at, token, "c-1");
  EXPECT_EQ(two.error().message, "OpenBao answered 400: no; second");
  transport.answer(500, "{\"errors\":[\"" + std::string(5000, 'x') + "\"]}");
  const auto much = co_await client.promote(at, token, "c-1");
  EXPECT_LT(much.error().message.size(), 500U);
}

CORO_TEST_F(CodecTest, LeaderWithoutIsSelfIsAStandby) {
  transport.answer(
      200,
      R"({"ha_enabled":true,"leader_address":"https://c-0:8200","raft_committed_index":33,"raft_applied_index":32})");
  transport.answer(503, R"({"errors":["Vault is sealed"]})");
  const auto standby = co_await client.leader(at);
  const auto sealed = co_await client.leader(at);
  CO_ASSERT_OK(standby);
  EXPECT_FALSE(standby->is_self);
  EXPECT_EQ(standby->leader_address, "https://c-0:8200");
  EXPECT_EQ(standby->committed_index, 33U);
  EXPECT_EQ(standby->applied_index, 32U);
  EXPECT_TRUE(sealed.is(ErrorKind::Sealed));
}

CORO_TEST_F(CodecTest, ALeaderTellsSinceWhen) {
  transport.answer(
      200,
      R"({"ha_enabled":true,"is_self":true,"active_time":"2026-11-28T20:00:00.5Z","raft_applied_index":9})");
  transport.answer(200,
                   R"({"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z"})");
  transport.answer(200, R"({"initialized":true,"sealed":false,"server_time_utc":1795896012})");
  const auto leader = co_await client.leader(at);
  const auto standby = co_await client.leader(at);
  const auto health = co_await client.health(at);
  CO_ASSERT_OK(leader);
  CO_ASSERT_OK(standby);
  CO_ASSERT_OK(health);
  CO_ASSERT_TRUE(leader->active_since.has_value());
  EXPECT_EQ(std::chrono::system_clock::time_point(health->server_time) - *leader->active_since,
            std::chrono::milliseconds{11'500});
  EXPECT_FALSE(standby->active_since);
}

CORO_TEST_F(CodecTest, AJoinNeedsNoToken) {
  transport.answer(200, R"({"joined":false})");
  transport.answer(200, R"({"joined":true})");
  JoinRequest wanted{"https://c-0:8200", "roots", true};
  const auto with = co_await client.join(at, wanted);
  wanted.leader_ca.clear();
  const auto without = co_await client.join(at, wanted);
  EXPECT_TRUE(with.ok());
  EXPECT_TRUE(without.ok());
  const auto& request = transport.requests.front();
  EXPECT_EQ(request.verb + " " + request.path, "PUT sys/storage/raft/join");
  EXPECT_TRUE(request.token.empty());
  EXPECT_EQ(
      request.body.reveal(),
      R"({"leader_api_addr":"https://c-0:8200","retry":true,"non_voter":true,"leader_ca_cert":"roots"})");
  EXPECT_EQ(transport.requests.back().body.reveal(),
            R"({"leader_api_addr":"https://c-0:8200","retry":true,"non_voter":true})");
}

CORO_TEST_F(CodecTest, InitialisationKeepsTheRootTokenAndTakesItsTime) {
  transport.answer(
      200,
      R"({"keys":[],"keys_base64":[],"recovery_keys":["aa"],"recovery_keys_base64":["qg=="],"root_token":"s.root"})");
  transport.answer(200, R"({"keys":[]})");
  const auto made = co_await client.initialize(at, InitRequest{});
  const auto without = co_await client.initialize(at, InitRequest{});
  CO_ASSERT_OK(made);
  EXPECT_EQ(made->root_token.reveal(), "s.root");
  CO_ASSERT_EQ(made->recovery_keys.size(), 1U);
  EXPECT_EQ(made->recovery_keys[0].reveal(), "qg==");
  EXPECT_TRUE(without.is(ErrorKind::Malformed));
  const auto& request = transport.requests[0];
  EXPECT_EQ(request.verb + " " + request.path, "PUT sys/init");
  EXPECT_EQ(request.body.reveal(), R"({"recovery_shares":1,"recovery_threshold":1})");
  EXPECT_TRUE(request.mutating);
  EXPECT_EQ(request.timeout, seconds{30});
  EXPECT_TRUE(request.token.empty());
}

CORO_TEST_F(CodecTest, ConfigurationFindsItsLeader) {
  transport.answer(
      200,
      R"({"data":{"config":{"index":0,"servers":[{"node_id":"c-0","address":"c-0:8201","leader":true,"protocol_version":"3","voter":true},
          {"node_id":"c-1","address":"c-1:8201","leader":false,"protocol_version":"3","voter":false}]}}})");
  const auto got = co_await client.raft_configuration(at, token);
  CO_ASSERT_OK(got);
  CO_ASSERT_EQ(got->servers.size(), 2U);
  EXPECT_EQ(got->leader()->node_id, "c-0");
  EXPECT_FALSE(got->find("c-1")->voter);
  EXPECT_EQ(got->find("c-2"), nullptr);
  EXPECT_EQ(transport.requests[0].token.reveal(), "s.secret");
  EXPECT_FALSE(transport.requests[0].mutating);
}

CORO_TEST_F(CodecTest, AutopilotStateOfServers) {
  transport.answer(200,
                   R"({"data":{"healthy":true,"failure_tolerance":1,"leader":"c-0","voters":["c-0"],
          "servers":{"c-0":{"id":"c-0","healthy":true,"status":"leader","last_index":7}}}})");
  const auto state = co_await client.autopilot_state(at, token);
  CO_ASSERT_OK(state);
  EXPECT_TRUE(state->healthy);
  EXPECT_EQ(state->failure_tolerance, 1);
  CO_ASSERT_EQ(state->servers.size(), 1U);
  EXPECT_EQ(state->servers[0].last_index, 7U);
}

CORO_TEST_F(CodecTest, OnlyWhatIsSetIsSent) {
  transport.answer(204, "");
  AutopilotConfiguration wanted;
  wanted.min_quorum = 3;
  wanted.server_stabilization_time = "10s";
  const auto done = co_await client.configure_autopilot(at, token, wanted);
  EXPECT_TRUE(done.ok());
  EXPECT_EQ(transport.requests[0].body.reveal(),
            R"({"min_quorum":3,"server_stabilization_time":"10s"})");
}

CORO_TEST_F(CodecTest, LoginsGiveTokensAndNeverShowTheirJwt) {
  transport.answer(
      200,
      R"({"auth":{"client_token":"s.new","lease_duration":3600,"token_policies":["default","operator"],
                "token_type":"service","num_uses":3}})");
  transport.answer(400, R"({"errors":["role \"x\" could not be found"]})");
  transport.answer(200, R"({"auth":null})");
  const Sensitive<std::string> jwt(std::string("aaa.bbb.ccc"));
  const auto login = co_await client.login_jwt(at, "jwt-operator", "operator", jwt);
  const auto refused = co_await client.login_jwt(at, "jwt-operator", "x", jwt);
  const auto empty = co_await client.login_jwt(at, "jwt-operator", "operator", jwt);
  CO_ASSERT_OK(login);
  EXPECT_EQ(login->token.reveal(), "s.new");
  EXPECT_EQ(login->lease, seconds{3600});
  EXPECT_EQ(login->policies, (std::vector<std::string>{"default", "operator"}));
  EXPECT_EQ(login->type, "service");
  EXPECT_EQ(login->uses, 3);
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
  EXPECT_EQ(refused.error().message.find("aaa"), std::string::npos);
  EXPECT_TRUE(empty.is(ErrorKind::Malformed));
  EXPECT_EQ(transport.requests[0].path, "auth/jwt-operator/login");
  EXPECT_TRUE(transport.requests[0].token.empty());
}

CORO_TEST_F(CodecTest, ARestoreSendsTheSnapshotWhereItIsAskedTo) {
  transport.answer(204, "");
  transport.answer(400, R"({"errors":["could not verify hash file"]})");
  Bytes first("snap");
  const auto done = co_await client.restore(at, token, first, 4, false);
  Bytes second("snap");
  const auto refused = co_await client.restore(at, token, second, 4, true);
  EXPECT_TRUE(done.ok());
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
  EXPECT_NE(refused.error().message.find("could not verify hash file"), std::string::npos);
  EXPECT_EQ(transport.requests.at(0).path, "sys/storage/raft/snapshot");
  EXPECT_EQ(transport.requests.at(1).path, "sys/storage/raft/snapshot-force");
  for (const auto& request : transport.requests) {
    EXPECT_EQ(request.verb, "POST");
    EXPECT_EQ(request.body.reveal(), "snap");
    EXPECT_TRUE(request.mutating);
  }
}

CORO_TEST_F(CodecTest, MountsOfANamespace) {
  transport.answer(200, R"({"sys/":{"type":"system"},"request_id":"r","data":{
      "sys/":{"type":"system","plugin_version":"","running_plugin_version":"v2.7.2+builtin.bao"},
      "ldapsec/":{"type":"ldap","plugin_version":"","running_plugin_version":"","options":{}},
      "own/":{"type":"own","plugin_version":"v1.2.0","running_plugin_version":"v1.2.0"}}})");
  transport.answer(200, R"({"data":{"token/":{"type":"token"}}})");
  transport.answer(200, R"({"data":{}})");
  transport.answer(404, R"({"errors":["namespace not found"]})");
  const auto secret = co_await client.secret_mounts(at, token, "team/sub");
  const auto auth = co_await client.auth_mounts(at, token, "");
  const auto none = co_await client.auth_mounts(at, token, "");
  const auto nowhere = co_await client.secret_mounts(at, token, "nowhere");
  CO_ASSERT_OK(secret);
  CO_ASSERT_EQ(secret->size(), 3U);
  EXPECT_EQ((*secret)[0].path, "ldapsec/");
  EXPECT_EQ((*secret)[0].type, "ldap");
  EXPECT_EQ((*secret)[0].running_plugin_version, "");
  EXPECT_EQ((*secret)[1].plugin_version, "v1.2.0");
  EXPECT_EQ((*secret)[2].running_plugin_version, "v2.7.2+builtin.bao");
  EXPECT_TRUE(auth.ok());
  EXPECT_TRUE(none.is(ErrorKind::Malformed));  // proves nothing
  EXPECT_TRUE(nowhere.is(ErrorKind::NotFound));
  EXPECT_EQ(transport.requests[0].path, "sys/mounts");
  EXPECT_EQ(transport.requests[0].ns, "team/sub");
  EXPECT_EQ(transport.requests[1].path, "sys/auth");
  EXPECT_EQ(transport.requests[1].ns, "");
}

CORO_TEST_F(CodecTest, NamespacesOfEveryDepth) {
  transport.answer(200, R"({"data":{"keys":["team/sub/","team/"],"key_info":{}}})");
  transport.answer(200, R"({"data":{}})");
  transport.answer(404, R"({"errors":[]})");
  transport.answer(404, R"({"errors":["no handler for route"]})");
  transport.answer(403, R"({"errors":["permission denied"]})");
  transport.answer(403, R"({"errors":["permission denied"]})");
  const auto two = co_await client.namespaces(at, token);
  const auto empty = co_await client.namespaces(at, token);
  const auto none = co_await client.namespaces(at, token);
  const auto unknown = co_await client.namespaces(at, token);
  const auto forbidden = co_await client.namespaces(at, token);
  CO_ASSERT_OK(two);
  EXPECT_EQ(*two, (std::vector<std::string>{"team", "team/sub"}));
  CO_ASSERT_OK(empty);
  EXPECT_TRUE(empty->empty());
  EXPECT_TRUE(none.ok());
  EXPECT_TRUE(unknown.is(ErrorKind::NotFound));
  EXPECT_TRUE(forbidden.is(ErrorKind::Forbidden));
  EXPECT_EQ(transport.requests[0].path, "sys/namespaces?scan=true");
}

CORO_TEST_F(CodecTest, NamespacesAreListedForATokenThatMayNotScan) {
  transport.answer(403, R"({"errors":["permission denied"]})");
  transport.answer(200, R"({"data":{"keys":["team/"]}})");
  transport.answer(200, R"({"data":{"keys":["sub/"]}})");
  transport.answer(404, R"({"errors":[]})");
  const auto two = co_await client.namespaces(at, token);
  CO_ASSERT_OK(two);
  EXPECT_EQ(*two, (std::vector<std::string>{"team", "team/sub"}));
  EXPECT_EQ(transport.requests[3].ns, "team/sub");
}

CORO_TEST_F(CodecTest, PluginCatalogAndSeal) {
  transport.answer(200, R"({"data":{"auth":["ldap"],"detailed":[
      {"builtin":true,"name":"ldap","type":"auth","version":"v2.6.2+builtin.bao"},
      {"builtin":false,"name":"own","type":"secret","version":""}]}})");
  transport.answer(200, R"({"data":{"auth":["ldap"]}})");
  transport.answer(200, R"({"type":"static","initialized":true,"sealed":false,"version":"2.6.2"})");
  transport.answer(200, R"({"initialized":true})");
  const auto catalog = co_await client.plugin_catalog(at, token);
  const auto vague = co_await client.plugin_catalog(at, token);
  const auto seal = co_await client.seal_status(at);
  const auto unnamed = co_await client.seal_status(at);
  CO_ASSERT_OK(catalog);
  EXPECT_TRUE(catalog->has("auth", "ldap"));
  EXPECT_FALSE(catalog->has("secret", "ldap"));
  EXPECT_TRUE(catalog->has("secret", "own"));
  EXPECT_TRUE(vague.is(ErrorKind::Malformed));
  CO_ASSERT_OK(seal);
  EXPECT_EQ(seal->type, "static");
  EXPECT_FALSE(seal->sealed);
  EXPECT_EQ(seal->version, "2.6.2");
  EXPECT_TRUE(unnamed.is(ErrorKind::Malformed));
  EXPECT_TRUE(transport.requests[2].token.empty());
}

CORO_TEST_F(CodecTest, TransportErrorsPassThrough) {
  transport.answers.emplace_back(make_error(ErrorKind::Unknown, "lost"));
  const auto lost = co_await client.remove_peer(at, token, "c-1");
  EXPECT_TRUE(lost.is(ErrorKind::Unknown));
  EXPECT_EQ(transport.requests[0].path, "sys/storage/raft/remove-peer");
  EXPECT_EQ(transport.requests[0].body.reveal(), R"({"server_id":"c-1"})");
}

CORO_TEST_F(CodecTest, EndpointsSayWhereTheyAre) {
  EXPECT_EQ(at.text(), "https://10.0.0.7:8200 (c-0)");
  const Endpoint plain{.address = "fd00::1", .port = 80, .tls = false};
  EXPECT_EQ(plain.text(), "http://[fd00::1]:80");
  co_return;
}

CORO_TEST_F(CodecTest, ASnapshotIsGivenAsItComes) {
  transport.answer(200, "ab");
  auto stream = co_await client.snapshot(at, token);
  CO_ASSERT_OK(stream);
  EXPECT_EQ(transport.requests[0].verb + " " + transport.requests[0].path,
            "GET sys/storage/raft/snapshot");
  EXPECT_EQ(transport.requests[0].token.reveal(), "s.secret");
  EXPECT_FALSE(transport.requests[0].mutating);
  for (const auto* expected : {"a", "b", ""}) {
    const auto piece = co_await (*stream)->next();
    CO_ASSERT_OK(piece);
    EXPECT_EQ(*piece, expected);
  }
}

CORO_TEST_F(CodecTest, ARefusedSnapshotSaysWhy) {
  transport.answer(500,
                   R"({"errors":["raft error when taking snapshot: nothing new to snapshot"]})");
  transport.answer(403, R"({"errors":["permission denied"]})");
  transport.answer(503, R"({"errors":["Vault is sealed"]})");
  transport.answer(502, std::string(std::size_t{1} << 20, 'x'));  // a proxy's page
  const auto failed = co_await client.snapshot(at, token);
  const auto forbidden = co_await client.snapshot(at, token);
  const auto sealed = co_await client.snapshot(at, token);
  const auto page = co_await client.snapshot(at, token);
  EXPECT_TRUE(failed.is(ErrorKind::ServerError));
  EXPECT_NE(failed.error().message.find("nothing new"), std::string::npos);
  EXPECT_TRUE(forbidden.is(ErrorKind::Forbidden));
  EXPECT_TRUE(sealed.is(ErrorKind::Sealed));
  EXPECT_TRUE(page.is(ErrorKind::ServerError));
  EXPECT_LT(page.error().message.size(), 1000U);
}

CORO_TEST_F(CodecTest, ARecoveryKeyIsSentWithTheWordOfMigration) {
  const auto* opened =
      R"({"type":"transit","initialized":true,"sealed":false,"migration":true,"t":2,"progress":0})";
  transport.answer(200, opened);
  const auto seal = co_await client.unseal(at, Sensitive<std::string>(std::string("a key")), true);
  CO_ASSERT_OK(seal);
  EXPECT_TRUE(seal->migration);
  EXPECT_EQ(seal->threshold, 2);
  EXPECT_EQ(transport.requests.front().path, "sys/unseal");
  EXPECT_EQ(transport.requests.front().body.reveal(), R"({"key":"a key","migrate":true})");
}

/// What an operator that does not lead must not do, and what it may.
CORO_TEST_F(CodecTest, AProcessThatDoesNotLeadChangesNothing) {
  FencedClient fenced(client, [] { return false; });
  Bytes snapshot("data");
  const Sensitive<std::string> key(std::string("a key"));
  const auto initialized = co_await fenced.initialize(at, {});
  const auto opened = co_await fenced.unseal(at, key, true);
  const auto restored = co_await fenced.restore(at, token, snapshot, 4, false);
  const auto configured = co_await fenced.configure_autopilot(at, token, {});
  const auto issuer = co_await fenced.configure_jwt(at, token, "jwt", {});
  const auto policy = co_await fenced.write_policy(at, token, "openbao-operator", "");
  const auto joined = co_await fenced.join(at, {});
  const auto stepped_down = co_await fenced.step_down(at, token);
  const auto removed = co_await fenced.remove_peer(at, token, "c-1");
  const auto promoted = co_await fenced.promote(at, token, "c-1");
  const auto demoted = co_await fenced.demote(at, token, "c-1");
  EXPECT_TRUE(initialized.is(ErrorKind::Cancelled));
  EXPECT_TRUE(opened.is(ErrorKind::Cancelled));
  for (const auto& done :
       {restored, configured, issuer, policy, joined, stepped_down, removed, promoted, demoted}) {
    EXPECT_TRUE(done.is(ErrorKind::Cancelled));
  }
  EXPECT_TRUE(transport.requests.empty());

  transport.answer(200, R"({"type":"static","initialized":true,"sealed":false})");
  const auto seal = co_await fenced.seal_status(at);
  EXPECT_TRUE(seal.ok()) << "it may look";
}

}  // namespace codec_test
}  // namespace baokeeper::bao
