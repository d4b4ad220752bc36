// What simulated servers read: configuration files, `initialize` blocks and policies as the
// operator renders them.
#include "sim/bao/hcl.hpp"
#include "sim/bao/logical.hpp"
#include "sim/bao/node/probe_schedule.hpp"
#include "sim/bao/server_config.hpp"

#include <gtest/gtest.h>

namespace baokeeper::sim {
namespace bao_hcl_test {

namespace json = boost::json;
using std::chrono::seconds;

TEST(Hcl, ReadsBlocksAttributesListsObjectsAndComments) {
  const auto body = parse_hcl(R"(
# one kind of comment
ui = true   // another
/* and
   a third */
name   = "a \"quoted\" ${NAME}\n"
number = 12
share  = 0.5
list   = ["a", "b",]
map = {
  key     = "value"
  "other" = [1]
}
text = <<-EOT
  first
  second
  EOT
block "label" "two" {
  inner {
  }
}
)");
  ASSERT_TRUE(body.ok()) << body.error().message;
  EXPECT_TRUE(body->flag("ui"));
  EXPECT_EQ(body->text("name"), "a \"quoted\" ${NAME}\n");
  EXPECT_EQ(body->number("number", 0), 12);
  EXPECT_EQ(body->number("share", 0), 0.5);
  EXPECT_EQ(body->attributes.at("list").as_array().size(), 2U);
  EXPECT_EQ(body->attributes.at("map").at("key"), json::value("value"));
  EXPECT_EQ(body->text("text"), "first\nsecond\n");
  ASSERT_NE(body->block("block"), nullptr);
  EXPECT_EQ(body->block("block")->labels, (std::vector<std::string>{"label", "two"}));
  EXPECT_NE(body->block("block")->body.block("inner"), nullptr);
  EXPECT_EQ(body->text("absent"), "");
}

TEST(Hcl, SaysTheLineOfWhatItCannotRead) {
  for (const auto* text : {"a = 1\nb {\n", "a = 1\nb = [1\n", "a = 1\nb = maybe\n", "a = 1\n}\n"}) {
    const auto body = parse_hcl(text);
    ASSERT_FALSE(body.ok()) << text;
    EXPECT_EQ(body.error().message.substr(0, 5), "line ");
  }
}

TEST(ServerConfig, OnlyTheListenerOfTheApiDecidesOnTls) {
  const auto config = read_server_config(
      "listener \"tcp\" { address = \"[::]:8200\" }\n"
      "listener \"tcp\" {\n address = \"[::]:8300\"\n tls_disable = 1\n}\n"
      "storage \"raft\" { node_id = \"c-0\" }\n");
  ASSERT_TRUE(config.ok());
  EXPECT_TRUE(config->tls);
}

TEST(ServerConfig, KnowsItsDefaultsAndIgnoresTheUnknown) {
  const auto config = read_server_config(
      "listener \"tcp\" { tls_disable = 1 }\nstorage \"raft\" { node_id = \"c-0\" }\nunknown = "
      "true\n");
  ASSERT_TRUE(config.ok());
  EXPECT_FALSE(config->tls);
  EXPECT_EQ(config->performance_multiplier, 5);
  EXPECT_EQ(config->autopilot_reconcile_interval, seconds{10});
  EXPECT_EQ(config->seal_type, "shamir");
  EXPECT_FALSE(read_server_config("ui = true").ok());
}

struct LogicalTest : ::testing::Test {
  void write(const std::string& path, json::object data) {
    auto outcome = plan_write(storage, 9, path, data);
    ASSERT_EQ(outcome.status, 204) << outcome.error;
    storage.put(path, std::move(outcome.stored), ++last);
  }
  Storage storage;
  Index last = 0;
};

TEST_F(LogicalTest, PoliciesAllowByPathPrefixAndCapability) {
  write("sys/policies/acl/operator",
        {{"policy",
          "path \"sys/step-down\" { capabilities = [\"sudo\", \"update\"] }\n"
          "path \"sys/storage/raft/*\" { capabilities = [\"read\"] }\n"}});
  const json::array policies{"operator"};
  const auto may = [&](std::string_view path, std::string_view capability, bool sudo) {
    return allows(storage, last, policies, path, capability, sudo);
  };
  EXPECT_TRUE(may("sys/step-down", "update", true));
  EXPECT_FALSE(may("sys/step-down", "read", false));
  EXPECT_TRUE(may("sys/storage/raft/configuration", "read", false));
  EXPECT_FALSE(may("sys/storage/raft/promote", "update", false));
  EXPECT_FALSE(may("sys/health", "read", false));
  EXPECT_TRUE(allows(storage, last, json::array{"root"}, "anything", "update", true));
  EXPECT_FALSE(
      allows(storage, 0, policies, "sys/step-down", "update", true));  // before it was written
}

TEST_F(LogicalTest, WritesAreRefusedAsOpenBaoRefusesThem) {
  EXPECT_EQ(plan_write(storage, 9, "auth/jwt-operator/role/x", {}).status, 404);
  write("sys/auth/jwt-operator", {{"type", "jwt"}});
  EXPECT_EQ(plan_write(storage, 9, "sys/auth/jwt-operator", {{"type", "jwt"}}).status, 400);
  EXPECT_EQ(plan_write(storage, 9, "auth/jwt-operator/role/x", {}).status,
            400);  // without any bound
  EXPECT_EQ(plan_write(storage, 9, "sys/policies/acl/x", {{"policy", "path {"}}).status, 400);
}

TEST(Storage, ServesThePastAndForgetsWhatWasNeverCommitted) {
  Storage storage;
  storage.put("a", 1, 5);
  storage.put("a", 2, 7);
  storage.put("b", nullptr, 7);
  EXPECT_FALSE(storage.get("a", 4));
  EXPECT_EQ(storage.get("a", 6), json::value(1));
  EXPECT_EQ(storage.get("a", 9), json::value(2));
  EXPECT_FALSE(storage.get("b", 9));
  storage.truncate(6);
  EXPECT_EQ(storage.get("a", 9), json::value(1));
}

TEST(ProbeSchedule, ConditionsFlipAtProbesOnly) {
  const json::object container{
      {"readinessProbe",
       json::object{{"initialDelaySeconds", 5}, {"periodSeconds", 10}, {"failureThreshold", 3}}}};
  const async::TimePoint start{seconds{100}};
  const auto schedule = ProbeSchedule::of(container, "readinessProbe", start);
  EXPECT_EQ(schedule.passes(start), start + seconds{5});
  EXPECT_EQ(schedule.passes(start + seconds{6}), start + seconds{15});
  EXPECT_EQ(schedule.passes(start + seconds{15}), start + seconds{15});
  EXPECT_EQ(schedule.fails(start + seconds{16}), start + seconds{45});
}

}  // namespace bao_hcl_test
}  // namespace baokeeper::sim
