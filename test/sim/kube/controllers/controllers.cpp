#include "sim/kube/controllers/controllers.hpp"

#include <boost/asio/post.hpp>

namespace baokeeper::sim {

Controllers::Controllers(ApiServer& server, ReactionTime delay)
    : group_(server.context()),
      stateful_sets(server, group_, delay),
      garbage(server, group_, delay),
      jobs(server, group_, delay),
      namespaces(server, group_, delay),
      claims(server, group_, delay),
      context_(server.context()) {}

Controllers::~Controllers() {
  if (context_.stopped()) {
    context_.restart();
  }
  boost::asio::post(context_, [this] { group_.cancel(); });
  while ((!group_.cancelled() || group_.size() > 0) && context_.poll_one() > 0) {
  }
}

async::Task<void> Controllers::close() { return group_.close(); }

}  // namespace baokeeper::sim
