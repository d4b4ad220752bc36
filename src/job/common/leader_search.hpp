// Finds the server that leads: all are asked for their health at once, and the one that says that
// it is active must say so of Raft, too (sys/leader). Two that do are a doubt. Once one has, those
// that are silent get only a moment. Lifetime: what it refers to outlives it. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/notify.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/job/server_inputs.hpp"

#include <boost/asio/io_context.hpp>

#include <map>
#include <string>

namespace baokeeper::job {

/// A server that has just said twice that it leads.
struct Leader {
  std::string pod;
  bao::Endpoint at;
  bao::Health health;
};

class LeaderSearch {
 public:
  LeaderSearch(boost::asio::io_context& context,
               async::Clock& clock,
               bao::Client& client,
               Servers servers)
      : context_(context), clock_(clock), client_(client), servers_(std::move(servers)) {}

  /// Asks again and again until `deadline`, with growing pauses. NoLeader, with a reason:
  /// ServersUnreachable, ServersSealed, NoLeader, TwoLeaders.
  async::Task<Result<Leader>> find(async::TimePoint deadline);
  /// Whether this one server leads right now, and its health. NoLeader: it says that it does not.
  async::Task<Result<bao::Health>> look(bao::Endpoint at);

 private:
  using Answers = std::map<std::string, Result<bao::Health>>;

  async::Task<Result<Leader>> ask_everyone();
  async::Task<Result<bao::Health>> confirm(bao::Endpoint at, bao::Health health);
  async::Task<void> ask(std::string pod, Answers& answers, async::Notify& answered);
  async::Task<void> await_answers(const Answers& answers, async::Notify& answered);
  static Error nobody(const Answers& answers);

  boost::asio::io_context& context_;
  async::Clock& clock_;
  bao::Client& client_;
  Servers servers_;
};

}  // namespace baokeeper::job
