#include "baokeeper/servers/last_words.hpp"

#include <gtest/gtest.h>

namespace baokeeper::servers {
namespace last_words_test {

TEST(LastWords, AreTheLinesThatTellWhy) {
  EXPECT_EQ(telling_part("2026-11-23T08:43:56.612Z [INFO]  core: restoring leases\n"
                         "2026-11-23T08:43:56.615Z [ERROR] core: failed to initialize: "
                         "request.[bad (4)]: no handler\n"
                         "2026-11-23T08:43:56.616Z [INFO]  core: shutting down\n"),
            "[ERROR] core: failed to initialize: request.[bad (4)]: no handler");
  EXPECT_EQ(telling_part("Error parsing listener configuration.\n\t* x\n"),
            "Error parsing listener configuration.\n\t* x");
}

TEST(LastWords, AreTheEndOfALogThatIsAllNews) {
  EXPECT_EQ(telling_part("[INFO] a\n[INFO] b"), "[INFO] a\n[INFO] b");
  EXPECT_EQ(telling_part(""), "");
}

TEST(LastWords, ACutFirstLineIsLeftOut) {
  const std::string log = "sfully mounted: path=sys/\n" +
                          std::string(2010, 'x').insert(0, "[INFO] ") +
                          "\nError: the disk is full\n";
  EXPECT_EQ(telling_part(log), "Error: the disk is full");
}

TEST(LastWords, OfACrashAreItsCauseAndNoStackFrames) {
  const std::string frames = "\ngoroutine 1 [running]:\n" + std::string(900, 'f') + "\n";
  EXPECT_EQ(telling_part("panic: invalid page type: 7\n" + frames), "panic: invalid page type: 7");
  EXPECT_EQ(telling_part(frames + "fatal error: fault\n"), "fatal error: fault");
}

TEST(LastWords, AreBounded) {
  const std::string told = telling_part(std::string(1500, 'a') + "the end");
  EXPECT_LE(told.size(), 703U);
  EXPECT_TRUE(told.ends_with("the end"));
}

TEST(LastWords, SayTheSameWhenTheServerFailsTheSameWay) {
  EXPECT_EQ(telling_part("2026-11-23T08:43:56.615Z [ERROR] x"),
            telling_part("2026-11-23T09:00:00.000Z [ERROR] x"));
}

}  // namespace last_words_test
}  // namespace baokeeper::servers
