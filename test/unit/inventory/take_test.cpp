// An inventory of a server that is large, slow, silent or limited. test/contract/vault has real
// ones.
#include "baokeeper/inventory/take.hpp"

#include "coro.hpp"

#include <fmt/format.h>

namespace baokeeper::inventory {
namespace take_test {

using namespace std::chrono_literals;

class Taken : public test::CoroTest {
 protected:
  Taken() {
    data("sys/mounts", R"({"kv/": {"type": "kv", "options": {"version": "2"}}})");
    data("sys/auth", R"({"token/": {"type": "token"}})");
  }

  void data(const std::string& path, const std::string& text) {
    answers[path] = {200, R"({"data": )" + text + "}"};
  }

  void listing(const std::string& path, int count, std::string_view end = "") {
    std::string keys;
    for (int number = count - 1; number >= 0; --number) {
      keys += fmt::format("\"{:06}{}\"{}", number, end, number > 0 ? "," : "");
    }
    data(path + "?list=true", R"({"keys": [)" + keys + "]}");
  }

  async::Task<Result<bao::Answer>> send(bao::Request request) {
    EXPECT_EQ(request.verb, "GET");
    ++requests;
    most_at_once = std::max(most_at_once, ++at_once);
    co_await clock.sleep_for(10ms);
    --at_once;
    if (requests > silent_after) {
      co_return make_error(ErrorKind::Timeout, "no answer in time");
    }
    std::pair<int, std::string> answer{404, R"({"errors": []})"};
    if (limited-- > 0) {
      answer = {429, R"({"errors": ["rate limit quota exceeded"]})"};
    } else if (answers.contains(request.path)) {
      answer = answers[request.path];
    } else if (request.path.starts_with("kv/metadata/0")) {
      answer = {200,
                R"({"data": {"keys": ["x"], "current_version": 3, "custom_metadata": "hidden"}})"};
    }
    co_return bao::Answer{answer.first, Sensitive<std::string>(answer.second)};
  }

  async::Task<Inventory> taken(Bounds bounds = {}) {
    Reader reader(context, clock, Server(std::bind_front(&Taken::send, this), {}, {}));
    co_return co_await take(reader, bounds);
  }

  std::map<std::string, std::pair<int, std::string>> answers;
  int requests = 0, at_once = 0, most_at_once = 0, limited = 0;
  int silent_after = std::numeric_limits<int>::max();
};

CORO_TEST_F(Taken, ManySecretsAndLeasesAreCountedAndTheFirstAreRead) {
  listing("kv/metadata/", 100000);
  listing("sys/leases/lookup/auth/token/", 100000);
  const Inventory inventory = co_await taken();
  const Part& secrets = *inventory.find(Kind::Secrets, "kv/");
  EXPECT_EQ(secrets.count, 100000);
  EXPECT_EQ(secrets.items.size(), 5000U);
  EXPECT_EQ(secrets.below, "005000");
  EXPECT_EQ(secrets.detailed, 1000);
  EXPECT_EQ(secrets.items.at("000999"), (Facts{{fact::kVersion, "3"}}));
  const Part& leases = *inventory.find(Kind::Leases, "auth/token/");
  EXPECT_EQ(leases.count, 100000);
  EXPECT_TRUE(leases.items.empty());
  EXPECT_LT(requests, 1050);
  EXPECT_GE(most_at_once, 8);
}

CORO_TEST_F(Taken, ManyFoldersEndTheWalkWhereItSaysSo) {
  listing("kv/metadata/", 20000, "/");
  const Inventory inventory = co_await taken();
  const Part& secrets = *inventory.find(Kind::Secrets, "kv/");
  EXPECT_FALSE(secrets.counted_all);
  EXPECT_EQ(secrets.below, "000999/");
  EXPECT_EQ(secrets.items.rbegin()->first, "000998/x");
  EXPECT_LT(requests, 2050);
}

CORO_TEST_F(Taken, AllPartsShareOneBoundAndStillCountEverything) {
  listing("kv/metadata/", 2000, "/");
  listing("identity/oidc/client", 100);
  const Inventory inventory = co_await taken(Bounds{3000, 3000, 30000, 1500});
  const Part& secrets = *inventory.find(Kind::Secrets, "kv/");
  EXPECT_TRUE(secrets.counted_all);
  EXPECT_EQ(secrets.count, 2000);
  EXPECT_EQ(secrets.below, "001400/x");
  EXPECT_EQ(secrets.items.rbegin()->second, (Facts{{fact::kVersion, "3"}}));
}

CORO_TEST_F(Taken, WhatCannotBeReadIsNotEmpty) {
  answers["sys/policies/acl?list=true"] = {
      403, R"({"errors": ["1 error occurred:\n\t* permission denied\n\n"]})"};
  answers["identity/entity/id?list=true"] = {200, "<html>"};
  answers["identity/group/id?list=true"] = {404, "<html>"};
  listing("kv/metadata/", 2, "/");
  answers["kv/metadata/000001/?list=true"] = {500, R"({"errors": ["internal error"]})"};
  const Inventory inventory = co_await taken();
  EXPECT_EQ(inventory.find(Kind::Policies, "")->unknown, "permission denied");
  EXPECT_NE(inventory.find(Kind::Entities, "")->unknown, "");
  EXPECT_NE(inventory.find(Kind::Groups, "")->unknown, "");
  EXPECT_EQ(inventory.find(Kind::GroupAliases, "")->unknown, "");
  EXPECT_EQ(inventory.find(Kind::Secrets, "kv/")->items.at("000001/").at(fact::kUnread),
            "internal error");
  EXPECT_FALSE(inventory.find(Kind::Secrets, "kv/")->counted_all);
}

CORO_TEST_F(Taken, AServerThatFallsSilentIsNotAskedForEverySecret) {
  listing("kv/metadata/", 1000);
  silent_after = 100;
  const Inventory inventory = co_await taken();
  EXPECT_EQ(inventory.find(Kind::Secrets, "kv/")->items.at("000999").at(fact::kUnread),
            "no answer in time");
  EXPECT_LT(requests, 150);
}

CORO_TEST_F(Taken, ARateLimitIsWaitedFor) {
  const Inventory unlimited = co_await taken();
  limited = 10;
  const Inventory waited = co_await taken();
  EXPECT_TRUE(waited == unlimited);
}

}  // namespace take_test
}  // namespace baokeeper::inventory
