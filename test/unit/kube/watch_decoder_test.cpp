#include "baokeeper/kube/watch_decoder.hpp"

#include <gtest/gtest.h>

namespace baokeeper::kube {
namespace watch_decoder_test {

const std::string kAdded =
    R"({"type":"ADDED","object":{"kind":"Pod","metadata":{"name":"a","resourceVersion":"5",)"
    R"("managedFields":[{"manager":"x"}]},"spec":{"nodeName":"n"}}})"
    "\n";
const std::string kDeleted = R"({"type":"DELETED","object":{"kind":"Pod","metadata":{"name":"b"}}})"
                             "\n";
const std::string kBookmark =
    R"({"type":"BOOKMARK","object":{"kind":"Pod","metadata":{"resourceVersion":"9","annotations":)"
    R"({"k8s.io/initial-events-end":"true"}}}})"
    "\n";
const std::string kGone =
    R"({"type":"ERROR","object":{"kind":"Status","status":"Failure","reason":"Expired",)"
    R"("message":"too old resource version: 1",
    "code" : 410
}
})"
    "\n";

void expect_story(WatchDecoder& decoder) {
  const auto added = decoder.next();
  ASSERT_TRUE(added.ok());
  EXPECT_EQ(added->type, WatchEvent::Type::Added);
  EXPECT_EQ(text_at(added->object, {"metadata", "name"}), "a");
  EXPECT_EQ(text_at(added->object, {"spec", "nodeName"}), "n");
  EXPECT_TRUE(at(added->object, {"metadata", "managedFields"}).is_null());
  const auto deleted = decoder.next();
  ASSERT_TRUE(deleted.ok());
  EXPECT_EQ(deleted->type, WatchEvent::Type::Deleted);
  const auto bookmark = decoder.next();
  ASSERT_TRUE(bookmark.ok());
  EXPECT_EQ(bookmark->type, WatchEvent::Type::Bookmark);
  EXPECT_TRUE(bookmark->initial_events_end);
  EXPECT_EQ(resource_version_of(bookmark->object), "9");
  const auto gone = decoder.next();
  ASSERT_TRUE(gone.is(ErrorKind::Gone));
  EXPECT_EQ(gone.error().reason, "Expired");
  EXPECT_EQ(gone.error().http_status, 410);
  EXPECT_TRUE(decoder.empty());
}

TEST(WatchDecoder, ReadsManyEventsInOneChunk) {
  WatchDecoder decoder;
  decoder.feed(kAdded + kDeleted + kBookmark + kGone);
  expect_story(decoder);
}

// Under AddressSanitizer this fails if a block goes before its object.
TEST(WatchDecoder, TakesBackOnlyWhatItHasLent) {
  const std::string all = kAdded + kDeleted + kBookmark + kGone;
  for (std::size_t cut = kAdded.size(); cut < kAdded.size() + all.size(); ++cut) {
    const std::string bytes = kAdded + all;
    auto decoder = WatchDecoder::lending();
    decoder.feed(bytes.substr(0, cut));
    EXPECT_EQ(text_at(decoder.next()->object, {"metadata", "name"}), "a");
    decoder.take_back();
    decoder.feed(bytes.substr(cut));
    expect_story(decoder);
    decoder.take_back();
  }
}

TEST(WatchDecoder, ReadsAnyCutOfTheBytes) {
  const std::string all = kAdded + kDeleted + kBookmark + kGone;
  for (std::size_t size = 1; size < all.size(); size += size < 8 ? 1 : 37) {
    WatchDecoder decoder;
    for (std::size_t i = 0; i < all.size(); i += size) {
      decoder.feed(std::string_view(all).substr(i, size));
    }
    expect_story(decoder);
  }
}

TEST(WatchDecoder, GivesAnEventWithItsLastByte) {
  WatchDecoder decoder;
  decoder.feed(std::string_view(kDeleted).substr(0, kDeleted.size() - 2));
  EXPECT_TRUE(decoder.empty());
  decoder.feed("}");
  EXPECT_FALSE(decoder.empty()) << "without waiting for the line end";
}

TEST(WatchDecoder, EventOutlivesTheDecoder) {
  const WatchEvent kept = [] {
    WatchDecoder decoder;
    decoder.feed(kAdded);
    return decoder.next().value();
  }();
  Object copy = kept.object;
  copy["metadata"].as_object()["labels"] = {{"a", "b"}};
  EXPECT_EQ(label_of(copy, "a"), "b");
}

TEST(WatchDecoder, GarbageEndsTheWatch) {
  for (const char* garbage : {"<html>",
                              "{]",
                              "{\"type\":\"ADDED\"}",
                              "[]",
                              "7 ",
                              R"({"type":"NEWER","object":{}})",
                              R"({"type":"ADDED","object":3})"}) {
    WatchDecoder decoder;
    decoder.feed(kDeleted);
    decoder.feed(garbage);
    EXPECT_TRUE(decoder.next().ok()) << "what came before counts";
    ASSERT_FALSE(decoder.empty()) << garbage;
    EXPECT_TRUE(decoder.next().is(ErrorKind::Malformed)) << garbage;
    decoder.feed(kAdded);
    EXPECT_TRUE(decoder.empty()) << "dead after an error";
  }
}

TEST(WatchDecoder, OneEventIsLimitedButNotTheirSum) {
  WatchDecoder decoder(1000);
  for (int i = 0; i < 100; ++i) {
    decoder.feed(kAdded);
    ASSERT_TRUE(decoder.next().ok());
  }
  decoder.feed(R"({"type":"ADDED","object":{"data":")");
  for (int i = 0; i < 200 && decoder.empty(); ++i) {
    decoder.feed("aaaaaaaaaa");
  }
  ASSERT_FALSE(decoder.empty());
  EXPECT_TRUE(decoder.next().is(ErrorKind::Malformed));
}

TEST(WatchDecoder, TakesDeepObjects) {
  std::string deep = "0";
  for (int i = 0; i < 100; ++i) {
    deep = "{\"a\":" + deep + "}";
  }
  WatchDecoder decoder;
  decoder.feed(R"({"type":"ADDED","object":)" + deep + "}");
  EXPECT_TRUE(decoder.next().ok());
}

TEST(WatchDecoder, LargeEventsLeaveNoTrace) {
  WatchDecoder decoder;
  const std::string large = R"({"type":"ADDED","object":{"metadata":{"name":"l"},"data":")" +
                            std::string(1 << 20, 'x') + "\"}}";
  for (int i = 0; i < 20; ++i) {
    decoder.feed(large);
    ASSERT_TRUE(decoder.next().ok());
    decoder.feed(kAdded);
    ASSERT_TRUE(decoder.next().ok());
  }
}

}  // namespace watch_decoder_test
}  // namespace baokeeper::kube
