// A pull pod as the store shows it, and what it proves.
#include "../../../src/operations/job/pull_reading.hpp"

#include "baokeeper/api/names.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations {
namespace pull_reading_test {

namespace json = boost::json;
using PullReadingKind = PullReading::Kind;

const ExpectedPull kExpected{.name = "upgrade-c-pull-1a2b3c4d-0",
                             .cluster_uid = "uid-c",
                             .run_id = "1a2b3c4d-1",
                             .image = "openbao/openbao:2.7.2",
                             .version = "v2.7.2",
                             .created = true};

kube::Object pod(std::string_view phase, json::object state) {
  return {{"metadata",
           json::object{{"name", kExpected.name},
                        {"ownerReferences",
                         json::array{json::object{{"uid", "uid-c"}, {"controller", true}}}},
                        {"annotations",
                         json::object{{api::kOwnerUidAnnotation, "uid-c"},
                                      {api::kUpgradeRunIdAnnotation, "1a2b3c4d-1"}}}}},
          {"status",
           json::object{
               {"phase", phase},
               {"containerStatuses",
                json::array{json::object{
                    {"name", "pull"}, {"image", kExpected.image}, {"state", std::move(state)}}}}}}};
}

kube::Object ended(int code, std::string_view message) {
  return pod(code == 0 ? "Succeeded" : "Failed",
             {{"terminated", json::object{{"exitCode", code}, {"message", message}}}});
}

kube::Object waiting(std::string_view reason) {
  return pod("Pending",
             {{"waiting", json::object{{"reason", reason}, {"message", "the node's words"}}}});
}

PullReadingKind kind_of(const kube::Object& object) { return read_pull(kExpected, &object).kind; }

TEST(PullReading, PresentWhenItPrintedTheVersion) {
  const auto object = ended(0, "OpenBao v2.7.2 (9e0a0d3c), committed 2026-10-26T20:32:27Z\n");
  const auto reading = read_pull(kExpected, &object);
  EXPECT_EQ(reading.kind, PullReadingKind::Present);
  EXPECT_EQ(reading.version, "2.7.2");
}

TEST(PullReading, AnotherVersionIsSaid) {
  const auto object = ended(0, "OpenBao v2.7.1 (9e0a0d3c)\n");
  const auto reading = read_pull(kExpected, &object);
  EXPECT_EQ(reading.kind, PullReadingKind::WrongVersion);
  EXPECT_EQ(reading.version, "2.7.1");
  EXPECT_NE(reading.sentence.find("is OpenBao 2.7.1, not 2.7.2"), std::string::npos)
      << reading.sentence;
}

TEST(PullReading, AnImageThatIsNotOpenBaoCannotRun) {
  EXPECT_EQ(kind_of(ended(0, "Vault v1.14.0")), PullReadingKind::CannotRun);
  EXPECT_EQ(kind_of(ended(0, "")), PullReadingKind::CannotRun);
  EXPECT_EQ(kind_of(ended(0, "OpenBao vLatest")), PullReadingKind::CannotRun);
  EXPECT_EQ(kind_of(ended(127, "OpenBao v2.7.2 (x)")), PullReadingKind::CannotRun);
  EXPECT_EQ(kind_of(waiting("CreateContainerError")), PullReadingKind::CannotRun);
}

TEST(PullReading, TellsPullingFromNotPulling) {
  EXPECT_EQ(kind_of(waiting("ContainerCreating")), PullReadingKind::Running);
  EXPECT_EQ(kind_of(pod("Running", {{"running", json::object{{"startedAt", "t"}}}})),
            PullReadingKind::Running);
  EXPECT_EQ(kind_of(waiting("ErrImagePull")), PullReadingKind::CannotPull);
  EXPECT_EQ(kind_of(waiting("ImagePullBackOff")), PullReadingKind::CannotPull);
  const auto object = waiting("ErrImagePull");
  EXPECT_NE(read_pull(kExpected, &object).sentence.find("the node's words"), std::string::npos);
}

TEST(PullReading, ANodeThatKeepsNoSuchPod) {
  auto object = pod("Failed", {});
  kube::make_at(object, {"status"})["reason"] = "OutOfcpu";
  EXPECT_EQ(kind_of(object), PullReadingKind::NoRoom);
}

TEST(PullReading, TroubleOfTheNodeIsNotBlamedOnTheImage) {
  const auto with = [](std::string_view state, std::string_view reason, std::string_view words) {
    return pod(state == "waiting" ? "Pending" : "Failed",
               {{state, json::object{{"exitCode", 128}, {"reason", reason}, {"message", words}}}});
  };
  // What containerd said when the kubelet was killed during the start.
  const auto* cut_off =
      "failed to create containerd task: failed to create shim task: context canceled: unknown";
  EXPECT_EQ(kind_of(with("terminated", "StartError", cut_off)), PullReadingKind::NoRoom);
  EXPECT_EQ(kind_of(with("terminated", "ContainerStatusUnknown", "")), PullReadingKind::NoRoom);
  EXPECT_EQ(kind_of(with("waiting", "CreateContainerError", "context deadline exceeded")),
            PullReadingKind::Running);
  auto evicted = with("terminated", "Error", "");
  kube::make_at(evicted, {"status"})["reason"] = "Evicted";
  EXPECT_EQ(kind_of(evicted), PullReadingKind::NoRoom);
  EXPECT_EQ(kind_of(with("terminated", "StartError", "exec: bao: executable file not found")),
            PullReadingKind::CannotRun);
  EXPECT_EQ(kind_of(with("terminated", "Error", "context canceled")), PullReadingKind::CannotRun)
      << "the program itself said that";
}

TEST(PullReading, ThatIsNotThere) {
  auto expected = kExpected;
  EXPECT_EQ(read_pull(expected, nullptr).kind, PullReadingKind::Deleted);
  expected.created = false;
  EXPECT_EQ(read_pull(expected, nullptr).kind, PullReadingKind::Absent);
  auto object = waiting("ContainerCreating");
  kube::make_at(object, {"metadata"})["deletionTimestamp"] = "t";
  EXPECT_EQ(kind_of(object), PullReadingKind::Deleted);
}

TEST(PullReading, OfSomebodyElseProvesNothing) {
  for (const auto annotation : {api::kOwnerUidAnnotation, api::kUpgradeRunIdAnnotation}) {
    auto object = ended(0, "OpenBao v2.7.2 (x)");
    kube::make_at(object, {"metadata", "annotations"})[annotation] = "other";
    EXPECT_EQ(kind_of(object), PullReadingKind::NotOurs);
  }
  auto object = ended(0, "OpenBao v2.7.2 (x)");
  kube::make_at(object, {"metadata"}).erase("ownerReferences");
  EXPECT_EQ(kind_of(object), PullReadingKind::NotOurs);
}

TEST(PullReading, ReadsVersions) {
  EXPECT_EQ(printed_version("OpenBao v2.7.2"), "2.7.2");
  EXPECT_EQ(printed_version("OpenBao v2.8.0-rc1 (abc), committed x"), "2.8.0-rc1");
  EXPECT_EQ(printed_version("OpenBao v2.7.2+ent (abc)"), "2.7.2+ent");
  EXPECT_EQ(printed_version("OpenBao 2.7.2"), "");
  EXPECT_EQ(printed_version(" OpenBao v2.7.2"), "");
}

}  // namespace pull_reading_test
}  // namespace baokeeper::operations
