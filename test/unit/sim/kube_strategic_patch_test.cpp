// What kubectl sends when somebody edits an object of a built-in kind.
#include "sim/kube/patch/strategic_patch.hpp"

#include <gtest/gtest.h>

namespace baokeeper::sim {
namespace kube_strategic_patch_test {

namespace json = boost::json;

std::string merged(const std::string& live, const std::string& patch) {
  auto target = json::parse(live).as_object();
  strategic_merge(target, json::parse(patch).as_object(), built_in_rules());
  return json::serialize(target);
}

TEST(StrategicPatch, ChangesOneElementOfAKeyedList) {
  EXPECT_EQ(merged(R"({"spec":{"ports":[{"port":1,"protocol":"TCP","name":"a"},{"port":2}]}})",
                   R"({"spec":{"$setElementOrder/ports":[{"port":1},{"port":2}],
                               "ports":[{"port":1,"name":"b"}]}})"),
            R"({"spec":{"ports":[{"port":1,"protocol":"TCP","name":"b"},{"port":2}]}})");
}

TEST(StrategicPatch, AddsAndRemovesElements) {
  EXPECT_EQ(merged(R"({"spec":{"containers":[{"name":"a"},{"name":"b"}]}})",
                   R"({"spec":{"containers":[{"name":"a","$patch":"delete"},{"name":"c"}]}})"),
            R"({"spec":{"containers":[{"name":"b"},{"name":"c"}]}})");
  EXPECT_EQ(merged(R"({"metadata":{"finalizers":["a","b"]}})",
                   R"({"metadata":{"$deleteFromPrimitiveList/finalizers":["a"],
                                   "finalizers":["b","c"]}})"),
            R"({"metadata":{"finalizers":["b","c"]}})");
}

TEST(StrategicPatch, ReplacesWhatHasNoKeysAndWhatItIsToldTo) {
  EXPECT_EQ(merged(R"({"args":["a","b"],"data":{"x":"1"},"gone":1})",
                   R"({"args":["c"],"data":{"$patch":"replace","y":"2"},"gone":null})"),
            R"({"args":["c"],"data":{"y":"2"}})");
  EXPECT_EQ(merged(R"({"strategy":{"type":"RollingUpdate","rollingUpdate":{"partition":1}}})",
                   R"({"strategy":{"$retainKeys":["type"],"type":"OnDelete"}})"),
            R"({"strategy":{"type":"OnDelete"}})");
}

}  // namespace kube_strategic_patch_test
}  // namespace baokeeper::sim
