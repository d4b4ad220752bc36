#include "output/text.hpp"

#include <gtest/gtest.h>

namespace text_test {

using namespace baokeeper::plugin;
using namespace std::chrono_literals;

TEST(PluginText, SpansAreInOneUnit) {
  EXPECT_EQ(span(42s), "42s");
  EXPECT_EQ(span(5min + 3s), "5m");
  EXPECT_EQ(span(47h), "47h");
  EXPECT_EQ(span(49h), "2d");
  EXPECT_EQ(span(-3s), "0s");
}

TEST(PluginText, ACommandStaysWholeAndHasNoDotBehindIt) {
  EXPECT_EQ(paragraph("", "Ask for it: kubectl baokeeper backup vault -n team. Then wait.", 2, 40),
            "  Ask for it:\n  kubectl baokeeper backup vault -n team\n  Then wait.\n");
  EXPECT_EQ(paragraph("", "Look at them with: helm get values operator -n system.", 2, 30),
            "  Look at them with:\n  helm get values operator -n system\n");
  EXPECT_EQ(paragraph("next:", "one two three", 0, 12), "next: one\ntwo three\n");
}

TEST(PluginText, WhatOthersWroteCannotRepaintTheTerminal) {
  EXPECT_EQ(harmless("a\x1b[2Jb\nc"), "a [2Jb\nc");
  EXPECT_EQ(first_sentence("Servers of 2.6.2 stop. Look."), "Servers of 2.6.2 stop");
}

}  // namespace text_test
