#include "baokeeper/kube/object.hpp"

#include "baokeeper/kube/resource.hpp"

#include <gtest/gtest.h>

namespace baokeeper::kube {
namespace object_test {

json::value parse(std::string_view text) { return parse_or_null(text); }

TEST(Object, MissingMembersReadAsEmpty) {
  const Object object =
      parse(R"({"metadata":{"name":"a","labels":{"x":"y"}},"spec":3})").get_object();
  EXPECT_EQ(text_at(object, {"metadata", "name"}), "a");
  EXPECT_EQ(label_of(object, "x"), "y");
  EXPECT_EQ(text_at(object, {"spec", "deeper"}), "");
  EXPECT_EQ(number_at(object, {"metadata", "name"}, 7), 7);
  EXPECT_TRUE(array_at(object, {"nothing"}).empty());
}

TEST(Object, CanonicalTextSortsMembersAtEveryLevel) {
  EXPECT_EQ(canonical_text(parse(R"({"b":{"d":1,"c":[{"z":1,"y":2}]},"a":"é\n"})")),
            "{\"a\":\"é\\n\",\"b\":{\"c\":[{\"y\":2,\"z\":1}],\"d\":1}}");
}

TEST(Object, CanonicalTextWritesValuesAsBoostDoes) {
  json::array values{true, false, nullptr, 0, -7, INT64_MIN, UINT64_MAX, 1.5, ""};
  for (int byte = 0; byte < 256; ++byte) {
    const char c = static_cast<char>(byte);
    values.emplace_back(std::string{c, 'a', c, c});
  }
  for (const auto& value : values) {
    EXPECT_EQ(canonical_text(value), json::serialize(value));
  }
}

TEST(Contains, LiveMayHaveMoreMembers) {
  EXPECT_TRUE(contains(parse(R"({"a":1,"b":2})"), parse(R"({"a":1})")));
  EXPECT_FALSE(contains(parse(R"({"b":2})"), parse(R"({"a":1})")));
  EXPECT_FALSE(contains(parse(R"({"a":2})"), parse(R"({"a":1})")));
}

TEST(Contains, EmptyAndAbsentAreTheSame) {
  EXPECT_TRUE(contains(parse(R"({})"), parse(R"({"a":{},"b":[],"c":""})")));
}

TEST(Contains, NamedElementsAreComparedByName) {
  const auto live = parse(R"([{"name":"x","image":"1","extra":true},{"name":"y","image":"2"}])");
  EXPECT_TRUE(contains(live, parse(R"([{"name":"y","image":"2"},{"name":"x","image":"1"}])")));
  EXPECT_FALSE(contains(live, parse(R"([{"name":"x","image":"1"}])")));
  EXPECT_FALSE(contains(live, parse(R"([{"name":"x","image":"1"},{"name":"z","image":"2"}])")));
}

TEST(Contains, MountsAreComparedByPath) {
  const auto mounts = parse(R"([{"name":"x","mountPath":"/a"},{"name":"x","mountPath":"/b"}])");
  EXPECT_TRUE(contains(mounts, mounts));
}

TEST(Contains, NumbersCompareByValue) {
  EXPECT_TRUE(contains(parse("5"), parse("5.0")));
  EXPECT_FALSE(contains(parse("5"), parse("6")));
}

TEST(Resource, Paths) {
  EXPECT_EQ(collection_path(kPods, ""), "/api/v1/pods");
  EXPECT_EQ(object_path({kStatefulSets, {"ns", "c"}}, "status"),
            "/apis/apps/v1/namespaces/ns/statefulsets/c/status");
  EXPECT_EQ(object_path({kNamespaces, {"", "ns"}}), "/api/v1/namespaces/ns");
}

}  // namespace object_test
}  // namespace baokeeper::kube
