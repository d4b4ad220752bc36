// A store with the objects of both colours, for tests of what a blue-green upgrade sees: a healthy
// cluster `c` between 2.6.2 and 2.7.2, to be bent by each test.
#pragma once

#include "../../../../src/operations/blue_green/memory.hpp"
#include "../../../../src/operations/blue_green/observe.hpp"
#include "../../../../src/operations/blue_green/orders.hpp"
#include "blue_green_cluster.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/kube/store.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::blue_green {

namespace json = kube::json;
using kube::Object;

inline std::string revision_of(Side side) { return side == Side::Green ? kGreen : ""; }
inline std::string set_of(Side side) { return api::workload_name("c", revision_of(side)); }
inline std::string template_of(Side side) { return set_of(side) + "-5d4f"; }

class ColoursInStore : public testing::Test {
 protected:
  ColoursInStore() {
    for (const Side side : {Side::Blue, Side::Green}) {
      put(kube::kStatefulSets, stateful_set(side));
      for (int ordinal = 0; ordinal < 3; ++ordinal) {
        put(kube::kPods, pod(side, ordinal));
        servers::ServerView server;
        server.answered = server.initialized = true;
        server.sealed = false;
        server.version = side == Side::Blue ? "2.6.2" : "2.7.2";
        server.applied_index = 1000;
        (side == Side::Blue ? answers.blue : answers.green)[ordinal] = server;
      }
    }
    put(kube::kServices, service({{api::kControllerRevisionLabel, template_of(Side::Blue)}}));
    store.begin_replace(kube::kPersistentVolumeClaims);
    for (const Side side : {Side::Blue, Side::Green}) {
      for (int ordinal = 0; ordinal < 3; ++ordinal) {
        put(kube::kPersistentVolumeClaims, claim(side, ordinal));
      }
    }
    store.finish_replace(kube::kPersistentVolumeClaims, std::to_string(version));
    answers.blue[0].active = true;
    answers.raft.emplace();
    for (const Side side : {Side::Blue, Side::Green}) {
      for (int ordinal = 0; ordinal < 3; ++ordinal) {
        const bool blue = side == Side::Blue;
        answers.raft->peers.push_back({node_of(side, ordinal), blue, blue && ordinal == 0, blue});
      }
    }
    answers.raft->read_from = "c-0";
    memory.uid = "u1";
    memory.watching_since = kNow - hours(1);
    stands_in(BlueGreenPhase::Syncing);
  }

  /// The cluster is in `phase`, with the spec of `spec`.
  void stands_in(BlueGreenPhase phase) { stands(in(phase, healthy())); }
  void stands(const Record& now) {
    record = now;
    Object status = to_fields(record);
    status["initialized"] = true;
    Object object{{"metadata", json::object{{"name", "c"}, {"namespace", "ns"}, {"uid", "u1"}}},
                  {"spec", spec},
                  {"status", std::move(status)}};
    cluster = api::parse_cluster(std::move(object)).value();
  }
  api::BlueGreenStatus& status() { return *record.blue_green; }

  Observation observed() const {
    return observe(store, cluster, record, answers, memory, "openbao", kNow);
  }

  /// As a watch tells of it: each time another version.
  void put(const kube::Resource& resource, Object object) {
    kube::make_at(object, {"metadata"})["resourceVersion"] = std::to_string(++version);
    store.upsert(resource, object);
  }
  void take_away(const kube::Resource& resource, const std::string& name) {
    store.erase(
        resource,
        {{"metadata", json::object{{"name", name}, {"namespace", "ns"}, {"labels", labels()}}}});
  }

  static Object labels(std::string_view revision = {}) { return api::base_labels("c", revision); }
  static Object metadata(const std::string& name, Object labels, const std::string& owner) {
    Object made{{"name", name},
                {"namespace", "ns"},
                {"uid", "uid-of-" + name},
                {"labels", std::move(labels)}};
    if (!owner.empty()) {
      made["ownerReferences"] =
          json::array{Object{{"uid", owner}, {"controller", true}, {"kind", "X"}, {"name", "x"}}};
    }
    return made;
  }

  static Object stateful_set(Side side, const std::string& owner = "u1") {
    const std::string image = image_of(side == Side::Blue ? "2.6.2" : "2.7.2");
    const Object container{{"name", "openbao"}, {"image", image}};
    return {
        {"metadata", metadata(set_of(side), labels(), owner)},
        {"spec",
         Object{{"replicas", 3},
                {"selector", Object{{"matchLabels", labels(revision_of(side))}}},
                {"template", Object{{"spec", Object{{"containers", json::array{container}}}}}}}},
        {"status",
         Object{{"readyReplicas", 3},
                {"observedGeneration", 1},
                {"currentRevision", template_of(side)},
                {"updateRevision", template_of(side)}}}};
  }
  static Object pod(Side side, int ordinal) {
    Object made_with = api::server_labels("c", revision_of(side));
    made_with[api::kControllerRevisionLabel] = template_of(side);
    const Object running{{"startedAt", "2027-01-16T03:01:00Z"}};
    const Object container{{"name", "openbao"},
                           {"image", "openbao:x"},
                           {"restartCount", 0},
                           {"state", Object{{"running", running}}}};
    return {
        {"metadata",
         metadata(node_of(side, ordinal), std::move(made_with), "uid-of-" + set_of(side))},
        {"spec",
         Object{{"containers", json::array{Object{{"name", "openbao"}, {"image", "openbao:x"}}}}}},
        {"status",
         Object{{"podIP", (side == Side::Blue ? "10.0.0." : "10.0.1.") + std::to_string(ordinal)},
                {"conditions", json::array{Object{{"type", "Ready"}, {"status", "True"}}}},
                {"containerStatuses", json::array{container}}}}};
  }
  static Object claim(Side side, int ordinal, const std::string& owner = "u1") {
    Object made = metadata("data-" + node_of(side, ordinal), labels(revision_of(side)), "");
    if (!owner.empty()) {
      made["annotations"] = Object{{api::kOwnerUidAnnotation, owner}};
    }
    return {{"metadata", std::move(made)}, {"status", Object{{"phase", "Bound"}}}};
  }
  /// The one for clients: its selector is that of all servers, and `further`.
  static Object service(Object further) {
    Object selector = api::server_labels("c");
    for (auto& entry : further) {
      selector[entry.key()] = entry.value();
    }
    return {{"metadata", metadata("c-public", labels(), "u1")},
            {"spec", Object{{"selector", std::move(selector)}}}};
  }

  kube::Store store;
  int version = 0;
  Object spec{{"version", "2.7.2"},
              {"image", image_of("2.7.2")},
              {"replicas", 3},
              {"service", Object{}},
              {"upgrade", Object{{"strategy", "BlueGreen"}, {"jwtAuthRole", "upgrade"}}}};
  api::Cluster cluster;
  Record record;
  Answers answers;
  Memory memory;
};

}  // namespace baokeeper::operations::blue_green
