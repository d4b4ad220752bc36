// `baokeeper job join|wait-synced|promote|demote|remove-peers|repair-consensus`: who is in the Raft
// configuration, and who votes there, while servers of two colours are in it. Each action looks at
// all servers and at the leader's own configuration, does one thing, and looks again, until what it
// reads is what was asked for. `wait-synced` is for people and scripts: the operator compares the
// indexes itself. The operator runs the others in its own process where one of the colours is not
// its own (operations/move_in), with a token in the place of a role. `measure` changes nothing: it
// reads the size of the leader's data. Lifetime: client and clock
// outlive it; run() is a task of its owner. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/job/login_inputs.hpp"
#include "baokeeper/job/result.hpp"
#include "baokeeper/job/server_inputs.hpp"

#include <boost/asio/io_context.hpp>

#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::job {

inline constexpr std::array<std::string_view, 7> kPeerActions{
    "join", "wait-synced", "promote", "demote", "remove-peers", "repair-consensus", "measure"};

/// As they stand on the command line.
struct PeerFlags {
  std::string action;     // one of kPeerActions
  std::string operation;  // id, repeated in the result
  ServerFlags servers;    // without a count or a name: the two lists below name them
  LoginFlags login;
  std::vector<std::string> blue;   // pod names
  std::vector<std::string> green;  // pod names
  std::string remove;              // remove-peers: "blue" or "green"
  std::uint64_t sync_threshold = 100;
  std::string timeout = "10m";
};

struct PeerInputs {
  std::string action;
  std::string operation;
  Servers servers;  // of both colours
  std::vector<std::string> blue;
  std::vector<std::string> green;
  std::vector<std::string> remove;  // one of the two
  LoginInputs login;
  std::string ca_pem;                // of the servers, for a server that joins; "" without TLS
  std::uint64_t sync_threshold = 0;  // entries
  async::Duration timeout{};
};

/// Checks the flags. `ca_pem`: of the servers; null without TLS. The error's message names the
/// flag.
Result<PeerInputs> make_inputs(const PeerFlags& flags,
                               LoginInputs login,
                               std::shared_ptr<const std::string> ca_pem);

/// The same with token and roots from the two files that the flags name.
Result<PeerInputs> read_inputs(const PeerFlags& flags);

/// The result for inputs that cannot work.
JobResult bad_input(const PeerFlags& flags, const Error& error);

class PeerFsm;
struct PeerStep;
struct PeerSurvey;

class PeerAction {
 public:
  PeerAction(boost::asio::io_context& context,
             async::Clock& clock,
             bao::Client& client,
             PeerInputs inputs);
  ~PeerAction();

  /// Runs to its end, within the timeout. Cancelled, it ends with that exception, and result() says
  /// Interrupted.
  async::Task<void> run();
  /// REQUIRES: run() has ended
  const JobResult& result() const { return result_; }

 private:
  async::Task<void> drive();
  /// Nothing when it cannot be told now; then this has waited, or finished.
  async::Task<std::optional<PeerSurvey>> survey();
  async::Task<bool> log_in(std::string leader);
  async::Task<void> measure(std::string leader);
  async::Task<void> wait(Reason reason, std::string message);
  async::Task<void> perform(PeerStep step, std::string leader_address);
  async::Task<Result<Done>> send(PeerStep step, std::string leader_address, std::string leader);
  async::TimePoint until(async::Duration most) const;
  void note_leader(const PeerSurvey& survey);
  void note_waiting(Reason reason, const std::string& message);
  void too_late();
  void finish(Outcome outcome, Reason reason, std::string message);
  const bao::Endpoint& at(const std::string& pod) const { return inputs_.servers.at(pod); }

  boost::asio::io_context& context_;
  async::Clock& clock_;
  bao::Client& client_;
  PeerInputs inputs_;
  std::unique_ptr<PeerFsm> fsm_;
  async::TimePoint began_{};
  async::TimePoint deadline_{};
  bao::Token token_;
  async::TimePoint token_until_{};
  bool token_is_new_ = false;
  // What it waits for, since when, and when that was last logged.
  Reason waiting_ = Reason::None;
  std::string waiting_for_;
  async::TimePoint waiting_since_{};
  async::TimePoint logged_at_{};
  std::optional<Error> refusal_;  // the last one of an effect
  // Who did not answer the last look, and when they next get the full time to.
  std::set<std::string> silent_;
  async::TimePoint next_full_look_{};
  std::string last_leader_;
  async::TimePoint leading_since_{};  // as far as it was seen
  bool finished_ = false;
  JobResult result_;
};

}  // namespace baokeeper::job
