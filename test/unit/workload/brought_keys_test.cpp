#include "../../../src/workload/seal/brought_keys.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace brought_keys_test {

std::string key_in(const std::string& text) {
  const auto key = parse_seal_key(Sensitive<std::string>(text));
  return key ? key->reveal() : "no key";
}

TEST(BroughtKeys, AreBytesHexOrBase64) {
  const std::string key = "0123456789abcdef0123456789abcdef";
  EXPECT_EQ(key_in(key), key);
  EXPECT_EQ(key_in("3031323334353637383961626364656630313233343536373839616263646566"), key);
  EXPECT_EQ(key_in("MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY="), key);
}

TEST(BroughtKeys, OfAnotherLengthAreNone) {
  EXPECT_EQ(key_in(""), "no key");
  EXPECT_EQ(key_in("short"), "no key");
  EXPECT_EQ(key_in(std::string(64, 'x')), "no key");
  EXPECT_EQ(key_in(std::string(33, 'x')), "no key");
}

}  // namespace brought_keys_test
}  // namespace baokeeper::workload
