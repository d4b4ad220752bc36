// One server: every call of bao::Client in every state that needs no peers. Runs against all
// versions.
#include "story.hpp"

namespace baokeeper::contract {
namespace server_test {

namespace json = boost::json;
using std::chrono::milliseconds;
using std::chrono::seconds;

class BaoServer : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoServer,
                         testing::ValuesIn(subjects({"2.6.1", "2.6.2", "2.7.0", "2.7.1", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

CONTRACT_STORY(BaoServer, IsInitialisedOnce) {
  world->start(0, {});
  const bool fresh = co_await answers(0, 501, seconds{10});
  CO_ASSERT_TRUE(fresh);
  const auto health = co_await client().health(at(0));
  CO_ASSERT_OK(health);
  EXPECT_FALSE(health->initialized);
  EXPECT_TRUE(health->sealed);
  EXPECT_TRUE(health->standby);
  EXPECT_EQ(health->version, subject.version);
  EXPECT_EQ(health->cluster_id, "");
  const auto leaderless = co_await client().leader(at(0));
  EXPECT_TRUE(leaderless.is(ErrorKind::Sealed));
  const auto refused = co_await client().raft_configuration(at(0), root);
  EXPECT_TRUE(refused.is(ErrorKind::Sealed));

  bao::InitRequest impossible;
  impossible.recovery_threshold = 2;
  const auto wrong = co_await client().initialize(at(0), impossible);
  CO_ASSERT_TRUE(wrong.is(ErrorKind::Invalid));
  EXPECT_EQ(wrong.error().http_status, 400);

  const auto made = co_await client().initialize(at(0), bao::InitRequest{});
  CO_ASSERT_OK(made);
  EXPECT_FALSE(made->root_token.empty());
  EXPECT_EQ(made->recovery_keys.size(), 1U);
  root = made->root_token;
  const auto again = co_await client().initialize(at(0), bao::InitRequest{});
  EXPECT_TRUE(again.is(ErrorKind::Invalid));

  const bool active = co_await answers(0, 200, seconds{10});
  CO_ASSERT_TRUE(active);
  const auto up = co_await client().health(at(0));
  CO_ASSERT_OK(up);
  EXPECT_TRUE(up->active());
  EXPECT_EQ(up->cluster_name, "contract");
  EXPECT_NE(up->cluster_id, "");
  const auto leader = co_await client().leader(at(0));
  CO_ASSERT_OK(leader);
  EXPECT_TRUE(leader->is_self);
  EXPECT_NE(leader->leader_address, "");
  EXPECT_GT(leader->applied_index, 0U);
  const auto servers = co_await configuration(0);
  EXPECT_EQ(servers, "c-0* ");
  const auto history = co_await client().version_history(at(0), root);
  CO_ASSERT_OK(history);
  EXPECT_EQ(history->versions, std::vector<std::string>{subject.version});
  const auto state = co_await client().autopilot_state(at(0), root);
  CO_ASSERT_OK(state);
  EXPECT_EQ(state->leader, "c-0");
  EXPECT_EQ(state->voters, std::vector<std::string>{"c-0"});
}

CONTRACT_STORY(BaoServer, SaysWhetherItServesAndWhatRoomItHas) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto serves = co_await client().serves(at(0));
  CO_ASSERT_OK(serves);
  const auto found = co_await client().file_systems(at(0), root);
  CO_ASSERT_OK(found);
  for (const auto& system : *found) {  // none where nothing lies on a device, as in some containers
    EXPECT_GT(system.total, 0U) << system.path;
    EXPECT_LE(system.available, system.total) << system.path;
  }
  const auto stranger = co_await client().file_systems(at(0), bao::Token("s.nobody"));
  EXPECT_TRUE(stranger.is(ErrorKind::Forbidden));
}

CONTRACT_STORY(BaoServer, MergesAutopilotConfigurations) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto fresh = co_await client().autopilot_configuration(at(0), root);
  CO_ASSERT_OK(fresh);
  bao::AutopilotConfiguration defaults{.cleanup_dead_servers = false,
                                       .dead_server_last_contact_threshold = "24h0m0s",
                                       .last_contact_threshold = "10s",
                                       .max_trailing_logs = 1000,
                                       .min_quorum = 0,
                                       .server_stabilization_time = "10s"};
  EXPECT_EQ(*fresh, defaults);

  bao::AutopilotConfiguration some;
  some.server_stabilization_time = "5s";
  some.max_trailing_logs = 500;
  const auto merged = co_await client().configure_autopilot(at(0), root, some);
  EXPECT_TRUE(merged.ok());
  bao::AutopilotConfiguration zero;
  zero.server_stabilization_time = "0s";
  const auto ignored = co_await client().configure_autopilot(at(0), root, zero);
  EXPECT_TRUE(ignored.ok());
  bao::AutopilotConfiguration nonsense;
  nonsense.last_contact_threshold = "soon";
  const auto refused = co_await client().configure_autopilot(at(0), root, nonsense);
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
  bao::AutopilotConfiguration cleanup;
  cleanup.cleanup_dead_servers = true;
  const auto alone = co_await client().configure_autopilot(at(0), root, cleanup);
  EXPECT_TRUE(alone.is(ErrorKind::Invalid));
  cleanup.min_quorum = 3;
  cleanup.dead_server_last_contact_threshold = "10s";
  const auto hasty = co_await client().configure_autopilot(at(0), root, cleanup);
  EXPECT_TRUE(hasty.is(ErrorKind::Invalid));
  cleanup.dead_server_last_contact_threshold = "5m";
  const auto accepted = co_await client().configure_autopilot(at(0), root, cleanup);
  EXPECT_TRUE(accepted.ok());

  bao::AutopilotConfiguration expected = defaults;
  expected.cleanup_dead_servers = true;
  expected.dead_server_last_contact_threshold = "5m0s";
  expected.max_trailing_logs = 500;
  expected.min_quorum = 3;
  expected.server_stabilization_time = "5s";
  const auto now = co_await client().autopilot_configuration(at(0), root);
  CO_ASSERT_OK(now);
  EXPECT_EQ(*now, expected);

  // Also when nothing changes it is a commit.
  const auto before = co_await client().leader(at(0));
  const auto same = co_await client().configure_autopilot(at(0), root, cleanup);
  EXPECT_TRUE(same.ok());
  const auto after = co_await client().leader(at(0));
  CO_ASSERT_OK(before);
  CO_ASSERT_OK(after);
  EXPECT_GT(after->applied_index, before->applied_index);
}

CONTRACT_STORY(BaoServer, KeepsTextBeforeASigningKeyAndTakesOneAudienceOfSeveral) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const bool enabled = co_await enable_jwt({{"sys/storage/raft/configuration", {"read"}}});
  CO_ASSERT_TRUE(enabled);
  const std::string path = "auth/jwt-operator/config";
  const auto plain = co_await client().read_at(at(0), root, path, "");
  CO_ASSERT_OK(plain);
  const std::string key = R"(A label: {"a":1,"b":2})"
                          "\n" +
                          std::string(plain->at("jwt_validation_pubkeys").at(0).as_string());
  const bao::JwtIssuer labelled{issuer.issuer, {key}};
  const auto sent = co_await client().configure_jwt(at(0), root, "jwt-operator", labelled);
  CO_ASSERT_OK(sent);
  const auto shown = co_await client().read_at(at(0), root, path, "");
  CO_ASSERT_OK(shown);
  EXPECT_EQ(shown->at("jwt_validation_pubkeys").at(0).as_string(), key);

  // A write of a role keeps what it does not name.
  boost::json::object binding{{"role_type", "jwt"},
                              {"user_claim", "sub"},
                              {"bound_audiences", boost::json::array{"own", "more"}}};
  const auto rebound = co_await put(0, "auth/jwt-operator/role/operator", std::move(binding));
  EXPECT_EQ(rebound / 100, 2);
  const Sensitive<std::string> both(issuer.issue(
      {"a", "operator"}, "uid-1", {"bao", "own"}, world->clock().wall_now(), seconds{600}));
  const auto login = co_await client().login_jwt(at(0), "jwt-operator", "operator", both);
  CO_ASSERT_OK(login);
  EXPECT_EQ(std::ranges::count(login->policies, "operator"), 1);
  const auto earlier =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  EXPECT_TRUE(earlier.is(ErrorKind::Invalid));
  const auto other =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("other", "own"));
  EXPECT_TRUE(other.is(ErrorKind::Invalid));
}

CONTRACT_STORY(BaoServer, LetsInWhoeverFitsTheRole) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const bool enabled = co_await enable_jwt(
      {{"sys/storage/raft/configuration", {"read"}}, {"sys/step-down", {"update"}}});
  CO_ASSERT_TRUE(enabled);
  const auto login =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  CO_ASSERT_OK(login);
  EXPECT_EQ(login->lease, std::chrono::hours{1});
  const auto lists = [&](std::string_view policy) {
    return std::ranges::count(login->policies, policy) == 1;
  };
  EXPECT_TRUE(lists("operator"));
  EXPECT_TRUE(lists("default"));

  const auto audience =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "other"));
  EXPECT_TRUE(audience.is(ErrorKind::Invalid));
  const auto subject_error =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("other", "bao"));
  EXPECT_TRUE(subject_error.is(ErrorKind::Invalid));
  const auto late = jwt("operator", "bao", seconds{1000});
  const auto expired = co_await client().login_jwt(at(0), "jwt-operator", "operator", late);
  EXPECT_TRUE(expired.is(ErrorKind::Invalid));
  const auto role =
      co_await client().login_jwt(at(0), "jwt-operator", "nobody", jwt("operator", "bao"));
  EXPECT_TRUE(role.is(ErrorKind::Invalid));
  const auto forged_text = jwt("operator", "bao").reveal() + "AAAA";
  const Sensitive<std::string> forged(forged_text);
  const auto signature = co_await client().login_jwt(at(0), "jwt-operator", "operator", forged);
  EXPECT_TRUE(signature.is(ErrorKind::Invalid));
  const Sensitive<std::string> garbage(std::string("garbage"));
  const auto unreadable = co_await client().login_jwt(at(0), "jwt-operator", "operator", garbage);
  EXPECT_TRUE(unreadable.is(ErrorKind::Invalid));
  EXPECT_EQ(unreadable.error().message.find("garbage"), std::string::npos);
  const auto mount =
      co_await client().login_jwt(at(0), "jwt-nowhere", "operator", jwt("operator", "bao"));
  EXPECT_TRUE(mount.is(ErrorKind::Forbidden));

  const auto self = co_await client().lookup_self(at(0), login->token);
  EXPECT_TRUE(self.ok());
  const auto allowed = co_await client().raft_configuration(at(0), login->token);
  EXPECT_TRUE(allowed.ok());
  const auto beyond = co_await client().autopilot_state(at(0), login->token);
  EXPECT_TRUE(beyond.is(ErrorKind::Forbidden));
  const auto without_sudo = co_await client().step_down(at(0), login->token);
  EXPECT_TRUE(without_sudo.is(ErrorKind::Forbidden));
  const bao::Token dead(std::string("s.thisTokenIsNotThere1234"));
  const auto unknown = co_await client().lookup_self(at(0), dead);
  EXPECT_TRUE(unknown.is(ErrorKind::Forbidden));
  const auto nobody = co_await client().raft_configuration(at(0), bao::Token());
  EXPECT_TRUE(nobody.is(ErrorKind::Forbidden));
}

CONTRACT_STORY(BaoServer, UnsealsItselfWithItsKeyOnly) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto written = co_await put(
      0, "sys/policies/acl/kept", {{"policy", "path \"x\" { capabilities = [\"read\"] }"}});
  EXPECT_EQ(written / 100, 2);
  world->terminate(0);
  const bool ended = co_await exits(0, seconds{5});
  CO_ASSERT_TRUE(ended);
  EXPECT_EQ(*world->exit_code(0), 0);
  const auto gone = co_await client().health(at(0));
  EXPECT_TRUE(gone.is(ErrorKind::Unreachable));

  world->start(0, {});
  const bool back = co_await answers(0, 200, seconds{5});
  EXPECT_TRUE(back);
  const auto kept = co_await get(0, "sys/policies/acl/kept");
  EXPECT_EQ(kept, 200);
  world->kill(0);

  StartOptions other;
  other.seal_key = "another-test-seal-key-32-bytes!!";
  world->start(0, other);
  const bool sealed = co_await answers(0, 503, seconds{10});
  CO_ASSERT_TRUE(sealed);
  const auto health = co_await client().health(at(0));
  CO_ASSERT_OK(health);
  EXPECT_TRUE(health->initialized);
  EXPECT_TRUE(health->sealed);
  const auto leader = co_await client().leader(at(0));
  EXPECT_TRUE(leader.is(ErrorKind::Sealed));
  const auto again = co_await client().initialize(at(0), bao::InitRequest{});
  EXPECT_TRUE(again.is(ErrorKind::Invalid));
  world->kill(0);

  StartOptions missing;
  missing.seal_key = "";
  world->start(0, missing);
  const bool failed = co_await exits(0, seconds{10});
  CO_ASSERT_TRUE(failed);
  EXPECT_EQ(*world->exit_code(0), 1);
}

CONTRACT_STORY(BaoServer, RotatesItsSealKeyOnlyWithARecoveryKey) {
  StartOptions both;
  both.previous_key = both.seal_key;
  both.previous_key_id = both.seal_key_id;
  both.seal_key = "a-later-test-seal-key-32-bytes!!";
  both.seal_key_id = "k2";
  StartOptions later = both;
  later.previous_key.clear();
  for (const bool recovery : {false, true}) {
    world->start(0, {});
    const bool fresh = co_await answers(0, 501, seconds{10});
    CO_ASSERT_TRUE(fresh);
    bao::InitRequest request;
    request.recovery_shares = request.recovery_threshold = recovery ? 1 : 0;
    const auto made = co_await client().initialize(at(0), request);
    CO_ASSERT_OK(made);
    EXPECT_EQ(made->recovery_keys.size(), recovery ? 1U : 0U);
    const bool active = co_await answers(0, 200, seconds{10});
    CO_ASSERT_TRUE(active);
    world->terminate(0);
    const bool ended = co_await exits(0, seconds{5});
    CO_ASSERT_TRUE(ended);
    // With both keys it opens either way, and wraps its keys anew only where it can.
    world->start(0, both);
    const bool opened = co_await answers(0, 200, seconds{10});
    EXPECT_TRUE(opened);
    world->terminate(0);
    const bool ended_again = co_await exits(0, seconds{5});
    CO_ASSERT_TRUE(ended_again);
    world->start(0, later);
    const bool as_told = co_await answers(0, recovery ? 200 : 503, seconds{10});
    EXPECT_TRUE(as_told) << "recovery key: " << recovery;
    world->kill(0);
    world->wipe(0);
  }
}

CONTRACT_STORY(BaoServer, TakesNewCertificatesAtAHangup) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  world->renew_certificates();
  const auto early = co_await client().health(at(0));
  EXPECT_FALSE(early.ok());  // it still shows the old one
  world->hangup(0);
  const bool reloaded = co_await answers(0, 200, seconds{5});
  EXPECT_TRUE(reloaded);
  EXPECT_FALSE(world->exit_code(0).has_value());
}

}  // namespace server_test
}  // namespace baokeeper::contract
