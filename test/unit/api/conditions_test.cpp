#include "baokeeper/api/conditions.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace baokeeper::api {
namespace conditions_test {

Condition available(ConditionStatus status, const char* reason) {
  return {
      .type = "Available", .status = status, .reason = Reason::from_text(reason), .message = "m"};
}

TEST(Conditions, TransitionTimeFollowsTheStatusAlone) {
  std::vector<Condition> list;
  set_condition(list, available(ConditionStatus::False, "NotReady"), 1, "t1");
  set_condition(list, available(ConditionStatus::False, "NoReplicasReady"), 2, "t2");
  ASSERT_EQ(list.size(), 1U);
  EXPECT_EQ(list[0].last_transition_time, "t1");
  EXPECT_EQ(list[0].reason, "NoReplicasReady");
  EXPECT_EQ(list[0].observed_generation, 2);
  set_condition(list, available(ConditionStatus::True, "AllReplicasReady"), 2, "t3");
  EXPECT_EQ(list[0].last_transition_time, "t3");
}

TEST(Conditions, AMissingTransitionTimeIsFilledIn) {
  auto list = parse_conditions(kube::parse_or_null(R"([{"type":"Available","status":"True"}])"));
  set_condition(list, available(ConditionStatus::True, "AllReplicasReady"), 1, "t1");
  EXPECT_EQ(list[0].last_transition_time, "t1");
}

TEST(Conditions, StaySortedAndUnique) {
  std::vector<Condition> list;
  for (const char* type : {"Sealed", "Available", "Paused", "Available"}) {
    set_condition(list, {.type = type, .reason = Reason::from_text("R")}, 1, "t");
  }
  ASSERT_EQ(list.size(), 3U);
  EXPECT_EQ(list[0].type, "Available");
  EXPECT_EQ(list[2].type, "Sealed");
  remove_condition(list, "Paused");
  EXPECT_EQ(find(list, "Paused"), nullptr);
  ASSERT_NE(find(list, "Sealed"), nullptr);
}

TEST(Conditions, SurviveJson) {
  std::vector<Condition> list;
  set_condition(list, available(ConditionStatus::Unknown, "Paused"), 4, "2026-11-23T03:24:00Z");
  set_condition(
      list,
      {.type = "Paused", .status = ConditionStatus::True, .reason = Reason::from_text("P")},
      4,
      "t");
  EXPECT_EQ(parse_conditions(to_json(list)), list);
}

TEST(Conditions, AnyShapeIsRead) {
  EXPECT_TRUE(parse_conditions(nullptr).empty());
  EXPECT_TRUE(parse_conditions("text").empty());
  const auto list = parse_conditions(kube::parse_or_null(
      R"([7,{"status":"True"},{"type":"B","status":9},{"type":"A"},{"type":"B","status":"True"}])"));
  ASSERT_EQ(list.size(), 2U);
  EXPECT_EQ(list[0].type, "A");
  EXPECT_EQ(list[1].status, ConditionStatus::Unknown) << "the first of a type counts";
}

}  // namespace conditions_test
}  // namespace baokeeper::api
