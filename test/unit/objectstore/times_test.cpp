#include "times.hpp"

#include <gtest/gtest.h>

namespace baokeeper::objectstore {
namespace times_test {

using std::chrono::seconds;

TEST(Times, OfHttp) {
  const async::WallTime when{seconds{784111777}};
  EXPECT_EQ(parse_http_date("Sun, 06 Nov 1994 08:49:37 GMT"), when);
  EXPECT_EQ(http_date(when), "Sun, 06 Nov 1994 08:49:37 GMT");
  for (const char* bad : {"",
                          "Sun, 06 Nov 1994 08:49:37 CET",
                          "Sun, 06 Nox 1994 08:49:37 GMT",
                          "Sun, 31 Feb 1994 08:49:37 GMT",
                          "Sun, 06 Nov 1994 24:49:37 GMT",
                          "Sun, -6 Nov 1994 08:49:37 GMT",
                          "Sun, 06 Nov 1994 08:49:3x GMT"}) {
    EXPECT_FALSE(parse_http_date(bad)) << bad;
  }
}

TEST(Times, OfXmlAndJson) {
  const async::WallTime when{seconds{1255369830}};
  for (const char* text : {"2009-10-12T17:50:30.000Z",
                           "2009-10-12T17:50:30Z",
                           "2009-10-12T17:50:30.123456Z",
                           "2009-10-12 17:50:30+00:00"}) {
    EXPECT_EQ(parse_iso_date(text), when) << text;
  }
  for (const char* bad : {"",
                          "2009-10-12",
                          "2009-13-12T17:50:30Z",
                          "2009-10-12T17:50:30+02:00",
                          "2009-10-12T17:50:30.000",
                          "2009-1x-12T17:50:30Z"}) {
    EXPECT_FALSE(parse_iso_date(bad)) << bad;
  }
}

TEST(Times, TheYear9999IsInTheFuture) {
  EXPECT_GT(parse_iso_date("9999-12-31T23:59:59Z"), parse_iso_date("2100-01-01T00:00:00Z"));
  EXPECT_GT(parse_http_date("Fri, 31 Dec 9999 23:59:59 GMT"),
            parse_iso_date("2100-01-01T00:00:00Z"));
}

}  // namespace times_test
}  // namespace baokeeper::objectstore
