// The miniature controllers: StatefulSets, garbage, Jobs, namespaces, claims.
#include "sim/kube/controllers/controllers.hpp"
#include "sim/kube/controllers/instant_node.hpp"
#include "sim/kube/controllers/stateful_set_revisions.hpp"

#include <gtest/gtest.h>

namespace baokeeper::sim {
namespace kube_controllers_test {

namespace json = boost::json;
using namespace std::chrono_literals;

class Cluster : public testing::Test {
 protected:
  Cluster() {
    node.runs = [this](const Object& pod) { return runs(pod); };
  }
  ~Cluster() override {
    boost::asio::post(context, [this] { node_group.cancel(); });
    async::run_for(context, clock, 1s);
  }

  virtual bool runs(const Object&) { return true; }
  void settle(async::Duration duration = 1s) { async::run_for(context, clock, duration); }

  Object stateful_set(int replicas, std::string_view policy) {
    const json::object labels{{"app", "a"}};
    const json::array containers{json::object{{"name", "c"}, {"image", "image:1"}}};
    return {{"spec",
             json::object{
                 {"replicas", replicas},
                 {"podManagementPolicy", policy},
                 {"serviceName", "a"},
                 {"selector", json::object{{"matchLabels", labels}}},
                 {"template",
                  json::object{{"metadata", json::object{{"labels", labels}}},
                               {"spec", json::object{{"containers", containers}}}}},
                 {"volumeClaimTemplates",
                  json::array{json::object{
                      {"metadata", json::object{{"name", "data"}}},
                      {"spec",
                       json::object{
                           {"accessModes", json::array{"ReadWriteOnce"}},
                           {"resources",
                            json::object{{"requests", json::object{{"storage", "1Gi"}}}}}}}}}}}}};
  }
  void set_image(std::string_view image) {
    server.edit(set, [image](Object& object) {
      object["spec"].at("template").at("spec").at("containers").at(0).as_object()["image"] = image;
    });
  }
  void set_partition(int partition) {
    server.edit(set, [partition](Object& object) {
      kube::make_at(object, {"spec", "updateStrategy", "rollingUpdate"})["partition"] = partition;
    });
  }
  Object pod(int ordinal) { return server.object(pod_ref(ordinal)); }
  static Ref pod_ref(int ordinal) {
    return {kube::kPods, {"default", "a-" + std::to_string(ordinal)}};
  }
  std::string image(int ordinal) {
    const auto object = pod(ordinal);
    const auto& containers = kube::array_at(object, {"spec", "containers"});
    return containers.empty() ? "" : std::string(containers[0].at("image").as_string());
  }
  std::int64_t status(std::string_view member) {
    return kube::number_at(server.object(set), {"status", member});
  }
  std::size_t pods() { return server.store().list(kube::kPods, "").size(); }

  boost::asio::io_context context{1};
  async::FakeClock clock{context};
  ApiServer server{context, clock};
  async::TaskGroup node_group{context};
  Controllers controllers{server, 5ms};
  InstantNode node{server, node_group, 10ms};
  const Ref set{kube::kStatefulSets, {"default", "a"}};
};

TEST_F(Cluster, GrowsOneByOneAndKeepsClaims) {
  server.add(set, stateful_set(3, "OrderedReady"));
  async::run_for(context, clock, 6ms);
  EXPECT_EQ(pods(), 1U);
  settle();
  EXPECT_EQ(pods(), 3U);
  EXPECT_EQ(status("readyReplicas"), 3);
  EXPECT_EQ(status("observedGeneration"), 1);
  const auto current =
      std::string(kube::text_at(server.object(set), {"status", "currentRevision"}));
  EXPECT_EQ(kube::label_of(pod(0), kRevisionLabel), current);
  EXPECT_EQ(kube::text_at(pod(2), {"spec", "subdomain"}), "a");
  const Ref claim{kube::kPersistentVolumeClaims, {"default", "data-a-2"}};
  EXPECT_EQ(kube::text_at(server.object(claim), {"status", "phase"}), "Bound");
  server.edit(set, [](Object& object) { object["spec"].as_object()["replicas"] = 1; });
  settle();
  EXPECT_EQ(pods(), 1U);
  EXPECT_FALSE(server.object(claim).empty());
}

TEST_F(Cluster, ParallelCreatesAllAtOnce) {
  server.add(set, stateful_set(3, "Parallel"));
  async::run_for(context, clock, 6ms);
  EXPECT_EQ(pods(), 3U);
}

TEST_F(Cluster, APodOfAnEarlierSetHoldsUpTheNextOneUntilTheSetIsTouched) {
  server.add(set, stateful_set(3, "Parallel"));
  settle();
  const auto earlier = std::string(kube::uid_of(server.object(set)));
  server.edit(pod_ref(2), [](Object& object) {
    kube::make_at(object, {"metadata"})["finalizers"] = json::array{"example.com/slow"};
  });
  server.remove(set);
  settle(10ms);
  server.add(set, stateful_set(3, "Parallel"));
  settle(2min);
  EXPECT_EQ(kube::controller_uid_of(pod(1)), kube::uid_of(server.object(set)));
  EXPECT_EQ(kube::controller_uid_of(pod(2)), earlier);
  server.edit(pod_ref(2),
              [](Object& object) { kube::make_at(object, {"metadata"}).erase("finalizers"); });
  settle(10s);
  EXPECT_TRUE(pod(2).empty()) << "its end wakes nobody, and the next try comes minutes later";
  server.edit(set, [](Object& object) {
    kube::make_at(object, {"metadata", "annotations"})["touched"] = "yes";
  });
  settle();
  EXPECT_FALSE(pod(2).empty());
}

TEST_F(Cluster, ThePartitionDecidesWhoIsReplaced) {
  server.add(set, stateful_set(3, "Parallel"));
  settle();
  const auto first_uid = std::string(kube::uid_of(pod(2)));
  set_partition(3);
  set_image("image:2");
  settle();
  EXPECT_EQ(kube::uid_of(pod(2)), first_uid);
  EXPECT_NE(kube::text_at(server.object(set), {"status", "currentRevision"}),
            kube::text_at(server.object(set), {"status", "updateRevision"}));
  set_partition(2);
  settle();
  EXPECT_EQ(image(2), "image:2");
  EXPECT_EQ(image(1), "image:1");
  EXPECT_EQ(status("updatedReplicas"), 1);
  server.remove(pod_ref(0));  // below the partition: comes back as it was
  settle();
  EXPECT_EQ(image(0), "image:1");
  set_partition(0);
  settle();
  EXPECT_EQ(image(0), "image:2");
  EXPECT_EQ(kube::text_at(server.object(set), {"status", "currentRevision"}),
            kube::text_at(server.object(set), {"status", "updateRevision"}));
}

TEST_F(Cluster, APodLabelledWithTheUpdateRevisionStays) {
  server.add(set, stateful_set(2, "Parallel"));
  settle();
  set_partition(2);
  set_image("image:2");
  settle();
  const auto revision = revision_name(server.object(set));
  const auto uid = std::string(kube::uid_of(pod(1)));
  server.edit(pod_ref(1), [&revision](Object& object) {
    object["spec"].at("containers").at(0).as_object()["image"] = "image:2";
    kube::make_at(object, {"metadata", "labels"})[kRevisionLabel] = revision;
  });
  set_partition(1);
  settle();
  EXPECT_EQ(kube::uid_of(pod(1)), uid);
  EXPECT_EQ(status("updatedReplicas"), 1);
}

TEST_F(Cluster, PodsPatchedInPlaceEndConvergedAndOneDeletedMeanwhileFollowsThePartition) {
  server.add(set, stateful_set(3, "Parallel"));
  settle();
  set_partition(3);
  set_image("image:2");
  settle();
  const auto revision = revision_name(server.object(set));
  const auto patch = [&](int ordinal) {
    server.edit(pod_ref(ordinal), [&revision](Object& object) {
      object["spec"].at("containers").at(0).as_object()["image"] = "image:2";
      kube::make_at(object, {"metadata", "labels"})[kRevisionLabel] = revision;
    });
    settle();
  };
  const auto first = std::string(kube::uid_of(pod(0)));
  const auto second = std::string(kube::uid_of(pod(1)));
  patch(2);
  set_partition(2);
  settle();
  server.remove(pod_ref(2));  // above the partition: comes back as the new one
  settle();
  EXPECT_EQ(image(2), "image:2");
  EXPECT_EQ(kube::label_of(pod(2), kRevisionLabel), revision);
  patch(1);
  server.remove(pod_ref(1));  // patched, but still below the partition: comes back as it was
  settle();
  EXPECT_EQ(image(1), "image:1");
  EXPECT_NE(kube::uid_of(pod(1)), second);
  const auto again = std::string(kube::uid_of(pod(1)));
  patch(1);
  patch(0);
  set_partition(0);
  settle();
  EXPECT_EQ(kube::uid_of(pod(0)), first);
  EXPECT_EQ(kube::uid_of(pod(1)), again);
  EXPECT_EQ(status("updatedReplicas"), 3);
  EXPECT_EQ(kube::text_at(server.object(set), {"status", "currentRevision"}), revision);
  EXPECT_EQ(kube::text_at(server.object(set), {"status", "updateRevision"}), revision);
  // Nothing is recreated afterwards.
  settle(std::chrono::minutes{5});
  EXPECT_EQ(kube::uid_of(pod(0)), first);
}

TEST_F(Cluster, OnDeleteWaitsForSomebodyElse) {
  auto body = stateful_set(2, "Parallel");
  kube::make_at(body, {"spec", "updateStrategy"})["type"] = "OnDelete";
  server.add(set, body);
  settle();
  set_image("image:2");
  settle();
  EXPECT_EQ(image(1), "image:1");
  server.remove(pod_ref(1));
  settle();
  EXPECT_EQ(image(1), "image:2");
  EXPECT_EQ(image(0), "image:1");
}

TEST_F(Cluster, GoingBackTakesTheOldRevisionAgain) {
  server.add(set, stateful_set(1, "Parallel"));
  settle();
  const auto first = std::string(kube::text_at(server.object(set), {"status", "updateRevision"}));
  set_image("image:2");
  settle();
  set_image("image:1");
  settle();
  EXPECT_EQ(kube::text_at(server.object(set), {"status", "updateRevision"}), first);
  EXPECT_EQ(image(0), "image:1");
}

class HeldCluster : public Cluster {
 protected:
  bool runs(const Object& pod) override {
    return kube::array_at(pod, {"spec", "containers"})[0].at("image") != "image:broken";
  }
};

TEST_F(HeldCluster, AnUnreadyPodStopsTheRoll) {
  server.add(set, stateful_set(3, "Parallel"));
  settle();
  set_image("image:broken");
  settle();
  EXPECT_EQ(image(2), "image:broken");
  EXPECT_EQ(image(1), "image:1");
  EXPECT_EQ(status("readyReplicas"), 2);
}

TEST_F(HeldCluster, ALongNameNeverGetsItsPods) {
  // The revision label is "name-hash": a name of 55 characters and more makes it too long for a
  // label.
  const Ref long_set{kube::kStatefulSets, {"default", std::string(60, 'a')}};
  server.add(long_set, stateful_set(1, "Parallel"));
  settle();
  EXPECT_EQ(pods(), 0U);
}

TEST_F(Cluster, DependentsFollowTheirOwner) {
  const Ref owner{kube::kConfigMaps, {"default", "owner"}};
  server.add(owner, {});
  const Ref dependent{kube::kSecrets, {"default", "dependent"}};
  const json::array owners{controller_reference(server.object(owner))};
  server.add(dependent, {{"metadata", json::object{{"ownerReferences", owners}}}});
  settle();
  EXPECT_FALSE(server.object(dependent).empty());
  server.remove(owner);
  settle();
  EXPECT_TRUE(server.object(dependent).empty());
  server.add(dependent,
             {{"metadata", json::object{{"ownerReferences", owners}}}});  // owner is gone
  settle();
  EXPECT_TRUE(server.object(dependent).empty());
}

TEST_F(Cluster, OrphansStayAndForegroundWaits) {
  server.add(set, stateful_set(1, "Parallel"));
  settle();
  server.remove(set, {.propagation = "Orphan"});
  settle();
  EXPECT_TRUE(server.object(set).empty());
  EXPECT_TRUE(kube::array_at(pod(0), {"metadata", "ownerReferences"}).empty());
  server.remove(pod_ref(0));
  settle();
  server.add(set, stateful_set(1, "Parallel"));
  settle();
  node.pause(true);  // the pod cannot end
  server.remove(set, {.propagation = "Foreground"});
  settle();
  EXPECT_TRUE(kube::is_deleting(pod(0)));
  EXPECT_FALSE(server.object(set).empty());
  node.pause(false);
  settle();
  EXPECT_TRUE(server.object(set).empty());
  EXPECT_EQ(pods(), 0U);
}

TEST_F(Cluster, ANamespaceTakesItsContentWithIt) {
  const Ref space{kube::kNamespaces, {"", "team"}};
  server.add(space, {});
  Object held{{"metadata", json::object{{"finalizers", json::array{"a.org/x"}}}}};
  server.add({kube::kConfigMaps, {"team", "held"}}, held);
  server.add({kube::kSecrets, {"team", "free"}}, {});
  server.remove(space);
  settle();
  EXPECT_TRUE(server.object({kube::kSecrets, {"team", "free"}}).empty());
  EXPECT_EQ(kube::text_at(server.object(space), {"status", "phase"}), "Terminating");
  server.edit({kube::kConfigMaps, {"team", "held"}},
              [](Object& object) { kube::make_at(object, {"metadata"}).erase("finalizers"); });
  settle(2s);
  EXPECT_TRUE(server.object(space).empty());
}

TEST_F(Cluster, AClaimOutlivesItsPods) {
  server.add(set, stateful_set(1, "Parallel"));
  settle();
  const Ref claim{kube::kPersistentVolumeClaims, {"default", "data-a-0"}};
  server.remove(claim);
  settle();
  EXPECT_TRUE(kube::is_deleting(server.object(claim)));
  server.edit(set, [](Object& object) { object["spec"].as_object()["replicas"] = 0; });
  settle();
  EXPECT_TRUE(server.object(claim).empty());
}

TEST_F(Cluster, AClaimGrowsWhenAsked) {
  server.add(set, stateful_set(1, "Parallel"));
  settle();
  const Ref claim{kube::kPersistentVolumeClaims, {"default", "data-a-0"}};
  server.edit(claim, [](Object& object) {
    kube::make_at(object, {"spec", "resources", "requests"})["storage"] = "2Gi";
  });
  settle();
  EXPECT_EQ(kube::text_at(server.object(claim), {"status", "capacity", "storage"}), "2Gi");
  EXPECT_THROW(server.edit(claim,
                           [](Object& object) {
                             kube::make_at(object, {"spec", "resources", "requests"})["storage"] =
                                 "1Gi";
                           }),
               std::runtime_error);
}

class Jobs : public Cluster {
 protected:
  void add_job(int backoff_limit, std::optional<int> deadline = {}) {
    const json::array containers{json::object{{"name", "c"}, {"image", "i:1"}}};
    Object body{{"spec",
                 json::object{{"backoffLimit", backoff_limit},
                              {"template",
                               json::object{{"spec",
                                             json::object{{"restartPolicy", "Never"},
                                                          {"containers", containers}}}}}}}};
    if (deadline) {
      kube::make_at(body, {"spec"})["activeDeadlineSeconds"] = *deadline;
    }
    server.add(job, body);
  }
  std::string condition() {
    const auto object = server.object(job);
    const auto& conditions = kube::array_at(object, {"status", "conditions"});
    return conditions.empty() ? "" : std::string(conditions.back().at("reason").as_string());
  }
  const Ref job{kube::kJobs, {"default", "j"}};
};

TEST_F(Jobs, SucceedAfterTheirTime) {
  controllers.jobs.outcome = [](const Object&, int) { return JobOutcome{.after = 3s}; };
  add_job(0);
  settle(1s);
  EXPECT_EQ(kube::number_at(server.object(job), {"status", "active"}), 1);
  settle(3s);
  EXPECT_EQ(condition(), "CompletionsReached");
  EXPECT_EQ(kube::number_at(server.object(job), {"status", "succeeded"}), 1);
  EXPECT_EQ(kube::number_at(server.object(job), {"status", "active"}), 0);
}

TEST_F(Jobs, TryAgainUpToTheirLimit) {
  int attempts = 0;
  controllers.jobs.outcome = [&attempts](const Object&, int attempt) {
    attempts = attempt;
    return JobOutcome{.succeeded = false, .message = "no leader"};
  };
  add_job(2);
  settle(5min);
  EXPECT_EQ(attempts, 3);
  EXPECT_EQ(condition(), "BackoffLimitExceeded");
  EXPECT_EQ(kube::number_at(server.object(job), {"status", "failed"}), 3);
}

TEST_F(Jobs, EndAtTheirDeadline) {
  controllers.jobs.outcome = [](const Object&, int) { return JobOutcome{.after = 1h}; };
  add_job(0, 30);
  settle(29s);
  EXPECT_EQ(condition(), "");
  settle(2s);
  EXPECT_EQ(condition(), "DeadlineExceeded");
  settle(2h);
  EXPECT_EQ(pods(), 0U);
}

TEST_F(Jobs, KeepTheirPodsUnlessToldOtherwise) {
  controllers.jobs.outcome = [](const Object&, int) { return JobOutcome{}; };
  add_job(0);
  settle(2s);
  server.remove(job);  // batch/v1 keeps dependents by default
  settle();
  EXPECT_EQ(pods(), 1U);
}

TEST_F(Cluster, TheSameStoryIsToldTwice) {
  const auto tell = [] {
    boost::asio::io_context context{1};
    async::FakeClock clock{context};
    ApiServer server{context, clock};
    Controllers controllers{server};
    server.add(
        {kube::kStatefulSets, {"default", "a"}},
        {{"spec",
          json::object{
              {"replicas", 3},
              {"podManagementPolicy", "Parallel"},
              {"selector", json::object{{"matchLabels", json::object{{"a", "b"}}}}},
              {"template",
               json::object{
                   {"metadata", json::object{{"labels", json::object{{"a", "b"}}}}},
                   {"spec",
                    json::object{{"containers",
                                  json::array{json::object{{"name", "c"}, {"image", "i"}}}}}}}}}}});
    async::run_for(context, clock, 1s);
    std::string story;
    for (std::uint64_t revision = 1; revision <= server.store().revision(); ++revision) {
      if (const auto change = server.store().change(revision)) {
        story += json::serialize(*change->object) + "\n";
      }
    }
    return story;
  };
  EXPECT_EQ(tell(), tell());
}

}  // namespace kube_controllers_test
}  // namespace baokeeper::sim
