#include "baokeeper/net/http_server.hpp"

#include "unit/net/loopback.hpp"

#include "baokeeper/async/deadline.hpp"

namespace baokeeper::net {
namespace http_server_test {

using namespace baokeeper::test;

async::Task<HttpReply> echo(HttpRequest request) {
  HttpReply reply;
  reply.body = request.method + " " + request.target + " " + request.body;
  co_return reply;
}
async::Task<HttpReply> fail(HttpRequest) {
  throw std::runtime_error("bug");
  co_return HttpReply{};
}

/// Counts up, one chunk for each notification; tells when it is destroyed.
class Counter final : public BodySource {
 public:
  Counter(async::Notify& more, bool& destroyed) : more_(more), destroyed_(destroyed) {}
  ~Counter() override { destroyed_ = true; }
  async::Task<std::string> next_chunk() override {
    co_await more_.wait();
    ++count_;
    co_return count_ > 3 ? std::string() : std::to_string(count_);
  }

 private:
  async::Notify& more_;
  bool& destroyed_;
  int count_ = 0;
};

class HttpServerTest : public Loopback {
 protected:
  /// What the server answers to `text`, until it closes the connection or says nothing more.
  std::string talk(const Origin& origin, std::string text) {
    const auto talking = start(exchange(origin.port, std::move(text)));
    poll();
    if (!talking->done) {
      cancel([&] { talking->cancel.emit(asio::cancellation_type::terminal); });
    }
    return talk_;
  }
  async::Task<int> exchange(std::uint16_t port, std::string text) {
    talk_.clear();
    tcp::socket socket(context_);
    co_await socket.async_connect({asio::ip::address_v4::loopback(), port}, asio::use_awaitable);
    co_await asio::async_write(socket, asio::buffer(text), async::as_result);
    char piece[4096];
    for (;;) {
      const auto [error, bytes] =
          co_await socket.async_read_some(asio::buffer(piece), async::as_result);
      talk_.append(piece, bytes);
      if (error) {
        co_return 0;
      }
    }
  }
  std::string talk_;
};

TEST_F(HttpServerTest, ServesOneRequestAfterTheOther) {
  const auto origin = serve(echo);
  EXPECT_EQ(talk(origin,
                 "GET /a HTTP/1.1\r\nHost: x\r\n\r\n"
                 "POST /b HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhi"
                 "GET /c HTTP/1.1\r\nConnection: close\r\n\r\n"),
            "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\nGET /a "
            "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nPOST /b hi"
            "HTTP/1.1 200 OK\r\nContent-Length: 7\r\nConnection: close\r\n\r\nGET /c ");
}

TEST_F(HttpServerTest, EveryAddressIncludesThoseOfIPv4) {
  HttpServerOptions options;
  options.address = "::";
  const auto origin = serve(echo, false, options);
  EXPECT_TRUE(talk(origin, "GET /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
                  .starts_with("HTTP/1.1 200 OK"));
}

TEST_F(HttpServerTest, ReadsChunkedBodies) {
  EXPECT_NE(
      talk(serve(echo), "PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n")
          .find("PUT / hi"),
      std::string::npos);
}

TEST_F(HttpServerTest, ReadsARequestByteByByte) {
  const auto origin = serve(echo);
  auto socket = std::make_shared<tcp::socket>(context_);
  socket->connect({asio::ip::address_v4::loopback(), origin.port});
  background_.spawn("dribble",
                    dribble(socket,
                            "POST /b HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"
                            "1\r\nh\r\n1\r\ni\r\n0\r\n\r\n"));
  std::string text;
  const auto reading = start([](std::shared_ptr<tcp::socket> from) -> async::Task<std::string> {
    std::string head = co_await read_head(from);
    co_return head;
  }(socket));
  text = await(reading);
  EXPECT_TRUE(text.starts_with("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n")) << text;
}

TEST_F(HttpServerTest, InvitesABodyThatIsAskedFor) {
  EXPECT_EQ(
      talk(serve(echo), "PUT / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n"),
      "HTTP/1.1 100 Continue\r\n\r\n");
}

TEST_F(HttpServerTest, RefusesWhatIsNotHttpOrTooLarge) {
  HttpServerOptions options;
  options.header_bytes = 200;
  options.body_bytes = 10;
  const auto origin = serve(echo, false, options);
  EXPECT_TRUE(talk(origin, "hello\r\n\r\n").starts_with("HTTP/1.1 400 "));
  EXPECT_TRUE(talk(origin, "GET / HTTP/1.1\r\nA: " + std::string(300, 'x') + "\r\n\r\n")
                  .starts_with("HTTP/1.1 431 "));
  EXPECT_TRUE(
      talk(origin, "PUT / HTTP/1.1\r\nContent-Length: 11\r\n\r\n").starts_with("HTTP/1.1 413 "));
  poll();
  EXPECT_EQ(servers_.front()->connections(), 0u);
}

TEST_F(HttpServerTest, BugsAnswer500AndTheServerGoesOn) {
  const auto origin = serve(fail);
  EXPECT_TRUE(talk(origin, "GET / HTTP/1.1\r\n\r\n").starts_with("HTTP/1.1 500 "));
  EXPECT_TRUE(talk(origin, "GET / HTTP/1.1\r\n\r\n").starts_with("HTTP/1.1 500 "));
}

TEST_F(HttpServerTest, HeadHasNoBody) {
  EXPECT_EQ(talk(serve(echo), "HEAD / HTTP/1.1\r\n\r\n"),
            "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n");
}

TEST_F(HttpServerTest, HeadersCannotBeSplit) {
  const auto origin = serve([](HttpRequest) -> async::Task<HttpReply> {
    HttpReply reply;
    reply.headers.add("X-A", "b\r\nX-Evil: c");
    co_return reply;
  });
  EXPECT_EQ(talk(origin, "GET / HTTP/1.1\r\n\r\n").find("X-Evil"), std::string::npos);
}

TEST_F(HttpServerTest, StreamsAndEndsThem) {
  async::Notify more(context_);
  bool destroyed = false;
  const auto origin = serve([&](HttpRequest) {
    HttpReply reply;
    reply.body = "0";
    reply.source = std::make_unique<Counter>(more, destroyed);
    return [](HttpReply ready) -> async::Task<HttpReply> { co_return ready; }(std::move(reply));
  });
  const auto talking = start(exchange(origin.port, "GET / HTTP/1.1\r\n\r\n"));
  poll();
  EXPECT_EQ(talk_,
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n1\r\n0\r\n");
  for (int i = 0; i < 4; ++i) {
    more.notify_all();
    poll();
  }
  EXPECT_TRUE(talking->done);
  EXPECT_TRUE(talk_.ends_with("1\r\n1\r\n1\r\n2\r\n1\r\n3\r\n0\r\n\r\n")) << talk_;
  EXPECT_TRUE(destroyed);
}

TEST_F(HttpServerTest, StreamOfKnownLengthIsNotChunked) {
  async::Notify more(context_);
  bool destroyed = false;
  const auto origin = serve([&](HttpRequest) {
    HttpReply reply;
    reply.headers.add("Content-Length", "4");
    reply.body = "0";
    reply.source = std::make_unique<Counter>(more, destroyed);
    return [](HttpReply ready) -> async::Task<HttpReply> { co_return ready; }(std::move(reply));
  });
  const auto talking = start(exchange(origin.port, "GET / HTTP/1.1\r\n\r\n"));
  poll();
  for (int i = 0; i < 4; ++i) {
    more.notify_all();
    poll();
  }
  EXPECT_TRUE(talking->done);
  EXPECT_EQ(talk_, "HTTP/1.1 200 OK\r\nContent-Length: 4\r\nConnection: close\r\n\r\n0123");
}

TEST_F(HttpServerTest, StreamEndsWhenItsClientLeaves) {
  async::Notify more(context_);
  bool destroyed = false;
  const auto origin = serve(
      [&](HttpRequest) {
        HttpReply reply;
        reply.source = std::make_unique<Counter>(more, destroyed);
        return [](HttpReply ready) -> async::Task<HttpReply> { co_return ready; }(std::move(reply));
      },
      true);
  HttpClient client(context_, clock_);
  auto stream = await(client.open_stream(origin, HttpRequest{}, {in(10s), true}));
  ASSERT_TRUE(stream.ok());
  const auto reading = start((*stream)->next_chunk());
  poll();
  more.notify_all();
  EXPECT_EQ(await(reading).value(), "1") << "a write beside the read that watches for the end";
  EXPECT_FALSE(destroyed);
  stream->reset();
  poll();
  EXPECT_TRUE(destroyed);
  EXPECT_EQ(servers_.front()->connections(), 0u);
}

TEST_F(HttpServerTest, ConnectionsAreBounded) {
  HttpServerOptions options;
  options.connections = 2;
  const auto origin = serve(echo, false, options);
  std::vector<std::shared_ptr<Started<int>>> open;
  for (int i = 0; i < 3; ++i) {
    open.push_back(start(exchange(origin.port, "")));
  }
  poll();
  EXPECT_EQ(servers_.front()->connections(), 2u);
  cancel([&] { open[0]->cancel.emit(asio::cancellation_type::terminal); });
  EXPECT_EQ(servers_.front()->connections(), 2u) << "the third came in";
  cancel([&] {
    open[1]->cancel.emit(asio::cancellation_type::terminal);
    open[2]->cancel.emit(asio::cancellation_type::terminal);
  });
  EXPECT_EQ(servers_.front()->connections(), 0u);
}

TEST_F(HttpServerTest, SlowAndIdleClientsAreClosed) {
  const auto origin = serve(echo);
  const auto idle = start(exchange(origin.port, ""));
  const auto slow = start(exchange(origin.port, "GET / HTTP/1.1\r\nA:"));
  poll();
  clock_.advance(10s);
  poll();
  EXPECT_TRUE(slow->done);
  EXPECT_FALSE(idle->done);
  clock_.advance(110s);
  poll();
  EXPECT_TRUE(idle->done);
}

TEST_F(HttpServerTest, ClientThatNeverShakesHandsIsClosed) {
  const auto origin = serve(echo, true);
  const auto silent = start(exchange(origin.port, ""));
  poll();
  EXPECT_EQ(servers_.front()->connections(), 1u);
  clock_.advance(10s);
  poll();
  EXPECT_TRUE(silent->done);
  EXPECT_EQ(servers_.front()->connections(), 0u);
}

TEST_F(HttpServerTest, StopsWithOpenConnectionsAndStreams) {
  async::Notify more(context_);
  bool destroyed = false;
  const auto origin = serve([&](HttpRequest) {
    HttpReply reply;
    reply.source = std::make_unique<Counter>(more, destroyed);
    return [](HttpReply ready) -> async::Task<HttpReply> { co_return ready; }(std::move(reply));
  });
  const auto streaming = start(exchange(origin.port, "GET / HTTP/1.1\r\n\r\n"));
  poll();
  const auto idle = start(exchange(origin.port, ""));
  poll();
  EXPECT_EQ(servers_.front()->connections(), 2u);
  cancel([&] { background_.cancel(); });
  EXPECT_TRUE(destroyed);
  EXPECT_TRUE(streaming->done);
  EXPECT_TRUE(idle->done);
  EXPECT_EQ(servers_.front()->connections(), 0u);
  EXPECT_EQ(background_.size(), 0u);
}

TEST_F(HttpServerTest, TakenPortIsTold) {
  const auto origin = serve(echo);
  HttpServerOptions options;
  options.port = origin.port;
  HttpServer second(context_, clock_, options, echo);
  EXPECT_TRUE(second.listen().is(ErrorKind::Misconfigured));
}

}  // namespace http_server_test
}  // namespace baokeeper::net
