// Which OpenBaoRestore lets its Job send a snapshot, and which pod it may be sent to.
#include "../../../src/job/restore/restore_claim.hpp"

#include <gtest/gtest.h>

#include <functional>

namespace baokeeper::job {
namespace restore_claim_test {

const async::WallTime kNow{std::chrono::seconds{1'800'000'000}};
const std::string kDigest = "sha256:" + std::string(64, 'a');

RestoreInputs inputs() {
  RestoreInputs made;
  made.operation = "uid-1";
  made.request = {"a", "r1"};
  made.key = "p/x.snap";
  made.deadline = kNow + std::chrono::minutes{5};
  return made;
}

kube::Object request() {
  return kube::parse_or_null(R"({
    "metadata": {"name": "r1", "namespace": "a", "uid": "uid-1", "resourceVersion": "7"},
    "spec": {"cluster": "c", "source": {"key": "p/x.snap", "target": {"bucket": "backups"}}},
    "status": {"phase": "Running",
               "execution": {"operationID": "uid-1", "stage": "Created", "jobName": "restore-r1"}}
  })")
      .as_object();
}

std::string reason(kube::Object object, const RestoreInputs& of, async::WallTime now = kNow) {
  const auto doubt =
      doubt_of_request(api::parse_restore(std::move(object)).value(), of, {kDigest, 100}, now);
  EXPECT_TRUE(!doubt || doubt->failure == RestoreFailure::Claim);
  return doubt ? doubt->reason : "";
}

TEST(RestoreClaim, IsMadeOnARequestThatIsRunning) { EXPECT_EQ(reason(request(), inputs()), ""); }

TEST(RestoreClaim, IsRefusedForAnythingElse) {
  using kube::make_at;
  const std::pair<const char*, std::function<void(kube::Object&)>> spoils[] = {
      {"RequestReplaced", [](auto& r) { make_at(r, {"metadata"})["uid"] = "uid-2"; }},
      {"RequestDeleted",
       [](auto& r) { make_at(r, {"metadata"})["deletionTimestamp"] = "2027-01-15T03:00:00Z"; }},
      {"RequestChanged", [](auto& r) { make_at(r, {"spec", "source"})["key"] = "p/y.snap"; }},
      {"RequestChanged", [](auto& r) { make_at(r, {"spec"})["force"] = true; }},
      {"ExpectationFailed", [](auto& r) { make_at(r, {"spec", "source"})["expectedSize"] = 99; }},
      {"ExpectationFailed",
       [](auto& r) {
         make_at(r, {"spec", "source"})["expectedDigest"] = "sha256:" + std::string(64, 'b');
       }},
      {"NotRunning", [](auto& r) { make_at(r, {"status"})["phase"] = "Failed"; }},
      {"NotRunning", [](auto& r) { make_at(r, {"status"}).erase("phase"); }},
      {"NotRunning", [](auto& r) { make_at(r, {"status", "execution"})["stage"] = "Unknown"; }},
      {"NotRunning",
       [](auto& r) { make_at(r, {"status", "execution"})["stage"] = "TerminalObserved"; }},
      {"OtherExecution",
       [](auto& r) { make_at(r, {"status", "execution"})["operationID"] = "uid-2"; }},
      {"OtherExecution", [](auto& r) { make_at(r, {"status"}).erase("execution"); }},
      // Whatever it holds: that there is a claim says that something may have been sent.
      {"AlreadyClaimed", [](auto& r) { make_at(r, {"status", "submissionClaim"})["podUID"] = ""; }},
  };
  for (const auto& [why, spoil] : spoils) {
    auto spoiled = request();
    spoil(spoiled);
    EXPECT_EQ(reason(spoiled, inputs()), why) << kube::canonical_text(spoiled);
  }
  EXPECT_EQ(reason(request(), inputs(), inputs().deadline), "DeadlinePassed");
  EXPECT_EQ(reason(request(), inputs(), inputs().deadline - std::chrono::seconds{1}), "");
}

TEST(RestoreClaim, NamesARunningPodOfAServer) {
  const auto pod = kube::parse_or_null(R"({
    "metadata": {"name": "c-0", "namespace": "a", "uid": "pod-uid"},
    "status": {"podIP": "10.0.0.1",
               "containerStatuses": [{"name": "other", "containerID": "c://1"},
                                     {"name": "openbao", "containerID": "c://2"}]}
  })")
                       .as_object();
  const auto claim = claim_on(pod);
  ASSERT_TRUE(claim.ok());
  EXPECT_EQ(claim->target_pod_name, "c-0");
  EXPECT_EQ(claim->target_pod_uid, "pod-uid");
  EXPECT_EQ(claim->target_pod_ip, "10.0.0.1");
  EXPECT_EQ(claim->target_container_id, "c://2");
  for (const auto* lacking : {"podIP", "containerStatuses"}) {
    auto spoiled = pod;
    kube::make_at(spoiled, {"status"}).erase(lacking);
    EXPECT_FALSE(claim_on(spoiled).ok()) << lacking;
  }
  auto leaving = pod;
  kube::make_at(leaving, {"metadata"})["deletionTimestamp"] = "2027-01-15T03:00:00Z";
  EXPECT_FALSE(claim_on(leaving).ok());
}

}  // namespace restore_claim_test
}  // namespace baokeeper::job
