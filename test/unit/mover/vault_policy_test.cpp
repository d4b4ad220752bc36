// What is taken out of a policy for OpenBao, and that nothing else is.
#include "../../../src/mover/vault_checks/judge.hpp"
#include "../../../src/mover/vault_checks/policy_text.hpp"

#include <gmock/gmock.h>

namespace baokeeper::mover::vault_checks {
namespace vault_policy_test {

TEST(MendPolicy, TakesOutOnlyWhatOpenBaoDoesNotParse) {
  const std::pair<std::string, std::string> rows[] = {
      {R"(path "a" { capabilities = ["subscribe", "read", "recover"] })",
       R"(path "a" { capabilities = [ "read"] })"},
      {R"(path "a" { capabilities = ["read", "subscribe", "recover"] })",
       R"(path "a" { capabilities = ["read"] })"},
      // The rule stays, because it hides wider ones.
      {R"(path "a" { capabilities = ["subscribe"] })", R"(path "a" { capabilities = [] })"},
      {"path \"a\" { # why\n subscribe_event_types = [\"*\"] }", "path \"a\" { # why\n }"},
      {R"(path "a" { control_group = { factor "f" { identity { approvals = 1 } } } })",
       R"(path "a" { })"},
      {R"({"path": {"a": {"capabilities": ["read"], "subscribe_event_types": []}}})",
       R"({"path": {"a": {"capabilities": ["read"]}}})"},
      {R"({"path": [{"a": [{"capabilities": ["recover"]}]}]})",
       R"({"path": [{"a": [{"capabilities": []}]}]})"},
      {R"(path = { "a" = { capabilities = ["recover",] } })",
       R"(path = { "a" = { capabilities = [] } })"},
  };
  for (const auto& [text, wanted] : rows) {
    const auto mended = mend_policy(text);
    ASSERT_TRUE(mended) << text;
    EXPECT_EQ(mended->text, wanted);
    EXPECT_FALSE(mended->removed.empty());
  }
}

TEST(MendPolicy, TheSameWordsElsewhereAreNoTrap) {
  for (const std::string text : {
           "",
           R"(path "subscribe" { capabilities = ["read"] } # capabilities = ["recover"])",
           R"(/* path "a" { subscribe_event_types = [] } */ name = "recover" // "subscribe")",
           R"(path "a" { allowed_parameters = { capabilities = ["subscribe"] "recover" = [] } })",
           R"(path "a\"{" { comment = "${ "subscribe" }" })",
           "path \"a\" {\n comment = <<-END\n \"subscribe\" }\n  END\n}",
           R"(path "{{identity.entity.id}}/*" { capabilities = ["deny", "subscribe"] })",
       }) {
    const auto mended = mend_policy(text);
    ASSERT_TRUE(mended) << text;
    EXPECT_EQ(mended->text, text);
    EXPECT_TRUE(mended->removed.empty()) << text;
  }
}

TEST(MendPolicy, WhatIsCutOffIsNotUnderstood) {
  const std::string whole = "path \"a\" { /* c */ capabilities = [\"read\"] comment = <<E\nx\nE\n}";
  for (std::size_t size = 1; size < whole.size(); ++size) {
    EXPECT_FALSE(mend_policy(whole.substr(0, size))) << size;
  }
  EXPECT_FALSE(mend_policy("a = " + std::string(100000, '[')));
}

TEST(VaultCommands, NoNameOrTextEscapesItsQuotes) {
  EXPECT_EQ(shell_word("db/static-roles/a.b"), "db/static-roles/a.b");
  EXPECT_EQ(shell_word("a'; $(b) *"), R"('a'\''; $(b) *')");
  EXPECT_EQ(policy_command("-a b", "x\\c\n\t1"),
            R"(printf %b 'x\\c\n\00111' | vault policy write -- '-a b' -)");
}

TEST(VaultCommands, AScheduleBecomesAPeriodThatIsNoLonger) {
  for (const auto& [schedule, period] : {std::pair("0 3 * * SAT", "168h"),
                                         {"0 3 * * MON-FRI", "24h"},
                                         {"CRON_TZ=UTC 0 3 * * *", "24h"},
                                         {"0 */6 * * *", "6h"},
                                         {"*/15 * * * *", "15m"},
                                         {"0 0 1 * *", "720h"},
                                         {"0 0 1 */3 *", "2160h"},
                                         {"* * * * *", "1m"}}) {
    EXPECT_EQ(period_of(schedule), period) << schedule;
  }
}

}  // namespace vault_policy_test
}  // namespace baokeeper::mover::vault_checks
