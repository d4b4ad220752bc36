#include "baokeeper/servers/read.hpp"

#include "baokeeper/base/server_report.hpp"
#include "baokeeper/servers/judge.hpp"

#include <gtest/gtest.h>

namespace baokeeper::servers {
namespace views_test {

kube::Object parse(std::string_view text) { return kube::parse_or_null(text).get_object(); }

TEST(Ordinal, AChangedImageRunsOnceTheServerHasRestarted) {
  auto pod = parse(R"({
    "metadata": {"name": "c-0", "uid": "u"},
    "spec": {"containers": [{"name": "openbao", "image": "new:1"}]},
    "status": {"containerStatuses": [{"name": "openbao", "image": "mirror/new:1", "restartCount": 1,
                                      "state": {"running": {"startedAt": "T"}}}]}})");
  const auto runs_it = [&pod](const char* noted) {
    kube::make_at(pod, {"metadata", "annotations"})[kStartedWithAnnotation] = noted;
    return view_pod(pod, "c").value_or(PodView{}).runs_spec_image;
  };
  EXPECT_TRUE(runs_it("")) << "it was made with this image";
  EXPECT_FALSE(runs_it("u/1/T old:1"));
  EXPECT_TRUE(runs_it("u/0/S old:1"));
  EXPECT_TRUE(runs_it("u/1/T new:1")) << "it was taken back before the kubelet acted";
}

TEST(PodView, ARestartInsideTheContainerIsAnotherStartOfTheSameImage) {
  auto pod = parse(R"({
    "metadata": {"name": "c-0", "uid": "u", "annotations": {
      "openbao.org/started-with": "u/1/2027-01-15T08:00:00Z old:1",
      "openbao.org/not-serving": "2027-01-15T08:01:00Z its disk hangs"}},
    "spec": {"containers": [{"name": "openbao", "image": "new:1"}]},
    "status": {"containerStatuses": [{"name": "openbao", "restartCount": 1,
                 "state": {"running": {"startedAt": "2027-01-15T08:00:00Z"}}}]}})");
  const auto view_after = [&pod](const char* report) {
    kube::make_at(pod, {"metadata", "annotations"})[kServerRestartedAnnotation] = report;
    return view_pod(pod, "c").value_or(PodView{});
  };
  const PodView before = view_after("");
  EXPECT_EQ(view_after("2027-01-15T07:59:00Z 1 in all, last after exit code 2").start(),
            before.start())
      << "that was in an earlier container";
  const PodView after = view_after("2027-01-15T08:02:00Z 1 in all, last after exit code 137");
  EXPECT_FALSE(after.has_start(before.start()));
  EXPECT_TRUE(after.has_start(after.start()));
  EXPECT_EQ(after.container_start(), before.start());
  EXPECT_EQ(after.started_with, "old:1");
  EXPECT_EQ(before.not_serving, "its disk hangs");
  EXPECT_EQ(after.not_serving, "");
  EXPECT_EQ(before.server_restarts(), 1);
  EXPECT_EQ(after.server_restarts(), 2);
  EXPECT_EQ(after.last_exit, 137) << "although no container has crashed";
  EXPECT_EQ(view_after("2027-01-15T07:59:00Z 4 in all, last after exit code 2").server_restarts(),
            5);
}

TEST(PodView, CrashesOfTheImageBeforeDoNotCountAgainstAChangedOne) {
  auto pod = parse(R"({
    "metadata": {"name": "c-0", "uid": "u"},
    "spec": {"containers": [{"name": "openbao", "image": "new:1"}]},
    "status": {"containerStatuses": [{"name": "openbao", "restartCount": 3,
                                      "state": {"waiting": {"reason": "CrashLoopBackOff"}}}]}})");
  const auto waits_for = [&pod](const char* noted) {
    kube::make_at(pod, {"metadata", "annotations"})[kStartedWithAnnotation] = noted;
    return view_pod(pod, "c").value_or(PodView{}).waiting_reason;
  };
  EXPECT_EQ(waits_for("u/3/ old:1"), "") << "it had ended when its image was changed";
  EXPECT_EQ(waits_for("u/3/T old:1"), "") << "it ended a moment later";
  EXPECT_EQ(waits_for("u/2/T old:1"), "CrashLoopBackOff") << "the new image has ended";
  EXPECT_EQ(waits_for("u/3/T new:1"), "CrashLoopBackOff");
  EXPECT_EQ(waits_for(""), "CrashLoopBackOff");
}

TEST(PodView, TheImageThatCannotBePulledIsThatOfSpec) {
  // The kubelet goes on naming the image of the container that ran last.
  const auto pod = parse(R"({
    "metadata": {"name": "c-0", "uid": "u"},
    "spec": {"containers": [{"name": "openbao", "image": "new:1"}]},
    "status": {"containerStatuses": [{"name": "openbao", "image": "old:1",
                                      "state": {"waiting": {"reason": "ErrImagePull"}}}]}})");
  EXPECT_EQ(view_pod(pod, "c").value_or(PodView{}).waiting_image, "new:1");
}

TEST(PodView, AStartThatTheNodeBrokeOffIsNoCrash) {
  const auto is_of_node = [](const std::string& words) {
    const auto pod = parse(R"({"metadata": {"name": "c-0"}, "status": {"containerStatuses": [
      {"name": "openbao", "restartCount": 1, "lastState": {"terminated":
        {"exitCode": 128, "reason": "StartError", "message": ")" +
                           words + R"("}}}]}})");
    return view_pod(pod, "c").value_or(PodView{}).ended_by_node;
  };
  EXPECT_TRUE(is_of_node("failed to create shim task: context canceled: unknown"));
  EXPECT_FALSE(is_of_node("container init was OOM-killed (memory limit too low?)"));
}

bool is_broken_with(const std::string& status) {
  const auto pod = parse(R"({"metadata": {"name": "c-0"}, "status": {)" + status + "}}");
  ServerSet set;
  set.pods[0] = view_pod(pod, "c").value_or(PodView{});
  EXPECT_NE(set.pods[0].waiting_reason, "");
  return is_broken(set, 0);
}

TEST(PodView, APodWithoutANodeIsNotBroken) {
  // All that core/v1 has for PodScheduled=False.
  for (const std::string reason : {"Unschedulable", "SchedulerError", "SchedulingGated"}) {
    EXPECT_FALSE(
        is_broken_with(R"("conditions": [{"type": "PodScheduled", "status": "False", "reason": ")" +
                       reason + R"("}])"))
        << reason;
  }
}

TEST(PodView, OneCrashAfterARestartBreaksNoPod) {
  const auto pauses = [](const std::string& time) {
    return R"("containerStatuses": [{"name": "openbao", "restartCount": 1, "state": {"waiting":
      {"reason": "CrashLoopBackOff", "message": "back-off )" +
           time + R"( restarting failed container=openbao pod=c-0"}}}])";
  };
  EXPECT_FALSE(is_broken_with(pauses("10s")));
  EXPECT_TRUE(is_broken_with(pauses("20s")));
  EXPECT_TRUE(is_broken_with(pauses("1m20s")));
}

TEST(PodView, ASlowKubeletBreaksNoPod) {
  const auto waits = [](const std::string& words) {
    return R"("containerStatuses": [{"name": "openbao", "state": {"waiting":
      {"reason": "CreateContainerConfigError", "message": ")" +
           words + R"("}}}])";
  };
  // The kubelet gives the watch of a Secret one second: watch_based_manager.go.
  EXPECT_FALSE(
      is_broken_with(waits("failed to sync secret cache: timed out waiting for the condition")));
  EXPECT_TRUE(is_broken_with(waits("secret aws not found")));
}

TEST(Ordinal, OnlyExactNames) {
  EXPECT_EQ(ordinal_of("a-0", "a"), 0);
  EXPECT_EQ(ordinal_of("a-12", "a"), 12);
  EXPECT_EQ(ordinal_of("a-b-0", "a"), std::nullopt);     // the pod of cluster a-b
  EXPECT_EQ(ordinal_of("a-1-0", "a"), std::nullopt);     // of a-1
  EXPECT_EQ(ordinal_of("a-1b8e-0", "a"), std::nullopt);  // of a revision that begins with a digit
  EXPECT_EQ(ordinal_of("ab-0", "a"), std::nullopt);
  EXPECT_EQ(ordinal_of("a-", "a"), std::nullopt);
  EXPECT_EQ(ordinal_of("a-01", "a"), std::nullopt);
  EXPECT_EQ(ordinal_of("a--1", "a"), std::nullopt);
}

TEST(PodView, ReadsWhatTheServersContainerDoes) {
  const auto pod = view_pod(parse(R"({
    "metadata": {"name": "c-1", "uid": "u", "labels": {"controller-revision-hash": "r", "openbao-active": "true"}},
    "status": {"podIP": "10.0.0.1", "conditions": [{"type": "Ready", "status": "True"}],
      "containerStatuses": [{"name": "openbao", "restartCount": 2,
        "state": {"running": {"startedAt": "t"}},
        "lastState": {"terminated": {"exitCode": 1, "message": "words"}}}]}})"),
                            "c");
  ASSERT_TRUE(pod);
  EXPECT_TRUE(pod->ready && pod->running && pod->labelled_active);
  EXPECT_EQ(pod->last_exit, 1);
  EXPECT_EQ(pod->last_words, "words");
  EXPECT_EQ(pod->restarts, 2);
}

TEST(PodView, ReadsWhatItsInitContainerReported) {
  const auto pod = view_pod(parse(R"({
    "metadata": {"name": "c-0", "annotations": {"openbao.org/config-hash": "aa"}, "labels": {"openbao-initialized": "true"}},
    "status": {"initContainerStatuses": [
      {"name": "other", "state": {"terminated": {"message": "data-directory=empty"}}},
      {"name": "bao-config-init", "state": {"terminated": {"message": "data-directory=used config=bb"}}}]}})"),
                            "c");
  ASSERT_TRUE(pod);
  EXPECT_EQ(pod->config_hash, "aa");
  EXPECT_EQ(pod->rendered_hash, "bb");
  EXPECT_FALSE(pod->found_no_data) << "only our init container knows";
  EXPECT_TRUE(pod->labelled_initialized);
}

TEST(PodView, ADeletedPodIsNotReady) {
  const auto pod = view_pod(parse(R"({
    "metadata": {"name": "c-1", "deletionTimestamp": "t"},
    "status": {"conditions": [{"type": "Ready", "status": "True"}]}})"),
                            "c");
  ASSERT_TRUE(pod);
  EXPECT_FALSE(pod->ready);
  EXPECT_TRUE(pod->deleting);
}

TEST(PodView, ReadsWhatItsNodeSaysOfAPodThatItEnded) {
  const auto pod = view_pod(parse(R"({
    "metadata": {"name": "c-1"},
    "status": {"phase": "Failed", "reason": "AppArmor", "message": "Cannot enforce AppArmor",
      "conditions": [{"type": "PodScheduled", "status": "True"}]}})"),
                            "c");
  ASSERT_TRUE(pod);
  EXPECT_TRUE(pod->failed);
  EXPECT_EQ(pod->waiting_reason, "AppArmor");
  EXPECT_EQ(pod->waiting_message, "Cannot enforce AppArmor");
}

TEST(PodView, SaysWhyItDoesNotRun) {
  const auto pull = view_pod(parse(R"({
    "metadata": {"name": "c-0"},
    "status": {"initContainerStatuses": [{"name": "i", "state": {"waiting": {"reason": "ErrImagePull", "message": "m"}}}],
               "containerStatuses": [{"name": "openbao", "state": {"waiting": {"reason": "PodInitializing"}}}]}})"),
                             "c");
  EXPECT_EQ(pull->waiting_reason, "ImagePullBackOff") << "one word for both of the kubelet's";
  const auto schedule = view_pod(parse(R"({
    "metadata": {"name": "c-0"},
    "status": {"conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "no node"}]}})"),
                                 "c");
  EXPECT_EQ(schedule->waiting_reason, "Unschedulable");
}

TEST(ClaimView, KnowsWhetherSomebodyFillsIt) {
  const auto filled = [](std::string_view spec) {
    return view_claim(
               parse(R"({"metadata": {"name": "data-c-2"}, "spec": )" + std::string(spec) + "}"),
               "c")
        ->second.is_filled;
  };
  EXPECT_FALSE(filled(R"({"storageClassName": "fast"})"));
  EXPECT_TRUE(filled(R"({"dataSource": {"kind": "VolumeSnapshot", "name": "s"}})"));
  EXPECT_TRUE(filled(R"({"dataSourceRef": {"kind": "VolumeSnapshot", "name": "s"}})"));
  EXPECT_TRUE(filled(R"({"selector": {"matchLabels": {"restore": "r"}}})"));
}

TEST(ClaimView, BelongsByName) {
  EXPECT_TRUE(view_claim(parse(R"({"metadata": {"name": "data-c-2"}})"), "c"));
  EXPECT_FALSE(view_claim(parse(R"({"metadata": {"name": "data-c-b-2"}})"), "c"));
  EXPECT_FALSE(view_claim(parse(R"({"metadata": {"name": "audit-c-2"}})"), "c"));
}

}  // namespace views_test
}  // namespace baokeeper::servers
