// Which snapshot a restore takes from a bucket that has those of two sites, or of several lives.
#include "../../src/job/restore/snapshot_choice.hpp"

#include "coro.hpp"
#include "sim/objectstore/memory_store.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/job/listing.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace baokeeper::job {
namespace snapshot_choice_test {

using snapshot::Manifest;
using testing::HasSubstr;

std::chrono::sys_seconds hour(int number) {
  return std::chrono::sys_days{std::chrono::year{2027} / 1 / 15} + std::chrono::hours{number};
}

snapshot::KeyScope site(const std::string& name) { return {"", "ns", name}; }

struct SnapshotChoice : baokeeper::test::CoroTest {
  /// `manifest` has what is special about the snapshot.
  Manifest place(const std::string& name, int at, Manifest manifest = {}) {
    manifest.key = snapshot::object_key(site(name), {"", hour(at), "00000000"});
    manifest.namespace_ = "ns";
    manifest.cluster = name;
    manifest.cluster_id = manifest.cluster_id.empty() ? "the-data" : manifest.cluster_id;
    manifest.version = manifest.operator_version = "2.6.2";
    manifest.size = manifest.index = 1;
    manifest.digest = "sha256:" + std::string(64, '0');
    manifest.taken_at = hour(at);
    manifest.operation_id = "00000000";
    store.place(manifest.key, "x");
    store.place(snapshot::manifest_key(manifest.key), to_text(manifest));
    return manifest;
  }

  static Manifest with_peer(const std::string& peer, std::optional<int> unfollowed_since = {}) {
    Manifest manifest;
    manifest.peer = "ns/" + peer;
    if (unfollowed_since) {
      manifest.unfollowed_primary_since = hour(*unfollowed_since);
    }
    return manifest;
  }

  static Manifest with(std::string Manifest::* member, std::string value) {
    Manifest manifest;
    manifest.*member = std::move(value);
    return manifest;
  }

  /// The key, or the reason for which there is none.
  async::Task<std::string> choose(std::string name, std::string peer = {}, int before = 0) {
    Selection selection{site(name), std::nullopt};
    if (!peer.empty()) {
      selection.peer = site(peer);
    }
    if (before > 0) {
      selection.before = hour(before);
    }
    const auto chosen = co_await choose_snapshot(store, std::move(selection));
    co_return chosen.ok() ? chosen->key : std::string(chosen.error().shown_reason().text());
  }

  /// Why the cluster `name` may not start from `chosen`; "" if it may.
  async::Task<std::string> objection(std::string name, Manifest chosen, std::string ignored = {}) {
    OwnSnapshots own{{site(name)}, std::move(ignored)};
    std::vector<snapshot::KeyScope> scopes{site(chosen.cluster)};
    const auto trouble =
        co_await check_own_snapshots(store, std::move(own), std::move(chosen), std::move(scopes));
    co_return trouble ? trouble->message : std::string();
  }

  void fail_second_site(objectstore::Problem problem) {
    store.on_call([problem, lists = 0](sim::MemoryStore::Call call, unsigned) mutable {
      return call == sim::MemoryStore::Call::List && ++lists == 2
                 ? std::optional(sim::MemoryStore::Fault{call,
                                                         sim::MemoryStore::When::Before,
                                                         objectstore::make_problem(problem, "no")})
                 : std::nullopt;
    });
  }

  sim::MemoryStore store{clock};
};

CORO_TEST_F(SnapshotChoice, TheNewestOfBothSitesIsTaken) {
  const auto east = place("east", 1);
  const auto west = place("west", 3);
  EXPECT_EQ(co_await choose("east", "west"), west.key);
  EXPECT_EQ(co_await choose("west", "east", 2), east.key);
  EXPECT_EQ(co_await choose("east"), east.key) << "nothing says that west has the same data";
}

CORO_TEST_F(SnapshotChoice, AManifestLeadsToTheOtherSiteWhereAKitNamesNone) {
  const auto east = place("east", 1, with_peer("west"));
  const auto west = place("west", 3, with_peer("east"));
  EXPECT_EQ(co_await choose("east"), west.key);
  const auto listed = co_await describe_snapshots(store, site("east"), std::nullopt);
  EXPECT_LT(listed->find(west.key), listed->find(east.key));
  EXPECT_THAT(*listed, HasSubstr(R"("snapshots":2)"));
}

CORO_TEST_F(SnapshotChoice, APromotedStandbyFollowsItsLostPrimary) {
  place("east", 1, with_peer("west"));
  const auto west = place("west", 3, with_peer("east", 2));
  EXPECT_EQ(co_await choose("east"), west.key);
}

CORO_TEST_F(SnapshotChoice, APersonChoosesWhileBothSitesWereThePrimary) {
  place("west", 3, with_peer("east", 2));
  place("east", 4, with_peer("west", 0));
  EXPECT_EQ(co_await choose("east"), "SnapshotsDiverged");
  const auto rejoined = place("east", 5, with_peer("west"));
  EXPECT_EQ(co_await choose("east"), rejoined.key);
}

CORO_TEST_F(SnapshotChoice, ASiteThatBeganAgainEmptyIsNotTheLatest) {
  place("west", 3, with_peer("east", 2));
  Manifest empty = with_peer("west", 4);
  empty.cluster_id = "no-data";
  place("east", 5, empty);
  EXPECT_EQ(co_await choose("east"), "SnapshotsDiverged");
  EXPECT_EQ(co_await choose("west"), "SnapshotsDiverged");
}

CORO_TEST_F(SnapshotChoice, AClusterThatBeganAgainEmptyIsNotTheLatestUntilAPersonKeepsIt) {
  const auto real = place("vault", 1);
  Manifest empty = with(&Manifest::cluster_id, "no-data");
  place("vault", 2, empty);  // by a release that recorded nothing
  EXPECT_EQ(co_await choose("vault"), "SnapshotsDiverged");
  empty.other_data = real.key;
  place("vault", 3, empty);
  EXPECT_EQ(co_await choose("vault"), "SnapshotsDiverged");
  EXPECT_EQ(co_await choose("vault", "", 1), real.key);
  const Selection by_id{.scope = site("vault"), .cluster_id = real.cluster_id};
  const auto chosen = co_await choose_snapshot(store, by_id);
  EXPECT_EQ(chosen->key, real.key);
  empty.other_data = "";
  const auto kept = place("vault", 4, empty);
  EXPECT_EQ(co_await choose("vault"), kept.key);
}

CORO_TEST_F(SnapshotChoice, ATimeDoesNotChooseBetweenTwoClustersWithTheSameData) {
  Manifest original = with(&Manifest::owner, "original");
  Manifest copy = with(&Manifest::owner, "copy");
  original.other_data = copy.other_data = "";
  place("vault", 1, original);
  original.other_data = place("vault", 2, copy).key;
  place("vault", 3, original);
  EXPECT_EQ(co_await choose("vault", "", 2), "SnapshotsDiverged");
}

CORO_TEST_F(SnapshotChoice, AnEarlierClusterOfThePeersNameIsNotTaken) {
  place("east", 1, with(&Manifest::cluster_id, "a-stranger"));
  place("west", 3, with_peer("east"));
  EXPECT_EQ(co_await choose("west", "", 2), "SnapshotsDiverged");
}

CORO_TEST_F(SnapshotChoice, CredentialsForOnePrefixGoOnWorkingButAFailureStops) {
  const auto east = place("east", 1, with_peer("west"));
  place("west", 3, with_peer("east"));
  fail_second_site(objectstore::Problem::AccessDenied);
  EXPECT_EQ(co_await choose("east"), east.key);
  fail_second_site(objectstore::Problem::OutcomeUnknown);
  EXPECT_NE(co_await choose("east"), east.key);
}

CORO_TEST_F(SnapshotChoice, AnApprovalCountsForOneSnapshotOnly) {
  const auto old = place("old", 1);
  EXPECT_EQ(co_await objection("new", old), "");
  const auto first = place("new", 2, with(&Manifest::origin, "second-life"));
  EXPECT_THAT(co_await objection("new", old), HasSubstr("ignoreNewer to " + first.key));
  EXPECT_EQ(co_await objection("new", old, first.key), "");
  const auto second = place("new", 3, with(&Manifest::origin, "third-life"));
  EXPECT_THAT(co_await objection("new", old, first.key), HasSubstr(second.key));
}

CORO_TEST_F(SnapshotChoice, AnEarlierTimeIsAChoiceOnceAndALossTheNextTime) {
  const auto wanted = place("vault", 1);
  place("vault", 2);
  EXPECT_EQ(co_await objection("vault", wanted), "");
  const auto since = place("vault", 3, with(&Manifest::origin, "second-life"));
  EXPECT_THAT(co_await objection("vault", wanted), HasSubstr(since.key));
}

CORO_TEST_F(SnapshotChoice, TheNewestSnapshotOfAKnownKeyIsOffered) {
  place("vault", 1, with(&Manifest::seal_key_id, "first"));
  const auto readable = place("vault", 2, with(&Manifest::seal_key_id, "first"));
  place("vault", 3);
  place("vault", 4, with(&Manifest::seal_key_id, "second"));
  const std::vector<snapshot::KeyScope> scopes{site("vault")};
  const std::vector<std::string> keys{"first"};
  const auto found = co_await find_readable_snapshot(store, scopes, std::nullopt, keys);
  EXPECT_EQ(*found, readable.key);
  const auto other = co_await find_readable_snapshot(store, scopes, std::nullopt, keys, "other");
  CO_ASSERT_OK(other);
  EXPECT_EQ(*other, "");
}

}  // namespace snapshot_choice_test
}  // namespace baokeeper::job
