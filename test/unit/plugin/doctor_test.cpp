#include "doctor/findings.hpp"
#include "played_kubectl.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace doctor_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using namespace std::chrono_literals;

const Time kNow = *parse_rfc3339("2026-12-24T13:00:00Z");

kube::json::array list(std::string_view text) { return kube::parse_or_null(text).as_array(); }

constexpr std::string_view kDeployment =
    R"([{"metadata":{"name":"baokeeper","namespace":"operator","labels":{"app.kubernetes.io/version":"0.2.0"}},
         "spec":{"replicas":1},"status":{"availableReplicas":1}}])";
constexpr std::string_view kLease =
    R"([{"metadata":{"namespace":"operator"},"spec":{"holderIdentity":"baokeeper-1","leaseDurationSeconds":15,"renewTime":"2026-12-24T12:59:55.5Z"}}])";

const Finding* first_broken(const Findings& findings) {
  for (const auto& finding : findings) {
    if (finding.grade == Grade::Broken) {
      return &finding;
    }
  }
  return nullptr;
}

TEST(PluginDoctor, FindsNothingWhereTheOperatorWorks) {
  EXPECT_EQ(first_broken(look_at_operator(list(kDeployment), list(kLease), kNow)), nullptr);
}

TEST(PluginDoctor, SeesThatNoOperatorIsAtWork) {
  const auto found = look_at_operator(list(kDeployment), list(kLease), kNow + 10min);
  ASSERT_NE(first_broken(found), nullptr);
  EXPECT_EQ(first_broken(found)->words,
            "No operator has renewed its Lease for 10m: none is at work.");
  EXPECT_NE(first_broken(found)->way_out.find("kubectl logs -n operator"), std::string::npos);
  EXPECT_NE(first_broken(look_at_operator({}, {}, kNow)), nullptr);
}

TEST(PluginDoctor, SeesDefinitionsThatAreMissingOrOfAnotherRelease) {
  const auto both = list(
      R"([{"metadata":{"name":"openbaoclusters.openbao.org","annotations":{"openbao.org/schema-version":"0.1.0"}}},
                             {"metadata":{"name":"openbaorestores.openbao.org","annotations":{"openbao.org/schema-version":"0.2.0"}}}])");
  const auto older = look_at_definitions(both, list(kDeployment));
  ASSERT_EQ(older.size(), 1U);
  EXPECT_EQ(older.front().words, "They are of 0.1.0, and the operator is of 0.2.0.");
  EXPECT_NE(first_broken(look_at_definitions({}, list(kDeployment))), nullptr);
}

TEST(PluginDoctor, TellsWhoseClockIsWrong) {
  EXPECT_EQ(look_at_clocks(kNow, kNow + 3s, list(kLease)).front().grade, Grade::Good);
  EXPECT_NE(look_at_clocks(kNow + 5min, kNow, list(kLease))
                .front()
                .words.find("5m ahead of the API server's"),
            std::string::npos);
  EXPECT_NE(
      look_at_clocks(kNow - 1h, kNow - 1h, list(kLease)).front().words.find("operator's node"),
      std::string::npos);
}

TEST(PluginDoctor, NamesTheStorageClassThatDoesNotExist) {
  kube::Object cluster = ready_cluster();
  kube::make_at(cluster, {"spec", "storage"})["storageClassName"] = "gp3";
  kube::json::array clusters;
  clusters.emplace_back(cluster);
  const auto classes = list(R"([{"metadata":{"name":"local"}},{"metadata":{"name":"fast"}}])");
  const auto found = look_at_clusters(clusters, &classes, "", true);
  ASSERT_NE(first_broken(found), nullptr);
  EXPECT_EQ(first_broken(found)->subject, "team/vault");
  EXPECT_EQ(first_broken(found)->words,
            "StorageClass gp3 of spec.storage.storageClassName does not exist.");
  EXPECT_EQ(first_broken(found)->way_out, "Those that exist: local, fast.");
}

TEST(PluginDoctor, ShowsASecurityRisk) {
  const auto cluster = with_problems(ready_cluster(),
                                     R"([{"reason":"AuditLogHasSecrets","class":"Notice",
      "message":"Audit device raw writes secrets.","waysOut":[{"action":"RunBao","value":"audit disable raw"}]}])",
                                     false);
  const Finding risk = look_at_clusters({cluster}, nullptr, "", false).at(0);
  EXPECT_EQ(risk.grade, Grade::Look);
  EXPECT_TRUE(risk.words.ends_with("AuditLogHasSecrets: Audit device raw writes secrets."));
  EXPECT_TRUE(
      risk.way_out.contains("kubectl baokeeper exec vault -n team -- bao audit disable raw"));
}

TEST(PluginDoctor, DoesNotCallARevocationUnderWayBroken) {
  const auto cluster = with_problems(
      ready_cluster(), R"([{"reason":"Revoking","class":"Notice","waysOut":[{"action":"Wait"}]}])");
  EXPECT_EQ(look_at_clusters({cluster}, nullptr, "", false).at(0).grade, Grade::Look);
}

TEST(PluginDoctor, SaysHowKubectlFailed) {
  Stage stage;
  const Answer away{1,
                    {},
                    "E1224 memcache.go:265] noise\nThe connection to the server 192.0.2.1:6443 was "
                    "refused - did you specify the right host or port?\n"};
  stage.kubectl.answer("", away);
  EXPECT_EQ(stage.run({"doctor"}), kNotDone);
  EXPECT_NE(stage.err.str().find("kubectl does not reach the API server"), std::string::npos);
  EXPECT_EQ(stage.err.str().find("noise"), std::string::npos);
}

TEST(PluginDoctor, CallsAWithdrawnRightThatStillWorksBroken) {
  const auto look = [](std::string_view status, std::string_view reason) {
    return look_at_manifests(
        list(
            std::string(
                R"([{"kind":"OpenBaoConfiguration","metadata":{"name":"people","namespace":"team","generation":2},
          "status":{"observedGeneration":2,"conditions":[{"type":"Ready","message":"write bob","status":")") +
            std::string(status) + R"(","reason":")" + std::string(reason) + R"("}]}}])"),
        {});
  };
  EXPECT_TRUE(look("True", "InSync").empty());
  EXPECT_EQ(look("True", "LeftBehind").at(0).grade, Grade::Look);
  EXPECT_EQ(look("False", "Revoking").at(0).grade, Grade::Look);
  const Finding failed = look("False", "RevocationFailed").at(0);
  EXPECT_EQ(failed.grade, Grade::Broken);
  EXPECT_EQ(failed.words, "OpenBaoConfiguration team/people, RevocationFailed: write bob");
}

}  // namespace doctor_test
