// What a blue-green upgrade sees of StatefulSets, pods, volumes, Services and Raft: nothing counts
// for what its name, its labels or its own word alone make of it.
#include "../../../../src/operations/blue_green/mesh.hpp"
#include "blue_green_store.hpp"

#include <gmock/gmock.h>

namespace baokeeper::operations::blue_green {
namespace blue_green_observe_test {

using BlueGreenObserve = ColoursInStore;

TEST_F(BlueGreenObserve, SeesBothColoursAsTheyAre) {
  memory.commits["uid-of-" + node_of(Side::Green, 1) + "/0/2027-01-16T03:01:00Z"] = 950;
  const Observation seen = observed();
  for (const Side side : {Side::Blue, Side::Green}) {
    const ServerSet& view = side == Side::Blue ? seen.blue : seen.green;
    ASSERT_TRUE(view.stateful_set);
    EXPECT_TRUE(view.stateful_set->ours);
    EXPECT_TRUE(view.stateful_set->status_is_current);
    EXPECT_FALSE(view.stateful_set->deleting);
    EXPECT_EQ(view.stateful_set->uid, "uid-of-" + set_of(side));
    EXPECT_EQ(view.stateful_set->resource_version,
              store.find(kube::kStatefulSets, {"ns", set_of(side)})->resource_version());
    EXPECT_EQ(view.stateful_set->image, image_of(side == Side::Blue ? "2.6.2" : "2.7.2"));
    EXPECT_EQ(view.stateful_set->ready_replicas, 3);
    ASSERT_EQ(view.pods.size(), 3U);
    EXPECT_EQ(view.pods.at(2).name, node_of(side, 2));
    ASSERT_EQ(view.claims.size(), 3U);
    EXPECT_TRUE(view.claims.at(0).ours && view.claims.at(0).bound);
    EXPECT_EQ(view.servers.size(), 3U);
  }
  EXPECT_EQ(seen.green.servers.at(1).commit_after_start, 950U);
  EXPECT_EQ(seen.green.servers.at(0).commit_after_start, std::nullopt);
  ASSERT_EQ(seen.services.size(), 1U);
  EXPECT_EQ(seen.services[0].side, Side::Blue);
  const Mesh mesh(status(), seen);
  EXPECT_EQ(mesh.leader(), (Node{Side::Blue, 0}));
  EXPECT_TRUE(mesh.votes_exactly(Side::Blue)) << mesh.vote_trouble(Side::Blue);
  EXPECT_TRUE(seen.initialized);
  EXPECT_EQ(seen.cluster_uid, "u1");
  EXPECT_EQ(seen.watching_since, memory.watching_since);
}

TEST_F(BlueGreenObserve, ACommitForAnEarlierStartOfAContainerProvesNothing) {
  memory.commits["uid-of-c-0/0/2027-01-16T03:01:00Z"] = 950;
  ASSERT_EQ(observed().blue.servers.at(0).commit_after_start, 950U);
  Object restarted = pod(Side::Blue, 0);
  restarted["status"].as_object()["containerStatuses"].as_array()[0].as_object()["restartCount"] =
      1;
  put(kube::kPods, restarted);
  EXPECT_EQ(observed().blue.servers.at(0).commit_after_start, std::nullopt);
}

TEST_F(BlueGreenObserve, AStatefulSetOfSomebodyElseUnderOurNameIsNotOurs) {
  put(kube::kStatefulSets, stateful_set(Side::Green, "somebody"));
  ASSERT_TRUE(observed().green.stateful_set) << "it is in the way all the same";
  EXPECT_FALSE(observed().green.stateful_set->ours);
  put(kube::kStatefulSets, stateful_set(Side::Green, ""));
  EXPECT_FALSE(observed().green.stateful_set->ours);
  put(kube::kStatefulSets, stateful_set(Side::Green));
  EXPECT_TRUE(observed().green.stateful_set->ours);
}

TEST_F(BlueGreenObserve, AStatefulSetThatSelectsOtherServersIsNotOurs) {
  Object set = stateful_set(Side::Green);
  kube::make_at(set, {"spec", "selector"})["matchLabels"] = labels("0123456789abcdef");
  kube::make_at(set, {"metadata"})["labels"] = labels(kGreen);
  put(kube::kStatefulSets, set);
  EXPECT_FALSE(observed().green.stateful_set->ours) << "its labels say so, its selector does not";
  kube::make_at(set, {"spec", "selector"})["matchLabels"] = labels();
  put(kube::kStatefulSets, set);
  EXPECT_FALSE(observed().green.stateful_set->ours);
  Object blue = stateful_set(Side::Blue);
  kube::make_at(blue, {"spec", "selector"})["matchLabels"] = labels(kGreen);
  put(kube::kStatefulSets, blue);
  EXPECT_FALSE(observed().blue.stateful_set->ours) << "one without a revision selects none";
}

TEST_F(BlueGreenObserve, ADyingStatefulSetIsStillThere) {
  Object set = stateful_set(Side::Green);
  kube::make_at(set, {"metadata"})["deletionTimestamp"] = "2027-01-16T03:01:00Z";
  put(kube::kStatefulSets, set);
  EXPECT_TRUE(observed().green.stateful_set->deleting);
  take_away(kube::kStatefulSets, set_of(Side::Green));
  EXPECT_FALSE(observed().green.stateful_set);
  EXPECT_EQ(observed().green.pods.size(), 3U) << "its pods outlive it";
}

TEST_F(BlueGreenObserve, AStatusOfAnEarlierGenerationIsOld) {
  Object set = stateful_set(Side::Green);
  kube::make_at(set, {"metadata"})["generation"] = 2;
  put(kube::kStatefulSets, set);
  EXPECT_FALSE(observed().green.stateful_set->status_is_current);
}

TEST_F(BlueGreenObserve, ServersAreToldApartByTheirExactNames) {
  Object liar = pod(Side::Blue, 1);
  kube::make_at(liar, {"metadata"})["labels"] = api::server_labels("c", kGreen);
  put(kube::kPods, liar);
  for (const auto* name : {"c-03", "c-3x", "c-x-3", "c--3", "c-0123456789abcdef-3"}) {
    Object other = pod(Side::Green, 0);
    kube::make_at(other, {"metadata"})["name"] = name;
    put(kube::kPods, other);
  }
  const Observation seen = observed();
  EXPECT_EQ(seen.blue.pods.size(), 3U);
  EXPECT_EQ(seen.green.pods.size(), 3U);
  EXPECT_EQ(seen.blue.pods.at(1).name, "c-1");
}

TEST_F(BlueGreenObserve, AVolumeIsOursOnlyWithItsLabelsAndOurUid) {
  const auto ours = [&](const Object& volume) {
    put(kube::kPersistentVolumeClaims, volume);
    const auto seen = observed();
    EXPECT_EQ(seen.green.claims.size(), 3U) << "it is in the way all the same";
    return seen.green.claims.at(0).ours;
  };
  EXPECT_FALSE(ours(claim(Side::Green, 0, ""))) << "without a UID";
  EXPECT_FALSE(ours(claim(Side::Green, 0, "u0"))) << "of an earlier cluster of the name";
  EXPECT_TRUE(ours(claim(Side::Green, 0)));
  for (const auto& label : labels(kGreen)) {
    if (label.key() == api::kClusterLabel || label.key() == api::kInstanceLabel) {
      continue;  // without the first the store has not even got it; volumes lose the second
    }
    Object volume = claim(Side::Green, 0);
    kube::make_at(volume, {"metadata", "labels"}).erase(label.key());
    EXPECT_FALSE(ours(volume)) << label.key();
    kube::make_at(volume, {"metadata", "labels"})[label.key()] = "another";
    EXPECT_FALSE(ours(volume)) << label.key();
  }
  Object blue = claim(Side::Blue, 0);
  kube::make_at(blue, {"metadata", "labels"})[api::kRevisionLabel] = kGreen;
  put(kube::kPersistentVolumeClaims, blue);
  EXPECT_FALSE(observed().blue.claims.at(0).ours) << "of no revision by its name";
}

TEST_F(BlueGreenObserve, NothingOfARaftConfigurationCountsThatItsLeaderDidNotGive) {
  ASSERT_TRUE(observed().raft);
  answers.raft->read_from = "c-1";
  EXPECT_FALSE(observed().raft) << "from a server that does not say that it is active";
  answers.raft->read_from = "c-0";
  answers.raft->peers[0].leader = false;
  EXPECT_FALSE(observed().raft) << "it names nobody";
  answers.raft->peers[1].leader = true;
  EXPECT_FALSE(observed().raft) << "it names another";
  answers.raft->peers[0].leader = true;
  answers.raft->peers[1].leader = false;
  ASSERT_TRUE(observed().raft);
  answers.green[2].active = true;
  EXPECT_FALSE(observed().raft) << "two say that they are active";
  answers.green[2].answered = false;
  EXPECT_TRUE(observed().raft) << "one of whom was not heard";
  answers.blue[0].answered = false;
  EXPECT_FALSE(observed().raft);
}

TEST_F(BlueGreenObserve, AnActiveGreenServerIsItsLeader) {
  answers.blue[0].active = false;
  answers.green[1].active = true;
  EXPECT_FALSE(observed().raft) << "what the last leader said is not its word";
  answers.raft->read_from = node_of(Side::Green, 1);
  answers.raft->peers[0].leader = false;
  answers.raft->peers[4].leader = true;
  const Observation seen = observed();
  EXPECT_EQ(Mesh(status(), seen).leader(), (Node{Side::Green, 1}));
}

class BlueGreenTraffic : public ColoursInStore {
 protected:
  std::optional<Side> side_with(Object further) {
    put(kube::kServices, service(std::move(further)));
    const auto services = observed().services;
    EXPECT_EQ(services.size(), 1U);
    return services.empty() ? std::nullopt : services[0].side;
  }
};

TEST_F(BlueGreenTraffic, IsOfTheSideWhoseLabelsTheSelectorFits) {
  EXPECT_EQ(side_with({{api::kRevisionLabel, kGreen}}), Side::Green);
  EXPECT_EQ(side_with({{api::kControllerRevisionLabel, template_of(Side::Blue)}}), Side::Blue);
  EXPECT_EQ(side_with({}), std::nullopt) << "all servers";
  EXPECT_EQ(side_with({{api::kRevisionLabel, "0123456789abcdef"}}), std::nullopt) << "none";
  EXPECT_EQ(side_with({{api::kControllerRevisionLabel, "c-gone"}}), std::nullopt) << "none";
  EXPECT_EQ(side_with({{api::kRevisionLabel, kGreen}, {"team", "x"}}), std::nullopt)
      << "none: no server has that label";
}

TEST_F(BlueGreenTraffic, IsOfARevisionAlsoWhileNoPodOfItIsThere) {
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    take_away(kube::kPods, node_of(Side::Green, ordinal));
    take_away(kube::kPods, node_of(Side::Blue, ordinal));
  }
  EXPECT_EQ(side_with({{api::kRevisionLabel, kGreen}}), Side::Green);
  EXPECT_EQ(side_with({{api::kControllerRevisionLabel, template_of(Side::Blue)}}), Side::Blue);
}

TEST_F(BlueGreenTraffic, IsOfNoSideWhereAPodOfTheOtherHasALabelThatLies) {
  Object liar = pod(Side::Blue, 1);
  kube::make_at(liar, {"metadata"})["labels"] = api::server_labels("c", kGreen);
  put(kube::kPods, liar);
  EXPECT_EQ(side_with({{api::kRevisionLabel, kGreen}}), std::nullopt);
  put(kube::kPods, pod(Side::Blue, 1));
  EXPECT_EQ(side_with({{api::kRevisionLabel, kGreen}}), Side::Green);
}

TEST_F(BlueGreenTraffic, IsUnknownWhereAServiceThatIsWantedIsNotThere) {
  take_away(kube::kServices, "c-public");
  ASSERT_EQ(observed().services.size(), 1U);
  EXPECT_EQ(observed().services[0].side, std::nullopt);
  EXPECT_FALSE(services_select(observed(), Side::Blue));
  spec.erase("service");
  stands_in(BlueGreenPhase::Cleanup);
  EXPECT_TRUE(observed().services.empty()) << "nobody uses what nobody asked for";
}

TEST_F(BlueGreenTraffic, IsReadOfAServiceThatIsAsRenderedToo) {
  const auto matched = [&] {
    const auto* cached = store.find(kube::kServices, {"ns", "c-public"});
    store.mark_matched(*cached, 42);
    return observed().services.at(0).side;
  };
  side_with({{api::kRevisionLabel, kGreen}});
  EXPECT_EQ(matched(), Side::Green);
  side_with({{api::kControllerRevisionLabel, template_of(Side::Blue)}});
  EXPECT_EQ(matched(), Side::Blue);
  side_with({});
  EXPECT_EQ(matched(), std::nullopt);
}

class RetiredInStore : public ColoursInStore {
 protected:
  RetiredInStore() {
    Record idle = idle_record();
    idle.blue_green.emplace();
    idle.blue_green->phase = BlueGreenPhase::Idle;
    idle.blue_green->blue_revision = kGreen;
    idle.blue_green->retired.push_back({"", "2.6.2", image_of("2.6.2"), 3, kNow, kNow});
    stands(idle);
  }
  std::optional<bool> volumes() const {
    const auto found = observed().retired_volumes;
    const auto of_blue = found.find("");
    return of_blue == found.end() ? std::nullopt : std::optional(of_blue->second);
  }
};

TEST_F(RetiredInStore, VolumesAreThereUntilTheLastOneIsGone) {
  EXPECT_EQ(volumes(), true);
  take_away(kube::kPersistentVolumeClaims, "data-c-0");
  take_away(kube::kPersistentVolumeClaims, "data-c-2");
  EXPECT_EQ(volumes(), true);
  take_away(kube::kPersistentVolumeClaims, "data-c-1");
  EXPECT_EQ(volumes(), false) << "those of the revision that serves are others";
}

TEST_F(RetiredInStore, VolumesThatAreNotProvablyOursAreNeitherThereNorGone) {
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    put(kube::kPersistentVolumeClaims, claim(Side::Blue, ordinal, ordinal == 0 ? "" : "u0"));
  }
  EXPECT_EQ(volumes(), std::nullopt);
  const Observation seen = observed();
  EXPECT_FALSE(is(decide(record, seen), Act::DeleteVolumes));
  EXPECT_FALSE(is(decide(record, seen), Note::ForgetRetired));
}

TEST_F(RetiredInStore, VolumesAreNotGoneBeforeTheyWereListed) {
  kube::Store unsynced;
  const auto seen = observe(unsynced, cluster, record, answers, memory, "openbao", kNow);
  EXPECT_TRUE(seen.retired_volumes.empty());
}

TEST_F(RetiredInStore, WhatServesIsBlueThen) {
  const Observation seen = observed();
  EXPECT_EQ(seen.serving.revision, kGreen);
  EXPECT_EQ(seen.blue.pods.at(0).name, node_of(Side::Green, 0));
  EXPECT_TRUE(seen.blue.stateful_set->ours);
  EXPECT_TRUE(seen.green.pods.empty());
}

}  // namespace blue_green_observe_test
}  // namespace baokeeper::operations::blue_green
