#include "baokeeper/base/server_report.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace baokeeper {
namespace server_report_test {

TEST(ServerReport, CountsOnlyForTheContainerThatMadeIt) {
  const std::string report = server_report(*parse_rfc3339("2027-01-15T08:00:10Z"), "no luck");
  EXPECT_EQ(reported_since(report, "2027-01-15T08:00:10Z"), "no luck");
  EXPECT_EQ(reported_since(report, "2027-01-15T08:00:11Z"), std::nullopt);
  EXPECT_EQ(reported_since(report, ""), std::nullopt) << "no container runs";
  EXPECT_EQ(reported_since("", "2027-01-15T08:00:10Z"), std::nullopt);
  EXPECT_EQ(reported_since("no time", "2027-01-15T08:00:10Z"), std::nullopt);
}

TEST(ServerReport, ShowsNoSecret) {
  for (const char* error : {
           R"(option headers differs: {"X-Own":["hunter2"]} (table) vs {} (config))",
           "option uri differs: https://logs/hunter2 (table) vs https://logs/b (config)",
           R"(Post "https://logs.example/collect/hunter2": connection refused)",
           R"(Post "https://logs.example?code=hunter2": EOF)",
           R"(parse "https://user:hunter2 /x@logs.example": invalid userinfo)",
           "dial postgres://admin:hunter2@db:5432/x failed",
           "plugin said: PASSWORD=hunter2",
           R"(bad body {"token":"hunter2"})",
           "refused Authorization: hunter2",
           "sent Bearer hunter2",
           "token s.hunter2hunter2hunter2hunter2 is unknown",
           "jwt (eyJhunter2hunter2hunter2.e30.c2ln)",
       }) {
    const std::string shown = without_secrets(error);
    EXPECT_EQ(shown.find("hunter2"), std::string::npos) << shown;
    EXPECT_EQ(without_secrets(shown), shown) << "the operator does it a second time";
  }
}

TEST(ServerReport, KeepsWhatHelps) {
  for (const char* error : {
           "audit device a/ is missing option file_path differs: /a (table) vs stdout (config)",
           "[plugin 0 (name: p / type: secret)]: conflicts with existing non-declarative plugin",
           R"(unable to open "/var/log/audit.log" for writing: read-only file system)",
       }) {
    EXPECT_EQ(without_secrets(error), error);
  }
  EXPECT_EQ(without_secrets(R"(Post "https://logs:8088/a?b": refused)"),
            R"(Post "https://logs:8088": refused)");
}

TEST(ServerReport, IsOneShortLine) {
  EXPECT_EQ(without_secrets("\ttwo\n\t* lines \xff\n"), "two * lines ?");
  EXPECT_EQ(without_secrets(std::string(9000, 'x')).size(), 500U);
}

}  // namespace server_report_test
}  // namespace baokeeper
