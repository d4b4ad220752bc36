// The reader against a live cluster that answers badly. What real servers answer is in
// test/e2e/restore/one_secret_test.py.
#include "baokeeper/job/one_secret.hpp"

#include "../../../src/job/one_secret/raw_json.hpp"
#include "coro.hpp"

#include "baokeeper/base/base64.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

namespace baokeeper::job {
namespace one_secret_test {

using api::SecretAction;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kMount = R"({"data":{"path":"kv/","type":"kv","options":{"version":"2"}}})";
constexpr const char* kOld = R"({"data":{"data":{"key":"old-value"},"metadata":{"version":1}}})";
constexpr const char* kNew = R"({"data":{"data":{"key":"new-value"},"metadata":{"version":2}}})";

/// Both servers. Status 0 is an answer that is lost.
struct TwoServers {
  async::Task<Result<bao::Answer>> send(bao::Request request) {
    const std::string call = request.at.address + " " + request.verb + " " + request.path;
    tokens[request.at.address] += request.token.reveal() + " ";
    bodies[call] = request.body.reveal();
    if (request.at.address == "live" && throttled > 0) {
      --throttled;
      co_return bao::Answer{429, Sensitive<std::string>(std::string("{}"))};
    }
    const auto found = answers.find(call);
    const auto answer = found == answers.end() ? std::pair(403, std::string("{}")) : found->second;
    if (answer.first == 0) {
      co_return make_error(ErrorKind::Unknown, "lost");
    }
    co_return bao::Answer{answer.first, Sensitive<std::string>(answer.second)};
  }

  async::Task<api::SecretAnswer> ask(async::Clock& clock,
                                     SecretAction action,
                                     const std::string& stamp = {}) {
    api::SecretRequest request{Sensitive<std::string>("mine"), "", "kv/a", action, {}};
    request.agreed = {{"kv/a", stamp}, {"kv/another", stamp}};
    return ask(clock, std::move(request));
  }

  async::Task<api::SecretAnswer> ask(async::Clock& clock, api::SecretRequest request) {
    ReaderInputs inputs;
    inputs.live.address = "live";
    inputs.copy.address = "copy";
    return answer_secret_request(
        clock, [this](bao::Request one) { return send(std::move(one)); }, inputs, request);
  }

  std::map<std::string, std::pair<int, std::string>> answers{
      {"copy DELETE sys/generate-root/attempt", {204, ""}},
      {"copy PUT sys/generate-root/attempt", {200, R"({"nonce":"n","otp":"    "})"}},
      {"copy PUT sys/generate-root/update",
       {200, R"({"encoded_token":")" + base64_encode("ROOT").substr(0, 6) + R"("})"}},
      {"copy GET sys/internal/ui/mounts/kv/a", {200, kMount}},
      {"copy GET kv/data/a", {200, kOld}},
      {"live GET sys/internal/ui/mounts/kv/a", {200, kMount}},
      {"live GET kv/data/a", {200, kNew}}};
  int throttled = 0;  // so many requests to the live cluster get 429
  std::map<std::string, std::string> tokens;
  std::map<std::string, std::string> bodies;
};

CORO_TEST(OneSecret, EachServerGetsOnlyItsOwnTokenAndAComparisonHasNoValue) {
  TwoServers servers;
  const auto answer = co_await servers.ask(clock, SecretAction::Compare);
  EXPECT_EQ(answer.secrets.at(0).changed, std::vector<std::string>(1, "key"));
  EXPECT_THAT(api::to_text(answer).reveal(), Not(HasSubstr("-value")));
  EXPECT_THAT(servers.tokens["copy"], testing::AllOf(HasSubstr("root"), Not(HasSubstr("mine"))));
  EXPECT_THAT(servers.tokens["live"], testing::AllOf(HasSubstr("mine"), Not(HasSubstr("root"))));
  EXPECT_TRUE(servers.bodies.contains("copy PUT auth/token/revoke-self"));
}

CORO_TEST(OneSecret, OnlyAnAnswerThatProvesTheRightGivesAValue) {
  const std::map<int, std::string> answers{{0, ""},
                                           {307, ""},
                                           {403, R"({"errors":["permission denied"]})"},
                                           {404, R"({"errors":["namespace not found"]})"},
                                           {429, "{}"},
                                           {500, "{}"},
                                           {503, "sealed"}};
  for (const auto& one : answers) {
    TwoServers servers;
    servers.answers["live GET kv/data/a"] = one;
    const auto answer = co_await servers.ask(clock, SecretAction::Print);
    EXPECT_THAT(api::to_text(answer).reveal(), Not(HasSubstr("old-value"))) << one.first;
  }
  TwoServers servers;
  const auto answer = co_await servers.ask(clock, SecretAction::Print);
  EXPECT_EQ(answer.secrets.at(0).value.reveal(), R"({"key":"old-value"})");
}

CORO_TEST(OneSecret, AWriteChecksTheVersionAndALostAnswerIsTold) {
  TwoServers servers;
  servers.answers["live POST kv/data/a"] = std::pair(0, std::string());
  const auto compared = co_await servers.ask(clock, SecretAction::Compare);
  const auto answer =
      co_await servers.ask(clock, SecretAction::Write, compared.secrets.at(0).stamp);
  EXPECT_EQ(servers.bodies["live POST kv/data/a"],
            R"({"options":{"cas":2},"data":{"key":"old-value"}})");
  EXPECT_EQ(answer.secrets.size(), 1U) << "kv/another is not below the path";
  EXPECT_THAT(answer.secrets.at(0).obstacle, HasSubstr("may have been written"));
}

constexpr const char* kWrapped = R"({"data":null,"wrap_info":{"token":"s.wrapped"}})";
constexpr const char* kEmpty = R"({"data":null,"wrap_info":null})";

CORO_TEST(OneSecret, AReadThatAwaitsAnApprovalGivesNoValue) {
  for (const char* body : {kWrapped, kEmpty}) {
    TwoServers servers;
    servers.answers["live GET kv/data/a"] = std::pair(200, std::string(body));
    const auto answer = co_await servers.ask(clock, SecretAction::Print);
    EXPECT_THAT(answer.error, HasSubstr("approval"));
    EXPECT_THAT(api::to_text(answer).reveal(), Not(testing::ContainsRegex("old-value|s.wrapped")));
  }
}

CORO_TEST(OneSecret, AWriteCountsOnlyWithAVersion) {
  for (const char* body : {kWrapped, kEmpty}) {
    TwoServers servers;
    servers.answers["live POST kv/data/a"] = std::pair(200, std::string(body));
    const auto compared = co_await servers.ask(clock, SecretAction::Compare);
    const auto answer =
        co_await servers.ask(clock, SecretAction::Write, compared.secrets.at(0).stamp);
    EXPECT_EQ(answer.secrets.at(0).state, api::SecretState::NotWritten);
    EXPECT_THAT(answer.secrets.at(0).obstacle, HasSubstr("approval"));
  }
}

CORO_TEST(OneSecret, WaitsForARateLimitButNotForEver) {
  TwoServers servers;
  servers.throttled = 20;
  const auto answer = co_await servers.ask(clock, SecretAction::Compare);
  EXPECT_EQ(answer.secrets.size(), 1U) << answer.error;
  servers.throttled = 1000;
  const auto given_up = co_await servers.ask(clock, SecretAction::Compare);
  EXPECT_THAT(given_up.error, HasSubstr("429"));
}

/// Folder kv/ with the secrets 10000 to 15001, which are two pages.
void add_large_folder(TwoServers& servers) {
  std::string keys;
  for (int name = 10000; name <= 15001; ++name) {
    keys += "\"" + std::to_string(name) + "\",";
    servers.answers["copy GET kv/data/" + std::to_string(name)] = {200, kOld};
    servers.answers["live GET kv/data/" + std::to_string(name)] = {200, kOld};
    if (name == 14999 || name == 15001) {
      keys.pop_back();
      servers.answers[std::string("copy GET kv/metadata/?list=true&limit=5000") +
                      (name == 14999 ? "" : "&after=14999")] = {
          200, R"({"data":{"keys":[)" + std::exchange(keys, "") + "]}}"};
    }
  }
  servers.answers["copy GET sys/internal/ui/mounts/kv/"] = {200, kMount};
  servers.answers["live GET sys/internal/ui/mounts/kv/"] = {200, kMount};
}

CORO_TEST(OneSecret, ALargeFolderIsListedInPagesAndAnsweredInParts) {
  TwoServers servers;
  add_large_folder(servers);
  api::SecretRequest request{Sensitive<std::string>("mine"), "", "kv/", SecretAction::Compare, {}};
  const auto whole = co_await servers.ask(clock, request);
  EXPECT_EQ(whole.secrets.size(), 5002U) << "an earlier plugin knows no parts";

  request.in_parts = true;
  const auto first = co_await servers.ask(clock, request);
  EXPECT_TRUE(first.more);
  request.from = first.secrets.at(4999).path;
  const auto second = co_await servers.ask(clock, request);
  EXPECT_FALSE(second.more);
  EXPECT_EQ(second.secrets.size(), 3U);

  // Where a part begins tells nothing of a secret that the token may not read.
  servers.answers.erase("live GET kv/data/14999");
  const auto forbidden = co_await servers.ask(clock, request);
  request.from = "kv/none";
  const auto absent = co_await servers.ask(clock, request);
  EXPECT_EQ(api::to_text(forbidden).reveal(), api::to_text(absent).reveal());
}

CORO_TEST(OneSecret, ASlowPartEndsAfterThreeMinutes) {
  TwoServers servers;
  add_large_folder(servers);
  servers.throttled = 50;
  api::SecretRequest request{Sensitive<std::string>("mine"), "", "kv/", SecretAction::Compare, {}};
  request.in_parts = true;
  const auto part = co_await servers.ask(clock, request);
  EXPECT_TRUE(part.more);
  EXPECT_EQ(part.secrets.size(), 2U);
}

TEST(RawJson, KeepsTheTextOfValues) {
  const auto members = raw_members(R"( {"a\"": "x\\" , "n":1.10,"o":{"l":[1,"},"]},"z":null} )");
  const std::map<std::string, std::string_view> expected{
      {"a\"", R"("x\\")"}, {"n", "1.10"}, {"o", R"({"l":[1,"},"]})"}, {"z", "null"}};
  EXPECT_EQ(members, expected);
  for (const auto* text : {"", "{}", "[1]", R"({"a":1)", R"({"a":"\)", "{1:2}"}) {
    EXPECT_TRUE(raw_members(text).empty()) << text;
  }
}

}  // namespace one_secret_test
}  // namespace baokeeper::job
