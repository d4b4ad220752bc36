#include "baokeeper/net/outgoing_body.hpp"

#include "unit/net/loopback.hpp"

#include "baokeeper/net/http_client.hpp"

namespace baokeeper::net {
namespace outgoing_body_test {

using namespace baokeeper::test;

/// Gives `pieces` in turn and counts what was asked for.
class Pieces final : public OutgoingBody {
 public:
  Pieces(std::vector<Result<std::string>> pieces, std::optional<std::uint64_t> size)
      : pieces_(std::move(pieces)), size_(size) {}
  std::optional<std::uint64_t> size() const override { return size_; }
  async::Task<Result<std::string_view>> next() override {
    ++asked;
    if (at_ == pieces_.size()) {
      co_return std::string_view();
    }
    const Result<std::string>& piece = pieces_[at_++];
    co_return piece.ok() ? Result<std::string_view>(*piece)
                         : Result<std::string_view>(piece.error());
  }
  bool rewind() override {
    at_ = 0;
    return can_rewind;
  }
  int asked = 0;
  bool can_rewind = true;

 private:
  std::vector<Result<std::string>> pieces_;
  std::optional<std::uint64_t> size_;
  std::size_t at_ = 0;
};

async::Task<HttpReply> echo(HttpRequest received) {
  HttpReply reply;
  reply.headers.add("X-Length", std::string(received.headers.get("content-length")));
  reply.headers.add("X-Encoding", std::string(received.headers.get("transfer-encoding")));
  reply.body = received.body;
  co_return reply;
}

const char kOk[] = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

/// Takes the head and then nothing more.
async::Task<void> never_read_on(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  asio::steady_timer timer(socket->get_executor(), 1h);
  co_await timer.async_wait(asio::use_awaitable);
}
async::Task<void> refuse_at_once(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, "HTTP/1.1 403 Forbidden\r\nContent-Length: 2\r\n\r\nno");
  co_await wait_for_end(socket);
}
async::Task<void> refuse_and_close(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket,
                 "HTTP/1.1 403 Forbidden\r\nContent-Length: 2\r\nConnection: close\r\n\r\nno");
}
async::Task<void> read_five_and_answer(std::shared_ptr<tcp::socket> socket) {
  std::string text = co_await read_head(socket);
  std::string body = text.substr(text.find("\r\n\r\n") + 4);
  while (body.size() < 5) {
    char byte;
    co_await asio::async_read(*socket, asio::buffer(&byte, 1), asio::use_awaitable);
    body += byte;
  }
  co_await write(socket, kOk);
}
async::Task<void> invite(std::shared_ptr<tcp::socket> socket) {
  const std::string text = co_await read_head(socket);
  EXPECT_TRUE(text.ends_with("\r\n\r\n")) << "the body waits";
  EXPECT_NE(text.find("Expect: 100-continue\r\n"), std::string::npos);
  co_await write(socket, "HTTP/1.1 100 Continue\r\n\r\n");
  char body[5];
  co_await asio::async_read(*socket, asio::buffer(body), asio::use_awaitable);
  co_await write(socket, kOk);
  co_await wait_for_end(socket);
}
/// The first request on a connection is answered; at the second it closes without an answer.
async::Task<void> once(std::shared_ptr<tcp::socket> socket) {
  co_await read_five_and_answer(socket);
  co_await read_head(socket);
}

class OutgoingBodyTest : public Loopback {
 protected:
  static HttpRequest put() {
    HttpRequest made;
    made.method = "PUT";
    return made;
  }
  SendOptions options() { return {.deadline = in(10s), .idempotent = true}; }
  Result<HttpResponse> send(Origin origin, OutgoingBody& body, SendOptions how) {
    return await(client_.send(std::move(origin), put(), body, how));
  }
  HttpClient client_{context_, clock_};
};

TEST_F(OutgoingBodyTest, IsSentWithItsLength) {
  Pieces body({std::string("one "), std::string("two")}, 7);
  const auto response = send(serve(echo), body, options());
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->body, "one two");
  EXPECT_EQ(response->headers.get("x-length"), "7");
  EXPECT_EQ(client_.idle_connections(), 1u);
}

TEST_F(OutgoingBodyTest, IsSentChunkedWhereTheLengthIsUnknown) {
  for (const bool tls : {false, true}) {
    Pieces body({std::string("one "), std::string(100000, 'x')}, std::nullopt);
    const auto response = send(serve(echo, tls), body, options());
    ASSERT_TRUE(response.ok());
    EXPECT_EQ(response->body, "one " + std::string(100000, 'x'));
    EXPECT_EQ(response->headers.get("x-encoding"), "chunked");
  }
}

TEST_F(OutgoingBodyTest, InMemoryIsSentWholeOverTls) {
  const auto bytes = std::make_shared<const std::string>(3u << 20, 'b');
  MemoryBody body(bytes);
  const auto response = send(serve(echo, true), body, options());
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->body, *bytes);
}

TEST_F(OutgoingBodyTest, AnErrorOfItsSourceBreaksOffAndComesBack) {
  Pieces body(
      {std::string("one "), make_error(ErrorKind::Malformed, "bad", Reason::from_text("Mine"))},
      std::nullopt);
  const auto response = send(serve(echo), body, options());
  ASSERT_FALSE(response.ok());
  EXPECT_EQ(response.error().reason, "Mine");
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(OutgoingBodyTest, OneThatIsNotAsLongAsSaidIsBrokenOff) {
  for (const std::uint64_t size : {3u, 5u}) {
    Pieces body({std::string("four")}, size);
    EXPECT_TRUE(send(serve(echo), body, options()).is(ErrorKind::Internal));
    EXPECT_EQ(client_.connections(), 0u);
  }
}

TEST_F(OutgoingBodyTest, IsPulledNoFasterThanItLeaves) {
  Pieces body(std::vector<Result<std::string>>(1000, std::string(1u << 20, 'x')), std::nullopt);
  const auto sending = start(client_.send(serve_raw(never_read_on), put(), body, options()));
  poll();
  EXPECT_GT(body.asked, 0);
  EXPECT_LT(body.asked, 32);
  clock_.advance(11s);
  EXPECT_TRUE(await(sending).is(ErrorKind::Unknown));
}

TEST_F(OutgoingBodyTest, WithoutProgressItIsLateBeforeItsDeadline) {
  Pieces body(std::vector<Result<std::string>>(1000, std::string(1u << 20, 'x')), std::nullopt);
  SendOptions how = options();
  how.deadline = in(24h);
  how.stall = 30s;
  const auto sending = start(client_.send(serve_raw(never_read_on), put(), body, how));
  poll();
  clock_.advance(29s);
  poll();
  EXPECT_FALSE(sending->done);
  clock_.advance(2s);
  poll();
  clock_.advance(31s);  // for the answer that may have been there
  EXPECT_TRUE(await(sending).is(ErrorKind::Unknown));
}

TEST_F(OutgoingBodyTest, ARefusalInTheMiddleIsTheAnswer) {
  Pieces body(std::vector<Result<std::string>>(100, std::string(1u << 20, 'x')), std::nullopt);
  const auto response = send(serve_raw(refuse_and_close), body, options());
  ASSERT_TRUE(response.ok()) << response.error().message;
  EXPECT_EQ(response->status, 403);
  EXPECT_EQ(client_.idle_connections(), 0u);
}

TEST_F(OutgoingBodyTest, WaitsToBeInvited) {
  Pieces body({std::string("12345")}, 5);
  SendOptions how = options();
  how.ask_first = true;
  const auto response = send(serve_raw(invite), body, how);
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->body, "ok");
  EXPECT_EQ(client_.idle_connections(), 1u);
}

TEST_F(OutgoingBodyTest, IsNotPulledAtAllWhereItIsRefused) {
  Pieces body({std::string("12345")}, 5);
  SendOptions how = options();
  how.ask_first = true;
  const auto response = send(serve_raw(refuse_at_once), body, how);
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->status, 403);
  EXPECT_EQ(body.asked, 0);
  EXPECT_EQ(client_.idle_connections(), 0u) << "the server still waits for a body";
}

TEST_F(OutgoingBodyTest, ASilentServerGetsItAfterASecond) {
  Pieces body({std::string("12345")}, 5);
  SendOptions how = options();
  how.ask_first = true;
  const auto sending = start(client_.send(serve_raw(read_five_and_answer), put(), body, how));
  poll();
  EXPECT_EQ(body.asked, 0);
  clock_.advance(1s);
  const auto response = await(sending);
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->status, 200);
}

TEST_F(OutgoingBodyTest, BeginsAgainOnAnotherConnectionIfItCan) {
  const auto origin = serve_raw(once);
  for (const bool can : {true, false}) {
    HttpClient client(context_, clock_);
    Pieces first({std::string("12345")}, 5);
    ASSERT_TRUE(await(client.send(origin, put(), first, options())).ok());
    Pieces second({std::string("12345")}, 5);
    second.can_rewind = can;
    EXPECT_EQ(await(client.send(origin, put(), second, options())).ok(), can);
  }
}

}  // namespace outgoing_body_test
}  // namespace baokeeper::net
