#include "digest.hpp"

#include "uri.hpp"

#include <gtest/gtest.h>

namespace baokeeper::objectstore {
namespace digest_test {

TEST(Digest, BeginsAnewAfterItsEnd) {
  Digest digest(Algorithm::Sha256);
  digest.update("a");
  digest.update("bc");
  const std::string abc = to_hex(digest.finish());
  EXPECT_EQ(abc, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  digest.update("abc");
  EXPECT_EQ(to_hex(digest.finish()), abc);
  EXPECT_EQ(to_hex(digest_of(Algorithm::Md5, "abc")), "900150983cd24fb0d6963f7d28e17f72");
}

TEST(Digest, HmacOfRfc4231) {
  EXPECT_EQ(to_hex(hmac_sha256("Jefe", "what do ya want for nothing?")),
            "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
}

// RFC 3720 B.4
TEST(Digest, Crc32cInWhateverPieces) {
  EXPECT_EQ(crc32c(0, "123456789"), 0xe3069283u);
  EXPECT_EQ(crc32c(0, std::string(32, '\0')), 0x8a9136aau);
  EXPECT_EQ(crc32c(0, std::string(32, '\xff')), 0x62a8ab43u);
  const std::string text = "The quick brown fox jumps over the lazy dog, again and again.";
  for (std::size_t cut = 0; cut <= text.size(); ++cut) {
    EXPECT_EQ(crc32c(crc32c(0, text.substr(0, cut)), text.substr(cut)), crc32c(0, text)) << cut;
  }
}

TEST(Digest, HexThereAndBack) {
  EXPECT_EQ(from_hex("00fF7a"), std::string("\0\xff\x7a", 3));
  EXPECT_EQ(to_hex(from_hex("00fF7a")), "00ff7a");
  EXPECT_EQ(from_hex("0"), "");
  EXPECT_EQ(from_hex("0g"), "");
}

TEST(Uri, TakesEscapesBack) {
  EXPECT_EQ(unescape("a%2Fb%20c+d%c3%B6"), "a/b c+d\xc3\xb6");
  EXPECT_EQ(unescape("100%"), "100%");
  EXPECT_EQ(unescape("%zz%4"), "%zz%4");
}

TEST(Uri, EscapesAllButTheUnreserved) {
  EXPECT_EQ(percent_encoded("a/b c+d~e%\xc3\xb6"), "a%2Fb%20c%2Bd~e%25%C3%B6");
  EXPECT_EQ(percent_encoded("a/b c", "/"), "a/b%20c");
  EXPECT_EQ(query_text({{"a b", "c&d"}, {"uploads", ""}}), "a%20b=c%26d&uploads=");
}

}  // namespace digest_test
}  // namespace baokeeper::objectstore
