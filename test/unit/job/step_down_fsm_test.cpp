// The dialogue of a step-down: what is asked, in which order, and how it may end.
#include "../../../src/job/raft/step_down_fsm.hpp"

#include <gtest/gtest.h>

namespace baokeeper::job {
namespace step_down_fsm_test {

using Next = StepDownFsm::Next;

Error error(ErrorKind kind) { return make_error(kind, "words of the server"); }

class StepDown : public testing::Test {
 protected:
  void log_in() {
    ASSERT_EQ(fsm.next(), Next::ReadHealth);
    fsm.health(true);
    ASSERT_EQ(fsm.next(), Next::LogIn);
    fsm.login(Done{});
  }
  void confirm_leader() {
    ASSERT_EQ(fsm.next(), Next::ReadHealth);
    fsm.health(true);
    ASSERT_EQ(fsm.next(), Next::ReadLeader);
    fsm.leader(true);
    ASSERT_EQ(fsm.next(), Next::StepDown);
  }
  void send() {
    log_in();
    confirm_leader();
    fsm.stepped_down(Done{});
    ASSERT_EQ(fsm.next(), Next::AskEveryone);
  }
  void expect_end(Outcome outcome, Reason reason) {
    ASSERT_EQ(fsm.next(), Next::Finish);
    EXPECT_EQ(fsm.result().outcome, outcome);
    EXPECT_EQ(to_string(fsm.result().reason), to_string(reason));
    EXPECT_NE(fsm.result().message.find("c-0"), std::string::npos) << fsm.result().message;
    EXPECT_EQ(fsm.result().operation, "1a2b3c4d");
    EXPECT_EQ(fsm.result().action, "step-down");
  }

  StepDownFsm fsm{"1a2b3c4d", "c-0"};
};

TEST_F(StepDown, LooksTwiceSendsOnceAndWaitsForASuccessor) {
  send();
  fsm.everyone(true, "");  // for a moment it still says so
  EXPECT_EQ(fsm.next(), Next::Pause);
  fsm.paused();
  EXPECT_EQ(fsm.next(), Next::AskEveryone);
  fsm.everyone(false, "");
  fsm.paused();
  fsm.everyone(false, "c-1");
  expect_end(Outcome::Succeeded, Reason::None);
  EXPECT_EQ(fsm.result().message, "server c-0 handed over to server c-1");
}

TEST_F(StepDown, OfAServerThatDoesNotLeadIsNothingAndNeedsNoLogin) {
  fsm.health(false);
  expect_end(Outcome::NothingToDo, Reason::NotLeader);
}

TEST_F(StepDown, IsNotSentWhenLeadershipMovedDuringTheLogin) {
  log_in();
  fsm.health(false);
  expect_end(Outcome::NothingToDo, Reason::NotLeader);
}

TEST_F(StepDown, IsNotSentWhenHealthAndLeaderDisagree) {
  log_in();
  fsm.health(true);
  fsm.leader(false);
  expect_end(Outcome::NothingToDo, Reason::NotLeader);
}

TEST_F(StepDown, NamesARefusedLogin) {
  for (const auto kind :
       {ErrorKind::Invalid, ErrorKind::Forbidden, ErrorKind::Unauthorized, ErrorKind::NotFound}) {
    StepDownFsm each("1a2b3c4d", "c-0");
    each.health(true);
    each.login(error(kind));
    ASSERT_EQ(each.next(), Next::Finish);
    EXPECT_EQ(each.result().reason, Reason::LoginRefused);
  }
}

TEST_F(StepDown, TriesALoginAgainThatTheServerCouldNotAnswer) {
  for (const auto kind : {ErrorKind::Unreachable,
                          ErrorKind::Unknown,
                          ErrorKind::ServerError,
                          ErrorKind::NoLeader,
                          ErrorKind::Sealed}) {
    StepDownFsm each("1a2b3c4d", "c-0");
    each.health(true);
    each.login(error(kind));
    ASSERT_EQ(each.next(), Next::Pause);
    each.paused();
    EXPECT_EQ(each.next(), Next::ReadHealth);
  }
}

TEST_F(StepDown, NamesAMissingRight) {
  log_in();
  confirm_leader();
  fsm.stepped_down(error(ErrorKind::Forbidden));
  expect_end(Outcome::Failed, Reason::Forbidden);
}

TEST_F(StepDown, ThatNeverLeftIsSentAgainAfterLookingAgain) {
  log_in();
  confirm_leader();
  fsm.stepped_down(error(ErrorKind::Unreachable));
  ASSERT_EQ(fsm.next(), Next::Pause);
  fsm.paused();
  confirm_leader();
}

TEST_F(StepDown, WhoseAnswerWasLostIsNeverSentAgain) {
  for (const auto kind :
       {ErrorKind::Unknown, ErrorKind::Timeout, ErrorKind::ServerError, ErrorKind::NoLeader}) {
    StepDownFsm each("1a2b3c4d", "c-0");
    each.health(true);
    each.login(Done{});
    each.health(true);
    each.leader(true);
    each.stepped_down(error(kind));
    for (int look = 0; look < 20; ++look) {
      ASSERT_EQ(each.next(), Next::AskEveryone);
      each.everyone(true, "");
      ASSERT_EQ(each.next(), Next::Pause);
      each.paused();
    }
    each.everyone(std::nullopt, "c-2");  // gone, and another leads: it worked
    ASSERT_EQ(each.next(), Next::Finish);
    EXPECT_EQ(each.result().outcome, Outcome::Succeeded);
  }
}

TEST_F(StepDown, TwoThatClaimToLeadAreNoHandOver) {
  send();
  fsm.everyone(true, "c-1");
  EXPECT_EQ(fsm.next(), Next::Pause);
}

TEST_F(StepDown, EndsWhenTheServerIsElectedAgain) {
  // As happens when no other server may lead: nobody for ten seconds, then the same one.
  send();
  fsm.everyone(false, "");
  fsm.paused();
  fsm.everyone(std::nullopt, "");
  fsm.paused();
  fsm.everyone(true, "");
  expect_end(Outcome::Failed, Reason::StillLeader);
  EXPECT_NE(fsm.result().message.find("elected again"), std::string::npos);
}

TEST_F(StepDown, TimeOverWhileItStillLeads) {
  send();
  fsm.everyone(true, "");
  fsm.deadline();
  expect_end(Outcome::Failed, Reason::StillLeader);
}

TEST_F(StepDown, TimeOverWhileNobodyLeads) {
  send();
  fsm.everyone(false, "");
  fsm.deadline();
  expect_end(Outcome::Failed, Reason::NobodyLeads);
}

TEST_F(StepDown, TimeOverWithAnAnswerLost) {
  log_in();
  confirm_leader();
  fsm.stepped_down(error(ErrorKind::Unknown));
  fsm.everyone(std::nullopt, "");
  fsm.deadline();
  expect_end(Outcome::Failed, Reason::NoAnswer);
}

TEST_F(StepDown, TimeOverWithTheAnswerLostAndTheServerStillLeading) {
  log_in();
  confirm_leader();
  fsm.stepped_down(error(ErrorKind::Unknown));
  fsm.everyone(true, "");
  fsm.deadline();
  expect_end(Outcome::Failed, Reason::NoAnswer);
}

TEST_F(StepDown, TimeOverBeforeAnyAnswer) {
  fsm.health(error(ErrorKind::Unreachable));
  EXPECT_EQ(fsm.next(), Next::Pause);
  fsm.deadline();
  expect_end(Outcome::Failed, Reason::Unreachable);
}

TEST_F(StepDown, TimeOverWithErrorsOnly) {
  fsm.health(error(ErrorKind::ServerError));
  fsm.deadline();
  expect_end(Outcome::Failed, Reason::ServerError);
}

TEST_F(StepDown, TimeOverAtOnce) {
  fsm.deadline();
  expect_end(Outcome::Failed, Reason::Timeout);
}

TEST_F(StepDown, SaysWhetherItMayHaveBeenSentWhenStopped) {
  fsm.interrupted();
  expect_end(Outcome::Failed, Reason::Interrupted);
  const auto before = fsm.result().message;
  fsm = StepDownFsm("1a2b3c4d", "c-0");
  send();
  fsm.interrupted();
  expect_end(Outcome::Failed, Reason::Interrupted);
  EXPECT_NE(fsm.result().message, before);
}

TEST_F(StepDown, KeepsItsFirstEnd) {
  fsm.health(false);
  fsm.interrupted();
  expect_end(Outcome::NothingToDo, Reason::NotLeader);
}

}  // namespace step_down_fsm_test
}  // namespace baokeeper::job
