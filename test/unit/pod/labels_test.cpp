#include "../../../src/pod/health_request.hpp"
#include "../../../src/pod/labels/decide_labels.hpp"
#include "unit/pod/scripted_server.hpp"

#include <gtest/gtest.h>

#include <sys/eventfd.h>

namespace baokeeper::pod {
namespace labels_test {

using std::chrono::milliseconds;
using std::chrono::seconds;

class LabelsTest : public testing::Test {
 protected:
  /// Writes what is due, and gives label openbao-active of it: "kept" without, "" if none is due.
  std::string write(milliseconds now) {
    if (plan.awaits_successor(now) && !is_only_active_pod) {
      plan.stop_awaiting_successor();
    }
    const auto labels = plan.due(now);
    if (!labels) {
      return {};
    }
    plan.written(*labels, now);
    return labels->contains("openbao-active") ? labels->at("openbao-active") : "kept";
  }

  LabelPlan plan{seconds{0}};
  bool is_only_active_pod = false;
};

TEST_F(LabelsTest, AreThoseOfOpenBao) {
  plan.observe(Role::Closed, "2.7.2+hsm", seconds{1});
  plan.stop_awaiting_successor();
  EXPECT_EQ(plan.due(seconds{1}),
            (Labels{{"openbao-active", "false"},
                    {"openbao-initialized", "false"},
                    {"openbao-perf-standby", "false"},
                    {"openbao-sealed", "true"},
                    {"openbao-version", "2.7.2-hsm"}}));
  plan.observe(Role::Leader, "2.7.2", seconds{2});
  plan.observe(Role::Closed, "", seconds{3});
  plan.stop_awaiting_successor();
  EXPECT_EQ(plan.due(seconds{4}),
            (Labels{{"openbao-active", "false"},
                    {"openbao-initialized", "true"},
                    {"openbao-perf-standby", "false"},
                    {"openbao-sealed", "true"},
                    {"openbao-version", "2.7.2"}}));
}

TEST_F(LabelsTest, NothingIsWrittenAtRest) {
  for (const Role role : {Role::Closed, Role::Standby, Role::Leader}) {
    plan.observe(role, "2.7.2", seconds{1});
    EXPECT_EQ(write(seconds{1}), role == Role::Leader ? "true" : "false");
    plan.observe(role, "2.7.2", seconds{900});
    EXPECT_EQ(write(seconds{900}), "");
    EXPECT_FALSE(plan.waits(seconds{900}));
  }
}

TEST_F(LabelsTest, AFormerLeaderKeepsItsClientsForAMoment) {
  plan.observe(Role::Leader, "2.7.2", seconds{1});
  write(seconds{1});
  plan.observe(Role::Standby, "2.7.2", seconds{10});
  EXPECT_EQ(write(milliseconds{10'900}), "");
  EXPECT_TRUE(plan.waits(milliseconds{10'900}));
  EXPECT_EQ(write(seconds{11}), "false");
  plan.observe(Role::Leader, "2.7.2", seconds{20});
  write(seconds{20});
  plan.observe(Role::Closed, "", seconds{21});
  EXPECT_EQ(write(seconds{21}), "kept") << "it hands over as it stops";
  EXPECT_EQ(write(seconds{22}), "false");
}

TEST_F(LabelsTest, ACrashedLeaderKeepsItsLabelUntilTheNextOneHasIt) {
  is_only_active_pod = true;  // since before this container
  plan.observe(Role::Closed, "", seconds{1});
  EXPECT_EQ(write(seconds{1}), "kept");
  plan.observe(Role::Standby, "2.7.2", seconds{2});
  EXPECT_EQ(write(seconds{2}), "kept");
  EXPECT_EQ(write(seconds{4}), "");
  is_only_active_pod = false;
  EXPECT_EQ(write(seconds{5}), "false");
}

TEST_F(LabelsTest, AFormerLeaderWithoutASuccessorGivesUpAfterEightSeconds) {
  is_only_active_pod = true;
  plan.observe(Role::Leader, "2.7.2", seconds{1});
  write(seconds{1});
  plan.observe(Role::Standby, "2.7.2", seconds{100});
  EXPECT_EQ(write(seconds{107}), "");
  EXPECT_EQ(write(seconds{108}), "false");
  EXPECT_FALSE(plan.awaits_successor(seconds{108}));
}

TEST_F(LabelsTest, AfterAnOutageTheNewLeaderComesFirst) {
  plan.failed();  // of a container that has started in the outage
  plan.observe(Role::Standby, "2.7.2", seconds{2});
  EXPECT_EQ(write(seconds{300}), "kept");
  EXPECT_EQ(write(seconds{303}), "");
  EXPECT_EQ(write(seconds{304}), "false");
}

TEST_F(LabelsTest, AWriteWithoutAnAnswerMayHaveBeenApplied) {
  plan.observe(Role::Leader, "2.7.2", seconds{1});
  write(seconds{1});
  plan.observe(Role::Closed, "", seconds{2});
  plan.failed();
  plan.observe(Role::Leader, "2.7.2", seconds{3});
  EXPECT_EQ(write(seconds{3}), "true");
}

TEST(LabelHints, ComeFromElectionsAndNotFromADeadPeer) {
  EXPECT_EQ(role_hint_in("[WARN]  storage.raft: heartbeat timeout reached, starting election"),
            RoleHint::MayChange);
  EXPECT_EQ(role_hint_in(R"({"@message":"acquired lock, enabling active operation"})"),
            RoleHint::Elected);
  EXPECT_EQ(role_hint_in("[ERROR] storage.raft: failed to heartbeat to: peer=c-1"), RoleHint::None);
}

TEST(LabelHints, EndAQuestionThatTheServerHoldsUp) {
  const ScriptedServer in_setup({"hang"});
  const Descriptor elections(::eventfd(1, EFD_CLOEXEC));
  const Countdown time(std::chrono::hours{1}, elections.get());
  EXPECT_TRUE(
      get_text(*parse_target(in_setup.url()), "/v1/sys/health", time).is(ErrorKind::Timeout))
      << "any other error would say that the server is gone";
}

}  // namespace labels_test
}  // namespace baokeeper::pod
