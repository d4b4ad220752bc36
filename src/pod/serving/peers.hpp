// How the watchdogs of a cluster ask each other, in datagrams on UDP port 8201. OpenBao's API does
// not tell whether a server's disk works, and Kubernetes may be away. The datagrams are not
// authenticated: a forged one can keep a dead server in the Services, prevent a kill, change the
// order of a start, or cost a server that has a fault anyway its clients or its lead. One with a
// server's own address as its sender can take an idle standby out of the Services. Lifetime: a
// member of the watchdog.
#pragma once

#include "../descriptor.hpp"
#include "decide_serving.hpp"
#include "server_files.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::pod {

struct PeerAnswer {
  bool can_lead = false;
  bool seal_fails = false;
  std::optional<Elapsed> since_kill{};
  bool passes = false;      // could take the clients of another server
  std::uint64_t index = 0;  // that a leader has applied; 0 of any other server
};

/// A voter that has not started yet, with the end of its log (start/decide_start.hpp).
struct WaitingVoter {
  std::string name;
  std::uint64_t term = 0;
  std::uint64_t index = 0;
  std::string address;  // of the other end
};

class PeerPort {
 public:
  struct News {
    bool asked = false;
    bool leader_killed = false;
    bool server_joins = false;
  };

  /// Without the port nobody gets an answer, and so no leader is killed.
  void open();
  int descriptor() const { return socket_.get(); }
  /// Answers every question that waits. It never blocks. `name`: of this pod.
  News receive(std::string_view name, const PeerAnswer& own) const;
  /// Instead of that, before the server starts. It never blocks.
  std::vector<WaitingVoter> receive_waiting() const;

 private:
  Descriptor socket_;
};

/// For a child process: "" where DNS does not know the host.
std::string address_of_peer(const std::string& host);
Descriptor socket_to_peer(const std::string& address);

struct Greeting {
  enum Kind : std::uint8_t { None, Refused, Fails, Passes } kind = None;
  std::uint64_t index = 0;  // as in PeerAnswer
};
/// Greets that pod, and gives the answer to the greetings before. It never blocks, and causes no
/// check at the other end.
Greeting greet(const Descriptor& socket, std::string_view name);

/// It never blocks.
void announce_waiting(const WaitingVoter& own);

/// Tells that pod that a server is about to join, whose name DNS will not resolve. It never blocks.
void announce_join(const std::string& address);

/// For a child process: asks those hosts, and gives a line for each that answers.
std::string ask_peers(const std::vector<std::string>& hosts);
/// Adds what ask_peers() gave.
void count_answers(std::string_view answers, Succession& succession);
/// Tells those that answered that the leader is killed now. It never blocks.
void announce_kill(std::string_view answers);

}  // namespace baokeeper::pod
