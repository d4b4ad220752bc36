// One connection of the HTTP server, from its first request to its end. Lives in the frame of the
// server's task for it.
#pragma once

#include "connection.hpp"
#include "message_parser.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/net/http_server.hpp"

#include <boost/asio/io_context.hpp>

namespace baokeeper::net {

class HttpSession {
 public:
  HttpSession(boost::asio::io_context& context,
              async::Clock& clock,
              const HttpServerOptions& options,
              const HttpHandler& handler,
              Connection& connection);
  /// Serves one request after the other until one side ends the connection, or a limit is passed.
  async::Task<void> run();

 private:
  async::Task<Result<Done>> read(bool whole);
  async::Task<Result<Done>> receive();
  async::Task<HttpReply> answer(HttpRequest request);
  async::Task<bool> send(std::string text);
  async::Task<void> stream(BodySource& source, bool chunked);
  async::Task<void> pump(BodySource& source, bool chunked, async::TaskGroup& both);
  async::Task<void> await_hang_up(async::TaskGroup& both);

  boost::asio::io_context& context_;
  async::Clock& clock_;
  const HttpServerOptions& options_;
  const HttpHandler& handler_;
  Connection& connection_;
  RequestParser parser_;
  std::string buffer_;
};

}  // namespace baokeeper::net
