#include "../../../src/pod/serving/peer_hosts.hpp"

#include "../../../src/pod/serving/neighbours.hpp"
#include "unit/pod/forked.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace peer_hosts_test {

constexpr std::string_view kOfKubelet =
    "127.0.0.1\tlocalhost\n10.0.0.7\tc-0.c.ns.svc.cluster.local\tc-0\n";

TEST(PeerHosts, OnlyUsedAddressesResolveAndAllAreRemembered) {
  const PeerAddresses peers{{"c-1.c.ns.svc", {"10.0.0.8", true}},
                            {"c-2.c.ns.svc", {"fd00::9", false}}};
  const std::string hosts = hosts_with_peers(kOfKubelet, peers);
  EXPECT_TRUE(hosts.starts_with(kOfKubelet));
  EXPECT_TRUE(hosts.ends_with("\n 10.0.0.8 c-1.c.ns.svc\n#fd00::9 c-2.c.ns.svc\n"));
  EXPECT_EQ(peers_in_hosts(hosts), peers);
  EXPECT_EQ(peers_in_hosts(kOfKubelet), PeerAddresses());
}

TEST(PeerHosts, NothingIsLeftOfAServerThatHasGone) {
  const std::string before = hosts_with_peers(kOfKubelet, {{"c-1.c.ns.svc", {"10.0.0.8", true}}});
  const std::string after = hosts_with_peers(before, {});
  EXPECT_EQ(after.size(), before.size()) << "it is written over the other";
  EXPECT_FALSE(after.contains("c-1"));
  EXPECT_EQ(hosts_with_peers(after, peers_in_hosts(before)), before);
}

/// No question leaves the process: an empty name never resolves, and a number always does.
TEST(PeerHosts, ANameIsLeftToDnsOnlyWhenThatAnswers) {
  const Member own{"c-1", "c-1.c.ns.svc"};
  const Member other{"c-0", "c-0.c.ns.svc"};
  const PeerAddresses known{{other.host, {std::string(kNoAddress), true}}};
  const Elapsed now = std::chrono::hours{1};

  // A server that joins again replays its own removal. A leader still calls one that it removed.
  Neighbours without_dns(own.name, "", {.domain = ""}, known);
  for (const std::vector<Member>& members :
       {std::vector{other, own}, {other}, {other, own}, {own}, {own}}) {
    without_dns.tick(members, false, now);
    EXPECT_EQ(without_dns.addresses(), known);
  }

  Neighbours with_dns(own.name, "", {.domain = "127.0.0.1"}, known);
  with_dns.tick({other, own}, false, now);
  EXPECT_TRUE(comes_true([&] {
    with_dns.tick({own}, false, now);
    return with_dns.addresses().empty();
  }));
}

TEST(PeerHosts, OnlyPodsOfTheHeadlessServiceHaveNames) {
  const auto pod = [](std::string_view name, std::string_view service, std::string_view address) {
    return boost::json::object{{"spec", {{"hostname", name}, {"subdomain", service}}},
                               {"status", {{"podIP", address}}}};
  };
  boost::json::object leaving = pod("c-3", "c", "10.0.0.3");
  leaving["metadata"] = {{"deletionTimestamp", "2027-01-15T08:00:00Z"}};
  const std::vector<boost::json::object> pods{
      pod("c-1", "c", "10.0.0.8"), pod("c-2", "c", ""), pod("", "", "10.0.0.9"), leaving};
  const std::vector<Member> members{
      {"c-1", "c-1.c.ns.svc"}, {"c-3", "c-3.c.ns.svc"}, {"d-0", "d-0.other.example"}};
  EXPECT_EQ(peers_among(pods, members, "c.ns.svc"),
            (PeerAddresses{{"c-1.c.ns.svc", {"10.0.0.8", true}},
                           {"c-3.c.ns.svc", {std::string(kNoAddress), true}}}));
}

}  // namespace peer_hosts_test
}  // namespace baokeeper::pod
