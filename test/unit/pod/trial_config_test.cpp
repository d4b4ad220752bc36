#include "../../../src/pod/start/trial_config.hpp"

#include <gmock/gmock.h>

namespace baokeeper::pod::trial_config_test {

using testing::HasSubstr;
using testing::Not;

constexpr std::string_view kSeal = "seal \"static\" {\n  current_key_id = \"a\"\n}\n";
constexpr std::string_view kForwards = "disable_standby_reads = true\n";
constexpr std::string_view kRest = R"(ui = true
listener "tcp" {
  address = "[::]:8200"
  telemetry {
    metrics_only = true
  }
}
storage "raft" {
  path                   = "/bao/data"
  performance_multiplier = 1
}
log_level = "info"
audit "file" "log" {
  options {
    file_path = "stdout"
  }
}
)";

std::string config(std::initializer_list<std::string_view> parts) {
  std::string text;
  for (const std::string_view part : parts) {
    text += part;
  }
  return text;
}

TEST(TrialConfig, IsForServersThatForwardReadsAndUnsealByThemselves) {
  EXPECT_TRUE(needs_trial(config({kRest, kSeal, kForwards})));
  EXPECT_FALSE(needs_trial(config({kRest, kSeal})));
  EXPECT_FALSE(needs_trial(config({kRest, kForwards})));
  EXPECT_FALSE(needs_trial(config({kRest, kSeal, kSeal, kForwards})));
}

TEST(TrialConfig, KeepsWhatTheSetupReadsAndNothingThatOthersReach) {
  const std::string trial = trial_config(config({kSeal, kForwards, kRest}));
  EXPECT_THAT(trial, HasSubstr(config({kSeal, "ui = true\nstorage \"raft\" {\n"})));
  EXPECT_THAT(trial, HasSubstr("multiplier = 10\n  path                   = \"/bao/data\"\n}\n"));
  EXPECT_THAT(trial, HasSubstr(std::string(kRest.substr(kRest.find("log_level")))));
  EXPECT_THAT(trial, HasSubstr("address         = \"127.0.0.1:8199\""));
  for (const char* gone : {"[::]", "metrics_only", "standby_reads"}) {
    EXPECT_THAT(trial, Not(HasSubstr(gone)));
  }
}

}  // namespace baokeeper::pod::trial_config_test
