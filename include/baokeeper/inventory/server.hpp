// One OpenBao or Vault server and a token for it: any request, with the answer as JSON.
// Lifetime: what `send` refers to outlives it. Reactor thread only.
#pragma once

#include "baokeeper/bao/transport.hpp"

#include <boost/json.hpp>

#include <functional>
#include <string>

namespace baokeeper::inventory {

namespace json = boost::json;

struct Reply {
  int status = 0;     // of HTTP; 0 where the server did not answer
  json::object body;  // may hold secrets
  std::string error;  // the server's words, or why it did not answer

  bool ok() const { return status >= 200 && status < 300; }
  const json::object& data() const;
};

class Server {
 public:
  using Send = std::function<async::Task<Result<bao::Answer>>(bao::Request)>;

  Server(Send send, bao::Endpoint at, bao::Token token);

  /// Paths are below /v1/, and are escaped already.
  async::Task<Reply> get(std::string path) const;
  async::Task<Reply> list(std::string path) const;
  async::Task<Reply> put(std::string path, json::object body) const;
  async::Task<Reply> remove(std::string path) const;

  const bao::Endpoint& endpoint() const { return at_; }
  const bao::Token& token() const { return token_; }

 private:
  async::Task<Reply> ask(std::string verb, std::string path, std::string body) const;

  Send send_;
  bao::Endpoint at_;
  bao::Token token_;
};

}  // namespace baokeeper::inventory
