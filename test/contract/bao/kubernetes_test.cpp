// Where a server waits for the API server, and where it does not.
#include "story.hpp"

namespace baokeeper::contract {
namespace kubernetes_test {

using std::chrono::seconds;

class BaoWithoutKubernetes : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoWithoutKubernetes,
                         testing::ValuesIn(subjects({"2.6.2", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

CONTRACT_STORY(BaoWithoutKubernetes, ServiceRegistrationHoldsUpElectionsAndStarts) {
  const StartOptions registers{.more = "service_registration \"kubernetes\" {\n}\n",
                               .in_pod = true};
  const bool ready = co_await make_group(registers);
  CO_ASSERT_TRUE(ready);
  world->lose_kubernetes();
  world->kill(0);
  world->start(0, registers);
  co_await wait(seconds{15});
  for (int server = 0; server < kServers; ++server) {
    const int health = co_await status(server);
    EXPECT_NE(health, 200) << server;
    EXPECT_TRUE(server != 0 || health != 429) << "it has unsealed";
  }
}

CONTRACT_STORY(BaoWithoutKubernetes, OnlyAnEmptyServerNeedsItToFindTheOthers) {
  const StartOptions discovers{.join = false, .in_pod = true, .joins_by_kubernetes = true};
  const bool ready = co_await make_group({.in_pod = true});
  CO_ASSERT_TRUE(ready);
  world->lose_kubernetes();
  world->kill(0);
  const int leader = co_await successor(0, seconds{5});
  CO_ASSERT_TRUE(leader > 0);
  world->start(0, discovers);
  const bool is_back = co_await answers(0, 429, seconds{3});
  EXPECT_TRUE(is_back);
  world->kill(0);
  world->wipe(0);
  world->start(0, discovers);
  co_await wait(seconds{8});
  const int health = co_await status(0);
  EXPECT_EQ(health, 501);
}

}  // namespace kubernetes_test
}  // namespace baokeeper::contract
