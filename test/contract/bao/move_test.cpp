// What a move from servers elsewhere rests on: how servers that people open take in others, how the
// data gets another seal on the way, and what else nobody but a move asks.
#include "story.hpp"

#include "baokeeper/bao/commit.hpp"

#include <gmock/gmock.h>

namespace baokeeper::contract {
namespace move_test {

namespace json = boost::json;
using std::chrono::seconds;

class BaoMove : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoMove,
                         testing::ValuesIn(subjects({"2.6.2", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

using Keys = std::vector<Sensitive<std::string>>;

/// Server 0 leads, opened with the first three of these keys. Empty: it does not.
async::Task<Keys> begin_by_people(World& world, bao::Token& root) {
  StartOptions by_people;
  by_people.by_people = true;
  world.start(0, by_people);
  bao::Request request{
      .at = world.endpoint(0),
      .verb = "PUT",
      .path = "sys/init",
      .token = {},
      .body = Sensitive<std::string>(R"({"secret_shares": 5, "secret_threshold": 3})"),
      .mutating = true};
  request.timeout = seconds{60};
  Result<bao::Answer> made = co_await world.request(request);
  for (int retry = 0; !made.ok() && retry < 100; ++retry) {  // it starts
    co_await world.clock().sleep_for(std::chrono::milliseconds{100});
    made = co_await world.request(request);
  }
  Keys keys;
  if (made.ok() && made->status == 200) {
    const auto body = json::parse(made->body.reveal()).as_object();
    root = bao::Token(std::string(body.at("root_token").as_string()));
    for (const auto& key : body.at("keys_base64").as_array()) {
      keys.emplace_back(std::string(key.as_string()));
    }
  }
  co_return keys;
}

/// What `server` says after each of the first three keys: "1 2 0 ", or the error's kind.
async::Task<std::string> open_with(World& world, int server, Keys keys, bool migrate) {
  std::string text;
  for (std::size_t key = 0; key < 3; ++key) {
    const auto taken =
        co_await world.client().unseal(world.endpoint(server), keys.at(key), migrate);
    text +=
        taken.ok() ? std::to_string(taken->progress) : std::string(to_string(taken.error().kind));
    text += " ";
  }
  co_return text;
}

CONTRACT_STORY(BaoMove, ServersOfPeopleGetAnotherSealFromWhoeverLeadsWithIt) {
  const Keys keys = co_await begin_by_people(*world, root);
  CO_ASSERT_EQ(keys.size(), 5U);
  const auto first = co_await open_with(*world, 0, keys, false);
  EXPECT_EQ(first, "1 2 0 ");
  const bool leads = co_await answers(0, 200, seconds{20});
  CO_ASSERT_TRUE(leads);

  // One with a seal of its own is not let in; one without waits for the keys.
  StartOptions own_seal, joiner;
  own_seal.non_voter = joiner.non_voter = joiner.by_people = true;
  world->start(1, own_seal);
  co_await wait(seconds{5});
  const auto alone = co_await configuration(0);
  EXPECT_EQ(alone, "c-0* ");
  world->kill(1);
  world->wipe(1);
  world->start(1, joiner);
  const bool challenged = co_await answers(1, 503, seconds{10});
  CO_ASSERT_TRUE(challenged);
  const auto waiting = co_await client().seal_status(at(1));
  CO_ASSERT_OK(waiting);
  EXPECT_EQ(waiting->type, "shamir");
  EXPECT_EQ(waiting->threshold, 3);
  EXPECT_FALSE(waiting->migration);
  const auto joined = co_await open_with(*world, 1, keys, false);
  EXPECT_EQ(joined, "1 2 0 ");
  const bool open = co_await answers(1, 429, seconds{10});
  CO_ASSERT_TRUE(open);
  const auto listed = co_await configuration(0);
  EXPECT_EQ(listed, "c-0* c-1- ");

  // With its own seal it wants the keys once more, and says so.
  world->kill(1);
  world->start(1, own_seal);
  const bool sealed = co_await answers(1, 503, seconds{10});
  CO_ASSERT_TRUE(sealed);
  const auto moving = co_await client().seal_status(at(1));
  CO_ASSERT_OK(moving);
  EXPECT_EQ(moving->type, "static");
  EXPECT_TRUE(moving->migration);
  const auto without_word = co_await client().unseal(at(1), keys.at(0), false);
  EXPECT_TRUE(without_word.is(ErrorKind::ServerError));
  Keys wrong = keys;
  wrong.at(0) = Sensitive<std::string>("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB");
  const auto refused = co_await open_with(*world, 1, wrong, true);
  EXPECT_EQ(refused, "1 2 " + std::string(to_string(ErrorKind::Invalid)) + " ");
  const auto taken = co_await open_with(*world, 1, keys, true);
  // The answer is the seal status (http/sys_seal.go), and an open server between two seals cannot
  // tell that for long. So the right keys may get a 500 too.
  EXPECT_THAT(taken, testing::AnyOf("1 2 0 ", "1 2 ServerError "));
  const bool between = co_await answers(1, 0, seconds{10});
  CO_ASSERT_TRUE(between);
  const auto health = co_await client().health(at(1));
  EXPECT_TRUE(!health && health.error().http_status == 500);
  co_await wait(seconds{2});  // for data
  const auto follows = co_await client().leader(at(1));
  CO_ASSERT_OK(follows);
  EXPECT_GT(follows->applied_index, 0U);

  // Once it leads the data is sealed anew: the old server follows, and never starts again.
  const auto promoted = co_await client().promote(at(0), root, "c-1");
  EXPECT_TRUE(promoted.ok());
  const bool votes = co_await configured(0, "c-0* c-1 ", seconds{20});
  CO_ASSERT_TRUE(votes);
  const auto left = co_await client().step_down(at(0), root);
  EXPECT_TRUE(left.ok());
  const bool handed_over = co_await answers(1, 200, seconds{20});
  CO_ASSERT_TRUE(handed_over);
  const bool left_behind = co_await answers(0, 0, seconds{10});
  CO_ASSERT_TRUE(left_behind);
  const auto old = co_await client().health(at(0));
  EXPECT_TRUE(!old && old.error().http_status == 500);
  const auto new_seal = co_await client().seal_status(at(1));
  CO_ASSERT_OK(new_seal);
  EXPECT_FALSE(new_seal->migration);

  // While it votes it can lead again. Then only sys/leader says so, and it can hand over again.
  co_await wait(seconds{11});  // it sits out its step-down
  const auto given_back = co_await client().step_down(at(1), root);
  EXPECT_TRUE(given_back.ok());
  const bool leads_again = co_await configured(0, "c-0* c-1 ", seconds{20});
  CO_ASSERT_TRUE(leads_again);
  auto itself = co_await client().leader(at(0));
  for (int retry = 0; itself.ok() && !itself->is_self && retry < 100; ++retry) {
    co_await wait(std::chrono::milliseconds{100});  // Raft names it before it is active
    itself = co_await client().leader(at(0));
  }
  CO_ASSERT_OK(itself);
  EXPECT_TRUE(itself->is_self);
  const auto unwell = co_await client().health(at(0));
  EXPECT_TRUE(!unwell && unwell.error().http_status == 500);
  co_await wait(seconds{11});
  const auto left_again = co_await client().step_down(at(0), root);
  EXPECT_TRUE(left_again.ok());
  const bool handed_over_again = co_await answers(1, 200, seconds{20});
  CO_ASSERT_TRUE(handed_over_again);

  StartOptions again;
  again.by_people = true;
  world->kill(0);
  world->start(0, again);
  const bool ended = co_await exits(0, seconds{5});
  EXPECT_TRUE(ended);
}

CONTRACT_STORY(BaoMove, AJoinerWithWrongKeysStaysOutUntilItStartsAgain) {
  const Keys keys = co_await begin_by_people(*world, root);
  CO_ASSERT_EQ(keys.size(), 5U);
  co_await open_with(*world, 0, keys, false);
  const bool leads = co_await answers(0, 200, seconds{20});
  CO_ASSERT_TRUE(leads);
  StartOptions joiner;
  joiner.non_voter = joiner.by_people = true;
  world->start(1, joiner);
  const bool challenged = co_await answers(1, 503, seconds{10});
  CO_ASSERT_TRUE(challenged);
  Keys wrong = keys;
  wrong.at(0) = Sensitive<std::string>("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB");
  // The last one is refused, or never answered.
  const auto told = co_await open_with(*world, 1, wrong, false);
  EXPECT_THAT(told, testing::StartsWith("1 2 "));
  EXPECT_NE(told, "1 2 0 ");
  const auto alone = co_await configuration(0);
  EXPECT_EQ(alone, "c-0* ");
  world->kill(1);
  world->start(1, joiner);
  const bool back = co_await answers(1, 503, seconds{10});
  CO_ASSERT_TRUE(back);
  const auto joined = co_await open_with(*world, 1, keys, false);
  EXPECT_EQ(joined, "1 2 0 ");
  const bool listed = co_await configured(0, "c-0* c-1- ", seconds{10});
  EXPECT_TRUE(listed);
}

CONTRACT_STORY(BaoMove, TellsRightsAndAuditDevicesAndCommitsNothing) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto all = co_await client().capabilities(at(0), root, {"sys/step-down", "sys/audit"});
  CO_ASSERT_OK(all);
  CO_ASSERT_EQ(all->size(), 2U);
  EXPECT_TRUE(all->front().has("update"));
  EXPECT_TRUE(all->front().has("sudo"));

  const bool enabled = co_await enable_jwt({{"sys/step-down", {"update"}}});
  CO_ASSERT_TRUE(enabled);
  const auto login =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  CO_ASSERT_OK(login);
  const auto some = co_await client().capabilities(
      at(0), login->token, {"sys/step-down", "sys/auth/jwt-operator"});
  CO_ASSERT_OK(some);
  for (const auto& right : *some) {
    const bool may = right.path == "sys/step-down";
    EXPECT_EQ(right.has("update"), may) << right.path;
    EXPECT_FALSE(right.has("sudo")) << right.path;
  }

  const auto devices = co_await client().audit_devices(at(0), root);
  CO_ASSERT_OK(devices);
  EXPECT_TRUE(devices->empty());

  const auto before = co_await client().leader(at(0));
  const auto written = co_await bao::commit_nothing(client(), at(0), root);
  const auto after = co_await client().leader(at(0));
  EXPECT_TRUE(written.ok());
  EXPECT_GT(after->applied_index, before->applied_index);

  // The operator's login is made by writes that may be repeated: a mount that is there says so.
  const auto again =
      co_await client().write_at(at(0), root, "sys/auth/jwt-operator", {{"type", "jwt"}});
  EXPECT_TRUE(again.is(ErrorKind::Invalid));
}

}  // namespace move_test
}  // namespace baokeeper::contract
