#include "baokeeper/kube/strip.hpp"

#include <gtest/gtest.h>

namespace baokeeper::kube {
namespace strip_test {

Object object_of(std::string_view text) { return parse_or_null(text).as_object(); }

std::string stripped(const Resource& resource, std::string_view text) {
  return canonical_text(strip(resource, object_of(text)));
}

TEST(Strip, NeverKeepsWhatChangesWithoutMeaning) {
  constexpr std::string_view kNoise =
      R"({"apiVersion":"v1","kind":"K","metadata":{"name":"n","uid":"u",
      "resourceVersion":"1","creationTimestamp":"t","generation":2,"selfLink":"s","managedFields":[{"manager":"m"}],
      "annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{}"}}})";
  for (const auto& resource : all_resources()) {
    const std::string text = stripped(resource, kNoise);
    for (const char* name :
         {"managedFields", "last-applied", "resourceVersion", "uid", "selfLink"}) {
      EXPECT_EQ(text.find(name), std::string::npos) << resource.kind << " " << text;
    }
  }
  EXPECT_EQ(stripped(kServices, kNoise), R"({"metadata":{}})");
}

TEST(Strip, ClusterKeepsSpecAndStatusAndBoundsAnnotations) {
  Object cluster = object_of(R"({"metadata":{"generation":4,"labels":{"a":"b"},"finalizers":["f"],
      "annotations":{"openbao.org/short":"x"}},"spec":{"version":"2.7.2"},"status":{"phase":"Running"}})");
  make_at(cluster, {"metadata", "annotations"})["long"] = std::string(1025, 'x');
  EXPECT_EQ(
      canonical_text(strip(kOpenBaoClusters, cluster)),
      R"({"metadata":{"annotations":{"openbao.org/short":"x"},"finalizers":["f"],"generation":4,"labels":{"a":"b"}},)"
      R"("spec":{"version":"2.7.2"},"status":{"phase":"Running"}})");
}

TEST(Strip, StatefulSetKeepsTheStatusThatDecidesARollout) {
  EXPECT_EQ(
      stripped(kStatefulSets, R"({"metadata":{"generation":2},"spec":{"replicas":3},
      "status":{"replicas":3,"readyReplicas":2,"currentReplicas":1,"updatedReplicas":2,"currentRevision":"c-1",
      "updateRevision":"c-2","observedGeneration":2,"collisionCount":0,"availableReplicas":2}})"),
      R"({"metadata":{"generation":2},"spec":{"replicas":3},"status":{"currentReplicas":1,"currentRevision":"c-1",)"
      R"("observedGeneration":2,"readyReplicas":2,"replicas":3,"updateRevision":"c-2","updatedReplicas":2}})");
}

TEST(Strip, PodKeepsWhatItRunsAndHowItFares) {
  EXPECT_EQ(
      stripped(
          kPods,
          R"({"metadata":{"labels":{"l":"1"},"creationTimestamp":"t","annotations":{"openbao.org/a":"1","cni/b":"2"}},
      "spec":{"nodeName":"n","volumes":[{"name":"v"}],"containers":[{"name":"openbao","image":"i","env":[]}]},
      "status":{"phase":"Running","podIP":"10.0.0.1","hostIP":"10.0.0.9","conditions":[{"type":"Initialized","status":"True"},
        {"type":"Ready","status":"False","reason":"ContainersNotReady","message":"m","lastProbeTime":null,
         "lastTransitionTime":"t"}],"containerStatuses":[{"name":"openbao","ready":false,"started":true,"restartCount":2,
        "image":"i","imageID":"x","containerID":"y","state":{"waiting":{"reason":"CrashLoopBackOff"}},
        "lastState":{"terminated":{"exitCode":1,"containerID":"z"}}}]}})"),
      R"({"metadata":{"annotations":{"openbao.org/a":"1"},"creationTimestamp":"t","labels":{"l":"1"}},)"
      R"("spec":{"containers":[{"image":"i","name":"openbao"}],"nodeName":"n"},)"
      R"("status":{"conditions":[{"lastTransitionTime":"t","message":"m","reason":"ContainersNotReady","status":"False","type":"Ready"}],)"
      R"("containerStatuses":[{"image":"i","lastState":{"terminated":{"exitCode":1}},"name":"openbao","ready":false,)"
      R"("restartCount":2,"started":true,"state":{"waiting":{"reason":"CrashLoopBackOff"}}}],"phase":"Running","podIP":"10.0.0.1"}})");
}

TEST(Strip, ClaimAndJobKeepTheirProgress) {
  EXPECT_EQ(
      stripped(kPersistentVolumeClaims, R"({"metadata":{},"spec":{"accessModes":["ReadWriteOnce"],
      "resources":{"requests":{"storage":"1Gi"}},"storageClassName":"s","volumeName":"v"},
      "status":{"phase":"Bound","accessModes":[],"capacity":{"storage":"1Gi"},"conditions":[]}})"),
      R"({"metadata":{},"spec":{"accessModes":["ReadWriteOnce"],)"
      R"("resources":{"requests":{"storage":"1Gi"}},"storageClassName":"s","volumeName":"v"},)"
      R"("status":{"capacity":{"storage":"1Gi"},"conditions":[],"phase":"Bound"}})");
  EXPECT_EQ(
      stripped(kJobs,
               R"({"metadata":{"labels":{"openbao.org/component":"backup"},
      "annotations":{"openbao.org/owner-uid":"u","somebody.else/notes":"long"}},"spec":{"template":{},"backoffLimit":0},
      "status":{"succeeded":1,"conditions":[{"type":"Complete","status":"True","lastProbeTime":"t"}],"uncountedTerminatedPods":{}}})"),
      R"({"metadata":{"annotations":{"openbao.org/owner-uid":"u"},"labels":{"openbao.org/component":"backup"}},)"
      R"("spec":{"backoffLimit":0},)"
      R"("status":{"conditions":[{"status":"True","type":"Complete"}],"succeeded":1,"uncountedTerminatedPods":{}}})");
}

TEST(Strip, OtherKindsKeepAllButStatus) {
  EXPECT_EQ(
      stripped(kServices,
               R"({"apiVersion":"v1","kind":"Service","metadata":{"name":"c","labels":{"a":"b"},
      "annotations":{"k":"v"},"ownerReferences":[{"uid":"u"}]},"spec":{"clusterIP":"None"},"status":{"loadBalancer":{}}})"),
      R"({"metadata":{"annotations":{"k":"v"},"labels":{"a":"b"},"ownerReferences":[{"uid":"u"}]},"spec":{"clusterIP":"None"}})");
  EXPECT_EQ(stripped(kRoles, R"({"metadata":{},"rules":[{"verbs":["get"]}]})"),
            R"({"metadata":{},"rules":[{"verbs":["get"]}]})");
}

TEST(Strip, SurvivesObjectsOfTheWrongShape) {
  for (
      const char* text :
      {R"({})",
       R"({"metadata":null,"spec":3,"status":[]})",
       R"({"metadata":[1],"spec":{"containers":{"name":1}},"status":{"conditions":{"a":1},"containerStatuses":"x"}})",
       R"({"metadata":{"annotations":[1],"labels":"x"},"status":{"conditions":[1,null,{"type":3}]}})"}) {
    for (const auto& resource : all_resources()) {
      const Object kept = strip(resource, object_of(text));
      strip_matched(resource, kept);
    }
  }
}

TEST(StripMatched, KeepsWhatIsStillRead) {
  const Object set = object_of(
      R"({"metadata":{"generation":2},"spec":{"replicas":3,"volumeClaimTemplates":[{"a":1}],
      "template":{"metadata":{"labels":{"l":"1"}},"spec":{"volumes":[{"name":"v"}],
      "initContainers":[{"name":"init","image":"k","args":["a"]}],
      "containers":[{"name":"openbao","image":"i","env":[{"name":"E"}]}]}}},"status":{"readyReplicas":3}})");
  EXPECT_EQ(
      canonical_text(strip_matched(kStatefulSets, set)),
      R"({"metadata":{"generation":2},"spec":{"replicas":3,"template":{"metadata":{"labels":{"l":"1"}},)"
      R"("spec":{"containers":[{"image":"i","name":"openbao"}],"initContainers":[{"image":"k","name":"init"}]}},)"
      R"("volumeClaimTemplates":[{"a":1}]},"status":{"readyReplicas":3}})");
  EXPECT_EQ(strip_matched(kPods, set), set);
  EXPECT_TRUE(strip_matched(kConfigMaps, set).empty());
}

TEST(StripMatched, OfAServiceKeepsWhichServersItSelectsWhereTheyAreSome) {
  const auto matched = [](const char* selector) {
    const auto text = std::string(R"({"spec":{"type":"ClusterIP","selector":)") + selector + "}}";
    return canonical_text(strip_matched(kServices, object_of(text.c_str())));
  };
  EXPECT_EQ(matched(R"({"a":"b","openbao.org/revision":"r"})"),
            R"({"spec":{"selector":{"a":"b","openbao.org/revision":"r"}}})");
  EXPECT_EQ(matched(R"({"controller-revision-hash":"c-1"})"),
            R"({"spec":{"selector":{"controller-revision-hash":"c-1"}}})");
  EXPECT_EQ(matched(R"({"a":"b"})"), "{}");
}

// The store asks may_keep_matched() first, to spare parsing: it must not say no to what is kept.
TEST(StripMatched, TheQuickLookMissesNothingThatIsKept) {
  for (const char* text : {R"({"spec":{"selector":{"openbao.org/revision":"r"}}})",
                           R"({"spec":{"selector":{"controller-revision-hash":"c-1"}}})",
                           R"({"spec":{"replicas":3},"data":{"members":"c-0"}})"}) {
    for (const auto& resource : all_resources()) {
      const Object kept = strip(resource, object_of(text));
      EXPECT_TRUE(strip_matched(resource, kept).empty() ||
                  may_keep_matched(resource, canonical_text(kept)))
          << resource.kind << " " << text;
    }
  }
}

}  // namespace strip_test
}  // namespace baokeeper::kube
