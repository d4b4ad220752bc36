// Reads much of one server, several requests at a time, and never writes. It waits for a rate
// limit, and stops asking a server that has fallen silent, so that thousands of requests do not
// each wait for their own timeout. Lifetime: the context and the clock outlive it, and it outlives
// its calls. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/inventory/server.hpp"

#include <boost/asio/io_context.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::inventory {

/// The server says that nothing is there. A mount without its plugin answers 404 too, with words.
bool is_absent(const Reply& reply);
/// The server's words on one line.
std::string why_unread(const Reply& reply);
/// The names in the answer to a list, sorted.
std::vector<std::string> keys_of(const Reply& reply);
/// Names as part of a path.
std::string escaped(std::string_view names);

/// What lies in a folder and in those below it.
struct Tree {
  std::string unknown{};             // why the folder itself could not be listed
  std::vector<std::string> names{};  // sorted
  /// Where a bound was reached: `names` has those that sort before this one.
  std::optional<std::string> below{};
  std::map<std::string, std::string> unread{};  // folder -> why
  std::int64_t count = 0;
  bool counted_all = true;
};

class Reader {
 public:
  Reader(boost::asio::io_context& context, async::Clock& clock, Server server);

  /// Paths are as for Server.
  async::Task<Reply> get(std::string path);
  async::Task<Reply> list(std::string path);
  /// One reply for each path, in their order.
  async::Task<std::vector<Reply>> get_all(std::vector<std::string> paths);
  /// Lists `most_folders` at most, in the order of their names, and keeps `most_names`. `folder` is
  /// a path that ends with a slash.
  async::Task<Tree> walk(std::string folder, std::size_t most_folders, std::size_t most_names);
  /// Runs them to their ends, some at a time.
  async::Task<void> together(std::vector<async::Task<void>> tasks);

  const Server& server() const { return server_; }

 private:
  async::Task<void> get_into(std::string path, Reply& reply);

  boost::asio::io_context& context_;
  async::Clock& clock_;
  Server server_;
  int failures_ = 0;  // in a row, of requests that got no answer or only the rate limit's
  Reply last_failure_;
};

}  // namespace baokeeper::inventory
