#include "../../../src/workload/ways.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace ways_test {

TEST(Wording, AListNamesThreeAtMost) {
  EXPECT_EQ(some_of({}), "");
  EXPECT_EQ(some_of({"a"}), "a");
  EXPECT_EQ(some_of({"a", "b", "c"}), "a, b and c");
  EXPECT_EQ(some_of({"a", "b", "c", "d", "e"}), "a, b, c and 2 more");
}

TEST(Wording, AnExcerptKeepsTheCauseAtTheEnd) {
  EXPECT_EQ(excerpt("two\nlines\n"), "two lines.");
  EXPECT_EQ(excerpt(""), "");
  EXPECT_EQ(excerpt("Error configuring seal: Put a very long address: no such host", 35),
            "Error ... no such host.");
}

TEST(Wording, AnExcerptCutsNoCharacterInHalf) {
  std::string words;
  for (int count = 0; count < 50; ++count) {
    words += "\u00e4";
  }
  EXPECT_EQ(excerpt(words, 14), "\u00e4 ... \u00e4\u00e4.");
}

}  // namespace ways_test
}  // namespace baokeeper::workload
