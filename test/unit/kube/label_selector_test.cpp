#include "baokeeper/kube/label_selector.hpp"

#include <gtest/gtest.h>

namespace baokeeper::kube {
namespace label_selector_test {

using Labels = std::map<std::string, std::string>;

kube::Object labelled(const Labels& labels) {
  kube::Object object;
  for (const auto& [name, value] : labels) {
    kube::make_at(object, {"metadata", "labels"})[name] = value;
  }
  return object;
}

bool matches(const std::string& selector, const Labels& labels) {
  return LabelSelector::parse(selector).value().matches(labelled(labels));
}

TEST(LabelSelector, SelectsAsTheApiServerDoes) {
  EXPECT_TRUE(matches("", {}));
  EXPECT_TRUE(matches("a=b", {{"a", "b"}, {"c", "d"}}));
  EXPECT_TRUE(matches("a == b", {{"a", "b"}}));
  EXPECT_FALSE(matches("a=b", {{"a", "c"}}));
  EXPECT_FALSE(matches("a=", {}));
  EXPECT_TRUE(matches("a=", {{"a", ""}}));
  EXPECT_TRUE(matches("a!=b", {}));
  EXPECT_FALSE(matches("a!=b", {{"a", "b"}}));
  EXPECT_TRUE(matches("example.com/a in (b, c),d", {{"example.com/a", "c"}, {"d", ""}}));
  EXPECT_FALSE(matches("a in (b,c),d", {{"a", "c"}}));
  EXPECT_TRUE(matches("a notin (b,c)", {{"a", "d"}}));
  EXPECT_TRUE(matches("a notin (b,c)", {}));
  EXPECT_FALSE(matches("!a", {{"a", ""}}));
  EXPECT_TRUE(matches("!a", {{"b", ""}}));
}

TEST(LabelSelector, GivesTheLabelsThatANewObjectNeeds) {
  for (const std::string selector : {"a=b,c in (d,e),f,!g,h!=i", "a", "!a", ""}) {
    const auto parsed = LabelSelector::parse(selector).value();
    EXPECT_TRUE(parsed.matches(labelled(parsed.labels()))) << selector;
  }
  EXPECT_EQ(LabelSelector::parse("a=b,c in (d,e),f,!g").value().labels(),
            (Labels{{"a", "b"}, {"c", "d"}, {"f", "true"}}));
}

TEST(LabelSelector, NamesWhatItCannotRead) {
  for (const std::string selector :
       {"a b", "a in b", "a in (b", "=b", "a=b c", "a within (b)", "a>1", "-a", "a,", "a/b/c"}) {
    const auto refused = LabelSelector::parse(selector);
    EXPECT_TRUE(refused.is(ErrorKind::Misconfigured)) << selector;
  }
}

}  // namespace label_selector_test
}  // namespace baokeeper::kube
