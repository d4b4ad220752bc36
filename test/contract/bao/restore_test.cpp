// What servers do with a snapshot that is put back, and by what one sees that they did: a login
// that is younger than the snapshot is dead.
#include "story.hpp"

#include "baokeeper/base/error.hpp"

#include <fmt/format.h>

namespace baokeeper::contract {
namespace restore_test {

namespace json = boost::json;
using std::chrono::milliseconds;
using std::chrono::seconds;

class BaoRestore : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoRestore,
                         testing::ValuesIn(subjects({"2.6.2", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

class Text final : public bao::Stream {
 public:
  explicit Text(std::string bytes) : bytes_(std::move(bytes)) {}
  async::Task<Result<std::string>> next() override {
    auto piece = bytes_.substr(0, std::size_t{64} << 10);
    bytes_.erase(0, piece.size());
    co_return piece;
  }

 private:
  std::string bytes_;
};

// Functions rather than members of a Story, because those end with the story's body.
async::Task<Result<std::string>> snapshot_of(bao::Client& client,
                                             bao::Endpoint at,
                                             bao::Token token) {
  const auto stream = co_await client.snapshot(at, token);
  if (!stream.ok()) {
    co_return stream.error();
  }
  std::string bytes;
  for (;;) {
    const auto piece = co_await (*stream)->next();
    if (!piece.ok()) {
      co_return piece.error();
    }
    if (piece->empty()) {
      co_return bytes;
    }
    bytes += *piece;
  }
}

async::Task<Result<Done>> restore(
    bao::Client& client, bao::Endpoint at, bao::Token token, std::string bytes, bool force) {
  const auto size = bytes.size();
  Text text(std::move(bytes));
  auto restoring = client.restore(at, token, text, size, force);
  auto done = co_await std::move(restoring);
  co_return done;
}

/// How long the token still lives, at most a minute.
async::Task<async::Duration> life_of(async::Clock& clock,
                                     bao::Client& client,
                                     bao::Endpoint at,
                                     bao::Token token) {
  const auto began = clock.now();
  while (clock.now() < began + seconds{60}) {
    const auto found = co_await client.lookup_self(at, token);
    if (found.is(ErrorKind::Forbidden)) {
      break;
    }
    co_await clock.sleep_for(milliseconds{100});
  }
  co_return clock.now() - began;
}

json::object rights() {
  return {{"sys/storage/raft/snapshot", {"update"}},
          {"sys/storage/raft/snapshot-force", {"update"}}};
}

CONTRACT_STORY(BaoRestore, BringsBackWhatWasThereAndEndsYoungerLogins) {
  const bool ready = co_await make_group();
  CO_ASSERT_TRUE(ready);
  const bool enabled = co_await enable_jwt(rights());
  CO_ASSERT_TRUE(enabled);
  const auto mounted = co_await put(0, "sys/mounts/kv", {{"type", "kv"}});
  const auto before = co_await put(0, "kv/before", {{"value", "1"}});
  EXPECT_EQ(mounted, 204);
  EXPECT_EQ(before, 204);
  const auto bytes = co_await snapshot_of(client(), at(0), root);
  CO_ASSERT_OK(bytes);
  const auto after = co_await put(0, "kv/after", {{"value", "2"}});
  EXPECT_EQ(after, 204);
  const auto login =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  CO_ASSERT_OK(login);
  EXPECT_EQ(login->type, "service");
  EXPECT_EQ(login->uses, 0);
  const auto alive = co_await client().lookup_self(at(0), login->token);
  EXPECT_TRUE(alive.ok());

  const auto done = co_await restore(client(), at(0), login->token, *bytes, false);
  EXPECT_TRUE(done.ok()) << (done.ok() ? "" : done.error().message);
  const auto life = co_await life_of(world->clock(), client(), at(0), login->token);
  testing::Test::RecordProperty("login_dead_after_ms", static_cast<int>(life / milliseconds{1}));
  EXPECT_LT(life, generous(seconds{20}));
  const auto leader = co_await active(seconds{20});
  EXPECT_EQ(leader, 0);
  const auto old = co_await client().lookup_self(at(0), root);
  EXPECT_TRUE(old.ok()) << "a login that is older lives";
  const auto kept = co_await get(0, "kv/before");
  const auto gone = co_await get(0, "kv/after");
  EXPECT_EQ(kept, 200);
  EXPECT_EQ(gone, 404);
  const auto second = co_await status(1);
  const auto third = co_await status(2);
  EXPECT_EQ(second, 429);
  EXPECT_EQ(third, 429);
}

/// The servers that autopilot lists as non-voters, such as "c-0 c-1 ".
async::Task<std::string> non_voters(bao::Client& client, bao::Endpoint at, bao::Token token) {
  const auto state = co_await client.autopilot_state(at, token);
  if (!state.ok()) {
    co_return state.error().message;
  }
  std::string names;
  for (const auto& server : state->servers) {
    names += server.wanted == "voter" ? "" : server.id + " ";
  }
  co_return names;
}

CONTRACT_STORY(BaoRestore, BringsBackTheListOfNonVoters) {
  const bool ready = co_await make_group();
  CO_ASSERT_TRUE(ready);
  const auto of_leader = co_await client().demote(at(0), root, "c-0");
  const auto of_standby = co_await client().demote(at(0), root, "c-1");
  CO_ASSERT_TRUE(of_leader.ok() && of_standby.ok());
  const auto bytes = co_await snapshot_of(client(), at(0), root);
  CO_ASSERT_OK(bytes);
  const auto first = co_await client().promote(at(0), root, "c-0");
  const auto second = co_await client().promote(at(0), root, "c-1");
  const auto third = co_await client().demote(at(0), root, "c-2");
  CO_ASSERT_TRUE(first.ok() && second.ok() && third.ok());
  const bool changed = co_await configured(0, "c-0* c-1 c-2- ", seconds{15});
  CO_ASSERT_TRUE(changed);

  const auto done = co_await restore(client(), at(0), root, *bytes, false);
  CO_ASSERT_OK(done);
  const bool as_then = co_await configured(0, "c-0* c-1- c-2 ", seconds{30});
  EXPECT_TRUE(as_then) << "who is listed loses its vote, and who is not gets one";
  const auto listed = co_await non_voters(client(), at(0), root);
  EXPECT_EQ(listed, "c-0 c-1 ") << "the leader is listed too, and votes while it leads";

  const auto removed = co_await client().remove_peer(at(0), root, "c-1");
  CO_ASSERT_OK(removed);
  world->kill(1);
  const bool ended = co_await exits(1, seconds{5});
  CO_ASSERT_TRUE(ended);
  world->wipe(1);
  world->start(1, {});
  const bool joined = co_await answers(1, 429, seconds{30});
  CO_ASSERT_TRUE(joined);
  co_await wait(seconds{15});
  const auto rejoined = co_await configuration(0);
  EXPECT_EQ(rejoined, "c-0* c-2 c-1- ") << "a new volume does not take a name off the list";
  const auto promoted = co_await client().promote(at(0), root, "c-1");
  EXPECT_TRUE(promoted.ok());
  const bool votes = co_await configured(0, "c-0* c-2 c-1 ", seconds{15});
  EXPECT_TRUE(votes);
}

CONTRACT_STORY(BaoRestore, ToAStandbyIsAcceptedAndSealsIt) {
  const bool ready = co_await make_group();
  CO_ASSERT_TRUE(ready);
  const auto bytes = co_await snapshot_of(client(), at(0), root);
  CO_ASSERT_OK(bytes);
  const auto done = co_await restore(client(), at(2), root, *bytes, false);
  EXPECT_TRUE(done.ok());
  const bool sealed = co_await answers(2, 503, seconds{20});
  EXPECT_TRUE(sealed);
  const auto leader = co_await status(0);
  EXPECT_EQ(leader, 200);
}

CONTRACT_STORY(BaoRestore, OfADamagedSnapshotIsRefusedWithoutHarm) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto bytes = co_await snapshot_of(client(), at(0), root);
  CO_ASSERT_OK(bytes);
  auto flipped = *bytes;
  flipped[flipped.size() / 2] = static_cast<char>(flipped[flipped.size() / 2] ^ 1);
  for (const auto& damaged :
       {flipped, bytes->substr(0, bytes->size() / 2), std::string("not a snapshot")}) {
    for (const bool force : {false, true}) {
      const auto done = co_await restore(client(), at(0), root, damaged, force);
      CO_ASSERT_TRUE(!done.ok());
      EXPECT_EQ(done.error().http_status, 500) << done.error().message;
      EXPECT_NE(done.error().message.find("snapshot"), std::string::npos) << done.error().message;
    }
  }
  const auto health = co_await status(0);
  EXPECT_EQ(health, 200);
  const auto alive = co_await client().lookup_self(at(0), root);
  EXPECT_TRUE(alive.ok());
}

CONTRACT_STORY(BaoRestore, OfAClusterWithAnotherSealIsRefusedUnlessForced) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto bytes = co_await snapshot_of(client(), at(0), root);
  CO_ASSERT_OK(bytes);
  world->terminate(0);
  const bool ended = co_await exits(0, seconds{15});
  CO_ASSERT_TRUE(ended);
  world->wipe(0);
  world->start(
      0, {.join = false, .seal_key = "another--test-seal-key-32-bytes!", .seal_key_id = "k2"});
  const bool fresh = co_await answers(0, 501, seconds{10});
  CO_ASSERT_TRUE(fresh);
  const auto made = co_await client().initialize(at(0), bao::InitRequest{});
  CO_ASSERT_OK(made);
  const bool up = co_await answers(0, 200, seconds{10});
  CO_ASSERT_TRUE(up);
  const auto refused = co_await restore(client(), at(0), made->root_token, *bytes, false);
  CO_ASSERT_TRUE(refused.is(ErrorKind::Invalid));
  EXPECT_NE(refused.error().message.find("autoseal key"), std::string::npos)
      << refused.error().message;
  const auto alive = co_await client().lookup_self(at(0), made->root_token);
  EXPECT_TRUE(alive.ok());
  const auto forced = co_await restore(client(), at(0), made->root_token, *bytes, true);
  EXPECT_TRUE(forced.ok());
  const bool sealed = co_await answers(0, 503, seconds{30});
  EXPECT_TRUE(sealed);
}

CONTRACT_STORY(BaoRestore, IsForThoseWhoMayUpdateIt) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const bool enabled = co_await enable_jwt({{"sys/storage/raft/snapshot", {"read", "create"}}});
  CO_ASSERT_TRUE(enabled);
  const auto bytes = co_await snapshot_of(client(), at(0), root);
  CO_ASSERT_OK(bytes);
  const auto login =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  CO_ASSERT_OK(login);
  for (const bool force : {false, true}) {
    const auto refused = co_await restore(client(), at(0), login->token, *bytes, force);
    EXPECT_TRUE(refused.is(ErrorKind::Forbidden));
  }
  const auto alive = co_await client().lookup_self(at(0), login->token);
  EXPECT_TRUE(alive.ok());
}

}  // namespace restore_test
}  // namespace baokeeper::contract
