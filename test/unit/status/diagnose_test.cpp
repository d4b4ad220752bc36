#include "baokeeper/status/diagnose.hpp"

#include "baokeeper/api/diagnosis/ranking.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace baokeeper::status {
namespace diagnose_test {

using api::Remedy;
using Kind = Finding::Kind;
using Time = std::chrono::system_clock::time_point;

constexpr Time kNow{std::chrono::hours{500000}};

Finding fault(const Reason& reason,
              std::vector<std::string> subjects = {},
              std::vector<api::WayOut> ways = {}) {
  const std::string of = subjects.empty() ? "the cluster" : subjects.front();
  return {{.reason = reason,
           .message = fmt::format("{} of {}.", reason, of),
           .ways = std::move(ways),
           .subjects = std::move(subjects)}};
}

Finding as(Kind kind, Finding finding) {
  finding.kind = kind;
  return finding;
}

Diagnosis of(std::vector<Finding> findings, bool is_leaderless = false) {
  return diagnose(std::move(findings), {.is_leaderless = is_leaderless}, {}, kNow);
}

std::string reasons(const Diagnosis& diagnosis) {
  std::string text;
  for (const auto& problem : diagnosis.problems) {
    text += (text.empty() ? "" : " ") + problem.reason;
  }
  return text;
}

std::string first_ways(const Diagnosis& diagnosis) {
  std::string text;
  for (const auto& way : diagnosis.problems.at(0).ways) {
    text += fmt::format("{}{}{}{}",
                        text.empty() ? "" : ", ",
                        enum_name(way.action),
                        way.subject.empty() ? "" : " ",
                        way.subject);
  }
  return text;
}

TEST(Diagnose, AnOutageComesBeforeACertificateThatHasTimeLeft) {
  const auto made =
      of({fault("TLSCertificateExpiring"), fault("BackupFailed"), fault("QuorumLost")});
  EXPECT_EQ(reasons(made), "QuorumLost BackupFailed TLSCertificateExpiring");
  EXPECT_EQ(made.degraded.message,
            "QuorumLost of the cluster. Also: BackupFailed and TLSCertificateExpiring.");
  EXPECT_EQ(made.headline.reason, "QuorumLost");
}

TEST(Diagnose, ACauseExplainsOnlyTheProblemsOfItsOwnServers) {
  const auto made = of({fault("Terminating", {"c-1"}),
                        fault("Terminating", {"c-2"}),
                        fault("NodeNotResponding", {"c-1"})});
  EXPECT_EQ(reasons(made), "NodeNotResponding Terminating");
  EXPECT_EQ(made.problems.at(1).subjects, std::vector<std::string>{"c-2"});
}

TEST(Diagnose, SeveralServersShareOneSentence) {
  std::vector<Finding> found;
  for (const char* pod : {"c-4", "c-0", "c-2", "c-1", "c-3"}) {
    found.push_back(fault("Unschedulable", {pod}));
  }
  const auto made = of(found);
  ASSERT_EQ(made.problems.size(), 1U);
  EXPECT_EQ(made.problems[0].message, "Unschedulable of c-0, c-1, c-2 and 2 more.");
  EXPECT_EQ(made.problems[0].subjects.size(), 5U);
}

TEST(Diagnose, AStopRanksAsOneWhateverItsReason) {
  const auto made = of({as(Kind::Stop, fault("QuorumLost", {}, {{Remedy::Retry}}))});
  EXPECT_EQ(made.problems.at(0).problem_class, api::ProblemClass::StoppedOperation);
}

TEST(Diagnose, ARetryWaitsForTheServerThatIsAway) {
  const auto made = of({as(Kind::Stop, fault("StepDownFailed", {}, {{Remedy::Retry}})),
                        fault("NodeNotResponding", {"c-1"}, {{Remedy::BringBack, "node/b"}})});
  EXPECT_EQ(reasons(made), "StepDownFailed NodeNotResponding");
  EXPECT_EQ(first_ways(made), "BringBack node/b, Retry");
}

TEST(Diagnose, WhatBringsAQuorumBackAtOnceComesBeforeARecovery) {
  const auto made =
      of({fault("QuorumLost", {"c-0", "c-1"}, {{Remedy::BringBack}, {Remedy::Recover}}),
          fault("NodeNotResponding", {"c-0"}, {{Remedy::BringBack, "node/a"}}),
          fault("ServerSealed", {"c-1"}, {{Remedy::Delete, "pod/c-1"}})},
         true);
  EXPECT_EQ(first_ways(made), "Delete pod/c-1, BringBack node/a, Recover");
}

TEST(Diagnose, WithoutALeaderNobodyIsToldToBackUpOrToDeleteAVolume) {
  const auto made =
      of({fault("VolumeBeingDeleted", {"c-2"}, {{Remedy::Backup}}),
          fault("QuorumLost", {"c-0"}, {{Remedy::BringBack}, {Remedy::Recover}}),
          fault("Unschedulable", {"c-0"}, {{Remedy::Delete, "pvc/data-c-0 pod/c-0"}})},
         true);
  EXPECT_EQ(first_ways(made), "BringBack, Recover");
  EXPECT_EQ(made.problems.at(2).ways, std::vector<api::WayOut>{{Remedy::BringBack}});
}

TEST(Diagnose, ARecoveryComesAfterWhatItsServersNeed) {
  const auto made =
      diagnose({fault("QuorumLost"), fault("TLSSecretMissing", {}, {{Remedy::Repair, "secret/s"}})},
               {.is_leaderless = true, .recovery = {{Remedy::Recover}}},
               {},
               kNow);
  EXPECT_EQ(first_ways(made), "Repair secret/s, Recover");
}

TEST(Diagnose, ACommandComesBeforeANewNodeAndAnEditIsNotForgotten) {
  const auto made = of({fault("QuorumLost", {"c-0", "c-1"}),
                        fault("Unschedulable",
                              {"c-0"},
                              {{Remedy::Repair, "pod/c-0"}, {Remedy::EditSpec, "spec.resources"}}),
                        fault("ServerSealed", {"c-1"}, {{Remedy::Delete, "pod/c-1"}})},
                       true);
  EXPECT_EQ(first_ways(made), "Delete pod/c-1, Repair pod/c-0, EditSpec spec.resources");
}

TEST(Diagnose, WaitingDoesNotHideWhatNeedsAPerson) {
  const auto made = of({fault("BackupFailed", {}, {{Remedy::Wait}}), fault("SecretChanged")});
  EXPECT_EQ(first_ways(made), "Wait, Restart");
}

TEST(Diagnose, ANoticeIsNoFault) {
  const auto made = of({as(Kind::Notice, fault("RootTokenStored"))});
  EXPECT_EQ(reasons(made), "RootTokenStored");
  EXPECT_TRUE(made.degraded.reason.empty());
  EXPECT_TRUE(made.headline.reason.empty());
  EXPECT_EQ(of({as(Kind::Notice, fault("RecoveryKitMissing"))}).headline.reason,
            "RecoveryKitMissing");
}

TEST(Diagnose, AProblemKeepsItsTimeAndAnotherServersDoesNot) {
  const auto before = of({fault("Unschedulable", {"c-0"}), fault("BackupFailed")}).problems;
  const Time later = kNow + std::chrono::hours{1};
  const auto made =
      diagnose({fault("Unschedulable", {"c-1"}), fault("BackupFailed")}, {}, before, later);
  EXPECT_EQ(made.problems.at(0).since, later);
  EXPECT_EQ(made.problems.at(1).since, kNow);
}

TEST(Diagnose, DegradedIsCutAndTheEntryIsNot) {
  Finding quoting = fault("ServerExits");
  quoting.problem.message = "OpenBao exits:";
  for (int i = 0; i < 400; ++i) {
    quoting.problem.message += " fünf";
  }
  const auto made = of({quoting});
  EXPECT_LE(made.degraded.message.size(), 600U);
  EXPECT_TRUE(made.degraded.message.ends_with("fünf..."));
  EXPECT_GT(made.problems.at(0).message.size(), 2000U);
}

TEST(Diagnose, ShufflingAnyFaultsChangesNothing) {
  std::vector<Reason> all;
  for (const char* name : kReasonNames) {
    if (const Reason reason = Reason::from_text(name); reason.appears_under("Degraded=True")) {
      all.push_back(reason);
    }
  }
  const auto seed = std::random_device()();
  SCOPED_TRACE(fmt::format("seed {}", seed));
  std::mt19937 random(seed);
  for (int round = 0; round < 2000; ++round) {
    std::vector<Finding> found;
    for (int i = 0; i < 2 + round % 2; ++i) {
      const Reason reason =
          i > 0 && random() % 4 == 0 ? found.front().problem.reason : all[random() % all.size()];
      found.push_back(random() % 3 == 0 ? fault(reason)
                                        : fault(reason, {fmt::format("c-{}", random() % 3)}));
    }
    const bool is_leaderless = random() % 2 == 0;
    const Diagnosis first = of(found, is_leaderless);
    ASSERT_FALSE(first.problems.empty());
    ASSERT_TRUE(std::ranges::is_sorted(first.problems, {}, &api::RankedProblem::problem_class));
    std::ranges::shuffle(found, random);
    const Diagnosis second = of(found, is_leaderless);
    ASSERT_TRUE(first.problems == second.problems && first.degraded == second.degraded)
        << reasons(first) << " and " << reasons(second);
  }
}

}  // namespace diagnose_test
}  // namespace baokeeper::status
