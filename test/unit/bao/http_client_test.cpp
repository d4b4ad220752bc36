// The client on real sockets: what is sent, whom it trusts, and that a sick cluster costs only
// itself.
#include "baokeeper/bao/http_client.hpp"

#include "unit/net/loopback.hpp"

#include "baokeeper/async/notify.hpp"

#include <fmt/format.h>

#include <cstring>

namespace baokeeper::bao {
namespace http_client_test {

constexpr const char* kHealthy =
    R"({"initialized":true,"sealed":false,"standby":false,"version":"2.7.2"})";

class BaoHttpClientTest : public test::Loopback {
 protected:
  Endpoint endpoint(const net::Origin& origin, std::string cluster) {
    return {.address = origin.address,
            .port = origin.port,
            .tls = origin.tls != nullptr,
            .ca_pem = std::make_shared<const std::string>(authority_.pem()),
            .cluster = std::move(cluster)};
  }

  net::Origin answering(int status, std::string body, bool tls = false) {
    return serve(
        [this, status, body](net::HttpRequest request) {
          asked_.push_back(std::move(request));
          return reply(status, body);
        },
        tls);
  }
  net::Origin hanging() {
    return serve([this](net::HttpRequest) { return never(); });
  }

  static async::Task<net::HttpReply> reply(int status, std::string body) {
    net::HttpReply answer;
    answer.status = status;
    answer.body = std::move(body);
    co_return answer;
  }
  async::Task<net::HttpReply> never() {
    co_await forever_.wait();
    co_return net::HttpReply{};
  }

  std::vector<net::HttpRequest> asked_;
  async::Notify forever_{context_};
  net::HttpClient http_{context_, clock_, http_limits()};
  HttpClient client_{http_, clock_};
};

TEST_F(BaoHttpClientTest, SendsTheTokenInItsHeaderAndTheBodyAsJson) {
  const auto origin = answering(204, "");
  const auto done =
      await(client_.demote(endpoint(origin, "ns/a"), Token(std::string("s.t")), "c-1"));
  EXPECT_TRUE(done.ok());
  ASSERT_EQ(asked_.size(), 1U);
  EXPECT_EQ(asked_[0].method + " " + asked_[0].target, "POST /v1/sys/storage/raft/demote");
  EXPECT_EQ(asked_[0].headers.get("X-Vault-Token"), "s.t");
  EXPECT_EQ(asked_[0].headers.get("Content-Type"), "application/json");
  EXPECT_EQ(asked_[0].body, R"({"server_id":"c-1"})");
}

TEST_F(BaoHttpClientTest, SendsNoTokenWhereNoneIsNeeded) {
  const auto origin = answering(200, kHealthy);
  const auto health = await(client_.health(endpoint(origin, "ns/a")));
  ASSERT_TRUE(health.ok());
  EXPECT_TRUE(health->active());
  EXPECT_FALSE(asked_[0].headers.has("X-Vault-Token"));
}

TEST_F(BaoHttpClientTest, ARedirectIsAnAnswerThatMeansNoLeader) {
  const auto origin = answering(307, "");
  const auto done = await(client_.step_down(endpoint(origin, "ns/a"), Token(std::string("s.t"))));
  EXPECT_TRUE(done.is(ErrorKind::NoLeader));
  EXPECT_EQ(asked_.size(), 1U);
}

TEST_F(BaoHttpClientTest, TrustsTheRootsOfTheEndpointOnly) {
  const auto origin = answering(200, kHealthy, true);
  auto at = endpoint(origin, "ns/a");
  const auto trusted = await(client_.health(at));
  EXPECT_TRUE(trusted.ok());

  test::CertificateAuthority other;
  at.ca_pem = std::make_shared<const std::string>(other.pem());
  const auto foreign = await(client_.health(at));
  EXPECT_TRUE(foreign.is(ErrorKind::Unreachable));

  at = endpoint(origin, "ns/a");
  at.server_name = "somebody.else";
  const auto misnamed = await(client_.health(at));
  EXPECT_TRUE(misnamed.is(ErrorKind::Unreachable));

  at.ca_pem = std::make_shared<const std::string>("not a certificate");
  const auto unusable = await(client_.health(at));
  EXPECT_TRUE(unusable.is(ErrorKind::Misconfigured));
  EXPECT_EQ(asked_.size(), 1U);
}

TEST_F(BaoHttpClientTest, KeepsOneConnectionAsLongAsTheRootsAreTheSame) {
  const auto origin = answering(200, kHealthy, true);
  for (int i = 0; i < 3; ++i) {
    // Another copy of the same text, as each pass reads it from its Secret.
    const auto health = await(client_.health(endpoint(origin, "ns/a")));
    EXPECT_TRUE(health.ok());
  }
  EXPECT_EQ(http_.connections(), 1U);
}

TEST_F(BaoHttpClientTest, KeepsNoRootsThatNoConnectionNeeds) {
  auto at = endpoint(answering(200, kHealthy, true), "ns/a");
  for (int i = 0; i < 10; ++i) {
    at.ca_pem = std::make_shared<const std::string>(test::CertificateAuthority().pem());
    const auto refused = await(client_.health(at));
    EXPECT_FALSE(refused.ok());
  }
  EXPECT_LE(client_.trusts(), 2U);
}

TEST_F(BaoHttpClientTest, AHangingClusterCostsTheOthersNothing) {
  const auto sick = hanging();
  const auto well = answering(200, kHealthy);
  std::vector<std::shared_ptr<test::Started<Result<Health>>>> stuck;
  for (int i = 0; i < 40; ++i) {
    stuck.push_back(start(client_.health(endpoint(sick, "ns/sick"))));
  }
  poll();
  EXPECT_LE(http_.connections(), http_limits().connections_per_group);
  const auto health = await(client_.health(endpoint(well, "ns/well")));
  EXPECT_TRUE(health.ok());
  clock_.advance(std::chrono::seconds{10});
  for (const auto& each : stuck) {
    const auto late = await(each);
    EXPECT_TRUE(late.is(ErrorKind::Timeout) || late.is(ErrorKind::Unreachable));
  }
}

TEST_F(BaoHttpClientTest, AWriteWithoutAnAnswerIsUnknown) {
  const auto sick = hanging();
  const auto stuck = start(client_.step_down(endpoint(sick, "ns/a"), Token(std::string("s.t"))));
  const auto slow = start(client_.initialize(endpoint(sick, "ns/a"), InitRequest{}));
  poll();
  clock_.advance(std::chrono::seconds{10});
  const auto lost = await(stuck);
  EXPECT_TRUE(lost.is(ErrorKind::Unknown));
  EXPECT_EQ(lost.error().message.find("s.t"), std::string::npos);
  poll();
  EXPECT_FALSE(slow->done);  // initialising may take 30 s
  clock_.advance(std::chrono::seconds{20});
  const auto late = await(slow);
  EXPECT_TRUE(late.is(ErrorKind::Unknown));
}

TEST_F(BaoHttpClientTest, NobodyListeningIsUnreachable) {
  const auto origin = answering(200, kHealthy);
  auto at = endpoint(origin, "ns/a");
  at.address = "127.0.0.9";
  const auto refused = await(client_.step_down(at, Token(std::string("s.t"))));
  EXPECT_TRUE(refused.is(ErrorKind::Unreachable));
}

async::Task<void> breaks_off(std::shared_ptr<test::tcp::socket> socket) {
  co_await test::read_head(socket);
  co_await test::write(socket, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\none\r\n");
}

TEST_F(BaoHttpClientTest, ASnapshotThatBreaksOffHasNoRegularEnd) {
  const auto origin = serve_raw(breaks_off);
  auto stream = await(client_.snapshot(endpoint(origin, "ns/a"), Token(std::string("s.t"))));
  ASSERT_TRUE(stream.ok());
  const auto first = await((*stream)->next());
  ASSERT_TRUE(first.ok());
  EXPECT_EQ(*first, "one");
  const auto end = await((*stream)->next());
  EXPECT_TRUE(end.is(ErrorKind::Unreachable));
}

class Pieces final : public Stream {
 public:
  explicit Pieces(int count) : left_(count) {}
  async::Task<Result<std::string>> next() override {
    co_return left_-- > 0 ? std::string(kSize, 's') : std::string();
  }
  static constexpr std::size_t kSize = 1000;

 private:
  int left_;
};

TEST_F(BaoHttpClientTest, ARestoreIsSentWithItsLength) {
  const auto origin = answering(204, "", true);
  Pieces body(300);
  const auto done = await(client_.restore(
      endpoint(origin, "ns/a"), Token(std::string("s.t")), body, 300 * Pieces::kSize, false));
  EXPECT_TRUE(done.ok());
  ASSERT_EQ(asked_.size(), 1U);
  EXPECT_EQ(asked_[0].method + " " + asked_[0].target, "POST /v1/sys/storage/raft/snapshot");
  EXPECT_EQ(asked_[0].headers.get("Content-Length"), "300000");
  EXPECT_EQ(asked_[0].headers.get("Content-Type"), "application/octet-stream");
  EXPECT_EQ(asked_[0].headers.get("X-Vault-Token"), "s.t");
  EXPECT_EQ(asked_[0].body.size(), 300000U);
}

TEST_F(BaoHttpClientTest, ARestoreDoesNotFollowARedirect) {
  const auto origin = answering(307, "");
  Pieces body(1);
  const auto done = await(client_.restore(
      endpoint(origin, "ns/a"), Token(std::string("s.t")), body, Pieces::kSize, true));
  EXPECT_TRUE(done.is(ErrorKind::NoLeader));
  EXPECT_EQ(asked_.size(), 1U);
}

// Answers health, and closes the connection when the next request has come: what a pool takes for a
// connection that was kept for too long.
async::Task<void> closes_after_health(std::shared_ptr<test::tcp::socket> socket,
                                      std::vector<std::string>& heads) {
  heads.push_back(co_await test::read_head(socket));
  const auto answer = fmt::format(
      "HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{}", std::strlen(kHealthy), kHealthy);
  co_await test::write(socket, answer);
  heads.push_back(co_await test::read_head(socket));
}

TEST_F(BaoHttpClientTest, ARestoreIsNeverSentTwice) {
  std::vector<std::string> heads;
  const auto origin = serve_raw([&heads](std::shared_ptr<test::tcp::socket> socket) {
    return closes_after_health(std::move(socket), heads);
  });
  const auto health = await(client_.health(endpoint(origin, "ns/a")));
  EXPECT_TRUE(health.ok());
  Pieces body(1);
  const auto done = await(client_.restore(
      endpoint(origin, "ns/a"), Token(std::string("s.t")), body, Pieces::kSize, true));
  EXPECT_TRUE(done.is(ErrorKind::Unknown));
  poll();
  ASSERT_EQ(heads.size(), 2U);
  EXPECT_TRUE(heads[1].starts_with("POST /v1/sys/storage/raft/snapshot-force "));
  EXPECT_EQ(accepted_, 1);
}

TEST_F(BaoHttpClientTest, ASnapshotIsLargerThanAnyOtherAnswerMayBe) {
  const std::string large(http_limits().body + 1, 'x');
  const auto origin = answering(200, large, true);
  auto stream = await(client_.snapshot(endpoint(origin, "ns/a"), Token(std::string("s.t"))));
  ASSERT_TRUE(stream.ok());
  EXPECT_EQ(asked_.at(0).headers.get("X-Vault-Token"), "s.t");
  std::size_t size = 0;
  for (;;) {
    const auto piece = await((*stream)->next());
    ASSERT_TRUE(piece.ok());
    if (piece->empty()) {
      break;
    }
    size += piece->size();
  }
  EXPECT_EQ(size, large.size());
}

}  // namespace http_client_test
}  // namespace baokeeper::bao
