#include "baokeeper/net/http_client.hpp"

#include "unit/net/loopback.hpp"

#include <sys/socket.h>

namespace baokeeper::net {
namespace http_client_test {

using namespace baokeeper::test;

HttpRequest request(std::string method, std::string target = "/", std::string body = {}) {
  HttpRequest made;
  made.method = std::move(method);
  made.target = std::move(target);
  made.body = std::move(body);
  return made;
}

async::Task<HttpReply> echo(HttpRequest received) {
  HttpReply reply;
  reply.headers.add("X-Method", received.method);
  reply.headers.add("X-Host", std::string(received.headers.get("host")));
  reply.body = received.target + " " + received.body;
  co_return reply;
}

async::Task<HttpReply> redirect(HttpRequest) {
  HttpReply reply;
  reply.status = 307;
  reply.headers.add("Location", "http://127.0.0.1:1/elsewhere");
  co_return reply;
}

const char kOk[] = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

async::Task<void> answer_all(std::shared_ptr<tcp::socket> socket) {
  for (;;) {
    co_await read_head(socket);
    co_await write(socket, kOk);
  }
}
async::Task<void> answer_once_then_close(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, kOk);
}
async::Task<void> answer_once_then_close_at_next_request(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, kOk);
  co_await read_head(socket);
}
async::Task<void> half_answer(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf");
}
async::Task<void> half_header(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, "HTTP/1.1 200 OK\r\nContent-Le");
  co_await wait_for_end(socket);
}
async::Task<void> half_body_and_silence(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf");
  co_await wait_for_end(socket);
}
async::Task<void> never_read(std::shared_ptr<tcp::socket> socket) {
  asio::steady_timer timer(socket->get_executor(), 1h);
  co_await timer.async_wait(asio::use_awaitable);
}
async::Task<void> close_unanswered(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
}
async::Task<void> never_answer(std::shared_ptr<tcp::socket> socket) {
  co_await wait_for_end(socket);
}
async::Task<void> chunks_byte_by_byte(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await dribble(socket,
                   "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                   "5\r\nhello\r\n1;ext=1\r\n \r\n5\r\nworld\r\n0\r\nTrailer: x\r\n\r\n");
  co_await wait_for_end(socket);
}
async::Task<void> empty_chunked_in_two_pieces(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n");
  asio::steady_timer timer(co_await asio::this_coro::executor, 5ms);
  co_await timer.async_wait(asio::use_awaitable);
  co_await write(socket, "\r\n");
  co_await wait_for_end(socket);
}
async::Task<void> answer_with_surplus(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, std::string(kOk) + "surplus");
  co_await wait_for_end(socket);
}
async::Task<void> interim_answers(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, std::string("HTTP/1.1 103 Early Hints\r\nA: b\r\n\r\n") + kOk);
  co_await wait_for_end(socket);
}
async::Task<void> until_close(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, "HTTP/1.1 200 OK\r\n\r\nall of it");
}
async::Task<void> not_http(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(socket, "SSH-2.0-OpenSSH_9.2\r\n");
  co_await wait_for_end(socket);
}
async::Task<void> refuse_large_body(std::shared_ptr<tcp::socket> socket) {
  co_await read_head(socket);
  co_await write(
      socket, "HTTP/1.1 413 Content Too Large\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
}

class HttpClientTest : public Loopback {
 protected:
  Result<HttpResponse> send(Origin origin, HttpRequest what, bool idempotent = false) {
    return await(client_.send(std::move(origin), std::move(what), {in(10s), idempotent}));
  }
  HttpClient client_{context_, clock_};
};

TEST_F(HttpClientTest, SendsMethodTargetHostAndBodyAndReadsTheAnswer) {
  const auto origin = serve(echo);
  const auto response = send(origin, request("PATCH", "/a?b=c", "{}"));
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->status, 200);
  EXPECT_EQ(response->headers.get("x-method"), "PATCH");
  EXPECT_EQ(response->headers.get("x-host"), "127.0.0.1:" + std::to_string(origin.port));
  EXPECT_EQ(response->body, "/a?b=c {}");
}

TEST_F(HttpClientTest, KeepsConnectionsAlive) {
  const auto origin = serve_raw(answer_all);
  for (int i = 0; i < 5; ++i) {
    ASSERT_TRUE(send(origin, request("POST")).ok());
  }
  EXPECT_EQ(accepted_, 1);
  EXPECT_EQ(client_.connections(), 1u);
  EXPECT_EQ(client_.idle_connections(), 1u);
}

TEST_F(HttpClientTest, ResolvesNames) {
  auto origin = serve(echo);
  origin.address = "localhost";
  EXPECT_TRUE(send(origin, request("GET")).ok());
}

TEST_F(HttpClientTest, ConnectsOnlyToAddressesThatArePermitted) {
  for (const char* address : {"localhost", "127.0.0.1"}) {
    auto origin = serve_raw(answer_all);
    origin.address = address;
    origin.permits = [](const asio::ip::address& where) { return !where.is_loopback(); };
    const auto response = send(origin, request("GET"));
    ASSERT_TRUE(response.is(ErrorKind::Unreachable)) << address;
    EXPECT_EQ(response.error().reason, "AddressRefused");
    EXPECT_EQ(accepted_, 0);
    origin.permits = [](const asio::ip::address&) { return true; };
    EXPECT_TRUE(send(origin, request("GET")).ok());
    accepted_ = 0;
  }
}

TEST_F(HttpClientTest, NothingIsSentWhereNobodyListens) {
  tcp::acceptor unused(context_, tcp::endpoint(asio::ip::address_v4::loopback(), 0));
  const auto port = unused.local_endpoint().port();
  unused.close();
  const auto response = send(origin_at(port), request("POST"));
  EXPECT_TRUE(response.is(ErrorKind::Unreachable));
  EXPECT_EQ(client_.connections(), 0u);
}

// With its queue of connections full a listener drops what comes: so looks a host that is gone.
TEST_F(HttpClientTest, ConnectThatIsNeverAnsweredEndsAtTheDeadlineAndByCancellation) {
  tcp::acceptor full(context_, tcp::v4());
  full.bind(tcp::endpoint(asio::ip::address_v4::loopback(), 0));
  full.listen(0);
  std::vector<tcp::socket> queued;
  for (int i = 0; i < 3; ++i) {
    queued.emplace_back(context_, tcp::v4());
    queued.back().non_blocking(true);
    const auto to = full.local_endpoint();
    ::connect(queued.back().native_handle(), to.data(), static_cast<socklen_t>(to.size()));
  }
  const auto origin = origin_at(full.local_endpoint().port());
  const auto late = start(client_.send(origin, request("POST"), {in(10s), false}));
  poll();
  ASSERT_FALSE(late->done);
  clock_.advance(10s);
  const auto response = await(late);
  ASSERT_TRUE(response.is(ErrorKind::Unreachable));
  EXPECT_EQ(response.error().reason, "ConnectTimeout");
  const auto cancelled = start(client_.send(origin, request("POST"), {in(10s), false}));
  poll();
  ASSERT_FALSE(cancelled->done);
  cancel([&] { cancelled->cancel.emit(asio::cancellation_type::terminal); });
  EXPECT_TRUE(cancelled->thrown);
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(HttpClientTest, HalfAnAnswerIsUnreachableForReadsAndUnknownForWrites) {
  const auto origin = serve_raw(half_answer);
  EXPECT_TRUE(send(origin, request("GET")).is(ErrorKind::Unreachable));
  EXPECT_TRUE(send(origin, request("POST")).is(ErrorKind::Unknown));
  EXPECT_TRUE(send(origin, request("PATCH"), true).is(ErrorKind::Unknown));
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(HttpClientTest, ConnectionClosedWhileIdleIsNotUsedAgain) {
  const auto origin = serve_raw(answer_once_then_close);
  ASSERT_TRUE(send(origin, request("GET")).ok());
  poll();
  EXPECT_TRUE(send(origin, request("POST")).ok()) << "a write too: nothing was sent on the old one";
  EXPECT_EQ(accepted_, 2);
}

TEST_F(HttpClientTest, ConnectionClosedAtReuseIsReplacedOnceForIdempotentRequests) {
  const auto origin = serve_raw(answer_once_then_close_at_next_request);
  ASSERT_TRUE(send(origin, request("GET")).ok());
  EXPECT_TRUE(send(origin, request("PATCH"), true).ok());
  EXPECT_EQ(accepted_, 2);
}

TEST_F(HttpClientTest, ConnectionClosedAtReuseIsAnUnknownOutcomeForOthers) {
  const auto origin = serve_raw(answer_once_then_close_at_next_request);
  ASSERT_TRUE(send(origin, request("GET")).ok());
  EXPECT_TRUE(send(origin, request("POST")).is(ErrorKind::Unknown));
  EXPECT_EQ(accepted_, 1);
}

TEST_F(HttpClientTest, FreshConnectionThatIsClosedIsNotTriedAgain) {
  const auto origin = serve_raw(close_unanswered);
  EXPECT_TRUE(send(origin, request("GET"), true).is(ErrorKind::Unreachable));
  EXPECT_EQ(accepted_, 1);
}

TEST_F(HttpClientTest, SlowHeaderEndsAtTheDeadline) {
  const auto origin = serve_raw(half_header);
  for (const auto& [method, kind] :
       {std::pair{"GET", ErrorKind::Timeout}, std::pair{"POST", ErrorKind::Unknown}}) {
    const auto sending = start(client_.send(origin, request(method), {in(10s), false}));
    poll();
    EXPECT_FALSE(sending->done);
    clock_.advance(10s);
    EXPECT_TRUE(await(sending).is(kind)) << method;
    EXPECT_EQ(client_.connections(), 0u);
  }
}

TEST_F(HttpClientTest, StalledHandshakeMeansThatNothingWasSent) {
  auto origin = serve_raw(never_answer);
  origin.tls = client_tls();
  const auto sending = start(client_.send(origin, request("POST"), {in(10s), false}));
  poll();
  clock_.advance(10s);
  const auto response = await(sending);
  EXPECT_TRUE(response.is(ErrorKind::Unreachable));
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(HttpClientTest, ReadsOneByteChunks) {
  const auto response = send(serve_raw(chunks_byte_by_byte), request("GET"));
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->body, "hello world");
  EXPECT_EQ(response->headers.get("Trailer"), "");
  EXPECT_EQ(client_.idle_connections(), 1u);
}

TEST_F(HttpClientTest, ReadsALastChunkInTwoPieces) {
  const auto response = send(serve_raw(empty_chunked_in_two_pieces), request("GET"));
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->body, "");
}

TEST_F(HttpClientTest, SkipsInterimAnswers) {
  const auto response = send(serve_raw(interim_answers), request("GET"));
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->status, 200);
  EXPECT_EQ(response->body, "ok");
  EXPECT_FALSE(response->headers.has("A"));
}

TEST_F(HttpClientTest, ReadsABodyThatEndsWithTheConnection) {
  const auto response = send(serve_raw(until_close), request("GET"));
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->body, "all of it");
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(HttpClientTest, ConnectionWithUnaskedBytesIsClosed) {
  ASSERT_TRUE(send(serve_raw(answer_with_surplus), request("GET")).ok());
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(HttpClientTest, AnswerThatIsNotHttpIsMalformedOrUnknown) {
  const auto origin = serve_raw(not_http);
  EXPECT_TRUE(send(origin, request("GET")).is(ErrorKind::Malformed));
  EXPECT_TRUE(send(origin, request("DELETE")).is(ErrorKind::Unknown));
}

TEST_F(HttpClientTest, AnswerGivenBeforeTheBodyWasReadCounts) {
  const auto response =
      send(serve_raw(refuse_large_body), request("POST", "/", std::string(8u << 20, 'x')));
  // The kernel may drop the answer together with the unread body: then the outcome is open, and
  // never a success.
  EXPECT_TRUE(response.is(ErrorKind::Unknown) || (response.ok() && response->status == 413));
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(HttpClientTest, RedirectIsGivenBack) {
  const auto response = send(serve(redirect), request("PUT"));
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->status, 307);
  EXPECT_EQ(response->headers.get("Location"), "http://127.0.0.1:1/elsewhere");
}

TEST_F(HttpClientTest, AnswerOverTheLimitIsRefused) {
  HttpClientLimits limits;
  limits.body = 100;
  HttpClient small(context_, clock_, limits);
  const auto origin = serve(echo);
  const auto fits = await(small.send(origin, request("POST", "/", std::string(90, 'x')), {in(1s)}));
  EXPECT_TRUE(fits.ok());
  const auto exceeds =
      await(small.send(origin, request("POST", "/", std::string(100, 'x')), {in(1s)}));
  EXPECT_TRUE(exceeds.is(ErrorKind::Unknown));
  EXPECT_EQ(small.connections(), 0u);
}

TEST_F(HttpClientTest, HeadHasNoBody) {
  const auto origin = serve(echo);
  const auto response = send(origin, request("HEAD", "/x"));
  ASSERT_TRUE(response.ok());
  EXPECT_EQ(response->body, "");
  EXPECT_EQ(client_.idle_connections(), 1u);
}

TEST_F(HttpClientTest, WhatCannotBeInAHeaderIsNotSent) {
  const auto origin = serve_raw(answer_all);
  auto smuggled = request("GET");
  smuggled.headers.add("X-Vault-Token", "s.abc\r\nX-Vault-Namespace: other");
  const auto response = send(origin, smuggled);
  ASSERT_TRUE(response.is(ErrorKind::Invalid));
  EXPECT_EQ(response.error().message.find("s.abc"), std::string::npos);
  EXPECT_TRUE(send(origin, request("GET", "/a b")).is(ErrorKind::Invalid));
  EXPECT_TRUE(send(origin, request("GET /", "/")).is(ErrorKind::Invalid));
  EXPECT_EQ(accepted_, 0);
}

TEST_F(HttpClientTest, ObserverSeesEveryRequest) {
  std::vector<std::string> seen;
  HttpClient observed(context_, clock_, {}, [&](const HttpObservation& request) {
    seen.push_back(std::string(request.method) + " " + std::string(request.target) + " " +
                   std::to_string(request.status));
  });
  EXPECT_TRUE(await(observed.send(serve(redirect), request("GET", "/a"), {in(1s)})).ok());
  EXPECT_FALSE(await(observed.send(serve_raw(half_answer), request("PUT", "/b"), {in(1s)})).ok());
  EXPECT_EQ(seen, (std::vector<std::string>{"GET /a 307", "PUT /b 0"}));
}

TEST_F(HttpClientTest, CancellationInEachStateClosesTheConnection) {
  auto handshake = serve_raw(never_answer);
  handshake.tls = client_tls();
  const struct {
    const char* state;
    Origin origin;
    HttpRequest what;
  } cases[] = {
      {"handshake", handshake, request("GET")},
      {"sending", serve_raw(never_read), request("POST", "/", std::string(32u << 20, 'x'))},
      {"before the header", serve_raw(never_answer), request("GET")},
      {"in the header", serve_raw(half_header), request("GET")},
      {"in the body", serve_raw(half_body_and_silence), request("GET")},
  };
  for (const auto& [state, origin, what] : cases) {
    const auto sending = start(client_.send(origin, what, {in(10s), false}));
    poll();
    ASSERT_FALSE(sending->done) << state;
    EXPECT_EQ(client_.connections(), 1u) << state;
    cancel([&] { sending->cancel.emit(asio::cancellation_type::terminal); });
    ASSERT_TRUE(sending->done) << state;
    EXPECT_TRUE(sending->thrown) << state;
    EXPECT_EQ(client_.connections(), 0u) << state;
  }
}

}  // namespace http_client_test
}  // namespace baokeeper::net
