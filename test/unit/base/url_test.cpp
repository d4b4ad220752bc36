// The parts of URLs, and of the texts that callers pass in the place of one.
#include "baokeeper/base/url.hpp"

#include <gtest/gtest.h>

#include <string>

namespace baokeeper {
namespace url_test {

TEST(SplitUrl, GivesEveryPart) {
  const Url url = split_url("https://user@host:8200/v1/sys?list=true");
  EXPECT_TRUE(url.has_scheme);
  EXPECT_EQ(url.scheme, "https");
  EXPECT_EQ(url.rest, "user@host:8200/v1/sys?list=true");
  EXPECT_EQ(url.authority, "user@host:8200");
  EXPECT_EQ(url.origin, "https://user@host:8200");
  EXPECT_EQ(url.target, "/v1/sys?list=true");
}

TEST(SplitUrl, ATextWithoutASchemeBeginsWithItsAuthority) {
  const Url url = split_url("registry.example.com/team");
  EXPECT_FALSE(url.has_scheme);
  EXPECT_EQ(url.scheme, "");
  EXPECT_EQ(url.rest, "registry.example.com/team");
  EXPECT_EQ(url.authority, "registry.example.com");
  EXPECT_EQ(url.origin, "registry.example.com");
  EXPECT_EQ(url.target, "/team");
}

TEST(SplitUrl, AQueryMayFollowTheHostDirectly) {
  EXPECT_EQ(split_url("https://host?next=a/b").authority, "host");
  EXPECT_EQ(split_url("https://host?next=a/b").target, "?next=a/b");
}

TEST(SplitUrl, OnlyTheFirstSeparatorEndsTheScheme) {
  const Url url = split_url("https://host/login?back=http://other/");
  EXPECT_EQ(url.scheme, "https");
  EXPECT_EQ(url.authority, "host");
}

TEST(SplitUrl, TheCallerChoosesWhatEndsTheAuthority) {
  EXPECT_EQ(split_url("https://host:8200/v1", ":/").authority, "host");
  EXPECT_EQ(split_url("https://host?a/b", "/").authority, "host?a");
}

TEST(SplitUrl, ThePartsOfAnyTextAddUpToIt) {
  for (const std::string text : {"", ":", ":/", "://", "://host", "a://", "/", "?", "a:///b"}) {
    const Url url = split_url(text);
    EXPECT_EQ(std::string(url.origin) + std::string(url.target), text);
    EXPECT_EQ(std::string(url.authority) + std::string(url.target), url.rest) << text;
    EXPECT_EQ(std::string(url.scheme) + (url.has_scheme ? "://" : "") + std::string(url.rest),
              text);
  }
}

TEST(SplitHostAndPort, ReadsNamesAndAddresses) {
  EXPECT_EQ(split_host_and_port("vault.team.svc:8200").host, "vault.team.svc");
  EXPECT_EQ(split_host_and_port("vault.team.svc:8200").port, 8200);
  EXPECT_EQ(split_host_and_port("10.0.0.5").host, "10.0.0.5");
  EXPECT_EQ(split_host_and_port("10.0.0.5").port, std::nullopt);
  EXPECT_EQ(split_host_and_port("").host, "");
}

TEST(SplitHostAndPort, TheColonsOfAnIPv6AddressAreNoPort) {
  EXPECT_EQ(split_host_and_port("[2001:db8::1]:8201").host, "2001:db8::1");
  EXPECT_EQ(split_host_and_port("[2001:db8::1]:8201").port, 8201);
  EXPECT_EQ(split_host_and_port("[2001:db8::1]").host, "2001:db8::1");
  EXPECT_EQ(split_host_and_port("[2001:db8::1]").port, std::nullopt);
  EXPECT_EQ(split_host_and_port("[").host, "");
}

TEST(SplitHostAndPort, OnlyAValidNumberIsAPort) {
  EXPECT_EQ(split_host_and_port("host:65535").port, 65535);
  for (const auto* address : {"host:", "host:0", "host:-1", "host:65536", "host:https"}) {
    EXPECT_EQ(split_host_and_port(address).host, "host");
    EXPECT_EQ(split_host_and_port(address).port, std::nullopt) << address;
  }
}

}  // namespace url_test
}  // namespace baokeeper
