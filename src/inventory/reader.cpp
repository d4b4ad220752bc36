#include "baokeeper/inventory/reader.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace baokeeper::inventory {
namespace {

constexpr std::size_t kTasksAtOnce = 8;  // as many as a server gets connections
constexpr std::size_t kFoldersAtOnce = 32;
constexpr int kTooManyRequests = 429;
constexpr int kWaitsForRateLimit = 5;
constexpr int kMostFailuresInARow = 16;

async::Task<void> work_off(std::vector<async::Task<void>>& tasks, std::size_t& next) {
  while (next < tasks.size()) {
    auto task = std::move(tasks[next++]);
    co_await std::move(task);
  }
}

void add_listing(Tree& tree,
                 std::set<std::string>& waiting,
                 const std::string& folder,
                 const Reply& reply) {
  if (!reply.ok() && !is_absent(reply)) {
    (folder.empty() ? tree.unknown : tree.unread[folder]) = why_unread(reply);
    return;
  }
  for (const std::string& key : keys_of(reply)) {
    if (key.ends_with('/')) {
      waiting.insert(folder + key);
    } else {
      tree.names.push_back(folder + key);
      ++tree.count;
    }
  }
}

void cut_names(Tree& tree, std::size_t most) {
  std::ranges::sort(tree.names);
  if (tree.names.size() > most) {
    tree.below = tree.below ? std::min(*tree.below, tree.names[most]) : tree.names[most];
  }
  if (tree.below) {
    tree.names.erase(std::ranges::lower_bound(tree.names, *tree.below), tree.names.end());
  }
}

}  // namespace

bool is_absent(const Reply& reply) {
  return reply.status == 404 && !reply.body.empty() &&
         json_members::array_at(reply.body, {"errors"}).empty();
}

std::string why_unread(const Reply& reply) {
  constexpr std::string_view kPreface = "1 error occurred:\n\t* ";
  constexpr std::size_t kLongest = 300;
  std::string words = reply.error.substr(reply.error.starts_with(kPreface) ? kPreface.size() : 0);
  std::ranges::replace_if(words, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  words = trimmed(words);
  if (words.size() > kLongest) {
    words.resize(std::min(words.find(' ', kLongest), words.size()));  // not inside a character
  }
  while (words.ends_with('.')) {
    words.pop_back();
  }
  return words.empty() ? "the answer was not understood" : words;
}

std::vector<std::string> keys_of(const Reply& reply) {
  std::vector<std::string> keys;
  for (const auto& key : json_members::array_at(reply.data(), {"keys"})) {
    if (const auto* text = key.if_string()) {
      keys.emplace_back(*text);
    }
  }
  std::ranges::sort(keys);
  return keys;
}

std::string escaped(std::string_view names) { return percent_encoded(names, "/"); }

Reader::Reader(boost::asio::io_context& context, async::Clock& clock, Server server)
    : context_(context), clock_(clock), server_(std::move(server)) {}

async::Task<Reply> Reader::get(std::string path) {
  for (int waits = 0; failures_ < kMostFailuresInARow; ++waits) {
    Reply reply = co_await server_.get(path);
    if (reply.ok() && reply.body.empty()) {
      // A proxy's page, for example. It must not pass for an empty list.
      reply = Reply{.error = "the answer is not JSON"};
    }
    const bool limited = reply.status == kTooManyRequests && reply.body.contains("errors");
    if (limited && waits < kWaitsForRateLimit) {
      co_await clock_.sleep_for(std::chrono::seconds{1});
      continue;
    }
    if (limited || reply.status == 0) {
      ++failures_;
      last_failure_ = reply;
    } else {
      failures_ = 0;
    }
    co_return reply;
  }
  co_return last_failure_;
}

async::Task<Reply> Reader::list(std::string path) { return get(std::move(path) + "?list=true"); }

async::Task<void> Reader::get_into(std::string path, Reply& reply) {
  reply = co_await get(std::move(path));
}

async::Task<std::vector<Reply>> Reader::get_all(std::vector<std::string> paths) {
  std::vector<Reply> replies(paths.size());
  std::vector<async::Task<void>> tasks;
  for (std::size_t index = 0; index < paths.size(); ++index) {
    tasks.push_back(get_into(std::move(paths[index]), replies[index]));
  }
  co_await together(std::move(tasks));
  co_return replies;
}

async::Task<Tree> Reader::walk(std::string folder,
                               std::size_t most_folders,
                               std::size_t most_names) {
  Tree tree;
  std::set<std::string> waiting;
  waiting.emplace();
  while (!waiting.empty() && most_folders > 0) {
    std::vector<std::string> next;
    std::vector<std::string> paths;
    for (; !waiting.empty() && next.size() < kFoldersAtOnce && most_folders > 0; --most_folders) {
      next.push_back(std::move(waiting.extract(waiting.begin()).value()));
      paths.push_back(folder + escaped(next.back()) + "?list=true");
    }
    const auto replies = co_await get_all(std::move(paths));
    for (std::size_t index = 0; index < next.size(); ++index) {
      add_listing(tree, waiting, next[index], replies[index]);
    }
    if (tree.names.size() / 2 >= most_names) {  // sorting after each round would take minutes
      cut_names(tree, most_names);
    }
  }
  if (!waiting.empty()) {
    tree.below = tree.below ? std::min(*tree.below, *waiting.begin()) : *waiting.begin();
  }
  cut_names(tree, most_names);
  tree.counted_all = waiting.empty() && tree.unread.empty();
  co_return tree;
}

async::Task<void> Reader::together(std::vector<async::Task<void>> tasks) {
  async::TaskGroup workers(context_);
  std::size_t next = 0;
  for (std::size_t count = 0; count < std::min(kTasksAtOnce, tasks.size()); ++count) {
    workers.spawn("read", work_off(tasks, next));
  }
  co_await workers.close_after(workers.join());
  if (workers.failure()) {
    std::rethrow_exception(workers.failure());
  }
}

}  // namespace baokeeper::inventory
