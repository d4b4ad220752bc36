// One request over a fresh connection, on blocking terms: connect, verify, ask, read. For probes
// and for what a pod has to tell.
#pragma once

#include "countdown.hpp"
#include "descriptor.hpp"

#include "baokeeper/base/result.hpp"

#include <boost/json.hpp>

#include <cstdint>
#include <string>

namespace baokeeper::pod {

struct Target {
  bool tls = true;
  std::string host;  // an address, or a name
  std::uint16_t port = 8200;
  std::string server_name;  // to verify
  std::string ca_file;      // "" = system roots
  bool verify = true;
};

struct Request {
  std::string method = "GET";
  std::string path;
  std::string headers;  // further ones, each with its end of line
  std::string body;
};

/// IPv4 or IPv6.
bool is_address(const std::string& text);

/// "https://127.0.0.1:8200", "http://[::1]:8200". Invalid otherwise.
Result<Target> parse_target(const std::string& url);

/// A connected socket. Unreachable: nobody listens. Timeout: the time is over.
Result<Descriptor> connect(const Target& target, const Countdown& time);

/// The HTTP status of GET `path`. Unreachable: no connection, or it broke before an answer.
/// Unauthorized: the certificate does not verify. Malformed: the answer is not HTTP. Misconfigured:
/// the CA file cannot be read.
Result<int> get_status(const Target& target, const std::string& path, const Countdown& time);
/// The same of any request.
Result<int> get_status(const Target& target, const Request& wanted, const Countdown& time);

/// The answer to GET `path` as it came, headers included, of a server that then closes.
Result<std::string> get_text(const Target& target, const std::string& path, const Countdown& time);
/// The same of any request.
Result<std::string> get_text(const Target& target, const Request& wanted, const Countdown& time);

/// Of such an answer: its status or 0, and its JSON or an empty object.
int status_of(std::string_view line);
boost::json::object body_of(std::string_view answer);

}  // namespace baokeeper::pod
