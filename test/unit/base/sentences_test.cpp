#include "baokeeper/base/sentences.hpp"

#include <gtest/gtest.h>

namespace baokeeper {
namespace sentences_test {

TEST(Sentences, EndWithAFullStopAndAreSaidOnce) {
  EXPECT_EQ(sentences({}), "");
  EXPECT_EQ(sentences({"one"}), "one.");
  EXPECT_EQ(sentences({"one; remove it", "", "Two.", "one; remove it", "Three?"}),
            "one; remove it. Two. Three?");
}

TEST(Sentences, GiveTheSameAdviceOnce) {
  EXPECT_EQ(
      sentences({"c-1 does not follow. If this lasts, look at that pod.",
                 "c-2 does not follow. If this lasts, look at that pod.",
                 "c-3 is away. It waits. If this lasts, look at that pod."}),
      "c-1 does not follow. If this lasts, look at that pod. c-2 does not follow. c-3 is away. "
      "It waits.");
  EXPECT_EQ(
      sentences({"A is foreign. Delete it.", "Delete it.", "B is foreign. Delete it. Or not."}),
      "A is foreign. Delete it. Delete it. B is foreign. Delete it. Or not.")
      << "only what stands at the end";
  EXPECT_EQ(sentences({"One. Set it to 1.", "Two. Set it to 1.5."}),
            "One. Set it to 1. Two. Set it to 1.5.");
}

TEST(Sentences, WhatDoesNotFitIsCounted) {
  EXPECT_EQ(sentences({"first one", "second one", "third one"}, 12), "first one. And 2 more.");
}

TEST(Sentences, LeaveACommandAsItIsTyped) {
  EXPECT_EQ(sentences({"Run it: kubectl -n ns delete pod c-0"}),
            "Run it: kubectl -n ns delete pod c-0");
  EXPECT_EQ(sentences({"It says why: kubectl describe statefulset c."}),
            "It says why: kubectl describe statefulset c");
  EXPECT_EQ(sentences({"Run it: kubectl delete pod c-0. Then it goes on."}),
            "Run it: kubectl delete pod c-0. Then it goes on.");
  EXPECT_EQ(sentences({"Give it the keys: printf x | bao write auth/a/config -", "More is wrong"}),
            "Give it the keys: printf x | bao write auth/a/config -\nMore is wrong.");
  EXPECT_EQ(sentences({"Run this: echo 'path' | bao policy write a -"}),
            "Run this: echo 'path' | bao policy write a -");
  EXPECT_EQ(sentences({"The way back: helm uninstall a"}), "The way back: helm uninstall a");
}

TEST(Sentences, AnAbridgedTextKeepsItsFirstSentencesOrWords) {
  EXPECT_EQ(abridged("One. Two. Three.", 16), "One. Two. Three.");
  EXPECT_EQ(abridged("One. Two. Three.", 9), "One. Two.");
  EXPECT_EQ(abridged("One. Two. Three.", 8), "One.");
  EXPECT_EQ(abridged("one two three", 10), "one two...");
  EXPECT_EQ(abridged("ääää", 6), "ä...");
  EXPECT_EQ(abridged("one two", 2), "");
}

}  // namespace sentences_test
}  // namespace baokeeper
