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
    ReaderInputs inputs;
    inputs.live.address = "live";
    inputs.copy.address = "copy";
    api::SecretRequest request{Sensitive<std::string>("mine"), "", "kv/a", action, {}};
    request.agreed = {{"kv/a", stamp}, {"kv/another", stamp}};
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
